# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""State shared by the node and its dialect. A dialect changes ownership and requests effects only through it.

The node collects the effects after each event. Starts and announcements come first, because clients wait for them.
The other effects keep their order.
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
    MarkHung,
    ReleaseGroup,
    Send,
    StartAgain,
    StopAnnouncing,
    TakeGroup,
)
from ..protocol.events import ForeignDaemon, ServiceState
from ..protocol.message import Message, Value
from ..protocol.persistent_state import PersistentState
from ..protocol.reasons import CATALOGUE, format_reason
from .health import HealthTable
from .ownership import Action, GroupState, HostEffect, Ownership, State, ensure
from .peers.address_conflicts import AddressConflicts
from .peers.fencing import Fencing
from .peers.foreign_daemons import ForeignDaemons
from .peers.membership import INIT, Membership
from .peers.silent_peers import SilentPeers
from .service_table import OWNED, ServiceTable

#: The timer for the next fencing attempt.
FENCING_TIMER = "fencing"


@dataclass(frozen=True)
class Move:
    """The last time a group came here or left here. ``origin`` and ``target``: node names where known."""

    key: str
    origin: str | None
    target: str | None
    code: str
    facts: dict[str, str]
    at_ns: int


class Context:
    """State shared by the node and its dialect. ``now``: the time of the current event (ns)."""

    def __init__(self, name: str, configuration: Configuration, now: int) -> None:
        self.name = name
        self.configuration = configuration
        self.now = now
        self.started_ns = now
        self.last_status_ns = 0  # when our last status was sent
        self.late_ns = 0  # how long after its deadline the current event came
        self.status = INIT  # our own: init, up, active
        self.membership = Membership(name, configuration.settings, now)
        self.table = Ownership(configuration.groups, now)
        self.carrier_lost: frozenset[str] = frozenset()
        self.mute = False  # this machine has no address of its own to send heartbeats from
        self.resetting = False  # this machine is about to reboot, because a service does not stop
        self.is_drained = False  # an operator has told this node to take no group
        self.foreign_daemons = ForeignDaemons()
        self.address_conflicts = AddressConflicts(name, self.foreign_daemons)
        self.fencing = Fencing()
        self.services = ServiceTable(configuration.groups, {})
        self.health = HealthTable()
        self.silent_peers = SilentPeers(self)
        self.is_unchanged = False  # the current event changed nothing, so reconciliation can be skipped
        self.last_move: Move | None = None
        #: (origin, target, code) -> how often; a name that is not known is empty
        self.moves: Counter[tuple[str, str, str]] = Counter()
        self._planned: dict[str, Move] = {}  # moves that have begun, and may still be undone
        self._suppressed_until: int | None = None
        self.report_status: Callable[[], None] = lambda: None  # the node puts its own status sender here
        self._urgent: list[Effect] = []
        self._normal: list[Effect] = []
        self._timers: dict[str, int] = {}

    def restore_state(self, memory: PersistentState) -> None:
        """Restore the state that the previous run has saved."""
        peers = self.membership.peers
        self.address_conflicts.restore_macs({peer: macs for peer, macs in memory.macs.items() if peer in peers})
        self.silent_peers.unstopped = set(memory.unstopped.intersection(peers))
        self.silent_peers.stopped = set(memory.stopped.intersection(peers))
        self.silent_peers.doubted = set(memory.doubted.intersection(peers))
        self.services.pause_count = memory.pause_count
        self.is_drained = memory.is_drained

    def get_persistent_state(self) -> PersistentState:
        """Return the state to save for the next start."""
        left = {peer.name for peer in self.membership.peers.values() if peer.has_left}
        return PersistentState(
            macs=self.address_conflicts.machines,
            unstopped=frozenset(self.silent_peers.unstopped),
            stopped=frozenset(self.silent_peers.stopped | left),
            doubted=frozenset(self.silent_peers.doubted),
            pause_count=self.services.pause_count,
            is_drained=self.is_drained,
        )

    # --- groups -------------------------------------------------------------------------------------------

    def get_group(self, key: str) -> GroupState:
        """Return the local state of a group. Raise KeyError if the group is unknown."""
        return self.table[key]

    def get_preferred_node(self, key: str) -> str:
        """Return the node in the group's haresources line, or an empty string for a removed group."""
        group = self.table.groups.get(key)
        return group.preferred if group else ""

    def is_preferred_here(self, key: str) -> bool:
        """Return whether this node is the group's preferred node."""
        return self.get_preferred_node(key) == self.name

    def is_address_in_use(self, key: str, *, served: bool) -> bool:
        """Return whether the group must not be taken because a foreign host has one of its addresses.

        ``served``: the cluster has held the group before. It is then taken anyway, unless this node has a clone.
        """
        if (served or self.configuration.settings.take_used_addresses) and not self.foreign_daemons.has_clone():
            return False
        ips = [item.ip for item in self.table.groups[key].addresses()]
        # This node may have started deaf. It must not reset a peer that serves.
        if self.find_unfenced_peer() and any(
            self.address_conflicts.is_at_unheard_peer(ip, self.membership) for ip in ips
        ):
            return True
        return any(self.address_conflicts.list_foreign_hosts(ip, self.membership) for ip in ips)

    def must_yield_to_clone(self) -> bool:
        """Return whether an older machine with our name will take the groups of a missing peer."""
        peers = self.membership.peers.values()
        return ForeignDaemon.OLDER_CLONE in self.foreign_daemons and any(
            peer.has_left or not peer.is_alive() for peer in peers
        )

    def claim(self, key: str, code: str, **facts: str) -> bool:
        """Inform the peers that this node intends to take a group. No resource starts yet."""
        return self._apply_action(key, Action.CLAIM, code, facts)

    def withdraw(self, key: str, code: str, **facts: str) -> bool:
        """Take a claim back."""
        return self._apply_action(key, Action.WITHDRAW, code, facts)

    def take(self, key: str, code: str, *, origin: str | None = None, **facts: str) -> bool:
        """Start a group here. ``origin``: its previous holder."""
        is_applied = self._apply_action(key, Action.TAKE, code, facts)
        if is_applied:
            self._record_move(Move(key, origin, self.name, code, facts, self.now))
        return is_applied

    def give(self, key: str, to: str, code: str, **facts: str) -> bool:
        """Begin a planned move: services stop (SERVICES_STOPPED follows), addresses stay."""
        is_applied = self._apply_action(key, Action.GIVE, code, facts, to)
        if is_applied:
            self._planned[key] = Move(key, self.name, to, code, facts, self.now)
        return is_applied

    def keep(self, key: str, code: str, **facts: str) -> bool:
        """Start a group again that stays here, for example after a cancelled hand-over or a failed stop."""
        return self._apply_action(key, Action.TAKE, code, facts)

    def release(self, key: str, code: str, *, to: str | None = None, **facts: str) -> bool:
        """Stop all resources of a group (STOPPED follows). ``to``: its new holder."""
        group = self.get_group(key)
        move = self._planned.pop(key, None)
        if group.to is None:
            has_moved = group.is_held() and group.state is not State.STUCK
            move = Move(key, self.name, to, code, facts, self.now) if has_moved else None
        is_applied = self._apply_action(key, Action.RELEASE, code, facts, to)
        if is_applied and move is not None:
            self._record_move(move)
        return is_applied

    def abandon(self, key: str, code: str, **facts: str) -> bool:
        """Take down a group whose services cannot run here (START_FAILED follows)."""
        is_applied = self._apply_action(key, Action.ABANDON, code, facts)
        if is_applied:
            self._record_move(Move(key, self.name, None, code, facts, self.now))
        return is_applied

    def mark_hung(self, key: str) -> None:
        """Let the next start or stop of a group end its services, which do not answer."""
        self._urgent.append(MarkHung(key))

    def list_running_services(self) -> dict[str, ServiceState]:
        """Return label -> state for the services that this daemon has started and not stopped."""
        return {label: state for label, state in self.services.here.items() if state in OWNED}

    def clear_failure(self, key: str, code: str, **facts: str) -> bool:
        """Clear the failed start of a group, so that this node may take it again."""
        return self._apply_action(key, Action.CLEAR_FAILURE, code, facts)

    def announce(self, key: str) -> None:
        """Announce the group's addresses to the network again."""
        self._urgent.append(Announce(key))

    def start_again(self, key: str) -> None:
        """Undo what the scripts of a second holder may have done, now that it has released the group."""
        if key in self.table.groups and self.table.groups[key].services():
            self._normal.append(StartAgain(key))

    def stop_announcing(self, key: str) -> None:
        """Do not repeat the group's announcements any more."""
        self._urgent.append(StopAnnouncing(key))

    def _record_move(self, move: Move) -> None:
        self.last_move = move
        self.moves[move.origin or "", move.target or "", move.code] += 1

    def _apply_action(self, key: str, action: Action, code: str, facts: dict[str, str], to: str | None = None) -> bool:
        """Apply an action to a group, queue its effects and log it. Return False if its state does not allow it."""
        effects = self.table.apply(key, action, self.now, to)
        if effects is None:
            return False
        if action in (Action.GIVE, Action.RELEASE, Action.ABANDON):  # clients are to go to the next holder from now on
            self._urgent = [effect for effect in self._urgent if effect != Announce(key)]
        self.add_host_effects(_add_effect_details(effect, code, facts, to) for effect in effects)
        self.log(Level.DEBUG if action in (Action.CLAIM, Action.WITHDRAW) else Level.NOTICE, code, group=key, **facts)
        return True

    def add_host_effects(self, effects: Iterable[HostEffect]) -> None:
        """Queue the effects of a state transition."""
        for effect in effects:
            (self._urgent if isinstance(effect, (TakeGroup, StopAnnouncing)) else self._normal).append(effect)

    # --- fencing ------------------------------------------------------------------------------------------

    def find_unfenced_peer(self) -> str | None:
        """Return a silent peer that must be fenced before any group is taken. None without fence devices."""
        return self.fencing.find_unfenced_peer(self.membership) if self.configuration.settings.fences else None

    def fence(self, name: str) -> None:
        """Fence a peer now, or schedule the next attempt. Do nothing while an attempt is running."""
        peer = self.membership.peers[name]
        rank = self.membership.get_rank
        may_race = bool(self.table.list_held()) or peer.last_status_ns is None
        if self.fencing.try_start(name, self.now, delay=may_race and rank(self.name) > rank(name)):
            self.add_effect(Fence(name))
            self.log(Level.WARNING, "fencing", peer=name, tries=str(self.fencing.pending[name].tries))
        elif not self.fencing.pending[name].is_busy:
            self.set_timer(FENCING_TIMER, self.fencing.pending[name].next_ns)

    # --- messages, logs, answers --------------------------------------------------------------------------

    def send(self, *pairs: tuple[str, Value]) -> None:
        """Send a message of these fields (``t`` and, where directed, ``dest`` among them) to the cluster."""
        self._normal.append(Send(Message.of(*pairs)))

    def send_status(self) -> None:
        """Send our own status now, besides the keepalive."""
        self.report_status()

    def suppress_until(self, until_ns: int) -> None:
        """Suppress statuses and announcements until this time (ns), to learn the state of the peers first."""
        self._suppressed_until = until_ns

    def is_suppressed(self) -> bool:
        """Return whether statuses and announcements are suppressed."""
        return self._suppressed_until is not None and self.now < self._suppressed_until

    def log(self, level: Level, code: str, **facts: str) -> None:
        """Log a decision or observation; ``code`` must be in the catalogue of reasons."""
        ensure(code in CATALOGUE, f"unknown reason {code}")
        self._normal.append(Log(level, code, facts))

    def answer(self, request: int, ok: bool, text: str) -> None:
        """Answer an operator's command."""
        self._normal.append(Answer(request, ok, text))

    def exit(self, stuck: Iterable[str] = ()) -> None:
        """End the daemon. ``stuck``: the groups and services that failed to stop."""
        stuck_names = ", ".join(stuck)
        if stuck_names:
            self.log(Level.CRITICAL, "left-unclean", what=stuck_names)
        else:
            self.log(Level.NOTICE, "left")
        self._normal.append(Exit(clean=not stuck_names))

    def add_effect(self, add_effect: Effect) -> None:
        """Queue an effect with normal priority."""
        self._normal.append(add_effect)

    # --- time ---------------------------------------------------------------------------------------------

    def set_timer(self, name: str, at_ns: int) -> None:
        """Set or move a named timer. The dialect's ``on_timer`` is called once when it expires."""
        self._timers[name] = at_ns

    def cancel_timer(self, name: str) -> None:
        """Cancel a timer if it is set."""
        self._timers.pop(name, None)

    def get_timer(self, name: str) -> int | None:
        """Return when a timer expires (ns), or None if it is not set."""
        return self._timers.get(name)

    # --- for the node -------------------------------------------------------------------------------------

    def next_timer(self) -> int | None:
        """Return when the first timer expires (ns), or None."""
        return min(self._timers.values()) if self._timers else None

    def pop_expired_timers(self) -> tuple[str, ...]:
        """Remove the expired timers and return their names, oldest first."""
        expired = sorted((at, name) for name, at in self._timers.items() if at <= self.now)
        for _at, name in expired:
            del self._timers[name]
        return tuple(name for _at, name in expired)

    def has_effects(self) -> bool:
        """Return whether any effect is queued."""
        return bool(self._urgent or self._normal)

    def collect_effects(self) -> Effects:
        """Remove and return the queued effects, starts and announcements first."""
        effects = (*self._urgent, *self._normal)
        self._urgent = []
        self._normal = []
        return effects


def _add_effect_details(effect: HostEffect, code: str, facts: dict[str, str], holder: str | None) -> HostEffect:
    """Add the fields that the ownership table cannot set. ``holder``: the node that has the group now."""
    if isinstance(effect, ReleaseGroup):
        return replace(effect, addresses_first=holder is not None or code == "swept")
    if isinstance(effect, AbandonGroup):
        return replace(effect, reason=facts.get("detail") or format_reason(code, {"group": effect.key, **facts}))
    return effect
