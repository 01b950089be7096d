# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is done about services, in both dialects: allow a start, restart a dead one, move its group, stop a stray one.

Rules, as Pacemaker has them for ``monitor``, ``migration-threshold`` and ``failure-timeout``:

* A service starts only when no other node may be running it, and every live peer has seen that this node wants to.
* A dead service is restarted ``service_restarts`` times. Then its group moves, if another node is able to take it.
  If none is, the group stays with its addresses, and the restarts go on with longer and longer pauses.
* A group whose service gives no status for 30 s moves, if that call works on another node. It is not restarted.
* Without ``service_restarts`` in ha.cf, dead and stray services are only reported, as Linux-HA does not act on them.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from ..protocol.clock import MS, SECOND
from ..protocol.effects import AllowStart, ForgetMissingServices, Level, Redirect, ResetMachine, StopService
from ..protocol.events import Command, GroupReport, ServicesSeen, ServiceState, Stage, Verb
from ..protocol.labels import strip_arguments
from .membership import DEAD
from .ownership import State
from .services import OWNED, SERVING, UNSTOPPABLE

if TYPE_CHECKING:
    from ..config.model import Group
    from .context import Desk
    from .dialect import Dialect

TIMER = "recovery"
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
    """Of one group, since it came to this node. ``start_error``: its services never started here."""

    restarts: list[int] = field(default_factory=list)
    start_error: str = ""
    next_restart: int = 0


class Recovery:
    """One per run of the daemon."""

    def __init__(self, desk: Desk) -> None:
        self._desk = desk
        self._failures: dict[str, _Failures] = {}
        self._next_stop: dict[str, int] = {}  # label of a service, or key of a removed group -> ns
        self._restarting: set[str] = set()  # services that wait for their start, and should have been running
        self._started: set[str] = set()  # services that this run has started or seen running, and not stopped since
        self._unknown_since: dict[str, int] = {}  # label -> ns
        self._logged_blockers: dict[str, str] = {}  # label -> the silent peer that the log has named

    def note_states(self, event: ServicesSeen) -> None:
        """The host has reported the states of the services."""
        desk = self._desk
        before, desk.services.here = desk.services.here, dict(event.states)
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
                desk.log(*_LOGGED[state], service=strip_arguments(label), node=desk.name)
            elif state is ServiceState.STUCK:
                self._reset_machine(label)

    def note_report(self, report: GroupReport) -> None:
        """The host has finished a step of a group."""
        if report.stage is Stage.SERVICE_FAILED:
            self._failures.setdefault(report.key, _Failures(start_error=report.detail))
        elif report.stage is Stage.STARTED and report.key in self._failures:
            self._failures[report.key].start_error = ""
        elif report.stage in (Stage.STOPPED, Stage.START_FAILED):
            self._failures.pop(report.key, None)

    def run_command(self, command: Command) -> None:
        """Carry out and answer ``pause``, ``resume`` or ``cleanup``."""
        desk = self._desk
        desk.log(Level.NOTICE, "command", verb=command.verb.value, scope="")
        if command.verb is Verb.CLEANUP:
            self._failures.clear()
            desk.effect(ForgetMissingServices())
            cleared = [key for key in desk.table.configured() if desk.forgive(key, "cleaned-up")]
            text = "this node may take again: " + ", ".join(cleared) if cleared else "restart counts are back at 0"
        elif command.verb is Verb.PAUSE:
            desk.services.pause_count += not desk.services.is_paused()
            text = "monitoring is paused: no service is restarted, moved or stopped. To go on: hbctl resume"
        else:
            desk.services.pause_count += desk.services.is_paused()
            text = "monitoring is on again"
        desk.answer(command.request, True, text)

    def settle(self, dialect: Dialect) -> None:
        """Compare the services with what should be. Idempotent."""
        desk = self._desk
        for label, state in desk.services.here.items():
            if state is ServiceState.WAITING:
                self._decide_start(label, dialect)
            elif state is ServiceState.UNKNOWN and not self._is_unwanted(label, state, dialect):
                self._escape_unknown(label, dialect)
            elif self._is_unwanted(label, state, dialect) and self._is_stop_due(label):
                desk.log(Level.WARNING, "service-unwanted", service=strip_arguments(label))
                desk.effect(StopService(label))
        for label, keys in desk.services.groups.items():
            for key in keys if desk.services.here.get(label) in _NOT_RUNNING else ():
                if desk.hold(key).state is State.HELD and not dialect.leaving():
                    self._recover(key, label, dialect)
        for key in desk.table.list_removed():
            if desk.hold(key).state is State.STUCK and not dialect.leaving() and self._is_stop_due(key):
                desk.release(key, "stop-again")

    def find_blocker(self, label: str) -> str | None:
        """The peer because of which a service must not start here now; None if there is none."""
        desk, services = self._desk, self._desk.services
        if services.is_shared(label):
            return None
        blocking = set(OWNED)
        if desk.configuration.settings.service_restarts is not None:
            blocking |= {ServiceState.STRAY, ServiceState.UNCHECKED}
        for peer in desk.membership.peers.values():
            state = services.get_peer_state(peer.name, label) if peer.alive() else None
            if peer.pending() or state in blocking or (state is ServiceState.WAITING and peer.name < desk.name):
                return peer.name
        # It was running here, whatever is unknown about a silent peer. A group that was left here proves no such thing.
        is_restart = label in self._restarting and label in self._started
        runners = (desk.silent_peers.find_runner(group, known_only=is_restart) for group in self._list_groups(label))
        return next(filter(None, runners), None)

    def _decide_start(self, label: str, dialect: Dialect) -> None:
        desk, settings = self._desk, self._desk.configuration.settings
        if desk.services.is_paused() and label in self._restarting:
            return  # the operator has stopped it, and then the daemon was restarted or reloaded
        blocker = self.find_blocker(label)
        if blocker is None:
            if desk.services.is_shared(label) or dialect.is_start_acknowledged(label):
                self._started.add(label)
                desk.effect(AllowStart(label))
        elif desk.suspect() == blocker:
            desk.fence(blocker)
        elif desk.membership.peers[blocker].status == DEAD:
            self._wait_for_machine(label, blocker)
        elif desk.services.get_peer_state(blocker, label) in UNSTOPPABLE and not settings.reset_on_stop_failure:
            for group in self._list_groups(label):  # it keeps running there, so the group has to go there
                if dialect.has_target(group.key):
                    desk.abandon(group.key, "service-stuck-at-peer", service=strip_arguments(label), peer=blocker)

    def _wait_for_machine(self, label: str, peer: str) -> None:
        """If that machine still serves, its clients must not come here, where the service does not run."""
        desk = self._desk
        if self._logged_blockers.get(label) != peer:
            self._logged_blockers[label] = peer
            desk.log(Level.WARNING, "service-waits", service=strip_arguments(label), node=desk.name, peer=peer)
        for group in self._list_groups(label):
            if desk.hold(group.key).state is State.TAKING and desk.silent_peers.has_address(peer, group):
                desk.release(group.key, "machine-serves", to=peer, peer=peer)
                desk.effect(Redirect(group.key))

    def _escape_unknown(self, label: str, dialect: Dialect) -> None:
        desk = self._desk
        if desk.configuration.settings.service_restarts is None or desk.services.is_paused():
            return
        due = self._unknown_since.setdefault(label, desk.now) + UNKNOWN_LIMIT_NS
        if desk.now < due:
            self._arm(due)
        elif any(
            desk.services.get_peer_state(peer.name, label) is ServiceState.STOPPED for peer in desk.membership.alive()
        ):
            for key in desk.services.groups.get(label, ()):
                if desk.hold(key).state is State.HELD and dialect.has_target(key):
                    desk.abandon(key, "service-gave-up", detail=f"{strip_arguments(label)} gives no status")

    def _recover(self, key: str, label: str, dialect: Dialect) -> None:
        desk, settings = self._desk, self._desk.configuration.settings
        if settings.service_restarts is None:
            return
        failures = self._failures.setdefault(key, _Failures())
        failures.restarts = [at for at in failures.restarts if at > desk.now - FAILURE_TIMEOUT_NS]
        count = len(failures.restarts)
        if desk.services.is_paused() and not failures.start_error:
            return
        if (failures.start_error or count >= settings.service_restarts) and dialect.has_target(key):
            detail = failures.start_error or f"{strip_arguments(label)} is dead, after {count} restarts"
            desk.abandon(key, "service-gave-up", detail=detail)
        elif desk.now < failures.next_restart:
            self._arm(failures.next_restart)
        elif not desk.services.is_paused():
            doublings = min(max(0, count - settings.service_restarts), 10)
            pause_ns = min(settings.monitor_interval_ms * MS << doublings, LONGEST_RESTART_PAUSE_NS)
            failures.restarts.append(desk.now)
            failures.next_restart = desk.now + pause_ns
            desk.keep(key, "service-restart", service=strip_arguments(label), count=str(count + 1))

    def _is_unwanted(self, label: str, state: ServiceState, dialect: Dialect) -> bool:
        """Is the service to be stopped, although no group is being stopped?"""
        desk, keys = self._desk, self._desk.services.groups.get(label, ())
        if state is ServiceState.STRAY:
            may_stop = desk.configuration.settings.service_restarts is not None and not desk.services.is_paused()
            is_ours = may_stop and any(
                dialect.holder(group.key) is not None or desk.silent_peers.find_obstacle(group) is not None
                for group in self._list_groups(label)
            )
        else:
            is_ours = state in OWNED and state is not ServiceState.CHANGING
        return is_ours and all(desk.hold(key).state in _GROUP_ABSENT for key in keys)

    def _is_stop_due(self, name: str) -> bool:
        now = self._desk.now
        self._next_stop = {other: at for other, at in self._next_stop.items() if at > now}
        is_due = name not in self._next_stop
        self._arm(self._next_stop.setdefault(name, now + STOP_PAUSE_NS))
        return is_due

    def _reset_machine(self, label: str) -> None:
        if self._desk.configuration.settings.reset_on_stop_failure and not self._desk.resetting:
            self._desk.resetting = True
            self._desk.log(Level.CRITICAL, "stop-failed-reset", service=strip_arguments(label))
            self._desk.effect(ResetMachine())

    def _list_groups(self, label: str) -> list[Group]:
        return [self._desk.table.groups[key] for key in self._desk.services.groups.get(label, ())]

    def _arm(self, at: int) -> None:
        self._desk.arm(TIMER, min(at, self._desk.armed(TIMER) or at))
