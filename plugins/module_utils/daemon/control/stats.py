# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Statistics from the stream of events: how long takeovers took, and how long two nodes held one group."""

from __future__ import annotations

from collections import Counter
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from typing import Any

from ..protocol.public_events import PublicEvent

#: Upper bounds in seconds: addresses take fractions of a millisecond, dead times seconds, old set-ups half a minute.
BOUNDS_S = (0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60)
PHASES = ("detect", "add", "garp", "total")
#: The two events of one takeover are at most this far apart.
_MAX_EVENT_GAP_NS = 10_000_000_000
#: These events end all conflicts with a peer.
_PEER_IS_GONE = ("peer-dead", "peer-gone", "peer-left", "peer-restarted")


class Histogram:
    """A histogram of durations in seconds."""

    def __init__(self) -> None:
        self._counts = [0] * (len(BOUNDS_S) + 1)
        self._sum = 0.0

    def observe(self, seconds: float) -> None:
        """Count one duration."""
        self._sum += seconds
        for index, bound in enumerate(BOUNDS_S):
            if seconds <= bound:
                self._counts[index] += 1
                return
        self._counts[-1] += 1

    def as_dict(self) -> dict[str, Any]:
        """Return ``le`` (cumulative counts by bound as text, ``inf`` last), ``sum`` (seconds) and ``count``."""
        total = 0
        le = {}
        for bound, count in zip((*BOUNDS_S, None), self._counts):
            total += count
            le["inf" if bound is None else repr(bound)] = total
        return {"le": le, "sum": self._sum, "count": total}


@dataclass
class _Takeover:
    """A takeover, collected from two events in any order: the decision, and the addresses coming up."""

    at_ns: int
    detect_s: float | None = None
    is_failover: bool | None = None
    add_s: float = 0.0
    garp_s: float = 0.0
    up: bool = False


class Stats:
    """Counts events and measures durations. Pass every event to :meth:`record`. Times are monotonic nanoseconds."""

    def __init__(self) -> None:
        self._histograms = {phase: Histogram() for phase in PHASES}
        self._open_takeovers: dict[str, _Takeover] = {}
        self._silent_s: dict[str, float] = {}
        self._events: Counter[str] = Counter()
        self._late: Counter[str] = Counter()
        self._stalls = 0
        self._conflicts: dict[str, tuple[int, str]] = {}  # group -> (start time, peer)
        self._conflict_ns = 0

    def record(self, event: PublicEvent, now_ns: int) -> None:
        """Update the statistics with one event."""
        self._events[event.code] += 1
        group = event.facts.get("group", "")
        peer = event.facts.get("peer", "")
        if event.code == "peer-dead":
            self._silent_s[peer] = _read_number(event, "silent_ms") / 1000
        elif event.code == "late-heartbeat":
            self._late[peer] += 1
        elif event.code == "woke":
            self._stalls += 1
        elif event.kind == "taken":
            takeover = self._ensure_takeover(group, now_ns)
            takeover.is_failover = event.code == "peer-silent"
            takeover.detect_s = self._silent_s.get(peer) if takeover.is_failover else None
            self._record_takeover(group, takeover)
        elif event.code == "addresses-up":
            takeover = self._ensure_takeover(group, now_ns)
            takeover.add_s = (_read_number(event, "add_us") + _read_number(event, "ready_us")) / 1e6
            takeover.garp_s = _read_number(event, "garp_us") / 1e6
            takeover.up = True
            self._record_takeover(group, takeover)
        elif event.kind in ("down", "released", "failed"):
            self._open_takeovers.pop(group, None)
        self._track_conflicts(event, group, peer, now_ns)

    def set_groups(self, groups: AbstractSet[str], now_ns: int) -> None:
        """Set the configured groups. End the open conflicts and takeovers of groups that were removed or renamed."""
        for group in self._conflicts.keys() - groups:
            self._end_conflict(group, now_ns)
        for group in self._open_takeovers.keys() - groups:
            del self._open_takeovers[group]

    def snapshot(self, now_ns: int) -> dict[str, Any]:
        """Return the statistics for the metrics reply. An open conflict counts up to now."""
        open_ns = sum(now_ns - since for since, _peer in self._conflicts.values())
        return {
            "takeover_s": {phase: histogram.as_dict() for phase, histogram in self._histograms.items()},
            "events": dict(sorted(self._events.items())),
            "late_heartbeats": dict(sorted(self._late.items())),
            "stalls": self._stalls,
            "conflict_s": (self._conflict_ns + open_ns) / 1e9,
        }

    def _ensure_takeover(self, group: str, now_ns: int) -> _Takeover:
        takeover = self._open_takeovers.get(group)
        if takeover is None or now_ns - takeover.at_ns > _MAX_EVENT_GAP_NS:
            takeover = self._open_takeovers[group] = _Takeover(now_ns)
        return takeover

    def _record_takeover(self, group: str, takeover: _Takeover) -> None:
        """Add a takeover to the histograms once both its events are known. A planned move has no detection or total."""
        if not takeover.up or takeover.is_failover is None:
            return
        del self._open_takeovers[group]
        self._histograms["add"].observe(takeover.add_s)
        self._histograms["garp"].observe(takeover.garp_s)
        if takeover.detect_s is not None:
            self._histograms["detect"].observe(takeover.detect_s)
            self._histograms["total"].observe(takeover.detect_s + takeover.add_s + takeover.garp_s)

    def _track_conflicts(self, event: PublicEvent, group: str, peer: str, now_ns: int) -> None:
        if event.code in ("conflict-won", "conflict-lost"):
            self._conflicts.setdefault(group, (now_ns, peer))
        elif event.code == "conflict-over" or event.kind == "down":
            self._end_conflict(group, now_ns)
        elif event.code in _PEER_IS_GONE:
            for other in [key for key, (_since, opponent) in self._conflicts.items() if opponent == peer]:
                self._end_conflict(other, now_ns)

    def _end_conflict(self, group: str, now_ns: int) -> None:
        since, _peer = self._conflicts.pop(group, (now_ns, ""))
        self._conflict_ns += now_ns - since


def _read_number(event: PublicEvent, name: str) -> float:
    try:
        return float(event.facts.get(name, "0"))
    except ValueError:
        return 0.0
