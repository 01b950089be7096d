# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the node with a cable survive the split of a pair that has one link.

A node without its cable may still reach the fence devices, over a management network. So each fence level begins with
the role's agent, which switches nothing. It waits while a link monitor of its node has no carrier.
``fence_heuristics_ping`` is used in the same way, but needs an address that answers.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Iterator, Sequence

from .....host.network import Interfaces
from .elements import LINK_FENCE_DEVICE
from .link_monitors import list_vips
from .types import Configuration, FenceDevice, FenceLevel

LINK_FENCE_AGENT = "fence_steadfast_link"
#: The agent waits for up to 45 s, whatever ``stonith-timeout`` is.
_TIMEOUT = "60s"
_MOST_LEVELS = 9


def can_fence_without_link(devices: Sequence[FenceDevice], link_address: str, interfaces: Interfaces) -> bool:
    """Return whether a node may reach a fence device over another network than that of its corosync link."""
    networks = {
        name: [ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}") for entry in entries]
        for name, entries in interfaces.items()
        if name != "lo" and any(entry.get("scope") == "global" for entry in entries)
    }
    link_networks = next(
        (entries for entries in networks.values() if link_address in [str(entry.ip) for entry in entries]), []
    )

    def is_on_link(device: FenceDevice) -> bool:
        parameters = device.get("parameters") or {}
        try:
            address = ipaddress.ip_address(str(parameters.get("ip") or parameters.get("ipaddr")))
        except ValueError:
            return False
        return any(address in entry.network for entry in link_networks)

    return len(networks) > 1 and not all(map(is_on_link, devices))


def add_link_fencing(
    configuration: Configuration, members: Collection[str], existing: Collection[str]
) -> Configuration:
    """Add the fence device that waits for a carrier, and its levels, unless the user has ordered the devices.

    ``existing``: the ids of the fence devices of the cluster, and of the fence levels that lack this device.
    """
    devices = configuration.get("fence_devices") or []
    declared = {LINK_FENCE_DEVICE, *(device["name"] for device in devices), *(configuration.get("absent") or ())}
    has_own_order = (
        configuration.get("fence_levels")
        or set(existing) - declared
        or any((device.get("meta") or {}).get("provides") == "unfencing" for device in devices)
    )
    has_monitor = configuration.get("link_monitor_enabled") and any(list_vips(configuration))
    if has_own_order or not has_monitor or configuration.get("without_fencing"):
        return configuration
    link_device = FenceDevice(
        name=LINK_FENCE_DEVICE,
        agent=LINK_FENCE_AGENT,
        nodes=sorted(members),
        parameters={"pcmk_off_timeout": _TIMEOUT},
    )
    levels = [level for node in sorted(members) for level in _build_levels(node, devices)]
    return {**configuration, "fence_devices": [*devices, link_device], "fence_levels": levels}


def _build_levels(node: str, devices: Sequence[FenceDevice]) -> Iterator[FenceLevel]:
    """Yield one fence level for each device of a node, with the waiting device first.

    Without levels, one device that works is enough. So each device gets a level.
    """
    device_names = [
        device["name"] for device in devices if node in (device.get("nodes") or device.get("ports") or [node])
    ]
    for number, name in enumerate(device_names[:_MOST_LEVELS], 1):
        yield FenceLevel(node=node, level=number, devices=[LINK_FENCE_DEVICE, name])
