# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The telemetry of a running daemon: recent events, notification hooks and metrics. All come from its log entries."""

from __future__ import annotations

import os
import time
from collections import deque
from typing import TYPE_CHECKING, Any

from ..host.process.notify import Notifications
from ..protocol.clock import MS
from ..protocol.effects import Level
from ..protocol.public_events import KINDS, SCHEMA_VERSION, PublicEvent, truncate_facts
from .stats import Stats

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from ..config.model import Settings
    from ..host.loop import Loop
    from ..host.process.logs import Log
    from ..host.process.notifydir import HookScan
    from ..host.process.worker_client import WorkerClient

MAX_EVENTS = 256
METRICS_VERSION = 1


class EventLog:
    """Keeps the recent events. It numbers them and passes them in order to listeners, which must not block."""

    def __init__(self, node: str, wall_ms: Callable[[], int]) -> None:
        self._node = node
        self._wall_ms = wall_ms
        self._number = 0
        self._recent: deque[PublicEvent] = deque(maxlen=MAX_EVENTS)
        self._listeners: list[Callable[[PublicEvent], None]] = []

    def add_listener(self, listener: Callable[[PublicEvent], None]) -> None:
        """Call ``listener`` for every future event."""
        self._listeners.append(listener)

    def record(self, level: Level, code: str, facts: Mapping[str, str], why: str) -> None:
        """Store a log entry as an event and pass it to the listeners. Entries that are not public events are
        ignored.
        """
        kind = KINDS.get(code)
        if kind is None:
            return
        self._number += 1
        event = PublicEvent(
            self._number, self._wall_ms(), self._node, level.value, code, kind, why, truncate_facts(facts)
        )
        self._recent.append(event)
        for listener in self._listeners:
            listener(event)

    def as_dict(self) -> dict[str, Any]:
        """Return the reply to ``events``: the recent events, oldest first."""
        events = [event.as_dict() for event in self._recent]
        return {"schema_version": SCHEMA_VERSION, "node": self._node, "events": events}


class Telemetry:
    """Listens to the log, and passes its events to the statistics, the hooks and the subscribers."""

    def __init__(self, node: str, loop: Loop, worker: WorkerClient, log: Log) -> None:
        self._loop = loop
        self._log = log
        self._started_ms = _wall_ms()
        self._stats = Stats()
        self._hook_scan: HookScan | None = None
        self._notifications = Notifications(loop, worker, log.emit_throttled)
        self.hook_failures = self._notifications.failures
        self._event_log = EventLog(node, _wall_ms)
        self._event_log.add_listener(lambda event: self._stats.record(event, loop.now()))
        self._event_log.add_listener(self._notifications.enqueue)
        log.listener = self._event_log.record

    def configure(self, scan: HookScan) -> None:
        """Call these hooks from now on."""
        if scan == self._hook_scan:
            return
        self._hook_scan = scan
        for problem in scan.problems:
            self._log.emit(Level.WARNING, "hook-skipped", {"detail": problem})
        self._notifications.configure(scan.hooks, systemd=os.path.isdir("/run/systemd/system"))

    def list_hooks(self) -> tuple[str, ...]:
        """Return the active hooks in calling order."""
        return self._hook_scan.hooks if self._hook_scan is not None else ()

    def list_problems(self) -> tuple[str, ...]:
        """Return a message for each program in notify.d that is skipped."""
        return self._hook_scan.problems if self._hook_scan is not None else ()

    def subscribe(self, send: Callable[[dict[str, Any]], None]) -> None:
        """Call ``send`` with every future event, as a JSON object."""

        def send_event(event: PublicEvent) -> None:
            send(event.as_dict())

        self._event_log.add_listener(send_event)

    def emit_test_event(self, uid: int) -> str:
        """Emit a test event. Return a message that names the hooks that will get it."""
        self._log.emit(Level.NOTICE, "notify-test", {"uid": str(uid)})
        hooks = ", ".join(self.list_hooks())
        return f"a test event goes to {hooks}" if hooks else "a test event was made; there is no hook"

    def build_events_reply(self) -> dict[str, Any]:
        """Return the reply to ``events``."""
        return self._event_log.as_dict()

    def build_metrics_reply(
        self, status: Mapping[str, Any], traffic: list[dict[str, str | int]], settings: Settings
    ) -> dict[str, Any]:
        """Return the reply to ``metrics``. It has only numbers: ``hbctl metrics`` formats them in its own process."""
        self._stats.set_groups({group["key"] for group in status["groups"]}, self._loop.now())
        return {
            "schema_version": METRICS_VERSION,
            "started_unix_ms": self._started_ms,
            "status": status,
            "traffic": traffic,
            # Do not rename a key: in an upgrade, the former metrics exporter reads the new daemon.
            "tally": self._stats.snapshot(self._loop.now()),
            "hooks": {**self._notifications.counts, "waiting": self._notifications.count_queued()},
            "times_ms": {
                "keepalive": settings.keepalive_ms,
                "warntime": settings.warntime_ms,
                "deadtime": settings.deadtime_ms,
                "monitor_interval": settings.monitor_interval_ms,
            },
        }


def _wall_ms() -> int:
    return time.time_ns() // MS
