# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Distinguishes a live peer from a replayed recording of it.

A recording has valid signatures, but it cannot answer new messages:

* Native nodes repeat in each status which run of our daemon they hear (field ``se``).
* All peers acknowledge our numbered messages. Each run starts at another number, so recorded ACKs do not match.

An incarnation is one run of a peer's daemon: uuid and generation. Time stamps count only if nothing was answered.
That also holds for messages that were recorded during a partition: their numbers are new to us, but they are late.

Two incarnations that send at the same time are two machines with one name, such as a node and its clone. The first
one counts until it is silent. Otherwise the peer would seem to restart all the time, and its groups would be taken
while it holds them.
"""

from __future__ import annotations

from dataclasses import dataclass

from ..protocol.message import Message
from .envelope import Envelope

#: The time stamp of a peer that does not answer may be so old (seconds). Clocks that are further apart do no harm
#: between nodes that hear each other.
MAX_AGE_S = 10
#: Acknowledgements come every ten messages. One that lags by more than this proves nothing.
_MAX_ACK_LAG = 25
#: incarnations that are kept for each peer
_MAX_INCARNATIONS = 8
_RUN = "sv"
_HEARD = "se"
#: The field that our own nodes have in each status.
NATIVE = "sf"


@dataclass
class Incarnation:
    """One run of a peer's daemon. ``own_seq_at_start``: our highest sequence number when it was first heard."""

    since_ns: int
    own_seq_at_start: int
    native: bool = False
    #: the run of our daemon that it says it hears
    heard_run: str | None = None
    #: the same with the version of our state, as in the field ``sv``
    heard_stamp: str | None = None
    heard_us_ns: int | None = None
    #: how far its clock was behind ours at its last acknowledgement; None before the first
    behind_s: int | None = None
    #: when its newest message arrived
    last_message_ns: int = 0

    def acknowledge(self, seq: int, highest: int, age_s: int) -> None:
        """Record an acknowledgement, if it is for a recent message that we sent after the first contact."""
        if self.own_seq_at_start < seq <= highest <= seq + _MAX_ACK_LAG:
            self.behind_s = age_s

    def has_answered(self) -> bool:
        """Return whether it has acknowledged a new message, which a recording cannot do."""
        return self.behind_s is not None

    def is_credible(self, age_s: int, now_ns: int, timeout_ns: int) -> bool:
        """Return whether its messages can be accepted as live. ``age_s``: the age of the time stamp."""
        if self.heard_us_ns is not None or self.has_answered():
            return True
        if now_ns - self.since_ns < timeout_ns:
            return True
        return self.heard_run is None and age_s <= MAX_AGE_S  # alive, but nothing of ours reaches it

    def cannot_hear_us(self, now_ns: int, timeout_ns: int) -> bool:
        """Return whether this native peer has not heard us within the timeout."""
        heard_ns = self.since_ns if self.heard_us_ns is None else self.heard_us_ns
        return self.native and now_ns - heard_ns >= timeout_ns

    def is_silent(self, now_ns: int, timeout_ns: int) -> bool:
        """Return whether it has sent nothing new within the timeout."""
        return now_ns - self.last_message_ns >= timeout_ns

    def runs_beside(self, current: Incarnation, timeout_ns: int) -> bool:
        """Return whether the current incarnation kept sending long after this one began: then there are two
        machines.
        """
        return current.last_message_ns - self.since_ns >= timeout_ns


class ReplayGuard:
    """The incarnations of each peer. ``name``: the name of this node."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._run = self._stamp = ""
        self._incarnations: dict[str, dict[tuple[bytes | None, int], Incarnation]] = {}
        self._current: dict[str, Incarnation] = {}

    def record_own_status(self, status: Message) -> bool:
        """Record the id of this run of our daemon from a status that we send. Return whether it is new."""
        self._stamp = status.get(_RUN)
        before = self._run
        self._run = self._stamp.partition(".")[0]
        return before != self._run

    def hears_us(self, incarnation: Incarnation) -> bool:
        """Return whether the last status of an incarnation names this run of our daemon."""
        return bool(self._run) and incarnation.heard_run == self._run

    def is_withheld(self, incarnation: Incarnation, age_s: int, *, is_dead: bool) -> bool:
        """Return whether a message of a native peer is late, and does not show that the peer hears us.

        A peer that was declared dead has to know our present state. Of two nodes only one can find the other's clock
        behind, so they never refuse each other. A C daemon would need ten messages to answer, and hold meanwhile.
        """
        if not incarnation.native or incarnation.behind_s is None or age_s <= max(incarnation.behind_s, 0) + MAX_AGE_S:
            return False
        return incarnation.heard_stamp != self._stamp if is_dead else not self.hears_us(incarnation)

    def track_incarnation(self, envelope: Envelope, highest: int, now_ns: int) -> Incarnation:
        """Return the incarnation that sent this message. It is added if it is new."""
        incarnations = self._incarnations.setdefault(envelope.src, {})
        key = (envelope.srcuuid, envelope.generation)
        incarnation = incarnations.pop(key, None) or Incarnation(now_ns, highest)
        incarnations[key] = incarnation  # the latest is the last
        if len(incarnations) > _MAX_INCARNATIONS:
            del incarnations[next(iter(incarnations))]
        return incarnation

    def get_current(self, peer: str) -> Incarnation | None:
        """Return the peer's current incarnation."""
        return self._current.get(peer)

    def set_current(self, peer: str, incarnation: Incarnation, now_ns: int) -> None:
        """Make this incarnation the current one, after a new message from it was accepted."""
        incarnation.last_message_ns = now_ns
        self._current[peer] = incarnation

    def list_one_way_peers(self, now_ns: int, timeout_ns: int) -> list[str]:
        """Return the peers that do not hear us."""
        return [
            name
            for name, incarnation in sorted(self._current.items())
            if incarnation.cannot_hear_us(now_ns, timeout_ns)
        ]

    def forget(self, peer: str) -> None:
        """Remove a peer that is no longer configured."""
        self._incarnations.pop(peer, None)
        self._current.pop(peer, None)

    def forget_other_incarnations(self, envelope: Envelope) -> None:
        """Forget all incarnations of the sender except the one that sent this message."""
        key = (envelope.srcuuid, envelope.generation)
        self._incarnations[envelope.src] = {key: self._incarnations[envelope.src][key]}

    def read_peer_status(self, incarnation: Incarnation, status: Message, now_ns: int) -> None:
        """Read from a peer's status whether it hears this run of our daemon."""
        incarnation.native = status.has(NATIVE)
        incarnation.heard_run = incarnation.heard_stamp = None
        for item in status.get(_HEARD).split(","):
            node, _colon, stamp = item.rpartition(":")
            if node == self._name:
                incarnation.heard_run = stamp.partition(".")[0]
                incarnation.heard_stamp = stamp
        if self.hears_us(incarnation):
            incarnation.heard_us_ns = now_ns
