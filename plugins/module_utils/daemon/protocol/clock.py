# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time units. The core counts in integer nanoseconds on a monotonic clock that its caller reads."""

from __future__ import annotations

from collections.abc import Iterable

#: One millisecond, one second, in ns.
MS = 1_000_000
SECOND = 1_000 * MS
#: Later than any time that a clock shows.
NEVER = 1 << 63


def to_ms(span_ns: int) -> int:
    """Convert nanoseconds to whole milliseconds, rounded down."""
    return span_ns // MS


def find_earliest(moments: Iterable[int | None]) -> int | None:
    """Return the earliest of several times, ignoring None. Return None if there is no time."""
    known = [moment for moment in moments if moment is not None]
    return min(known) if known else None
