# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shared state of the classic dialect: which node holds which class of groups.

After every event, the ownership table is compared with ``own_classes``. Groups of these classes are taken as soon as
possible, and the others are released.
"""

from __future__ import annotations

import enum
from collections.abc import Collection
from typing import Callable

from ...protocol.effects import Level, Redirect
from ..context import Context
from ..ownership import State
from ..peers.silent_peers import Obstacle
from .messages import Holding


class Phase(enum.Enum):
    """The phases of the resource protocol, as in the C daemon."""

    INIT = "init"  # not active yet: resource reports are neither sent nor accepted
    STARTING = "starting"  # we have asked what the other node holds
    BOTH_STARTING = "both-starting"  # and it has asked us
    RECEIVED = "received"  # a node has reported its resources; ours are not decided yet
    STABLE = "stable"  # our own groups are decided
    SHUTDOWN = "shutdown"  # we give up everything


class PhaseInput(enum.Enum):
    """The inputs that change the phase."""

    ACTIVATED = "activated"
    PEER_STARTING = "peer-starting"
    RESOURCE = "resource"  # a report of any node, ourselves included
    SETTLED = "settled"  # the other node is stable, or we need not wait any longer
    LEAVE = "leave"


_P = Phase
_T = PhaseInput

TABLE: dict[tuple[Phase, PhaseInput], tuple[Phase, str]] = {
    (_P.INIT, _T.ACTIVATED): (_P.STARTING, "start-up is complete: ask what the other node holds"),
    (_P.STARTING, _T.PEER_STARTING): (_P.BOTH_STARTING, "the other node starts, too"),
    (_P.STARTING, _T.RESOURCE): (_P.RECEIVED, "first report"),
    (_P.STARTING, _T.SETTLED): (_P.STABLE, "no peer is alive"),
    (_P.BOTH_STARTING, _T.PEER_STARTING): (_P.BOTH_STARTING, "asked again"),
    (_P.BOTH_STARTING, _T.RESOURCE): (_P.RECEIVED, "first report"),
    (_P.BOTH_STARTING, _T.SETTLED): (_P.STABLE, "no peer is alive"),
    (_P.RECEIVED, _T.PEER_STARTING): (_P.RECEIVED, "answered again"),
    (_P.RECEIVED, _T.RESOURCE): (_P.RECEIVED, "another report"),
    (_P.RECEIVED, _T.SETTLED): (_P.STABLE, "our own groups can be taken"),
    (_P.STABLE, _T.PEER_STARTING): (_P.STABLE, "the other node has come back"),
    (_P.STABLE, _T.RESOURCE): (_P.STABLE, "a report, settled long ago"),
    (_P.INIT, _T.LEAVE): (_P.SHUTDOWN, "stopped before it was active"),
    (_P.STARTING, _T.LEAVE): (_P.SHUTDOWN, "asked to stop"),
    (_P.BOTH_STARTING, _T.LEAVE): (_P.SHUTDOWN, "asked to stop"),
    (_P.RECEIVED, _T.LEAVE): (_P.SHUTDOWN, "asked to stop"),
    (_P.STABLE, _T.LEAVE): (_P.SHUTDOWN, "asked to stop"),
    (_P.SHUTDOWN, _T.PEER_STARTING): (_P.SHUTDOWN, "answered: we hold nothing"),
    (_P.SHUTDOWN, _T.RESOURCE): (_P.SHUTDOWN, "a report that does not matter to us any more"),
}

#: phases in which our own groups are decided
SETTLED = frozenset({Phase.STABLE, Phase.SHUTDOWN})


#: nothing of the group is here, and a take is possible
_FREE = frozenset({State.IDLE, State.LEFTOVER, State.CLAIMING})
#: the start has succeeded or failed
_START_FINISHED = frozenset({State.HELD, State.FAILED, State.STUCK})


class ClassicState:
    """The state of the resource protocol. ``peer_classes`` is None until the peer reports after its start."""

    def __init__(self, context: Context) -> None:
        self.context = context
        self.phase = Phase.INIT
        self.own_classes = Holding.NONE
        self.peer_classes: Holding | None = None
        self.is_peer_stable = False
        self.takeover_running = False
        self.need_failback = False
        #: the other node has begun its shutdown
        self.is_peer_stopping = False
        #: groups that are being released without a hand-over: the other node has them, and does not announce them
        self.returned: set[str] = set()
        #: our groups that are not taken until the peer confirms that it has released them
        self.withheld: Collection[str] = ()
        #: (code, other node) for the log when a class is taken or let go
        self.take_reason = ("nobody-holds", "")
        self.release_reason = ("conflict-lost", "")
        self._jobs: list[tuple[Callable[[], bool], Callable[[], None]]] = []
        self._in_use = False  # a group was not taken, because another machine has it
        self._obstacles: dict[str, Obstacle] = {}  # key -> what the log has last named for it
        self._last_inputs: tuple[object, ...] = ()  # the inputs of the last reconciliation of all groups

    # --- queries ------------------------------------------------------------------------------------------

    def list_keys(self, holding: Holding) -> tuple[str, ...]:
        """Return the keys of the groups in these classes, in file order."""
        return tuple(key for key in self.context.table.list_configured() if self.get_class(key) & holding)

    def get_class(self, key: str) -> Holding:
        """Return the class of a group: local or foreign."""
        return Holding.LOCAL if self.context.is_preferred_here(key) else Holding.FOREIGN

    def find_peer(self) -> str | None:
        """Return the first live peer that has not sent ``shutdone``, or None."""
        return next((peer.name for peer in self.context.membership.list_alive() if not peer.has_left), None)

    def is_stable(self) -> bool:
        """Return whether the holder of our own groups is decided."""
        return self.phase is Phase.STABLE

    def get_shared_classes(self) -> Holding:
        """Return the classes that both nodes hold."""
        return self.own_classes & (self.peer_classes or Holding.NONE).to_peer_view()

    def get_orphaned_classes(self) -> Holding:
        """Return the classes that neither node holds, according to the peer's report."""
        return Holding.NONE if self.peer_classes is None else ~(self.own_classes | self.peer_classes.to_peer_view())

    def is_idle(self) -> bool:
        """Return whether no deferred job is waiting."""
        return not self._jobs

    def is_start_finished(self, holding: Holding) -> bool:
        """Return whether each of our groups in these classes has its addresses up or has failed."""
        groups = [
            self.context.get_group(key)
            for key in self.list_keys(holding & self.own_classes)
            if key not in self.withheld
        ]
        return all(
            group.state in _START_FINISHED or (group.state is State.TAKING and group.has_addresses) for group in groups
        )

    def compute_held_classes(self) -> Holding:
        """Return the classes that have a held group in the ownership table, or have no groups."""
        held = Holding.NONE
        for holding in (Holding.LOCAL, Holding.FOREIGN):
            keys = self.list_keys(holding)
            if not keys or any(self.context.get_group(key).is_held() for key in keys):
                held |= holding
        return held

    # --- updates ------------------------------------------------------------------------------------------

    def advance_phase(self, trigger: PhaseInput) -> bool:
        """Apply an input to the phase. Return False if the current phase ignores it."""
        row = TABLE.get((self.phase, trigger))
        if row is None:
            self.context.log(Level.DEBUG, "classic-ignored", what=trigger.value, phase=self.phase.value)
            return False
        if row[0] is not self.phase:
            self.context.log(Level.DEBUG, "classic-phase", phase=row[0].value, why=row[1])
            self.phase = row[0]
        return True

    def take(self, holding: Holding, code: str, origin: str | None) -> None:
        """Mark these classes as ours, and clear the failed starts of their groups."""
        self.own_classes |= holding
        self.take_reason = (code, origin or "")
        for key in self.list_keys(holding):
            self.context.clear_failure(key, "retry")

    def release(self, holding: Holding, code: str, to: str | None) -> None:
        """Mark these classes as no longer ours. Reconciliation then releases their groups."""
        self.own_classes &= ~holding
        self.release_reason = (code, to or "")

    def announce(self, holding: Holding) -> list[str]:
        """Announce again the groups of these classes that are up and stay here; returns their keys."""
        groups = (self.context.get_group(key) for key in self.list_keys(holding))
        keys = [group.key for group in groups if group.has_addresses and group.state in (State.TAKING, State.HELD)]
        for key in keys:
            self.context.announce(key)
        return keys

    def defer_job(self, ready: Callable[[], bool], job: Callable[[], None]) -> None:
        """Run ``job`` after the first event, including the current one, at which ``ready()`` is true."""
        self._jobs.append((ready, job))

    def drop_jobs(self) -> None:
        """Discard all deferred jobs."""
        self._jobs = []

    def reconcile_and_run_jobs(self) -> None:
        """Reconcile the groups, then run the deferred jobs that are ready, in order."""
        self._reconcile()
        progress = True
        while progress:
            progress = False
            for entry in tuple(self._jobs):
                if entry in self._jobs and entry[0]():
                    self._jobs.remove(entry)
                    entry[1]()
                    progress = True
            if progress:
                self._reconcile()

    def drop_untaken_classes(self) -> None:
        """Give up the classes of which no group could be taken while the peer was away."""
        if self.context.configuration.settings.fences or self._in_use:
            self.own_classes &= self.compute_held_classes()
        self._in_use = False
        self.mark_all_pending()

    def retry_failed_groups(self) -> None:
        """Retry the groups that failed to start or stop."""
        if self.phase is not Phase.SHUTDOWN:
            for key in tuple(self.context.table.states):
                state = self.context.get_group(key).state
                ours = key in self.context.table.groups and self.get_class(key) & self.own_classes
                if state is State.FAILED and ours:
                    self.context.clear_failure(key, "retry")
                elif state is State.STUCK and ours:
                    self.context.keep(key, "stop-failed-kept")
                elif state is State.STUCK:
                    self.context.release(key, "stop-again", peer=self.find_peer() or "?")

    def mark_all_pending(self) -> None:
        """Make the next reconciliation check all groups."""
        self._last_inputs = ()

    def _reconcile(self) -> None:
        """Take or release groups to match our classes. Check only changed groups, unless a shared input has changed."""
        table = self.context.table
        protocol_state = (self.phase, self.own_classes, self.peer_classes, self.is_peer_stopping, len(table.states))
        inputs = (*protocol_state, frozenset(self.withheld), self.context.is_suppressed(), self.context.configuration)
        keys = (
            table.list_configured()
            if inputs != self._last_inputs
            else [key for key in table.changed if key in table.groups]
        )
        self._last_inputs = inputs
        table.changed.clear()
        if self.phase in (Phase.INIT, Phase.SHUTDOWN):
            return
        for key in keys:
            if self.get_class(key) & self.own_classes:
                self._take_group(key)
            elif self.is_peer_stopping and not table.groups[key].services():
                self._take_group(key)  # before the C daemon removes the addresses, so that clients lose nothing
            elif self.is_stable() or self.get_class(key) & (self.peer_classes or Holding.NONE).to_peer_view():
                self._release_group(key)

    def _take_group(self, key: str) -> None:
        context = self.context
        state = self.context.get_group(key).state
        code, origin = self.take_reason
        if state is State.LEFTOVER:
            code = "adopted"
        if context.table.has_stopping_predecessor(key):
            return  # its stop under its former name would remove the addresses again
        served = any(peer.last_status_ns is not None for peer in context.membership.peers.values())
        obstacle = context.silent_peers.find_obstacle(context.table.groups[key]) if state is State.IDLE else None
        if obstacle is None:
            self._obstacles.pop(key, None)
        elif obstacle != self._obstacles.get(key):
            context.log(Level.WARNING, obstacle.code, group=key, peer=obstacle.peer)
            self._obstacles = {name: former for name, former in self._obstacles.items() if name in context.table.groups}
            self._obstacles[key] = obstacle
        if obstacle or (
            state is State.IDLE and (context.must_yield_to_clone() or context.is_address_in_use(key, served=served))
        ):
            self._in_use = True
            return
        unfenced_peer = context.find_unfenced_peer() if state is State.IDLE else None
        if unfenced_peer is not None and key not in self.withheld and not context.is_suppressed():
            context.fence(unfenced_peer)
        elif state in _FREE and key not in self.withheld and not context.is_suppressed():
            context.take(key, code, origin=origin or None, peer=origin or "?")
        elif state is State.GIVING and not context.is_suppressed():
            context.keep(key, "target-gone", peer=context.get_group(key).to or "?")

    def _release_group(self, key: str) -> None:
        context = self.context
        state = self.context.get_group(key).state
        code, peer = self.release_reason
        if state in (State.HELD, State.TAKING):
            context.release(key, code, to=peer or None, peer=peer or "?")
        elif state is State.LEFTOVER:
            context.release(key, "swept", peer=self.find_peer() or "?")
        else:
            return
        self.returned.add(key)
        context.add_effect(Redirect(key))
