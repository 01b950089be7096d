# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timers with which nodes undo routes and rules of keepalived that cut Ansible off.

A node gets them only when it becomes master, which a later step or the loss of a peer may cause. So each timer runs
until the last node has been watched.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace

from ....host.systemd import STOP_MARK
from ....node.state import GUARD_PENDING
from ....node.state_types import Guard, PlannedChange
from ....pipeline.phases import SharedPhase
from ....pipeline.plan import Step, Turn
from ..types import KeepalivedCluster, KeepalivedNode
from .phases import Phase

_REASON = "other routes or rules could cut Ansible off"
#: the action of a node -> what systemctl does to undo it, when the former file is back
_UNDOING = {"reload": "reload", "restart": "restart", "start": "stop"}


def add_timers(cluster: KeepalivedCluster, changing: Sequence[KeepalivedNode], steps: Sequence[Step]) -> list[Step]:
    """Return the steps of the changing nodes, with those that set and stop their timers. A first run has none."""
    is_running = any(node.state["pid"] for node in cluster.nodes.values())
    changes = {
        node.host: _describe_timer(node, sum(_allow_time_s(cluster, later) for later in changing[number:]))
        for number, node in enumerate(changing)
        if is_running and node.validation["changes_routes"] and node.validation["action"] in _UNDOING
    }
    if not changes:
        return list(steps)
    guarded = []
    unset = dict(changes)
    for step in steps:
        if change := unset.pop(step.host, None):
            arguments = {"change": change}
            guarded.append(
                Step(Phase.ROUTE_TIMER, step.host, change["action"], _REASON, arguments=arguments, turn=step.turn)
            )
        if step.phase is SharedPhase.WATCH:
            guarded += [_plan_reconnect(host, timer, step.turn) for host, timer in changes.items() if host not in unset]
        is_last_watch = step.phase is SharedPhase.WATCH and not step.turn
        guarded.append(replace(step, phase=Phase.WATCH_ROUTES) if is_last_watch else step)
    return guarded + [
        Step(Phase.STOP_TIMER, host, "stop the timer", "Ansible has connected again", arguments={"change": change})
        for host, change in changes.items()
    ]


def _plan_reconnect(host: str, timer: PlannedChange, turn: Turn | None) -> Step:
    return Step(Phase.RECONNECT, host, arguments={"guard": timer["guard"], "pending_file": GUARD_PENDING}, turn=turn)


def _allow_time_s(cluster: KeepalivedCluster, node: KeepalivedNode) -> int:
    """Return how long a right change of one node may take, with its watch."""
    for_service = node.params["settle_timeout"] if node.validation["keeps_notify"] else 0
    for_tasks: int = cluster.variables[node.host]["node_rollback_seconds"]
    return for_tasks + math.ceil(node.validation["trial_s"]) + for_service


def _describe_timer(node: KeepalivedNode, seconds: int) -> PlannedChange:
    """With its former file, keepalived removes the routes and rules that it has added."""
    verb, unit = _UNDOING[node.validation["action"]], f"{node.config['service_name']}.service"
    # Without the mark, later runs would take the stop for that of an operator.
    mark = [["touch", STOP_MARK + unit]] if verb == "stop" else []
    return PlannedChange(
        prerequisite="keepalived",
        action=f"set a timer that undoes the next step after {seconds} s",
        reasons=[_REASON],
        clients="nothing",
        packages=[],
        first=[],
        # Only the path counts: the node saves its present text.
        files={node.config["conf"]["path"]: ""},
        commands=[],
        before={},
        wanted=None,
        is_early=False,
        guard=Guard(seconds=seconds, back=[*mark, ["systemctl", verb, unit]]),
        undo=None,
    )
