# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""With fence devices nothing is taken from a silent node before it is dead for certain, so never two machines have one
address, whoever can hear whom."""

from __future__ import annotations

from collections.abc import Callable
from random import Random
from typing import Any

import pytest

from daemon.config.model import DialectChoice, Failback
from daemon.core.fencing import LONGEST_PAUSE_NS
from daemon.core.ownership import State
from daemon.protocol.clock import MS
from daemon.protocol.events import Verb
from daemon.simulator.campaign import storm
from daemon.simulator.faults import SWITCHES, calm
from daemon.simulator.oracle import Oracle, Violation, liveness_bound_ns
from daemon.simulator.samples import sample, sample_groups
from daemon.simulator.world import World

Build = Callable[..., Any]
DIALECTS = pytest.mark.parametrize("dialect", list(DialectChoice), ids=lambda choice: choice.value)
#: Of machines and of the network. Planned moves may leave a rest of their own when they are interrupted.
FAULTS = ("boot", "boot", "kill", "power-off", "freeze", "isolate", "cut", "cut", "heal", "heal", "unplug", "plug")


@pytest.fixture(name="fenced")
def _fenced(cluster: Build) -> Build:
    """A cluster with fence devices, on which n1 holds the VIP."""

    def build(dialect: DialectChoice = DialectChoice.AUTO, **options: Any) -> Any:
        options.setdefault("groups", sample_groups()[:1])
        found = cluster(dialect=dialect, failback=Failback.OFF, fenced=True, **options).up()
        assert found.holders() == ("n1",)
        assert found.world.switch.resets == []  # they have heard each other
        return found

    return build


@pytest.mark.fault(
    "The holder falls silent, and there are fence devices (`stonith`)",
    "It is reset first; then the peer takes the VIP. Also when only the network between them is gone",
)
@DIALECTS
@pytest.mark.parametrize("fault", ["power-off", "kill", "freeze", "isolate"])
def test_a_silent_holder_is_reset_before_its_groups_are_taken(
    fenced: Build, dialect: DialectChoice, fault: str
) -> None:
    found = fenced(dialect)
    found.do(fault, "n1", value=60_000)
    while found.holders() != ("n2",):
        assert found.holders() in (("n1",), ()), "never two"
        found.run(1)
        assert found.world.now < 60_000 * MS
    assert found.world.switch.resets == [("n2", "n1")]


@pytest.mark.fault("The fence device does not work", "Nothing is taken; it is tried again, and `hbctl status` says so")
@DIALECTS
def test_while_fencing_fails_nothing_is_taken_and_the_status_says_so(fenced: Build, dialect: DialectChoice) -> None:
    found = fenced(dialect)
    found.do("switch-fails").do("power-off", "n1").run(200_000)
    assert found.holders() == ()
    (case,) = found.snapshot("n2")["fencing"]
    assert (case["peer"], case["tries"] > 3) == ("n1", True)
    assert "hbctl confirm-off n1" in case["why"]
    found.do("switch-works").run(LONGEST_PAUSE_NS // MS + 3000)
    assert found.holders() == ("n2",)
    assert found.snapshot("n2")["fencing"] == []


@DIALECTS
def test_an_operator_who_has_looked_is_believed(fenced: Build, dialect: DialectChoice) -> None:
    found = fenced(dialect)
    refused = found.ask("n2", Verb.CONFIRM_OFF, "node", "n1")
    assert [answer.ok for answer in refused.answers] == [False], "it is alive"
    found.do("switch-fails").do("power-off", "n1").run(30_000)
    asked = found.ask("n2", Verb.CONFIRM_OFF, "node", "n1")
    found.run(1000)
    assert [answer.ok for answer in asked.answers] == [True]
    assert found.holders() == ("n2",)
    found.do("boot", "n1").run(5000).do("power-off", "n1").run(30_000)  # it has been heard: the word is used up
    assert found.snapshot("n2")["fencing"] == []  # and nothing is wanted from it


@DIALECTS
def test_who_says_goodbye_is_not_reset(fenced: Build, dialect: DialectChoice) -> None:
    found = fenced(dialect)
    found.do("stop", "n1").run(30_000)
    assert found.holders() == ("n2",)
    assert found.world.switch.resets == []


def test_a_node_that_is_cut_off_itself_resets_nobody(fenced: Build) -> None:
    found = fenced()
    found.do("unplug", "n2").run(60_000)
    assert found.holders() == ("n1",)
    assert found.world.switch.resets == []


def test_of_two_nodes_that_lose_sight_of_each_other_one_survives(cluster: Build) -> None:
    found = cluster(failback=Failback.ON, fenced=True).up()
    assert (found.holders("10.0.0.9"), found.holders("10.0.0.8")) == (("n1",), ("n2",))
    found.do("isolate", "n1").run(10_000)
    assert found.world.switch.resets == [("n1", "n2")]
    assert (found.holders("10.0.0.9"), found.holders("10.0.0.8")) == (("n1",), ("n1",))


class Strict(Oracle):
    """No two machines may have an address, unless one of them is handing it over, or takes it down already."""

    def after(self, world: World) -> None:
        super().after(world)
        for group in world.configuration.groups:
            keeping = [
                name
                for name in world.holders(group.key)
                if (node := world.machines[name].node) is None
                or node.state_of(group.key) not in (State.GIVING, State.RELEASING)
            ]
            if len(keeping) > 1:
                raise Violation(f"{' and '.join(keeping)} have {group.key}")


@pytest.mark.parametrize("nodes", [2, 3])
@pytest.mark.parametrize("seed", range(6))
def test_in_any_storm_no_two_machines_have_one_address(seed: int, nodes: int) -> None:
    configuration = sample(nodes, failback=Failback.OFF, fenced=True)
    plan = storm(configuration, seed, faults=14, kinds=(*FAULTS, *SWITCHES))
    oracle = Strict(configuration.settings)
    world = World(configuration, Random(seed), watcher=oracle)
    for step in (*plan.schedule, *calm(configuration, plan.peace_ns)):
        world.at(step.at_ns, lambda fault=step.fault: fault.strike(world))
    world.run_until(plan.peace_ns)
    for name in world.machines:
        world.boot(name)
    world.run_until(plan.peace_ns + liveness_bound_ns(configuration.settings))
    assert oracle.unsettled(world) == []
