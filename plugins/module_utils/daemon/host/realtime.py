# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real-time operation: scheduling, locked memory, less garbage collection, and a CPU limit against endless loops.

A setting that fails is reported and is never fatal, as in Linux-HA heartbeat 3.0.6.
"""

from __future__ import annotations

import ctypes
import gc
import os
import resource

# From mlockall(2).
_MCL_CURRENT = 1
_MCL_FUTURE = 2
_MCL_ONFAULT = 4
#: RLIMIT_RTTIME (microseconds of CPU without a blocking call; Linux sched(7)); the resource module has no name for it
_RLIMIT_RTTIME = 15
_RTTIME_SOFT_US = 1_000_000
_RTTIME_HARD_US = 2_000_000


def enable_realtime(priority: int) -> list[str]:
    """Enable all real-time settings. Return a message for each one that failed."""
    problems: list[str] = []
    gc.collect()
    gc.freeze()  # later collections skip all objects that exist now
    try:
        _lock_memory()
    except OSError as error:
        problems.append(f"memory cannot be locked: {error.strerror}")
    try:
        resource.setrlimit(_RLIMIT_RTTIME, (_RTTIME_SOFT_US, _RTTIME_HARD_US))
    except (OSError, ValueError) as error:
        problems.append(f"the real-time limit cannot be set, so ordinary scheduling is kept: {error}")
        return problems
    try:
        policy = os.SCHED_FIFO | os.SCHED_RESET_ON_FORK  # children run with ordinary priority
        os.sched_setscheduler(0, policy, os.sched_param(priority))
    except OSError as error:
        problems.append(f"real-time scheduling is not permitted: {error.strerror}")
    return problems


def get_scheduling_policy() -> str:
    """Return the name of this process's scheduling policy, for the status report."""
    policy = os.sched_getscheduler(0) & ~os.SCHED_RESET_ON_FORK
    names = {os.SCHED_FIFO: "fifo", os.SCHED_RR: "rr", os.SCHED_OTHER: "other"}
    return names.get(policy, str(policy))


def _lock_memory() -> None:
    libc = ctypes.CDLL(None, use_errno=True)
    if hasattr(libc, "malloc_trim"):  # glibc keeps what the start has freed
        libc.malloc_trim(0)
    # what is mapped now is loaded and locked; later mappings are locked page by page as they are used
    for flags in (_MCL_CURRENT, _MCL_CURRENT | _MCL_FUTURE | _MCL_ONFAULT):
        if libc.mlockall(flags) != 0:
            number = ctypes.get_errno()
            raise OSError(number, os.strerror(number))
