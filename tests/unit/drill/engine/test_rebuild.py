# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fault after which a node must not rejoin by itself."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from drill_world import POWER, PROFILE, World
from module_utils.drill.engine.controller import find_failure
from module_utils.drill.engine.series import group_steps
from module_utils.drill.profile import Effect

DATABASE = replace(PROFILE, rebuilds={"n1": {Effect.SILENCE: "Rebuild it."}})


def test_the_plan_says_so() -> None:
    world = World(DATABASE)
    world.play(may_break=False)
    assert "ends after 'The serving node is cut off'. Rebuild it." in world.screen
    assert "Return of the lost node" not in world.screen


@pytest.mark.parametrize("commands", [{}, POWER], ids=["cut", "power"])
@pytest.mark.parametrize("verdict", ["pass", "fail", "inconclusive"])
def test_the_series_ends_there_and_starts_nothing_on_that_node(commands: Any, verdict: str) -> None:
    world = World(DATABASE, verdicts=["pass", "pass", "pass", verdict])
    machine = world.play(commands=commands)
    assert (len(world.list_reports()), world.faults) == (4, {})
    assert bool(find_failure(machine)) == (verdict != "pass")
    assert "Not played: Return of the lost node." in world.list_reports()[-1]["notes"]
    fault = world.list_faults()[-1]
    start = [request.fault for _host, request in world.requests].index(fault)
    assert not fault["recovery_command"]
    assert {host for host, request in world.requests[start:] if request.node or request.state} == {"n2", "n3"}


def list_actions(world: World) -> list[str]:
    """Return what was done to n1 since its loss."""
    actions = []
    for host, request in world.requests:
        if request.fault:
            actions.append(request.fault.get("kind", "heal"))
        elif request.rejoin:
            actions.append(f"playbook for {request.rejoin['lost_node']} on {host}")
        elif host == "n1" and (request.node or {}).get("start_unit"):
            actions.append("start")
    return actions[max(map(actions.index, {"isolate", "power_off"}.intersection(actions))) + 1 :]


@pytest.mark.parametrize(("commands", "ending"), [({}, "heal"), (POWER, "power_on")], ids=["cut", "power"])
def test_a_playbook_rebuilds_the_node_before_its_daemon_starts(commands: Any, ending: str) -> None:
    world = World(DATABASE)
    assert not find_failure(world.play(commands=commands, rejoin_playbook="/rebuild.yml"))
    assert list_actions(world)[:3] == [ending, "playbook for n1 on localhost", "start"]
    assert (len(world.list_reports()), world.faults) == (5, {})
    assert "the drill runs /rebuild.yml" in world.screen


def test_a_single_fault_gets_a_return() -> None:
    world = World(DATABASE)
    world.play(drills=group_steps([{"fault": "isolate", "target": "holder"}]), rejoin_playbook="/rebuild.yml")
    assert list_actions(world)[:3] == ["heal", "playbook for n1 on localhost", "start"]


def test_a_node_stays_out_if_the_playbook_fails() -> None:
    whole = World(DATABASE)
    whole.play(rejoin_playbook="/rebuild.yml")
    world = World(DATABASE, failing=[bool(request.rejoin) for _host, request in whole.requests].index(True))
    assert "rebuild.yml has not rebuilt n1" in find_failure(world.play(rejoin_playbook="/rebuild.yml"))
    assert ("start" in list_actions(world), world.probes) == (False, set())
