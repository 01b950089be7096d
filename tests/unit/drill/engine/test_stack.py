# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The drill of Tomcats behind a VIP, and of several clusters in one run."""

from __future__ import annotations

from dataclasses import replace

import pytest
from drill_world import PROFILE, SILENCE, VIP, World
from module_utils.drill.engine.client import describe_gaps, list_unasked
from module_utils.drill.engine.controller import find_failure
from module_utils.drill.engine.machine import begin_clusters, begin_next_cluster
from module_utils.drill.engine.steps import describe_other_systems, plan_steps
from module_utils.drill.engine.types import Assessment, DrillError, Layer, Settings
from module_utils.drill.profile import Bound, Effect, Profile
from module_utils.drill.stack import join_profiles

NODES = ["n1", "n2", "n3", "n4"]
LAYERS = [Layer("tomcat", NODES), Layer("keepalived", NODES[:2])]
FRONT = replace(PROFILE, units=dict.fromkeys(NODES[:2], "keepalived.service"), bystanders=[])


def describe_tomcats(holder: str, standby: str) -> Profile:
    units = dict.fromkeys([holder, standby], "tomcat.service")
    bounds = {node: dict.fromkeys(Effect, Bound(3000)) for node in units}
    return Profile(
        "", holder, [standby], units, [{"name": "user", "kind": "session", "target": VIP, "path": "/"}], bounds
    )


def test_one_session_lives_through_the_loss_of_a_balancer_and_of_a_tomcat() -> None:
    world = World(join_profiles(FRONT, describe_tomcats("n3", "n4")))
    assert not find_failure(world.play(nodes=NODES, layers=LAYERS))
    assert [fault["target"] for fault in world.list_faults()] == ["n1", "n3"]
    files = [request.probe["files"] for _host, request in world.requests if request.probe and "files" in request.probe]
    assert [entry.get("session") for entry in files] == [None, "t-1", "t-2", "t-3"]
    budgets = [report["budgets"]["user"]["outage_ms"] for report in world.list_reports()]
    assert budgets[::2] == [2 * SILENCE.outage_ms + 1000, 3000]


def test_a_node_with_both_layers_may_cost_both_failovers() -> None:
    profile = join_profiles(FRONT, describe_tomcats("n2", "n1"))
    assert profile.bounds["n2"][Effect.SILENCE].outage_ms == 2 * SILENCE.outage_ms + 1000 + 3000


def test_only_nodes_that_a_step_can_break_are_warned_of() -> None:
    machine = World(describe_tomcats("n3", "n4")).play(nodes=NODES, may_break=False)
    for facts in machine.cluster.facts.values():
        facts["systems"] = ["keepalived"]
    steps = plan_steps(machine.settings, machine.cluster, machine.queue[-1]["steps"], [], "")
    assert [line.split()[1] for line in describe_other_systems(machine.settings, machine.cluster, steps)] == NODES[2:]


def test_each_cluster_is_checked_before_the_first_fault_and_an_early_failure_counts() -> None:
    clusters = [Settings(name, NODES, may_break=True) for name in "ab"]
    machine = begin_clusters(clusters)
    order = [(settings.id, settings.may_break) for settings in (machine.settings, *machine.following)]
    assert order == [("b", False), ("a", True), ("b", True), ("a", False)]
    machine.verdicts["a-1"] = "fail"
    assert "1 of 1 drills failed" in find_failure(begin_next_cluster(machine))
    with pytest.raises(DrillError, match="unknown target"):
        begin_clusters(
            [
                replace(clusters[0], drills=[{"name": "x", "steps": [{"fault": "isolate", "target": "balancer"}]}]),
                clusters[1],
            ]
        )


def test_a_measure_that_was_not_tested_fails_only_the_probes_of_the_user() -> None:
    assert not find_failure(World(verdicts=["untested"]).play())
    assert "did not test" in find_failure(World(verdicts=["untested"]).play(probes=PROFILE.probes[1:]))


def test_a_service_that_no_probe_asks_is_not_tested() -> None:
    assert list_unasked(World().play()) == {}
    only_ping = World(verdicts=["untested"]).play(probes=PROFILE.probes[:1])
    assert list(list_unasked(only_ping)) == ["port 7000"]
    only_ping.partial_runs = list(only_ping.verdicts)
    assert not find_failure(only_ping)
    page = {"name": "page", "kind": "http", "target": PROFILE.probes[0]["target"]}
    named = replace(PROFILE, probes=[*PROFILE.probes, page], service_probes=["keys", "page"], unasked={"dns": "why"})
    assert list(list_unasked(World(profile=named).play(probes=[page]))) == ["dns", "port 7000"]
    machine = World(profile=replace(PROFILE, unasked={"dns": "why"}, service_probes=["keys"])).play()
    machine.dropped_probes = {"keys": "error 1129: the host is blocked"}
    assert list(list_unasked(machine)) == ["dns", "keys"]
    assert list_unasked(machine)["keys"].startswith("error 1129: the host is blocked. Correct that")


def test_the_plan_names_the_ports_that_are_left_to_a_command() -> None:
    world = World(profile=replace(PROFILE, service_probes=["keys"]))
    machine = world.play(probes=[{"name": "sql", "kind": "command", "target": "192.0.2.1", "command": ["true"]}])
    assert "port 7000" in " ".join(describe_gaps(machine))


def test_the_last_check_breaks_nothing_and_fails_for_a_cluster_that_has_not_recovered() -> None:
    world = World()
    assert not find_failure(world.play(may_break=False, is_last_check=True))
    assert (world.list_faults(), world.screen) == ([], "")
    world = World(assessments=[Assessment(node_problems=["n2 is stopped"])])
    assert "n2 is stopped" in find_failure(world.play(may_break=False, is_last_check=True))
