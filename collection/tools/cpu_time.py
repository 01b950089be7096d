#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command and writes down the processor time that it took, with everything that it started.

Usage: ``cpu_time.py [--idle] FILE COMMAND [ARG...]``. FILE gets the seconds, user and system together, as one number.
The exit code is the command's. With ``--idle`` the command gets only the processor time that others leave.
Detached processes, such as containers, count too: they become children of this one
(`PR_SET_CHILD_SUBREAPER`, see prctl(2)). Those that still run at the end count up to then. Standard library only.
"""

from __future__ import annotations

import ctypes
import os
import resource
import signal
import subprocess
import sys
from pathlib import Path

_PR_SET_CHILD_SUBREAPER = 36


def _reap_children() -> None:
    """Reap all children that have exited. Only then does the kernel count their time."""
    try:
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    except ChildProcessError:
        pass


def _measure_running_children() -> float:
    """Return the processor seconds of running children, and of the processes that they have reaped."""
    ticks = 0
    for stat in Path("/proc").glob("[0-9]*/stat"):
        try:
            fields = stat.read_text(errors="replace").rpartition(")")[2].split()
        except OSError:  # ended meanwhile
            continue
        if int(fields[1]) == os.getpid():
            ticks += sum(int(field) for field in fields[11:15])
    return ticks / os.sysconf("SC_CLK_TCK")


def _set_idle_priority() -> None:
    """Use only idle processor time.

    The kernel may share the time between sessions first (autogroup, see sched(7)). So the whole session gets the
    lowest priority. This process must have a session of its own.
    """
    try:
        Path("/proc/self/autogroup").write_text("19")
    except OSError:  # the kernel has no autogroups
        pass
    os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))


def main(arguments: list[str]) -> int:
    """Run the command. Return its exit code, or 128 plus the number of the signal that ended it."""
    if arguments[0] == "--idle":
        arguments = arguments[1:]
        _set_idle_priority()
    file, *command = arguments
    ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    # SIGINT reaches the command too, which cleans up behind itself; we wait. Not SIG_IGN, which it would inherit.
    signal.signal(signal.SIGINT, lambda _number, _frame: None)
    process = subprocess.Popen(command)
    signal.signal(signal.SIGTERM, lambda number, _frame: process.send_signal(number))
    code = process.wait()
    _reap_children()
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    Path(file).write_text(f"{usage.ru_utime + usage.ru_stime + _measure_running_children():.1f}\n")
    return code if code >= 0 else 128 - code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
