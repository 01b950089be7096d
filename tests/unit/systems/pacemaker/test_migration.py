# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the migration from heartbeat, played on nodes that fail, lie or disappear at any step."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Optional

import pytest
from module_utils.systems.pacemaker.migration.plan import Decision, NodeReport, Situation, decide_step

NODES = ("alpha", "beta", "gamma")
#: lost: before the step; lost_late: after it; error: it does nothing; leaves: it leaves the filesystem mounted
TROUBLES = ("lost", "lost_late", "error", "leaves", "problem")
STEPS = ("check_held", "stop_standby", "hand_over", "check_healthy", "enable_probes")
STEPS_BACK = ("check_way_back", "stop_resources", "stop_cluster", "start_heartbeat")


@dataclass
class World:
    """Three nodes with both managers. alpha has the address and the filesystem."""

    #: (step, node) -> one of TROUBLES
    troubles: Mapping[tuple[str, str], str] = field(default_factory=dict)
    heartbeat: set[str] = field(default_factory=lambda: set(NODES))
    pacemaker: set[str] = field(default_factory=lambda: set(NODES))
    is_in_maintenance: bool = True
    mounted: set[str] = field(default_factory=lambda: {"alpha"})
    files: set[str] = field(default_factory=lambda: set(NODES))
    reachable: list[str] = field(default_factory=lambda: list(NODES))
    steps: list[str] = field(default_factory=list)

    def play(self, goal: str, absent: tuple[str, ...] = (), *, is_check_mode: bool = False) -> str:
        """Return the error."""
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
        trouble = self.troubles.get((decision["step"], node), "")
        step = decision["step"] if node in decision["nodes"] else ""
        error = "it failed" if step and trouble == "error" else ""
        if trouble.startswith("lost"):
            self.reachable.remove(node)
        if not (error or trouble == "lost" or is_check_mode):
            error = self._change(node, step, leaves=trouble == "leaves")
        return NodeReport(
            units={
                "heartbeat": "active" if node in self.heartbeat else "inactive",
                **dict.fromkeys(("pacemaker", "corosync"), "active" if node in self.pacemaker else "inactive"),
            },
            has_files=node in self.files,
            addresses=["192.0.2.1"] * (node == "alpha" and node in self.mounted),
            mounts=["/srv"] * (node in self.mounted),
            problems=["a node is offline"] * (trouble == "problem" and step.startswith("check")),
            is_in_maintenance=self.is_in_maintenance,
            error=error,
        )

    def _change(self, node: str, step: str, *, leaves: bool) -> str:
        if step in ("stop_standby", "hand_over"):
            self.heartbeat.discard(node)
            self.mounted = self.mounted | {node} if leaves else self.mounted - {node}
        if step == "hand_over" and leaves:
            return "left behind"
        if step == "hand_over":
            assert (self.heartbeat, self.mounted) == (set(), set()), "Pacemaker starts what is still there"
            self.is_in_maintenance, self.mounted = False, {"beta"}
        if step == "stop_resources":
            assert not self.heartbeat, "the maintenance ends beside heartbeat"
            self.is_in_maintenance, self.mounted = True, self.mounted if leaves else set()
        if step == "stop_cluster":
            self.pacemaker.discard(node)
            self.mounted -= set() if leaves or self.is_in_maintenance else {node}
        if step == "start_heartbeat":
            assert self.is_in_maintenance or not self.pacemaker, "heartbeat starts beside Pacemaker"
            assert self.heartbeat or not self.mounted or "hand_over" not in self.steps, "a second mount"
            self.heartbeat.add(node)
        if step == "remove_files":
            self.files.discard(node)
        return ""


def make_switched(**changes: object) -> World:
    world = World()
    assert world.play("switch") == ""
    vars(world).update(changes, steps=["hand_over"])
    return world


def test_the_holder_stops_last_and_pacemaker_takes_over() -> None:
    world = World()
    assert (world.play("switch"), tuple(world.steps), world.heartbeat) == ("", STEPS, set())


def test_no_two_troubles_let_both_managers_have_a_resource() -> None:
    """The world asserts it."""
    cases = list(itertools.product(itertools.product((*STEPS, *STEPS_BACK), NODES), TROUBLES))
    errors = {World(dict(pair)).play("switch") for pair in itertools.combinations(cases, 2)}
    errors |= {make_switched(troubles=dict(pair)).play("back") for pair in itertools.combinations(cases[75:], 2)}
    for message in ("may still run on", "has left something behind", "would mount a second time", "was left as it is"):
        assert any(message in error for error in errors)


@pytest.mark.parametrize(
    ("step", "node", "trouble", "message"),
    [
        ("check_held", "beta", "problem", "Heartbeat was not stopped: a node is offline"),
        ("stop_standby", "beta", "lost", "Heartbeat may still run on beta"),
        ("stop_standby", "beta", "leaves", "beta has /srv"),
        ("hand_over", "alpha", "error", "The hand-over failed on alpha"),
        ("check_healthy", "gamma", "problem", "does not become healthy: a node is offline"),
    ],
)
def test_a_switch_that_fails_is_taken_back(step: str, node: str, trouble: str, message: str) -> None:
    world = World({(step, node): trouble})
    error = world.play("switch")
    assert message in error
    assert "heartbeat has its resources again" in error
    assert (world.heartbeat >= set(world.reachable), world.pacemaker & set(world.reachable)) == (True, set())


def test_a_cluster_that_runs_everything_is_not_taken_back_for_its_probes() -> None:
    world = World({("enable_probes", "alpha"): "error"})
    assert (world.play("switch"), world.heartbeat) == ("alpha: it failed.", set())


def test_the_way_back_stops_the_resources_before_the_cluster() -> None:
    world = make_switched()
    assert (world.play("back"), tuple(world.steps[1:]), world.heartbeat) == ("", STEPS_BACK, set(NODES))
    assert make_switched().play("back", is_check_mode=True) == ""


def test_the_way_back_needs_every_member_unless_it_is_named_as_off() -> None:
    world = make_switched(reachable=["alpha", "beta"])
    assert """-e '{"pacemaker_absent_members": ["gamma"]}'""" in world.play("back")
    assert world.pacemaker == set(NODES)
    world.pacemaker.remove("gamma")
    assert (world.play("back", absent=("gamma",)), world.heartbeat) == ("", {"alpha", "beta"})


def test_there_is_no_way_back_without_the_files() -> None:
    assert "heartbeat's files are not on beta" in make_switched(files={"alpha", "gamma"}).play("back")


def test_nothing_is_built_unless_heartbeat_runs_on_all_nodes() -> None:
    assert World().play("build") == ""
    assert "Heartbeat does not run on beta" in World(heartbeat={"alpha", "gamma"}).play("build")


@pytest.mark.parametrize("trouble", ["", "lost", "error", "problem"])
def test_the_files_are_removed_only_if_every_node_is_healthy(trouble: str) -> None:
    world = make_switched(troubles={("check_finish", "beta"): trouble})
    assert (bool(world.play("finish")), world.files) == (bool(trouble), set(NODES) if trouble else set())
    assert "is in maintenance" in World().play("finish")
