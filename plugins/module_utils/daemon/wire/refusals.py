# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is sent to this node and refused, in words that say what to do: for the log and for ``hbctl status``."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..protocol.clock import SECOND
from .errors import OTHER_KEY, Reason

if TYPE_CHECKING:
    from .endpoint import Reject

#: Older refusals are no news any more.
_NEWS_NS = 15 * SECOND
#: A few may always happen, when a key is changed or a node starts.
_LASTING_NS = 2 * SECOND
#: Sources remembered. A flood may come from any number of them.
_SOURCES = 16

_SPEAKS_FOR_ITSELF = frozenset(
    {Reason.REPLAY, Reason.UNANSWERED, Reason.UNKNOWN_NODE, Reason.NAME_IN_USE, Reason.DIGEST_UNAVAILABLE}
)


def explain(rejected: Reject, source: str) -> str:
    """One refusal as a sentence. ``source``: the address that it came from."""
    if rejected.reason in OTHER_KEY:
        return (
            f"{source} signs its heartbeats with another key ({rejected.text}). If it is a node of this cluster: "
            "authkeys must be the same on all nodes; copy the file from a node that works and run 'hbctl reload'"
        )
    if rejected.reason in _SPEAKS_FOR_ITSELF:
        return f"refused what {source} sends: {rejected.text}"
    return f"{source} sends datagrams on {rejected.link} that are no valid heartbeats: {rejected.text}"


@dataclass
class _Seen:
    first_ns: int
    last_ns: int
    rejected: Reject


class Refusals:
    """The latest refusal of each source."""

    def __init__(self) -> None:
        self._seen: dict[str, _Seen] = {}

    def note(self, rejected: Reject, source: str, now_ns: int) -> None:
        """A datagram was refused."""
        seen = self._seen.get(source)
        if seen is None or now_ns - seen.last_ns > _NEWS_NS:
            if seen is None and len(self._seen) >= _SOURCES:
                del self._seen[next(iter(self._seen))]
            self._seen[source] = _Seen(now_ns, now_ns, rejected)
        else:
            seen.last_ns, seen.rejected = now_ns, rejected

    def accepted(self, peer: str) -> None:
        """What was refused because of doubts about a peer is settled."""
        settled = (Reason.REPLAY, Reason.UNANSWERED)
        self._seen = {
            source: seen
            for source, seen in self._seen.items()
            if seen.rejected.peer != peer or seen.rejected.reason not in settled
        }

    def warnings(self, now_ns: int) -> list[str]:
        """A sentence for each source that is refused again and again."""
        return [
            explain(seen.rejected, source)
            for source, seen in sorted(self._seen.items())
            if now_ns - seen.last_ns <= _NEWS_NS and seen.last_ns - seen.first_ns >= _LASTING_NS
        ]
