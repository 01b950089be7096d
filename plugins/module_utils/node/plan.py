# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run of the role node does: a pure function of the requests and states of the members."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from typing import Any

from ..common.change import brief
from ..common.cluster import Cluster, Plan, Step, Told
from ..common.refusal import Refused, refuse_hosts
from . import clock, disks, draft, health, members, networks
from .chore import Change
from .chores import CHORES, UNRECORDED, compared, done


def plan(cluster: Cluster) -> Plan:
    """Plan the hosts in ``cluster.members``. Requests and states may also have hosts of earlier plays. Raises Refused.

    ``details['nodes']`` has for each host ``changes`` and ``files`` by chore, and the chores of each task file.
    """
    nodes: dict[str, dict[str, Any]] = {}
    steps: list[Step] = []
    refusals: dict[str, list[str]] = {}
    for host in cluster.members:
        try:
            wanted = draft.draft(cluster, host)
            changes = _changes(cluster, host, wanted)
        except Refused as error:
            refusals[host] = list(error.args)
            continue
        nodes[host] = _for_tasks(changes, wanted)
        ordered = sorted(changes.values(), key=lambda one: (not one.guard, not one.is_early))
        steps += [Step(host, one.does, brief(one.reasons), one.clients) for one in ordered]
    refuse_hosts(refusals)
    states = {host: cluster.states[host] for host in cluster.members}
    tasks = _tasks(nodes) or (["health"] if health.blocking(states) else [])
    warnings = [] if "health" in tasks else clock.apart(states) if tasks else health.complaints(states)
    return Plan(steps, tasks, warnings, {"nodes": nodes})


def _changes(cluster: Cluster, host: str, wanted: Mapping[str, Told]) -> dict[str, Change]:
    request = cluster.requests[host]
    state = {**cluster.states[host], "is_unsafe_allowed": request["allow_unsafe_change"]}
    others = {name: cluster.states[name] for name in draft.peers(cluster, host)}
    refusals = draft.contradictions(cluster, host) + disks.refusals(request, state, others)
    found = {}
    for chore in (chore for chore in CHORES if chore in wanted or chore in done(state)):
        try:
            change = compared(chore, wanted.get(chore, {}), state)
        except Refused as error:
            refusals += error.args
            continue
        if change.reasons and change.guard:
            refusals += networks.refusals(request, change.guard, state)
            proof = {
                "reach": draft.reach(cluster, host, change.guard["coming"]),
                "seconds": request["rollback_seconds"],
            }
            change = dataclasses.replace(change, guard={**change.guard, **proof})
        if change.reasons:
            found[chore] = change
    if refusals:
        raise Refused(*refusals)
    if "firewall" in wanted:
        now, last = (members.firewall(wanted["firewall"], state, is_last) for is_last in (False, True))
        if now.files != last.files:
            files = {members.OPENINGS: last.files[members.OPENINGS]}
            found["last"] = dataclasses.replace(last, files=files, reasons=["an address has left the cluster"])
    return found


def _for_tasks(changes: Mapping[str, Change], wanted: Mapping[str, Told]) -> dict[str, Any]:
    plain = [chore for chore in changes if chore not in ("network", "last")]
    return {
        "changes": {
            chore: {
                **{key: getattr(one, key) for key in ("does", "first", "commands", "before", "guard")},
                "chore": chore,
                "wanted": None if chore in UNRECORDED else wanted.get(chore, {}),
            }
            for chore, one in changes.items()
        },
        "files": {chore: one.files for chore, one in changes.items()},
        "packages": sorted({name for one in changes.values() for name in one.packages}),
        "install": [chore for chore in plain if changes[chore].packages],
        "early": [chore for chore in plain if changes[chore].is_early],
        "apply": plain,
    }


def _tasks(nodes: Mapping[str, Told]) -> list[str]:
    chores = {chore for node in nodes.values() for chore in node["changes"]}
    needed = {
        "systems": chores,
        "network": "network" in chores,
        **{name: any(node[name] for node in nodes.values()) for name in ("install", "early", "apply")},
        "facts": chores & {"network", "hostname"},
        "last": "last" in chores,
        "health": chores - {*UNRECORDED, "hostname", "hosts", "ssh"},
    }
    return [name for name, is_needed in needed.items() if is_needed]
