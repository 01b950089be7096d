# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes disagree about the group of a service, and their daemons end before the files are the same again."""

from __future__ import annotations

from itertools import product

import pytest
from module_utils.daemon.config.model import Failback
from module_utils.daemon.protocol.events import Command, Verb
from service_oracle import is_served, list_problems
from service_schedule import Run
from service_world import Script


def end_daemon(run: Run, name: str, how: str) -> None:
    if how == "stop":
        run.world.send_command(name, Command(Verb.SHUTDOWN))
        run.wait(3000)
    run.world.power_off(name) if how == "power" else run.world.kill(name)


@pytest.mark.fault(
    "A service is moved to another group on one node only, and then both daemons crash",
    "The daemon that starts first leaves the service alone while the other machine has any VIP",
)
@pytest.mark.parametrize(("returning", "silent"), [("n1", "n2"), ("n2", "n1")])
@pytest.mark.parametrize("edited", ["n1", "n2"])
def test_a_service_runs_once_whatever_group_each_node_has_it_in(returning: str, silent: str, edited: str) -> None:
    for how, is_reloaded, is_on_one_node in product(["crash", "power", "stop"], [True, False], [True, False]):
        run = Run(1, auto_failback=Failback.OFF)
        if is_on_one_node:
            run.world.send_command(edited, Command(Verb.TAKEOVER))
            run.wait(2000)
        if is_reloaded:
            run.world.reload(edited, run.build(2))
            run.wait(1000)
        end_daemon(run, returning, how)
        run.world.kill(silent)
        run.world.machines[edited].configuration = run.build(2)
        run.world.boot(returning)
        run.wait(10_000)  # the oracle raises at a second start
        assert len(run.world.runners) <= 1


def test_the_status_tells_when_a_reload_meets_a_script_that_hangs() -> None:
    run = Run(1, auto_failback=Failback.OFF)
    run.world.send_command("n1", Command(Verb.TAKEOVER))
    run.wait(2000)
    run.world.scripts["n1"] = Script.STATUS_HANGS
    run.world.stop_service("n1")
    for name in run.world.machines:
        run.world.reload(name, run.build(2))
    run.wait(10_000)
    assert "service-unknown" in list_problems(run.world)["n2"]


def test_a_machine_without_any_vip_does_not_hold_up_a_service_that_has_died() -> None:
    run = Run(1, auto_failback=Failback.OFF)
    run.world.send_command("n2", Command(Verb.SHUTDOWN))
    run.wait(3000)
    run.world.kill("n1")
    run.world.stop_service("n1")
    run.world.memories.clear()
    run.world.boot("n1")
    run.wait(10_000)
    assert is_served(run.world)
