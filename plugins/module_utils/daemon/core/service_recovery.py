# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Service recovery for both dialects: allow a start, restart a dead one, move its group, stop a stray one.

Rules, as Pacemaker has them for ``monitor``, ``migration-threshold`` and ``failure-timeout``:

* A service starts only when no other node may be running it, and every live peer has seen that this node wants to.
* A dead service is restarted ``service_restarts`` times. Then its group moves, if another node is able to take it.
  If none is, the group stays with its addresses, and the restarts go on with longer and longer pauses.
* A group whose service gives no status for 30 s moves, if that call works on another node. It is not restarted.
* Services whose health check fails are ended and restarted. If that does not help, the group moves at once. If it
  cannot move, the next restart waits for the failure timeout: the check may be wrong, or the cause elsewhere.
* Without ``service_restarts`` in ha.cf, dead and stray services are only reported, as Linux-HA does not act on them.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from ..protocol.clock import MS, SECOND
from ..protocol.effects import AllowStart, ForgetMissingServices, Level, Redirect, ResetMachine, StopService
from ..protocol.events import CheckReport, CheckState, Command, GroupReport, ServiceReport, ServiceState, Stage, Verb
from ..protocol.labels import strip_arguments
from .health import Health
from .ownership import State
from .peers.membership import DEAD
from .service_table import OWNED, SERVING, UNSTOPPABLE

if TYPE_CHECKING:
    from ..config.model import Group
    from .context import Context
    from .dialect import Dialect

RECOVERY_TIMER = "recovery"
#: A failure of a service is forgotten after this time.
FAILURE_TIMEOUT_NS = 600 * SECOND
#: The longest pause between two restarts of a service that no other node can take.
LONGEST_RESTART_PAUSE_NS = 60 * SECOND
#: The pause between two tries to stop what no group needs here.
STOP_PAUSE_NS = 10 * SECOND
#: After so long without an answer to its status calls, a service may have died unnoticed. One call is killed
#: after 20 s, so this takes two of them.
UNKNOWN_LIMIT_NS = 30 * SECOND

_NOT_RUNNING = frozenset({ServiceState.DEAD, ServiceState.STOPPED, ServiceState.UNANSWERED, ServiceState.ABSENT})
_GROUP_ABSENT = frozenset({State.IDLE, State.FAILED})
_LOGGED = {
    ServiceState.MISSING: (Level.WARNING, "service-down"),
    ServiceState.STRAY: (Level.WARNING, "service-stray"),
    ServiceState.UNKNOWN: (Level.WARNING, "service-unknown"),
}


@dataclass
class _Failures:
    """The failures of a group since it came to this node. ``start_error``: its services never started here."""

    restarts: list[int] = field(default_factory=list)
    start_error: str = ""
    next_restart: int = 0
    #: when a health check caused a restart, if it has not passed since (ns)
    check_restart: int | None = None


class Recovery:
    """Decides when services start, restart, stop or move."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._failures: dict[str, _Failures] = {}
        self._next_stop: dict[str, int] = {}  # label of a service, or key of a removed group -> ns
        self._restarting: set[str] = set()  # services that wait for their start, and should have been running
        self._started: set[str] = set()  # services that this run has started or seen running, and not stopped since
        self._unknown_since: dict[str, int] = {}  # label -> ns
        self._logged_blockers: dict[str, str] = {}  # label -> the silent peer that the log has named

    def on_service_report(self, event: ServiceReport) -> None:
        """Store the service states that the host has reported, and log the faults."""
        context = self._context
        before = context.services.here
        context.services.here = dict(event.states)
        self._started.update(label for label, state in before.items() if state in SERVING & OWNED)
        self._started &= {label for label, state in event.states.items() if state in OWNED | {ServiceState.WAITING}}
        for label, state in event.states.items():
            if state is before.get(label):
                continue
            self._logged_blockers.pop(label, None)
            self._unknown_since.pop(label, None)
            is_restart = state is ServiceState.WAITING and before.get(label) in OWNED
            (self._restarting.add if is_restart else self._restarting.discard)(label)
            if state in _LOGGED:
                context.log(*_LOGGED[state], service=strip_arguments(label), node=context.name)
            elif state is ServiceState.STUCK:
                self._reset_machine(label)

    def on_check_report(self, event: CheckReport) -> None:
        """Store the results of the health checks, and log their changes."""
        context = self._context
        for result in context.health.update(event.results):
            facts = {"group": result.key, "check": result.name, "node": context.name, "detail": result.error}
            if result.state is CheckState.PASSING:
                context.log(Level.INFO, "check-passes", **facts)
            else:
                context.log(Level.NOTICE if result.primary_only else Level.WARNING, "check-fails", **facts)
        for key, failures in self._failures.items():
            if context.health.get(key).services is Health.PASSING:
                failures.check_restart = None

    def on_group_report(self, report: GroupReport) -> None:
        """Update the failure record of a group after the host has finished a step."""
        if report.stage is Stage.SERVICE_FAILED:
            self._failures.setdefault(report.key, _Failures(start_error=report.detail))
        elif report.stage is Stage.STARTED and report.key in self._failures:
            self._failures[report.key].start_error = ""
        elif report.stage in (Stage.STOPPED, Stage.START_FAILED):
            self._failures.pop(report.key, None)
            self._context.health.forget_services(report.key)

    def run_command(self, command: Command) -> None:
        """Carry out and answer ``pause``, ``resume`` or ``cleanup``."""
        context = self._context
        context.log(Level.NOTICE, "command", verb=command.verb.value, scope="")
        if command.verb is Verb.CLEANUP:
            self._failures.clear()
            context.add_effect(ForgetMissingServices())
            cleared = [key for key in context.table.list_configured() if context.clear_failure(key, "cleaned-up")]
            text = "this node may take again: " + ", ".join(cleared) if cleared else "restart counts are back at 0"
        elif command.verb is Verb.PAUSE:
            context.services.pause_count += not context.services.is_paused()
            text = "monitoring is paused: no service is restarted, moved or stopped. To go on: hbctl resume"
        else:
            context.services.pause_count += context.services.is_paused()
            text = "monitoring is on again"
        context.answer(command.request, True, text)

    def reconcile(self, dialect: Dialect) -> None:
        """Start, restart or stop services so that they match the states of their groups. Idempotent."""
        context = self._context
        for label, state in context.services.here.items():
            if state is ServiceState.WAITING:
                self._decide_start(label, dialect)
            elif state is ServiceState.UNKNOWN and not self._is_unwanted(label, state, dialect):
                self._move_if_status_unknown(label, dialect)
            elif self._is_unwanted(label, state, dialect) and self._is_stop_due(label):
                context.log(Level.WARNING, "service-unwanted", service=strip_arguments(label))
                context.add_effect(StopService(label))
        for label, keys in context.services.groups.items():
            if context.services.here.get(label) in _NOT_RUNNING:
                for key in keys:
                    if context.get_group(key).state is State.HELD and not dialect.is_leaving():
                        self._restart_or_move(key, label, dialect)
        for key in context.health.results:
            if key in context.table.groups and context.get_group(key).state is State.HELD and not dialect.is_leaving():
                self._recover_from_check(key, dialect)
        for key in context.table.list_removed():
            if context.get_group(key).state is State.STUCK and not dialect.is_leaving() and self._is_stop_due(key):
                context.release(key, "stop-again")

    def find_blocker(self, label: str) -> str | None:
        """Return the peer that prevents the service from starting here, or None."""
        context = self._context
        services = self._context.services
        if services.is_shared(label):
            return None
        blocking = set(OWNED)
        if context.configuration.settings.service_restarts is not None:
            blocking |= {ServiceState.STRAY, ServiceState.UNCHECKED}
        for peer in context.membership.peers.values():
            state = services.get_peer_state(peer.name, label) if peer.is_alive() else None
            if peer.is_awaited() or state in blocking or (state is ServiceState.WAITING and peer.name < context.name):
                return peer.name
        # A restart ignores peers with unknown state, because the service was running here. Leftover addresses do not
        # prove that it was.
        is_restart = label in self._restarting and label in self._started
        runners = (
            context.silent_peers.find_service_host(group, known_only=is_restart) for group in self._list_groups(label)
        )
        return next(filter(None, runners), None)

    def _decide_start(self, label: str, dialect: Dialect) -> None:
        context = self._context
        settings = self._context.configuration.settings
        if context.services.is_paused() and label in self._restarting:
            return  # the operator has stopped it, and then the daemon was restarted or reloaded
        blocker = self.find_blocker(label)
        if blocker is None:
            if context.services.is_shared(label) or dialect.is_start_acknowledged(label):
                self._started.add(label)
                context.add_effect(AllowStart(label))
        elif context.find_unfenced_peer() == blocker:
            context.fence(blocker)
        elif context.membership.peers[blocker].status == DEAD:
            self._wait_for_machine(label, blocker)
        elif context.services.get_peer_state(blocker, label) in UNSTOPPABLE and not settings.reset_on_stop_failure:
            for group in self._list_groups(label):  # it keeps running there, so the group has to go there
                if dialect.has_target(group.key):
                    context.abandon(group.key, "service-stuck-at-peer", service=strip_arguments(label), peer=blocker)

    def _wait_for_machine(self, label: str, peer: str) -> None:
        """Wait for a silent peer that may run the service. Release the group if that peer has its addresses."""
        context = self._context
        if self._logged_blockers.get(label) != peer:
            self._logged_blockers[label] = peer
            context.log(Level.WARNING, "service-waits", service=strip_arguments(label), node=context.name, peer=peer)
        for group in self._list_groups(label):
            if context.get_group(group.key).state is State.TAKING and context.silent_peers.has_address(peer, group):
                context.release(group.key, "machine-serves", to=peer, peer=peer)
                context.add_effect(Redirect(group.key))

    def _move_if_status_unknown(self, label: str, dialect: Dialect) -> None:
        context = self._context
        if context.configuration.settings.service_restarts is None or context.services.is_paused():
            return
        due = self._unknown_since.setdefault(label, context.now) + UNKNOWN_LIMIT_NS
        if context.now < due:
            self._schedule_check(due)
        elif any(
            context.services.get_peer_state(peer.name, label) is ServiceState.STOPPED
            for peer in context.membership.list_alive()
        ):
            for key in context.services.groups.get(label, ()):
                if context.get_group(key).state is State.HELD and dialect.has_target(key):
                    context.abandon(key, "service-gave-up", detail=f"{strip_arguments(label)} gives no status")

    def _restart_or_move(self, key: str, label: str, dialect: Dialect) -> None:
        context = self._context
        settings = self._context.configuration.settings
        if settings.service_restarts is None:
            return
        failures = self._failures.setdefault(key, _Failures())
        failures.restarts = [time_ns for time_ns in failures.restarts if time_ns > context.now - FAILURE_TIMEOUT_NS]
        count = len(failures.restarts)
        if context.services.is_paused() and not failures.start_error:
            return
        if (failures.start_error or count >= settings.service_restarts) and dialect.has_target(key):
            detail = failures.start_error or f"{strip_arguments(label)} is dead, after {count} restarts"
            context.abandon(key, "service-gave-up", detail=detail)
        elif context.now < failures.next_restart:
            self._schedule_check(failures.next_restart)
        elif not context.services.is_paused():
            doublings = min(max(0, count - settings.service_restarts), 10)
            pause_ns = min(settings.monitor_interval_ms * MS << doublings, LONGEST_RESTART_PAUSE_NS)
            failures.restarts.append(context.now)
            failures.next_restart = context.now + pause_ns
            context.keep(key, "service-restart", service=strip_arguments(label), count=str(count + 1))

    def _recover_from_check(self, key: str, dialect: Dialect) -> None:
        context = self._context
        limit = context.configuration.settings.service_restarts
        result = context.health.find_service_failure(key)
        if result is None or limit is None or context.services.is_paused():
            return
        failures = self._failures.setdefault(key, _Failures())
        failures.restarts = [time_ns for time_ns in failures.restarts if time_ns > context.now - FAILURE_TIMEOUT_NS]
        detail = f"the health check {result.name} fails: {result.error}"
        is_exhausted = failures.check_restart is not None or len(failures.restarts) >= limit
        # A peer of Linux-HA does not remember its failures, so it could hand the group back again and again.
        has_passed_here = context.health.get(key).services is Health.RELAPSED
        if is_exhausted and dialect.has_target(key) and (dialect.name == "native" or has_passed_here):
            context.mark_hung(key)
            context.abandon(key, "service-gave-up", detail=detail)
        elif failures.check_restart is not None and context.now < failures.check_restart + FAILURE_TIMEOUT_NS:
            self._schedule_check(failures.check_restart + FAILURE_TIMEOUT_NS)
        else:
            failures.restarts.append(context.now)
            failures.check_restart = context.now
            context.mark_hung(key)
            context.keep(key, "check-restart", detail=detail)

    def _is_unwanted(self, label: str, state: ServiceState, dialect: Dialect) -> bool:
        """Return whether the service must be stopped because none of its groups is on this node."""
        context = self._context
        keys = self._context.services.groups.get(label, ())
        if state is ServiceState.STRAY:
            may_stop = context.configuration.settings.service_restarts is not None and not context.services.is_paused()
            is_ours = may_stop and any(
                dialect.find_holder(group.key) is not None or context.silent_peers.find_obstacle(group) is not None
                for group in self._list_groups(label)
            )
        else:
            is_ours = state in OWNED and state is not ServiceState.CHANGING
        return is_ours and all(context.get_group(key).state in _GROUP_ABSENT for key in keys)

    def _is_stop_due(self, name: str) -> bool:
        now = self._context.now
        self._next_stop = {other: time_ns for other, time_ns in self._next_stop.items() if time_ns > now}
        is_due = name not in self._next_stop
        self._schedule_check(self._next_stop.setdefault(name, now + STOP_PAUSE_NS))
        return is_due

    def _reset_machine(self, label: str) -> None:
        if self._context.configuration.settings.reset_on_stop_failure and not self._context.resetting:
            self._context.resetting = True
            self._context.log(Level.CRITICAL, "stop-failed-reset", service=strip_arguments(label))
            self._context.add_effect(ResetMachine())

    def _list_groups(self, label: str) -> list[Group]:
        return [self._context.table.groups[key] for key in self._context.services.groups.get(label, ())]

    def _schedule_check(self, time_ns: int) -> None:
        self._context.set_timer(RECOVERY_TIMER, min(time_ns, self._context.get_timer(RECOVERY_TIMER) or time_ns))
