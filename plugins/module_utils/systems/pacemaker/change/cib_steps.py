# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that change the CIB of a cluster."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ....pipeline.errors import shorten_reasons
from ....pipeline.plan import Step
from ....pipeline.transaction.interface import plan_watch
from ..config.cib.elements import list_primitives
from ..config.cib.template import parse_template
from .node_steps import PATIENCE_S
from .phases import Names, Phase
from .preconditions import ClusterChange

LEAVES = "it is no longer a member"


def plan_cib(change: ClusterChange, *, has_starts: bool) -> Iterator[Step]:
    """Yield the trial of new resources, the push with its moves, and the watches of both."""
    host = change.coordinator
    validation = change.cluster.nodes[host].validation
    removed = [node["name"] for node in change.config["change"]["removed_nodes"]]
    pushes = list(_plan_push(change, may_differ=has_starts or bool(removed)))
    # An interrupted run may have stopped the daemons under the resources.
    is_watched = bool(pushes and change.state["cib"]["resources"]) and (
        change.state["running"] or change.config["in_run_maintenance"]
    )
    if is_watched:
        running = [node for node in change.cluster.nodes.values() if not node.values["stays_stopped"]]
        yield from (Step(Phase.SAVE_CIB, node.host) for node in running)
    seconds = validation["watch_s"]
    if validation["trial"]:
        trial = Step(Phase.TRIAL, host, f"try {', '.join(validation['trial'])}", "nothing depends on it yet")
        yield replace(trial, clients=shorten_reasons(validation["cib_moves"]) or "nothing")
        yield plan_watch(trial, seconds, patience_s=PATIENCE_S, phase=Phase.WATCH_TRIAL)
        seconds = 0
    yield from pushes
    if is_watched:
        # The reasons may have values from a vault, which only the printed plan hides.
        yield plan_watch(
            replace(pushes[0], reason=""),
            seconds,
            patience_s=PATIENCE_S,
            restarts_service=validation["restarts_service"],
            phase=Phase.WATCH_CIB,
        )
    for name in removed:
        action = f"remove {name} from the CIB"
        yield Step(Phase.REMOVE_FROM_CIB, host, action, LEAVES, arguments=Names(names=[name]), is_final=True)


def _plan_push(change: ClusterChange, *, may_differ: bool) -> Iterator[Step]:
    """Yield a step for each change of the CIB, and for each move of a resource that it causes."""
    host = change.coordinator
    validation = change.cluster.nodes[host].validation
    stops = "; ".join(f"{name} stops on {', '.join(hosts)}" for name, hosts in find_running_twice(change))
    moves = [] if validation["trial"] else validation["cib_moves"]
    clients = "see below" if moves or stops else "nothing"
    for message in validation["cib_changes"]:
        yield Step(Phase.CIB, host, "change the CIB", message, clients)
    if not moves and stops and validation["cib_changes"]:
        moves = [stops]
    for message in moves:
        yield Step(Phase.CIB, host, "wait for the cluster", "the CIB changes", message)
    # A node that has joined gets its attributes.
    if may_differ and not (validation["cib_changes"] or moves):
        yield Step(Phase.CIB, host, "change the CIB", "if that is needed when the nodes have joined or left")


def list_adopted(change: ClusterChange) -> dict[str, list[str]]:
    """Return each new resource that is active already -> its hosts."""
    template = parse_template(change.config["cib_xml"])
    names = [primitive.name for primitive in list_primitives(template.list_objects("resources"))]
    hosts = {
        name: [host for host, node in change.cluster.nodes.items() if name in node.validation["active_resources"]]
        for name in (*change.config["params"]["expected_resources"], *names)
        if name not in change.state["resources"]
    }
    return {name: active for name, active in hosts.items() if active}


def find_running_twice(change: ClusterChange) -> Iterator[tuple[str, list[str]]]:
    """Yield each new resource that is active on several hosts already, with these hosts."""
    for name, hosts in list_adopted(change).items():
        if len(hosts) > 1 and not change.state["maintenance_mode"]:
            yield name, hosts
