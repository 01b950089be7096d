# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses where they should not be: what a node says of them, and what it does."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from daemon.core.node import Node
from daemon.core.ownership import State
from daemon.protocol.clock import MS, SECOND
from daemon.protocol.effects import AskAgain, Avoid, TakeGroup
from daemon.protocol.events import AddressesSeen, CarrierChanged, Command, GroupReport, Stage, Tick, Unmanaged, Verb
from daemon.protocol.message import Message
from daemon.simulator.samples import VIP, sample

OURS, THEIRS, STRANGE = "02:00:00:00:00:01", "02:00:00:00:00:02", "02:00:00:00:00:99"


def address(node: Node) -> str:
    return next(a.ip for a in node._desk.table.groups[VIP].addresses())


def seen(node: Node, *macs: str, own: bool = False, here: bool = False) -> AddressesSeen:
    ip = address(node)
    unmanaged = (Unmanaged(ip, f"{ip}/24 dev eth0", own),) if here else ()
    return AddressesSeen(unmanaged, frozenset({OURS}), frozenset((ip, mac) for mac in macs))


def duplicates(node: Node, now: int) -> list[tuple[str, str, bool]]:
    found: Any = node.snapshot(now)["duplicates"]
    return [(item["code"], item["at"], item["conflict"]) for item in found]


def beside(kit: Any, *pairs: tuple[str, str]) -> Node:
    """n2 beside n1, which holds everything and tells its hardware address."""
    node = kit.pair("n2")
    kit.drive(node, 300 * MS)
    node.handle(kit.heard("n1", telling(kit, node, ("sh", THEIRS), *pairs)), 301 * MS)
    return node


def telling(kit: Any, node: Node, *pairs: tuple[str, str]) -> Any:
    return Message((*kit.holding(node), *Message.of(*pairs)))


def test_a_copy_added_by_hand_is_a_conflict_with_the_command_that_ends_it(kit: Any) -> None:
    node = beside(kit)
    effects = node.handle(seen(node, here=True), 400 * MS)
    assert "address-by-hand" in kit.codes(effects)
    assert kit.sent(effects)[-1].get("sa") == address(node)  # the holder hears of it at once
    assert duplicates(node, 400 * MS) == [("address-by-hand", "n2", True)]
    found: Any = node.snapshot(400 * MS)["duplicates"]
    assert found[0]["why"].endswith(f"ip address del {address(node)}/24 dev eth0")
    assert "address-over" in kit.codes(node.handle(seen(node), 500 * MS))
    assert duplicates(node, 500 * MS) == []


def test_an_address_that_stays_on_a_dead_peer_is_told(kit: Any) -> None:
    """What was answered before its death does not count: after a power loss there would be a false alarm."""
    node = beside(kit)
    assert "address-left" not in kit.codes(node.handle(seen(node, THEIRS), 400 * MS))  # the holder answers
    effects = kit.drive(node, 3 * SECOND)
    assert [effect for effect in effects if isinstance(effect, AskAgain)] == [AskAgain(frozenset({THEIRS}))]
    assert duplicates(node, 3 * SECOND) == []
    assert "address-left" in kit.codes(node.handle(seen(node, THEIRS), 3 * SECOND))
    assert duplicates(node, 3 * SECOND) == [("address-left", "n1", True)]
    assert "address-over" in kit.codes(node.handle(seen(node), 4 * SECOND))


def test_a_peer_whose_interface_was_replaced_is_no_stranger(kit: Any) -> None:
    node = beside(kit)
    node.handle(seen(node, THEIRS), 400 * MS)
    node.handle(kit.heard("n1", telling(kit, node, ("sh", STRANGE))), 401 * MS)
    assert duplicates(node, 401 * MS) == []
    node.handle(seen(node, STRANGE), 500 * MS)
    assert duplicates(node, 500 * MS) == []


def test_the_holder_tells_of_a_copy_on_its_peer(kit: Any) -> None:
    node = kit.alone()
    message = kit.status("active", ("sf", "1"), ("sv", "1.1"), ("sh", THEIRS), ("sa", address(node)))
    effects = node.handle(kit.heard("n2", message), 2100 * MS)
    assert "address-at-peer" in kit.codes(effects)
    assert duplicates(node, 2100 * MS) == [("address-at-peer", "n2", True)]


def test_an_address_that_a_peer_needs_for_itself_is_avoided_also_after_its_death(kit: Any) -> None:
    node = kit.started()
    ip = address(node)
    message = kit.status("active", ("sf", "1"), ("sv", "1.1"), ("sh", THEIRS), ("sa", ip), ("so", ip))
    effects = node.handle(kit.heard("n2", message), MS)
    assert [effect for effect in effects if isinstance(effect, Avoid)] == [Avoid(frozenset({ip}))]
    later = kit.drive(node, 5 * SECOND)
    assert not [effect for effect in later if isinstance(effect, Avoid)]
    assert node._desk.sightings.others_own() == {ip}


@pytest.mark.parametrize("take", [False, True])
def test_a_stranger_keeps_what_the_cluster_has_never_held(kit: Any, take: bool) -> None:
    configuration = sample()
    settings = replace(configuration.settings, take_used_addresses=take)
    node = kit.started(replace(configuration, settings=settings))
    node.handle(seen(node, STRANGE), MS)
    kit.drive(node, 5 * SECOND)
    assert (node.state_of(VIP) is State.HELD) is take
    assert duplicates(node, 5 * SECOND) == [("address-stranger", STRANGE, True)]
    if not take:  # free at last
        effects = node.handle(seen(node), 5 * SECOND + MS)
        assert "address-over" in kit.codes(effects)
        assert TakeGroup(VIP) in effects


def test_the_operator_may_take_what_a_stranger_uses(kit: Any) -> None:
    node = kit.started()
    node.handle(seen(node, STRANGE), MS)
    kit.drive(node, 5 * SECOND)
    assert TakeGroup(VIP) in node.handle(Command(Verb.TAKEOVER, "group", VIP, 1), 5 * SECOND + MS)


def test_a_power_loss_is_taken_over_at_once_whoever_answers(kit: Any) -> None:
    """The dead peer's kernel may still answer, and a stranger was no obstacle before either."""
    node = beside(kit)
    node.handle(seen(node, THEIRS, STRANGE), 400 * MS)
    assert duplicates(node, 400 * MS) == [("address-stranger", STRANGE, True)]
    deadline = 301 * MS + 1000 * MS  # its dt
    kit.drive(node, deadline - MS)
    assert TakeGroup(VIP) in kit.drive(node, deadline + MS)


def test_nobody_is_called_a_stranger_before_the_peers_are_known(kit: Any) -> None:
    node = kit.started()
    node.handle(seen(node, THEIRS), MS)
    assert duplicates(node, MS) == []  # n2 is awaited
    node.handle(kit.heard("n2", kit.status("up")), 2 * MS)
    assert duplicates(node, 2 * MS) == []  # n2 has not told its hardware addresses
    node.handle(kit.heard("n2", kit.status("up", ("sf", "1"), ("sv", "1.2"), ("sh", THEIRS))), 3 * MS)
    assert duplicates(node, 3 * MS) == []


def test_a_stranger_is_known_beside_a_peer_that_does_not_tell_its_hardware_address(kit: Any) -> None:
    """A C daemon, or version 0.1: the host has asked the network for it."""
    node = kit.started()
    node.handle(kit.heard("n2", kit.status("up")), MS)
    event = seen(node, THEIRS, STRANGE)
    node.handle(event, 2 * MS)
    assert duplicates(node, 2 * MS) == []
    node.handle(replace(event, peers=frozenset({("n2", THEIRS)})), 3 * MS)
    assert duplicates(node, 3 * MS) == [("address-stranger", STRANGE, True)]
    node.handle(event, 4 * MS)  # known once, known for good: its machine may have the address after its death
    assert duplicates(node, 4 * MS) == [("address-stranger", STRANGE, True)]


def test_a_lost_interface_is_forgiven_when_it_is_back_and_a_failed_service_is_not(kit: Any) -> None:
    node = kit.alone()
    now = 3 * SECOND
    for interface, back in (("eth0", True), ("", False)):
        node.handle(CarrierChanged("eth0", False), now)
        node.handle(GroupReport(VIP, Stage.ADDRESS_LOST, "gone", interface), now)
        node.handle(GroupReport(VIP, Stage.START_FAILED, "gone", interface), now)
        kit.drive(node, now + SECOND)
        assert node.state_of(VIP) is State.FAILED
        effects = node.handle(CarrierChanged("eth0", True), now + SECOND)
        assert (TakeGroup(VIP) in effects) is back
        for stage in (Stage.ADDRESSES_UP, Stage.STARTED) if back else ():
            node.handle(GroupReport(VIP, stage), now + SECOND)
        now += 2 * SECOND
    assert node.handle(Tick(), now) is not None
