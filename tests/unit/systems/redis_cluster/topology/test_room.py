# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which instances lack memory for the steps of a plan."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.systems.redis_cluster.change.topology import room
from module_utils.systems.redis_cluster.change.topology.builder import TopologyPlan
from module_utils.systems.redis_cluster.change.topology.steps import Move, Promote, Replicate, Reset
from module_utils.systems.redis_cluster.rules.model import Topology, TopologyMember, View


def move(source: str, target: str) -> Move:
    return Move(source, target, frozenset())


@pytest.mark.parametrize(
    ("steps", "limits", "short"),
    [
        ([move("a", "b")], {"b": 135}, ""),
        ([move("a", "b")], {"b": 134}, "b"),
        ([move("a", "b"), move("c", "b")], {"b": 150}, "b"),
        ([move("a", "b")], {"a": 104}, "a"),
        ([move("a", "b")], {"r": 120}, "r"),
        ([Promote("r"), move("a", "r")], {"b": 120}, "b"),
        ([Reset("r"), move("a", "r")], {"r": 40}, ""),
        ([move("a", "n")], {"n": 30}, "n"),
        ([Replicate("n", "a")], {"n": 99, "a": 200}, "n"),
        ([Replicate("n", "a")], {"n": 99, "a": 99}, ""),
    ],
)
def test_shortages(steps: Any, limits: dict[str, int], short: str) -> None:
    """All use 100 MB. r is the replica of b, and n is new. A move has 30 MB, with a key of 5."""
    view = View("", "", info={"used_memory": str(100 << 20), "maxmemory_policy": "volatile-lru"})
    members = {
        name: TopologyMember(name, name, name, name, view=view, master="b" if name == "r" else "") for name in "abcr"
    }
    plan = TopologyPlan(tuple(steps), {name: name for name in "abcrn"})
    needs = room.list_needs(plan, Topology(members), dict.fromkeys(steps, room.Load(30 << 20, 5 << 20)))
    shortages = room.list_shortages(needs, {name: size << 20 for name, size in limits.items()})
    assert "".join(text[0] for text in shortages) == short
