# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the real state of each resource on a node, without Pacemaker: units, addresses, mounts and carriers."""

from __future__ import annotations

import ipaddress
import os
from collections.abc import Collection, Iterable, Sequence
from typing import Optional
from xml.etree.ElementTree import Element

from ....host import network, systemd
from ....host.files import read_text
from ....host.listeners import Listener, Offer, build_offer
from ....host.process import Run
from ..config.cib.elements import Primitive, list_primitives
from ..config.cib.group_agents import CHECK_AGENT, CLOUD_AGENT
from ..config.cib.partners import find_partners
from ..config.databases import PROGRAMS, get_type
from ..config.layout import AGENT_DIR
from ..types import LocalResource


def read_local_resources(
    run: Run, resources: Iterable[Element], links: Sequence[network.Link]
) -> dict[str, LocalResource]:
    """Return primitive -> its real state on this node. ``resources`` are top-level elements of a CIB."""
    boot_mounts = parse_boot_mounts(read_text("/etc/fstab"))
    primitives = list_primitives(resources)
    units = {
        name: systemd.read_unit(run, name, "LoadState", "ActiveState", "UnitFileState", "TriggeredBy")
        for name in {primitive.unit for primitive in primitives if primitive.unit}
    }
    triggers = {name: systemd.list_boot_triggers(run, unit) for name, unit in units.items()}
    # A socket or a timer that is a resource itself is disabled like any other unit.
    triggers = {name: [trigger for trigger in names if trigger not in units] for name, names in triggers.items()}
    return {
        primitive.name: describe_resource(
            primitive, units.get(primitive.unit, {}), links, boot_mounts, triggers.get(primitive.unit, ())
        )
        for primitive in primitives
    }


def list_offers(cib: Element, active_vips: Collection[str], sockets: Sequence[Listener]) -> list[Offer]:
    """Return each active VIP with the services that are grouped or colocated with it, and their sockets."""
    primitives = list_primitives(cib.findall("configuration/resources/*"))
    offers: list[Offer] = []
    for vip in primitives:
        if vip.name not in active_vips:
            continue
        partners = find_partners(cib, vip)
        services = [
            PROGRAMS.get(get_type(primitive.agent), primitive.agent) if not primitive.unit else primitive.agent
            for primitive in primitives
            if not partners.isdisjoint(primitive.containers)
            and not (primitive.address or primitive.mount_point)
            and primitive.agent != CLOUD_AGENT
        ]
        checks = [primitive.parameters for primitive in primitives if primitive.agent == CHECK_AGENT]
        pages = [check["url"] for check in checks if "url" in check and check.get("group") in partners]
        group = next((name for name in vip.containers if name != vip.name), vip.name)
        offers.append({**build_offer(vip.name, [vip.address], services, sockets, pages), "group": group})
    return offers


def parse_boot_mounts(fstab: str) -> list[str]:
    """Return the directories that /etc/fstab mounts at boot."""
    entries = [line.split() for line in fstab.splitlines() if not line.lstrip().startswith("#")]
    return [
        os.path.normpath(fields[1].replace("\\040", " "))
        for fields in entries
        if len(fields) >= 3 and ("noauto" not in "".join(fields[3:4]).split(",") or "automount" in fields[3])
    ]


def describe_resource(
    primitive: Primitive,
    unit: systemd.Unit,
    links: Sequence[network.Link],
    boot_mounts: Sequence[str],
    boot_triggers: Sequence[str] = (),
) -> LocalResource:
    """Return the real state of one primitive on this node. ``unit`` is empty if the primitive is not a unit."""
    is_active: Optional[bool] = None
    if unit.get("LoadState") == "loaded":
        is_active = unit.get("ActiveState") not in ("inactive", "failed")
        if not is_active and primitive.agent.startswith("service:") and unit.get("UnitFileState") == "generated":
            # Pacemaker runs an init script itself, so the unit that systemd has made for it may stay inactive.
            is_active = None
    elif primitive.address:
        # a director of LVS keeps the address on the loopback interface while it is stopped
        interfaces = network.parse_interfaces(link for link in links if link.get("ifname") != "lo")
        has_address = any(entry["address"] == primitive.address for entries in interfaces.values() for entry in entries)
        is_active = None if primitive.parameters.get("nic") == "lo" else has_address
    # every node runs a plain clone anyway
    is_exclusive = not primitive.is_cloned or not primitive.meta.keys().isdisjoint(("clone-max", "promotable"))
    link = _find_vip_interface(primitive, links)
    return LocalResource(
        containers=list(primitive.containers),
        address=primitive.address,
        unit=primitive.unit,
        missing=_find_missing_part(primitive, unit, link),
        is_active=is_active,
        is_enabled=is_exclusive and unit.get("UnitFileState") == "enabled",
        boot_triggers=list(boot_triggers) if is_exclusive else [],
        boot_mount=primitive.mount_point if is_exclusive and primitive.mount_point in boot_mounts else "",
        dead_interface=link["ifname"] if link and "LOWER_UP" not in link.get("flags", ()) else "",
    )


def _find_vip_interface(primitive: Primitive, links: Sequence[network.Link]) -> Optional[network.Link]:
    """Return the network interface for the address of a resource: its ``nic``, or the one in the same subnet."""
    if not primitive.address:
        return None
    if name := primitive.parameters.get("nic", "").partition(":")[0]:
        return next((link for link in links if link.get("ifname") == name), None)
    address = ipaddress.ip_address(primitive.address)
    for link in links:
        for entry in network.parse_interfaces([link]).get(link.get("ifname", ""), ()):
            if address in ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}").network:
                return link
    return None


def _find_missing_part(primitive: Primitive, unit: systemd.Unit, link: Optional[network.Link]) -> str:
    """Return why this node cannot start a resource (no unit, interface or agent), or ''."""
    if primitive.agent.startswith("systemd:") and unit.get("LoadState") in ("not-found", "masked"):
        return f"the unit {primitive.unit} is {'masked' if unit['LoadState'] == 'masked' else 'not installed'}"
    if primitive.address and primitive.parameters.get("nic") and link is None:
        return f"the interface {primitive.parameters['nic']} does not exist"
    kind, *path = primitive.agent.split(":")
    if kind == "ocf" and not os.path.exists(os.path.join(AGENT_DIR, *path)):
        return f"the agent {primitive.agent} is not installed"
    return ""
