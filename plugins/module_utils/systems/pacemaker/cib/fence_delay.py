# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The delay that decides which of two nodes survives a split. Without it, each can switch the other off."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from xml.etree.ElementTree import Element, SubElement

from .elements import get_id, make_id, read_pairs
from .fencing import list_real_devices, read_targets
from .schema import parse_duration_ms

#: starts the id of a delay that the role has chosen
DELAY_ID_PREFIX = "steadfast-fence-delay"
_PARAMETERS = ("pcmk_delay_base", "pcmk_delay_max", "delay")


def has_own_delay(device: Element) -> bool:
    """Return whether a device has a parameter for a delay."""
    return any(name in _PARAMETERS for name in read_pairs(device, "instance_attributes"))


def has_priority_delay(properties: Mapping[str, str]) -> bool:
    """Return whether the cluster delays the fencing of the node with the more important resources."""
    return bool(parse_duration_ms(properties.get("priority-fencing-delay", "0")))


def powers_off(device: Element) -> bool:
    """Return false for a device that only revokes the access to storage."""
    return read_pairs(device, "meta_attributes").get("provides") != "unfencing"


def list_first_devices(node: str, devices: Iterable[Element], levels: Iterable[Element]) -> list[Element]:
    """Return the devices with which the fencing of a node can begin."""
    covering = [device for device in devices if (targets := read_targets(device)) is None or node.lower() in targets]
    own_levels = [level for level in levels if level.get("target", "").lower() == node.lower()]
    if not own_levels:
        return covering
    first_level = min(own_levels, key=lambda level: int(level.get("index", "0")))
    return [device for device in covering if get_id(device) in list_real_devices(first_level)[:1]]


def add_default_delay(
    devices: Sequence[Element], levels: Sequence[Element], members: Collection[str], delay_s: int
) -> None:
    """Delay the fencing of the member whose name sorts first, so that it survives. Changes ``devices`` in place."""
    survivor = min(members)
    for device in filter(powers_off, list_first_devices(survivor, devices, levels)):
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
    """Return whether a device waits for a random time."""
    return bool(parse_duration_ms(read_pairs(device, "instance_attributes").get("pcmk_delay_max", "0")))
