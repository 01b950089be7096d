# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Directed scenarios, one per fault that has a name: networks, pauses, ping nodes, carrier, stray hands, three nodes.

keepalive 200 ms, deadtime 1000 ms, initdead 2000 ms unless said otherwise."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import Failback
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.events import CarrierChanged, GroupReport, Stage, Verb

from simulator.samples import build_sample_groups

Build = Callable[..., Any]
ON = Failback.ON
OFF = Failback.OFF


# --- network -------------------------------------------------------------------------------------------


@pytest.mark.fault(
    "Two nodes without a ping node cannot hear each other",
    "Both hold the VIP, which cannot be avoided. One releases it within three keepalives of hearing the other",
)
@pytest.mark.parametrize("failback", [ON, OFF])
@pytest.mark.parametrize("seed", range(5))
def test_split_and_heal(cluster: Build, vip: str, failback: Any, seed: int) -> None:
    c = cluster(failback=failback, seed=seed).up().do("isolate", "n1").run(5000)
    assert c.holders(vip) == ("n1", "n2")  # what two nodes without an arbiter cannot avoid
    c.watch_outages().do("heal").do("delay", value=50).run(600)  # three keepalives
    assert len(c.holders(vip)) == 1
    c.run(20_000)
    assert c.holders(vip) == ("n1",)  # it has held it for longer
    assert c.longest_outage() == 0


def test_the_winner_of_a_split_announces_again(cluster: Build, vip: str) -> None:
    c = cluster(failback=OFF).up().do("isolate", "n1").run(5000)
    c.world.lines.clear()
    c.do("heal").run(600)
    texts = [line.text for line in c.world.lines if line.machine == "n1" and vip in line.text]
    assert texts[0] == f"{vip}: also held by n2; this node has priority, announcing it again"
    assert texts[-1] == f"{vip}: n2 has released it, announcing it again"


def test_a_silent_release_is_announced_too(cluster: Build, vip: str) -> None:
    """The loser was killed, and removed its leftover addresses while it was isolated."""
    c = cluster(failback=OFF).up().do("isolate", "n1").run(3000)
    c.ask("n1", Verb.SHUTDOWN)
    c.run(1000)
    c.world.boot("n1")
    c.run(1500).world.lines.clear()
    c.do("heal").run(600)
    assert any(vip in line.text and "announcing" in line.text for line in c.world.lines if line.machine == "n2")


@pytest.mark.fault(
    "The standby no longer hears the holder, but is heard",
    "The standby takes the VIP, and the first holder releases it",
)
def test_one_way_cut_away_from_the_holder(cluster: Build, vip: str) -> None:
    c = cluster(failback=OFF).up().do("cut", "n1", "n2").run(5000)
    assert c.holders(vip) == ("n2",)  # it does not hear n1, so n1, which hears it, yields
    c.do("heal").run(5000)
    assert c.holders(vip) == ("n2",)
    assert c.moves(vip) == ["n1", "n2"]


def test_the_holder_does_not_yield_to_a_third_node_that_hears_no_other(cluster: Build, vip: str) -> None:
    c = cluster(3, failback=OFF).up().do("cut", "n1", "n3").do("cut", "n2", "n3").run(10_000)
    assert c.holders(vip) == ("n1", "n3")
    assert c.moves(vip)[-1] == "n1"
    c.do("heal").run(5000)
    assert c.holders(vip) == ("n1",)


@pytest.mark.fault("The holder no longer hears the standby, but is heard", "The VIP stays")
def test_one_way_cut_towards_the_holder(cluster: Build, vip: str) -> None:
    c = cluster(failback=OFF).up().watch_outages().do("cut", "n2", "n1").run(5000)
    assert c.holders(vip) == ("n1",)
    assert c.longest_outage() == 0
    assert c.moves(vip) == ["n1"]


@pytest.mark.fault("The network fails for less than the deadtime minus two keepalives", "Nothing moves")
@pytest.mark.parametrize("phase_ms", range(0, 200, 50))
def test_an_outage_shorter_than_the_dead_time_changes_nothing(cluster: Build, vip: str, phase_ms: int) -> None:
    # If a fourth heartbeat is lost, the next one comes just at the deadtime, and chance decides.
    c = cluster().up().run(phase_ms).do("isolate", "n1").run(599).do("heal").run(5000)
    assert c.moves(vip) == ["n1"]


@pytest.mark.fault(
    "The preferred node loses its power again and again", "The VIP returns to it after ever longer pauses"
)
def test_a_flapping_node_gets_its_group_back_ever_more_slowly(cluster: Build, vip: str) -> None:
    c = cluster(failback=ON).up()
    for _ in range(20):
        c.do("power-off", "n1").run(3000).do("boot", "n1").run(3000)
    assert c.moves(vip) == ["n1", "n2", "n1", "n2", "n1", "n2"]
    (group,) = (group for group in c.snapshot("n2")["groups"] if group["key"] == vip)
    assert 200_000 < group["failback_in_ms"] < 300_000
    c.run(group["failback_in_ms"] - 1000)
    assert c.holders(vip) == ("n2",)
    c.run(2000)
    assert c.holders(vip) == ("n1",)


def test_a_flapping_network_always_ends_with_the_longer_holder(cluster: Build, vip: str) -> None:
    """A split of two nodes without an arbiter always makes the other end take, and let go; failback must not add to
    that."""
    c = cluster(failback=ON).up()
    for _ in range(30):
        c.do("isolate", "n1").run(3000).do("heal").run(3000)
    assert len(c.moves(vip)) <= 2 * 30 + 1
    assert c.holders(vip) == ("n1",)


@pytest.mark.fault(
    "The network loses 10 or 30 % of the datagrams", "Nothing moves, if the deadtime is 8 or 13 keepalives"
)
@pytest.mark.parametrize("percent", [10, 30])
def test_loss_within_the_budget_moves_nothing(cluster: Build, vip: str, percent: int) -> None:
    losses = {10: 8, 30: 13}[percent]
    c = cluster(keepalive_ms=100, deadtime_ms=100 * losses, initdead_ms=3000).up()
    c.do("loss", value=percent).run(120_000)
    assert c.moves(vip) == ["n1"]


@pytest.mark.fault("Datagrams come twice, or in another order", "Nothing moves")
def test_duplicates_and_reordering_change_nothing(cluster: Build, vip: str) -> None:
    c = cluster().up().do("duplicates", value=50).do("delay", value=450).run(30_000)
    assert c.moves(vip) == ["n1"]


# --- pauses --------------------------------------------------------------------------------------------


@pytest.mark.fault("The standby stands still again and again", "Nothing moves")
def test_a_frozen_standby_moves_nothing(cluster: Build, vip: str) -> None:
    c = cluster(groups=(build_sample_groups()[0],)).up()
    for _ in range(20):
        c.do("freeze", "n2", value=2000).run(4000)
    assert c.moves(vip) == ["n1"]


def test_a_frozen_holder_yields_when_it_wakes(cluster: Build, vip: str) -> None:
    c = cluster(failback=OFF).up().do("freeze", "n1", value=3000).run(2999)
    assert c.holders(vip) == ("n1", "n2")  # its kernel keeps the address; nothing in the process can help that
    c.run(51)
    assert c.holders(vip) == ("n2",)
    assert c.moves(vip) == ["n1", "n2"]  # it never announced again


def test_a_pause_that_is_just_long_enough_for_the_peer_counts(cluster: Build, vip: str) -> None:
    """The peer counts from the last status, which left up to a keepalive before the pause."""
    for pause in range(800, 1010, 15):
        c = cluster(failback=OFF).up().run(pause % 190).do("freeze", "n1", value=pause).run(3000)
        assert len(c.holders(vip)) == 1
        assert c.moves(vip) in (["n1"], ["n1", "n2"]), pause


def test_a_lone_frozen_holder_announces_again_after_a_silence(cluster: Build, vip: str) -> None:
    c = cluster().up("n1").do("freeze", "n1", value=3000).run(3000)
    c.oracle.moves.clear()
    c.run(399)
    assert c.moves(vip) == []
    c.run(2)
    assert c.moves(vip) == ["n1"]


@pytest.mark.parametrize("wait", [100, 400, 600])
def test_a_holder_that_wakes_and_gives_at_once_does_not_announce_any_more(cluster: Build, wait: int) -> None:
    """Clients would go back to it while the other node has the address already. The oracle watches announcements."""
    c = cluster(failback=ON, wire=False).up().do("freeze", "n1", value=1000).run(1800)
    c.do("cut", "n1", "n2").run(wait).do("freeze", "n2", value=1000).run(3000)


def test_both_frozen_change_nothing(cluster: Build, vip: str) -> None:
    c = cluster().up().do("freeze", "n1", value=5000).do("freeze", "n2", value=5000).run(15_000)
    assert c.moves(vip) == ["n1"]


# --- ping nodes, carrier, stray hands ------------------------------------------------------------------


@pytest.mark.parametrize(("failback", "end"), [(ON, "n1"), (OFF, "n2")])
def test_a_ping_node_lost_on_the_holder(cluster: Build, vip: str, failback: Any, end: str) -> None:
    c = cluster(failback=failback, pings=("gateway",)).up().watch_outages()
    c.do("ping-lost", "n1", argument="gateway").run(1000 + 400 + 50)
    assert c.holders(vip) == ("n2",)
    c.do("ping-back", "n1", argument="gateway").run(5000)
    assert c.holders(vip) == (end,)
    assert c.longest_outage() == 0


def test_a_ping_node_lost_on_the_holder_counts_more_than_standby(cluster: Build, vip: str) -> None:
    """The VIP was asked for by an operator, so the other node stands by for it."""
    c = cluster(failback=OFF, pings=("gateway",)).up()
    c.ask("n2", Verb.TAKEOVER)
    c.run(2000)
    assert c.holders(vip) == ("n2",)
    c.do("ping-lost", "n2", argument="gateway").run(2000)
    assert c.holders(vip) == ("n1",)


def test_a_ping_node_lost_on_the_standby_or_on_both_moves_nothing(cluster: Build, vip: str) -> None:
    c = cluster(pings=("gateway",), groups=(build_sample_groups()[0],)).up()
    c.do("ping-lost", "n2", argument="gateway").run(5000)
    c.do("ping-lost", "n1", argument="gateway").run(5000)
    assert c.moves(vip) == ["n1"]


def test_pings_without_ipfail_move_nothing(cluster: Build, vip: str) -> None:
    c = cluster(pings=("gateway",))
    for machine in c.world.machines.values():
        settings = replace(machine.configuration.settings, ipfail=False)
        machine.configuration = replace(machine.configuration, settings=settings)
    c.up().do("ping-lost", "n1", argument="gateway").run(5000)
    assert c.moves(vip) == ["n1"]


@pytest.mark.fault("The holder's interface loses its carrier, and a second link works", "The VIP moves at once")
def test_a_lost_carrier_gives_at_once(cluster: Build, vip: str) -> None:
    c = cluster(failback=ON).up()
    n1 = c.world.machines["n1"]
    c.world.deliver(n1, CarrierChanged("eth0", False))
    c.world.deliver(n1, CarrierChanged("eth0", False))
    c.run(20)
    assert c.holders(vip) == ("n2",)
    c.world.deliver(n1, CarrierChanged("eth0", True))
    c.run(3000)
    assert c.holders(vip) == ("n1",)


@pytest.mark.fault(
    "The holder's interface loses its carrier while the other node is in standby",
    "The other node takes the VIP, which ends its standby",
)
def test_a_lost_carrier_counts_more_than_standby(cluster: Build, vip: str) -> None:
    c = cluster(failback=OFF).up()
    c.ask("n2", Verb.STANDBY, "foreign")
    c.run(1000)
    n1 = c.world.machines["n1"]
    c.world.deliver(n1, CarrierChanged("eth0", False))
    c.run(3000)
    assert c.holders(vip) == ("n2",)
    c.world.deliver(n1, CarrierChanged("eth0", True))
    c.run(10_000)
    assert c.moves(vip) == ["n1", "n2"]  # the standby is over, and nothing fails back


@pytest.mark.fault(
    "The holder loses its carrier soon after trouble on the other node", "The other node takes the VIP all the same"
)
@pytest.mark.parametrize("trouble", ["lost addresses", "a flapping cable"])
def test_any_node_with_carrier_is_better_than_a_holder_without(cluster: Build, vip: str, trouble: str) -> None:
    c = cluster(failback=OFF).up()
    n1 = c.world.machines["n1"]
    n2 = c.world.machines["n2"]
    if trouble == "lost addresses":
        for _ in range(30):
            n1.addresses.discard(vip)
            c.world.deliver(n1, GroupReport(vip, Stage.ADDRESS_LOST, "by hand"))
            c.run(50)
        c.run(500)
    else:
        for up in [False, True] * 6:
            c.world.deliver(n1, CarrierChanged("eth0", up))
            c.run(200)
    assert c.holders(vip) == ("n2",)
    c.world.deliver(n2, CarrierChanged("eth0", False))
    c.run(1500)
    assert c.holders(vip) == ("n1",)
    c.world.deliver(n1, CarrierChanged("eth0", False))
    c.run(70_000)
    assert c.moves(vip) == ["n1", "n2", "n1"]  # between two nodes without carrier nothing moves


def test_carrier_lost_everywhere_moves_nothing(cluster: Build, vip: str) -> None:
    c = cluster().up()
    for name in ("n2", "n1"):
        c.world.deliver(c.world.machines[name], CarrierChanged("eth0", False))
        c.run(5000)
    assert c.moves(vip) == ["n1"]


def test_a_removed_address_is_put_back(cluster: Build, vip: str) -> None:
    c = cluster().up()
    n1 = c.world.machines["n1"]
    for _ in range(29):
        n1.addresses.discard(vip)
        c.world.deliver(n1, GroupReport(vip, Stage.ADDRESS_LOST, "by hand"))
        c.run(50)
        assert c.holders(vip) == ("n1",)
    n1.addresses.discard(vip)
    c.world.deliver(n1, GroupReport(vip, Stage.ADDRESS_LOST, "by hand"))
    c.run(500)
    assert c.holders(vip) == ("n2",)  # more often than reloads of a network manager can explain


# --- three nodes ---------------------------------------------------------------------------------------


@pytest.mark.fault("The holder of three nodes dies", "One of the others takes the VIP")
def test_three_nodes_have_one_successor(cluster: Build, vip: str) -> None:
    c = cluster(3).up().watch_outages().do("power-off", "n1").run(3000)
    assert c.holders(vip) == ("n2",)
    assert c.moves(vip) == ["n1", "n2"]
    assert c.longest_outage() <= 1010 * MS  # one round trip more than with two nodes


def test_three_nodes_lose_two(cluster: Build, vip: str) -> None:
    c = cluster(3).up().do("power-off", "n1").do("power-off", "n2").run(3000)
    assert c.holders(vip) == ("n3",)


@pytest.mark.fault(
    "One of three nodes is not heard by the others",
    "The VIP has a holder, and one alone when all hear each other again",
)
def test_partial_connectivity_among_three_ends_with_a_holder(cluster: Build, vip: str) -> None:
    c = cluster(3, failback=OFF).up().do("cut", "n1", "n3").do("cut", "n1", "n2").run(10_000)
    assert 1 <= len(c.holders(vip)) <= 2
    c.do("heal").run(5000)
    assert len(c.holders(vip)) == 1
