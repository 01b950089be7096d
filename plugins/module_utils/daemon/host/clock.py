# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clock for all decisions: monotonic nanoseconds that also count while the machine is suspended.

A node must know how long it was suspended, because the peer may have taken its groups. So the clock is
CLOCK_BOOTTIME: CLOCK_MONOTONIC stops during a suspend. No decision depends on the wall clock.
"""

from __future__ import annotations

import time


def now_ns() -> int:
    """Return the nanoseconds since boot, suspended time included."""
    return time.clock_gettime_ns(time.CLOCK_BOOTTIME)


def wall_s() -> int:
    """Return the Unix time in seconds. Use it only for the ``ts`` field of messages and for logs."""
    return int(time.time())
