# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry point of the packed program, which runs without the controller.

``heal`` heals now, ``hold`` waits and then heals, ``inject`` starts a fault at a set time, and ``busy`` loads the
processors.
"""

from __future__ import annotations

import os
import signal
import sys
import time
from collections.abc import Sequence

from . import engine, heal_timer
from .model import FaultError
from .state_directory import StateDirectory, detect_manager

TRIES = 60
RETRY_SECONDS = 5.0


def main(argv: Sequence[str]) -> int:
    """Run one command. Return 0, 1 if it has failed, or 2 if it is unknown."""
    command = argv[0]
    arguments = argv[1:]
    if command == "heal":
        return _heal_with_retries(arguments[0], arguments[1])
    if command == "hold":
        return _wait_and_heal(arguments[0], arguments[1], float(arguments[2]), int(arguments[3]))
    if command == "inject":
        return _inject_at(arguments[0], arguments[1], int(arguments[2]))
    if command == "busy":
        return _load_processors(int(arguments[0]), float(arguments[1]))
    sys.stderr.write(
        "usage: heal DIRECTORY ID | hold DIRECTORY ID SECONDS FD | inject DIRECTORY ID AT | busy N SECONDS\n"
    )
    return 2


def _heal_with_retries(directory: str, fault_id: str) -> int:
    """Heal a fault, and return the exit code. Try many times, because the controller may be gone."""
    state_dir = StateDirectory(directory, detect_manager())
    for attempt in range(TRIES):
        if attempt:
            time.sleep(RETRY_SECONDS)
        try:
            engine.heal_fault(state_dir, fault_id, by="switch", recovers=True)
        except (FaultError, OSError) as error:
            sys.stderr.write(f"{error}\n")
        else:
            return 0
    return 1


def _wait_and_heal(directory: str, fault_id: str, seconds: float, descriptor: int) -> int:
    """Confirm the start on ``descriptor``, wait, and heal the fault. Return the exit code."""
    # The timer must survive the end of a terminal or session.
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    deadline = time.monotonic() + seconds
    os.write(descriptor, heal_timer.ARMED)
    os.close(descriptor)
    _sleep_until(deadline)
    return _heal_with_retries(directory, fault_id)


def _inject_at(directory: str, fault_id: str, at_ns: int) -> int:
    _sleep_until(at_ns / 10**9)
    try:
        engine.inject_fault(StateDirectory(directory, detect_manager()), fault_id)
    except FaultError as error:
        sys.stderr.write(f"{error}\n")
        return 1
    return 0


def _sleep_until(deadline: float) -> None:
    while True:
        remaining = deadline - time.monotonic()
        if remaining <= 0:
            return
        time.sleep(remaining)


def _load_processors(workers: int, seconds: float) -> int:
    """Keep ``workers`` processes busy. Each has its own SIGALRM, which ends it after ``seconds``."""
    for _worker in range(workers - 1):
        if os.fork() == 0:
            break
    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    signal.setitimer(signal.ITIMER_REAL, seconds)
    while True:
        pass
