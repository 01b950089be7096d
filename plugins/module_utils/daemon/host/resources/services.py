# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The services on this machine: starts them, stops them, and asks each for its status at the monitor interval.

A service is *owned* from the moment this daemon starts or adopts it until a stop has succeeded. Owned services are
saved, so that the next daemon knows them after a crash. Only one start or stop of a service runs at a time. Status
calls of the monitor run beside them and never delay one; their result is dropped if a start or stop came between.
"""

from __future__ import annotations

from collections.abc import Generator, Iterable, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, Callable, Optional, Union

from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ...protocol.events import ServiceReport, ServiceState
from ...protocol.labels import strip_arguments
from ...protocol.reasons import CLOUD_ADVICE
from ..process.root_guard import REFUSED
from ..process.transient_units import build_kill_command
from ..process.worker import Outcome, Runner, ScriptFailures, Task
from .agents import (
    Agent,
    AgentNotFoundError,
    AgentPaths,
    Status,
    was_called,
)
from .service_record import ServiceRecord, derive_owned_state, derive_unowned_state, has_stopped, record_status

if TYPE_CHECKING:
    from ...config.model import Service, Settings
    from ..loop import Loop

STOP_RETRIES = 10
STOP_RETRY_NS = 1 * SECOND
#: How often a group looks whether another group has finished with a service that both have.
BUSY_POLL_NS = 20 * MS
#: A unit counts as dead when systemd has been starting it for so much longer than it has run: it is in a restart loop.
CHANGING_LIMIT_NS = 180 * SECOND
#: While a status call takes longer than this, the state of its service is not known.
SLOW_STATUS_NS = 5 * SECOND

#: A unit that fails its health check has so long to stop, before it is killed.
HUNG_STOP_S = 0.5


@dataclass(frozen=True)
class Pause:
    """Step: wait for so long (ns)."""

    ns: int


@dataclass(frozen=True)
class Permission:
    """Step: wait until the core allows the start of this service."""

    service: str


ServiceStep = Union[Task, Pause, Permission]
#: A start or a stop, step by step. The result is None, or an error message.
Operation = Generator[ServiceStep, Optional[Outcome], Optional[str]]


class Services:
    """All configured services, and owned ones that are no longer configured."""

    def __init__(
        self,
        loop: Loop,
        runner: Runner,
        *,
        report: Callable[[ServiceReport], None],
        save: Callable[[tuple[Service, ...]], None],
        log: Callable[[Level, str, Mapping[str, str]], None],
    ) -> None:
        """Store the callbacks. ``report`` gets each change of state; ``save`` gets owned services before a start."""
        self._loop = loop
        self._runner = runner
        self._report = report
        self._save = save
        self._log = log
        self._agent_paths: AgentPaths | None = None
        self._records: dict[str, ServiceRecord] = {}
        self._configured: frozenset[str] = frozenset()
        self._interval_ns = 0
        self._monitoring = False
        self._changed = False
        self._saved: tuple[Service, ...] = ()
        self._calls = 0
        #: the scripts that root must not run
        self.failures = ScriptFailures()
        #: Does ha.cf ask for more than Linux-HA does (``service_restarts``)?
        self.recovery_enabled = False

    def configure(self, services: Iterable[Service], agent_paths: AgentPaths, settings: Settings) -> None:
        """Use these services and scripts from now on."""
        self._agent_paths = agent_paths
        self.recovery_enabled = settings.service_restarts is not None
        self._interval_ns = settings.monitor_interval_ms * MS
        self._configured = frozenset(self._ensure_record(service).service.label() for service in services)
        self.failures.entries.clear()
        self._changed = True
        if self._monitoring:
            for record in self._records.values():
                self._schedule_check(record, 0 if record.state is ServiceState.UNCHECKED else self._interval_ns)

    def adopt(self, services: Iterable[Service]) -> None:
        """Mark these services as owned, because an earlier daemon has started them."""
        for service in services:
            record = self._ensure_record(service)
            record.owned = True
            self._set_state(record, ServiceState.CHANGING)

    def start_monitoring(self) -> None:
        """Ask every service for its status with the next iteration of the loop, and then at each interval."""
        self._monitoring = True
        for record in self._records.values():
            self._schedule_check(record, 0)

    def list_states(self) -> ServiceReport:
        """Return the state of every service now."""
        return ServiceReport({label: record.state for label, record in self._records.items()})

    def identify_run(self, service: Service) -> str | None:
        """Return a text that changes when another program restarts the service; None unless it should answer now."""
        record = self._records.get(service.label())
        is_up = record is not None and record.state in (ServiceState.RUNNING, ServiceState.KEPT, ServiceState.UNKNOWN)
        return record.main_pid if record and is_up else None

    def is_stateless(self, service: Service) -> bool:
        """Return whether the service was started, and its script cannot tell whether that start still holds."""
        record = self._ensure_record(service)
        return record.is_stateless and record.state is ServiceState.RUNNING

    def find_service(self, label: str) -> Service | None:
        """Return the service with this label, if it is known."""
        return self._records[label].service if label in self._records else None

    def publish(self) -> None:
        """Save and report changed states. The report may cause new requests, so never call this inside an operation."""
        if not self._changed:
            return
        self._changed = False
        self._records = {
            label: record
            for label, record in self._records.items()
            if label in self._configured or record.owned or record.busy
        }
        owned = tuple(record.service for record in self._records.values() if record.owned)
        if owned != self._saved:
            self._saved = owned
            self._save(owned)
        self._report(self.list_states())

    def wait_for_permission(self, label: str, on_allowed: Callable[[], None]) -> None:
        """Report that a service waits to start. ``on_allowed`` runs when the core allows the start."""
        record = self._records[label]
        record.on_allowed = on_allowed
        self._set_state(record, ServiceState.WAITING)
        self.publish()

    def allow_start(self, label: str) -> None:
        """Let a waiting service start. Does nothing if it no longer waits."""
        record = self._records.get(label)
        if record is not None and record.on_allowed is not None:
            on_allowed = record.on_allowed
            record.on_allowed = None
            on_allowed()

    def forget_missing(self) -> None:
        """Mark owned services whose script is missing as stopped. The operator has confirmed that they do not run."""
        for record in self._records.values():
            if record.owned and not record.busy and self._find_agent(record) is None:
                self._mark_stopped(record)
        self.publish()

    # --- start and stop -----------------------------------------------------------------------------------

    def start(self, key: str, service: Service) -> Operation:
        """Start a service for the group ``key``, unless it runs already."""
        while self._ensure_record(service).busy:
            yield Pause(BUSY_POLL_NS)
        record = self._begin_operation(service)
        state_before = record.state
        try:
            return (yield from self._start_service(key, record))
        finally:
            record.busy = False
            record.on_allowed = None
            if record.state is ServiceState.WAITING:  # another request has replaced this one
                self._set_state(record, state_before)

    def stop(self, key: str, service: Service, is_needed: Callable[[], bool], *, is_hung: bool = False) -> Operation:
        """Stop a service for the group ``key``, unless ``is_needed()``: another group on this node has it, too."""
        while self._ensure_record(service).busy and not is_needed():
            yield Pause(BUSY_POLL_NS)
        if is_needed():
            return None
        record = self._begin_operation(service)
        try:
            if is_hung and record.last_unit:
                yield from self._kill_unit(record, record.last_unit)
            return (yield from self._stop_service(key, record, is_needed))
        finally:
            record.busy = False

    def start_again(self, key: str, service: Service) -> Generator[Task, Outcome | None, None]:
        """Restart a stateless service: a start alone could give it a second process. A failure is only logged."""
        record = self._ensure_record(service)
        agent = self._find_agent(record)
        if agent is not None and not record.busy:
            outcome = yield from self._call_agent(record, agent, "stop")
            if outcome.ok:
                outcome = yield from self._call_agent(record, agent, "start")
            facts = {"group": key, "service": strip_arguments(service.label()), "detail": outcome.describe()}
            self._log(Level.INFO if outcome.ok else Level.WARNING, "service-started-again", facts)

    def _kill_unit(self, record: ServiceRecord, unit: Agent) -> Generator[Task, Outcome | None, None]:
        """Begin the stop before the kill, so that systemd does not start the unit again."""
        self._set_state(record, ServiceState.CHANGING)
        stop = self._get_agent_paths().build_task(replace(unit, triggers=record.triggers), "stop", 0)
        outcome = yield replace(stop, timeout_s=HUNG_STOP_S)
        if outcome is None or not outcome.ok:
            yield replace(stop, argv=build_kill_command(unit.path))

    def _start_service(self, key: str, record: ServiceRecord) -> Operation:
        facts = {"group": key, "service": strip_arguments(record.service.label())}
        try:
            agent = self._resolve_agent(record)
        except AgentNotFoundError as error:
            if record.may_run():  # not DEAD, or the next stop would count as done
                self._set_state(record, ServiceState.KEPT if record.stop_failed else ServiceState.UNKNOWN)
                return None
            self._set_state(record, ServiceState.DEAD if record.owned else ServiceState.ABSENT)
            return str(error)
        outcome = yield from self._call_agent(record, agent, "status")
        if outcome.error.startswith(REFUSED) and record.may_run():
            self._set_state(record, ServiceState.KEPT if record.stop_failed else ServiceState.RUNNING)
            return None
        status = record_status(record, agent, outcome)
        record.is_stateless = status is Status.ASSUMED and (record.is_stateless or not record.owned)
        if status is Status.RUNNING:
            record.owned = True
            self._set_state(record, ServiceState.KEPT if record.stop_failed else ServiceState.RUNNING)
            self._log(Level.INFO, "service-runs", facts)
            return None
        needs_cleanup = status is Status.FAILED or (self.recovery_enabled and record.state is ServiceState.DEAD)
        yield Permission(record.service.label())
        was_owned = record.owned
        record.owned = True
        record.stop_failed = False
        self._set_state(record, ServiceState.CHANGING)
        if needs_cleanup:
            yield from self._call_agent(
                record, agent, "stop"
            )  # what has died may have left child processes or a pid file
        outcome = yield from self._call_agent(record, agent, "start")
        if outcome.ok:
            self._set_state(record, ServiceState.RUNNING)
            self._log(Level.INFO, "service-started", facts)
            return None
        record.owned = was_owned or was_called(outcome)
        self._set_state(record, ServiceState.DEAD if record.owned else ServiceState.STOPPED)
        return f"{facts['service']} start: {outcome.describe()}"

    def _stop_service(self, key: str, record: ServiceRecord, is_needed: Callable[[], bool]) -> Operation:
        label = strip_arguments(record.service.label())
        facts = {"group": key, "service": label}
        try:
            agent = self._resolve_agent(record)
        except AgentNotFoundError as error:
            if record.may_run():
                self._mark_stuck(record)
                return (
                    f"{label} stop: {error}. Put it back or unmask it; or stop the service by hand, then: hbctl cleanup"
                )
            self._log(Level.WARNING, "service-missing", {**facts, "detail": str(error)})
            self._mark_stopped(record)
            return None
        record.owned = record.owned or record.state is ServiceState.STRAY
        self._set_state(record, ServiceState.STUCK if record.stop_failed else ServiceState.CHANGING)
        attempts = 0
        detail = ""
        is_exit_code_wrong = False
        while attempts < STOP_RETRIES:
            outcome = yield from self._call_agent(record, agent, "stop")
            # Some scripts of Linux-HA installations always say "running", so only recovery checks a successful stop.
            is_trusted = outcome.ok and not agent.is_unit() and not self.recovery_enabled
            status = Status.STOPPED
            if not is_trusted:
                status = record_status(record, agent, (yield from self._call_agent(record, agent, "status")))
            # A script that has once reported a stop that did not happen is believed only with a status.
            is_exit_code_wrong |= outcome.ok and status is Status.RUNNING
            is_unproven = is_exit_code_wrong and status is Status.UNKNOWN
            if not is_unproven and has_stopped(outcome, status, owned=record.owned):
                self._mark_stopped(record)
                code = "service-stopped" if outcome.ok else "service-not-lsb"
                self._log(Level.INFO if outcome.ok else Level.WARNING, code, {**facts, "detail": outcome.describe()})
                return None
            if is_needed():
                return None
            record.owned = True
            # systemd limits the time of a stop itself, so waiting for it is not a failed attempt.
            attempts += status is not Status.CHANGING
            detail = "exit code 0, but it still runs" if outcome.ok else outcome.describe()
            self._log(Level.WARNING, "service-stop-retry", {**facts, "attempt": str(attempts), "detail": detail})
            yield Pause(STOP_RETRY_NS)
        self._mark_stuck(record)
        return f"{label} stop: {detail}" + (f". {CLOUD_ADVICE}" if is_exit_code_wrong and not agent.is_unit() else "")

    def _call_agent(self, record: ServiceRecord, agent: Agent, action: str) -> Generator[Task, Outcome | None, Outcome]:
        self._calls += 1
        outcome = yield self._get_agent_paths().build_task(
            replace(agent, triggers=record.triggers), action, self._calls
        )
        return outcome or Outcome(None, error="no outcome")

    # --- the monitor --------------------------------------------------------------------------------------

    def _schedule_check(self, record: ServiceRecord, delay_ns: int) -> None:
        if record.timer is not None:
            record.timer.cancel()
        record.timer = self._loop.call_at(self._loop.now() + delay_ns, partial(self._check_status, record))

    def _check_status(self, record: ServiceRecord) -> None:
        record.timer = None
        if self._records.get(record.service.label()) is not record:
            return
        self._schedule_check(record, self._interval_ns)
        if record.busy:
            # A start begins with a status call. While that hangs, an earlier "running" says nothing.
            if record.state is ServiceState.RUNNING and self._loop.now() >= record.busy_since + SLOW_STATUS_NS:
                self._apply_status(record, Status.UNKNOWN)
            return
        if record.checking_since is not None:
            is_late = self._loop.now() >= record.checking_since + SLOW_STATUS_NS
            if is_late and record.state not in (ServiceState.MISSING, ServiceState.DEAD):
                self._apply_status(record, Status.UNKNOWN)
            return
        agent = self._find_agent(record)
        if agent is None:
            self._set_state(record, derive_owned_state(record, Status.UNKNOWN) if record.owned else ServiceState.ABSENT)
            self.publish()
            return
        self._calls += 1
        record.checking_since = self._loop.now()
        task = self._get_agent_paths().build_task(agent, "status", self._calls, monitor=True)
        self._runner.run(task, partial(self._on_status_result, record, agent, record.operations))

    def _on_status_result(self, record: ServiceRecord, agent: Agent, operations: int, outcome: Outcome) -> None:
        record.checking_since = None
        # A call that was not made is no reason to end a service. But a standby could not start it.
        is_refused = outcome.error.startswith(REFUSED)
        self.failures.record(agent.path, "status", outcome if is_refused else Outcome(0))
        if record.operations == operations and not is_refused:
            self._apply_status(record, record_status(record, agent, outcome))
        elif record.operations == operations and not record.owned and record.state is not ServiceState.STRAY:
            self._set_state(record, ServiceState.ABSENT)
            self.publish()

    def _apply_status(self, record: ServiceRecord, status: Status) -> None:
        if status is not Status.CHANGING:
            record.changing_ns = max(0, record.changing_ns - self._interval_ns)
        elif record.changing_ns < CHANGING_LIMIT_NS:
            record.changing_ns += self._interval_ns
        else:
            status = Status.FAILED
        record.stop_failed = record.stop_failed and status is not Status.STOPPED
        self._set_state(
            record, derive_owned_state(record, status) if record.owned else derive_unowned_state(record, status)
        )
        self.publish()

    # --- records ------------------------------------------------------------------------------------------

    def _ensure_record(self, service: Service) -> ServiceRecord:
        return self._records.setdefault(service.label(), ServiceRecord(service))

    def _resolve_agent(self, record: ServiceRecord) -> Agent:
        """Raises AgentNotFoundError.

        A unit that was masked after its start has lost its ExecStop, but systemd still watches and ends its processes.
        """
        paths = self._get_agent_paths()
        if record.owned and record.last_unit and paths.machine.is_masked(record.last_unit.path):
            return record.last_unit
        return paths.find_agent(record.service)

    def _find_agent(self, record: ServiceRecord) -> Agent | None:
        try:
            return self._resolve_agent(record)
        except AgentNotFoundError:
            return None

    def _begin_operation(self, service: Service) -> ServiceRecord:
        record = self._ensure_record(service)
        # A restart gives a unit some time again, but not so much that the earlier restarts are forgotten meanwhile.
        record.busy = True
        record.changing_ns = min(record.changing_ns, CHANGING_LIMIT_NS * 3 // 4)
        record.operations += 1
        record.busy_since = self._loop.now() if record.checking_since is None else record.checking_since
        return record

    def _mark_stopped(self, record: ServiceRecord) -> None:
        record.owned = record.stop_failed = False
        record.changing_ns = 0
        self._set_state(record, ServiceState.STOPPED)

    def _mark_stuck(self, record: ServiceRecord) -> None:
        record.stop_failed = True
        self._set_state(record, ServiceState.STUCK)

    def _set_state(self, record: ServiceRecord, state: ServiceState) -> None:
        self._changed = self._changed or record.state is not state
        record.state = state

    def _get_agent_paths(self) -> AgentPaths:
        if self._agent_paths is None:
            raise RuntimeError("Services.configure() must be called first")
        return self._agent_paths
