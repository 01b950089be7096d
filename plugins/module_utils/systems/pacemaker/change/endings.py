# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks crm_simulate which addresses and services a new CIB leaves on no node."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from xml.etree.ElementTree import Element, SubElement

from ..config.cib.elements import Primitive, get_id, list_primitives
from ..config.databases import PROGRAMS, get_type
from ..read.cli import Cli
from .patch import add_nodes, end_maintenance

_PROMOTED = frozenset(("Promoted", "Master"))


def find_endings(
    cli: Cli, live: Element, merged: Element, joining: Mapping[str, str], leaving: Collection[str]
) -> list[str]:
    """Return what runs now and would go on, but not with the new CIB and members. Raises HostError.

    ``joining`` is id -> name. A maintenance only delays the end, so it does not count.
    """
    report = cli.report_simulation(end_maintenance(live))
    running = _read_roles(report, "cluster_status")
    before = {name: roles for name, roles in _read_roles(report).items() if name in running}
    if not before:
        return []
    planned = add_nodes(end_maintenance(merged), joining)
    _set_standby(planned, leaving)
    after = _read_roles(cli.report_simulation(planned, *(f"--node-up={name}" for name in joining.values())))
    primitives = _list_primitives(live)
    remaining = [primitive for primitive in _list_primitives(merged) if primitive.name in after]
    successors = [(new.agent, new.parameters) for new in remaining if new.name not in before]
    endings = []
    for old in primitives:
        if old.name not in before or not old.has_clients:
            continue
        if service := old.address or old.unit:
            if all(service not in (new.address, new.unit) for new in remaining):
                endings.append(service)
        elif old.name in after:
            if before[old.name] & _PROMOTED and not after[old.name] & _PROMOTED:
                endings.append(old.name)
        elif (old.agent, old.parameters) not in successors:
            endings.append(old.name)
    return endings + [name for name in map(get_id, live.iter("bundle")) if name in before and name not in after]


def name_clients(live: Element, endings: Collection[str]) -> list[str]:
    """Return what ends, under the names that a request of a client has: an agent stands for its program."""
    kinds = [get_type(primitive.agent) for primitive in _list_primitives(live) if primitive.name in endings]
    return [*endings, *(PROGRAMS.get(kind, kind) for kind in kinds)]


def _list_primitives(cib: Element) -> list[Primitive]:
    return list_primitives(cib.findall("configuration/resources/*"))


def _read_roles(report: Element, section: str = "revised_cluster_status") -> dict[str, set[str]]:
    """Return each primitive or bundle that runs -> the roles of its instances."""
    roles: dict[str, set[str]] = {}
    for element in (*report.findall(f"{section}//resource"), *report.findall(f"{section}//bundle")):
        for instance in element.iter("resource"):
            if instance.get("active") == "true":
                roles.setdefault(get_id(element).partition(":")[0], set()).add(instance.get("role", ""))
    return roles


def _set_standby(cib: Element, names: Collection[str]) -> None:
    for node in cib.findall("configuration/nodes/node"):
        if node.get("uname") in names:
            attributes = Element("instance_attributes", id=f"steadfast-leaving-{get_id(node)}", score="INFINITY")
            SubElement(attributes, "nvpair", id=f"{get_id(attributes)}-standby", name="standby", value="on")
            node.insert(0, attributes)
