# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from typing import Any

import pytest
from module_utils.daemon.host.net.announce import BURST, SCHEDULE_NS, Announcer
from module_utils.daemon.host.net.rtnl import Device
from module_utils.daemon.protocol.clock import MS, SECOND

ETH0 = Device(2, "eth0", b"\2" * 6, 1, True)


class Wire:
    """Stands for packet sockets: records what is sent, and when."""

    def __init__(self, loop: Any) -> None:
        self.loop = loop
        self.opened = []
        self.sent = []
        self.broken = False

    def open(self, device: str) -> Any:
        self.opened.append(device)
        return self

    def send(self, frame: bytes) -> None:
        if self.broken:
            raise OSError(100, "Network is down")
        self.sent.append((self.loop.now(), frame))

    def close(self) -> None:
        pass

    def times(self) -> list[int]:
        return sorted({moment for moment, _frame in self.sent})


@pytest.fixture
def wire(virtual: Any) -> Wire:
    return Wire(virtual)


def create_announcer(virtual: Any, wire: Wire, vips: int = 1) -> tuple[Announcer, list[str]]:
    errors: list[str] = []
    announcer = Announcer(virtual, lambda device, text: errors.append(f"{device}: {text}"), opener=wire.open)
    announcer.prepare({"g": [(f"10.0.{n // 250}.{n % 250 + 1}", "eth0") for n in range(vips)]}, {"eth0": ETH0})
    return announcer, errors


def test_the_first_announcement_is_sent_before_announce_returns(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire)
    assert wire.opened == ["eth0"]  # at start, not in the hot path
    announcer.announce("g")
    assert [moment for moment, _frame in wire.sent] == [0, 0]


def test_announcements_are_repeated_quickly_and_then_every_minute(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire)
    announcer.announce("g")
    virtual.run_until(122 * SECOND)
    assert wire.times() == [0, *SCHEDULE_NS, 61 * SECOND, 121 * SECOND]


def test_silence_ends_the_announcements(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire)
    announcer.announce("g")
    virtual.run_until(2 * MS)
    announcer.silence("g")
    virtual.run_until(90 * SECOND)
    assert max(wire.times()) <= 2 * MS


def test_repetitions_that_a_frozen_process_missed_are_not_made_up_for(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire)
    announcer.announce("g")
    virtual.time = 200 * SECOND  # asleep
    virtual.run_until(200 * SECOND + 1)
    assert wire.times() == [0, 200 * SECOND]


def test_large_sets_are_paced(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire, vips=200)
    announcer.announce("g")
    assert len(wire.sent) == BURST
    virtual.run_until(1 * MS - 1)
    assert len(wire.sent) == BURST
    virtual.run_until(900 * MS)
    per_moment = [sum(1 for moment, _ in wire.sent if moment == t) for t in wire.times()]
    assert max(per_moment) <= BURST
    assert {frame for _moment, frame in wire.sent[:400]} == {f for _m, f in wire.sent}  # every VIP in the first round


def test_queued_frames_of_a_silenced_group_are_dropped(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire, vips=BURST)
    announcer.announce("g")
    announcer.silence("g")
    virtual.run_until(SECOND)
    assert wire.times() == [0]
    wire.sent.clear()
    announcer.announce("g")  # and it comes back: all of it is announced, at the same pace
    assert len(wire.sent) == BURST
    virtual.run_until(SECOND + 2 * MS)
    assert len({frame for _moment, frame in wire.sent}) == 2 * BURST


def test_a_failing_device_is_reported_and_costs_nothing_else(virtual: Any, wire: Wire) -> None:
    announcer, errors = create_announcer(virtual, wire)
    wire.broken = True
    announcer.announce("g")
    assert errors == ["eth0: [Errno 100] Network is down"] * 2
    assert announcer.failed == 2


def test_another_hardware_address_is_announced_at_once(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire)
    announcer.announce("g")
    virtual.run_until(2 * SECOND)
    before = len(wire.sent)
    announcer.on_device_change(Device(9, "eth0", b"\3" * 6, 1, True), False)
    assert wire.opened == ["eth0", "eth0"]
    assert len(wire.sent) == before + 2
    assert b"\3" * 6 in wire.sent[-1][1]


@pytest.mark.parametrize("gone", [True, False])
def test_after_a_lost_carrier_nothing_is_announced_until_it_is_asked_for(virtual: Any, wire: Wire, gone: bool) -> None:
    """Another node may have the address by now."""
    announcer, errors = create_announcer(virtual, wire)
    announcer.announce("g")
    virtual.run_until(2 * SECOND)
    before = len(wire.sent)
    announcer.on_device_change(Device(2, "eth0", b"\2" * 6, 1, False), gone)
    announcer.announce("g")  # a start without carrier does not count
    announcer.on_device_change(ETH0, False)
    virtual.run_until(200 * SECOND)
    assert len(wire.sent) == before
    announcer.announce("g")
    assert len(wire.sent) == before + 2
    assert errors == []


def test_devices_that_are_not_ethernet_are_left_alone(virtual: Any, wire: Wire) -> None:
    announcer = Announcer(virtual, lambda device, text: None, opener=wire.open)
    announcer.prepare({"g": [("10.0.0.1", "tun0")]}, {"tun0": Device(5, "tun0", b"", 65534, True)})
    announcer.announce("g")
    assert wire.sent == []


def test_a_large_set_is_announced_when_each_address_was(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire, vips=1000)
    announcer.announce("g")
    while not announcer.is_announced("g"):
        virtual.run_until(virtual.now() + MS)
    assert len({frame for _moment, frame in wire.sent}) == 2 * 1000


def test_every_address_is_announced_in_one_form_before_the_first_is_in_the_other(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire, vips=200)
    announcer.announce("g")
    virtual.run_until(10 * MS)
    operations = [frame[20:22] for _moment, frame in wire.sent]  # of ARP: 1 request, 2 reply
    assert operations[:400] == [b"\0\1"] * 200 + [b"\0\2"] * 200


def test_many_groups_share_the_pace(virtual: Any, wire: Wire) -> None:
    """Each waits for those before it, and a group that is silenced meanwhile costs the others nothing."""
    announcer = Announcer(virtual, lambda device, text: None, opener=wire.open)
    places = {str(n): [(f"10.0.{n}.{m + 1}", "eth0") for m in range(100)] for n in range(5)}
    announcer.prepare(places, {"eth0": ETH0})
    for key in places:
        announcer.announce(key)
    announcer.silence("1")
    virtual.run_until(900_000)
    assert len(wire.sent) == BURST
    virtual.run_until(29 * MS)
    assert max(sum(1 for moment, _ in wire.sent if moment == at) for at in wire.times()) <= BURST
    assert {frame[30] for _moment, frame in wire.sent} == {0, 2, 3, 4}
    assert all(announcer.is_announced(key) for key in places)


def test_a_group_that_has_grown_is_repeated_as_before(virtual: Any, wire: Wire) -> None:
    announcer, _errors = create_announcer(virtual, wire, vips=1)
    announcer.announce("g")
    announcer.prepare({"g": [("10.0.0.1", "eth0"), ("10.0.0.2", "eth0")]}, {"eth0": ETH0})
    assert announcer.is_announced("g")
    virtual.run_until(SCHEDULE_NS[0])
    assert len(wire.sent) == 2 + 4
