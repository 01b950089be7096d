# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the nodes that no fence device covers.

The rules are those of the fencer of Pacemaker 2.1 and 3.0; see "Fencing" in "Pacemaker Explained".
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from typing import Optional
from xml.etree.ElementTree import Element

from .elements import LINK_FENCE_DEVICE, read_pairs
from .schema import parse_duration_ms

#: device -> the nodes that it can fence, in lower case; None if the device is asked, or accepts any node
DeviceTargets = Mapping[str, Optional[Collection[str]]]
#: the device that Pacemaker adds itself when nodes self-fence with a watchdog
_WATCHDOG_DEVICE = "watchdog"
WATCHDOG_TIMEOUTS = ("stonith-watchdog-timeout", "fencing-watchdog-timeout")


def read_targets(device: Element) -> Optional[frozenset[str]]:
    """Return the nodes that a device can fence, in lower case; None if it is asked, or accepts any node."""
    if read_pairs(device, "meta_attributes").get("target-role", "").lower() == "stopped":
        return frozenset()
    parameters = read_pairs(device, "instance_attributes")
    has_list = "pcmk_host_list" in parameters or "pcmk_host_map" in parameters
    if parameters.get("pcmk_host_check", "static-list" if has_list else "") != "static-list":
        return None
    listed = re.split(r"[\s,;]+", parameters.get("pcmk_host_list", ""))
    mappings = re.split(r"(?<!\\)[\s;]+", parameters.get("pcmk_host_map", ""))
    mapped = [re.split("[:=]", mapping, maxsplit=1)[0] for mapping in mappings]
    return frozenset(name.lower() for name in (*listed, *mapped) if name)


def list_real_devices(level: Element) -> list[str]:
    """Return the devices of a fence level, in their order, without the one that only waits."""
    return [name for name in level.get("devices", "").split(",") if name != LINK_FENCE_DEVICE]


def has_watchdog(properties: Mapping[str, str]) -> bool:
    """Return whether nodes self-fence with a watchdog under these cluster properties."""
    return any(parse_duration_ms(properties.get(name, "0")) != 0 for name in WATCHDOG_TIMEOUTS)


def find_unfenced_nodes(
    nodes: Iterable[str], devices: DeviceTargets, levels: Iterable[Element], *, watchdog: bool = False
) -> list[str]:
    """Return the nodes that cannot be fenced.

    A node with fence levels needs one level whose devices all cover it. Any other node needs one device.
    """
    all_devices: DeviceTargets = {_WATCHDOG_DEVICE: None, **devices} if watchdog else devices
    levels_by_node: dict[str, list[list[str]]] = {}
    for level in levels:
        levels_by_node.setdefault(level.get("target", "").lower(), []).append(level.get("devices", "").split(","))

    def covers(device: str, node: str) -> bool:
        targets = all_devices.get(device, ())
        return targets is None or node in targets

    def can_be_fenced(node: str) -> bool:
        alternatives = levels_by_node.get(node, [[name] for name in all_devices])
        return any(
            level != [LINK_FENCE_DEVICE] and all(covers(device, node) for device in level) for level in alternatives
        )

    return [node for node in nodes if not can_be_fenced(node.lower())]
