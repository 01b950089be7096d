# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``rc.d/status``: a script that is told of every change of a peer's status, as in Linux-HA heartbeat 3.0.6.

Calls go out one at a time and in order: a slow script delays later calls, never the daemon.
"""

from __future__ import annotations

from collections import deque
from typing import TYPE_CHECKING, Callable

from ..protocol.effects import Level
from .notifydir import Found
from .worker import Outcome, Runner, Task

if TYPE_CHECKING:
    from collections.abc import Mapping

#: The scripts of ``rc.d`` that are called.
NAMES = ("status",)
TIMEOUT_S = 30.0
_MAX_WAITING = 256


class Hooks:
    """The notification script, if there is one."""

    def __init__(self, runner: Runner, log: Callable[[Level, str, Mapping[str, str]], None]) -> None:
        self._runner, self._log = runner, log
        self._path = ""
        #: Why scripts are not run, as sentences.
        self.problems: tuple[str, ...] = ()
        self._environment: dict[str, str] = {}
        self._waiting: deque[Task] = deque()
        self._busy = False

    def configure(self, environment: Mapping[str, str]) -> None:
        """Scripts are called with this environment."""
        self._environment = dict(environment)

    def use(self, found: Found) -> None:
        """Call these scripts from now on, and no others."""
        self._path, self.problems = next(iter(found.hooks), ""), found.problems
        self._waiting = deque(task for task in self._waiting if task.argv[0] in found.hooks)
        for problem in found.problems:
            self._log(Level.WARNING, "hook-skipped", {"detail": problem})

    def peer_status(self, peer: str, status: str) -> None:
        """Tell the script that a peer (or ping node) is init, up, active, dead or ping."""
        if self._path and len(self._waiting) < _MAX_WAITING:
            env = {**self._environment, "HA_st": status, "HA_src": peer, "HA_info": "ping" if status == "ping" else ""}
            self._waiting.append(Task((self._path, "status"), tuple(sorted(env.items())), TIMEOUT_S))
            self._next()

    def _next(self) -> None:
        if self._waiting and not self._busy:
            self._busy = True
            self._runner.run(self._waiting.popleft(), self._done)

    def _done(self, outcome: Outcome) -> None:
        self._busy = False
        if not outcome.ok:
            self._log(Level.WARNING, "hook-failed", {"hook": self._path, "detail": outcome.describe()})
        self._next()
