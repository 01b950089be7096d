# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which replica takes over, what a drill expects of that, and the packed program."""

from __future__ import annotations

import os
import random
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest
from module_utils.drill.profile import Bound, Effect
from module_utils.pipeline.operations.lock import is_held
from module_utils.programs.packing import pack_program
from module_utils.programs.sources import collect_sources
from module_utils.systems.redis_cluster.config.entries import HANDOVER_MODULE
from module_utils.systems.redis_cluster.config.replies import parse_nodes
from module_utils.systems.redis_cluster.programs.handover.choice import (
    Status,
    choose_failback,
    list_electable,
    parse_status,
)
from module_utils.systems.redis_cluster.verbs.drill import compute_bounds
from redis_servers import NODES, Servers


def fail_back(layout: str, fixed: str = "") -> str:
    """Return the layout after all failbacks. Each word has the machines of a shard, that of the master first."""
    shards = layout.split()
    for _step in range(30):
        rows = []
        for slot, (master, *replicas) in enumerate(shards):
            rows.append(f"{master}{slot} :1 master - 0 0 1 connected {slot}")
            rows += [f"{replica}{slot} :1 slave {master}{slot} 0 0 1 connected" for replica in replicas]
        lines = parse_nodes("\n".join(rows))
        statuses = {line.id: Status(line.id[0], True, True, line.id in fixed) for line in lines}
        chosen = choose_failback(lines, statuses)
        assert chosen == choose_failback(lines[::-1], statuses)
        if chosen is None:
            return " ".join(shards)
        machine, number = chosen.id
        shards[int(number)] = machine + shards[int(number)].replace(machine, "")
    raise AssertionError(f"the masters of {layout} move for ever")


@pytest.mark.parametrize(
    ("before", "fixed", "after"),
    [
        ("ba bc ca", "", "ab bc ca"),
        ("ba cb ac", "", "ba cb ac"),
        ("ba bc ca", "b0 b1", "ba bc ca"),
        ("ba bc ca", "a0", "ba cb ac"),
        ("ab ab ba", "", "ab ab ba"),
        ("ac ac bc bc", "", "ac ac bc bc"),
    ],
)
def test_only_a_machine_with_too_many_masters_gives_one(before: str, fixed: str, after: str) -> None:
    assert fail_back(before, fixed) == after


def test_failbacks_end_with_the_even_spread_that_failovers_have_left() -> None:
    for seed in range(100):
        draw = random.Random(seed)
        shards = [master + draw.choice("abcd".replace(master, "")) for master in "abcdabcd"]
        result = fail_back(" ".join(shard[:: draw.choice((1, -1))] for shard in shards))
        assert set(Counter(shard[0] for shard in result.split()).values()) == {2}


@pytest.mark.parametrize(
    ("old", "new"),
    [("slave", "slave,nofailover"), ("slave", "slave,fail?"), ("0-5460", "0-5460 [1->-b]"), ("master", "master,fail")],
)
def test_no_election_is_begun_that_is_lost_or_forbidden(old: str, new: str) -> None:
    views = map(parse_nodes, (NODES, NODES.replace(old, new)))
    assert [len(list_electable(lines, lines[0])) for lines in views] == [1, 0]


@pytest.mark.parametrize(("rest", "counts"), [("0 flags=U", True), ("0 flags=N", False), ("20 flags=U", False)])
def test_a_status_counts_only_from_a_local_watcher_that_works(rest: str, counts: bool) -> None:
    status = Status("rack 1:ä", True, False, True)
    assert parse_status(f"id=1 name={status.format()} age=99 idle={rest} db=0") == (status if counts else None)


def test_a_lock_ends_with_its_lease(tmp_path: Path) -> None:
    (tmp_path / "lock").write_text("run")
    assert is_held(f"{tmp_path}/lock")
    os.utime(tmp_path / "lock", (0, 0))
    assert not is_held(f"{tmp_path}/lock")


@pytest.mark.parametrize(
    ("has_hook", "flags", "stop_ms"), [(True, "", 500), (False, "", 9500), (True, ",nofailover", 9500)]
)
def test_the_budget_of_a_stop_follows_the_unit_and_the_replicas(has_hook: bool, flags: str, stop_ms: int) -> None:
    state = Servers(NODES.replace("slave", f"slave{flags}")).read().states["n1"]
    state["instances"]["7000"]["hands_over"] &= has_hook
    bounds = compute_bounds(state, state["instances"]["7000"], Bound(9500))
    assert [bounds[effect].outage_ms for effect in (Effect.STOP, Effect.REBOOT, Effect.CRASH)] == [
        stop_ms,
        stop_ms,
        9500,
    ]


def test_the_packed_program_runs_alone_and_lets_a_dead_instance_stop(tmp_path: Path) -> None:
    (tmp_path / "handover.pyz").write_bytes(pack_program(collect_sources(HANDOVER_MODULE)))
    command = [
        sys.executable,
        "-IS",
        f"{tmp_path}/handover.pyz",
        "stop",
        f"{tmp_path}/7000.conf",
        str(tmp_path),
        "unit",
    ]
    assert "no such socket" in subprocess.run(command, check=True, capture_output=True, text=True, timeout=60).stderr
