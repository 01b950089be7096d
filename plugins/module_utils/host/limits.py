# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bounds the time and memory that reading another account's files and servers can take."""

from __future__ import annotations

import contextlib
import resource
import signal
import time
from collections.abc import Iterator
from pathlib import Path

from .process import HostError

#: In seconds. The alarm comes again, in case that cleaning up blocks, too.
_REPEAT_S = 1.0
_AT_ONCE_S = 0.001


class _Alarm(BaseException):
    """Not an Exception, so that no reader takes it for an answer and goes on."""


def _raise_alarm(_number: int, _frame: object) -> None:
    raise _Alarm


@contextlib.contextmanager
def limit_time(seconds: float, message: str) -> Iterator[None]:
    """End the block with ``HostError(message)`` after so many seconds. Only in the main thread; it can be nested."""
    if seconds <= 0:
        raise HostError(message)
    outer_s = signal.getitimer(signal.ITIMER_REAL)[0]
    if 0 < outer_s <= seconds:
        yield
        return
    started_at = time.monotonic()
    handler = signal.signal(signal.SIGALRM, _raise_alarm)
    try:
        signal.setitimer(signal.ITIMER_REAL, seconds, _REPEAT_S)
        yield
    except _Alarm:
        raise HostError(message) from None
    finally:
        left_s = max(outer_s - (time.monotonic() - started_at), _AT_ONCE_S) if outer_s else 0
        signal.setitimer(signal.ITIMER_REAL, left_s, _REPEAT_S)
        signal.signal(signal.SIGALRM, handler)


@contextlib.contextmanager
def limit_memory(more_bytes: int) -> Iterator[None]:
    """Raise MemoryError in the block if this process grows by more than so many bytes."""
    before = resource.getrlimit(resource.RLIMIT_DATA)
    used = int(Path("/proc/self/statm").read_text(encoding="ascii").split()[5]) * resource.getpagesize()
    if before[0] == resource.RLIM_INFINITY or used + more_bytes < before[0]:
        resource.setrlimit(resource.RLIMIT_DATA, (used + more_bytes, before[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_DATA, before)
