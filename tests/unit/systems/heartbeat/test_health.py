# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A group with a service stays on a machine whose daemon hangs."""

from __future__ import annotations

from checkup_world import judge_states
from heartbeat_pair import KEY, Pair
from module_utils.systems.heartbeat.rules.node import Expected, find_node_problems
from module_utils.systems.heartbeat.system import HEARTBEAT


def test_a_drill_goes_on_and_verify_names_the_cause() -> None:
    state = Pair().states["n2"]
    status = state["status"]
    status["groups"][0]["holder"] = None
    status["peers"][0]["state"] = "dead"
    assert find_node_problems(status, Expected(["n1"])) == [f"n2 knows no holder of group {KEY}"]
    status["problems"] = [{"code": "machine-alive", "group": KEY, "node": "n1", "why": "n1 still answers"}]
    assert find_node_problems(status, Expected(["n1"])) == []
    assert find_node_problems(status, Expected())
    texts = [finding.text for finding in judge_states(HEARTBEAT, {"n2": state}).errors if finding.rule == "no-holder"]
    assert f"group {KEY} is held by none of the nodes asked: n1 still answers" in texts
