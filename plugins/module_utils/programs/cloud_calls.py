# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides when the holder of a cloud address calls its provider. Times are seconds of a monotonic clock.

Providers limit the calls of an account, and the next failover needs one. With the default interval, a holder makes
about 40 reads an hour, and at most 20 moves, whatever the answers are. Pacemaker's agent cloud-address has the same
schedule in shell.
"""

from __future__ import annotations

DEFAULT_INTERVAL_S = 90
#: A late call of the former holder can take the address. So the first reads come sooner.
_FIRST_READ_PAUSE_S = 2
#: before a move is repeated, or a read that has failed. Each further pause is three times as long.
_FIRST_PAUSE_S = 5
#: the longest of these pauses, in intervals
LONGEST_PAUSE_INTERVALS = 4
_NEVER = float("inf")


class CallSchedule:
    """The calls from one takeover on. The first is a move, at once."""

    def __init__(self, interval_s: float, now: float, *, has_status: bool) -> None:
        self._interval_s = interval_s
        self._longest_s = LONGEST_PAUSE_INTERVALS * interval_s
        self._has_status = has_status
        self._move_at = now
        self._read_at = _NEVER
        self._earliest_move = now
        self._read_pause_s: float = _FIRST_READ_PAUSE_S
        self._move_pause_s: float = _FIRST_PAUSE_S
        self._error_pause_s: float = _FIRST_PAUSE_S

    def get_next_call(self) -> tuple[str, float]:
        """Return the kind of the next call, assign or status, and its time."""
        if self._move_at <= self._read_at:
            return "assign", self._move_at
        return "status", self._read_at

    def note_assignment(self, now: float, *, has_succeeded: bool) -> None:
        """Note that the assign command has ended."""
        if now - self._earliest_move > 2 * self._longest_s:
            self._move_pause_s = _FIRST_PAUSE_S
        self._earliest_move = now + min(self._move_pause_s, self._longest_s)
        self._move_pause_s = min(3 * self._move_pause_s, self._longest_s)
        if has_succeeded and self._has_status:
            self._move_at = _NEVER
            self._read_at = now
        else:
            self._move_at = self._earliest_move
            self._read_at = _NEVER

    def note_route(self, now: float, *, is_here: bool) -> None:
        """Note that the status command has said where the address is."""
        self._read_at = now + min(self._read_pause_s, self._interval_s)
        self._read_pause_s = min(2 * self._read_pause_s, self._interval_s)
        self._error_pause_s = _FIRST_PAUSE_S
        self._move_at = _NEVER if is_here else max(now, self._earliest_move)

    def note_unknown_route(self, now: float) -> None:
        """Note that the status command does not know. That is no reason for a move, unless it lasts."""
        self._read_at = now + min(self._error_pause_s, self._longest_s)
        self._error_pause_s = min(3 * self._error_pause_s, self._longest_s)
        self._move_at = min(self._move_at, now + self._longest_s)
