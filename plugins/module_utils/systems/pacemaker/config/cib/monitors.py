# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long the monitors and health checks that a change touches need to fail."""

from __future__ import annotations

from xml.etree.ElementTree import Element

from .describe import PAIR_SECTIONS, describe_objects
from .elements import Primitive, list_primitives
from .existing import read_properties
from .group_agents import CHECK_AGENT
from .schema import parse_boolean, parse_duration_ms

#: for the monitor itself, and for its result to reach the CIB
_MARGIN_S = 2


def compute_watch_s(live: Element, merged: Element) -> float:
    """Return after how many seconds a changed resource would have failed. A fence device fails at its start."""
    if parse_boolean(read_properties(merged).get("maintenance-mode")):
        return 0
    before = describe_objects(live)
    after = describe_objects(merged)
    labels = {label for label in {*before, *after} if _drop_place(before.get(label)) != _drop_place(after.get(label))}
    has_new_defaults = any(label.startswith(PAIR_SECTIONS["op_defaults"]) for label in labels)
    primitives = [
        primitive
        for primitive in list_primitives(merged.findall("configuration/resources/*"))
        if primitive.meta.get("target-role", "").lower() != "stopped"
    ]
    changed = [primitive for primitive in primitives if f"resource {primitive.name}" in labels]
    groups = {name for primitive in changed if primitive.has_clients for name in primitive.containers}
    durations = [
        _read_interval_s(primitive)
        for primitive in (primitives if has_new_defaults else changed)
        if primitive.has_clients
    ]
    for check in primitives:
        if check.agent == CHECK_AGENT and (check in changed or check.parameters.get("group") in groups):
            services = [
                primitive
                for primitive in primitives
                if primitive.unit and primitive.unit == check.parameters.get("unit")
            ]
            # The check kills the service, and the monitor of that service then fails.
            durations.append(_compute_check_s(check) + max(map(_read_interval_s, services), default=0))
    longest = max(durations, default=0)
    return longest + _MARGIN_S if longest else 0


def _drop_place(settings: object) -> object:
    """Another group, or other meta attributes, do not change what a monitor tests."""
    if not isinstance(settings, dict):
        return settings
    return {name: value for name, value in settings.items() if name != "in" and not name.startswith("meta.")}


def _read_interval_s(primitive: Primitive) -> float:
    """Return when each role of a resource has had a monitor."""
    shortest: dict[str, float] = {}
    for monitor in primitive.element.findall("operations/op[@name='monitor']"):
        seconds = (parse_duration_ms(monitor.get("interval", "0")) or 0) / 1000
        if seconds and parse_boolean(monitor.get("enabled")) is not False:
            role = monitor.get("role", "")
            shortest[role] = min(seconds, shortest.get(role, seconds))
    return max(shortest.values(), default=0)


def _compute_check_s(check: Primitive) -> float:
    options = check.parameters
    try_s = _read_interval_s(check) + float(options.get("seconds", "0"))
    return float(options.get("start_period", "0")) + int(options.get("fall", "1")) * try_s
