# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What we sent: sequence numbers, the history for retransmission, and who has acknowledged what.

Source: Linux-HA heartbeat 3.0.6, as measured (sender, ACK, retransmission request, negative answer).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import NamedTuple

from ..protocol.message import Message

#: sequenced messages kept for retransmission
HISTORY = 500
#: messages that one request can bring back
PER_REQUEST = 50
#: unacknowledged messages from which on the C daemon warns
BACKLOG_WARNING = 375


class Resend(NamedTuple):
    """The answer to a retransmission request. ``nak``: (sequence number, why); ``beyond``: never sent, bogus."""

    messages: tuple[Message, ...]
    nak: tuple[tuple[int, str], ...]
    beyond: bool


class Outbox:
    """Invariant: the history is a contiguous run of numbers that ends at ``highest`` (or is empty)."""

    def __init__(self, highest: int = 0) -> None:
        """``highest``: numbers begin after this one."""
        self.highest = self._initial_seq = highest
        self._history: dict[int, Message | Callable[[], Message]] = {}
        self._resent_ns: dict[int, int] = {}
        self._acknowledged: dict[str, int] = {}
        self._baseline: dict[str, int] = {}

    def allocate_seq(self) -> int:
        """Return the next sequence number."""
        self.highest += 1
        return self.highest

    def keep(self, seq: int, message: Message | Callable[[], Message]) -> None:
        """Remember a message that is just being sent, or how to build it; the oldest beyond 500 is forgotten."""
        self._history[seq] = message
        if len(self._history) > HISTORY:
            del self._history[next(iter(self._history))]

    def acknowledge(self, peer: str, seq: int, live: Iterable[str]) -> bool:
        """A peer has everything up to ``seq``. False (and nothing changes) when that was never sent.

        What every peer in ``live`` has acknowledged is freed.
        """
        if seq > self.highest:
            return False
        if seq > self._acknowledged.get(peer, 0):
            self._acknowledged[peer] = seq
            self._trim_history(min((self._acknowledged.get(name, 0) for name in live), default=0))
        return True

    def reset_peer(self, peer: str) -> None:
        """Forget the acknowledgements of a restarted peer. It needs no earlier message."""
        self._acknowledged.pop(peer, None)
        self._baseline[peer] = self.highest

    def forget(self, peer: str) -> None:
        """Remove a peer that is no longer configured."""
        self._acknowledged.pop(peer, None)
        self._baseline.pop(peer, None)

    def count_unacknowledged(self, live: Iterable[str]) -> int:
        """Return how many messages the slowest of the live peers has not acknowledged (0 without live peers)."""
        reached = [max(self._acknowledged.get(name, 0), self._baseline.get(name, self._initial_seq)) for name in live]
        return self.highest - min(reached, default=self.highest)

    def resend(self, peer: str, first: int, last: int, now_ns: int, spacing_ns: int) -> Resend:
        """Answer a request for ``first..last``, both included.

        At most 50 messages, each at most once in ``spacing_ns``; what the peer has acknowledged is left out.
        """
        messages: list[Message] = []
        nak: list[tuple[int, str]] = []
        begin = max(first, self._acknowledged.get(peer, 0) + 1)
        end = min(last, self.highest, begin + PER_REQUEST - 1)
        oldest = next(iter(self._history), self.highest + 1)
        self._resent_ns = {seq: at_ns for seq, at_ns in self._resent_ns.items() if now_ns - at_ns < spacing_ns}
        for seq in range(begin, end + 1):
            sent = self._history.get(seq)
            if sent is None:
                nak.append((seq, "seqno too low" if seq < oldest else "seqno not found"))
            elif seq not in self._resent_ns:
                self._resent_ns[seq] = now_ns
                messages.append(sent if isinstance(sent, Message) else sent())
        return Resend(tuple(messages), tuple(nak), last > self.highest)

    def _trim_history(self, up_to: int) -> None:
        for seq in [seq for seq in self._history if seq <= up_to]:
            del self._history[seq]
