# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages about rejected datagrams, for the log and for ``hbctl status``."""

from __future__ import annotations

from dataclasses import dataclass

from ..protocol.clock import SECOND
from .errors import OTHER_KEY, Reason
from .results import Rejection

#: Older rejections are not reported.
_MAX_AGE_NS = 15 * SECOND
#: A few may always happen, when a key is changed or a node starts.
_MIN_DURATION_NS = 2 * SECOND
#: Sources remembered. A flood may come from any number of them.
_MAX_SOURCES = 16

_REASONS_WITH_ADVICE = frozenset(
    {Reason.REPLAY, Reason.UNANSWERED, Reason.UNKNOWN_NODE, Reason.NAME_IN_USE, Reason.DIGEST_UNAVAILABLE}
)


def describe_rejection(rejected: Rejection, source: str) -> str:
    """Return the message for a rejected datagram. ``source``: the address of the sender."""
    if rejected.reason in OTHER_KEY:
        return (
            f"{source} signs its heartbeats with another key ({rejected.text}). If it is a node of this cluster: "
            "authkeys must be the same on all nodes; copy the file from a node that works and run 'hbctl reload'"
        )
    if rejected.reason in _REASONS_WITH_ADVICE:
        return f"refused what {source} sends: {rejected.text}"
    return f"{source} sends datagrams on {rejected.link} that are not valid heartbeats: {rejected.text}"


@dataclass
class _Series:
    first_ns: int
    last_ns: int
    rejected: Rejection


class Refusals:
    """The latest refusal of each source."""

    def __init__(self) -> None:
        self._by_source: dict[str, _Series] = {}

    def record_rejection(self, rejected: Rejection, source: str, now_ns: int) -> None:
        """Record a rejected datagram."""
        series = self._by_source.get(source)
        if series is None or now_ns - series.last_ns > _MAX_AGE_NS:
            if series is None and len(self._by_source) >= _MAX_SOURCES:
                del self._by_source[next(iter(self._by_source))]
            self._by_source[source] = _Series(now_ns, now_ns, rejected)
        else:
            series.last_ns = now_ns
            series.rejected = rejected

    def clear_replay_warnings(self, peer: str) -> None:
        """Forget suspected replays of a peer whose message has now been accepted."""
        replay_reasons = (Reason.REPLAY, Reason.UNANSWERED)
        self._by_source = {
            source: series
            for source, series in self._by_source.items()
            if series.rejected.peer != peer or series.rejected.reason not in replay_reasons
        }

    def list_warnings(self, now_ns: int) -> list[str]:
        """Return a warning for each sender whose datagrams keep being rejected."""
        return [
            describe_rejection(series.rejected, source)
            for source, series in sorted(self._by_source.items())
            if now_ns - series.last_ns <= _MAX_AGE_NS and series.last_ns - series.first_ns >= _MIN_DURATION_NS
        ]
