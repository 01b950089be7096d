# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the clients share: their threads, and their count."""

from __future__ import annotations

import json
import sys
import threading
import time
from collections.abc import Callable, Sequence
from typing import Any, TypedDict

#: Slower answers are logged, like errors.
_SLOW_S = 2


class Result(TypedDict):
    """What a client has seen between ``ready`` and its end."""

    answers: int
    #: tries that have ended with an error, or with the client's timeout
    failures: int
    #: the longest time in which no user got an answer
    gap_ms: int
    #: the longest time of one try that was answered
    slowest_ms: int
    #: acknowledged writes that could not be read back
    lost: int


class Load:
    """One run of a client."""

    def __init__(self) -> None:
        self.settings: Any = json.loads(sys.stdin.readline())
        self.has_ended = threading.Event()
        #: start and end of each try that was answered
        self._answers: list[tuple[float, float]] = []
        self._failures: list[float] = []

    def measure(self, request: Callable[[], object], errors: tuple[type[Exception], ...]) -> bool:
        """Make one try, and return whether it was answered."""
        started = time.monotonic()
        try:
            request()
        except errors as error:
            self._failures.append(time.monotonic())
            sys.stderr.write(f"{time.strftime('%T')} {repr(error)[:300]}\n")
            return False
        ended = time.monotonic()
        self._answers.append((started, ended))
        if ended - started > _SLOW_S:
            sys.stderr.write(f"{time.strftime('%T')} an answer after {ended - started:.1f} s\n")
        return True

    def run(self, users: Sequence[Callable[[], None]], count_lost: Callable[[], int] = int) -> None:
        """Run each user in a thread until the input ends, and print the result."""
        threads = [threading.Thread(target=user) for user in users]
        for thread in threads:
            thread.start()
        while len(self._answers) < 3 * len(users) and all(thread.is_alive() for thread in threads):
            time.sleep(0.1)
        began = time.monotonic()
        print("ready", flush=True)
        sys.stdin.read()
        ended = time.monotonic()
        have_all_run = all(thread.is_alive() for thread in threads)
        self.has_ended.set()
        for thread in threads:
            thread.join()
        if not have_all_run:
            sys.exit("A user has ended early.")
        answers = [(start, end) for start, end in self._answers if end > began]
        moments = sorted([began, ended, *(end for _start, end in answers if end < ended)])
        result = Result(
            answers=len(answers),
            failures=sum(moment > began for moment in self._failures),
            gap_ms=round(1000 * max(later - earlier for earlier, later in zip(moments, moments[1:]))),
            slowest_ms=round(1000 * max((end - start for start, end in answers), default=0)),
            lost=count_lost(),
        )
        print(json.dumps(result), flush=True)
