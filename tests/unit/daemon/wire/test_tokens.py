# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kernel looks for tokens at a fixed place: whoever has the key knows the next ones, and nobody else does."""

from __future__ import annotations

import random
from dataclasses import replace

import pytest

from daemon.config.model import Configuration, Key, KeyRing, MessageFormat, Method, Settings
from daemon.protocol.clock import SECOND
from daemon.protocol.message import Message
from daemon.protocol.token import LENGTH, PLACE
from daemon.wire.endpoint import Station
from daemon.wire.envelope import Identity

OLD, NEW = Key(1, Method.SHA1, b"the-old-secret"), Key(2, Method.SHA256, b"the-new-secret")
SETTINGS = Settings(nodes=("n1", "n2"), media=())
STATUS = Message.of(("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1"), ("sf", "1"), ("sv", "1.1"))


def station(name: str, ring: KeyRing, settings: Settings = SETTINGS, generation: int = 100) -> Station:
    identity = Identity(name, name.encode().ljust(16, b"-"), generation)
    return Station(identity, Configuration(settings, ring, ()), random.Random(name).randint)


def say(speaker: Station, message: Message = STATUS) -> bytes:
    (datagram,) = speaker.send(message, 0, 0x6B002F0D, "0.1 0.2 0.3 1/99 5")
    return datagram


def at_its_place(datagram: bytes) -> bytes:
    return datagram[PLACE : PLACE + LENGTH]


@pytest.mark.parametrize("msgfmt", list(MessageFormat))
@pytest.mark.parametrize("active", [1, 2], ids=["same key", "while the key is changed"])
def test_the_next_tokens_of_a_peer_are_known(msgfmt: MessageFormat, active: int) -> None:
    one = station("n1", KeyRing(1, (OLD, NEW)))
    for generation in (100, 101):  # also after its restart
        two = station("n2", KeyRing(active, (OLD, NEW)), replace(SETTINGS, msgfmt=msgfmt), generation)
        for _number in range(100):
            one.receive(say(two), "eth0", 10 * generation * SECOND)
            coming = [at_its_place(say(two)) for _ in range(random.Random(1).randint(1, 9))]
            assert list(one.foretell("n2")[: len(coming)]) == coming


def test_nobody_else_knows_them() -> None:
    two = station("n2", KeyRing(1, (OLD,)))
    one = station("n1", KeyRing(1, (OLD,)))
    one.receive(say(two), "eth0", 0)
    other_key = replace(OLD, secret=b"another-secret")
    stranger = station("n2", KeyRing(1, (other_key,)))
    assert not {at_its_place(say(stranger)) for _ in range(200)} & set(one.foretell("n2"))


def test_peers_that_use_none_are_known_otherwise() -> None:
    ring = KeyRing(1, (OLD,))
    one, two = station("n1", ring), station("n2", ring)
    assert one.foretell("n2") == ()
    one.receive(say(two, STATUS.without(["sf"])), "eth0", 0)  # a C daemon, or the classic dialect
    assert one.foretell("n2") == ()
    one.receive(say(two), "eth0", 0)
    assert one.foretell("n2")
    compressed = replace(SETTINGS, traditional_compression=True, compression_threshold_kib=0)
    one.receive(say(station("n2", ring, compressed, 101)), "eth0", 10 * SECOND)
    assert one.foretell("n2") == ()
    assert one.foretell("n9") == ()
