# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A key is changed file by file, or is wrong in one file: nobody becomes deaf. In the end the new key alone counts."""

from __future__ import annotations

import random

import pytest

from daemon.config.model import Configuration, Key, KeyRing, Method, Settings
from daemon.protocol.events import Heard
from daemon.protocol.message import Message
from daemon.wire.endpoint import Station
from daemon.wire.envelope import Identity

NAMES = ("n1", "n2", "n3")
STATUS = Message.of(("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1"), ("sf", "1"), ("sv", "1.1"))
OLD = Key(1, Method.SHA1, b"the-secret-from-before")
NEW = Key(1, Method.SHA1, b"the-secret-from-now-on")  # under the same number, as most people do it
OTHER = Key(2, Method.SHA256, b"the-secret-from-now-on")


def configuration(*keys: Key) -> Configuration:
    return Configuration(Settings(nodes=NAMES, media=()), KeyRing(keys[0].id, keys), ())


class Cluster:
    def __init__(self, *keys: Key, native: bool = True) -> None:
        self.status = STATUS if native else STATUS.without(["sf"])
        self.stations = {
            name: Station(
                Identity(name, name.encode().ljust(16, b"-"), 100), configuration(*keys), random.Random(1).randint
            )
            for name in NAMES
        }
        for station in self.stations.values():
            for peer in NAMES:
                station.peer_status(peer, "active")

    def keepalive(self) -> bool:
        """Everybody speaks once. Is everybody heard by all?"""
        heard = 0
        for name, station in self.stations.items():
            (datagram,) = station.send(self.status, 0, 0x6B002F0D, "")
            for other, listener in self.stations.items():
                heard += other != name and isinstance(listener.receive(datagram, "eth0", 0).event, Heard)
        return heard == 6

    def troubles(self) -> list[str]:
        return [text for station in self.stations.values() for text in station.troubles(0)]


@pytest.mark.parametrize(
    "changed", [(NEW,), (OTHER,), (OTHER, OLD)], ids=["same number", "another number", "both listed"]
)
@pytest.mark.parametrize("seed", range(6))
def test_a_key_that_is_changed_file_by_file_is_used_when_all_have_it(changed: tuple[Key, ...], seed: int) -> None:
    rng = random.Random(seed)
    cluster = Cluster(OLD)
    assert cluster.keepalive()
    for name in rng.sample(NAMES, 3):
        cluster.stations[name].reconfigure(configuration(*changed))
        for _ in range(rng.randint(0, 3)):
            assert cluster.keepalive()
            done = all(station._keys._ring.keys == changed for station in cluster.stations.values())
            assert done or "authkeys has another key" in cluster.troubles()[0]
    assert all(cluster.keepalive() for _ in range(4))
    assert cluster.troubles() == []
    assert {station._keys.known() for station in cluster.stations.values()} == {changed}  # the former one is void


def test_a_key_that_is_wrong_in_one_file_is_told_on_all_nodes_and_waits() -> None:
    cluster = Cluster(OLD)
    cluster.keepalive()
    cluster.stations["n2"].reconfigure(configuration(NEW))
    assert all(cluster.keepalive() for _ in range(50))
    assert ["on n2 than here" in text for text in cluster.troubles()].count(True) == 2
    cluster.stations["n2"].reconfigure(configuration(OLD))
    assert all(cluster.keepalive() for _ in range(3))
    assert cluster.troubles() == []


def test_nobody_waits_for_the_dead_or_for_those_who_tell_nothing() -> None:
    cluster = Cluster(OLD)
    cluster.keepalive()
    for name in ("n2", "n3"):
        cluster.stations["n1"].peer_status(name, "dead")
    cluster.stations["n1"].reconfigure(configuration(NEW))
    assert cluster.stations["n1"]._keys.known() == (NEW,)
    classic = Cluster(OLD, native=False)
    classic.keepalive()
    classic.stations["n1"].reconfigure(configuration(NEW))
    assert classic.stations["n1"]._keys.known() == (NEW,)
