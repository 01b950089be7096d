# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What all parts of the classic dialect share: who holds what, and the ownership table kept in step with it.

Level-triggered where the protocol is not: after every event the table is compared with ``mine``, so that a class that
is ours is taken as soon as it can be, and one that is not is let go.
"""

from __future__ import annotations

import enum
from collections.abc import Collection
from typing import Callable

from ...protocol.effects import Level, Redirect
from ..context import Desk
from ..ownership import State
from ..silent_peers import Obstacle
from .messages import Holding


class Phase(enum.Enum):
    """How far a node is with the resources of the cluster: the C daemon's states."""

    INIT = "init"  # not active yet: nothing may be said or believed about resources
    STARTING = "starting"  # we have asked what the other node holds
    BOTH_STARTING = "both-starting"  # and it has asked us
    RECEIVED = "received"  # somebody has said what it holds; not settled
    STABLE = "stable"  # our own groups are decided
    SHUTDOWN = "shutdown"  # we give up everything


class Turn(enum.Enum):
    """What moves it."""

    ACTIVATED = "activated"
    PEER_STARTING = "peer-starting"
    RESOURCE = "resource"  # a report of any node, ourselves included
    SETTLED = "settled"  # the other node is stable, or we need not wait any longer
    LEAVE = "leave"


_P, _T = Phase, Turn

TABLE: dict[tuple[Phase, Turn], tuple[Phase, str]] = {
    (_P.INIT, _T.ACTIVATED): (_P.STARTING, "start-up is complete: ask what the other node holds"),
    (_P.STARTING, _T.PEER_STARTING): (_P.BOTH_STARTING, "the other node starts, too"),
    (_P.STARTING, _T.RESOURCE): (_P.RECEIVED, "first report"),
    (_P.STARTING, _T.SETTLED): (_P.STABLE, "nobody is there to report"),
    (_P.BOTH_STARTING, _T.PEER_STARTING): (_P.BOTH_STARTING, "asked again"),
    (_P.BOTH_STARTING, _T.RESOURCE): (_P.RECEIVED, "first report"),
    (_P.BOTH_STARTING, _T.SETTLED): (_P.STABLE, "nobody is there to report"),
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
_FREE = frozenset({State.IDLE, State.FOUND, State.CLAIMING})
#: over, one way or the other
_SETTLED = frozenset({State.HELD, State.FAILED, State.STUCK})


class Ledger:
    """State of the classic resource protocol; ``theirs`` None: the other node has not told since it (re)started."""

    def __init__(self, desk: Desk) -> None:
        self.desk = desk
        self.phase = Phase.INIT
        self.mine = Holding.NONE
        self.theirs: Holding | None = None
        self.other_stable = False
        self.takeover_running = False
        self.need_failback = False
        #: the other node has begun its shutdown
        self.peer_stops = False
        #: groups that are being released without a hand-over: the other node has them, and does not announce them
        self.returned: set[str] = set()
        #: groups of a class of ours that wait all the same: the other node has not said yet that it has let them go
        self.withheld: Collection[str] = ()
        #: (code, other node) for the log when a class is taken or let go
        self.why_take = ("nobody-holds", "")
        self.why_release = ("conflict-lost", "")
        self._waiting: list[tuple[Callable[[], bool], Callable[[], None]]] = []
        self._in_use = False  # a group was not taken, because another machine has it
        self._obstacles: dict[str, Obstacle] = {}  # key -> what the log has last named for it
        self._terms: tuple[object, ...] = ()  # what the last reconciliation of all groups was made with

    # --- questions ----------------------------------------------------------------------------------------

    def keys(self, holding: Holding) -> tuple[str, ...]:
        """Keys of the groups in these classes, in file order."""
        return tuple(key for key in self.desk.table.configured() if self.of(key) & holding)

    def of(self, key: str) -> Holding:
        """The class of a group."""
        return Holding.LOCAL if self.desk.local(key) else Holding.FOREIGN

    def peer(self) -> str | None:
        """The other node: the first live one that has not said goodbye, in configuration order."""
        return next((peer.name for peer in self.desk.membership.alive() if not peer.goodbye), None)

    def stable(self) -> bool:
        """Are our own groups decided?"""
        return self.phase is Phase.STABLE

    def shared(self) -> Holding:
        """The classes that both nodes hold."""
        return self.mine & (self.theirs or Holding.NONE).mirrored()

    def orphaned(self) -> Holding:
        """The classes that neither node holds, by what the other one has said."""
        return Holding.NONE if self.theirs is None else ~(self.mine | self.theirs.mirrored())

    def quiet(self) -> bool:
        """Is no job waiting for the host?"""
        return not self._waiting

    def settled(self, holding: Holding) -> bool:
        """Has every group of these classes, as far as they are ours, its addresses up, or failed for good?"""
        holds = [self.desk.hold(key) for key in self.keys(holding & self.mine) if key not in self.withheld]
        return all(hold.state in _SETTLED or (hold.state is State.TAKING and hold.address) for hold in holds)

    def actually_held(self) -> Holding:
        """Classes by what the table says: a class counts when a group of it is held, or it has none."""
        held = Holding.NONE
        for holding in (Holding.LOCAL, Holding.FOREIGN):
            keys = self.keys(holding)
            if not keys or any(self.desk.hold(key).holding() for key in keys):
                held |= holding
        return held

    # --- what changes -------------------------------------------------------------------------------------

    def step(self, turn: Turn) -> bool:
        """Move the phase; False (and nothing changes) where the turn means nothing."""
        row = TABLE.get((self.phase, turn))
        if row is None:
            self.desk.log(Level.DEBUG, "classic-ignored", what=turn.value, phase=self.phase.value)
            return False
        if row[0] is not self.phase:
            self.desk.log(Level.DEBUG, "classic-phase", phase=row[0].value, why=row[1])
            self.phase = row[0]
        return True

    def take(self, holding: Holding, code: str, origin: str | None) -> None:
        """These classes are ours from now on; groups that would not start before get another chance."""
        self.mine |= holding
        self.why_take = (code, origin or "")
        for key in self.keys(holding):
            self.desk.forgive(key, "retry")

    def release(self, holding: Holding, code: str, to: str | None) -> None:
        """These classes are not ours any more; what is still held of them is released."""
        self.mine &= ~holding
        self.why_release = (code, to or "")

    def announce(self, holding: Holding) -> list[str]:
        """Announce again the groups of these classes that are up and stay here; returns their keys."""
        holds = (self.desk.hold(key) for key in self.keys(holding))
        keys = [hold.key for hold in holds if hold.address and hold.state in (State.TAKING, State.HELD)]
        for key in keys:
            self.desk.announce(key)
        return keys

    def later(self, ready: Callable[[], bool], job: Callable[[], None]) -> None:
        """Do ``job`` after the event in which ``ready()`` is true for the first time, at the earliest this one."""
        self._waiting.append((ready, job))

    def drop_jobs(self) -> None:
        """Forget what was planned."""
        self._waiting = []

    def work(self) -> None:
        """Bring the table in step with ``mine``, then do the jobs whose time has come, in order."""
        self._reconcile()
        progress = True
        while progress:
            progress = False
            for entry in tuple(self._waiting):
                if entry in self._waiting and entry[0]():
                    self._waiting.remove(entry)
                    entry[1]()
                    progress = True
            if progress:
                self._reconcile()

    def forget_untaken(self) -> None:
        """The other node is back: a class of which nothing could be taken meanwhile is not ours."""
        if self.desk.configuration.settings.fences or self._in_use:
            self.mine &= self.actually_held()
        self._in_use = False
        self.look_again()

    def retry(self) -> None:
        """Try again what would not start or stop a while ago."""
        for key in tuple(self.desk.table.holds) if self.phase is not Phase.SHUTDOWN else ():
            state, ours = self.desk.hold(key).state, key in self.desk.table.groups and self.of(key) & self.mine
            if state is State.FAILED and ours:
                self.desk.forgive(key, "retry")
            elif state is State.STUCK and ours:
                self.desk.keep(key, "stop-failed-kept")
            elif state is State.STUCK:
                self.desk.release(key, "stop-again", peer=self.peer() or "?")

    def look_again(self) -> None:
        """Reconcile every group with the event in hand."""
        self._terms = ()

    def _reconcile(self) -> None:
        """Every group, if something is different that concerns all of them; else those to which something happened."""
        table = self.desk.table
        told = (self.phase, self.mine, self.theirs, self.peer_stops, len(table.holds))
        terms = (*told, frozenset(self.withheld), self.desk.hushed(), self.desk.configuration)
        keys = table.configured() if terms != self._terms else [key for key in table.changed if key in table.groups]
        self._terms = terms
        table.changed.clear()
        if self.phase in (Phase.INIT, Phase.SHUTDOWN):
            return
        for key in keys:
            if self.of(key) & self.mine:
                self._take_group(key)
            elif self.peer_stops and not table.groups[key].services():
                self._take_group(key)  # before the C daemon removes the addresses, so that clients lose nothing
            elif self.stable() or self.of(key) & (self.theirs or Holding.NONE).mirrored():
                self._release_group(key)

    def _take_group(self, key: str) -> None:
        desk, state = self.desk, self.desk.hold(key).state
        code, origin = self.why_take
        if state is State.FOUND:
            code = "adopted"
        if desk.table.awaits(key):
            return  # its stop under its former name would remove the addresses again
        served = any(peer.last_status_ns is not None for peer in desk.membership.peers.values())
        obstacle = desk.silent_peers.find_obstacle(desk.table.groups[key]) if state is State.IDLE else None
        if obstacle is None:
            self._obstacles.pop(key, None)
        elif obstacle != self._obstacles.get(key):
            desk.log(Level.WARNING, obstacle.code, group=key, peer=obstacle.peer)
            self._obstacles = {name: former for name, former in self._obstacles.items() if name in desk.table.groups}
            self._obstacles[key] = obstacle
        if obstacle or (state is State.IDLE and (desk.stands_back() or desk.in_use(key, served=served))):
            self._in_use = True
            return
        suspect = desk.suspect() if state is State.IDLE else None
        if suspect is not None and key not in self.withheld and not desk.hushed():
            desk.fence(suspect)
        elif state in _FREE and key not in self.withheld and not desk.hushed():
            desk.take(key, code, origin=origin or None, peer=origin or "?")
        elif state is State.GIVING and not desk.hushed():
            desk.keep(key, "target-gone", peer=desk.hold(key).to or "?")

    def _release_group(self, key: str) -> None:
        desk, state = self.desk, self.desk.hold(key).state
        code, peer = self.why_release
        if state in (State.HELD, State.TAKING):
            desk.release(key, code, to=peer or None, peer=peer or "?")
        elif state is State.FOUND:
            desk.release(key, "swept", peer=self.peer() or "?")
        else:
            return
        self.returned.add(key)
        desk.effect(Redirect(key))
