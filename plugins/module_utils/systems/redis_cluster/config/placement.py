# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which instances form a shard, and which of them is its master.

Anti-affinity is a property of a shard, not of roles: if all instances of a shard are on different machines, it holds
for any master. So a failover never breaks it, and a run after a failover has nothing to do.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import NamedTuple, Optional

Fits = Callable[[str, str, Collection[str]], bool]
"""Whether a master (first argument) may have an instance (second) as a replica, if it loses others (third)."""


class Place(NamedTuple):
    """An instance with its machine, as the placement of masters and replicas needs it."""

    id: str
    machine: str
    may_be_master: bool = True


def distribute_instances(places: Sequence[Place], count: int) -> list[list[Place]]:
    """Distribute instances over ``count`` shards, round robin and machine by machine.

    A machine with no more instances than there are shards never has two in one shard. Further instances come last.
    Every shard gets an instance that may be a master, if there are enough of them.
    """
    by_machine: dict[str, list[Place]] = {}
    for place in places:
        by_machine.setdefault(place.machine, []).append(place)
    first: list[Place] = []
    spare: list[Place] = []
    for group in sorted(by_machine.values(), key=len, reverse=True):
        group.sort(key=lambda place: not place.may_be_master)
        first += group[:count]
        spare += group[count:]
    shards: list[list[Place]] = [[] for _shard in range(count)]
    for index, place in enumerate(first):
        shards[index % count].append(place)
    for place in spare:
        min(shards, key=len).append(place)
    _spread_master_candidates(shards)
    return shards


def _spread_master_candidates(shards: list[list[Place]]) -> None:
    """Swap instances until every shard has a possible master, without adding pairs on one machine."""
    for receiver in shards:
        if any(place.may_be_master for place in receiver):
            continue
        for donor in shards:
            if sum(place.may_be_master for place in donor) > 1 and _swap_candidate(receiver, donor):
                break


def _swap_candidate(receiver: list[Place], donor: list[Place]) -> bool:
    """Swap a possible master of the shard ``donor`` for an instance of a shard that has none.

    Return False if each swap would put more instances of one shard on the same machine.
    """

    def count_pairs(shard: list[Place]) -> int:
        return len(shard) - len({place.machine for place in shard})

    pairs_before = count_pairs(receiver) + count_pairs(donor)
    for candidate in donor:
        for replica in receiver:
            new_receiver = [candidate if place is replica else place for place in receiver]
            new_donor = [replica if place is candidate else place for place in donor]
            if candidate.may_be_master and count_pairs(new_receiver) + count_pairs(new_donor) <= pairs_before:
                receiver[:] = new_receiver
                donor[:] = new_donor
                return True
    return False


def compute_fair_limit(shards: int, machines: int) -> int:
    """Return the most masters that a machine has when they are spread evenly."""
    return math.ceil(shards / max(1, machines))


def choose_masters(
    shards: Sequence[Sequence[Place]], current: Sequence[Optional[str]] = (), limit: Optional[int] = None
) -> list[str]:
    """Choose a master for each shard so that no machine has more than its share. Change as few as possible.

    ``current`` has the id of the present master of each shard, or None. The result has one id per shard. The search
    starts at ``limit`` masters per machine (by default the fair share), and raises it until there is a solution. Raises
    ValueError for a shard in which no instance may be the master.
    """
    for index, shard in enumerate(shards):
        if not any(place.may_be_master for place in shard) and not (index < len(current) and current[index]):
            raise ValueError(f"shard {index + 1} has no instance that may be its master")
    machines = {place.machine for shard in shards for place in shard if place.may_be_master}
    start = limit or compute_fair_limit(len(shards), len(machines))
    master_ids = None
    for bound in range(start, len(shards) + 1):
        master_ids = master_ids or _choose_masters_within(shards, current, bound)
    return master_ids or []


def _choose_masters_within(
    shards: Sequence[Sequence[Place]], current: Sequence[Optional[str]], bound: int
) -> Optional[list[str]]:
    """Return masters with at most ``bound`` per machine, or None. Matches shards to machines by augmenting paths."""
    master_by_shard: dict[int, Place] = {}
    shards_by_machine: dict[str, list[int]] = {}
    for index, shard in enumerate(shards):
        current_place = next((place for place in shard if index < len(current) and place.id == current[index]), None)
        if current_place is not None and len(shards_by_machine.get(current_place.machine, ())) < bound:
            master_by_shard[index] = current_place
            shards_by_machine.setdefault(current_place.machine, []).append(index)

    def place_shard(index: int, tried_machines: set[str]) -> bool:
        present = current[index] if index < len(current) else None
        candidates = [place for place in shards[index] if place.may_be_master or place.id == present]
        # Machines with room first, so that a master changes only when nothing else helps.
        for place in sorted(candidates, key=lambda place: len(shards_by_machine.get(place.machine, ()))):
            if place.machine in tried_machines:
                continue
            if len(shards_by_machine.get(place.machine, ())) < bound:
                choose(index, place)
                return True
        for place in candidates:
            if place.machine in tried_machines:
                continue
            tried_machines.add(place.machine)
            for other in list(shards_by_machine.get(place.machine, ())):
                shards_by_machine[place.machine].remove(other)
                if place_shard(other, tried_machines):
                    choose(index, place)
                    return True
                shards_by_machine[place.machine].append(other)
        return False

    def choose(index: int, place: Place) -> None:
        master_by_shard[index] = place
        shards_by_machine.setdefault(place.machine, []).append(index)

    for index in range(len(shards)):
        if index not in master_by_shard and not place_shard(index, set()):
            return None
    return [master_by_shard[index].id for index in range(len(shards))]


def assign_replicas(
    masters: Mapping[str, str], places: Sequence[Place], present: Mapping[str, str], least: int, *, is_strict: bool
) -> tuple[dict[str, str], list[str]]:
    """Assign a master to every instance that is not one.

    ``masters`` maps the id of each master to its machine. ``places`` are all other instances, and ``present`` maps
    their ids to their present masters. Each master needs ``least`` replicas on different machines.

    Returns (id of each instance -> id of its master, masters that cannot get enough replicas). A present assignment
    stays unless it breaks a rule or another master needs the instance. With ``is_strict``, an instance that would share
    a machine with every master is left out. Without it, such an instance is assigned last.
    """
    machine = {place.id: place.machine for place in places}
    replicas: dict[str, list[str]] = {master: [] for master in masters}

    def fits(master: str, node: str, without: Collection[str] = ()) -> bool:
        used_machines = {machine[other] for other in replicas[master] if other not in without}
        return machine[node] != masters[master] and machine[node] not in used_machines

    for place in places:
        master = present.get(place.id, "")
        if master in replicas and len(replicas[master]) < least and fits(master, place.id, ()):
            replicas[master].append(place.id)
    for master in sorted(replicas, key=lambda master: len(replicas[master])):
        while len(replicas[master]) < least and _add_replica(
            master, replicas, [place.id for place in places], present, fits
        ):
            pass
    short_masters = [master for master, nodes in replicas.items() if len(nodes) < least]
    unassigned = [place for place in places if not any(place.id in nodes for nodes in replicas.values())]
    if not is_strict:
        # Masters with too few replicas now get some on their own machine: first their present ones, then others.
        for only_present in (True, False):
            for place in list(unassigned):
                receivers = [master for master in short_masters if len(replicas[master]) < least]
                receivers = [master for master in receivers if not only_present or present.get(place.id) == master]
                if receivers:
                    replicas[min(receivers, key=lambda master: len(replicas[master]))].append(place.id)
                    unassigned.remove(place)
    for place in unassigned:
        current = present.get(place.id, "")
        apart = [master for master in replicas if masters[master] != place.machine] or (
            [] if is_strict else list(replicas)
        )
        if apart or current in replicas:
            best = min(apart or [current], key=lambda master: (not fits(master, place.id, ()), len(replicas[master])))
            # A surplus replica stays where it is, even on its master's machine: a move would copy data for nothing.
            replicas[current if current in replicas else best].append(place.id)
    result = {node: master for master, nodes in replicas.items() for node in nodes}
    return result, [master for master in short_masters if len(replicas[master]) < least]


def _add_replica(
    receiver: str,
    replicas: dict[str, list[str]],
    nodes: Sequence[str],
    present: Mapping[str, str],
    fits: Fits,
) -> bool:
    """Give one more replica to ``receiver`` by the shortest chain of exchanges. Return False if there is none."""
    owner = {node: master for master, replica_ids in replicas.items() for node in replica_ids}
    came_from: dict[str, tuple[str, str]] = {}
    queue = deque([receiver])
    while queue:
        master = queue.popleft()
        # The replica that this master gives away earlier in the chain.
        lost = came_from[master][1] if master in came_from else ""
        free = [node for node in nodes if node not in owner and fits(master, node, (lost,))]
        if free:
            # First its own replica, then an instance without a master, then a surplus replica of another master.
            node = min(free, key=lambda node: (present.get(node, "") != master, bool(present.get(node, ""))))
            while True:
                replicas[master].append(node)
                if master == receiver:
                    return True
                previous, node = came_from[master]
                replicas[master].remove(node)
                master = previous
        for node, other in owner.items():
            if other not in came_from and other not in (receiver, master) and fits(master, node, (lost,)):
                came_from[other] = (master, node)
                queue.append(other)
    return False
