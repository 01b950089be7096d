# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the health checks in the worker, counts ``fall`` and ``rise``, and reports each change to the core.

The checks of a group with services run while those services run here. All others, and those with ``primary_only``,
always run. A takeover never waits for a check.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Callable, Protocol

from ...protocol.clock import MS
from ...protocol.events import CheckReport, CheckResult, CheckState, GroupReport, Stage
from ..process.commands import build_command_task, find_start_error
from ..process.connections import Request
from ..process.worker import Outcome, Runner

if TYPE_CHECKING:
    from ...config.model import Configuration, HealthCheck, Service
    from ..loop import Loop, Timer
    from .services import Services


class CheckRunner(Runner, Protocol):
    """A runner that can also open connections."""

    def connect(self, request: Request, done: Callable[[str | Exception], None]) -> None:
        """Send a request. ``done`` gets its error or '', or an exception if it was not sent."""


class _Check:
    """One check and its count. ``services``: those that it restarts."""

    def __init__(self, definition: HealthCheck, services: tuple[Service, ...]) -> None:
        self.definition = definition
        self.services = services
        self.key = ""
        self.state = CheckState.IDLE
        self.error = ""
        self.has_passed = False
        self.streak = 0  # the tries in a row that disagree with the state
        self.counts_from_ns = 0
        self.runs: list[str | None] = []  # see ``Services.identify_run``
        self.timer: Timer | None = None
        self.number = 0  # of the try whose result counts

    def begin(self, now: int) -> None:
        """Begin the start period. On a replica, a check for the primary is not starting: it fails."""
        self.state = CheckState.STARTING
        self.error = ""
        self.streak = 0
        self.counts_from_ns = now + (0 if self.definition.primary_only else self.definition.start_period_ms * MS)

    def count(self, error: str, now: int) -> None:
        """Count the result of a try."""
        self.error = error
        self.has_passed |= not error
        result = CheckState.FAILING if error else CheckState.PASSING
        is_starting = self.state is CheckState.STARTING
        if result is self.state or (error and is_starting and now < self.counts_from_ns):
            self.streak = 0
            return
        self.streak += 1
        if (is_starting and not error) or self.streak >= (self.definition.fall if error else self.definition.rise):
            self.state = result
            self.streak = 0

    def cancel(self) -> None:
        """Make no further try, and ignore the one that is under way."""
        self.number += 1
        if self.timer is not None:
            self.timer.cancel()

    def describe(self) -> CheckResult:
        """Return what the core needs."""
        name = self.definition.describe()
        restarts = bool(self.services)
        return CheckResult(
            self.key, name, self.state, self.error, restarts, self.definition.primary_only, self.has_passed
        )


class HealthChecks:
    """All health checks of this node."""

    def __init__(
        self, loop: Loop, runner: CheckRunner, services: Services, report: Callable[[CheckReport], None]
    ) -> None:
        self._loop = loop
        self._runner = runner
        self._services = services
        self._report = report
        self._checks: list[_Check] = []
        self._systemd = False
        self._reported = CheckReport(())

    def configure(self, configuration: Configuration, *, systemd: bool) -> None:
        """Run these checks from the next iteration of the loop on. One that has not changed keeps its count."""
        self._systemd = systemd
        former = {(check.definition, check.services): check for check in self._checks}
        self._checks = []
        for definition in configuration.settings.health_checks:
            group = next(group for group in configuration.groups if group.has_name(definition.group))
            services = () if definition.primary_only else group.services()
            check = former.pop((definition, services), None)
            if check is None:
                check = _Check(definition, services)
                self._schedule(check, self._loop.now())
            check.key = group.key
            self._checks.append(check)
        for check in former.values():
            check.cancel()

    def on_group_report(self, report: GroupReport) -> None:
        """Begin anew when the services of a group were started or stopped. The core gets the report afterwards."""
        if report.stage is Stage.ADDRESSES_UP:
            return
        for check in self._checks:
            if check.key == report.key and check.services:
                check.state = CheckState.IDLE
                check.error = ""
                self._schedule(check, self._loop.now())
        self.publish()

    def publish(self) -> None:
        """Report the results, if they have changed."""
        report = CheckReport(tuple(check.describe() for check in self._checks))
        if report != self._reported:
            self._reported = report
            self._report(report)

    def _schedule(self, check: _Check, due_ns: int) -> None:
        check.cancel()
        check.timer = self._loop.call_at(due_ns, partial(self._run_check, check))

    def _follow_services(self, check: _Check) -> bool:
        """Return whether the services of a check should answer. A restart by an operator gets a start period, too."""
        runs = [self._services.identify_run(service) for service in check.services]
        # Directly after our own start, the main process is not known yet.
        is_restarted = any(before not in (run, "0") for before, run in zip(check.runs, runs))
        check.runs = runs
        if None in runs:
            check.state = CheckState.IDLE
            check.error = ""
        elif check.state is CheckState.IDLE or (is_restarted and check.state is not CheckState.STARTING):
            check.begin(self._loop.now())
        return None not in runs

    def _run_check(self, check: _Check) -> None:
        definition = check.definition
        next_ns = self._loop.now() + definition.interval_ms * MS
        done = partial(self._on_result, check, check.number, next_ns)
        if not self._follow_services(check):
            self._schedule(check, next_ns)
        elif definition.kind == "command":
            task = build_command_task(definition.target, definition.user, definition.timeout_ms, systemd=self._systemd)
            self._runner.run(task, lambda outcome: done(_read_outcome(outcome)))
        else:
            # A busy replica must not pass for the primary.
            name = "" if definition.primary_only else repr(definition)
            self._runner.connect(Request(definition.target, definition.timeout_ms / 1000, name), done)
        self.publish()

    def _on_result(self, check: _Check, number: int, next_ns: int, error: str | Exception) -> None:
        if number != check.number:
            return
        now = self._loop.now()
        self._schedule(check, max(next_ns, now))
        if self._follow_services(check):
            if check.services and isinstance(error, Exception):
                check.error = str(error)  # a check that cannot run is no reason to kill a service
            else:
                check.count(str(error), now)
        self.publish()


def _read_outcome(outcome: Outcome) -> str | Exception:
    if start_error := find_start_error(outcome):
        return OSError(start_error)
    return "" if outcome.ok else outcome.describe()
