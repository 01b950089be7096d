# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides the next step of a migration from what all nodes have reported. Both managers never run a resource at once.

A node that has not reported has failed, cannot be reached, or is not in the play. It may run anything.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal, Optional, TypedDict

Step = Literal[
    "check_heartbeat",
    "check_held",
    "stop_standby",
    "hand_over",
    "check_healthy",
    "enable_probes",
    "check_way_back",
    "stop_resources",
    "stop_cluster",
    "start_heartbeat",
    "check_finish",
    "remove_files",
    "end",
]
#: what the user asks for -> its first step. ``build`` comes before the role pacemaker in a switch.
FIRST_STEPS: Mapping[str, Step] = {
    "build": "check_heartbeat",
    "switch": "check_held",
    "back": "check_way_back",
    "finish": "check_finish",
}
_STOP_BY_HAND = "systemctl disable --now pacemaker corosync-qdevice corosync"


class NodeReport(TypedDict):
    """A node after a step."""

    #: heartbeat, pacemaker, corosync -> ActiveState
    units: dict[str, str]
    has_files: bool
    #: the addresses of the resources that it has, and the directories of the resources that are mounted
    addresses: list[str]
    mounts: list[str]
    #: what Pacemaker says; read only in the steps that check it
    problems: list[str]
    is_in_maintenance: bool
    #: why the step has failed here, or ''
    error: str


class Decision(TypedDict):
    """The next step, and what has to be remembered."""

    step: Step
    #: The nodes that carry it out. The others only report.
    nodes: list[str]
    #: the node that stops heartbeat last
    last_node: str
    #: whether it is certain that Pacemaker has been in maintenance all the time, and so runs nothing
    is_held: bool
    #: whether heartbeat ran on a node when the way back began
    has_heartbeat: bool
    #: why the switch is taken back; with the step ``end``, why the run fails
    error: str
    warning: str


@dataclass(frozen=True)
class Situation:
    """What a decision is based on."""

    members: Sequence[str]
    #: members that the user has declared to be off
    absent: Sequence[str]
    reports: Mapping[str, NodeReport]
    is_check_mode: bool = False

    def list_missing(self, *, with_absent: bool = True) -> list[str]:
        """Return the members that have not reported."""
        return [node for node in self.members if node not in self.reports and (with_absent or node not in self.absent)]

    def list_problems(self) -> list[str]:
        """Return what Pacemaker says on any node, each once."""
        problems = [problem for report in self.reports.values() for problem in (*report["problems"], report["error"])]
        return list(dict.fromkeys(filter(None, problems)))


def decide_step(goal: str, last: Optional[Decision], situation: Situation) -> Decision:
    """Return the step after ``last``, or the first one for a goal."""
    if last is None:
        nodes = list(situation.members)
        return Decision(
            step=FIRST_STEPS[goal], nodes=nodes, last_node="", is_held=False, has_heartbeat=False, error="", warning=""
        )
    return _AFTER[last["step"]]({**last, "nodes": list(situation.reports), "warning": ""}, situation)


def _fail(decision: Decision, message: str) -> Decision:
    return {**decision, "step": "end", "error": f"{decision['error']} {message}".strip()}


def _go_back(decision: Decision, message: str) -> Decision:
    return {**decision, "step": "check_way_back", "error": message}


def _describe_missing(nodes: Iterable[str]) -> list[str]:
    return [f"{node} has failed, was not reached or is not in this play" for node in nodes]


def _after_check_heartbeat(decision: Decision, situation: Situation) -> Decision:
    idle = [node for node, report in situation.reports.items() if report["units"]["heartbeat"] != "active"]
    if not idle:
        return {**decision, "step": "end"}
    return _fail(
        decision,
        f"Heartbeat does not run on {', '.join(idle)}, so there is nothing to take over there. Nothing was changed. "
        "If a switch was interrupted, run this with -e step=back first.",
    )


def _after_check_held(decision: Decision, situation: Situation) -> Decision:
    reports, missing = situation.reports, situation.list_missing()
    active = [node for node, report in reports.items() if not report["is_in_maintenance"]]
    decision = {**decision, "is_held": not (missing or active)}
    problems = [*_describe_missing(missing), *situation.list_problems()]
    problems += [f"Pacemaker on {node} is not in maintenance" for node in active]
    if problems:
        return _go_back(decision, f"Heartbeat was not stopped: {'; '.join(problems)}.")
    # Clients notice nothing of the others. What they hold moves to the last node in a planned hand-over.
    last_node = ([node for node, report in reports.items() if report["addresses"]] or list(reports))[-1]
    others = [node for node in reports if node != last_node]
    return {**decision, "step": "stop_standby", "nodes": others, "last_node": last_node}


def _after_stop_standby(decision: Decision, situation: Situation) -> Decision:
    others = {node: report for node, report in situation.reports.items() if node != decision["last_node"]}
    running = [node for node, report in others.items() if report["error"] or report["units"]["heartbeat"] != "inactive"]
    if running := [*situation.list_missing(), *running]:
        return _go_back(
            decision, f"Heartbeat may still run on {', '.join(running)}: it did not stop, or did not answer."
        )
    # Pacemaker has not looked for the resources, and would start them a second time.
    if left := _describe_leftovers(
        {node: [*report["addresses"], *report["mounts"]] for node, report in others.items()}
    ):
        return _go_back(decision, f"Heartbeat has left something behind. {left}. Remove it (ip address del, umount).")
    return {**decision, "step": "hand_over", "nodes": [decision["last_node"]], "is_held": False}


def _after_hand_over(decision: Decision, situation: Situation) -> Decision:
    # A node that was lost meanwhile may have ended the maintenance. The next step shows that.
    report = situation.reports.get(decision["last_node"])
    if report and report["error"]:
        return _go_back(decision, f"The hand-over failed on {decision['last_node']}: {report['error']}.")
    return {**decision, "step": "check_healthy"}


def _list_health_problems(situation: Situation) -> list[str]:
    is_in_maintenance = any(report["is_in_maintenance"] for report in situation.reports.values())
    return [*situation.list_problems(), *["the cluster is in maintenance"] * is_in_maintenance]


def _after_check_healthy(decision: Decision, situation: Situation) -> Decision:
    if problems := _list_health_problems(situation):
        return _go_back(decision, f"The cluster does not become healthy: {'; '.join(problems)}.")
    # Every node does it, so that the loss of one does not leave it undone.
    return {**decision, "step": "enable_probes"}


def _after_check_way_back(decision: Decision, situation: Situation) -> Decision:
    reports = situation.reports
    if without_files := [node for node, report in reports.items() if not report["has_files"]]:
        return _fail(
            decision,
            f"There is no way back: heartbeat's files are not on {', '.join(without_files)}. If a node never had "
            "them, remove it from the group, and run steadfast.ha.pacemaker first.",
        )
    # A member that nobody sees would take over what is stopped here, and heartbeat would start it a second time.
    if (missing := situation.list_missing(with_absent=False)) and not decision["is_held"]:
        return _fail(decision, f"The cluster was left as it is. {_advise_stop(missing)}")
    has_heartbeat = any(report["units"]["heartbeat"] == "active" for report in reports.values())
    decision = {**decision, "has_heartbeat": has_heartbeat}
    # A cluster in maintenance has started nothing, and must not begin beside a heartbeat that runs.
    running = [node for node, report in reports.items() if report["units"]["pacemaker"] == "active"]
    if running and not has_heartbeat and not decision["is_held"]:
        return {**decision, "step": "stop_resources", "nodes": running[:1]}
    return {**decision, "step": "stop_cluster"}


def _after_stop_resources(decision: Decision, situation: Situation) -> Decision:
    """Heartbeat has to come back in any case. A cluster that is not in maintenance stops its resources as it stops."""
    errors = "; ".join(situation.list_problems())
    warning = f"Pacemaker is only stopped: {errors}. Before another switch, remove its CIB on all nodes."
    return {**decision, "step": "stop_cluster", "warning": warning if errors else ""}


def _after_stop_cluster(decision: Decision, situation: Situation) -> Decision:
    if decision["is_held"] or situation.is_check_mode:
        return {**decision, "step": "start_heartbeat"}
    # A Pacemaker that has failed may have left its resources running.
    doubtful = [
        node
        for node, report in situation.reports.items()
        if report["units"]["pacemaker"] != "inactive" or report["units"]["corosync"] not in ("inactive", "failed")
    ]
    if doubtful := [*situation.list_missing(with_absent=False), *doubtful]:
        return _fail(decision, _advise_stop(doubtful))
    # Heartbeat adopts or removes an address that it finds. But it would mount a filesystem on a second node.
    left = _describe_leftovers({node: report["mounts"] for node, report in situation.reports.items()})
    if left and not decision["has_heartbeat"]:
        return _fail(
            decision,
            f"Heartbeat was not started, because it would mount a second time what is left. {left}. Unmount that, "
            "and run this with -e step=back.",
        )
    return {**decision, "step": "start_heartbeat"}


def _after_start_heartbeat(decision: Decision, situation: Situation) -> Decision:
    if decision["error"] and not situation.list_problems():
        return _fail(decision, "Pacemaker did not take over, so heartbeat has its resources again.")
    return _end(decision, situation)


def _after_check_finish(decision: Decision, situation: Situation) -> Decision:
    if problems := [*_describe_missing(situation.list_missing()), *_list_health_problems(situation)]:
        return _fail(
            decision, f"Heartbeat's files stay on all nodes, so that there is a way back: {'; '.join(problems)}."
        )
    return {**decision, "step": "remove_files"}


def _end(decision: Decision, situation: Situation) -> Decision:
    errors = [f"{node}: {report['error']}." for node, report in situation.reports.items() if report["error"]]
    return _fail(decision, " ".join(errors))


def _describe_leftovers(leftovers: Mapping[str, Sequence[str]]) -> str:
    return "; ".join(f"{node} has {', '.join(names)}" for node, names in leftovers.items() if names)


def _advise_stop(nodes: Sequence[str]) -> str:
    return (
        f"Heartbeat was not started, because Pacemaker may run its resources on {', '.join(nodes)}. Stop it there "
        f"({_STOP_BY_HAND}; systemctl reset-failed pacemaker when nothing of it is left). Or switch that node off, and "
        f"name it: -e '{json.dumps({'pacemaker_absent_members': list(nodes)})}'. Then run this with -e step=back."
    )


_AFTER: Mapping[Step, Callable[[Decision, Situation], Decision]] = {
    "check_heartbeat": _after_check_heartbeat,
    "check_held": _after_check_held,
    "stop_standby": _after_stop_standby,
    "hand_over": _after_hand_over,
    "check_healthy": _after_check_healthy,
    # A cluster that runs everything is not taken back for this.
    "enable_probes": _end,
    "check_way_back": _after_check_way_back,
    "stop_resources": _after_stop_resources,
    "stop_cluster": _after_stop_cluster,
    "start_heartbeat": _after_start_heartbeat,
    "check_finish": _after_check_finish,
    "remove_files": _end,
}
