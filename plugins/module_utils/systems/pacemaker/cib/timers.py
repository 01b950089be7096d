# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The times in a CIB that decide how long a failover takes. All are milliseconds."""

from __future__ import annotations

from xml.etree.ElementTree import Element

from .elements import read_pairs
from .existing import read_member_names, read_properties
from .fence_delay import list_first_devices, read_delay_ms
from .fencing import WATCHDOG_TIMEOUTS
from .schema import parse_duration_ms


def read_timers(cib: Element) -> dict[str, float]:
    """Return ``transition-delay``, the longest interval of a ``monitor`` of a service, and the ``watchdog`` timeout."""
    properties = read_properties(cib)
    monitors = [
        operation.get("interval", "0")
        for primitive in cib.findall("configuration/resources//primitive")
        for operation in primitive.findall("operations/op[@name='monitor']")
        if primitive.get("class") != "stonith"
    ]
    return {
        "transition-delay": parse_duration_ms(properties.get("transition-delay", "0")) or 0,
        "watchdog": max(parse_duration_ms(properties.get(name, "0")) or 0 for name in WATCHDOG_TIMEOUTS),
        "monitor": max((parse_duration_ms(interval) or 0 for interval in monitors), default=0),
    }


def read_fence_delays(cib: Element) -> dict[str, float]:
    """Return node -> the longest wait before it is fenced."""
    devices = cib.findall("configuration/resources//primitive[@class='stonith']")
    levels = cib.findall("configuration/fencing-topology/fencing-level")
    priority_ms = parse_duration_ms(read_properties(cib).get("priority-fencing-delay", "0")) or 0

    def read_longest_delay(device: Element, node: str) -> float:
        random_ms = parse_duration_ms(read_pairs(device, "instance_attributes").get("pcmk_delay_max", "0"))
        return max(read_delay_ms(device, node), random_ms or 0)

    return {
        node: priority_ms
        + max((read_longest_delay(device, node) for device in list_first_devices(node, devices, levels)), default=0)
        for node in read_member_names(cib).values()
    }


def may_fail_back(cib: Element) -> bool:
    """Return whether a resource may move back to a node that returns: it prefers a node, or nothing makes it stay."""
    prefers_node = any(entry.get("score", "-")[0] != "-" for entry in cib.iter("rsc_location"))
    return prefers_node or all(
        pair.get("value") == "0" for pair in cib.findall(".//nvpair[@name='resource-stickiness']")
    )
