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

from .steps import NodeReport

Step = Literal[
    "check_heartbeat",
    "check_maintenance",
    "stop_standby",
    "hand_over",
    "check_healthy",
    "enable_probes",
    "check_rollback",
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
    "switch": "check_maintenance",
    "back": "check_rollback",
    "finish": "check_finish",
}
_STOP_BY_HAND = "systemctl disable --now pacemaker corosync-qdevice corosync"


class Decision(TypedDict):
    """The next step, and what has to be remembered."""

    step: Step
    #: The nodes that carry it out. The others only report.
    nodes: list[str]
    #: the node that stops heartbeat last
    last_node: str
    #: whether it is certain that Pacemaker has been in maintenance all the time, and so runs nothing
    is_passive: bool
    #: whether heartbeat ran on a node when the rollback began
    has_heartbeat: bool
    #: why the switch is rolled back; with the step ``end``, why the run fails
    error: str
    warning: str


@dataclass(frozen=True)
class Situation:
    """The members and their reports: the input of a decision."""

    members: Sequence[str]
    #: members that the user has declared to be off
    absent: Sequence[str]
    reports: Mapping[str, NodeReport]
    is_check_mode: bool = False

    def list_missing(self, *, with_absent: bool = True) -> list[str]:
        """Return the members that have not reported."""
        return [node for node in self.members if node not in self.reports and (with_absent or node not in self.absent)]

    def list_problems(self) -> list[str]:
        """Return the cluster problems and step errors that the nodes have reported, each once."""
        problems = [problem for report in self.reports.values() for problem in (*report["problems"], report["error"])]
        return list(dict.fromkeys(filter(None, problems)))


def decide_step(goal: str, last: Optional[Decision], situation: Situation) -> Decision:
    """Return the next step of the migration: the one after ``last``, or the first one for a goal."""
    if last is None:
        nodes = list(situation.members)
        return Decision(
            step=FIRST_STEPS[goal],
            nodes=nodes,
            last_node="",
            is_passive=False,
            has_heartbeat=False,
            error="",
            warning="",
        )
    return _DECIDE_AFTER[last["step"]]({**last, "nodes": list(situation.reports), "warning": ""}, situation)


def _end_with_error(decision: Decision, message: str) -> Decision:
    """Return the decision to end the migration, with the message added to its error."""
    return {**decision, "step": "end", "error": f"{decision['error']} {message}".strip()}


def _start_rollback(decision: Decision, message: str) -> Decision:
    """Return the decision to roll back to heartbeat, with the message as the reason."""
    return {**decision, "step": "check_rollback", "error": message}


def _describe_missing(nodes: Iterable[str]) -> list[str]:
    return [f"{node} has failed, was not reached or is not in this play" for node in nodes]


def _decide_after_check_heartbeat(decision: Decision, situation: Situation) -> Decision:
    """End the check, with an error unless heartbeat runs on all nodes."""
    stopped_nodes = [node for node, report in situation.reports.items() if report["units"]["heartbeat"] != "active"]
    if not stopped_nodes:
        return {**decision, "step": "end"}
    return _end_with_error(
        decision,
        f"Heartbeat does not run on {', '.join(stopped_nodes)}, so there is nothing to take over there. "
        "Nothing was changed. If a switch was interrupted, run this with -e step=back first.",
    )


def _decide_after_check_maintenance(decision: Decision, situation: Situation) -> Decision:
    """Stop heartbeat on the standby nodes next, if Pacemaker is healthy and in maintenance. Otherwise roll back."""
    reports = situation.reports
    missing = situation.list_missing()
    active = [node for node, report in reports.items() if not report["is_in_maintenance"]]
    decision = {**decision, "is_passive": not (missing or active)}
    problems = [*_describe_missing(missing), *situation.list_problems()]
    problems += [f"Pacemaker on {node} is not in maintenance" for node in active]
    if problems:
        return _start_rollback(decision, f"Heartbeat was not stopped: {'; '.join(problems)}.")
    # Clients notice nothing of the others. What they hold moves to the last node in a planned hand-over.
    last_node = ([node for node, report in reports.items() if report["addresses"]] or list(reports))[-1]
    others = [node for node in reports if node != last_node]
    return {**decision, "step": "stop_standby", "nodes": others, "last_node": last_node}


def _decide_after_stop_standby(decision: Decision, situation: Situation) -> Decision:
    """Hand over to Pacemaker next, if heartbeat has stopped cleanly on the standby nodes. Otherwise roll back."""
    others = {node: report for node, report in situation.reports.items() if node != decision["last_node"]}
    running = [node for node, report in others.items() if report["error"] or report["units"]["heartbeat"] != "inactive"]
    if running := [*situation.list_missing(), *running]:
        return _start_rollback(
            decision, f"Heartbeat may still run on {', '.join(running)}: it did not stop, or did not answer."
        )
    # Pacemaker has not looked for the resources, and would start them a second time.
    if leftovers := _describe_leftovers(
        {node: [*report["addresses"], *report["mounts"]] for node, report in others.items()}
    ):
        return _start_rollback(
            decision, f"Heartbeat has left addresses or mounts. {leftovers}. Remove them (ip address del, umount)."
        )
    return {**decision, "step": "hand_over", "nodes": [decision["last_node"]], "is_passive": False}


def _decide_after_hand_over(decision: Decision, situation: Situation) -> Decision:
    """Check the health of Pacemaker next, or roll back if the hand-over has failed."""
    # A node that was lost meanwhile may have ended the maintenance. The next step shows that.
    report = situation.reports.get(decision["last_node"])
    if report and report["error"]:
        return _start_rollback(decision, f"The hand-over failed on {decision['last_node']}: {report['error']}.")
    return {**decision, "step": "check_healthy"}


def _list_health_problems(situation: Situation) -> list[str]:
    is_in_maintenance = any(report["is_in_maintenance"] for report in situation.reports.values())
    problems = situation.list_problems()
    if is_in_maintenance:
        problems.append("the cluster is in maintenance")
    return problems


def _decide_after_check_healthy(decision: Decision, situation: Situation) -> Decision:
    """Enable Pacemaker's startup probes next, or roll back if the cluster is not healthy."""
    if problems := _list_health_problems(situation):
        return _start_rollback(decision, f"The cluster does not become healthy: {'; '.join(problems)}.")
    # Every node does it, so that the loss of one does not leave it undone.
    return {**decision, "step": "enable_probes"}


def _decide_after_check_rollback(decision: Decision, situation: Situation) -> Decision:
    """Stop Pacemaker or its resources next. Fail if heartbeat's files or a member are missing."""
    reports = situation.reports
    if without_files := [node for node, report in reports.items() if not report["has_files"]]:
        return _end_with_error(
            decision,
            f"Cannot roll back: heartbeat's files are not on {', '.join(without_files)}. If a node never had "
            "them, remove it from the group, and run steadfast.ha.pacemaker first.",
        )
    # A member that is unreachable would take over what is stopped here, and heartbeat would start it a second time.
    if (missing := situation.list_missing(with_absent=False)) and not decision["is_passive"]:
        return _end_with_error(decision, f"The cluster was left as it is. {_advise_stop(missing)}")
    has_heartbeat = any(report["units"]["heartbeat"] == "active" for report in reports.values())
    decision = {**decision, "has_heartbeat": has_heartbeat}
    # A cluster in maintenance has started nothing, and must not begin beside a heartbeat that runs.
    running = [node for node, report in reports.items() if report["units"]["pacemaker"] == "active"]
    if running and not has_heartbeat and not decision["is_passive"]:
        return {**decision, "step": "stop_resources", "nodes": running[:1]}
    return {**decision, "step": "stop_cluster"}


def _decide_after_stop_resources(decision: Decision, situation: Situation) -> Decision:
    """Stop Pacemaker next, with a warning if the stop of its resources has failed.

    Heartbeat has to come back in any case. A cluster that is not in maintenance stops its resources as it stops.
    """
    errors = "; ".join(situation.list_problems())
    warning = f"Pacemaker is stopped, but not reset: {errors}. Before another switch, remove its CIB on all nodes."
    return {**decision, "step": "stop_cluster", "warning": warning if errors else ""}


def _decide_after_stop_cluster(decision: Decision, situation: Situation) -> Decision:
    """Start heartbeat next. Fail if Pacemaker may still run resources, or has left a filesystem mounted."""
    if decision["is_passive"] or situation.is_check_mode:
        return {**decision, "step": "start_heartbeat"}
    # A Pacemaker that has failed may have left its resources running.
    unsafe_nodes = [
        node
        for node, report in situation.reports.items()
        if report["units"]["pacemaker"] != "inactive" or report["units"]["corosync"] not in ("inactive", "failed")
    ]
    if unsafe_nodes := [*situation.list_missing(with_absent=False), *unsafe_nodes]:
        return _end_with_error(decision, _advise_stop(unsafe_nodes))
    # Heartbeat adopts or removes an address that it finds. But it would mount a filesystem on a second node.
    leftovers = _describe_leftovers({node: report["mounts"] for node, report in situation.reports.items()})
    if leftovers and not decision["has_heartbeat"]:
        return _end_with_error(
            decision,
            f"Heartbeat was not started, because it would mount filesystems twice. {leftovers}. Unmount them, "
            "and run this with -e step=back.",
        )
    return {**decision, "step": "start_heartbeat"}


def _decide_after_start_heartbeat(decision: Decision, situation: Situation) -> Decision:
    """End the rollback. If a failed switch has caused it, the run fails."""
    if decision["error"] and not situation.list_problems():
        return _end_with_error(decision, "Pacemaker did not take over, so heartbeat has its resources again.")
    return _end_migration(decision, situation)


def _decide_after_check_finish(decision: Decision, situation: Situation) -> Decision:
    """Remove heartbeat's files next. Fail unless all members report a healthy cluster."""
    if problems := [*_describe_missing(situation.list_missing()), *_list_health_problems(situation)]:
        return _end_with_error(
            decision, f"Heartbeat's files stay on all nodes, so that a rollback is possible: {'; '.join(problems)}."
        )
    return {**decision, "step": "remove_files"}


def _end_migration(decision: Decision, situation: Situation) -> Decision:
    """Return the decision to end the migration, with the errors that the nodes have reported, if any."""
    errors = [f"{node}: {report['error']}." for node, report in situation.reports.items() if report["error"]]
    return _end_with_error(decision, " ".join(errors))


def _describe_leftovers(leftovers: Mapping[str, Sequence[str]]) -> str:
    return "; ".join(f"{node} has {', '.join(names)}" for node, names in leftovers.items() if names)


def _advise_stop(nodes: Sequence[str]) -> str:
    """Return the error for a rollback that cannot start heartbeat, because Pacemaker may run on these nodes."""
    return (
        f"Heartbeat was not started, because Pacemaker may run its resources on {', '.join(nodes)}. Stop it there "
        f"({_STOP_BY_HAND}; systemctl reset-failed pacemaker when nothing of it is left). Or switch that node off, and "
        f"name it: -e '{json.dumps({'pacemaker_absent_members': list(nodes)})}'. Then run this with -e step=back."
    )


_DECIDE_AFTER: Mapping[Step, Callable[[Decision, Situation], Decision]] = {
    "check_heartbeat": _decide_after_check_heartbeat,
    "check_maintenance": _decide_after_check_maintenance,
    "stop_standby": _decide_after_stop_standby,
    "hand_over": _decide_after_hand_over,
    "check_healthy": _decide_after_check_healthy,
    # A cluster that runs everything is not rolled back for this.
    "enable_probes": _end_migration,
    "check_rollback": _decide_after_check_rollback,
    "stop_resources": _decide_after_stop_resources,
    "stop_cluster": _decide_after_stop_cluster,
    "start_heartbeat": _decide_after_start_heartbeat,
    "check_finish": _decide_after_check_finish,
    "remove_files": _end_migration,
}
