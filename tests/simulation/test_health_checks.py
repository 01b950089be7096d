# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks end an outage, and move nothing where a move would not help."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

import pytest
from module_utils.daemon.config.model import DialectChoice, HealthCheck
from module_utils.daemon.protocol.clock import SECOND
from module_utils.daemon.protocol.events import Command, Verb
from service_oracle import is_served, list_problems
from service_schedule import Run, play_seed
from service_world import FIRST, SECOND_VIP, build_configuration

if TYPE_CHECKING:
    from collections.abc import Iterable

PRIMARY = (HealthCheck(SECOND_VIP, "url", ("node",), primary_only=True),)


def count_moves(run: Run) -> int:
    nodes = [machine.node for machine in run.world.machines.values() if machine.node]
    return sum(move["count"] for node in nodes for move in node.snapshot(run.world.now)["moves"])


def list_starts(run: Run) -> list[str]:
    return [name for name, _at in run.world.starts]


@pytest.mark.parametrize("seeds", [range(2), pytest.param(range(2, 24), marks=pytest.mark.slow)], ids=str)
def test_random_faults_with_services_that_hang(seeds: Iterable[int]) -> None:
    for seed in seeds:
        play_seed(seed, checks={})


@pytest.mark.fault(
    "A service with a health check hangs", "It is restarted within 10 s. The third time, its group moves"
)
@pytest.mark.parametrize("dialect", DialectChoice)
def test_a_hung_service_is_restarted_and_then_moved(dialect: DialectChoice) -> None:
    run = Run(1, checks={}, dialect=dialect)
    for _hang in range(2):
        run.world.hung.add("n1")
        run.wait(10_000)
        assert is_served(run.world)
    run.world.hung.add("n1")
    run.wait(20_000)
    assert list_starts(run) == ["n1", "n1", "n1", "n2"]


def test_two_failed_tries_and_a_pause_move_nothing() -> None:
    run = Run(1, checks={})
    moves = count_moves(run)
    for verb, duration_ms in ((Verb.RESUME, 3900), (Verb.RESUME, 3900), (Verb.PAUSE, 20_000)):
        run.world.send_command("n1", Command(verb))
        run.world.hung = {"n1"}
        run.world.sick = {"n2"}
        run.wait(duration_ms)
        run.world.hung.clear()
        run.world.sick.clear()
        run.wait(5000)
    assert (count_moves(run), list_starts(run)) == (moves, ["n1"])


@pytest.mark.fault("The health check of a service fails on all nodes", "Each node is tried once. Then the group stays")
def test_a_service_that_fails_everywhere_does_not_bounce(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in ("service_recovery", "native.conditions"):
        monkeypatch.setattr(f"module_utils.daemon.core.{module}.FAILURE_TIMEOUT_NS", 60 * SECOND)
    run = Run(1, checks={"start_period_ms": 0})
    with monkeypatch.context() as patch:
        patch.setattr(run.world.host_type, "connect", lambda _host, _request, done: done("status 500"))
        run.wait(160_000)
    assert list_starts(run) == ["n1", "n1", *["n2"] * 4]
    # A later fault is another one, so the first node gets a new chance.
    run.wait(10_000)
    run.world.hung.add("n2")
    run.wait(15_000)
    assert run.world.holding(FIRST) == ["n1"]


@pytest.mark.fault("The health check of a group without services fails", "The VIP moves to a node where it passes")
def test_an_address_moves_and_fails_back_only_after_the_rise() -> None:
    run = Run(1, nodes=3, checks={})
    run.world.sick = {"n1", "n2"}
    run.wait(8000)
    assert run.world.holding(SECOND_VIP) == ["n3"]
    assert all(list_problems(run.world).values())
    run.world.sick.clear()
    run.wait(1900)
    assert run.world.holding(SECOND_VIP) == ["n3"]
    run.wait(3000)
    assert run.world.holding(SECOND_VIP) == ["n2"]


@pytest.mark.parametrize("phase_ms", [0, 700, 1400])
def test_a_fault_of_all_nodes_and_its_end_move_no_address(phase_ms: int) -> None:
    run = Run(1, checks={})
    run.wait(1000)
    run.world.kill("n1")
    run.world.boot("n1")  # its tries now lie between those of its peer
    run.wait(6000 + phase_ms)
    moves = count_moves(run)
    for sick in ({"n1", "n2"}, set()):
        run.world.sick = sick
        run.wait(15_000)
    assert count_moves(run) == moves


def test_the_address_follows_the_primary_and_no_command_takes_it_away() -> None:
    run = Run(1, health_checks=PRIMARY)
    assert list_problems(run.world)["n1"] == ["check-two-primaries"]
    run.world.sick = {"n2"}
    run.wait(8000)
    moves = count_moves(run)
    for name, verb in (("n1", Verb.STANDBY), ("n1", Verb.DRAIN), ("n2", Verb.TAKEOVER)):
        run.world.send_command(name, Command(verb, "group", SECOND_VIP))
        run.wait(2000)
    assert (run.world.holding(SECOND_VIP), count_moves(run)) == (["n1"], moves)
    assert not any(list_problems(run.world).values())


def test_a_peer_without_checks_gets_nothing_that_it_would_hand_back() -> None:
    run = Run(1)
    checked = build_configuration(2, run.world.wiring, checks={"start_period_ms": 0})
    moves = count_moves(run)
    run.world.sick = {"n2"}
    run.world.reload("n2", checked)
    run.wait(15_000)
    assert count_moves(run) == moves
    run.world.reload("n1", checked)
    run.wait(1000)
    assert run.world.holding(SECOND_VIP) == ["n1"]
    # A reload keeps the count of a check.
    run.world.reload("n2", replace(checked, settings=replace(checked.settings, service_restarts=5)))
    assert list_problems(run.world)["n2"] == ["check-never-passed"]
    run.world.reload("n2", run.build(0))
    run.wait(1000)
    assert run.world.holding(SECOND_VIP) == ["n2"]
