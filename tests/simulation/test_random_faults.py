# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random schedules from fixed seeds: faults and their repair, and planned moves that must cause no outage."""

from __future__ import annotations

from collections.abc import Iterable
from random import Random

import pytest
from module_utils.daemon.config.model import DialectChoice, Failback

from simulator.campaign import Outcome, format_timeline, plan_random_faults, plan_random_moves, run_plan, shrink
from simulator.samples import build_sample

BOTH = (Failback.ON, Failback.OFF)


def assert_no_violation(outcome: Outcome) -> None:
    """Fail with the smallest schedule that still fails, and what happened in it."""
    if outcome.violation is None:
        return
    smallest = shrink(outcome)
    steps = "\n".join(f"{step.at_ns / 1e9:10.4f}  {step.fault}" for step in smallest.plan.schedule)
    pytest.fail(f"seed {smallest.plan.seed}: {smallest.violation}\n{steps}\n{format_timeline(smallest.lines)}")


@pytest.mark.fault(
    "Random faults, one after the other and at once, on two nodes",
    "One holder for each VIP as soon as the nodes hear each other",
)
@pytest.mark.parametrize("failback", BOTH, ids=lambda choice: choice.value)
@pytest.mark.parametrize("first", range(0, 100, 20))
def test_two_nodes_survive_everything(first: int, failback: Failback) -> None:
    for seed in range(first, first + 20):
        pings = ("gateway",) if seed % 3 == 0 else ()
        assert_no_violation(run_plan(plan_random_faults(build_sample(2, failback=failback, pings=pings), seed)))


@pytest.mark.parametrize("failback", BOTH, ids=lambda choice: choice.value)
def test_two_nodes_survive_everything_with_real_datagrams(failback: Failback) -> None:
    for seed in range(500, 520):
        assert_no_violation(run_plan(plan_random_faults(build_sample(2, failback=failback), seed, wire=True)))


def test_a_conflict_ends_in_time_although_most_heartbeats_are_lost() -> None:
    rng = Random("simulated 84004 11")  # a soak has drawn this schedule
    pings = ("gateway",) if rng.random() < 0.3 else ()
    configuration = build_sample(rng.choice([2, 2, 3]), failback=rng.choice(BOTH), pings=pings)
    assert_no_violation(run_plan(plan_random_faults(configuration, rng.randrange(10**9), wire=rng.random() < 0.5)))


@pytest.mark.fault("Random faults on three nodes", "One holder for each VIP as soon as the nodes hear each other")
@pytest.mark.parametrize("failback", BOTH, ids=lambda choice: choice.value)
def test_three_nodes_survive_everything(failback: Failback) -> None:
    for seed in range(12):
        assert_no_violation(run_plan(plan_random_faults(build_sample(3, failback=failback, pings=("gateway",)), seed)))


def test_a_fast_profile_survives_everything() -> None:
    for seed in range(5):
        assert_no_violation(
            run_plan(plan_random_faults(build_sample(2, keepalive_ms=20, deadtime_ms=100, initdead_ms=500), seed))
        )


def test_a_slow_profile_survives_everything() -> None:
    for seed in range(20):
        assert_no_violation(
            run_plan(plan_random_faults(build_sample(2, keepalive_ms=2000, deadtime_ms=30000, initdead_ms=60000), seed))
        )


@pytest.mark.parametrize("failback", BOTH, ids=lambda choice: choice.value)
@pytest.mark.parametrize("nodes", [2, 3])
def test_planned_moves_cost_nothing(nodes: int, failback: Failback) -> None:
    for seed in range(20 if nodes == 2 else 6):
        assert_no_violation(run_plan(plan_random_moves(build_sample(nodes, failback=failback), seed)))


def test_the_same_seed_plays_the_same_run() -> None:
    plan = plan_random_faults(build_sample(), 7, wire=True)
    assert run_plan(plan).lines == run_plan(plan).lines
    assert run_plan(plan).lines != run_plan(plan_random_faults(build_sample(), 8, wire=True)).lines


@pytest.mark.fault(
    "Random faults on two nodes that speak the protocol of the C daemon",
    "One holder for each VIP as soon as messages get through",
)
@pytest.mark.parametrize(
    "seeds", [(2, 4, 5, 27, 40, 41, 43, 55, 77, 155, 332, 352, 628), pytest.param(range(400), marks=pytest.mark.slow)]
)
def test_two_classic_nodes_survive_everything(seeds: Iterable[int]) -> None:
    for seed in seeds:
        pings = ("gateway",) if seed % 3 == 0 else ()
        configuration = build_sample(2, failback=BOTH[seed % 2], pings=pings, dialect=DialectChoice.CLASSIC)
        assert_no_violation(run_plan(plan_random_faults(configuration, seed, wire=seed % 4 < 2)))
