# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fence devices in the CIB: which nodes they cover, and their delays.

A delay decides which of two nodes survives a split. Without it, each can switch the other off.
The rules are those of the fencer of Pacemaker 2.1 and 3.0; see "Fencing" in "Pacemaker Explained".
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Optional
from xml.etree.ElementTree import Element, SubElement

from .elements import LINK_FENCE_DEVICE, get_id, make_id, read_pairs
from .schema import parse_duration_ms

#: device -> the nodes that it can fence, in lower case; None if the device is asked, or accepts any node
DeviceTargets = Mapping[str, Optional[Collection[str]]]
#: the device that Pacemaker adds itself when nodes self-fence with a watchdog
_WATCHDOG_DEVICE = "watchdog"
WATCHDOG_TIMEOUTS = ("stonith-watchdog-timeout", "fencing-watchdog-timeout")

#: starts the id of a delay that the role has chosen
DELAY_ID_PREFIX = "steadfast-fence-delay"
_DELAY_PARAMETERS = ("pcmk_delay_base", "pcmk_delay_max", "delay")


def read_targets(device: Element) -> Optional[frozenset[str]]:
    """Return the nodes that a device can fence, in lower case; None if it is asked, or accepts any node."""
    if read_pairs(device, "meta_attributes").get("target-role", "").lower() == "stopped":
        return frozenset()
    parameters = read_pairs(device, "instance_attributes")
    has_list = "pcmk_host_list" in parameters or "pcmk_host_map" in parameters
    if parameters.get("pcmk_host_check", "static-list" if has_list else "") != "static-list":
        return None
    list_names = re.split(r"[\s,;]+", parameters.get("pcmk_host_list", ""))
    mappings = re.split(r"(?<!\\)[\s;]+", parameters.get("pcmk_host_map", ""))
    map_names = [re.split("[:=]", mapping, maxsplit=1)[0] for mapping in mappings]
    return frozenset(name.lower() for name in (*list_names, *map_names) if name)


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
    all_levels = list(levels)

    def can_device_fence(device: str, node: str) -> bool:
        targets = all_devices.get(device, ())
        return targets is None or node.lower() in targets

    def can_be_fenced(node: str) -> bool:
        alternatives = list_alternatives(node, all_devices, all_levels)
        return any(
            level != [LINK_FENCE_DEVICE] and all(can_device_fence(device, node) for device in level)
            for level in alternatives
        )

    return [node for node in nodes if not can_be_fenced(node)]


def list_alternatives(node: str, devices: Iterable[str], levels: Iterable[Element]) -> list[list[str]]:
    """Return the ways to fence a node. Each has the devices that all have to succeed."""
    own_levels = _select_levels(node, levels)
    return [level.get("devices", "").split(",") for level in own_levels] or [[name] for name in devices]


def _select_levels(node: str, levels: Iterable[Element]) -> list[Element]:
    """Return the levels that name a node. If there are none, return those whose pattern matches it."""
    all_levels = list(levels)
    by_name = [level for level in all_levels if level.get("target", "").lower() == node.lower()]
    return by_name or [level for level in all_levels if _has_matching_pattern(level, node)]


def _has_matching_pattern(level: Element, node: str) -> bool:
    pattern = level.get("target-pattern")
    # Python reads a class such as [[:digit:]] in another way than POSIX does.
    if pattern is None or "[:" in pattern:
        return False
    try:
        return re.search(pattern, node) is not None
    except re.error:
        return False


def has_own_delay(device: Element) -> bool:
    """Return whether a fence device has a parameter for a delay."""
    return any(name in _DELAY_PARAMETERS for name in read_pairs(device, "instance_attributes"))


def has_priority_delay(properties: Mapping[str, str]) -> bool:
    """Return whether the cluster delays the fencing of the node with the more important resources."""
    return bool(parse_duration_ms(properties.get("priority-fencing-delay", "0")))


def is_power_device(device: Element) -> bool:
    """Return whether a fence device switches nodes off. Other devices only revoke the access to storage."""
    return read_pairs(device, "meta_attributes").get("provides") != "unfencing"


def list_first_devices(node: str, devices: Iterable[Element], levels: Iterable[Element]) -> list[Element]:
    """Return the devices with which the fencing of a node can begin."""
    covering = [device for device in devices if (targets := read_targets(device)) is None or node.lower() in targets]
    own_levels = _select_levels(node, levels)
    if not own_levels:
        return covering
    first_level = min(own_levels, key=lambda level: int(level.get("index", "0")))
    return [device for device in covering if get_id(device) in list_real_devices(first_level)[:1]]


def add_default_delay(
    devices: Sequence[Element], levels: Sequence[Element], members: Collection[str], delay_s: int
) -> None:
    """Delay the fencing of the member whose name sorts first, so that it survives. Changes ``devices`` in place."""
    survivor = min(members)
    for device in filter(is_power_device, list_first_devices(survivor, devices, levels)):
        parameters = device.find("instance_attributes")
        if parameters is None:
            parameters = Element("instance_attributes", id=f"{get_id(device)}-instance_attributes")
            device.insert(0, parameters)
        pair_id = make_id(DELAY_ID_PREFIX, get_id(device))
        SubElement(parameters, "nvpair", id=pair_id, name="pcmk_delay_base", value=f"{survivor}:{delay_s}s")


def read_delay_ms(device: Element, node: str) -> float:
    """Return the fixed time that a device waits before it fences a node."""
    parameters = read_pairs(device, "instance_attributes")
    base = parameters.get("pcmk_delay_base", "0")
    if ":" in base:
        by_node = dict(entry.lower().partition(":")[::2] for entry in re.split(r"[;\s]+", base))
        base = by_node.get(node.lower(), "0")
    return (parse_duration_ms(base) or 0) + (parse_duration_ms(parameters.get("delay", "0")) or 0)


def has_random_delay(device: Element) -> bool:
    """Return whether a fence device waits for a random time."""
    return bool(parse_duration_ms(read_pairs(device, "instance_attributes").get("pcmk_delay_max", "0")))
