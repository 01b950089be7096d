# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The desk a dialect works at: the only way in which ownership is changed and effects are produced.

The node lays the configuration, the membership, the ownership table and the time of the current event on it, and
collects the effects afterwards. Starts and announcements come first among them, because a client is waiting for
those; the rest keeps its order.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Callable

from ..config.model import Configuration
from ..protocol.effects import (
    AbandonGroup,
    Announce,
    Answer,
    Effect,
    Effects,
    Exit,
    Fence,
    Level,
    Log,
    ReleaseGroup,
    Send,
    Silence,
    TakeGroup,
)
from ..protocol.events import Outsider, ServiceState
from ..protocol.memory import Memory
from ..protocol.message import Message, Value
from ..protocol.reasons import CATALOGUE, sentence
from .address_conflicts import Sightings
from .fencing import Fencing
from .foreign_daemons import Outsiders
from .membership import INIT, Membership
from .ownership import Ask, Hold, Order, Ownership, State, ensure
from .services import OWNED, ServiceTable
from .silent_peers import SilentPeers

#: The timer of the next try to fence somebody.
FENCING = "fencing"


@dataclass(frozen=True)
class Move:
    """The last time a group came here or left here. ``origin`` and ``target``: node names where known."""

    key: str
    origin: str | None
    target: str | None
    code: str
    facts: dict[str, str]
    at_ns: int


class Desk:
    """Shared by the node and its steering dialect. ``now``: the time of the event in hand (ns)."""

    def __init__(self, name: str, configuration: Configuration, now: int) -> None:
        self.name = name
        self.configuration = configuration
        self.now = now
        self.started_ns = now
        self.late_ns = 0  # how long after a deadline the event in hand came
        self.status = INIT  # our own: init, up, active
        self.membership = Membership(name, configuration.settings, now)
        self.table = Ownership(configuration.groups, now)
        self.carrier_lost: frozenset[str] = frozenset()
        self.mute = False  # this machine has no address of its own to send heartbeats from
        self.resetting = False  # this machine is about to reboot, because a service does not stop
        self.outsiders = Outsiders()
        self.sightings = Sightings(name, self.outsiders)
        self.fencing = Fencing()
        self.services = ServiceTable(configuration.groups, {})
        self.silent_peers = SilentPeers(self)
        self.still = False  # the event in hand told nothing new: no need to reconcile
        self.last_move: Move | None = None
        #: (origin, target, code) -> how often; a name that is not known is empty
        self.moves: Counter[tuple[str, str, str]] = Counter()
        self._planned: dict[str, Move] = {}  # moves that have begun, and may still be undone
        self._hush_until: int | None = None
        self.report_status: Callable[[], None] = lambda: None  # the node puts its own status sender here
        self._urgent: list[Effect] = []
        self._rest: list[Effect] = []
        self._timers: dict[str, int] = {}

    def remember(self, memory: Memory) -> None:
        """Take in what an earlier daemon has saved."""
        peers = self.membership.peers
        self.sightings.remember({peer: macs for peer, macs in memory.macs.items() if peer in peers})
        self.silent_peers.unstopped = set(memory.unstopped.intersection(peers))
        self.silent_peers.stopped = set(memory.stopped.intersection(peers))
        self.silent_peers.doubted = set(memory.doubted.intersection(peers))
        self.services.pause_count = memory.pause_count

    def get_memory(self) -> Memory:
        """What the next daemon has to know."""
        left = {peer.name for peer in self.membership.peers.values() if peer.goodbye}
        return Memory(
            macs=self.sightings.machines,
            unstopped=frozenset(self.silent_peers.unstopped),
            stopped=frozenset(self.silent_peers.stopped | left),
            doubted=frozenset(self.silent_peers.doubted),
            pause_count=self.services.pause_count,
        )

    # --- groups -------------------------------------------------------------------------------------------

    def hold(self, key: str) -> Hold:
        """The table's row of a group (KeyError when it is not known)."""
        return self.table[key]

    def preferred(self, key: str) -> str:
        """The node named in the group's haresources line; empty for a group that has vanished."""
        group = self.table.groups.get(key)
        return group.preferred if group else ""

    def local(self, key: str) -> bool:
        """Is this node the group's preferred one?"""
        return self.preferred(key) == self.name

    def in_use(self, key: str, *, served: bool) -> bool:
        """Does a machine outside of the cluster have an address of the group, so that it must not be taken?

        ``served``: the cluster has held it before. Then it is taken over in any case, unless this node has a clone."""
        if (served or self.configuration.settings.take_used_addresses) and not self.outsiders.has_namesake():
            return False
        ips = [item.ip for item in self.table.groups[key].addresses()]
        # This node may have started deaf. It must not reset a peer that serves.
        if self.suspect() and any(self.sightings.at_unheard_peer(ip, self.membership) for ip in ips):
            return True
        return any(self.sightings.strangers(ip, self.membership) for ip in ips)

    def stands_back(self) -> bool:
        """Is a peer gone, whose groups another machine with our name is going to take?"""
        peers = self.membership.peers.values()
        return Outsider.OLDER_NAMESAKE in self.outsiders and any(peer.goodbye or not peer.alive() for peer in peers)

    def claim(self, key: str, code: str, **facts: str) -> bool:
        """Tell the peers that this node is going to take a group; nothing is touched yet."""
        return self._ask(key, Ask.CLAIM, code, facts)

    def withdraw(self, key: str, code: str, **facts: str) -> bool:
        """Take a claim back."""
        return self._ask(key, Ask.WITHDRAW, code, facts)

    def take(self, key: str, code: str, *, origin: str | None = None, **facts: str) -> bool:
        """Bring a group up here. ``origin``: whom it comes from."""
        done = self._ask(key, Ask.TAKE, code, facts)
        if done:
            self._moved(Move(key, origin, self.name, code, facts, self.now))
        return done

    def give(self, key: str, to: str, code: str, **facts: str) -> bool:
        """Begin a planned move: services stop (SERVICES_STOPPED follows), addresses stay."""
        done = self._ask(key, Ask.GIVE, code, facts, to)
        if done:
            self._planned[key] = Move(key, self.name, to, code, facts, self.now)
        return done

    def keep(self, key: str, code: str, **facts: str) -> bool:
        """Take a group again that was being given, or would not stop: it does not move."""
        return self._ask(key, Ask.TAKE, code, facts)

    def release(self, key: str, code: str, *, to: str | None = None, **facts: str) -> bool:
        """Take everything of a group down (STOPPED follows). ``to``: who has it now."""
        hold, move = self.hold(key), self._planned.pop(key, None)
        if hold.to is None:
            has_moved = hold.holding() and hold.state is not State.STUCK
            move = Move(key, self.name, to, code, facts, self.now) if has_moved else None
        done = self._ask(key, Ask.RELEASE, code, facts, to)
        if done and move is not None:
            self._moved(move)
        return done

    def abandon(self, key: str, code: str, **facts: str) -> bool:
        """Take down a group whose services cannot run here (START_FAILED follows)."""
        done = self._ask(key, Ask.ABANDON, code, facts)
        if done:
            self._moved(Move(key, self.name, None, code, facts, self.now))
        return done

    def list_running_services(self) -> dict[str, ServiceState]:
        """Label -> state of the services that this daemon has started and not stopped."""
        return {label: state for label, state in self.services.here.items() if state in OWNED}

    def forgive(self, key: str, code: str, **facts: str) -> bool:
        """Forget that a group would not start here."""
        return self._ask(key, Ask.FORGIVE, code, facts)

    def announce(self, key: str) -> None:
        """Tell the network again where the group's addresses are."""
        self._urgent.append(Announce(key))

    def silence(self, key: str) -> None:
        """Do not repeat the group's announcements any more."""
        self._urgent.append(Silence(key))

    def _moved(self, move: Move) -> None:
        self.last_move = move
        self.moves[move.origin or "", move.target or "", move.code] += 1

    def _ask(self, key: str, ask: Ask, code: str, facts: dict[str, str], to: str | None = None) -> bool:
        """True: the table had a row for it, and it was carried out."""
        orders = self.table.apply(key, ask, self.now, to)
        if orders is None:
            return False
        if ask in (Ask.GIVE, Ask.RELEASE, Ask.ABANDON):  # clients are to go to the next holder from now on
            self._urgent = [effect for effect in self._urgent if effect != Announce(key)]
        self.order(_complete(order, code, facts, to) for order in orders)
        self.log(Level.DEBUG if ask in (Ask.CLAIM, Ask.WITHDRAW) else Level.NOTICE, code, group=key, **facts)
        return True

    def order(self, orders: Iterable[Order]) -> None:
        """What the table wants done by the host."""
        for order in orders:
            (self._urgent if isinstance(order, (TakeGroup, Silence)) else self._rest).append(order)

    # --- fencing ------------------------------------------------------------------------------------------

    def suspect(self) -> str | None:
        """A silent peer that has to be fenced before anything is taken; None without fence devices."""
        return self.fencing.suspect(self.membership) if self.configuration.settings.fences else None

    def fence(self, name: str) -> None:
        """Something would be taken, were it not for this peer. Harmless while it is being fenced."""
        peer, rank = self.membership.peers[name], self.membership.rank
        duel = bool(self.table.held()) or peer.last_status_ns is None
        if self.fencing.begin(name, self.now, courtesy=duel and rank(self.name) > rank(name)):
            self.effect(Fence(name))
            self.log(Level.WARNING, "fencing", peer=name, tries=str(self.fencing.cases[name].tries))
        elif not self.fencing.cases[name].is_busy:
            self.arm(FENCING, self.fencing.cases[name].next_ns)

    # --- messages, logs, answers --------------------------------------------------------------------------

    def send(self, *pairs: tuple[str, Value]) -> None:
        """Send a message of these fields (``t`` and, where directed, ``dest`` among them) to the cluster."""
        self._rest.append(Send(Message.of(*pairs)))

    def send_status(self) -> None:
        """Send our own status now, besides the keepalive."""
        self.report_status()

    def hush(self, until_ns: int) -> None:
        """Say nothing until then (ns): our own state has to be compared with that of others first."""
        self._hush_until = until_ns

    def hushed(self) -> bool:
        """Are we to say nothing at the moment?"""
        return self._hush_until is not None and self.now < self._hush_until

    def log(self, level: Level, code: str, **facts: str) -> None:
        """Log a decision or observation; ``code`` must be in the catalogue of reasons."""
        ensure(code in CATALOGUE, f"unknown reason {code}")
        self._rest.append(Log(level, code, facts))

    def answer(self, request: int, ok: bool, text: str) -> None:
        """Answer an operator's command."""
        self._rest.append(Answer(request, ok, text))

    def exit(self, stuck: Iterable[str] = ()) -> None:
        """End the daemon. ``stuck``: the groups and services that would not stop."""
        what = ", ".join(stuck)
        if what:
            self.log(Level.CRITICAL, "left-unclean", what=what)
        else:
            self.log(Level.NOTICE, "left")
        self._rest.append(Exit(clean=not what))

    def effect(self, effect: Effect) -> None:
        """Any other effect."""
        self._rest.append(effect)

    # --- time ---------------------------------------------------------------------------------------------

    def arm(self, name: str, at_ns: int) -> None:
        """(Re)arm a named timer; the dialect's ``timer(name)`` is called once when it has passed."""
        self._timers[name] = at_ns

    def disarm(self, name: str) -> None:
        """Forget a timer; harmless when it is not armed."""
        self._timers.pop(name, None)

    def armed(self, name: str) -> int | None:
        """When a timer will pass (ns), or None."""
        return self._timers.get(name)

    # --- for the node -------------------------------------------------------------------------------------

    def next_timer(self) -> int | None:
        """The first armed timer (ns), or None."""
        return min(self._timers.values()) if self._timers else None

    def due(self) -> tuple[str, ...]:
        """Disarm and return the timers that have passed, oldest first."""
        passed = sorted((at, name) for name, at in self._timers.items() if at <= self.now)
        for _at, name in passed:
            del self._timers[name]
        return tuple(name for _at, name in passed)

    def has_effects(self) -> bool:
        """Has anything been asked for since the last collection?"""
        return bool(self._urgent or self._rest)

    def collect(self) -> Effects:
        """The effects asked for since the last call: starts and announcements first."""
        effects = (*self._urgent, *self._rest)
        self._urgent, self._rest = [], []
        return effects


def _complete(order: Order, code: str, facts: dict[str, str], holder: str | None) -> Order:
    """Add what the table does not know to an order. ``holder``: the node that has the group now."""
    if isinstance(order, ReleaseGroup):
        return replace(order, addresses_first=holder is not None or code == "swept")
    if isinstance(order, AbandonGroup):
        return replace(order, reason=facts.get("detail") or sentence(code, {"group": order.key, **facts}))
    return order
