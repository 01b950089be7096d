# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tracks the messages of one peer: generation, order, gaps, acknowledgements and retransmission requests.

A message of an older generation is a replay, unless the peer has proven that it is alive (:mod:`.replay_guard`). A
new generation must begin with a ``status``. Delivery is not in order: a message after a gap is accepted at once.
Source: Linux-HA heartbeat 3.0.6, as measured (receiver, ACK, retransmission request).
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Callable

from .envelope import Envelope
from .errors import Reason

#: gaps larger than this are not asked for again
MAX_MISSING = 250
#: requests for one message before it is given up (the peer is alive, but can't or won't answer)
MAX_REQUESTS = 100
_ACK_EVERY = 10
#: A peer that repeats its status is one of ours, and hears us. It needs ACKs only to shorten its history of 500.
_ACK_REPEATS_EVERY = 100


@dataclass(frozen=True)
class Delivery:
    """The result for one numbered message. It is accepted if ``refused`` is None."""

    refused: Reason | None = None
    restarted: bool = False
    after_partition: bool = False
    #: cumulative acknowledgement to send now
    ack: int | None = None
    #: messages found missing by this one
    lost: int = 0
    #: messages given up because the gap is too large
    given_up: int = 0
    #: this one closed the last gap
    complete: bool = False


@dataclass
class _Missing:
    ask_ns: int
    asked: int = 0


class Inbox:
    """Delivery state of one peer. ``residue`` (0..9) decides which sequence numbers are acknowledged."""

    def __init__(self, residue: int) -> None:
        self._residue = residue % _ACK_EVERY
        self.generation: int | None = None
        self._newest = -1
        self.last_seq: int | None = None
        self._status_seq = 0
        self._acked = 0
        self._missing: dict[int, _Missing] = {}

    @property
    def missing(self) -> list[int]:
        """Sequence numbers known to be missing, ascending."""
        return sorted(self._missing)

    def is_outdated(self, generation: int) -> bool:
        """Return whether this generation is neither the peer's current one nor a newer one.

        Then the message is a replay, or the peer lost its state files while its clock was behind.
        """
        return self.generation is not None and generation != self.generation and generation <= self._newest

    def check_generation(self, envelope: Envelope) -> Reason | None:
        """Return the reason to reject an unnumbered message (``NS_*``) of another generation, or None."""
        if self.generation is None or envelope.generation > self.generation:
            return Reason.UNKNOWN_INCARNATION
        return Reason.REPLAY if envelope.generation < self.generation else None

    def record_message(
        self,
        envelope: Envelope,
        seq: int,
        *,
        dead: bool,
        now_ns: int,
        delay_ns: Callable[[], int],
        proven: bool = False,
    ) -> Delivery:
        """Account for a sequenced message. ``dead``: membership holds the peer dead. ``delay_ns()`` says how long to
        wait before a missing message is asked for. ``proven``: no recording, even if its generation is outdated."""
        is_status = envelope.kind == "status"
        if self.is_outdated(envelope.generation) and not proven:
            return Delivery(Reason.REPLAY)
        restarted = after_partition = False
        given_up = 0
        if self.generation is None:
            self._start_generation(envelope.generation)
        elif envelope.generation != self.generation:
            if not is_status:
                return Delivery(Reason.UNKNOWN_INCARNATION)
            restarted = True
            self._start_generation(envelope.generation)
        elif is_status and dead and envelope.generation > 0:
            if seq <= self._status_seq:
                return Delivery(Reason.STALE_STATUS)
            after_partition = True
            given_up = self._resynchronise(seq)
        delivery = self._record_seq(seq, now_ns, delay_ns)
        if delivery.refused is None and is_status:
            delivery = replace(delivery, refused=self._check_status_order(seq))
        return replace(
            delivery, restarted=restarted, after_partition=after_partition, given_up=given_up or delivery.given_up
        )

    def get_next_seq(self) -> int:
        """Return the number that follows the newest one."""
        return (self.last_seq or 0) + 1

    def record_repeat(self) -> int | None:
        """Account for a status with the next number, while none is missing. Return the number to acknowledge."""
        seq = self.last_seq = self._status_seq = self._status_seq + 1
        if seq - self._acked < _ACK_REPEATS_EVERY:
            return None
        self._acked = seq
        return seq

    def _resynchronise(self, seq: int) -> int:
        """Give up the messages that were missed while the peer counted as dead. Return how many they are."""
        if self.last_seq is None or seq <= self.last_seq:
            return 0
        given_up = seq - self.last_seq - 1 + len(self._missing)
        self._missing.clear()
        self.last_seq = None
        return given_up

    def _start_generation(self, generation: int) -> None:
        self.generation = generation
        self._newest = max(self._newest, generation)
        self.last_seq = None
        self._status_seq = 0
        self._missing.clear()

    def _record_seq(self, seq: int, now_ns: int, delay_ns: Callable[[], int]) -> Delivery:
        """Record a sequence number, and detect gaps, duplicates and replays."""
        lost = given_up = 0
        late = False
        if self.last_seq is None:
            self._acked = seq - 1
            self.last_seq = seq
        elif seq > self.last_seq:
            gap = seq - self.last_seq - 1
            if gap + len(self._missing) > MAX_MISSING:
                given_up = gap + len(self._missing)
                self._missing.clear()
                self._acked = seq - 1
            else:
                lost = gap
                for number in range(self.last_seq + 1, seq):
                    self._missing[number] = _Missing(now_ns + delay_ns())
            self.last_seq = seq
        elif seq in self._missing:
            del self._missing[seq]
            late = True
        elif self.last_seq - seq > MAX_MISSING:  # too old for a retransmission
            return Delivery(Reason.REPLAY)
        else:
            return Delivery(Reason.DUPLICATE)
        complete = late and not self._missing
        return Delivery(ack=self._advance_ack(), lost=lost, given_up=given_up, complete=complete)

    def _check_status_order(self, seq: int) -> Reason | None:
        """Reject a status that is older than the last one. Otherwise record it as the newest."""
        if seq < self._status_seq:
            return Reason.STALE_STATUS
        self._status_seq = seq
        return None

    def _advance_ack(self) -> int | None:
        """Return the next number to acknowledge, or None: every tenth number, up to the first gap."""
        if self.last_seq is None:
            return None
        reached = min(self._missing) - 1 if self._missing else self.last_seq
        candidate = reached - (reached - self._residue) % _ACK_EVERY
        if candidate <= self._acked:
            return None
        self._acked = candidate
        return candidate

    def give_up_message(self, seq: int) -> bool:
        """Stop waiting for a message that the peer cannot send again. Return whether it was missing."""
        return self._missing.pop(seq, None) is not None

    def take_due_requests(self, now_ns: int, interval_ns: int) -> list[int]:
        """Return numbers to ask for now, ascending; each is asked for again after ``interval_ns``, but not for ever."""
        due_numbers = [seq for seq, item in self._missing.items() if item.ask_ns <= now_ns]
        for seq in due_numbers:
            item = self._missing[seq]
            item.ask_ns = now_ns + interval_ns
            item.asked += 1
            if item.asked > MAX_REQUESTS:
                del self._missing[seq]
        return sorted(seq for seq in due_numbers if seq in self._missing)

    def give_up_all(self) -> int:
        """Stop asking for missing messages. Return how many they were."""
        count = len(self._missing)
        self._missing.clear()
        return count

    def next_deadline(self) -> int | None:
        """When something may be due (ns), or None."""
        return min((item.ask_ns for item in self._missing.values()), default=None)
