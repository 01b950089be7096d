# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One node has an address, even with different files or partial connectivity."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from random import Random
from typing import Any

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from module_utils.daemon.config.haresources import parse_haresources
from module_utils.daemon.config.model import Configuration, Failback, Group
from module_utils.daemon.core.ownership import HOLDING
from module_utils.daemon.protocol.events import CarrierChanged, Verb

from simulator.samples import build_sample
from simulator.world import World

Build = Callable[..., Any]
NODES = ("n1", "n2")
#: A run takes a while, and the examples are small.
WITHOUT_SHRINKING = (Phase.explicit, Phase.reuse, Phase.generate)
IPS = ("10.0.0.8", "10.0.0.9", "fd00::9")


def format_resource(ip: str, mask: int | None, device: str | None, agent: str) -> str:
    parts = [ip, *([str(mask)] if mask else []), *([device] if mask and device else [])]
    return (f"{agent}::" if agent else "") + "/".join(parts)


@st.composite
def haresources(draw: st.DrawFn) -> str:
    """Some of the addresses, in any order, on any number of lines, written in any way."""
    lines: dict[int, list[str]] = {}
    for ip in draw(st.permutations(IPS)):
        line = draw(st.integers(0, 3))
        if line == 3:
            continue  # one address less on this node
        mask = draw(st.sampled_from([None, 24, 25, 32]))
        device = draw(st.sampled_from([None, "eth0", "eth0.5"]))
        agent = draw(st.sampled_from(["", "IPaddr", "IPaddr2"]))
        lines.setdefault(line, [draw(st.sampled_from(NODES))]).append(format_resource(ip, mask, device, agent))
    return "\n".join(" ".join(words) for words in lines.values()) + "\n"


def groups(text: str) -> tuple[Group, ...]:
    parsed = parse_haresources(text, NODES)
    assert not parsed.failed, parsed.diagnostics
    return parsed.groups


def holders(world: World, ip: str) -> list[str]:
    """The nodes that hold an address, whichever group it belongs to there."""
    return [
        name
        for name, machine in world.machines.items()
        for group in machine.configuration.groups
        if machine.node is not None and machine.node.get_group_state(group.key) in HOLDING
        if ip in (address.ip for address in group.addresses())
    ]


def start_cluster(first: str, second: str, failback: Failback) -> World:
    configuration = build_sample(2, failback=failback, groups=groups(first))
    world = World(configuration, Random(1))  # the oracle knows groups that are only written differently, not divided
    world.machines["n2"].configuration = replace(configuration, groups=groups(second))
    return world


def count_operations(world: World) -> int:
    """How often anything was taken, given or released so far."""
    return sum(sum(machine.operation.values()) for machine in world.machines.values())


def run(world: World, ms: int) -> None:
    world.run_until(world.now + ms * 1_000_000)


def addresses(text: str) -> set[str]:
    return {address.ip for group in groups(text) for address in group.addresses()}


@settings(max_examples=30, deadline=None, phases=WITHOUT_SHRINKING)
@given(haresources(), haresources(), st.sampled_from([Failback.ON, Failback.OFF]))
def test_files_that_differ_give_no_second_holder(first: str, second: str, failback: Failback) -> None:
    world = start_cluster(first, second, failback)
    for name in NODES:
        world.boot(name)
    run(world, 20_000)
    for ip in IPS:
        assert len(holders(world, ip)) <= 1, ip
    assert all(holders(world, ip) for ip in addresses(first) & addresses(second))
    moves = count_operations(world)
    run(world, 20_000)
    assert count_operations(world) == moves, "the groups do not come to rest"


@settings(max_examples=30, deadline=None, phases=WITHOUT_SHRINKING)
@given(haresources(), haresources(), st.sampled_from([Failback.ON, Failback.OFF]))
def test_a_change_that_goes_through_one_node_at_a_time_has_one_holder(old: str, new: str, failback: Failback) -> None:
    world = start_cluster(old, old, failback)
    for name in NODES:
        world.boot(name)
    run(world, 15_000)
    changed = replace(world.configuration, groups=groups(new))
    for name in ("n2", "n1"):
        world.reload(name, changed)
        run(world, 2000)
        for ip in IPS:
            assert len(holders(world, ip)) <= 1, (ip, name)
    run(world, 15_000)
    for ip in addresses(old) & addresses(new):
        assert len(holders(world, ip)) == 1, ip


def test_a_third_node_takes_nothing_that_a_member_knows_to_be_held(cluster: Build, vip: str) -> None:
    """n3 is new: n2 knows it already, and n1, which holds the address, does not."""
    c = cluster(3, failback=Failback.ON)
    world = c.world
    two = replace(world.configuration, settings=replace(world.configuration.settings, nodes=("n1", "n2")))
    for name in ("n1", "n2"):
        world.machines[name].configuration = two
    c.up("n1", "n2")
    assert c.holders(vip) == ("n1",)
    world.reload("n2", world.configuration)
    world.network.cut |= {("n1", "n3"), ("n3", "n1")}  # n1 has no link line for it
    c.up("n3").run(30_000)
    assert c.holders(vip) == ("n1",)
    c.do("power-off", "n1").run(5000)
    assert len(c.holders(vip)) == 1  # the witness knows that, too


def unplug(c: Any, name: str) -> None:
    """One cable for everything."""
    c.do("isolate", name)
    for device in ("eth1", "eth0"):
        c.world.deliver(c.world.machines[name], CarrierChanged(device, False))


def plug(c: Any, name: str) -> None:
    c.do("heal")
    for device in ("eth1", "eth0"):
        c.world.deliver(c.world.machines[name], CarrierChanged(device, True))


def test_the_standby_without_its_cable_takes_nothing(cluster: Build, vip: str) -> None:
    c = cluster(failback=Failback.OFF).up()
    for outage in (1200, 5000, 100_000):
        unplug(c, "n2")
        c.run(outage)
        assert c.holders(vip) == ("n1",)
        plug(c, "n2")
        c.run(5000)
    assert c.moves(vip) == ["n1"]


def test_a_standby_whose_cable_flaps_takes_nothing(cluster: Build, vip: str) -> None:
    c = cluster(failback=Failback.OFF).up()
    for _ in range(20):
        unplug(c, "n2")
        c.run(1500)
        plug(c, "n2")
        c.run(500)
    assert c.moves(vip) == ["n1"]


def test_the_holder_that_was_unplugged_comes_back_quietly(cluster: Build, vip: str) -> None:
    c = cluster(failback=Failback.OFF).up()
    unplug(c, "n1")
    c.run(5000)
    assert c.holders(vip) == ("n1", "n2")
    c.watch_outages()
    plug(c, "n1")
    c.run(5000)
    assert c.holders(vip) == ("n2",)
    assert c.moves(vip) == ["n1", "n2"]
    assert c.longest_outage() == 0


def test_a_cable_that_flaps_costs_one_move_and_one_way_back(cluster: Build, vip: str) -> None:
    """A second link is whole all the time."""
    c = cluster(failback=Failback.ON).up()
    n1 = c.world.machines["n1"]
    for _ in range(15):
        c.world.deliver(n1, CarrierChanged("eth0", False))
        c.run(500)
        c.world.deliver(n1, CarrierChanged("eth0", True))
        c.run(500)
    assert c.moves(vip) == ["n1", "n2"]
    c.run(60_000)
    assert c.moves(vip) == ["n1", "n2", "n1"]


def test_a_switch_that_restarts_moves_a_group_once_at_most(cluster: Build, vip: str) -> None:
    c = cluster(failback=Failback.OFF).up()
    for up in (False, True) * 15:
        for name in NODES:
            c.world.deliver(c.world.machines[name], CarrierChanged("eth0", up))
            c.run(20)
        c.run(480)
    assert len(c.moves(vip)) <= 2


def test_a_node_that_reaches_no_ping_node_takes_nothing(cluster: Build, vip: str) -> None:
    c = cluster(failback=Failback.OFF, pings=("gateway",)).up()
    c.do("isolate", "n2").do("ping-lost", "n2", argument="gateway").run(300_000)
    assert c.holders(vip) == ("n1",)
    c.do("heal").run(5000)
    assert c.moves(vip) == ["n1"]


def test_an_earlier_ping_failure_does_not_prevent_a_takeover(cluster: Build, vip: str) -> None:
    c = cluster(pings=("gateway",)).up()
    c.do("ping-lost", "n1", "n2", argument="gateway").run(5000)
    c.do("power-off", "n1").run(5000)
    assert c.holders(vip) == ("n2",)


def test_a_lone_node_without_ping_nodes_says_so_and_waits_for_them_or_an_operator(cluster: Build, vip: str) -> None:
    c = cluster(pings=("gateway",))
    c.do("ping-lost", "n1", argument="gateway").up("n1").run(300_000)
    assert c.holders(vip) == ()
    assert "hbctl takeover" in c.snapshot("n1")["warnings"][0]
    c.do("ping-back", "n1", argument="gateway").run(1000)
    assert c.holders(vip) == ("n1",)
    assert c.snapshot("n1")["warnings"] == []


@pytest.mark.parametrize("hears", [False, True])
def test_a_node_without_an_own_address_takes_nothing(cluster: Build, vip: str, hears: bool) -> None:
    """Its address comes long after the daemon, as with a slow DHCP server."""
    c = cluster(failback=Failback.ON).up("n2")
    c.world.set_own_address("n1", False, hears)
    c.up("n1").run(60_000)
    assert c.holders(vip) == ("n2",)
    c.world.set_own_address("n1", True)
    c.run(500)
    assert c.holders(vip) == ("n2",)
    c.run(10_000)
    assert c.holders(vip) == ("n1",)  # back home, hand in hand
    assert c.moves(vip) == ["n2", "n1"]


def test_a_lone_node_serves_as_soon_as_it_has_its_own_address(cluster: Build, vip: str) -> None:
    c = cluster()
    c.world.set_own_address("n1", False)
    c.up("n1").run(60_000)
    assert c.holders(vip) == ()
    c.world.set_own_address("n1", True)
    c.run(1500)
    assert c.holders(vip) == ("n1",)


def test_a_lone_node_serves_when_its_cable_is_back(cluster: Build, vip: str) -> None:
    c = cluster()
    c.world.boot("n1")
    c.world.deliver(c.world.machines["n1"], CarrierChanged("eth0", False))
    c.run(20_000)
    assert c.holders(vip) == ()
    c.world.deliver(c.world.machines["n1"], CarrierChanged("eth0", True))
    c.run(1500)
    assert c.holders(vip) == ("n1",)


def test_the_takeover_command_overrides_isolation(cluster: Build, vip: str) -> None:
    c = cluster()
    c.world.boot("n1")
    c.world.deliver(c.world.machines["n1"], CarrierChanged("eth0", False))
    c.run(5000)
    c.ask("n1", Verb.TAKEOVER)
    c.run(1000)
    assert c.holders(vip) == ("n1",)


def test_a_reload_that_writes_a_line_differently_has_no_hole(cluster: Build) -> None:
    first = "n1 10.0.0.9/25/eth0\n"
    second = "n1 10.0.0.8 IPaddr::10.0.0.9/24/eth0\n"
    c = cluster(groups=groups(first)).up()
    new: Configuration = replace(c.world.configuration, groups=groups(second))
    for name in ("n2", "n1"):
        c.world.reload(name, new)
        c.run(1)
        assert holders(c.world, "10.0.0.9") == ["n1"]
        c.run(2000)
        assert holders(c.world, "10.0.0.9") == ["n1"]
