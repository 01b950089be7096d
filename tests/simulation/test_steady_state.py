# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shortcut for repeated statuses changes nothing: neither an effect, nor its time."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial

import pytest
from module_utils.daemon.config.model import Failback
from module_utils.daemon.core import node
from module_utils.daemon.core.native import peer_views
from module_utils.daemon.protocol.effects import Effects
from module_utils.daemon.protocol.events import Event
from service_schedule import play_seed

from simulator.campaign import plan_random_faults, plan_random_moves, run_plan
from simulator.samples import build_sample


def record_run(run: Callable[[], object], *, has_shortcut: bool) -> tuple[list[object], int]:
    """Return all that the nodes have done, and how many events came in a steady state."""
    trace: list[object] = []
    handle = node.CoreNode.handle
    steady = []

    def record(self: node.CoreNode, event: Event, now: int) -> Effects:
        steady.append(self._steady is not None)
        effects = handle(self, event, now)
        trace.append((self.name, now, effects, self.next_deadline()))
        return effects

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(node.CoreNode, "handle", record)
        if not has_shortcut:
            patch.setattr(node, "is_at_rest", lambda _context: False)
        run()
    return trace, sum(steady)


def assert_same_runs(run: Callable[[], object]) -> int:
    (short, count) = record_run(run, has_shortcut=True)
    (full, _none) = record_run(run, has_shortcut=False)
    for with_shortcut, without in zip(short, full, strict=True):
        assert with_shortcut == without
    return count


@pytest.mark.parametrize("first", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(12, 120, 12))])
def test_random_faults_and_moves(first: int, monkeypatch: pytest.MonkeyPatch) -> None:
    count = 0
    for seed in range(first, first + 12):
        monkeypatch.setattr(peer_views, "_SHORT_SUMMARY", 400 if seed % 5 else 0)
        failback = (Failback.ON, Failback.OFF)[seed % 2]
        pings = ("gateway",) if seed % 3 == 0 else ()
        configuration = build_sample(2 + (seed % 4 == 0), failback=failback, pings=pings, fenced=seed % 7 == 0)
        plan = (plan_random_faults if seed % 6 else plan_random_moves)(configuration, seed)
        # Slower, so that the nodes come to rest between two faults.
        schedule = tuple(replace(step, at_ns=2 * step.at_ns) for step in plan.schedule)
        count += assert_same_runs(partial(run_plan, replace(plan, schedule=schedule, repair_ns=2 * plan.repair_ns)))
    assert count > 1000


@pytest.mark.parametrize("first", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(3, 30, 3))])
def test_random_faults_of_services(first: int) -> None:
    assert sum(assert_same_runs(partial(play_seed, seed)) for seed in range(first, first + 3)) > 100
