# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who answers for an address: what counts as an answer, and for how long."""

from __future__ import annotations

import socket
from typing import Any

from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.host.loop import Loop
from module_utils.daemon.host.net.duplicates import DuplicateDetector, parse_advertisement, parse_arp_reply
from module_utils.daemon.host.net.frames import build_announcement, build_arp_probe, build_solicitation
from module_utils.daemon.host.net.rtnl import Device
from module_utils.daemon.protocol.clock import MS, SECOND

MAC = bytes([2, 0, 0, 0, 0, 9])
TEXT = "02:00:00:00:00:09"
OWN = "10.0.0.1"
PEER = "10.0.0.2"


def test_only_arp_replies_are_answers() -> None:
    request, reply = build_announcement("10.0.0.9", MAC)
    assert parse_arp_reply(reply) == ("10.0.0.9", TEXT)
    assert parse_arp_reply(request) is None
    assert parse_arp_reply(build_arp_probe("10.0.0.9", MAC)) is None
    assert len(build_arp_probe("10.0.0.9", MAC)) == 42


def test_only_solicited_advertisements_are_answers() -> None:
    target = socket.inet_pton(socket.AF_INET6, "fd00::9")
    for flags, answer in ((0x60, ("fd00::9", TEXT)), (0x20, None)):
        assert parse_advertisement(bytes([136, 0, 0, 0, flags, 0, 0, 0]) + target + b"\x02\x01" + MAC) == answer
    assert parse_advertisement(build_solicitation("fd00::9", MAC)) is None


@given(st.binary(max_size=80))
def test_no_bytes_from_the_network_raise(data: bytes) -> None:
    for read in (parse_arp_reply, parse_advertisement):
        read(data)
    parse_arp_reply(build_announcement("10.0.0.9", MAC)[1][:22] + data)
    parse_advertisement(b"\x88\0\0\0\x60" + data)


def test_an_arp_proxy_is_ignored_and_answers_expire(virtual: Any) -> None:
    changes: list[frozenset[tuple[str, str]]] = []
    watch = DuplicateDetector(virtual, lambda: changes.append(watch.answers))
    watch.prepare([("10.0.0.9", "eth0")], [(OWN, "eth0")], {"eth0": Device(2, "eth0", MAC, 1, True)})
    watch.send_probe = lambda ip, name: asked.append(ip)  # type: ignore[method-assign]
    asked: list[str] = []
    watch._answer_times = {
        (ip, mac, "eth0"): 0 for ip, mac in ((OWN, "proxy"), ("10.0.0.9", "proxy"), ("10.0.0.9", TEXT))
    }
    watch.start()
    assert asked == [OWN, "10.0.0.9"]
    assert changes == [{("10.0.0.9", TEXT)}]
    virtual.run_until(SECOND)
    assert changes[1:] == [frozenset()]
    virtual.run_until(10 * SECOND)
    assert len(asked) == 12 + 2  # six rounds, and two repetitions of the question that got no answer


class Network:
    """One other machine that answers for ``addresses``, unless the answer is among the next ``losses``."""

    def __init__(self, loop: Loop, count: int = 1) -> None:
        self.addresses = [f"10.0.1.{number}" for number in range(count)]
        self.losses = 0
        self.questions = 0
        self._loop = loop
        self.duplicates = DuplicateDetector(loop, lambda: None)
        self.duplicates.prepare([(ip, "eth0") for ip in self.addresses], [], {"eth0": Device(2, "eth0", MAC, 1, True)})
        self.duplicates.send_probe = self._answer_probe  # type: ignore[method-assign]
        self.duplicates.start()

    def _answer_probe(self, ip: str, name: str) -> None:
        self.questions += 1
        self.losses -= 1
        if ip in self.addresses and self.losses < 0:
            self._loop.call_at(self._loop.now() + MS, lambda: self.duplicates._record_answers([(ip, TEXT)], name))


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
    network.duplicates.probe_again({TEXT})
    virtual.run_until(9 * SECOND + 25 * MS)
    assert {ip for ip, _mac in network.duplicates.answers} == set(network.addresses)


def test_a_peer_is_known_by_its_answers_on_every_network(virtual: Any) -> None:
    """It may have several interfaces in one network. An answer on one of two networks is not enough."""
    watch = DuplicateDetector(virtual, lambda: None)
    devices = {name: Device(index, name, MAC, 1, True) for index, name in enumerate(("eth0", "eth1"), 2)}
    watch.prepare([("10.0.0.9", "eth0"), ("10.1.0.9", "eth1")], [], devices)
    asked: list[tuple[str, str]] = []
    watch.send_probe = lambda ip, name: asked.append((ip, name))  # type: ignore[method-assign]
    watch.record_peer_source("n2", PEER)
    watch.record_peer_source("n2", PEER)
    watch.record_peer_source("n2", "10.0.0.9")  # a group's address does not identify a peer: any holder answers
    assert sorted(asked) == [(PEER, "eth0"), (PEER, "eth1")]
    watch._answer_times = {(PEER, "a", "eth0"): 0, (PEER, "b", "eth0"): 0}
    watch._update_results()
    assert watch.peers == frozenset()
    watch._answer_times[PEER, "c", "eth1"] = 0
    watch._update_results()
    assert watch.peers == {("n2", "a"), ("n2", "b"), ("n2", "c")}
    assert watch.answers == frozenset()
