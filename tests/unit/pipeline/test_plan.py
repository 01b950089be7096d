# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How steps become rows, and what the task files get of them."""

from __future__ import annotations

import random

from module_utils.pipeline.phases import SharedPhase
from module_utils.pipeline.plan import Plan, Row, Step, Turn, describe_steps, merge_rows


def test_the_same_step_of_several_nodes_is_one_row() -> None:
    steps = [Row(node, action, "new") for node in "ab" for action in ("write", "start")]
    assert merge_rows(steps) == [Row("a, b", "write", "new"), Row("a, b", "start", "new")]


def test_each_node_keeps_its_steps_and_their_order() -> None:
    draw = random.Random(1)
    for _round in range(200):
        steps = [Row(draw.choice("abcde"), draw.choice("xyz"), "") for _step in range(15)]
        for node in "abcde":
            shown = [row.action for row in merge_rows(steps) if node in row.node]
            assert shown == [step.action for step in steps if step.node == node]


def test_neighbouring_steps_with_the_same_words_share_a_row_and_a_wait_has_none() -> None:
    steps = [
        Step(SharedPhase.LOAD, "a", "start", "new", subject="all"),
        Step(SharedPhase.WAIT, "a"),
        Step(SharedPhase.LOAD, "b", "start", "new", subject="all"),
        Step(SharedPhase.LOAD, "b", "start", "new"),
    ]
    assert Plan(steps).rows == [Row("all", "start", "new"), Row("b", "start", "new")]


def test_a_host_gets_the_united_arguments_of_its_steps_and_a_turn_only_its_own() -> None:
    first, second = Turn("a"), Turn("a")
    steps = [
        Step(SharedPhase.LOAD, "a", arguments={"ports": [1], "actions": {"1": "start"}}),
        Step(SharedPhase.LOAD, "a", arguments={"ports": [1, 2], "actions": {"2": "reload"}}),
        Step(SharedPhase.LOAD, "a", arguments={"ports": [3]}, turn=first),
        Step(SharedPhase.WAIT, "b", turn=first),
        Step(SharedPhase.WAIT, "a", turn=second),
    ]
    assert describe_steps(steps, "ab") == {
        "steps": {"a": {"load": {"ports": [1, 2], "actions": {"1": "start", "2": "reload"}}}, "b": {}},
        "turns": [
            {"name": "a", "is_watched": False, "steps": {"a": {"load": {"ports": [3]}}, "b": {"wait": {}}}},
            {"name": "a", "is_watched": False, "steps": {"a": {"wait": {}}}},
        ],
        "phases": ["load", "wait"],
    }
