# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells a resource that the inventory keeps on one node from one that has lost its standby."""

from __future__ import annotations

import copy
from collections.abc import Collection, Sequence
from xml.etree.ElementTree import Element, SubElement, fromstring

from ....pipeline.errors import ValidationError
from ..config.cib.constraints import build_constraints
from ..config.cib.elements import (
    append_children,
    ensure_section,
    find_resources,
    get_id,
    list_primitives,
    make_set,
)
from ..config.cib.existing import find_existing_objects, read_member_names
from ..config.nodes import get_own_name
from ..types import State
from .cli import Cli

#: the attributes by which an operator sets a node aside
_SWITCHES = ("standby", "maintenance")


def find_pinned(cli: Cli, state: State, cib: Element) -> set[str]:
    """Return the primitives that the declared locations keep off all other nodes, even if these are sound.

    The scheduler decides, so groups, colocations, orders, rules and opt-in clusters count as they do in a failover.
    Raises HostError and ValidationError.
    """
    allowing = [entry for entry in cib.iter("rsc_location") if not _is_ban(entry)]
    if not state["symmetric"] and not all(is_static(entry, cib) for entry in allowing):
        # An agent's measurement lets a node in, and a stopped node has none.
        return set()
    declared = [entry for entry in _list_declared_locations(state, cib) if is_static(entry, cib)]
    if state["symmetric"] and not declared:
        return set()
    locations = declared if state["symmetric"] else [*allowing, *declared]
    peers = [name for name in read_member_names(cib).values() if name != get_own_name(state)]
    without_locations = _list_started(cli, cib, peers, [], is_symmetric=True)
    return without_locations - _list_started(cli, cib, peers, locations, is_symmetric=state["symmetric"])


def is_static(location: Element, cib: Element) -> bool:
    """Return whether a location constraint does not depend on what an agent measures, such as ping."""
    permanent = {pair.get("name") for pair in cib.findall("configuration/nodes/node/instance_attributes/nvpair")}
    attributes = [entry.get("attribute", "") for entry in location.iter("expression")]
    attributes += filter(None, (rule.get("score-attribute") for rule in location.iter("rule")))
    return all(name.startswith("#") or name in permanent for name in attributes)


def _is_ban(location: Element) -> bool:
    return any(element.get("score", "").startswith("-") for element in location.iter())


def _list_declared_locations(state: State, cib: Element) -> list[Element]:
    record = state["template_record"]
    locations = [fromstring(text) for text in record["locations"]] if record else []  # noqa: S314 - root's own file
    existing = find_existing_objects(cib)
    for entry in state["expectation"]["declared"].get("locations", ()):
        try:
            locations += build_constraints(
                {"locations": [entry]}, {*existing.resources, *existing.tags}, existing.nodes
            )
        except ValidationError:
            # The cluster does not have that resource or node, so the entry explains nothing.
            continue
    ids = {"", *existing.resources, *existing.tags}
    return [entry for entry in locations if {entry.get("rsc", ""), *map(get_id, entry.iter("resource_ref"))} <= ids]


def _list_started(
    cli: Cli, live: Element, nodes: Collection[str], locations: Sequence[Element], *, is_symmetric: bool
) -> set[str]:
    """Return the primitives that would start in a new cluster of these nodes, with only these locations."""
    cib = copy.deepcopy(live)
    for status in cib.findall("status"):
        status.clear()
    properties = {
        "stonith-enabled": "false",
        "no-quorum-policy": "ignore",
        "symmetric-cluster": str(is_symmetric).lower(),
    }
    crm_config = ensure_section(cib, "crm_config")
    crm_config.clear()
    append_children(crm_config, make_set("cluster_property_set", "steadfast-simulation", properties))
    constraints = ensure_section(cib, "constraints")
    constraints[:] = [entry for entry in constraints if entry.tag in ("rsc_colocation", "rsc_order")]
    constraints.extend(_rename(entry, f"steadfast-simulation-{number}") for number, entry in enumerate(locations))
    _drop_references_to_constraints(cib)
    for node in ensure_section(cib, "nodes"):
        _make_sound(node, [primitive.name for primitive in list_primitives(ensure_section(cib, "resources"))])
    moves = cli.simulate(cib, *(f"--node-up={name}" for name in nodes))
    return {move["resource"].partition(":")[0] for move in moves if move["action"] in ("start", "promote")}


def _rename(location: Element, prefix: str) -> Element:
    """Return a copy with ids of its own: a declared constraint may also be in the CIB."""
    result = copy.deepcopy(location)
    for number, element in enumerate(result.iter()):
        if element.get("id") and element.tag != "resource_ref":
            element.set("id", f"{prefix}-{number}")
    return result


def _drop_references_to_constraints(cib: Element) -> None:
    """The schema refuses a reference to an id that is gone."""
    ensure_section(cib, "acls").clear()
    resources = set(map(get_id, find_resources(cib)))
    tags = ensure_section(cib, "tags")
    for tag in tags:
        tag[:] = [reference for reference in tag if get_id(reference) in resources]
    tags[:] = [tag for tag in tags if len(tag)]


def _make_sound(node: Element, primitives: Sequence[str]) -> None:
    """Let a node run and promote all resources."""
    scores = [f"master-{name}" for name in primitives]
    for attribute_set in node.findall("instance_attributes"):
        attribute_set[:] = [pair for pair in attribute_set if pair.get("name") not in (*_SWITCHES, *scores)]
    attribute_set = SubElement(node, "instance_attributes", id=f"steadfast-simulation-node-{get_id(node)}")
    for name in scores:
        SubElement(attribute_set, "nvpair", id=f"{get_id(attribute_set)}-{name}", name=name, value="1")
