# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the safety and liveness of a simulated cluster.

Safety. Two nodes that hear each other do not both keep a group: once each of them has received a status that the
other sent while both had the addresses, one of them has to be letting go within a bound. (Addresses on both are right
for the moment in which a taker has announced and the giver has not heard of it, and unavoidable between nodes that do
not hear each other or do not run.) When only one of the two hears the other, that one has to let go, once the deaf
one has had time to declare it dead. Exception: the deaf one hears no node at all, while the other and a third node
hear each other. Clients probably do not reach the deaf one then, so the group stays where it is.

In the classic dialect a status says nothing about groups: nodes have to ask, and they name classes, not addresses. So
there these bounds count from the last status that was lost, and only while both nodes have the same files.

Announcements come only from a node that is taking or holding.

Liveness. When everything works again, every group has exactly one holder within a bound that is computed from the
configuration, no machine is left with an address it should not have, and every command has exactly one answer.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from module_utils.daemon.config.model import DialectChoice, Settings
from module_utils.daemon.core.native.conditions import (
    ADOPT_NS,
    COLD_START_NS,
    DEAF_KEEPALIVES,
    LEAVE_NS,
    RETRY_START_NS,
    RETRY_STOP_NS,
)
from module_utils.daemon.core.ownership import State
from module_utils.daemon.core.peers.fencing import LONGEST_PAUSE_NS, RACE_DELAY_NS
from module_utils.daemon.protocol.clock import MS, SECOND

from .machine import BOOT_NS, Machine
from .world import Watcher, World

#: Holding in the sense of the safety rule: not on the way out.
_KEEPING = (State.LEFTOVER, State.TAKING, State.HELD, State.GIVING)


class Violation(AssertionError):
    """The cluster has violated a safety or liveness rule."""


@dataclass
class _Overlap:
    """Two machines have a group's addresses since ``since_ns``; when each first and last heard the other say so."""

    since_ns: int
    first_heard: dict[str, int] = field(default_factory=dict)
    last_heard: dict[str, int] = field(default_factory=dict)


def compute_safety_bound_ns(settings: Settings) -> int:
    """Return how long two holders that hear each other may keep a group: the time to detect a deaf peer."""
    return (DEAF_KEEPALIVES + 1) * settings.keepalive_ms * MS


def compute_one_way_bound_ns(settings: Settings) -> int:
    """Return how long a holder may keep a group beside a deaf one: until that one has reported it dead."""
    return settings.deadtime_ms * MS + (DEAF_KEEPALIVES + 2) * settings.keepalive_ms * MS


def compute_liveness_bound_ns(settings: Settings) -> int:
    """Return the longest time from the end of all faults until each group has one holder.

    It covers open commands, restarts, initdead, leftover addresses, and the delays after failed starts and stops.
    """
    restart = 2 * LEAVE_NS + SECOND
    start = settings.initdead_ms * MS + COLD_START_NS + ADOPT_NS
    repair = RETRY_START_NS + RETRY_STOP_NS
    fencing = 2 * (LONGEST_PAUSE_NS + RACE_DELAY_NS + BOOT_NS) if settings.fences else 0
    return restart + start + repair + fencing + 4 * settings.deadtime_ms * MS + 20 * settings.keepalive_ms * MS


class Oracle(Watcher):
    """Watches a world and raises :class:`Violation`. ``lossless_from``: from this moment on no group may be without
    an address anywhere."""

    def __init__(self, settings: Settings, *, lossless_from: int | None = None) -> None:
        self._settings = settings
        self._classic = settings.dialect is DialectChoice.CLASSIC
        self._break_ns = 3 * settings.keepalive_ms * MS // 2 if self._classic else settings.deadtime_ms * MS
        self._overlaps: dict[tuple[str, str, str], _Overlap] = {}
        self._last_heard: dict[tuple[str, str], int] = {}  # (receiver, sender) -> ns
        self.lossless_from = lossless_from
        self.outages: dict[str, int] = {}  # key -> longest time without any address (ns), from lossless_from on
        self._gone_since: dict[str, int] = {}
        self.moves: dict[str, list[str]] = {}  # key -> machines, in the order in which they announced it

    # --- at every instant ---------------------------------------------------------------------------------

    def on_step(self, world: World) -> None:
        """Check for two holders, and measure outages."""
        for group in world.configuration.groups:
            holders = world.holders(group.key)
            self._track_outage(world, group.key, holders)
            if len(holders) > 1 or self._overlaps:
                self._track_overlaps(world, group.key, holders)

    def on_status(self, world: World, receiver: str, sender: str, sent_ns: int) -> None:
        """Record which node has heard which, while both had the addresses."""
        self._last_heard[receiver, sender] = world.now
        for (_key, left, right), overlap in self._overlaps.items():
            if {left, right} == {receiver, sender} and sent_ns >= overlap.since_ns:
                silence = world.now - overlap.last_heard.get(receiver, world.now)
                if receiver not in overlap.first_heard or silence >= self._break_ns:
                    overlap.first_heard[receiver] = world.now  # after a gap, it must detect the conflict again
                overlap.last_heard[receiver] = world.now

    def on_announcement(self, world: World, machine: Machine, key: str) -> None:
        """Raise :class:`Violation` unless the announcing node takes or holds the group."""
        state = _get_group_state(machine, key)
        if state not in (State.TAKING, State.HELD):
            raise Violation(f"{machine.name} announces {key} while {state.value if state else 'no daemon runs'}")
        moves = self.moves.setdefault(key, [])
        if not moves or moves[-1] != machine.name:
            moves.append(machine.name)

    def on_interruption(self, world: World, machine: str) -> None:
        """Restart the overlap measurements of a daemon that has stopped, paused or started."""
        for overlap_key in [overlap_key for overlap_key in self._overlaps if machine in overlap_key[1:]]:
            del self._overlaps[overlap_key]

    def _track_outage(self, world: World, key: str, holders: tuple[str, ...]) -> None:
        if self.lossless_from is None or world.now < self.lossless_from:
            return
        if holders:
            since = self._gone_since.pop(key, None)
            if since is not None:
                self.outages[key] = max(self.outages.get(key, 0), world.now - since)
        else:
            self._gone_since.setdefault(key, world.now)

    def _track_overlaps(self, world: World, key: str, holders: tuple[str, ...]) -> None:
        pairs = {(key, left, right) for left in holders for right in holders if left < right}
        for overlap_key in [
            overlap_key for overlap_key in self._overlaps if overlap_key[0] == key and overlap_key not in pairs
        ]:
            del self._overlaps[overlap_key]
        for overlap_key in pairs:
            machines = [world.machines[name] for name in overlap_key[1:]]
            keeping = all(machine.is_running() and _get_group_state(machine, key) in _KEEPING for machine in machines)
            if not keeping or (self._classic and not _can_resolve_classic_conflict(world, machines)):
                self._overlaps.pop(overlap_key, None)
                continue
            overlap = self._overlaps.setdefault(overlap_key, _Overlap(world.now))
            self._check_overlap(world, overlap_key, overlap)

    def _check_overlap(self, world: World, overlap_key: tuple[str, str, str], overlap: _Overlap) -> None:
        key, left, right = overlap_key
        if len(overlap.first_heard) == 2:
            known = max(overlap.first_heard.values())
            if world.now > known + compute_safety_bound_ns(self._settings):
                raise Violation(f"{left} and {right} hear each other and both hold the group {key}")
        for name in overlap.first_heard:
            if self._is_outvoted(world, right if name == left else left, name):
                overlap.first_heard[name] = world.now
            still_hears = world.now <= overlap.last_heard[name] + 2 * self._settings.keepalive_ms * MS
            if still_hears and world.now > overlap.first_heard[name] + compute_one_way_bound_ns(self._settings):
                raise Violation(
                    f"{name} hears that both {left} and {right} hold the group {key}, and does not release it"
                )

    def _is_outvoted(self, world: World, isolated_node: str, holder: str) -> bool:
        """Return whether ``isolated_node`` hears no node, while ``holder`` and a third node hear each other."""
        since = world.now - self._settings.deadtime_ms * MS
        hearing = {pair for pair, at in self._last_heard.items() if at > since}
        if self._classic or any(receiver == isolated_node for receiver, _sender in hearing):
            return False
        return any((sender, holder) in hearing for receiver, sender in hearing if receiver == holder)

    # --- at the end ---------------------------------------------------------------------------------------

    def list_group_errors(self, world: World) -> list[str]:
        """Return an error for each group that does not run on exactly one node."""
        errors: list[str] = []
        for group in world.configuration.groups:
            holders = world.holders(group.key)
            if len(holders) != 1:
                errors.append(f"{group.key} has {len(holders)} holders in the end: {', '.join(holders) or 'none'}")
                continue
            machine = world.machines[holders[0]]
            state = _get_group_state(machine, group.key)
            if state is not State.HELD:
                errors.append(f"{group.key} is {state.value if state else 'unattended'} on {machine.name} in the end")
            elif machine.has_services(group.key) and group.key not in machine.services:
                errors.append(f"{group.key}: the services do not run on {machine.name} in the end")
        return errors

    def list_errors(self, world: World) -> list[str]:
        """Return all errors at the end of a run: groups, answers to commands, and outages."""
        errors = self.list_group_errors(world)
        for record in world.asked:
            command_text = f"{record.command.verb.value} {record.command.scope}"
            if len(record.answers) > 1:
                errors.append(f"{record.machine} answered {command_text} {len(record.answers)} times")
            if not record.answers and not record.orphaned:
                errors.append(f"{record.machine} never answered {command_text}")
        outages = dict(self.outages)
        for key, since in self._gone_since.items():
            outages[key] = max(outages.get(key, 0), world.now - since)
        errors += [
            f"{key} was without an address for {outage_ns} ns in planned moves" for key, outage_ns in outages.items()
        ]
        return errors


def _can_resolve_classic_conflict(world: World, machines: list[Machine]) -> bool:
    connected = not world.network.loss and not any(machine.name in world.network.unplugged for machine in machines)
    return connected and machines[0].configuration == machines[1].configuration


def _get_group_state(machine: Machine, key: str) -> State | None:
    return machine.node.get_group_state(machine.to_local_key(key)) if machine.node is not None else None
