# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The second half of a plan: the declared number of masters, their slots by weight, their replicas elsewhere.

Order: leave masters that are to go, choose new ones, cover slots, attach replicas, move slots, and only then attach and
remove those who were needed until the last slot had left them. So no slot is ever without a master.
"""

from __future__ import annotations

import itertools
import math
from collections import Counter
from collections.abc import Mapping, Sequence

from .builder import Builder, Refused
from .model import Member
from .placement import Place, attach, deal, elect
from .slots import shares
from .steps import CopyFunctions

MANY_CHOICES = 2000
"""So many sets of new masters are compared; with more, they are chosen one by one."""


def reshape(builder: Builder, *, is_exact: bool) -> None:
    """Add the steps. ``is_exact``: move slots for any imbalance, not only beyond the threshold. Raises Refused."""
    if not builder.now.leaders():
        leaders, follows = _first_shape(builder)
    else:
        leaders = _leaders(builder)
        follows = _follow(builder, leaders)
    counts = _wanted_slots(builder, leaders, follows)
    serving = builder.now.leaders()
    builder.cover(counts)
    _share_functions(builder, serving, leaders)
    early = [node for node in follows if not _is_needed(builder, node, leaders)]
    _attach(builder, early, follows)
    _balance(builder, leaders, counts, is_exact)
    _attach(builder, [node for node in follows if node not in early], follows)
    _remove(builder)


def _is_needed(builder: Builder, node: str, leaders: Sequence[str]) -> bool:
    """Whether an instance serves slots, or is a copy of them, that have yet to be moved away."""
    member = builder.member(node)
    head = builder.now.members.get(member.master, member)
    return bool(head.slots) and head.id not in leaders


def _places(builder: Builder) -> list[Place]:
    """Declared instances in the order they were declared in."""
    members = {member.instance: member for member in builder.now.living()}
    found = [members[instance] for instance in builder.declared.instances if instance in members]
    return [Place(member.id, member.machine, member.may_lead) for member in found]


def _first_shape(builder: Builder) -> tuple[list[str], dict[str, str]]:
    """Masters and replicas of a cluster that serves nothing yet."""
    places = _places(builder)
    if sum(place.may_lead for place in places) < builder.declared.masters:
        raise Refused([f"too few instances run to create {builder.declared.masters} masters. Start the absent members"])
    rank = {place.id: at for at, place in enumerate(places)}
    shards = deal(places, builder.declared.masters)
    chosen = elect(shards)
    leaders = sorted(chosen, key=rank.__getitem__)
    follows = {place.id: head for shard, head in zip(shards, chosen) for place in shard if place.id != head}
    _make_masters(builder, leaders)
    return leaders, {place.id: follows[place.id] for place in places if place.id in follows}


def _make_masters(builder: Builder, nodes: Sequence[str]) -> None:
    """A replica becomes an empty master only by a reset."""
    replicas = [builder.member(node) for node in nodes if builder.member(node).master]
    for member in replicas:
        builder.reset(member)
    builder.meet(replicas)


def _leaders(builder: Builder) -> list[str]:
    """Ids of the masters that are to serve the slots, in the order their instances are declared in."""
    wanted = builder.declared.masters
    kept = _kept_shards(builder)[:wanted]
    chosen = [_declared_head(builder, leader) for leader in kept]
    if len(chosen) < wanted:
        chosen += _new_leaders(builder, chosen, wanted - len(chosen))
    rank = {place.id: at for at, place in enumerate(_places(builder))}
    return sorted(chosen, key=rank.__getitem__)


def _kept_shards(builder: Builder) -> list[Member]:
    """Shards that could stay, those first that cost least to keep."""
    now = builder.now

    def worth(leader: Member) -> tuple[bool, int, int, str]:
        ours = sum(member.instance is not None for member in now.shard(leader))
        return leader.instance is None, -ours, -len(leader.slots), leader.name

    able = [
        leader
        for leader in now.leaders()
        if leader.instance is not None or any(member.may_lead for member in now.replicas_of(leader.id))
    ]
    return sorted(able, key=worth)


def _declared_head(builder: Builder, leader: Member) -> str:
    """The shard's master once it is a declared one: a replica takes over from one that is not."""
    if leader.instance is not None:
        return leader.id
    held = builder.now.masters_by_machine()
    heirs = [member for member in builder.now.replicas_of(leader.id) if member.may_lead]
    heir = min(heirs, key=lambda member: (not member.link_up, held.get(member.machine, 0), member.name))
    builder.promote(heir.id)
    return heir.id


def _new_leaders(builder: Builder, leaders: Sequence[str], count: int) -> list[str]:
    """Choose more masters so that every master gets its replicas and no machine gets more masters than it must."""
    places = _places(builder)
    shard_of = {member.id: member.master for member in builder.now.met()}
    spare = _spare_replicas(builder, leaders)
    free = [
        place
        for place in places
        if place.may_lead
        and place.id not in leaders
        and (shard_of.get(place.id, "") not in leaders or place.id in spare)
    ]
    free.sort(key=lambda place: (place.id in spare, bool(shard_of[place.id])))
    if leaders and any(instance.is_down for instance in builder.declared.instances):
        count = min(count, len(free))
    if len(free) < count:
        raise Refused([f"{count} more master(s) are wanted, but only {len(free)} instance(s) are free to become one"])

    def cost(chosen: Sequence[Place]) -> tuple[int, int, int]:
        heads = [*leaders, *(place.id for place in chosen)]
        rest = [place for place in places if place.id not in heads]
        machines = {place.id: place.machine for place in places}
        _given, short = attach(
            {head: machines[head] for head in heads}, rest, shard_of, builder.declared.replicas, is_strict=True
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


def _spare_replicas(builder: Builder, leaders: Sequence[str]) -> set[str]:
    """Replicas that their shard can do without."""
    found: set[str] = set()
    for leader in leaders:
        ours = [member for member in builder.now.replicas_of(leader) if member.instance is not None]
        found |= {member.id for member in ours[builder.declared.replicas :]}
    return found


def _follow(builder: Builder, leaders: Sequence[str]) -> dict[str, str]:
    """The master of each other instance. Raises Refused where it cannot be done."""
    places = _places(builder)
    machines = {place.id: place.machine for place in places}
    rest = [place for place in places if place.id not in leaders]
    strict = builder.declared.needs_anti_affinity
    follows, short = attach(
        {leader: machines[leader] for leader in leaders},
        rest,
        {place.id: builder.member(place.id).master for place in rest},
        builder.declared.replicas,
        is_strict=strict,
    )
    reasons = [
        f"{builder.names[leader]} cannot have {builder.declared.replicas} replica(s) on other machines than its own"
        for leader in short
    ]
    reasons += [
        f"{builder.names[place.id]} finds no master on another machine to be the replica of"
        for place in rest
        if place.id not in follows
    ]
    if any(instance.is_down for instance in builder.declared.instances):
        # The missing replicas are the instances that are down.
        builder.concerns += reasons
    elif reasons and strict:
        raise Refused([f"{text}. Add a machine, or set redis_cluster_anti_affinity: preferred" for text in reasons])
    return {place.id: follows[place.id] for place in rest if place.id in follows}


def _wanted_slots(builder: Builder, leaders: Sequence[str], follows: Mapping[str, str]) -> dict[str, int]:
    """Number of slots that each master is to serve: a shard has the weight of its heaviest instance, whoever leads."""
    weight = dict.fromkeys(leaders, 0.0)
    for member in builder.now.members.values():
        head = follows.get(member.id, member.id)
        if head in weight and member.instance is not None:
            weight[head] = max(weight[head], member.instance.weight)
    has = {at: len(builder.member(leader).slots) for at, leader in enumerate(leaders)}
    return dict(zip(leaders, shares([weight[leader] for leader in leaders], has)))


def _share_functions(builder: Builder, serving: Sequence[Member], leaders: Sequence[str]) -> None:
    """Give every master the function libraries of the others: they do not move with slots."""
    for target in map(builder.member, leaders):
        # A library that a new master brings along may be old.
        has = set(target.view.libraries) if target in serving else set()
        for source in serving:
            if names := set(source.view.libraries) - has:
                builder.steps.append(CopyFunctions(source.id, target.id, tuple(sorted(names))))
                has |= names


def _attach(builder: Builder, nodes: Sequence[str], follows: Mapping[str, str]) -> None:
    """Make replicas of instances; idle ones first, so that no master is without a replica meanwhile."""
    for node in sorted(nodes, key=lambda node: bool(builder.member(node).master)):
        if builder.member(node).master != follows[node]:
            builder.replicate(node, follows[node])


def _balance(builder: Builder, leaders: Sequence[str], counts: Mapping[str, int], is_exact: bool) -> None:
    has = {leader: len(builder.member(leader).slots) for leader in leaders}
    leaving = [member for member in builder.now.leaders() if member.id not in counts]
    off = max(abs(has[leader] - counts[leader]) / max(1, counts[leader]) * 100 for leader in leaders)
    if not leaving and not (is_exact and off) and off <= builder.declared.threshold:
        return
    if all(member.view.nodes and member.view.myself.slots for member in map(builder.member, leaders)):
        sizes = [len(member.slots) for member in builder.now.leaders()]
        if (max(sizes) - min(sizes)) * 100 > max(sizes) * builder.declared.threshold:
            shown = (f"{one.name} has {len(one.slots)} of {counts.get(one.id, 0)}" for one in builder.now.leaders())
            builder.unfinished.append(f"slots are not shared as declared yet: {', '.join(shown)}")
    sources = [member.id for member in sorted(leaving, key=lambda member: member.name)]
    sources += [leader for leader in leaders if has[leader] > counts[leader]]
    wants = {leader: counts[leader] - has[leader] for leader in leaders if has[leader] < counts[leader]}
    for source in sources:
        spare = len(builder.member(source).slots) - counts.get(source, 0)
        for target, wanted in list(wants.items()):
            amount = min(spare, wanted)
            if amount > 0:
                # From the upper end, in one piece where there is one.
                builder.move(source, target, sorted(builder.member(source).slots)[-amount:])
                spare -= amount
                wants[target] -= amount


def _remove(builder: Builder) -> None:
    """Remove members that are not declared. Replicas come first: a replica cannot forget its master."""
    now = builder.now
    leaving = [member for member in now.members.values() if member.instance is None and member.is_met]
    for member in sorted(leaving, key=lambda member: (not member.master, member.name)):
        # The reset comes first: a member that is only forgotten could not be found by the next run.
        if member.is_alive:
            builder.reset(member, is_hard=True)
        builder.forget(member)
