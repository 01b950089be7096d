# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notices an operator's CLUSTER FAILOVER, by the counters of the cluster bus. Pure.

The plain command sends a request to the master, which knows whether it has asked for that itself. FORCE and TAKEOVER
send none. There the replica notices that it was promoted without a request, and without the failure of a member.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence

from ...config.replies import NodeLine

#: A message explains a change of roles for this long. The server gives a request up after 5 s.
_EXPLAINS_S = 10


class _Messages:
    """Some counters of CLUSTER INFO, and when a check has last seen them rise."""

    def __init__(self, *kinds: str) -> None:
        self._kinds = kinds
        self.count = math.inf
        self.seen_at = -math.inf

    def update(self, info: Mapping[str, str], now: float) -> None:
        count = sum(int(info.get(f"cluster_stats_messages_{kind}", 0)) for kind in self._kinds)
        if count > self.count:
            self.seen_at = now
        self.count = count


class FailoverDetector:
    """Compares each check of one instance with the one before, however long ago that was."""

    def __init__(self) -> None:
        self._requests = _Messages("mfstart_received")
        self._other_causes = _Messages("mfstart_sent", "fail_sent", "fail_received")
        self._lines: Sequence[NodeLine] = ()
        self._checked_at = -math.inf

    def ignore_next_request(self) -> None:
        """Call this before a hand-over."""
        self._requests.count = math.inf

    def detect(self, lines: Sequence[NodeLine], info: Mapping[str, str], now: float, *, is_locked: bool) -> bool:
        """Return whether an operator has changed the role of the first member. Read ``info`` after ``lines``."""
        before = self._lines
        since = self._checked_at - _EXPLAINS_S
        self._lines = lines
        self._checked_at = now
        self._requests.update(info, now)
        self._other_causes.update(info, now)
        if is_locked:
            self._requests.seen_at = -math.inf
        if is_locked or not before:
            return False
        if before[0].slots and lines[0].is_replica:
            return self._requests.seen_at > since
        had_master = any(line.id == before[0].master and not line.is_failing for line in before)
        return had_master and bool(lines[0].slots) and self._other_causes.seen_at <= since
