# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who answers for an address: what counts as an answer, and for how long."""

from __future__ import annotations

import socket
from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from daemon.host.loop import Loop
from daemon.host.net.duplicates import Duplicates, advertised, answered
from daemon.host.net.frames import arp_probe, frames, solicitation
from daemon.host.net.rtnl import Device
from daemon.protocol.clock import MS, SECOND

MAC = bytes([2, 0, 0, 0, 0, 9])
TEXT = "02:00:00:00:00:09"
OWN, PEER = "10.0.0.1", "10.0.0.2"


def test_only_arp_replies_are_answers() -> None:
    request, reply = frames("10.0.0.9", MAC)
    assert answered(reply) == ("10.0.0.9", TEXT)
    assert answered(request) is None
    assert answered(arp_probe("10.0.0.9", MAC)) is None
    assert len(arp_probe("10.0.0.9", MAC)) == 42


def test_only_solicited_advertisements_are_answers() -> None:
    target = socket.inet_pton(socket.AF_INET6, "fd00::9")
    for flags, answer in ((0x60, ("fd00::9", TEXT)), (0x20, None)):
        assert advertised(bytes([136, 0, 0, 0, flags, 0, 0, 0]) + target + b"\x02\x01" + MAC) == answer
    assert advertised(solicitation("fd00::9", MAC)) is None


@given(st.binary(max_size=80))
def test_no_bytes_from_the_network_raise(data: bytes) -> None:
    for read in (answered, advertised):
        read(data)
    answered(frames("10.0.0.9", MAC)[1][:22] + data)
    advertised(b"\x88\0\0\0\x60" + data)


def test_a_proxy_is_no_machine_and_answers_grow_old(virtual: Any) -> None:
    told: list[frozenset[tuple[str, str]]] = []
    watch = Duplicates(virtual, lambda: told.append(watch.answers))
    watch.prepare([("10.0.0.9", "eth0")], [(OWN, "eth0")], {"eth0": Device(2, "eth0", MAC, 1, True)})
    watch.ask = lambda ip, name: asked.append(ip)  # type: ignore[method-assign]
    asked: list[str] = []
    watch._heard = {(ip, mac, "eth0"): 0 for ip, mac in ((OWN, "proxy"), ("10.0.0.9", "proxy"), ("10.0.0.9", TEXT))}
    watch.start()
    assert asked == [OWN, "10.0.0.9"]
    assert told == [{("10.0.0.9", TEXT)}]
    virtual.run_until(SECOND)
    assert told[1:] == [frozenset()]
    virtual.run_until(10 * SECOND)
    assert len(asked) == 12 + 2  # six rounds, and two repetitions of the question that got no answer


class Network:
    """One other machine that answers for ``addresses``, unless the answer is among the next ``losses``."""

    def __init__(self, loop: Loop, count: int = 1) -> None:
        self.addresses = [f"10.0.1.{number}" for number in range(count)]
        self.losses, self.questions, self._loop = 0, 0, loop
        self.duplicates = Duplicates(loop, lambda: None)
        self.duplicates.prepare([(ip, "eth0") for ip in self.addresses], [], {"eth0": Device(2, "eth0", MAC, 1, True)})
        self.duplicates.ask = self._ask  # type: ignore[method-assign]
        self.duplicates.start()

    def _ask(self, ip: str, name: str) -> None:
        self.questions += 1
        self.losses -= 1
        if ip in self.addresses and self.losses < 0:
            self._loop.call_at(self._loop.now() + MS, lambda: self.duplicates._record([(ip, TEXT)], name))


def test_the_end_of_a_conflict_shows_within_a_second(virtual: Any) -> None:
    network = Network(virtual)
    network.duplicates.is_held = lambda _ip, _name: True
    virtual.run_until(2100 * MS)
    assert network.duplicates.answers
    network.addresses = []
    virtual.run_until(3000 * MS)
    assert not network.duplicates.answers


def test_two_lost_answers_change_nothing(virtual: Any) -> None:
    network = Network(virtual)
    virtual.run_until(SECOND)
    network.losses = 2
    for step in range(10, 90):
        virtual.run_until(step * 100 * MS)
        assert network.duplicates.answers
    assert network.questions == 5 + 2


def test_all_answers_of_a_machine_are_renewed_when_it_is_asked_again(virtual: Any) -> None:
    network = Network(virtual, 100)
    virtual.run_until(9 * SECOND)
    assert len(network.duplicates.answers) == 100
    del network.addresses[50]
    network.duplicates.ask_again({TEXT})
    virtual.run_until(9 * SECOND + 25 * MS)
    assert {ip for ip, _mac in network.duplicates.answers} == set(network.addresses)


def test_a_peer_is_known_by_its_answers_on_every_network(virtual: Any) -> None:
    """It may have several interfaces in one network. Who answers on one of two networks only may be anybody there."""
    watch = Duplicates(virtual, lambda: None)
    devices = {name: Device(index, name, MAC, 1, True) for index, name in enumerate(("eth0", "eth1"), 2)}
    watch.prepare([("10.0.0.9", "eth0"), ("10.1.0.9", "eth1")], [], devices)
    asked: list[tuple[str, str]] = []
    watch.ask = lambda ip, name: asked.append((ip, name))  # type: ignore[method-assign]
    watch.spoke("n2", PEER)
    watch.spoke("n2", PEER)
    watch.spoke("n2", "10.0.0.9")  # a group's address tells nothing: whoever has the group answers
    assert sorted(asked) == [(PEER, "eth0"), (PEER, "eth1")]
    watch._heard = {(PEER, "a", "eth0"): 0, (PEER, "b", "eth0"): 0}
    watch._judge()
    assert watch.peers == frozenset()
    watch._heard[PEER, "c", "eth1"] = 0
    watch._judge()
    assert watch.peers == {("n2", "a"), ("n2", "b"), ("n2", "c")}
    assert watch.answers == frozenset()
