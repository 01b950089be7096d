# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A recording never counts as its speaker; a living peer always does in the end, whatever its clock says."""

from __future__ import annotations

import random
from dataclasses import replace

import pytest

from daemon.config.model import Configuration, Key, KeyRing, Method, Settings
from daemon.protocol.events import Heard
from daemon.protocol.message import Message
from daemon.wire.endpoint import Reception, Station
from daemon.wire.envelope import Identity

SECOND = 1_000_000_000
CONFIGURATION = Configuration(Settings(nodes=("n1", "n2"), media=()), KeyRing(1, (Key(1, Method.SHA1, b"secret"),)), ())
KEEPALIVE = CONFIGURATION.settings.keepalive_ms * 1_000_000
PATIENCE = CONFIGURATION.settings.deadtime_ms // CONFIGURATION.settings.keepalive_ms + 21  # keepalives
NOW_S = 1_800_000_000


class Life:
    """One run of a daemon, as far as the wire sees it: it sends statuses, and says in them whom it hears."""

    def __init__(self, name: str, rng: random.Random, generation: int, *, late_s: int = 0, native: bool = True) -> None:
        self.name, self.other = name, "n2" if name == "n1" else "n1"
        self.late_s, self.native = late_s, native
        self.station = Station(Identity(name, rng.randbytes(16), generation), CONFIGURATION, rng.randint)
        self.station.peer_status(self.other, "active")
        self.run = f"{rng.getrandbits(60):x}"
        self.heard = ""
        self.answers: list[bytes] = []
        self.recording: list[bytes] = []

    def speak(self, now: int) -> list[bytes]:
        """The status of this keepalive, and what had to be answered."""
        fields = [("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1")]
        if self.native:
            fields += [("sf", "1"), ("sv", f"{self.run}.1")] + [("se", f"{self.other}:{self.heard}")] * bool(self.heard)
        said = [*self.answers, *self.station.send(Message.of(*fields), now, NOW_S + now // SECOND - self.late_s, "")]
        self.answers = []
        self.recording += said
        return said

    def hear(self, datagram: bytes, now: int) -> Reception:
        reception = self.station.receive(datagram, "eth0", now)
        self.answers += reception.datagrams
        if isinstance(reception.event, Heard):
            self.heard = reception.event.message.get("sv")
        return reception


def news(reception: Reception) -> bool:
    """Was anything believed, beyond that a link carries packets?"""
    return isinstance(reception.event, Heard)


def talk(one: Life, two: Life, now: int, keepalives: int, deaf: bool = False) -> tuple[int, bool]:
    """Both speak in turn; ``deaf``: ``two`` hears nothing. Returns the time, and whether ``one`` believed the last."""
    believed = False
    for _ in range(keepalives):
        now += KEEPALIVE
        for datagram in one.speak(now):
            if not deaf:
                two.hear(datagram, now)
        believed = [news(one.hear(datagram, now)) for datagram in two.speak(now)][-1]
    return now, believed


@pytest.mark.parametrize("native", [True, False], ids=["ours", "C daemon"])
@pytest.mark.parametrize("seed", range(20))
def test_each_new_installation_is_taken_in_and_none_of_the_former_ones_comes_back(seed: int, native: bool) -> None:
    """Lives of one peer with clocks that are right, behind or ahead, and everything ever said is played again."""
    rng = random.Random(seed)
    one, now = Life("n1", rng, 100), 0
    former: list[bytes] = []
    generations = rng.sample(range(1, 1000), 6)
    for generation in generations:
        two = Life("n2", rng, generation, late_s=rng.choice((0, 0, 400 * 86400, -3600)), native=native)
        for _ in range(30):
            now, believed = talk(one, two, now, 1)
            for datagram in rng.sample(former, min(len(former), 5)):
                assert not news(one.hear(datagram, now)), f"generation {generation} of {generations}"
        assert believed, f"generation {generation} of {generations}"
        former += two.recording


@pytest.mark.parametrize("native", [True, False], ids=["ours", "C daemon"])
@pytest.mark.parametrize("seed", range(20))
def test_a_node_that_has_just_started_does_not_believe_a_recording_for_long(seed: int, native: bool) -> None:
    rng = random.Random(seed)
    before, two, now = Life("n1", rng, 100), Life("n2", rng, 100, native=native), 0
    now, _ = talk(before, two, now, rng.randint(1, 60))
    if rng.random() < 0.5:  # n2 goes on alone, and says that it hears nobody
        two.heard = ""
        two.recording.clear()
    now, _ = talk(before, two, now, 150, deaf=True)
    now += rng.randint(11, 100_000) * SECOND
    one = Life("n1", rng, 101)
    believed = 0
    for datagram in two.recording:
        now += KEEPALIVE // rng.choice((1, 2))
        one.speak(now)
        believed = believed + 1 if one.hear(datagram, now).event else 0
    assert believed == 0
    assert one.station.counters()["unanswered"] > 10
    assert talk(one, Life("n2", rng, 101), now, 1)[1]  # the real one is believed at once


def test_a_peer_that_cannot_hear_us_is_alive_all_the_same_and_that_is_said() -> None:
    rng = random.Random(1)
    one, two = Life("n1", rng, 100), Life("n2", rng, 100)
    now, believed = talk(one, two, 0, 3 * PATIENCE, deaf=True)
    assert believed
    assert "does not hear this node" in one.station.troubles(now)[0]
    now, _ = talk(one, two, now, 1)
    now, _ = talk(one, two, now, 1)
    assert one.station.troubles(now) == []


def test_a_peer_that_is_no_longer_configured_is_nobody_to_report_about() -> None:
    """Its daemon was stopped, and the others have read the new files since: what they knew of it is void."""
    rng = random.Random(1)
    one = Life("n1", rng, 100)
    now, _ = talk(one, Life("n2", rng, 100), 0, 30)
    now += 3600 * SECOND
    assert len(one.station.troubles(now)) == 1
    alone = replace(CONFIGURATION, settings=replace(CONFIGURATION.settings, nodes=("n1",)))
    one.station.reconfigure(alone)
    assert one.station.troubles(now) == []
    one.station.reconfigure(CONFIGURATION)
    assert one.station.troubles(now) == []


@pytest.mark.parametrize("late_s", [0, 3600, -3600])
def test_a_classic_peer_shows_by_its_acknowledgements_that_it_lives(late_s: int) -> None:
    rng = random.Random(1)
    one, two = Life("n1", rng, 100), Life("n2", rng, 100, late_s=late_s, native=False)
    now, believed = talk(one, two, 0, 3 * PATIENCE)
    assert believed
    assert one.station.troubles(now) == []
    recording, again = two.recording, Life("n1", rng, 101)
    later = now + 3600 * SECOND
    again.speak(later)
    for _ in range(50):  # this node has said more by now than what the recording acknowledges
        again.speak(later)
    for datagram in recording:
        later += KEEPALIVE
        again.speak(later)
        last = again.hear(datagram, later)
    assert last.event is None


@pytest.mark.parametrize("generation", [99, 100, 101], ids=["older clone", "same start", "newer clone"])
def test_a_second_machine_with_the_name_of_a_peer_is_not_followed_while_the_first_speaks(generation: int) -> None:
    """A clone, or the same names in another cluster with the same key. To take it for a restart frees the groups."""
    rng = random.Random(generation)
    one, two, clone = Life("n1", rng, 100), Life("n2", rng, 100), Life("n2", rng, generation)
    now, _ = talk(one, two, 0, 20)
    refused = ""
    for _ in range(3 * PATIENCE):
        now += KEEPALIVE
        for datagram in one.speak(now):
            two.hear(datagram, now)
            clone.hear(datagram, now)
        assert news([one.hear(datagram, now) for datagram in two.speak(now)][-1])
        for datagram in clone.speak(now):
            reception = one.hear(datagram, now)
            assert not news(reception)
            refused = reception.rejected.text if reception.rejected else refused
    assert "another machine is called n2, too" in refused
    one.station.peer_status("n2", "dead")  # the first is silent for its dead time: the other one is n2 from now on
    now += PATIENCE * KEEPALIVE
    assert talk(one, clone, now, 40)[1]


def test_a_peer_that_crashes_and_starts_at_once_is_believed_after_a_pause() -> None:
    rng = random.Random(1)
    one, two = Life("n1", rng, 100), Life("n2", rng, 100)
    now, _ = talk(one, two, 0, 20)
    again = Life("n2", rng, 101)
    now, believed = talk(one, again, now, 1)
    assert not believed
    assert talk(one, again, now, 3)[1]


def test_a_clone_of_this_node_with_its_saved_state_is_told() -> None:
    rng = random.Random(1)
    one = Life("n1", rng, 100)
    clone = Station(Identity("n1", one.station.identity.uuid, 101), CONFIGURATION, rng.randint)
    said = clone.send(Message.of(("t", "status"), ("st", "up")), 0, NOW_S, "")[0]
    rejected = one.hear(said, 0).rejected
    assert rejected is not None
    assert "another machine is called n1, too" in rejected.text
