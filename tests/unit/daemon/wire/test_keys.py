# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes keep hearing each other while a key is changed file by file, or is wrong in one file."""

from __future__ import annotations

import random

import pytest
from module_utils.daemon.config.model import Configuration, Key, KeyRing, Method, Settings
from module_utils.daemon.protocol.events import MessageReceived
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.endpoint import Endpoint
from module_utils.daemon.wire.envelope import Identity

NAMES = ("n1", "n2", "n3")
STATUS = Message.of(("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1"), ("sf", "1"), ("sv", "1.1"))
OLD = Key(1, Method.SHA1, b"the-secret-from-before")
NEW = Key(1, Method.SHA1, b"the-secret-from-now-on")  # under the same number, as most people do it
OTHER = Key(2, Method.SHA256, b"the-secret-from-now-on")


def make_configuration(*keys: Key) -> Configuration:
    return Configuration(Settings(nodes=NAMES, media=()), KeyRing(keys[0].id, keys), ())


class Cluster:
    def __init__(self, *keys: Key, native: bool = True) -> None:
        self.status = STATUS if native else STATUS.without(["sf"])
        self.endpoints = {
            name: Endpoint(
                Identity(name, name.encode().ljust(16, b"-"), 100), make_configuration(*keys), random.Random(1).randint
            )
            for name in NAMES
        }
        for endpoint in self.endpoints.values():
            for peer in NAMES:
                endpoint.set_peer_status(peer, "active")

    def exchange_statuses(self) -> bool:
        """Send one status from each node. Return whether all others have accepted it."""
        accepted = 0
        for name, endpoint in self.endpoints.items():
            (datagram,) = endpoint.send(self.status, 0, 0x6B002F0D, "")
            for other, listener in self.endpoints.items():
                accepted += other != name and isinstance(listener.receive(datagram, "eth0", 0).event, MessageReceived)
        return accepted == 6

    def list_warnings(self) -> list[str]:
        return [text for endpoint in self.endpoints.values() for text in endpoint.list_warnings(0)]


@pytest.mark.parametrize(
    "changed", [(NEW,), (OTHER,), (OTHER, OLD)], ids=["same number", "another number", "both listed"]
)
@pytest.mark.parametrize("seed", range(6))
def test_a_key_that_is_changed_file_by_file_is_used_when_all_have_it(changed: tuple[Key, ...], seed: int) -> None:
    rng = random.Random(seed)
    cluster = Cluster(OLD)
    assert cluster.exchange_statuses()
    for name in rng.sample(NAMES, 3):
        cluster.endpoints[name].reconfigure(make_configuration(*changed))
        for _ in range(rng.randint(0, 3)):
            assert cluster.exchange_statuses()
            is_complete = all(endpoint._keys._ring.keys == changed for endpoint in cluster.endpoints.values())
            assert is_complete or "authkeys has another key" in cluster.list_warnings()[0]
    assert all(cluster.exchange_statuses() for _ in range(4))
    assert cluster.list_warnings() == []
    assert {endpoint._keys.list_accepted_keys() for endpoint in cluster.endpoints.values()} == {
        changed
    }  # the former one is void


def test_a_wrong_key_in_one_file_is_reported_and_not_used() -> None:
    cluster = Cluster(OLD)
    cluster.exchange_statuses()
    cluster.endpoints["n2"].reconfigure(make_configuration(NEW))
    assert all(cluster.exchange_statuses() for _ in range(50))
    assert ["on n2 than here" in text for text in cluster.list_warnings()].count(True) == 2
    cluster.endpoints["n2"].reconfigure(make_configuration(OLD))
    assert all(cluster.exchange_statuses() for _ in range(3))
    assert cluster.list_warnings() == []


def test_a_key_change_does_not_wait_for_dead_or_classic_peers() -> None:
    cluster = Cluster(OLD)
    cluster.exchange_statuses()
    for name in ("n2", "n3"):
        cluster.endpoints["n1"].set_peer_status(name, "dead")
    cluster.endpoints["n1"].reconfigure(make_configuration(NEW))
    assert cluster.endpoints["n1"]._keys.list_accepted_keys() == (NEW,)
    classic = Cluster(OLD, native=False)
    classic.exchange_statuses()
    classic.endpoints["n1"].reconfigure(make_configuration(NEW))
    assert classic.endpoints["n1"]._keys.list_accepted_keys() == (NEW,)
