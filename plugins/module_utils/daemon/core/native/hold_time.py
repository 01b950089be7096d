# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how long this node has held a group, to decide a conflict between two holders.

The clocks of two nodes differ. So each node measures once, when it detects the conflict, and reports that value
until the conflict ends. Both then compare the same two numbers.
"""

from __future__ import annotations

from dataclasses import replace

from ...protocol.clock import to_ms
from ..context import Context
from .arbitration import Candidate
from .isolation import IsolationDetector


class HoldTimes:
    """The hold times of this node. ``reported_ms``: group key -> hold time, for the groups in conflict."""

    def __init__(self, context: Context, isolation: IsolationDetector) -> None:
        self._context = context
        self._isolation = isolation
        self._taken_ns: dict[str, int] = {}
        self.reported_ms: dict[str, int] = {}

    def record_take(self, key: str) -> None:
        """Start the hold time of a group. This is not called when a held group restarts."""
        self._taken_ns[key] = self._context.now

    def rename_group(self, old: str, new: str) -> None:
        """Keep the hold time of a group that a reload has renamed."""
        if old in self._taken_ns:
            self._taken_ns[new] = self._taken_ns.pop(old)

    def forget(self, key: str) -> None:
        """Discard the hold time of a group that is no longer configured."""
        self._taken_ns.pop(key, None)
        self.reported_ms.pop(key, None)

    def add_hold_time(self, key: str, me: Candidate, others: tuple[Candidate, ...]) -> Candidate:
        """Return ``me`` with its hold time if the group is in conflict. A planned move does not count as one."""
        if not me.is_holder() or not any(
            peer.is_holder() and peer.entry.to != me.name and me.entry.to != peer.name for peer in others
        ):
            self.reported_ms.pop(key, None)
            return replace(me, held_ms=None) if me.held_ms is not None else me
        if key not in self.reported_ms:
            since = self._taken_ns.get(key, self._context.get_group(key).since_ns)
            interrupted_ns = self._isolation.get_last_interruption_ns(self._context.table.groups[key])
            self.reported_ms[key] = to_ms(self._context.now - max(since, interrupted_ns))
        return replace(me, held_ms=self.reported_ms[key])
