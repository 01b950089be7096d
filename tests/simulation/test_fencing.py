# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""With fence devices nothing is taken from a silent node before it is dead for certain, so never two machines have one
address, even in a partition."""

from __future__ import annotations

from collections.abc import Callable
from random import Random
from typing import Any

import pytest
from module_utils.daemon.config.model import DialectChoice, Failback
from module_utils.daemon.core.ownership import State
from module_utils.daemon.core.peers.fencing import LONGEST_PAUSE_NS
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.events import Verb

from simulator.campaign import plan_random_faults
from simulator.faults import POWER_SWITCH_KINDS, schedule_repairs
from simulator.oracle import Oracle, Violation, compute_liveness_bound_ns
from simulator.samples import build_sample, build_sample_groups
from simulator.world import World

Build = Callable[..., Any]
DIALECTS = pytest.mark.parametrize("dialect", list(DialectChoice), ids=lambda choice: choice.value)
#: Of machines and of the network. Planned moves may leave a rest of their own when they are interrupted.
FAULTS = ("boot", "boot", "kill", "power-off", "freeze", "isolate", "cut", "cut", "heal", "heal", "unplug", "plug")


@pytest.fixture(name="fenced")
def _fenced(cluster: Build) -> Build:
    """A cluster with fence devices, on which n1 holds the VIP."""

    def build(dialect: DialectChoice = DialectChoice.AUTO, **options: Any) -> Any:
        options.setdefault("groups", build_sample_groups()[:1])
        pair = cluster(dialect=dialect, failback=Failback.OFF, fenced=True, **options).up()
        assert pair.holders() == ("n1",)
        assert pair.world.switch.resets == []  # they have heard each other
        return pair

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
    pair = fenced(dialect)
    pair.do(fault, "n1", value=60_000)
    while pair.holders() != ("n2",):
        assert pair.holders() in (("n1",), ()), "never two"
        pair.run(1)
        assert pair.world.now < 60_000 * MS
    assert pair.world.switch.resets == [("n2", "n1")]


@pytest.mark.fault("The fence device does not work", "Nothing is taken; it is tried again, and `hbctl status` says so")
@DIALECTS
def test_while_fencing_fails_nothing_is_taken_and_the_status_says_so(fenced: Build, dialect: DialectChoice) -> None:
    pair = fenced(dialect)
    pair.do("switch-fails").do("power-off", "n1").run(200_000)
    assert pair.holders() == ()
    (case,) = pair.snapshot("n2")["fencing"]
    assert (case["peer"], case["tries"] > 3) == ("n1", True)
    assert "hbctl confirm-off n1" in case["why"]
    pair.do("switch-works").run(LONGEST_PAUSE_NS // MS + 3000)
    assert pair.holders() == ("n2",)
    assert pair.snapshot("n2")["fencing"] == []


@DIALECTS
def test_confirm_off_replaces_fencing(fenced: Build, dialect: DialectChoice) -> None:
    pair = fenced(dialect)
    refused = pair.ask("n2", Verb.CONFIRM_OFF, "node", "n1")
    assert [answer.ok for answer in refused.answers] == [False], "it is alive"
    pair.do("switch-fails").do("power-off", "n1").run(30_000)
    asked = pair.ask("n2", Verb.CONFIRM_OFF, "node", "n1")
    pair.run(1000)
    assert [answer.ok for answer in asked.answers] == [True]
    assert pair.holders() == ("n2",)
    pair.do("boot", "n1").run(5000).do("power-off", "n1").run(30_000)  # it has been heard: the word is used up
    assert pair.snapshot("n2")["fencing"] == []  # and nothing is wanted from it


@DIALECTS
def test_a_cleanly_stopped_node_is_not_reset(fenced: Build, dialect: DialectChoice) -> None:
    pair = fenced(dialect)
    pair.do("stop", "n1").run(30_000)
    assert pair.holders() == ("n2",)
    assert pair.world.switch.resets == []


def test_an_isolated_node_resets_no_peer(fenced: Build) -> None:
    pair = fenced()
    pair.do("unplug", "n2").run(60_000)
    assert pair.holders() == ("n1",)
    assert pair.world.switch.resets == []


def test_of_two_nodes_that_lose_sight_of_each_other_one_survives(cluster: Build) -> None:
    pair = cluster(failback=Failback.ON, fenced=True).up()
    assert (pair.holders("10.0.0.9"), pair.holders("10.0.0.8")) == (("n1",), ("n2",))
    pair.do("isolate", "n1").run(10_000)
    assert pair.world.switch.resets == [("n1", "n2")]
    assert (pair.holders("10.0.0.9"), pair.holders("10.0.0.8")) == (("n1",), ("n1",))


class Strict(Oracle):
    """No two machines may have an address, unless one of them is handing it over, or takes it down already."""

    def on_step(self, world: World) -> None:
        super().on_step(world)
        for group in world.configuration.groups:
            keeping = [
                name
                for name in world.holders(group.key)
                if (node := world.machines[name].node) is None
                or node.get_group_state(group.key) not in (State.GIVING, State.RELEASING)
            ]
            if len(keeping) > 1:
                raise Violation(f"{' and '.join(keeping)} have {group.key}")


@pytest.mark.parametrize("nodes", [2, 3])
@pytest.mark.parametrize("seed", range(6))
def test_random_faults_never_duplicate_an_address(seed: int, nodes: int) -> None:
    configuration = build_sample(nodes, failback=Failback.OFF, fenced=True)
    plan = plan_random_faults(configuration, seed, faults=14, kinds=(*FAULTS, *POWER_SWITCH_KINDS))
    oracle = Strict(configuration.settings)
    world = World(configuration, Random(seed), watcher=oracle)
    for step in (*plan.schedule, *schedule_repairs(configuration, plan.repair_ns)):
        world.call_at(step.at_ns, lambda fault=step.fault: fault.inject(world))
    world.run_until(plan.repair_ns)
    for name in world.machines:
        world.boot(name)
    world.run_until(plan.repair_ns + compute_liveness_bound_ns(configuration.settings))
    assert oracle.list_group_errors(world) == []
