# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the migration from heartbeat, run on nodes that fail, leave mounts or become unreachable at any step."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Optional

import pytest
from module_utils.systems.pacemaker.verbs.migration.plan import Decision, Situation, decide_step
from module_utils.systems.pacemaker.verbs.migration.steps import NodeReport

NODES = ("alpha", "beta", "gamma")
#: lost: before the step; lost_late: after it; error: it does nothing; leaves: it leaves the filesystem mounted
FAULTS = ("lost", "lost_late", "error", "leaves", "problem")
STEPS = ("check_maintenance", "stop_standby", "hand_over", "check_healthy", "enable_probes")
ROLLBACK_STEPS = ("check_rollback", "stop_resources", "stop_cluster", "start_heartbeat")


@dataclass
class FakeCluster:
    """Three nodes with both managers. alpha has the address and the filesystem."""

    #: (step, node) -> one of FAULTS
    faults: Mapping[tuple[str, str], str] = field(default_factory=dict)
    heartbeat: set[str] = field(default_factory=lambda: set(NODES))
    pacemaker: set[str] = field(default_factory=lambda: set(NODES))
    is_in_maintenance: bool = True
    mounted: set[str] = field(default_factory=lambda: {"alpha"})
    files: set[str] = field(default_factory=lambda: set(NODES))
    reachable: list[str] = field(default_factory=lambda: list(NODES))
    steps: list[str] = field(default_factory=list)

    def play(self, goal: str, absent: tuple[str, ...] = (), *, is_check_mode: bool = False) -> str:
        """Run the migration to a goal. Return its error, or an empty string."""
        decision: Optional[Decision] = None
        reports: dict[str, NodeReport] = {}
        while self.reachable:
            decision = decide_step(goal, decision, Situation(NODES, absent, reports, is_check_mode))
            if decision["step"] == "end":
                return decision["error"]
            self.steps.append(decision["step"])
            reports = {node: self._carry_out(node, decision, is_check_mode) for node in list(self.reachable)}
            reports = {node: report for node, report in reports.items() if node in self.reachable}
        return "all hosts are lost"

    def _carry_out(self, node: str, decision: Decision, is_check_mode: bool) -> NodeReport:
        fault = self.faults.get((decision["step"], node), "")
        step = decision["step"] if node in decision["nodes"] else ""
        error = "it failed" if step and fault == "error" else ""
        if fault.startswith("lost"):
            self.reachable.remove(node)
        if not (error or fault == "lost" or is_check_mode):
            error = self._change(node, step, leaves_mount=fault == "leaves")
        return NodeReport(
            units={
                "heartbeat": "active" if node in self.heartbeat else "inactive",
                **dict.fromkeys(("pacemaker", "corosync"), "active" if node in self.pacemaker else "inactive"),
            },
            has_files=node in self.files,
            addresses=["192.0.2.1"] if node == "alpha" and node in self.mounted else [],
            mounts=["/srv"] if node in self.mounted else [],
            problems=["a node is offline"] if fault == "problem" and step.startswith("check") else [],
            is_in_maintenance=self.is_in_maintenance,
            error=error,
        )

    def _change(self, node: str, step: str, *, leaves_mount: bool) -> str:
        if step in ("stop_standby", "hand_over"):
            self.heartbeat.discard(node)
            self.mounted = self.mounted | {node} if leaves_mount else self.mounted - {node}
        if step == "hand_over" and leaves_mount:
            return "left behind"
        if step == "hand_over":
            assert (self.heartbeat, self.mounted) == (set(), set()), "Pacemaker starts what is still there"
            self.is_in_maintenance = False
            self.mounted = {"beta"}
        if step == "stop_resources":
            assert not self.heartbeat, "the maintenance ends beside heartbeat"
            self.is_in_maintenance = True
            self.mounted = self.mounted if leaves_mount else set()
        if step == "stop_cluster":
            self.pacemaker.discard(node)
            self.mounted -= set() if leaves_mount or self.is_in_maintenance else {node}
        if step == "start_heartbeat":
            assert self.is_in_maintenance or not self.pacemaker, "heartbeat starts beside Pacemaker"
            assert self.heartbeat or not self.mounted or "hand_over" not in self.steps, "a second mount"
            self.heartbeat.add(node)
        if step == "remove_files":
            self.files.discard(node)
        return ""


def make_switched_cluster(**changes: object) -> FakeCluster:
    cluster = FakeCluster()
    assert cluster.play("switch") == ""
    vars(cluster).update(changes, steps=["hand_over"])
    return cluster


def test_the_holder_stops_last_and_pacemaker_takes_over() -> None:
    cluster = FakeCluster()
    assert (cluster.play("switch"), tuple(cluster.steps), cluster.heartbeat) == ("", STEPS, set())


def test_no_two_faults_let_both_managers_have_a_resource() -> None:
    """The assertions are in FakeCluster._change."""
    cases = list(itertools.product(itertools.product((*STEPS, *ROLLBACK_STEPS), NODES), FAULTS))
    errors = {FakeCluster(dict(pair)).play("switch") for pair in itertools.combinations(cases, 2)}
    errors |= {make_switched_cluster(faults=dict(pair)).play("back") for pair in itertools.combinations(cases[75:], 2)}
    for message in (
        "may still run on",
        "has left addresses or mounts",
        "would mount filesystems twice",
        "was left as it is",
    ):
        assert any(message in error for error in errors)


@pytest.mark.parametrize(
    ("step", "node", "fault", "message"),
    [
        ("check_maintenance", "beta", "problem", "Heartbeat was not stopped: a node is offline"),
        ("stop_standby", "beta", "lost", "Heartbeat may still run on beta"),
        ("stop_standby", "beta", "leaves", "beta has /srv"),
        ("hand_over", "alpha", "error", "The hand-over failed on alpha"),
        ("check_healthy", "gamma", "problem", "does not become healthy: a node is offline"),
    ],
)
def test_a_switch_that_fails_is_rolled_back(step: str, node: str, fault: str, message: str) -> None:
    cluster = FakeCluster({(step, node): fault})
    error = cluster.play("switch")
    assert message in error
    assert "heartbeat has its resources again" in error
    assert (cluster.heartbeat >= set(cluster.reachable), cluster.pacemaker & set(cluster.reachable)) == (True, set())


def test_a_cluster_that_runs_everything_is_not_rolled_back_for_its_probes() -> None:
    cluster = FakeCluster({("enable_probes", "alpha"): "error"})
    assert (cluster.play("switch"), cluster.heartbeat) == ("alpha: it failed.", set())


def test_a_rollback_stops_the_resources_before_the_cluster() -> None:
    cluster = make_switched_cluster()
    assert (cluster.play("back"), tuple(cluster.steps[1:]), cluster.heartbeat) == ("", ROLLBACK_STEPS, set(NODES))
    assert make_switched_cluster().play("back", is_check_mode=True) == ""


def test_a_rollback_needs_every_member_unless_it_is_declared_absent() -> None:
    cluster = make_switched_cluster(reachable=["alpha", "beta"])
    assert """-e '{"pacemaker_absent_members": ["gamma"]}'""" in cluster.play("back")
    assert cluster.pacemaker == set(NODES)
    cluster.pacemaker.remove("gamma")
    assert (cluster.play("back", absent=("gamma",)), cluster.heartbeat) == ("", {"alpha", "beta"})


def test_there_is_no_rollback_without_the_files() -> None:
    assert "heartbeat's files are not on beta" in make_switched_cluster(files={"alpha", "gamma"}).play("back")


def test_nothing_is_built_unless_heartbeat_runs_on_all_nodes() -> None:
    assert FakeCluster().play("build") == ""
    assert "Heartbeat does not run on beta" in FakeCluster(heartbeat={"alpha", "gamma"}).play("build")


@pytest.mark.parametrize("fault", ["", "lost", "error", "problem"])
def test_the_files_are_removed_only_if_every_node_is_healthy(fault: str) -> None:
    cluster = make_switched_cluster(faults={("check_finish", "beta"): fault})
    assert (bool(cluster.play("finish")), cluster.files) == (bool(fault), set(NODES) if fault else set())
    assert "is in maintenance" in FakeCluster().play("finish")
