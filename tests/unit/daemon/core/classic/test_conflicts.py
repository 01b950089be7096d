# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups that both nodes hold, or neither. Where it matters, one node behaves like a C daemon."""

from __future__ import annotations

from typing import Any, Callable

import pytest
from module_utils.daemon.config.model import DialectChoice, Failback
from module_utils.daemon.protocol.events import Verb

from simulator.oracle import Oracle
from simulator.samples import build_sample
from simulator.world import shut_down


@pytest.fixture
def mixed(tape: Callable[..., Any]) -> Any:
    """n5 is like a C daemon: it answers, but asks nothing and corrects nothing. No failback."""
    world = tape(groups="two", auto_failback=Failback.OFF)
    world.boot("n5")
    world.boot("n6")
    world.run(5)
    manner = world.machines["n5"].node._dialect._failback
    manner.query_peer = manner._take_own_groups = manner.on_peer_active = manner.conflicts.resolve = lambda *_, **__: (
        False
    )
    return world


def partition(world: Any) -> None:
    world.cut()
    world.run(5)
    world.network.cut.clear()


def test_we_keep_everything_while_a_c_daemon_restarts_after_a_partition(mixed: Any) -> None:
    partition(mixed)
    mixed.run(2)
    assert mixed.list_holders() == [("n5", "n6")] * 2
    shut_down(mixed, "n5")
    mixed.run(3)
    assert mixed.list_holders() == [("n6",)] * 2


def test_we_let_go_what_the_other_node_keeps_for_good(mixed: Any) -> None:
    partition(mixed)
    mixed.run(7)
    assert mixed.list_holders() == [("n5",)] * 2


@pytest.mark.parametrize("fault", ["kill", "power_off"])
def test_a_holder_that_is_back_before_it_was_missed_has_everything_again(mixed: Any, fault: str) -> None:
    mixed.command("n6", Verb.TAKEOVER, "all")
    mixed.run(3)
    oracle = mixed._watcher = Oracle(mixed.configuration.settings, lossless_from=mixed.now)
    getattr(mixed, fault)("n6")
    mixed.boot("n6")
    mixed.run(3)
    assert mixed.list_holders() == [("n6",)] * 2
    assert bool(oracle.outages) is (fault == "power_off")


def test_we_leave_everything_to_a_node_that_does_not_hear_us(mixed: Any) -> None:
    mixed.network.cut.add(("n6", "n5"))
    mixed.run(6)
    assert mixed.list_holders() == [("n5",)] * 2


def test_a_node_that_hears_us_and_does_not_report_gets_nothing(tape: Callable[..., Any]) -> None:
    """With auto_failback legacy it never says what it holds."""
    world = tape(groups="two")
    world.boot("n5")
    world.run(8)
    world.reload("n6", tape(groups="two", auto_failback=Failback.LEGACY).configuration)
    world.boot("n6")
    world.run(20)
    assert world.list_holders()[0] == ("n5",)


def test_addresses_without_services_are_taken_when_the_other_node_begins_to_stop(mixed: Any) -> None:
    mixed.command("n6", Verb.STANDBY, "all")
    mixed.run(3)
    mixed.inject_message("n5", ("t", "resource"), ("rsc_hold", "none"), ("isstable", "0"), ("info", "shutdown"))
    mixed.run(1)
    assert mixed.list_holders() == [("n5",), ("n5", "n6")]


def test_legacy_has_one_holder_after_a_partition(tape: Callable[..., Any]) -> None:
    world = tape("legacy", groups="two")
    world.boot("n5")
    world.boot("n6")
    world.run(5)
    partition(world)
    world.run(3)
    assert world.list_holders() == [("n5",), ("n6",)]


def test_a_node_that_is_alone_tries_a_failed_start_again(tape: Callable[..., Any]) -> None:
    world = tape(groups="two")
    script = world.machines["n5"].get_scripts(world.configuration.groups[0].key)
    script.start_fails = True
    world.boot("n5")
    world.run(8)
    script.start_fails = False
    world.run(35)
    assert world.list_holders() == [("n5",)] * 2


def test_of_two_survivors_only_the_first_takes_over(two: Any) -> None:
    world = type(two)(build_sample(3, dialect=DialectChoice.CLASSIC), 1)
    for name in world.machines:
        world.boot(name)
    world.run(15)
    world.power_off("n1")
    world.run(10)
    assert world.list_holders() == [("n2",)] * 2
