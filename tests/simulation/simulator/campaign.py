# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan and run seeded simulations, and shrink the schedule of a failing one."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from random import Random
from typing import Callable

from module_utils.daemon.config.model import Configuration
from module_utils.daemon.core.native.operator_requests import ANSWER_TIMEOUT_NS
from module_utils.daemon.protocol.clock import MS, SECOND

from .faults import (
    PLANNED_KINDS,
    POWER_SWITCH_KINDS,
    RANDOM_KINDS,
    Fault,
    Schedule,
    Step,
    schedule_cold_start,
    schedule_random_faults,
    schedule_repairs,
)
from .machine import Timing
from .oracle import Oracle, Violation, compute_liveness_bound_ns
from .world import TimelineEntry, World


@dataclass(frozen=True)
class Plan:
    """The inputs of a run. ``repair_ns``: when all faults end. ``lossless_from``: see :class:`~.oracle.Oracle`."""

    seed: int
    configuration: Configuration
    schedule: Schedule
    repair_ns: int
    wire: bool = False
    lossless_from: int | None = None


@dataclass(frozen=True)
class Outcome:
    """The result of a run. ``violation``: None on success. ``moves``: group -> the machines that announced it."""

    plan: Plan
    violation: str | None
    lines: tuple[TimelineEntry, ...]
    events: int
    moves: dict[str, list[str]]


def run_plan(plan: Plan, timing: Timing | None = None) -> Outcome:
    """Run a plan to its end or to the first violation. An exception in the core counts as a violation."""
    oracle = Oracle(plan.configuration.settings, lossless_from=plan.lossless_from)
    world = World(plan.configuration, Random(plan.seed), wire=plan.wire, timing=timing, watcher=oracle)
    for step in (*plan.schedule, *schedule_repairs(plan.configuration, plan.repair_ns)):
        world.call_at(step.at_ns, _make_injector(world, step.fault))
    violation = None
    try:
        world.run_until(plan.repair_ns)
        _run_until_healthy(world, oracle, plan)
    except (Violation, AssertionError, ArithmeticError, LookupError, TypeError, ValueError) as error:
        violation = f"{type(error).__name__}: {error}"
        world.log("*", violation)
    return Outcome(plan, violation, tuple(world.lines), world.events, oracle.moves)


def _run_until_healthy(world: World, oracle: Oracle, plan: Plan) -> None:
    """Restart stopped daemons and run until the cluster is healthy. Raise :class:`Violation` on timeout.

    Answers to commands may take longer than the liveness bound.
    """
    settings = plan.configuration.settings
    end = plan.repair_ns + compute_liveness_bound_ns(settings)
    while True:
        world.run_until(world.now + SECOND)
        for name in world.machines:
            world.boot(name)
        if world.is_ready() and not oracle.list_errors(world):
            return
        late = world.now >= end
        if late and (oracle.list_group_errors(world) or world.now >= end + ANSWER_TIMEOUT_NS):
            raise Violation("; ".join(oracle.list_errors(world)) or "a daemon is still starting or ending")


def plan_random_faults(
    configuration: Configuration, seed: int, *, wire: bool = False, faults: int = 12, kinds: Sequence[str] = ()
) -> Plan:
    """Plan a cold start, random faults, and their repair."""
    rng = Random(f"storm {seed}")
    kinds = kinds or (*RANDOM_KINDS, *(POWER_SWITCH_KINDS if configuration.settings.fences else ()))
    settings = configuration.settings
    start = (settings.initdead_ms * MS) * 2
    duration = max(20 * settings.deadtime_ms * MS, 10 * SECOND)
    schedule = (
        *schedule_cold_start(settings.nodes, rng, settings.deadtime_ms * MS * 2),
        *schedule_random_faults(
            configuration, rng, count=faults, start_ns=start // 2, duration_ns=duration, kinds=kinds
        ),
    )
    repair_ns = start + duration
    return Plan(seed, configuration, schedule, repair_ns, wire)


def plan_random_moves(configuration: Configuration, seed: int, *, wire: bool = False, operations: int = 8) -> Plan:
    """Plan random standby and takeover commands with some packet loss. They must cause no outage."""
    rng = Random(f"drill {seed}")
    settings = configuration.settings
    start = (settings.initdead_ms * MS) * 2 + 12 * SECOND
    duration = max(30 * settings.deadtime_ms * MS, 15 * SECOND)
    schedule = (
        *schedule_cold_start(settings.nodes, rng, settings.keepalive_ms * MS),
        Step(start - SECOND, Fault("loss", (), rng.choice([0, 0, 5]))),
        *schedule_random_faults(
            configuration, rng, count=operations, start_ns=start, duration_ns=duration, kinds=PLANNED_KINDS
        ),
    )
    repair_ns = start + duration
    return Plan(seed, configuration, schedule, repair_ns, wire, lossless_from=start)


def shrink(outcome: Outcome, tries: int = 200) -> Outcome:
    """Leave out steps, one after the other, as long as the run still fails; returns the smallest failing run found."""
    best = outcome
    changed = True
    while changed and tries > 0:
        changed = False
        for index in reversed(range(len(best.plan.schedule))):
            shorter = best.plan.schedule[:index] + best.plan.schedule[index + 1 :]
            attempt = run_plan(replace(best.plan, schedule=shorter))
            tries -= 1
            if attempt.violation is not None:
                best = attempt
                changed = True
            if tries <= 0:
                break
    return best


def format_timeline(lines: Iterable[TimelineEntry]) -> str:
    """Format the timeline as lines of seconds, machine and text."""
    rows = [(f"{line.at_ns / SECOND:10.4f}", line.machine, line.text) for line in lines]
    width = max((len(row[1]) for row in rows), default=0)
    return "\n".join(f"{at}  {machine:<{width}}  {text}" for at, machine, text in rows)


def _make_injector(world: World, fault: Fault) -> Callable[[], None]:
    return lambda: fault.inject(world)
