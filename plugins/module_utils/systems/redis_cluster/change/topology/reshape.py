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

from .....pipeline.errors import ValidationError
from ...config.placement import Place, assign_replicas, choose_masters, distribute_instances
from ...config.slots import divide_slots
from ...rules.model import TopologyMember
from .builder import PlanBuilder
from .steps import CopyFunctions

MANY_CHOICES = 2000
"""Up to this many sets of new masters are compared. Beyond that, masters are chosen one by one."""


def plan_shards(builder: PlanBuilder, *, is_exact: bool) -> None:
    """Add the steps that give the cluster its declared masters, replicas and shares of slots.

    With ``is_exact``, slots move for any imbalance, not only above the threshold. Raises ValidationError.
    """
    if not builder.topology.list_serving_masters():
        masters, master_by_replica = _plan_new_cluster(builder)
    else:
        masters = _choose_masters(builder)
        master_by_replica = _place_replicas(builder, masters)
    counts = _count_desired_slots(builder, masters, master_by_replica)
    serving = builder.topology.list_serving_masters()
    builder.assign_uncovered_slots(counts)
    _share_functions(builder, serving, masters)
    early = [node for node in master_by_replica if not _holds_slots_to_move(builder, node, masters)]
    _attach_replicas(builder, early, master_by_replica)
    _balance_slots(builder, masters, counts, is_exact)
    _attach_replicas(builder, [node for node in master_by_replica if node not in early], master_by_replica)
    _remove_undeclared_members(builder)


def _holds_slots_to_move(builder: PlanBuilder, node: str, masters: Sequence[str]) -> bool:
    """Return whether an instance serves or replicates slots that still have to be moved away."""
    member = builder.get_member(node)
    shard_master = builder.topology.members.get(member.master, member)
    return bool(shard_master.slots) and shard_master.id not in masters


def _list_places(builder: PlanBuilder) -> list[Place]:
    """Return the running, declared instances in the order of their declaration."""
    members = {member.instance: member for member in builder.topology.list_running()}
    ordered = [members[instance] for instance in builder.desired.instances if instance in members]
    return [Place(member.id, member.machine, member.may_be_master) for member in ordered]


def _plan_new_cluster(builder: PlanBuilder) -> tuple[list[str], dict[str, str]]:
    """Return the masters of a new cluster, and the master of each replica."""
    places = _list_places(builder)
    if sum(place.may_be_master for place in places) < builder.desired.masters:
        raise ValidationError(
            f"too few instances run to create {builder.desired.masters} masters. Start the absent members"
        )
    rank = {place.id: index for index, place in enumerate(places)}
    shards = distribute_instances(places, builder.desired.masters)
    new_masters = choose_masters(shards)
    masters = sorted(new_masters, key=rank.__getitem__)
    master_by_replica = {
        place.id: shard_master
        for shard, shard_master in zip(shards, new_masters)
        for place in shard
        if place.id != shard_master
    }
    _make_masters(builder, masters)
    return masters, {place.id: master_by_replica[place.id] for place in places if place.id in master_by_replica}


def _make_masters(builder: PlanBuilder, nodes: Sequence[str]) -> None:
    """Plan to turn the replicas among ``nodes`` into empty masters. That takes a reset, and a new join."""
    replicas = [builder.get_member(node) for node in nodes if builder.get_member(node).master]
    for member in replicas:
        builder.reset(member)
    builder.meet(replicas)


def _choose_masters(builder: PlanBuilder) -> list[str]:
    """Return the ids of the masters that will serve the slots, in the order of their declaration."""
    master_count = builder.desired.masters
    staying_masters = _rank_shards(builder)[:master_count]
    master_ids = [_ensure_declared_master(builder, master) for master in staying_masters]
    if len(master_ids) < master_count:
        master_ids += _choose_new_masters(builder, master_ids, master_count - len(master_ids))
    rank = {place.id: index for index, place in enumerate(_list_places(builder))}
    return sorted(master_ids, key=rank.__getitem__)


def _rank_shards(builder: PlanBuilder) -> list[TopologyMember]:
    """Return the masters of the shards that can stay, the cheapest to keep first."""
    current = builder.topology

    def rank_shard(master: TopologyMember) -> tuple[bool, int, int, str]:
        declared_count = sum(member.instance is not None for member in current.list_shard_members(master))
        return master.instance is None, -declared_count, -len(master.slots), master.name

    candidates = [
        master
        for master in current.list_serving_masters()
        if master.instance is not None or any(member.may_be_master for member in current.list_replicas(master.id))
    ]
    return sorted(candidates, key=rank_shard)


def _ensure_declared_master(builder: PlanBuilder, master: TopologyMember) -> str:
    """Return the id of the shard's master. If that is not declared, a declared replica is promoted."""
    if master.instance is not None:
        return master.id
    master_counts = builder.topology.count_masters_by_machine()
    candidates = [member for member in builder.topology.list_replicas(master.id) if member.may_be_master]
    successor = min(
        candidates, key=lambda member: (not member.link_up, master_counts.get(member.machine, 0), member.name)
    )
    builder.promote(successor.id)
    return successor.id


def _choose_new_masters(builder: PlanBuilder, masters: Sequence[str], count: int) -> list[str]:
    """Choose more masters so that every master gets its replicas and no machine gets more masters than it must."""
    places = _list_places(builder)
    shard_of = {member.id: member.master for member in builder.topology.list_joined()}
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
            f"{count} more master(s) are wanted, but only {len(free)} instance(s) are free to become one. "
            "Add instances, or lower redis_cluster_masters"
        )

    def compute_cost(new_masters: Sequence[Place]) -> tuple[int, int, int]:
        master_ids = [*masters, *(place.id for place in new_masters)]
        rest = [place for place in places if place.id not in master_ids]
        machines = {place.id: place.machine for place in places}
        _assignment, short = assign_replicas(
            {shard_master: machines[shard_master] for shard_master in master_ids},
            rest,
            shard_of,
            builder.desired.replicas,
            is_strict=True,
        )
        master_counts = Counter(machines[shard_master] for shard_master in master_ids)
        return len(short), max(master_counts.values()), sum(place.id in spare for place in new_masters)

    new_masters: Sequence[Place]
    if math.comb(len(free), count) <= MANY_CHOICES:
        new_masters = min(itertools.combinations(free, count), key=compute_cost)
    else:
        new_masters = []
        for _more in range(count):
            new_masters = min(([*new_masters, place] for place in free if place not in new_masters), key=compute_cost)
    _make_masters(builder, [place.id for place in new_masters])
    return [place.id for place in new_masters]


def _find_surplus_replicas(builder: PlanBuilder, masters: Sequence[str]) -> set[str]:
    """Return the ids of the replicas beyond the desired number."""
    surplus: set[str] = set()
    for master in masters:
        replicas = [member for member in builder.topology.list_replicas(master) if member.instance is not None]
        surplus |= {member.id for member in replicas[builder.desired.replicas :]}
    return surplus


def _place_replicas(builder: PlanBuilder, masters: Sequence[str]) -> dict[str, str]:
    """Return the master of each instance that is not one. Raises ValidationError if there is no valid placement."""
    places = _list_places(builder)
    machines = {place.id: place.machine for place in places}
    rest = [place for place in places if place.id not in masters]
    strict = builder.desired.needs_anti_affinity
    master_by_replica, short = assign_replicas(
        {master: machines[master] for master in masters},
        rest,
        {place.id: builder.get_member(place.id).master for place in rest},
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
        if place.id not in master_by_replica
    ]
    if any(instance.is_down for instance in builder.desired.instances):
        # The missing replicas are the instances that are down.
        builder.warnings += reasons
    elif reasons and strict:
        raise ValidationError(
            *[f"{text}. Add a machine, or set redis_cluster_anti_affinity: preferred" for text in reasons]
        )
    return {place.id: master_by_replica[place.id] for place in rest if place.id in master_by_replica}


def _count_desired_slots(
    builder: PlanBuilder, masters: Sequence[str], master_by_replica: Mapping[str, str]
) -> dict[str, int]:
    """Return the number of slots for each master. A shard has the weight of its heaviest instance."""
    weight = dict.fromkeys(masters, 0.0)
    for member in builder.topology.members.values():
        shard_master = master_by_replica.get(member.id, member.id)
        if shard_master in weight and member.instance is not None:
            weight[shard_master] = max(weight[shard_master], member.instance.weight)
    current = {index: len(builder.get_member(master).slots) for index, master in enumerate(masters)}
    return dict(zip(masters, divide_slots([weight[master] for master in masters], current)))


def _share_functions(builder: PlanBuilder, serving: Sequence[TopologyMember], masters: Sequence[str]) -> None:
    """Give every master the function libraries of the others: they do not move with slots."""
    for target in map(builder.get_member, masters):
        # A library that a new master brings along may be old.
        loaded = set(target.view.libraries) if target in serving else set()
        for source in serving:
            if names := set(source.view.libraries) - loaded:
                builder.steps.append(CopyFunctions(source.id, target.id, tuple(sorted(names))))
                loaded |= names


def _attach_replicas(builder: PlanBuilder, nodes: Sequence[str], master_by_replica: Mapping[str, str]) -> None:
    """Make replicas of instances; idle ones first, so that no master is without a replica meanwhile."""
    for node in sorted(nodes, key=lambda node: bool(builder.get_member(node).master)):
        if builder.get_member(node).master != master_by_replica[node]:
            builder.replicate(node, master_by_replica[node])


def _balance_slots(builder: PlanBuilder, masters: Sequence[str], counts: Mapping[str, int], is_exact: bool) -> None:
    """Plan the moves that give each master its number of slots, unless the imbalance is below the threshold."""
    current = {master: len(builder.get_member(master).slots) for master in masters}
    leaving = [member for member in builder.topology.list_serving_masters() if member.id not in counts]
    deviation = max(abs(current[master] - counts[master]) / max(1, counts[master]) * 100 for master in masters)
    if not leaving and not (is_exact and deviation) and deviation <= builder.desired.threshold:
        return
    if all(member.view.nodes and member.view.myself.slots for member in map(builder.get_member, masters)):
        sizes = [len(member.slots) for member in builder.topology.list_serving_masters()]
        if (max(sizes) - min(sizes)) * 100 > max(sizes) * builder.desired.threshold:
            shares = (
                f"{member.name} has {len(member.slots)} of {counts.get(member.id, 0)}"
                for member in builder.topology.list_serving_masters()
            )
            builder.unfinished.append(f"slots are not shared as declared yet: {', '.join(shares)}")
    sources = [member.id for member in sorted(leaving, key=lambda member: member.name)]
    sources += [master for master in masters if current[master] > counts[master]]
    missing_counts = {
        master: counts[master] - current[master] for master in masters if current[master] < counts[master]
    }
    for source in sources:
        spare = len(builder.get_member(source).slots) - counts.get(source, 0)
        for target, missing_count in list(missing_counts.items()):
            amount = min(spare, missing_count)
            if amount > 0:
                # From the upper end, in one piece where there is one.
                builder.move(source, target, sorted(builder.get_member(source).slots)[-amount:])
                spare -= amount
                missing_counts[target] -= amount


def _remove_undeclared_members(builder: PlanBuilder) -> None:
    """Remove members that are not declared. Replicas come first: a replica cannot forget its master."""
    current = builder.topology
    leaving = [member for member in current.members.values() if member.instance is None and member.is_joined]
    for member in sorted(leaving, key=lambda member: (not member.master, member.name)):
        # The reset comes first: a member that is only forgotten could not be found by the next run.
        if member.is_alive:
            builder.reset(member, is_hard=True)
        builder.forget(member)
