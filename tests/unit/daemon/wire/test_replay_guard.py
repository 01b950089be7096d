# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A replay is never accepted as a peer. A running peer is always accepted in the end, whatever its clock shows."""

from __future__ import annotations

import random
from dataclasses import replace

import pytest
from module_utils.daemon.config.model import Configuration, Key, KeyRing, Method, Settings
from module_utils.daemon.protocol.events import MessageReceived
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.endpoint import Endpoint, ReceiveResult
from module_utils.daemon.wire.envelope import Identity

SECOND = 1_000_000_000
CONFIGURATION = Configuration(Settings(nodes=("n1", "n2"), media=()), KeyRing(1, (Key(1, Method.SHA1, b"secret"),)), ())
KEEPALIVE = CONFIGURATION.settings.keepalive_ms * 1_000_000
TIMEOUT_KEEPALIVES = CONFIGURATION.settings.deadtime_ms // CONFIGURATION.settings.keepalive_ms + 21  # keepalives
NOW_S = 1_800_000_000

SEEDS = [*range(4), *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(4, 20))]


class Incarnation:
    """One run of a daemon. It sends statuses, which list the peers that it hears."""

    def __init__(self, name: str, rng: random.Random, generation: int, *, late_s: int = 0, native: bool = True) -> None:
        self.name = name
        self.other = "n2" if name == "n1" else "n1"
        self.late_s = late_s
        self.native = native
        self.endpoint = Endpoint(Identity(name, rng.randbytes(16), generation), CONFIGURATION, rng.randint)
        self.endpoint.set_peer_status(self.other, "active")
        self.run = f"{rng.getrandbits(60):x}"
        self.version = 1
        self.peer_version = ""
        self.answers: list[bytes] = []
        self.recording: list[bytes] = []

    def send(self, now: int) -> list[bytes]:
        """Return the pending replies and a new status."""
        fields = [("t", "status"), ("st", "active"), ("dt", "7d0"), ("protocol", "1")]
        if self.native:
            fields += [("sf", "1"), ("sv", f"{self.run}.{self.version}")]
            if self.peer_version:
                fields.append(("se", f"{self.other}:{self.peer_version}"))
        datagrams = [
            *self.answers,
            *self.endpoint.send(Message.of(*fields), now, NOW_S + now // SECOND - self.late_s, ""),
        ]
        self.answers = []
        self.recording += datagrams
        return datagrams

    def receive(self, datagram: bytes, now: int) -> ReceiveResult:
        result = self.endpoint.receive(datagram, "eth0", now)
        self.answers += result.datagrams
        if isinstance(result.event, MessageReceived):
            self.peer_version = result.event.message.get("sv")
        return result


def is_accepted(result: ReceiveResult) -> bool:
    """Return whether a message was accepted. A mere sign that the link works does not count."""
    return isinstance(result.event, MessageReceived)


def exchange_statuses(
    n1: Incarnation, n2: Incarnation, now: int, keepalives: int, cannot_hear_us: bool = False
) -> tuple[int, bool]:
    """Exchange statuses.

    Return the time, and whether ``n1`` accepted the last one. With ``cannot_hear_us``, ``n2`` receives nothing.
    """
    accepted = False
    for _ in range(keepalives):
        now += KEEPALIVE
        for datagram in n1.send(now):
            if not cannot_hear_us:
                n2.receive(datagram, now)
        accepted = [is_accepted(n1.receive(datagram, now)) for datagram in n2.send(now)][-1]
    return now, accepted


@pytest.mark.parametrize("native", [True, False], ids=["ours", "C daemon"])
@pytest.mark.parametrize("seed", SEEDS)
def test_each_new_installation_is_taken_in_and_none_of_the_former_ones_comes_back(seed: int, native: bool) -> None:
    """Runs of one peer with clocks that are right, behind or ahead, and everything ever sent is replayed."""
    rng = random.Random(seed)
    n1 = Incarnation("n1", rng, 100)
    now = 0
    former: list[bytes] = []
    generations = rng.sample(range(1, 1000), 6)
    for generation in generations:
        n2 = Incarnation("n2", rng, generation, late_s=rng.choice((0, 0, 400 * 86400, -3600)), native=native)
        for _ in range(30):
            now, accepted = exchange_statuses(n1, n2, now, 1)
            for datagram in rng.sample(former, min(len(former), 5)):
                assert not is_accepted(n1.receive(datagram, now)), f"generation {generation} of {generations}"
        assert accepted, f"generation {generation} of {generations}"
        former += n2.recording


@pytest.mark.parametrize("native", [True, False], ids=["ours", "C daemon"])
@pytest.mark.parametrize("seed", SEEDS)
def test_a_node_that_has_just_started_does_not_believe_a_recording_for_long(seed: int, native: bool) -> None:
    rng = random.Random(seed)
    before = Incarnation("n1", rng, 100)
    n2 = Incarnation("n2", rng, 100, native=native)
    now = 0
    now, _ = exchange_statuses(before, n2, now, rng.randint(1, 60))
    if rng.random() < 0.5:  # n2 goes on alone, and reports that it hears no peer
        n2.peer_version = ""
        n2.recording.clear()
    now, _ = exchange_statuses(before, n2, now, 150, cannot_hear_us=True)
    now += rng.randint(11, 100_000) * SECOND
    n1 = Incarnation("n1", rng, 101)
    accepted = 0
    for datagram in n2.recording:
        now += KEEPALIVE // rng.choice((1, 2))
        n1.send(now)
        accepted = accepted + 1 if n1.receive(datagram, now).event else 0
    assert accepted == 0
    assert n1.endpoint.counters()["unanswered"] > 10
    assert exchange_statuses(n1, Incarnation("n2", rng, 101), now, 1)[1]  # the real one is accepted at once


def test_a_peer_that_cannot_hear_us_is_alive_and_causes_a_warning() -> None:
    rng = random.Random(1)
    n1 = Incarnation("n1", rng, 100)
    n2 = Incarnation("n2", rng, 100)
    now, accepted = exchange_statuses(n1, n2, 0, 3 * TIMEOUT_KEEPALIVES, cannot_hear_us=True)
    assert accepted
    assert "does not hear this node" in n1.endpoint.list_warnings(now)[0]
    now, _ = exchange_statuses(n1, n2, now, 1)
    now, _ = exchange_statuses(n1, n2, now, 1)
    assert n1.endpoint.list_warnings(now) == []


def test_a_removed_peer_causes_no_warning() -> None:
    """Its daemon was stopped, and the others have read the new files since: what they knew of it is void."""
    rng = random.Random(1)
    n1 = Incarnation("n1", rng, 100)
    now, _ = exchange_statuses(n1, Incarnation("n2", rng, 100), 0, 30)
    now += 3600 * SECOND
    assert len(n1.endpoint.list_warnings(now)) == 1
    alone = replace(CONFIGURATION, settings=replace(CONFIGURATION.settings, nodes=("n1",)))
    n1.endpoint.reconfigure(alone)
    assert n1.endpoint.list_warnings(now) == []
    n1.endpoint.reconfigure(CONFIGURATION)
    assert n1.endpoint.list_warnings(now) == []


@pytest.mark.parametrize("late_s", [0, 3600, -3600])
def test_a_classic_peer_shows_by_its_acknowledgements_that_it_lives(late_s: int) -> None:
    rng = random.Random(1)
    n1 = Incarnation("n1", rng, 100)
    n2 = Incarnation("n2", rng, 100, late_s=late_s, native=False)
    now, accepted = exchange_statuses(n1, n2, 0, 3 * TIMEOUT_KEEPALIVES)
    assert accepted
    assert n1.endpoint.list_warnings(now) == []
    recording = n2.recording
    restarted = Incarnation("n1", rng, 101)
    later = now + 3600 * SECOND
    restarted.send(later)
    for _ in range(50):  # this node has sent more by now than what the recording acknowledges
        restarted.send(later)
    for datagram in recording:
        later += KEEPALIVE
        restarted.send(later)
        last = restarted.receive(datagram, later)
    assert last.event is None


@pytest.mark.parametrize("generation", [99, 100, 101], ids=["older clone", "same start", "newer clone"])
def test_a_second_machine_with_the_name_of_a_peer_is_not_followed_while_the_first_speaks(generation: int) -> None:
    """A clone, or the same names in another cluster with the same key. To take it for a restart frees the groups."""
    rng = random.Random(generation)
    n1 = Incarnation("n1", rng, 100)
    n2 = Incarnation("n2", rng, 100)
    clone = Incarnation("n2", rng, generation)
    now, _ = exchange_statuses(n1, n2, 0, 20)
    refused = ""
    for _ in range(3 * TIMEOUT_KEEPALIVES):
        now += KEEPALIVE
        for datagram in n1.send(now):
            n2.receive(datagram, now)
            clone.receive(datagram, now)
        assert is_accepted([n1.receive(datagram, now) for datagram in n2.send(now)][-1])
        for datagram in clone.send(now):
            result = n1.receive(datagram, now)
            assert not is_accepted(result)
            refused = result.rejected.text if result.rejected else refused
    assert "another machine is called n2, too" in refused
    n1.endpoint.set_peer_status("n2", "dead")  # the first is silent for its dead time: the other one is n2 from now on
    now += TIMEOUT_KEEPALIVES * KEEPALIVE
    assert exchange_statuses(n1, clone, now, 40)[1]


def test_a_peer_that_crashes_and_starts_at_once_is_believed_after_a_pause() -> None:
    rng = random.Random(1)
    n1 = Incarnation("n1", rng, 100)
    n2 = Incarnation("n2", rng, 100)
    now, _ = exchange_statuses(n1, n2, 0, 20)
    restarted = Incarnation("n2", rng, 101)
    now, accepted = exchange_statuses(n1, restarted, now, 1)
    assert not accepted
    assert exchange_statuses(n1, restarted, now, 3)[1]


def test_a_clone_of_this_node_with_its_saved_state_is_reported() -> None:
    rng = random.Random(1)
    n1 = Incarnation("n1", rng, 100)
    clone = Endpoint(Identity("n1", n1.endpoint.identity.uuid, 101), CONFIGURATION, rng.randint)
    datagram = clone.send(Message.of(("t", "status"), ("st", "up")), 0, NOW_S, "")[0]
    rejected = n1.receive(datagram, 0).rejected
    assert rejected is not None
    assert "another machine is called n1, too" in rejected.text


def partition_pair(late_s: int) -> tuple[Incarnation, Incarnation, int]:
    """Return two nodes that have declared each other dead, and the time. Only what was lost is in their recordings."""
    rng = random.Random(1)
    n1 = Incarnation("n1", rng, 100)
    n2 = Incarnation("n2", rng, 100, late_s=late_s)
    now, _ = exchange_statuses(n1, n2, 0, 120)
    for node in (n1, n2):
        node.recording.clear()
        for beat in range(1, 31):
            if beat == 10:
                node.version = 2
                node.peer_version = ""
                node.endpoint.set_peer_status(node.other, "dead")
            node.send(now + beat * KEEPALIVE)
    return n1, n2, now + 30 * KEEPALIVE


@pytest.mark.parametrize("late_s", [0, 3600])
def test_what_was_recorded_during_a_partition_does_not_revive_a_peer(late_s: int) -> None:
    n1, n2, now = partition_pair(late_s)
    now += 15 * SECOND
    n1.send(now)
    assert not any(is_accepted(n1.receive(datagram, now)) for datagram in n2.recording)


@pytest.mark.parametrize("step_of_n1_s", [-3600, 0, 60])
@pytest.mark.parametrize("step_of_n2_s", [-60, 0, 3600])
@pytest.mark.parametrize("late_s", [-600, 0, 600])
def test_a_partition_ends_whatever_the_clocks_did(late_s: int, step_of_n1_s: int, step_of_n2_s: int) -> None:
    n1, n2, now = partition_pair(late_s)
    n1.late_s += step_of_n1_s
    n2.late_s += step_of_n2_s
    assert exchange_statuses(n1, n2, now, 3)[1]
    assert n2.peer_version


def test_a_peer_whose_clock_was_always_behind_may_stop_hearing_us() -> None:
    n1, n2, now = partition_pair(3600)
    assert exchange_statuses(n1, n2, now, 3 * TIMEOUT_KEEPALIVES, cannot_hear_us=True)[1]
