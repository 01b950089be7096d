# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The second half of a plan: the desired number of masters, slots by weight, replicas on other machines. Pure.

Order: replace masters that leave, choose new ones, cover slots, attach replicas, move slots. Only then are the
instances that held the moved slots attached or removed. So no slot is ever without a master.
"""

from __future__ import annotations

import itertools
import math
from collections import Counter
from collections.abc import Mapping, Sequence

from ....pipeline.errors import ValidationError
from .builder import Builder
from .model import Member
from .placement import Place, assign_replicas, choose_masters, distribute_instances
from .slots import divide_slots
from .steps import CopyFunctions

MANY_CHOICES = 2000
"""Up to this many sets of new masters are compared. Beyond that, masters are chosen one by one."""


def reshape(builder: Builder, *, is_exact: bool) -> None:
    """Add the steps. With ``is_exact``, slots move for any imbalance, not only above the threshold.

    Raises ValidationError.
    """
    if not builder.topology.serving_masters():
        masters, follows = _plan_new_cluster(builder)
    else:
        masters = _choose_masters(builder)
        follows = _place_replicas(builder, masters)
    counts = _count_wanted_slots(builder, masters, follows)
    serving = builder.topology.serving_masters()
    builder.cover(counts)
    _share_functions(builder, serving, masters)
    early = [node for node in follows if not _is_needed(builder, node, masters)]
    _attach_replicas(builder, early, follows)
    _balance_slots(builder, masters, counts, is_exact)
    _attach_replicas(builder, [node for node in follows if node not in early], follows)
    _remove_undeclared(builder)


def _is_needed(builder: Builder, node: str, masters: Sequence[str]) -> bool:
    """Tell whether an instance serves or replicates slots that still have to be moved away."""
    member = builder.member(node)
    head = builder.topology.members.get(member.master, member)
    return bool(head.slots) and head.id not in masters


def _list_places(builder: Builder) -> list[Place]:
    """Return the running, declared instances in the order of their declaration."""
    members = {member.instance: member for member in builder.topology.running()}
    ordered = [members[instance] for instance in builder.desired.instances if instance in members]
    return [Place(member.id, member.machine, member.may_be_master) for member in ordered]


def _plan_new_cluster(builder: Builder) -> tuple[list[str], dict[str, str]]:
    """Return the masters of a new cluster, and the master of each replica."""
    places = _list_places(builder)
    if sum(place.may_be_master for place in places) < builder.desired.masters:
        raise ValidationError(
            f"too few instances run to create {builder.desired.masters} masters. Start the absent members"
        )
    rank = {place.id: at for at, place in enumerate(places)}
    shards = distribute_instances(places, builder.desired.masters)
    chosen = choose_masters(shards)
    masters = sorted(chosen, key=rank.__getitem__)
    follows = {place.id: head for shard, head in zip(shards, chosen) for place in shard if place.id != head}
    _make_masters(builder, masters)
    return masters, {place.id: follows[place.id] for place in places if place.id in follows}


def _make_masters(builder: Builder, nodes: Sequence[str]) -> None:
    """A replica becomes an empty master only by a reset."""
    replicas = [builder.member(node) for node in nodes if builder.member(node).master]
    for member in replicas:
        builder.reset(member)
    builder.meet(replicas)


def _choose_masters(builder: Builder) -> list[str]:
    """Return the ids of the masters that will serve the slots, in the order of their declaration."""
    wanted = builder.desired.masters
    kept = _rank_shards(builder)[:wanted]
    chosen = [_ensure_declared_master(builder, master) for master in kept]
    if len(chosen) < wanted:
        chosen += _choose_new_masters(builder, chosen, wanted - len(chosen))
    rank = {place.id: at for at, place in enumerate(_list_places(builder))}
    return sorted(chosen, key=rank.__getitem__)


def _rank_shards(builder: Builder) -> list[Member]:
    """Return the masters of the shards that can stay, the cheapest to keep first."""
    current = builder.topology

    def rank_shard(master: Member) -> tuple[bool, int, int, str]:
        declared_count = sum(member.instance is not None for member in current.shard(master))
        return master.instance is None, -declared_count, -len(master.slots), master.name

    candidates = [
        master
        for master in current.serving_masters()
        if master.instance is not None or any(member.may_be_master for member in current.replicas_of(master.id))
    ]
    return sorted(candidates, key=rank_shard)


def _ensure_declared_master(builder: Builder, master: Member) -> str:
    """Return the id of the shard's master. If that is not declared, a declared replica is promoted."""
    if master.instance is not None:
        return master.id
    held = builder.topology.masters_by_machine()
    candidates = [member for member in builder.topology.replicas_of(master.id) if member.may_be_master]
    successor = min(candidates, key=lambda member: (not member.link_up, held.get(member.machine, 0), member.name))
    builder.promote(successor.id)
    return successor.id


def _choose_new_masters(builder: Builder, masters: Sequence[str], count: int) -> list[str]:
    """Choose more masters so that every master gets its replicas and no machine gets more masters than it must."""
    places = _list_places(builder)
    shard_of = {member.id: member.master for member in builder.topology.joined()}
    spare = _find_surplus_replicas(builder, masters)
    free = [
        place
        for place in places
        if place.may_be_master
        and place.id not in masters
        and (shard_of.get(place.id, "") not in masters or place.id in spare)
    ]
    free.sort(key=lambda place: (place.id in spare, bool(shard_of[place.id])))
    if masters and any(instance.is_down for instance in builder.desired.instances):
        count = min(count, len(free))
    if len(free) < count:
        raise ValidationError(
            f"{count} more master(s) are wanted, but only {len(free)} instance(s) are free to become one"
        )

    def cost(chosen: Sequence[Place]) -> tuple[int, int, int]:
        heads = [*masters, *(place.id for place in chosen)]
        rest = [place for place in places if place.id not in heads]
        machines = {place.id: place.machine for place in places}
        _given, short = assign_replicas(
            {head: machines[head] for head in heads}, rest, shard_of, builder.desired.replicas, is_strict=True
        )
        held = Counter(machines[head] for head in heads)
        return len(short), max(held.values()), sum(place.id in spare for place in chosen)

    chosen: Sequence[Place]
    if math.comb(len(free), count) <= MANY_CHOICES:
        chosen = min(itertools.combinations(free, count), key=cost)
    else:
        chosen = []
        for _more in range(count):
            chosen = min(([*chosen, place] for place in free if place not in chosen), key=cost)
    _make_masters(builder, [place.id for place in chosen])
    return [place.id for place in chosen]


def _find_surplus_replicas(builder: Builder, masters: Sequence[str]) -> set[str]:
    """Return the ids of the replicas beyond the desired number."""
    surplus: set[str] = set()
    for master in masters:
        replicas = [member for member in builder.topology.replicas_of(master) if member.instance is not None]
        surplus |= {member.id for member in replicas[builder.desired.replicas :]}
    return surplus


def _place_replicas(builder: Builder, masters: Sequence[str]) -> dict[str, str]:
    """Return the master of each instance that is not one. Raises ValidationError if there is no valid placement."""
    places = _list_places(builder)
    machines = {place.id: place.machine for place in places}
    rest = [place for place in places if place.id not in masters]
    strict = builder.desired.needs_anti_affinity
    follows, short = assign_replicas(
        {master: machines[master] for master in masters},
        rest,
        {place.id: builder.member(place.id).master for place in rest},
        builder.desired.replicas,
        is_strict=strict,
    )
    reasons = [
        f"{builder.names[master]} cannot have {builder.desired.replicas} replica(s) on other machines than its own"
        for master in short
    ]
    reasons += [
        f"{builder.names[place.id]} finds no master on another machine to be the replica of"
        for place in rest
        if place.id not in follows
    ]
    if any(instance.is_down for instance in builder.desired.instances):
        # The missing replicas are the instances that are down.
        builder.warnings += reasons
    elif reasons and strict:
        raise ValidationError(
            *[f"{text}. Add a machine, or set redis_cluster_anti_affinity: preferred" for text in reasons]
        )
    return {place.id: follows[place.id] for place in rest if place.id in follows}


def _count_wanted_slots(builder: Builder, masters: Sequence[str], follows: Mapping[str, str]) -> dict[str, int]:
    """Return the number of slots for each master. A shard has the weight of its heaviest instance."""
    weight = dict.fromkeys(masters, 0.0)
    for member in builder.topology.members.values():
        head = follows.get(member.id, member.id)
        if head in weight and member.instance is not None:
            weight[head] = max(weight[head], member.instance.weight)
    current = {index: len(builder.member(master).slots) for index, master in enumerate(masters)}
    return dict(zip(masters, divide_slots([weight[master] for master in masters], current)))


def _share_functions(builder: Builder, serving: Sequence[Member], masters: Sequence[str]) -> None:
    """Give every master the function libraries of the others: they do not move with slots."""
    for target in map(builder.member, masters):
        # A library that a new master brings along may be old.
        loaded = set(target.view.libraries) if target in serving else set()
        for source in serving:
            if names := set(source.view.libraries) - loaded:
                builder.steps.append(CopyFunctions(source.id, target.id, tuple(sorted(names))))
                loaded |= names


def _attach_replicas(builder: Builder, nodes: Sequence[str], follows: Mapping[str, str]) -> None:
    """Make replicas of instances; idle ones first, so that no master is without a replica meanwhile."""
    for node in sorted(nodes, key=lambda node: bool(builder.member(node).master)):
        if builder.member(node).master != follows[node]:
            builder.replicate(node, follows[node])


def _balance_slots(builder: Builder, masters: Sequence[str], counts: Mapping[str, int], is_exact: bool) -> None:
    current = {master: len(builder.member(master).slots) for master in masters}
    leaving = [member for member in builder.topology.serving_masters() if member.id not in counts]
    deviation = max(abs(current[master] - counts[master]) / max(1, counts[master]) * 100 for master in masters)
    if not leaving and not (is_exact and deviation) and deviation <= builder.desired.threshold:
        return
    if all(member.view.nodes and member.view.myself.slots for member in map(builder.member, masters)):
        sizes = [len(member.slots) for member in builder.topology.serving_masters()]
        if (max(sizes) - min(sizes)) * 100 > max(sizes) * builder.desired.threshold:
            shown = (
                f"{member.name} has {len(member.slots)} of {counts.get(member.id, 0)}"
                for member in builder.topology.serving_masters()
            )
            builder.unfinished.append(f"slots are not shared as declared yet: {', '.join(shown)}")
    sources = [member.id for member in sorted(leaving, key=lambda member: member.name)]
    sources += [master for master in masters if current[master] > counts[master]]
    wants = {master: counts[master] - current[master] for master in masters if current[master] < counts[master]}
    for source in sources:
        spare = len(builder.member(source).slots) - counts.get(source, 0)
        for target, wanted in list(wants.items()):
            amount = min(spare, wanted)
            if amount > 0:
                # From the upper end, in one piece where there is one.
                builder.move(source, target, sorted(builder.member(source).slots)[-amount:])
                spare -= amount
                wants[target] -= amount


def _remove_undeclared(builder: Builder) -> None:
    """Remove members that are not declared. Replicas come first: a replica cannot forget its master."""
    current = builder.topology
    leaving = [member for member in current.members.values() if member.instance is None and member.is_joined]
    for member in sorted(leaving, key=lambda member: (not member.master, member.name)):
        # The reset comes first: a member that is only forgotten could not be found by the next run.
        if member.is_alive:
            builder.reset(member, is_hard=True)
        builder.forget(member)
