# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which instances get ``arp_check``, where the inventory does not say it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Optional, TypedDict

from ..types import InstanceParams, KeepalivedCluster, State

#: With these keywords, adverts come from other addresses or on other interfaces than the check expects.
_OTHER_ADVERTS = re.compile(r"\b(use_vmac|use_ipvlan|vrf|unicast_peer|unicast_src_ip|mcast_src_ip)\b")


class _Instance(TypedDict, total=False):
    arp_check: bool
    addresses: list[dict[str, str]]
    advert_interval: float
    cloud_address: dict[str, str]
    mode: str
    options: dict[str, str]
    extra: str


def parse_arp_check(instance: _Instance, *, has_dynamic_interfaces: bool) -> Optional[bool]:
    """Return the setting of an entry of ``keepalived_instances``. None: it is not set, and the check would work."""
    if "arp_check" in instance:
        return instance["arp_check"]
    has_ipv4 = any(":" not in entry["ip"] for entry in instance["addresses"])
    if not has_ipv4 or instance.get("cloud_address") or instance["advert_interval"] < 1:
        return False
    if _OTHER_ADVERTS.search(" ".join([*instance["options"], instance["extra"]])):
        return False
    # The check needs the addresses of the peers, which a missing interface does not show.
    if has_dynamic_interfaces and instance["mode"] == "multicast":
        return False
    return None


def decide_arp_check(instance: InstanceParams, states: Mapping[str, State]) -> bool:
    """Return the setting of the inventory, or else that of the nodes which have the instance. A new one gets True."""
    if instance["arp_check"] is not None:
        return instance["arp_check"]
    return all(setting for state in states.values() for setting in _list_present_settings(instance, state))


def _list_present_settings(instance: InstanceParams, state: State) -> Iterator[bool]:
    """Yield the setting in the file of a node. A renamed instance is recognised by its addresses."""
    # The package of Enterprise Linux brings a sample file.
    if not (state["shared_hash"] or state["is_foreign"]):
        return
    if instance["name"] in state["arp_checks"]:
        yield state["arp_checks"][instance["name"]]
        return
    for name, running in state["instances"].items():
        if any(":" not in address and address in instance["addresses"] for address in running["addresses"]):
            yield state["arp_checks"].get(name, False)


def list_arp_warnings(cluster: KeepalivedCluster) -> Iterator[str]:
    """Yield a warning for each instance that lacks the check only because it runs without it."""
    for node in cluster.nodes.values():
        for instance in node.params["instances"]:
            if instance["arp_check"] is None and not node.values["arp_checks"][instance["name"]]:
                yield (
                    f"{instance['name']} runs without arp_check, so a backup that hears no adverts becomes a second "
                    "master. Add 'arp_check: true' to the instance. To keep it off, add 'arp_check: false'"
                )
