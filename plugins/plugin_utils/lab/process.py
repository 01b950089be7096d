# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Identifies processes by pid and start time, because pids are reused."""

from __future__ import annotations

import ctypes
import os
import select
import signal
from pathlib import Path

# conda-forge builds Python without these system calls. Their numbers are the same on all common architectures.
_PIDFD_SEND_SIGNAL = 424
_PIDFD_OPEN = 434
_LIBC = ctypes.CDLL(None, use_errno=True)


def _call_kernel(*arguments: int) -> int:
    result: int = _LIBC.syscall(*map(ctypes.c_long, arguments))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def open_pidfd(pid: int) -> int:
    """Return a file descriptor that becomes readable when the process ends. Raises OSError."""
    return _call_kernel(_PIDFD_OPEN, pid, 0)


def read_start_time(pid: int) -> int:
    """Return the start time of a process in clock ticks since boot (proc(5), field 22), 0 when there is none."""
    try:
        text = Path(f"/proc/{pid}/stat").read_text(encoding="ascii", errors="replace")
    except (FileNotFoundError, ProcessLookupError):
        return 0
    fields = text.rpartition(")")[2].split()
    return 0 if fields[0] in "ZX" else int(fields[19])


def is_alive(pid: int, started: int) -> bool:
    """Return whether the process with this pid and start time still runs."""
    return pid > 0 and started > 0 and read_start_time(pid) == started


def kill(pid: int, started: int, number: signal.Signals, wait: float = 0.0) -> bool:
    """Send a signal to the process; wait up to `wait` seconds for its end. Return whether it has ended."""
    try:
        descriptor = open_pidfd(pid)
    except OSError:
        return True
    try:
        if not is_alive(pid, started):
            return True
        _call_kernel(_PIDFD_SEND_SIGNAL, descriptor, number, 0, 0)
        if wait <= 0:
            return False
        return bool(select.select([descriptor], [], [], wait)[0])
    except ProcessLookupError:
        return True
    finally:
        os.close(descriptor)
