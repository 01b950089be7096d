# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the CIB of a trial: the new resources run where they will stay, but nothing depends on them yet."""

from __future__ import annotations

import copy
from collections.abc import Collection, Mapping
from typing import Optional
from xml.etree.ElementTree import Element, SubElement

from .elements import Primitive, ensure_section, find_dependencies, find_members, get_id, list_primitives, make_id
from .existing import read_member_names
from .marks import MARK_ID_PREFIX, forbid_fencing, list_marked


def list_services(cib: Element) -> dict[str, Primitive]:
    """Return the primitives that have clients, by their names."""
    primitives = list_primitives(cib.findall("configuration/resources/*"))
    return {primitive.name: primitive for primitive in primitives if primitive.has_clients}


def list_new_services(live: Element, merged: Element) -> list[str]:
    """Return those that a change adds. One that an interrupted trial has left is still new."""
    known = list_services(live).keys() - list_marked(live)
    return [name for name in list_services(merged) if name not in known]


def may_start_beside_dependents(primitive: Primitive) -> bool:
    """Return whether a resource may start while those that need it run. A mount would hide their files."""
    return bool(primitive.address) or primitive.unit.endswith(".service")


def separate_new(merged: Element, new: Collection[str]) -> Optional[Element]:
    """Return the new CIB without the groups and constraints that tie other resources to the new ones.

    Returns None if that would lose an order among the new ones, or take a member out of a clone.
    """
    cib = copy.deepcopy(merged)
    services = list_services(cib)
    members: dict[str, set[str]] = {}
    for primitive in services.values():
        for container in primitive.containers:
            members.setdefault(container, set()).add(primitive.name)
    if any(services[name].is_cloned and not members[services[name].containers[-1]] <= set(new) for name in new):
        return None
    for tag in cib.findall("configuration/tags/tag"):
        members[get_id(tag)] = {name for reference in tag for name in members.get(get_id(reference), ())}
    unordered = _leave_groups(cib, new)
    # These keep the new resources that they name.
    leading = {name for name, names in members.items() if name not in unordered and not names.isdisjoint(new)}
    constraints = ensure_section(cib, "constraints")
    for constraint in list(constraints):
        references = find_dependencies(constraint)
        named = {name for reference in references for name in members.get(reference, ())}
        if constraint.tag not in ("rsc_order", "rsc_colocation") or named <= set(new) or references.isdisjoint(leading):
            continue
        constraints.remove(constraint)
        if constraint.tag == "rsc_order":
            unordered |= {services[name].containers[-1] for name in named.intersection(new)}
    return cib if len(unordered) <= 1 else None


def _leave_groups(cib: Element, new: Collection[str]) -> set[str]:
    """Move the new members of each group that has others into a group of their own. Return the groups that lose any."""
    resources = ensure_section(cib, "resources")
    names = set()
    for group in resources.findall("group"):
        leaving = [member for member in find_members(group) if get_id(member) in new]
        if 0 < len(leaving) < len(find_members(group)):
            group[:] = [child for child in group if child not in leaving]
            SubElement(resources, "group", id=f"{MARK_ID_PREFIX}{get_id(group)}").extend(leaving)
            names.add(get_id(group))
    return names


def pin_new(separated: Element, places: Mapping[str, Collection[str]]) -> Element:
    """Return the CIB of the trial. ``places``: each new primitive -> the only nodes on which it may start."""
    cib = copy.deepcopy(separated)
    services = list_services(cib)
    nodes_by_resource: dict[str, set[str]] = {}
    for name, nodes in places.items():
        forbid_fencing(services[name].element)
        nodes_by_resource.setdefault(services[name].containers[-1], set()).update(nodes)
    constraints = ensure_section(cib, "constraints")
    for resource, allowed in nodes_by_resource.items():
        for node in read_member_names(cib).values():
            location = {"rsc": resource, "node": node, "score": "INFINITY" if node in allowed else "-INFINITY"}
            SubElement(constraints, "rsc_location", location, id=make_id(f"{MARK_ID_PREFIX}on", node, resource))
    return cib
