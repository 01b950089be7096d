# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fault after which a node must not rejoin by itself."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from drill_world import POWER, PROFILE, World
from module_utils.drill.engine.controller import find_failure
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
