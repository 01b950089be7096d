# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Many groups: an event costs what it concerns, and leaving the other groups alone changes no decision."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from random import Random
from typing import TYPE_CHECKING, Any

import pytest
from module_utils.daemon.config.haresources import parse_haresources
from module_utils.daemon.config.model import Address, DialectChoice, Failback, Group
from module_utils.daemon.core.context import Context
from module_utils.daemon.core.native import dialect as native_dialect
from module_utils.daemon.core.native import pending_groups
from module_utils.daemon.core.native.pending_groups import PendingGroups
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.events import CarrierChanged

from simulator.campaign import plan_random_faults, plan_random_moves, run_plan
from simulator.faults import Fault
from simulator.samples import build_sample
from simulator.world import TimelineEntry, World, shut_down

if TYPE_CHECKING:
    from collections.abc import Callable

    from module_utils.daemon.protocol.effects import Effects

    from simulator.machine import Machine


def build_groups(count: int) -> tuple[Group, ...]:
    """Groups of one address each, half of them preferred by each node."""
    ips = [f"10.1.{number // 250}.{number % 250 + 1}" for number in range(count)]
    return tuple(Group(ip, f"n{number % 2 + 1}", (Address(ip, 16, "eth0", text=ip),)) for number, ip in enumerate(ips))


class Count:
    """How many groups were decided."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.decisions = 0
        decide = native_dialect.decide

        def counted(*arguments: Any) -> Any:
            self.decisions += 1
            return decide(*arguments)

        monkeypatch.setattr(native_dialect, "decide", counted)

    def during(self, action: Callable[[], Any]) -> int:
        before = self.decisions
        action()
        return self.decisions - before


def test_nothing_is_decided_when_only_keepalives_are_due(cluster: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    settled = cluster(groups=build_groups(20)).up()
    settled.run(60_000)  # whatever was only a matter of time
    assert Count(monkeypatch).during(lambda: settled.run(20_000)) == 0


def test_beside_a_c_daemon_keepalives_make_no_work_for_groups_either(
    cluster: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    settled = cluster(groups=build_groups(20), dialect=DialectChoice.CLASSIC).up()
    settled.run(60_000)
    looked_at: list[str] = []
    hold = Context.get_group
    monkeypatch.setattr(Context, "get_group", lambda self, key: looked_at.append(key) or hold(self, key))
    settled.run(20_000)
    assert looked_at == []


@pytest.mark.parametrize("nodes", [2, 3])
def test_work_grows_with_the_number_of_groups_and_not_faster(
    cluster: Any, monkeypatch: pytest.MonkeyPatch, nodes: int
) -> None:
    count = Count(monkeypatch)

    def life(groups: int) -> int:
        """A start, a planned stop, a return and a power loss."""
        simulation = cluster(nodes, wire=False, groups=build_groups(groups))
        return count.during(
            lambda: simulation.up().do("stop", "n1").run(5_000).up().do("power-off", "n2").run(5_000).up()
        )

    small = life(25)
    assert small > 0
    assert life(100) <= 4.5 * small


def decide_everything(monkeypatch: pytest.MonkeyPatch) -> None:
    """From now on all groups are decided after each event."""
    due = PendingGroups.pop_batch

    def everything(self: PendingGroups, now: int) -> tuple[str, ...]:
        self.add_all()
        return due(self, now)

    monkeypatch.setattr(PendingGroups, "pop_batch", everything)


@pytest.mark.parametrize("failback", [Failback.ON, Failback.OFF], ids=lambda choice: choice.value)
@pytest.mark.parametrize("schedule", [plan_random_faults, plan_random_moves])
@pytest.mark.parametrize("seeds", [range(2), pytest.param(range(2, 8), marks=pytest.mark.slow)], ids=str)
def test_groups_that_an_event_does_not_concern_would_be_decided_as_before(
    seeds: range, monkeypatch: pytest.MonkeyPatch, schedule: Any, failback: Failback
) -> None:
    """The same run twice: with only the groups that are pending, and with all groups after each event."""
    plans = [
        schedule(build_sample(nodes, failback=failback, pings=("gateway",) * (seed % 2)), seed)
        for seed in seeds
        for nodes in (2, 3)
    ]
    few = [run_plan(plan) for plan in plans]
    decide_everything(monkeypatch)
    for plan, outcome in zip(plans, few):
        assert outcome.violation is None
        assert run_plan(plan).lines == outcome.lines, f"seed {plan.seed}"


#: The same addresses in other groups, under other names, for other nodes.
FILES = (
    "n1 10.0.0.8 10.0.0.9\nn2 10.0.0.10\n",
    "n1 IPaddr::10.0.0.8/24/eth0\nn1 10.0.0.9\nn2 10.0.0.10\n",
    "n2 10.0.0.10 10.0.0.9\nn1 10.0.0.8\n",
    "n2 10.0.0.9 10.0.0.8\n",
)


def run_with_faults(seed: int) -> tuple[TimelineEntry, ...]:
    """Nodes whose files differ and change, whose cables come and go, and that do not always hear each other."""
    chance = Random(seed)
    nodes = 2 + seed % 2
    files = [parse_haresources(text, [f"n{number + 1}" for number in range(nodes)]).groups for text in FILES]
    configuration = build_sample(
        nodes, failback=chance.choice([Failback.ON, Failback.OFF]), pings=("gateway",) * (seed // 2 % 2)
    )
    world = World(replace(configuration, groups=files[0]), Random(seed))
    names = list(world.machines)
    for name in names:
        world.machines[name].configuration = replace(configuration, groups=chance.choice(files))
        world.boot(name)
    world.run_until(world.now + 5000 * MS)
    for _ in range(25):
        name, peer = chance.sample(names, 2)
        what = chance.choice(["cable", "cable", "cut", "heal", "reload", "isolate", "power-off", "boot"])
        if what == "cable":
            world.deliver(world.machines[name], CarrierChanged(chance.choice(["eth0", "eth1"]), chance.random() < 0.6))
        elif what == "reload":
            world.reload(name, replace(configuration, groups=chance.choice(files)))
        elif what == "boot":
            world.boot(name)
        else:
            Fault(what, {"cut": (name, peer), "heal": ()}.get(what, (name,))).inject(world)
        world.run_until(world.now + chance.choice([1, 50, 700, 3000, 20_000]) * MS)
    return tuple(world.lines)


@pytest.mark.parametrize("seeds", [range(6), pytest.param(range(6, 24), marks=pytest.mark.slow)], ids=str)
def test_pending_groups_suffice_when_files_differ(seeds: range, monkeypatch: pytest.MonkeyPatch) -> None:
    """The same again with files that differ, and with all that tells a node whom it can hear."""
    few = [run_with_faults(seed) for seed in seeds]
    decide_everything(monkeypatch)
    for seed, lines in zip(seeds, few):
        assert run_with_faults(seed) == lines, f"seed {seed}"


class SlowWorld(World):
    """Each effect keeps its daemon busy for so long (ns). What comes meanwhile waits, in order."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.effect_ns: dict[str, int] = {}
        self._free: dict[str, int] = {}
        self.bare: list[str] = []  # groups that were without an address anywhere

    def _execute_effects(self, machine: Machine, effects: Effects) -> None:
        busy_ns = len(effects) * self.effect_ns.get(machine.name, 0)
        self._free[machine.name] = max(self.now, self._free.get(machine.name, 0)) + busy_ns
        super()._execute_effects(machine, effects)

    def _when_free(self, machine: Machine, action: Callable[[], None]) -> None:
        free = self._free.get(machine.name, 0)
        if machine.is_running() and self.now < free:
            self.call_at(free, partial(self._when_free, machine, action))
        else:
            action()

    def _tick(self, machine: Machine, ticket: int) -> None:
        self._when_free(machine, partial(super()._tick, machine, ticket))

    def _on_packet_arrival(self, receiver: Machine, *packet: Any) -> None:
        self._when_free(receiver, partial(super()._on_packet_arrival, receiver, *packet))

    def _apply_change(self, machine: Machine, key: str, change: str) -> None:
        super()._apply_change(machine, key, change)
        if not self.holders(key):
            self.bare.append(key)

    def report(self, machine: Machine, report: Any) -> None:
        self._when_free(machine, partial(super().report, machine, report))


@pytest.mark.fault(
    "A node with many groups is stopped while the other one is busy",
    "It waits for it; no address is missing for a moment",
)
@pytest.mark.parametrize("slow", ["n1", "n2", "n1 n2"])
def test_a_stop_loses_nothing_however_long_the_groups_take(monkeypatch: pytest.MonkeyPatch, slow: str) -> None:
    """What counts is whether the target goes on, not how long it takes for all."""
    monkeypatch.setattr(pending_groups, "BATCH_SIZE", 10)
    configuration = build_sample(groups=build_groups(100), keepalive_ms=500, deadtime_ms=5000, initdead_ms=5000)
    world = SlowWorld(configuration, Random(1))
    for name in world.machines:
        world.boot(name)
    world.run_until(world.now + 12_000 * MS)
    world.effect_ns = dict.fromkeys(slow.split(), 40 * MS)
    shut_down(world, "n1")
    world.run_until(world.now + 60_000 * MS)
    assert world.machines["n1"].node is None
    assert {world.holders(group.key) for group in configuration.groups} == {("n2",)}
    assert world.bare == []
