# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks crm_simulate whether the new resources of a change can start before anything depends on them."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import NamedTuple, Optional
from xml.etree.ElementTree import Element

from ..config.cib.elements import get_id
from ..config.cib.existing import find_remote_nodes
from ..config.cib.trial import list_new_services, list_services, may_start_beside_dependents, pin_new, separate_new
from ..read.cli import Cli
from ..read.status import Move

#: primitive -> node and role of each instance
_Places = dict[str, set[tuple[str, str]]]


class Trial(NamedTuple):
    """The first of two pushes. The second one neither starts nor stops a resource that has clients."""

    cib: Element
    #: the primitives that it starts
    names: list[str]
    moves: list[Move]


def find_trial(cli: Cli, live: Element, merged: Element) -> Optional[Trial]:
    """Return the trial of a change, or None if it needs none, or if none is safe. Raises HostError.

    It is safe if all that serves stays as it is and where it is. Then no new resource replaces one that still runs.
    """
    new = list_new_services(live, merged)
    services = list_services(merged)
    old = {name: primitive for name, primitive in list_services(live).items() if name not in new}
    is_kept = all(
        name in services and (services[name].agent, services[name].parameters) == (entry.agent, entry.parameters)
        for name, entry in old.items()
    )
    has_guests = bool(merged.findall(".//bundle") or find_remote_nodes(merged.iter("primitive")))
    separated = separate_new(merged, new) if new and is_kept and not has_guests else None
    if separated is None or not _list_constraints(live) & _list_constraints(merged) <= _list_constraints(separated):
        return None
    report = cli.report_simulation(merged)
    now = _read_places(report, "cluster_status")
    final = _read_places(report, "revised_cluster_status")
    starting = [name for name in new if name in final]
    if not starting or now.keys().isdisjoint(old) or any(now.get(name) != final.get(name) for name in old):
        return None
    if _concerns(cli.simulate(merged), old) and not all(
        may_start_beside_dependents(services[name]) for name in starting
    ):
        return None
    cib = pin_new(separated, {name: [node for node, _role in final.get(name, ())] for name in new})
    moves = cli.simulate(cib)
    # The place of a promotion may depend on the constraints that the trial leaves out.
    if _concerns(moves, old) or any(role != "Started" for name in starting for _node, role in final[name]):
        return None
    second = Element(merged.tag, merged.attrib)
    second.extend([*merged.findall("configuration"), *cli.settle(cib).findall("status")])
    return None if _concerns(cli.simulate(second), services) else Trial(cib, starting, moves)


def _list_constraints(cib: Element) -> set[str]:
    return set(map(get_id, cib.findall("configuration/constraints/*")))


def _concerns(moves: Iterable[Move], names: Collection[str]) -> bool:
    return any(move["action"] == "fence" or move["resource"].partition(":")[0] in names for move in moves)


def _read_places(report: Element, section: str) -> _Places:
    places: _Places = {}
    for instance in report.findall(f"{section}//resource[@active='true']"):
        entries = {(node.get("name", ""), instance.get("role", "")) for node in instance.findall("node")}
        places.setdefault(get_id(instance).partition(":")[0], set()).update(entries)
    return places
