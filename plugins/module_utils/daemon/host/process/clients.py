# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps ``respawn`` clients running while this node is active, as Linux-HA heartbeat 3.0.6 does.

Clients start in file order, each in its own session. A client that exits is restarted at once, or after 1 s if it
ran for less than 30 s. It is not restarted after more than ten short runs in a row, or after exit code 100. Clients
stop in reverse order. One that ignores SIGTERM gets SIGKILL.

If a ``failfast`` client dies after a longer run, the machine reboots at once. After a short run it does not: a
client that cannot start would cause a reboot loop.
"""

from __future__ import annotations

import signal
from dataclasses import dataclass
from typing import TYPE_CHECKING, Callable, Protocol

from ...protocol.clock import SECOND
from ...protocol.effects import Level
from .root_guard import REFUSED
from .transient_units import PATH, wrap_in_transient_unit
from .worker import Outcome, Runner, ScriptFailures, Task

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ...config.model import Respawn
    from ..loop import Loop, Timer

EXIT_NO_RESPAWN = 100
SHORT_RUN_NS = 30 * SECOND
MAX_SHORT_RUNS = 10
REFUSAL_PAUSE_NS = 10 * SECOND
_SKIPPED = "respawn starts it when that is corrected"
PAUSE_NS = 1 * SECOND
STOP_TIMEOUT_NS = 5 * SECOND


class KillingRunner(Runner, Protocol):
    """A runner that can also send signals to its programs."""

    def kill(self, number: int, signal_number: int = signal.SIGTERM) -> None:
        """Signal the task's process group."""


@dataclass
class _Client:
    definition: Respawn
    number: int | None = None  # of the running task
    started_ns: int = 0
    short_runs: int = 0
    timer: Timer | None = None
    wanted: bool = True


class Clients:
    """All respawn clients."""

    def __init__(self, loop: Loop, runner: KillingRunner, log: Callable[[Level, str, Mapping[str, str]], None]) -> None:
        self._loop = loop
        self._runner = runner
        self._log = log
        self._systemd = False
        self._clients: list[_Client] = []
        self.failures = ScriptFailures()
        self._environment: tuple[tuple[str, str], ...] = ()
        self._on_all_stopped: Callable[[], None] | None = None

    def configure(
        self, definitions: Sequence[Respawn], environment: Mapping[str, str], *, systemd: bool = False
    ) -> None:
        """Start new clients and stop removed ones. ``systemd``: use systemd for a reboot."""
        self._systemd = systemd
        self._environment = tuple(sorted(environment.items()))
        for client in self._clients:
            if client.definition not in definitions:
                self._terminate(client)
        self._clients = [client for client in self._clients if client.wanted]
        self.failures.keep([client.definition.command.split()[0] for client in self._clients])
        for definition in definitions:
            if all(client.definition != definition for client in self._clients):
                client = _Client(definition)
                self._clients.append(client)
                self._spawn(client)

    def stop(self, done: Callable[[], None]) -> None:
        """Stop all clients in reverse order, and call ``done`` when all have exited."""
        self._on_all_stopped = done
        for client in self._clients:
            client.wanted = False
            if client.timer is not None:
                client.timer.cancel()
        self._stop_next()

    def _stop_next(self) -> None:
        while self._clients and self._clients[-1].number is None:
            self._clients.pop()
        if self._clients:
            self._terminate(self._clients[-1])
        elif self._on_all_stopped is not None:
            done = self._on_all_stopped
            self._on_all_stopped = None
            done()

    def _terminate(self, client: _Client) -> None:
        """Send SIGTERM to a client, and SIGKILL if it still runs after ``STOP_TIMEOUT_NS``."""
        client.wanted = False
        if client.timer is not None:
            client.timer.cancel()
        number = client.number
        if number is not None:
            self._runner.kill(number, signal.SIGTERM)
            due = self._loop.now() + STOP_TIMEOUT_NS
            client.timer = self._loop.call_at(due, lambda: self._runner.kill(number, signal.SIGKILL))

    def _spawn(self, client: _Client) -> None:
        client.timer = None
        client.started_ns = self._loop.now()
        self.failures.record(client.definition.command.split()[0], _SKIPPED, Outcome(0))
        argv = ("/bin/sh", "-c", f"exec {client.definition.command}")
        task = Task(argv, self._environment, timeout_s=0, user=client.definition.user)
        client.number = self._runner.run(task, lambda outcome: self._on_client_exit(client, outcome))
        self._log(Level.INFO, "client-started", {"command": client.definition.command, "user": client.definition.user})

    def _on_client_exit(self, client: _Client, outcome: Outcome) -> None:
        client.number = None
        if client.timer is not None:
            client.timer.cancel()
            client.timer = None
        facts = {"command": client.definition.command, "detail": outcome.describe()}
        if not client.wanted:
            self._log(Level.INFO, "client-stopped", facts)
            if self._on_all_stopped is not None:
                self._stop_next()
            return
        if outcome.code == EXIT_NO_RESPAWN:
            self._log(Level.NOTICE, "client-done", facts)
            return
        if outcome.error.startswith(REFUSED):
            # It has not run, so this is no reason to reboot or to give up.
            self._log(Level.WARNING, "client-ended", facts)
            self.failures.record(client.definition.command.split()[0], _SKIPPED, outcome)
            client.timer = self._loop.call_at(self._loop.now() + REFUSAL_PAUSE_NS, lambda: self._spawn(client))
            return
        was_short_run = self._loop.now() - client.started_ns < SHORT_RUN_NS
        if client.definition.vital and not was_short_run:
            self._log(Level.CRITICAL, "client-vital", facts)
            self.reboot(systemd=self._systemd)
            return
        client.short_runs = client.short_runs + 1 if was_short_run else 0
        if client.short_runs > MAX_SHORT_RUNS:
            self._log(Level.ERROR, "client-too-fast", facts)
            event = "respawn has given up. It runs in the sandbox of heartbeat's unit: see heartbeat_unit_extra"
            self.failures.record(client.definition.command.split()[0], event, outcome, client.definition.user)
            return
        self._log(Level.WARNING, "client-ended", facts)
        if was_short_run:
            client.timer = self._loop.call_at(self._loop.now() + PAUSE_NS, lambda: self._spawn(client))
        else:
            self._spawn(client)

    def reboot(self, *, systemd: bool) -> None:
        """Reboot this machine. That unmounts, but waits for no service: a peer takes over when this node is silent."""
        argv = ("systemctl", "reboot", "--force") if systemd else ("reboot", "-f")
        self._runner.run(Task(argv, (("PATH", PATH),)), self._log_failed_reboot)

    def reset(self, *, systemd: bool) -> None:
        """Reboot without waiting for processes: one that does not stop would delay an orderly reboot by 90 s.

        The daemon's sandbox forbids that system call, so it runs in a unit of its own."""

        def fall_back(outcome: Outcome) -> None:
            self._log_failed_reboot(outcome)
            self.reboot(systemd=systemd)

        if systemd:
            argv = wrap_in_transient_unit("heartbeat-reset.service", ("systemctl", "reboot", "--force", "--force"), ())
            self._runner.run(Task(argv, (("PATH", PATH),)), fall_back)
        else:
            self.reboot(systemd=False)

    def _log_failed_reboot(self, outcome: Outcome) -> None:
        if not outcome.ok:
            self._log(Level.CRITICAL, "reboot-failed", {"detail": outcome.describe()})
