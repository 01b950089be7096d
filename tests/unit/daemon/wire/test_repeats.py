# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A repeated status takes a shortcut on both ends. It is as safe as any other, and costs much less."""

from __future__ import annotations

import hmac
from dataclasses import replace
from random import Random

import pytest
from cost import count_instructions
from module_utils.daemon.config.model import Configuration, Key, KeyRing, MessageFormat, Method, Settings
from module_utils.daemon.protocol.clock import SECOND
from module_utils.daemon.protocol.events import LinkAlive, MessageReceived
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.digest import PreparedHmac
from module_utils.daemon.wire.endpoint import Endpoint
from module_utils.daemon.wire.envelope import Identity

from simulator.samples import build_sample
from simulator.world import World

CONFIGURATION = Configuration(Settings(nodes=("n1", "n2"), media=()), KeyRing(1, (Key(1, Method.SHA256, b"k"),)), ())
STATUS = Message.of(("t", "status"), ("st", "active"), ("sf", "1"), ("sv", "a.1"), ("se", "n1:a.1,n2:a.1"))


def make_endpoint(name: str, configuration: Configuration = CONFIGURATION, generation: int = 0) -> Endpoint:
    return Endpoint(Identity(name, name.encode() * 8, generation), configuration, lambda low, _high: low)


def send(endpoint: Endpoint) -> bytes:
    return endpoint.send(STATUS, 0, 1000, "0.1")[0]


@pytest.fixture
def pair() -> tuple[Endpoint, Endpoint]:
    """A sender, and a receiver that takes the shortcut."""
    sender = make_endpoint("n1", generation=7)
    receiver = make_endpoint("n2")
    send(receiver)
    events = [receiver.receive(send(sender), "eth0", 0).event for _beat in range(4)]
    assert events[2] is events[3]
    return sender, receiver


@pytest.mark.parametrize("algorithm", ["md5", "sha1", "sha256"])
def test_the_prepared_hmac_is_the_standard_one(algorithm: str) -> None:
    for secret in (b"k" * length for length in (0, 1, 63, 64, 65, 200)):
        assert PreparedHmac(secret, algorithm).compute(b"data") == hmac.digest(secret, b"data", algorithm)


@pytest.mark.parametrize("method", list(Method))
@pytest.mark.parametrize("msgfmt", list(MessageFormat))
def test_a_repeat_has_the_bytes_of_a_new_message(method: Method, msgfmt: MessageFormat) -> None:
    configuration = Configuration(
        replace(CONFIGURATION.settings, msgfmt=msgfmt), KeyRing(12, (Key(12, method, b"k"),)), ()
    )
    repeating = make_endpoint("n1", configuration)
    plain = make_endpoint("n1", configuration)
    for beat in range(270):
        moment = 0, 1 + beat // 7, "1" * (beat % 3)
        assert repeating.send(STATUS, *moment) == plain.send(Message(STATUS.fields), *moment)


def test_no_byte_can_be_changed_added_or_left_out(pair: tuple[Endpoint, Endpoint]) -> None:
    sender, receiver = pair
    datagram = send(sender)
    for place, byte in enumerate(datagram):
        for middle in (b"", bytes([byte ^ 1]), bytes([byte, 0x30])):
            assert receiver.receive(datagram[:place] + middle + datagram[place + 1 :], "eth0", 0).event is None
    assert isinstance(receiver.receive(datagram, "eth0", 0).event, MessageReceived)


def test_a_recording_does_not_keep_a_peer_alive(pair: tuple[Endpoint, Endpoint]) -> None:
    sender, receiver = pair
    datagrams = [send(sender) for _beat in range(3)]
    events = [receiver.receive(datagram, "eth0", 0).event for datagram in (*datagrams, *reversed(datagrams))]
    assert [type(event) for event in events] == [MessageReceived] * 3 + [LinkAlive] * 3


def test_another_generation_with_the_next_number_is_refused(pair: tuple[Endpoint, Endpoint]) -> None:
    sender, receiver = pair
    former = make_endpoint("n1", generation=6)
    former._outbox.highest = sender._outbox.highest
    assert receiver.receive(send(former), "eth0", 0).event is None


def test_a_removed_key_is_refused(pair: tuple[Endpoint, Endpoint]) -> None:
    sender, receiver = pair
    receiver.set_peer_status("n1", "dead")
    receiver.reconfigure(replace(CONFIGURATION, keyring=KeyRing(1, (Key(1, Method.SHA256, b"new"),))))
    assert receiver.receive(send(sender), "eth0", 0).rejected


def test_a_lost_repeat_is_sent_again(pair: tuple[Endpoint, Endpoint]) -> None:
    sender, receiver = pair
    sender.receive(send(receiver), "eth0", 0)
    receiver.set_peer_status("n1", "active")
    lost = send(sender)
    receiver.receive(send(sender), "eth0", 0)
    (request,) = receiver.build_due_requests(SECOND, 1000)
    assert sender.receive(request, "eth0", SECOND).datagrams == (lost,)


def test_one_repeat_in_a_hundred_is_acknowledged(pair: tuple[Endpoint, Endpoint]) -> None:
    sender, receiver = pair
    assert sum(len(receiver.receive(send(sender), "eth0", 0).datagrams) for _beat in range(300)) == 3


@pytest.mark.parametrize(("nodes", "limit"), [(2, 2600), (8, 11600)])
def test_the_cost_of_a_heartbeat_has_not_grown(nodes: int, limit: int) -> None:
    """Python instructions for one node to send a heartbeat, and to get one from each peer; with the simulator's own."""
    world = World(build_sample(nodes, keepalive_ms=100), Random(1), wire=True)
    for name in world.machines:
        world.boot(name)
    world.run_until(5 * SECOND)
    assert count_instructions(lambda: world.run_until(7 * SECOND)) / 20 / nodes < limit
