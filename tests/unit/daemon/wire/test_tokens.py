# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kernel looks for tokens at a fixed offset. Only a node with the key can predict them."""

from __future__ import annotations

import random
from dataclasses import replace

import pytest
from module_utils.daemon.config.model import Configuration, Key, KeyRing, MessageFormat, Method, Settings
from module_utils.daemon.protocol.clock import SECOND
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.protocol.token import LENGTH, OFFSET
from module_utils.daemon.wire.endpoint import Endpoint
from module_utils.daemon.wire.envelope import Identity

OLD = Key(1, Method.SHA1, b"the-old-secret")
NEW = Key(2, Method.SHA256, b"the-new-secret")
SETTINGS = Settings(nodes=("n1", "n2"), media=())
STATUS = Message.of(("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1"), ("sf", "1"), ("sv", "1.1"))


def make_endpoint(name: str, ring: KeyRing, settings: Settings = SETTINGS, generation: int = 100) -> Endpoint:
    identity = Identity(name, name.encode().ljust(16, b"-"), generation)
    return Endpoint(identity, Configuration(settings, ring, ()), random.Random(name).randint)


def send(sender: Endpoint, message: Message = STATUS) -> bytes:
    (datagram,) = sender.send(message, 0, 0x6B002F0D, "0.1 0.2 0.3 1/99 5")
    return datagram


def extract_token(datagram: bytes) -> bytes:
    return datagram[OFFSET : OFFSET + LENGTH]


@pytest.mark.parametrize("msgfmt", list(MessageFormat))
@pytest.mark.parametrize("active", [1, 2], ids=["same key", "while the key is changed"])
def test_the_next_tokens_of_a_peer_are_known(msgfmt: MessageFormat, active: int) -> None:
    n1 = make_endpoint("n1", KeyRing(1, (OLD, NEW)))
    for generation in (100, 101):  # also after its restart
        n2 = make_endpoint("n2", KeyRing(active, (OLD, NEW)), replace(SETTINGS, msgfmt=msgfmt), generation)
        for _number in range(100):
            n1.receive(send(n2), "eth0", 10 * generation * SECOND)
            next_tokens = [extract_token(send(n2)) for _ in range(random.Random(1).randint(1, 9))]
            assert list(n1.predict_tokens("n2", 32)[: len(next_tokens)]) == next_tokens


def test_another_key_gives_other_tokens() -> None:
    n2 = make_endpoint("n2", KeyRing(1, (OLD,)))
    n1 = make_endpoint("n1", KeyRing(1, (OLD,)))
    n1.receive(send(n2), "eth0", 0)
    other_key = replace(OLD, secret=b"another-secret")
    foreign_host = make_endpoint("n2", KeyRing(1, (other_key,)))
    assert not {extract_token(send(foreign_host)) for _ in range(200)} & set(n1.predict_tokens("n2", 32))


def test_no_tokens_are_predicted_for_peers_that_send_none() -> None:
    ring = KeyRing(1, (OLD,))
    n1 = make_endpoint("n1", ring)
    n2 = make_endpoint("n2", ring)
    assert n1.predict_tokens("n2", 32) == ()
    n1.receive(send(n2, STATUS.without(["sf"])), "eth0", 0)  # a C daemon, or the classic dialect
    assert n1.predict_tokens("n2", 32) == ()
    n1.receive(send(n2), "eth0", 0)
    assert n1.predict_tokens("n2", 32)
    compressed = replace(SETTINGS, traditional_compression=True, compression_threshold_kib=0)
    n1.receive(send(make_endpoint("n2", ring, compressed, 101)), "eth0", 10 * SECOND)
    assert n1.predict_tokens("n2", 32) == ()
    assert n1.predict_tokens("n9", 32) == ()
