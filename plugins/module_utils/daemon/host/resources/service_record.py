# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the daemon knows of one service, and which state follows from the result of a status call."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Callable

from ...protocol.events import ServiceState
from ..process.worker import Outcome
from .agents import (
    Agent,
    Status,
    has_tasks,
    read_main_pid,
    read_status,
    read_triggers,
)

if TYPE_CHECKING:
    from ...config.model import Service
    from ..loop import Timer

PRESENT = (Status.RUNNING, Status.CHANGING, Status.LEFTOVER)


@dataclass
class ServiceRecord:
    """One service on this machine."""

    service: Service
    state: ServiceState = ServiceState.UNCHECKED
    owned: bool = False
    busy: bool = False  # a start or a stop is under way
    busy_since: int = 0  # when that began, or a status call of the monitor that had not ended by then (ns)
    operations: int = 0  # counts them, to tell whether a status call is still current
    stop_failed: bool = False  # and it has been running ever since
    changing_ns: int = 0  # the time in which systemd was starting or stopping it, less the time in which it ran
    checking_since: int | None = None  # a status call of the monitor is under way
    triggers: tuple[str, ...] = ()  # as the last status call has named them
    last_unit: Agent | None = None  # the unit in which it was last seen with processes
    main_pid: str = ""
    is_stateless: bool = False  # before its start, its status has exited with 0 and said nothing
    timer: Timer | None = None
    on_allowed: Callable[[], None] | None = None

    def may_run(self) -> bool:
        """Return whether the service was started here, and has not been seen to end."""
        return self.owned and self.state not in (ServiceState.MISSING, ServiceState.DEAD)


def record_status(record: ServiceRecord, agent: Agent, outcome: Outcome) -> Status:
    """Return the result of a status call, and note in ``record`` what it says about the unit."""
    if agent.is_unit() and outcome.ok:
        record.triggers = read_triggers(outcome)
        record.main_pid = read_main_pid(outcome)
    status = read_status(agent, outcome)
    if status is Status.RUNNING:
        record.last_unit = agent if agent.is_unit() and has_tasks(outcome) else None
    return status


def has_stopped(stop: Outcome, status: Status, *, owned: bool) -> bool:
    """Return whether the service is known to have stopped. A killed stop call proves nothing, whatever the status."""
    if status in PRESENT:
        return False
    if stop.ok or not owned:
        return True
    return status is Status.STOPPED and stop.code is not None


def derive_owned_state(record: ServiceRecord, status: Status) -> ServiceState:
    """Return the new state of a service that should run here, from the result of a status call."""
    if record.stop_failed and record.state in (ServiceState.KEPT, ServiceState.UNKNOWN):
        # Never DEAD: parts of it may run, and the next stop would count as done.
        return ServiceState.KEPT if status in (Status.RUNNING, Status.ASSUMED) else ServiceState.UNKNOWN
    if record.stop_failed:
        return record.state
    if status in (Status.STOPPED, Status.FAILED, Status.LEFTOVER):
        # Once may be a restart by the operator: only the second time in a row is a failure.
        is_repeated = record.state in (ServiceState.MISSING, ServiceState.DEAD)
        return ServiceState.DEAD if is_repeated else ServiceState.MISSING
    if status is Status.UNKNOWN:
        return ServiceState.UNKNOWN
    return ServiceState.CHANGING if status is Status.CHANGING else ServiceState.RUNNING


def derive_unowned_state(record: ServiceRecord, status: Status) -> ServiceState:
    """Return the new state of a service that should not run here, from the result of a status call."""
    is_stray = status in PRESENT
    if is_stray or (status is Status.UNKNOWN and record.state is ServiceState.STRAY):
        return ServiceState.STRAY
    return ServiceState.UNANSWERED if status is Status.UNKNOWN else ServiceState.STOPPED
