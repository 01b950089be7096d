# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a printed plan and a result leave out."""

from __future__ import annotations

import random

from module_utils.pipeline.plan import Step, merge_rows


def test_the_same_step_of_several_nodes_is_one_row() -> None:
    steps = [Step(node, action, "new") for node in "ab" for action in ("write", "start")]
    assert merge_rows(steps) == [Step("a, b", "write", "new"), Step("a, b", "start", "new")]


def test_each_node_keeps_its_steps_and_their_order() -> None:
    draw = random.Random(1)
    for _round in range(200):
        steps = [Step(draw.choice("abcde"), draw.choice("xyz"), "") for _step in range(15)]
        for node in "abcde":
            shown = [row.action for row in merge_rows(steps) if node in row.node]
            assert shown == [step.action for step in steps if step.node == node]
