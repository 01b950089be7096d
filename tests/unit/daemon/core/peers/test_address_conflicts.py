# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses where they should not be: what a node says of them, and what it does."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.core.node import CoreNode
from module_utils.daemon.core.ownership import State
from module_utils.daemon.protocol.clock import MS, SECOND
from module_utils.daemon.protocol.effects import ExcludeAddresses, RepeatAddressProbes, TakeGroup
from module_utils.daemon.protocol.events import (
    AddressReport,
    CarrierChanged,
    Command,
    GroupReport,
    Stage,
    Tick,
    UnmanagedAddress,
    Verb,
)
from module_utils.daemon.protocol.message import Message

from simulator.samples import VIP, build_sample

OURS = "02:00:00:00:00:01"
THEIRS = "02:00:00:00:00:02"
FOREIGN_MAC = "02:00:00:00:00:99"


def get_vip(node: CoreNode) -> str:
    return next(a.ip for a in node._context.table.groups[VIP].addresses())


def build_report(node: CoreNode, *macs: str, is_own: bool = False, here: bool = False) -> AddressReport:
    ip = get_vip(node)
    unmanaged = (UnmanagedAddress(ip, f"{ip}/24 dev eth0", is_own),) if here else ()
    return AddressReport(unmanaged, frozenset({OURS}), frozenset((ip, mac) for mac in macs))


def list_duplicates(node: CoreNode, now: int) -> list[tuple[str, str, bool]]:
    findings: Any = node.snapshot(now)["duplicates"]
    return [(item["code"], item["at"], item["conflict"]) for item in findings]


def start_standby(kit: Any, *pairs: tuple[str, str]) -> CoreNode:
    """n2 beside n1, which holds everything and tells its hardware address."""
    node = kit.start_pair("n2")
    kit.drive(node, 300 * MS)
    node.handle(kit.build_event("n1", build_status(kit, node, ("sh", THEIRS), *pairs)), 301 * MS)
    return node


def build_status(kit: Any, node: CoreNode, *pairs: tuple[str, str]) -> Any:
    return Message((*kit.build_holder_status(node), *Message.of(*pairs)))


def test_a_copy_added_by_hand_is_a_conflict_with_the_command_that_ends_it(kit: Any) -> None:
    node = start_standby(kit)
    effects = node.handle(build_report(node, here=True), 400 * MS)
    assert "address-by-hand" in kit.list_codes(effects)
    assert kit.list_sent(effects)[-1].get("sa") == get_vip(node)  # the holder hears of it at once
    assert list_duplicates(node, 400 * MS) == [("address-by-hand", "n2", True)]
    findings: Any = node.snapshot(400 * MS)["duplicates"]
    assert findings[0]["why"].endswith(f"ip address del {get_vip(node)}/24 dev eth0")
    assert "address-over" in kit.list_codes(node.handle(build_report(node), 500 * MS))
    assert list_duplicates(node, 500 * MS) == []


def test_an_address_on_a_dead_peer_is_reported(kit: Any) -> None:
    """What was answered before its death does not count: after a power loss there would be a false alarm."""
    node = start_standby(kit)
    assert "address-left" not in kit.list_codes(node.handle(build_report(node, THEIRS), 400 * MS))  # the holder answers
    effects = kit.drive(node, 3 * SECOND)
    assert [effect for effect in effects if isinstance(effect, RepeatAddressProbes)] == [
        RepeatAddressProbes(frozenset({THEIRS}))
    ]
    assert list_duplicates(node, 3 * SECOND) == []
    assert "address-left" in kit.list_codes(node.handle(build_report(node, THEIRS), 3 * SECOND))
    assert list_duplicates(node, 3 * SECOND) == [("address-left", "n1", True)]
    assert "address-over" in kit.list_codes(node.handle(build_report(node), 4 * SECOND))


def test_a_peer_with_a_new_interface_is_not_foreign(kit: Any) -> None:
    node = start_standby(kit)
    node.handle(build_report(node, THEIRS), 400 * MS)
    node.handle(kit.build_event("n1", build_status(kit, node, ("sh", FOREIGN_MAC))), 401 * MS)
    assert list_duplicates(node, 401 * MS) == []
    node.handle(build_report(node, FOREIGN_MAC), 500 * MS)
    assert list_duplicates(node, 500 * MS) == []


def test_the_holder_tells_of_a_copy_on_its_peer(kit: Any) -> None:
    node = kit.start_alone()
    message = kit.build_status("active", ("sf", "1"), ("sv", "1.1"), ("sh", THEIRS), ("sa", get_vip(node)))
    effects = node.handle(kit.build_event("n2", message), 2100 * MS)
    assert "address-at-peer" in kit.list_codes(effects)
    assert list_duplicates(node, 2100 * MS) == [("address-at-peer", "n2", True)]


def test_an_address_that_a_peer_needs_for_itself_is_avoided_also_after_its_death(kit: Any) -> None:
    node = kit.start_node()
    ip = get_vip(node)
    message = kit.build_status("active", ("sf", "1"), ("sv", "1.1"), ("sh", THEIRS), ("sa", ip), ("so", ip))
    effects = node.handle(kit.build_event("n2", message), MS)
    assert [effect for effect in effects if isinstance(effect, ExcludeAddresses)] == [ExcludeAddresses(frozenset({ip}))]
    later = kit.drive(node, 5 * SECOND)
    assert not [effect for effect in later if isinstance(effect, ExcludeAddresses)]
    assert node._context.address_conflicts.get_peer_owned_addresses() == {ip}


@pytest.mark.parametrize("take", [False, True])
def test_a_foreign_host_keeps_an_address_that_it_had_first(kit: Any, take: bool) -> None:
    configuration = build_sample()
    settings = replace(configuration.settings, take_used_addresses=take)
    node = kit.start_node(replace(configuration, settings=settings))
    node.handle(build_report(node, FOREIGN_MAC), MS)
    kit.drive(node, 5 * SECOND)
    assert (node.get_group_state(VIP) is State.HELD) is take
    assert list_duplicates(node, 5 * SECOND) == [("address-stranger", FOREIGN_MAC, True)]
    if not take:  # free at last
        effects = node.handle(build_report(node), 5 * SECOND + MS)
        assert "address-over" in kit.list_codes(effects)
        assert TakeGroup(VIP) in effects


def test_the_operator_may_take_an_address_from_a_foreign_host(kit: Any) -> None:
    node = kit.start_node()
    node.handle(build_report(node, FOREIGN_MAC), MS)
    kit.drive(node, 5 * SECOND)
    assert TakeGroup(VIP) in node.handle(Command(Verb.TAKEOVER, "group", VIP, 1), 5 * SECOND + MS)


def test_probe_replies_do_not_delay_a_failover(kit: Any) -> None:
    """The dead peer's kernel may still answer, and a foreign host does not block a group that the cluster has held."""
    node = start_standby(kit)
    node.handle(build_report(node, THEIRS, FOREIGN_MAC), 400 * MS)
    assert list_duplicates(node, 400 * MS) == [("address-stranger", FOREIGN_MAC, True)]
    deadline = 301 * MS + 1000 * MS  # its dt
    kit.drive(node, deadline - MS)
    assert TakeGroup(VIP) in kit.drive(node, deadline + MS)


def test_no_host_is_foreign_before_the_peers_are_known(kit: Any) -> None:
    node = kit.start_node()
    node.handle(build_report(node, THEIRS), MS)
    assert list_duplicates(node, MS) == []  # n2 is awaited
    node.handle(kit.build_event("n2", kit.build_status("up")), 2 * MS)
    assert list_duplicates(node, 2 * MS) == []  # n2 has not sent its hardware addresses
    node.handle(kit.build_event("n2", kit.build_status("up", ("sf", "1"), ("sv", "1.2"), ("sh", THEIRS))), 3 * MS)
    assert list_duplicates(node, 3 * MS) == []


def test_a_foreign_host_is_detected_if_a_peer_sends_no_mac(kit: Any) -> None:
    """A C daemon: the host has asked the network for it."""
    node = kit.start_node()
    node.handle(kit.build_event("n2", kit.build_status("up")), MS)
    event = build_report(node, THEIRS, FOREIGN_MAC)
    node.handle(event, 2 * MS)
    assert list_duplicates(node, 2 * MS) == []
    node.handle(replace(event, peers=frozenset({("n2", THEIRS)})), 3 * MS)
    assert list_duplicates(node, 3 * MS) == [("address-stranger", FOREIGN_MAC, True)]
    node.handle(event, 4 * MS)  # known once, known for good: its machine may have the address after its death
    assert list_duplicates(node, 4 * MS) == [("address-stranger", FOREIGN_MAC, True)]


def test_a_returning_interface_clears_only_its_own_failure(kit: Any) -> None:
    node = kit.start_alone()
    now = 3 * SECOND
    for interface, back in (("eth0", True), ("", False)):
        node.handle(CarrierChanged("eth0", False), now)
        node.handle(GroupReport(VIP, Stage.ADDRESS_LOST, "gone", interface), now)
        node.handle(GroupReport(VIP, Stage.START_FAILED, "gone", interface), now)
        kit.drive(node, now + SECOND)
        assert node.get_group_state(VIP) is State.FAILED
        effects = node.handle(CarrierChanged("eth0", True), now + SECOND)
        assert (TakeGroup(VIP) in effects) is back
        if back:
            for stage in (Stage.ADDRESSES_UP, Stage.STARTED):
                node.handle(GroupReport(VIP, stage), now + SECOND)
        now += 2 * SECOND
    assert node.handle(Tick(), now) is not None
