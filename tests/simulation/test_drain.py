# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A drained node hands its groups over, and takes none until it is undrained."""

from __future__ import annotations

import pytest
from module_utils.daemon.config.model import DialectChoice, Failback
from module_utils.daemon.protocol.events import Command, Verb
from service_oracle import list_problems
from service_schedule import Run
from service_world import FIRST


def ask(run: Run, node: str, verb: Verb) -> bool:
    run.world.send_command(node, Command(verb))
    run.wait(5000)
    return run.world.asked[-1].answers[0].ok


def wait_without_address(run: Run, node: str, ms: int) -> None:
    for _step in range(ms // 5):
        run.wait(5)
        assert node not in run.world.holding(FIRST)


@pytest.mark.parametrize("nodes", [2, 3])
@pytest.mark.parametrize("seed", range(3))
def test_a_drain_outlives_a_reboot_and_ends_with_a_failback(seed: int, nodes: int) -> None:
    run = Run(seed, nodes, auto_failback=Failback.ON)
    assert ask(run, "n1", Verb.DRAIN)
    for stop in (run.world.kill, run.world.power_off):
        stop("n1")
        run.wait(seed * 2000)
        run.world.boot("n1")
        wait_without_address(run, "n1", 20_000)
    assert not ask(run, "n1", Verb.TAKEOVER)
    assert [name for name, _at in run.world.starts] == ["n1", "n2"], "an offer to n1 would restart the service"
    assert not any(list_problems(run.world).values())
    assert ask(run, "n1", Verb.UNDRAIN)
    assert run.world.holding(FIRST) == ["n1"]


def test_a_drained_node_takes_nothing_when_it_is_alone_and_says_so() -> None:
    run = Run(1)
    assert ask(run, "n2", Verb.DRAIN)
    run.world.power_off("n1")
    wait_without_address(run, "n2", 10_000)
    assert "no-holder-drained" in list_problems(run.world)["n2"]
    assert ask(run, "n2", Verb.UNDRAIN)
    assert run.world.holding(FIRST) == ["n2"]


def test_a_failover_does_not_wait_for_a_drained_node() -> None:
    moments = []
    for verb, successor in ((Verb.UNDRAIN, "n2"), (Verb.DRAIN, "n3")):
        run = Run(1, 3)
        ask(run, "n2", verb)
        run.world.power_off("n1")
        run.wait(10_000)
        assert run.world.starts[-1][0] == successor
        moments.append(run.world.starts[-1][1])
    assert moments[1] == pytest.approx(moments[0], abs=5e8)


def test_the_last_node_is_not_drained() -> None:
    run = Run(1)
    assert ask(run, "n2", Verb.DRAIN)
    assert not ask(run, "n1", Verb.DRAIN)
    assert run.world.holding(FIRST) == ["n1"]


def test_the_classic_dialect_refuses() -> None:
    assert not ask(Run(1, dialect=DialectChoice.CLASSIC), "n2", Verb.DRAIN)
