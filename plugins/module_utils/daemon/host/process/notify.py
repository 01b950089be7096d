# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls the notification hooks for events, one at a time and in order.

An event goes to all hooks, in the order of their names, before the next event does. So a hook never gets an older
event after a newer one, and never runs twice at once. Hooks run in the worker process; with systemd they run in
transient units, outside the daemon's sandbox. A slow hook delays only later calls, never the loop.

The queue is limited. A new event about a peer or link replaces a queued one about the same subject. If the queue
still overflows, the oldest events are dropped, and the next call reports how many. Events about lateness are
throttled, so that they do not add load to a busy machine.
"""

from __future__ import annotations

import json
import os
from collections import deque
from dataclasses import dataclass
from typing import TYPE_CHECKING, Callable, Protocol

from ...protocol.clock import MS
from ...protocol.effects import Level
from .transient_units import ALLOW_DURING_SHUTDOWN, HOME
from .worker import Outcome, Runner, ScriptFailures, Task

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ...protocol.public_events import PublicEvent
    from ..loop import Timer

TIMEOUT_S = 30.0
MAX_WAITING = 256
#: The delay between an event and its first hook. The urgent work of a takeover is done by then.
START_DELAY_NS = 10 * MS
#: Between two calls about the lateness of one peer, or our own.
LATE_PAUSE_NS = 60_000 * MS
_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


class Clock(Protocol):
    """The loop, as far as it is needed here."""

    def now(self) -> int:
        """Return the time in monotonic nanoseconds."""

    def call_at(self, due_ns: int, call: Callable[[], None]) -> Timer:
        """Call once at ``due_ns``."""


@dataclass(frozen=True)
class _QueuedEvent:
    event: PublicEvent
    replaced: int = 0  # how many older events of the same subject were replaced


class Notifications:
    """The queue between events and hooks."""

    def __init__(self, clock: Clock, runner: Runner, log: Callable[[Level, str, str, Mapping[str, str]], None]) -> None:
        """Create an empty queue. ``log(level, code, subject, facts)`` writes a throttled log line."""
        self._clock = clock
        self._runner = runner
        self._log = log
        self._hooks: tuple[str, ...] = ()
        self._systemd = False
        self._queue: deque[_QueuedEvent] = deque()
        self._busy = False
        self._calls = 0
        self._missed = 0
        self._late: dict[tuple[str, ...], tuple[int, int]] = {}  # subject -> (silent until, how many were replaced)
        self.failures = ScriptFailures()
        self.counts = {"ok": 0, "failed": 0, "timeout": 0, "replaced": 0, "dropped": 0}

    def configure(self, hooks: Sequence[str], *, systemd: bool) -> None:
        """Set the programs to call from the next event on. ``systemd``: run them in transient units."""
        self._hooks = tuple(hooks)
        self.failures.keep(hooks)
        self._systemd = systemd
        if not hooks:
            self._queue.clear()

    def enqueue(self, event: PublicEvent) -> None:
        """Queue an event; returns at once."""
        if not self._hooks:
            return
        replaced = self._throttle(event)
        if replaced is None:
            return
        self._queue.append(_QueuedEvent(event, replaced + self._remove_superseded(event)))
        if len(self._queue) > MAX_WAITING:
            self._queue.popleft()
            self._missed += 1
            self.counts["dropped"] += 1
        if not self._busy:
            self._busy = True
            self._clock.call_at(self._clock.now() + START_DELAY_NS, self._deliver_next)

    def count_queued(self) -> int:
        """Return the number of events that no hook has received yet."""
        return len(self._queue)

    def _throttle(self, event: PublicEvent) -> int | None:
        """Throttle events about lateness. Return None to suppress this one, else how many were suppressed before it."""
        subject = event.get_subject()
        if event.kind != "late" or subject is None:
            return 0
        now = self._clock.now()
        until, suppressed = self._late.get(subject, (0, 0))
        if now < until:
            self._late[subject] = (until, suppressed + 1)
            self.counts["replaced"] += 1
            return None
        self._late[subject] = (now + LATE_PAUSE_NS, 0)
        return suppressed

    def _remove_superseded(self, event: PublicEvent) -> int:
        """Remove the queued event about the same subject. Return how many events the new one replaces."""
        subject = event.get_subject()
        if subject is None:
            return 0
        for old in self._queue:
            if old.event.get_subject() == subject:
                self._queue.remove(old)
                self.counts["replaced"] += 1
                return old.replaced + 1
        return 0

    def _deliver_next(self) -> None:
        if not self._queue:
            self._busy = False
            return
        entry = self._queue.popleft()
        missed = self._missed
        self._missed = 0
        counts = {"replaced": entry.replaced, "missed": missed}
        payload = json.dumps({**entry.event.as_dict(), **counts}, ensure_ascii=True).encode() + b"\n"
        environment = {"PATH": _PATH, "LC_ALL": "C.UTF-8", **entry.event.build_environment()}
        self._call_hooks(self._hooks, environment, payload)

    def _call_hooks(self, hooks: tuple[str, ...], environment: dict[str, str], payload: bytes) -> None:
        """Call these hooks one after the other, then continue with the next event."""
        if not hooks:
            self._deliver_next()
            return

        def on_exit(outcome: Outcome) -> None:
            self._record_outcome(hooks[0], outcome)
            self.failures.record(hooks[0], f"event {environment['HB_EVENT']}", outcome)
            self._call_hooks(hooks[1:], environment, payload)

        self._runner.run(self._build_task(hooks[0], environment, payload), on_exit)

    def _build_task(self, hook: str, environment: dict[str, str], payload: bytes) -> Task:
        env = tuple(sorted(environment.items()))
        if not self._systemd:
            return Task((hook,), env, TIMEOUT_S, stdin=payload)
        self._calls += 1
        unit = f"heartbeat-notify-{os.getpid()}-{self._calls}.service"
        options = ("--quiet", "--wait", "--collect", "--pipe", "--nice=10", f"--unit={unit}")
        settings = (f"--property=TimeoutStartSec={TIMEOUT_S:.0f}", "--service-type=oneshot", ALLOW_DURING_SHUTDOWN)
        variables = (f"--setenv={name}={value}" for name, value in env)
        argv = ("systemd-run", *options, *settings, HOME, *variables, "--", hook)
        kill = ("systemctl", "kill", "--signal=KILL", unit)
        return Task(argv, env, TIMEOUT_S, on_timeout=kill, stdin=payload)

    def _record_outcome(self, hook: str, outcome: Outcome) -> None:
        self.counts["ok" if outcome.ok else "timeout" if outcome.timed_out else "failed"] += 1
        if not outcome.ok:
            self._log(Level.WARNING, "hook-failed", hook, {"hook": hook, "detail": outcome.describe()})
