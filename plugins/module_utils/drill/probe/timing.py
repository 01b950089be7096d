# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the probes on time on a busy client host: a higher scheduling priority, and a precise timer."""

from __future__ import annotations

import ctypes
import os
import resource
import signal
from typing import Any, Optional

LOWEST_PRIORITY = 1
NICE = -10
WITHOUT_SLEEP_US = 500_000

CLOCK_MONOTONIC = 1
TFD_TIMER_ABSTIME = 1
TFD_FLAGS = os.O_NONBLOCK | os.O_CLOEXEC


def raise_priority() -> str:
    """Raise the scheduling priority as far as permitted. Return "real-time", "nice" or "normal".

    A probe that waits for the processor would measure the client, not the service. If the process ever stops
    sleeping, RLIMIT_RTTIME ends its real-time priority. See sched(7) and setrlimit(2).
    """
    try:
        # Children, of command probes for example, are ordinary again.
        os.sched_setscheduler(0, os.SCHED_RR | os.SCHED_RESET_ON_FORK, os.sched_param(LOWEST_PRIORITY))
    except OSError:
        return raise_nice()
    try:
        _soft, hard = resource.getrlimit(resource.RLIMIT_RTTIME)
        soft = WITHOUT_SLEEP_US if hard == resource.RLIM_INFINITY else min(WITHOUT_SLEEP_US, hard)
        signal.signal(signal.SIGXCPU, _drop_real_time)
        resource.setrlimit(resource.RLIMIT_RTTIME, (soft, hard))
    except (OSError, ValueError):
        # Without this limit, a real-time process could block the host.
        _drop_real_time()
        return raise_nice()
    return "real-time"


def raise_nice() -> str:
    """Give the calling thread a better nice value. Return "nice", or "normal" if that is not permitted."""
    try:
        os.setpriority(os.PRIO_PROCESS, 0, NICE)
    except OSError:
        return "normal"
    return "nice"


def _drop_real_time(*_signal: Any) -> None:
    os.sched_setscheduler(0, os.SCHED_OTHER, os.sched_param(0))


class _Timespec(ctypes.Structure):
    _fields_ = [("seconds", ctypes.c_long), ("nanoseconds", ctypes.c_long)]


class _Itimerspec(ctypes.Structure):
    _fields_ = [("interval", _Timespec), ("value", _Timespec)]


class MonotonicTimer:
    """A one-shot timerfd (timerfd_create(2)). ``fileno()`` becomes readable at the deadline.

    epoll and poll round timeouts up to milliseconds, which would make each attempt up to 1 ms late. A timerfd does
    not. Python has timerfd only since 3.13, so this uses ctypes.
    """

    def __init__(self, libc: Any, descriptor: int) -> None:
        self._libc = libc
        self._descriptor = descriptor

    def fileno(self) -> int:
        """Return the descriptor to watch for reading."""
        return self._descriptor

    def arm(self, deadline_ns: int) -> None:
        """Fire at ``deadline_ns`` on CLOCK_MONOTONIC; a time in the past fires at once."""
        # A zero deadline would disarm the timer.
        deadline_ns = max(1, deadline_ns)
        spec = _Itimerspec(_Timespec(0, 0), _Timespec(*divmod(deadline_ns, 1_000_000_000)))
        if self._libc.timerfd_settime(self._descriptor, TFD_TIMER_ABSTIME, ctypes.byref(spec), None) != 0:
            raise OSError(ctypes.get_errno(), "timerfd_settime failed")

    def clear(self) -> None:
        """Read the expiry, so that the descriptor is no longer readable."""
        try:
            os.read(self._descriptor, 8)
        except BlockingIOError:
            pass

    def close(self) -> None:
        """Release the descriptor."""
        os.close(self._descriptor)


def open_timer() -> Optional[MonotonicTimer]:
    """Return a timer, or None if the platform has no timerfd. The caller then uses the timeout of its selector."""
    try:
        libc = ctypes.CDLL(None, use_errno=True)
        descriptor = libc.timerfd_create(CLOCK_MONOTONIC, TFD_FLAGS)
    except (OSError, AttributeError):
        return None
    return MonotonicTimer(libc, descriptor) if descriptor >= 0 else None
