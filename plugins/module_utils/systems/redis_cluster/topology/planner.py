# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans: the way from what is to what was declared. Pure functions; nothing here touches a cluster."""

from __future__ import annotations

import difflib
from collections.abc import Sequence

from .builder import Builder, Plan, Refused
from .checks import FIX, half_done
from .declare import Declaration, reservations
from .model import Member, Picture
from .placement import Place, elect, fair_limit
from .repair import repair
from .reshape import reshape
from .slots import slots_text


def plan_present(declared: Declaration, picture: Picture, *, is_exact: bool = False) -> Plan:
    """Everything that leads to the declared state; no steps when the cluster is in it.

    Who leads a shard is not part of the declared state: after a failover there is nothing to do. With ``is_exact``
    slots are balanced to the last one. Raises Refused.
    """
    builder = Builder(declared, picture)
    builder.concerns += reservations(declared)
    if len(picture.met()) > 1:
        builder.unfinished += half_done(picture)
    if repair(builder):
        try:
            reshape(builder, is_exact=is_exact)
        except Refused as refused:
            if not builder.certain:
                raise
            # A shape that is impossible must not keep the cluster down. It is refused after the repair.
            del builder.steps[builder.certain :]
            builder.concerns += refused.reasons
    return builder.plan()


def plan_spread(declared: Declaration, picture: Picture) -> Plan:
    """Planned failovers after which no machine leads more shards than its share. Raises Refused."""
    builder = Builder(declared, picture)
    leaders = builder.now.leaders()
    reasons = [f"{leader.name} does not answer. {FIX}" for leader in leaders if not leader.is_alive]
    if reasons or not leaders:
        raise Refused(reasons or ["there is no cluster yet. Run the playbook redis_cluster"])
    shards = [
        [
            Place(member.id, member.machine, member.may_lead and (member.link_up or not member.master))
            for member in builder.now.shard(leader)
        ]
        for leader in leaders
    ]
    chosen = elect(shards, [leader.id for leader in leaders], fair_limit(len(leaders), len(declared.machines)))
    for leader, head in zip(leaders, chosen):
        if head != leader.id:
            _hand_over(builder, builder.member(head))
    return builder.plan()


def plan_failover(declared: Declaration, picture: Picture, targets: Sequence[str], *, to_master: bool) -> Plan:
    """Make every target a master, or every target a replica. Nothing to do for those that are. Raises Refused."""
    builder = Builder(declared, picture)
    wanted = [_named(builder, target) for target in targets]
    for member in wanted:
        if not member.is_alive or not member.is_met:
            raise Refused([f"{member.name} does not answer, or is not in the cluster"])
        if to_master and member.master:
            if not member.link_up:
                raise Refused([f"{member.name} is not in sync with its master. {FIX}"])
            _hand_over(builder, member)
        elif not to_master and member.leads:
            _hand_over(builder, _successor(builder, member, {other.id for other in wanted}))
    return builder.plan()


def _hand_over(builder: Builder, replica: Member) -> None:
    master = builder.member(replica.master)
    if not master.is_alive:
        raise Refused([f"{master.name}, the master of {replica.name}, does not answer. {FIX}"])
    if marked := master.view.myself.marked:
        # The replica does not get the marks, so clients would miss the keys that have moved.
        raise Refused([f"{master.name} is in the middle of the move of {slots_text(marked)}. {FIX} first"])
    builder.promote(replica.id)


def _named(builder: Builder, name: str) -> Member:
    for member in builder.now.members.values():
        if member.name == name:
            return member
    names = [member.name for member in builder.now.members.values()]
    near = difflib.get_close_matches(name, names, 1)
    meant = f"did you mean {near[0]}?" if near else f"there are {', '.join(sorted(names))}"
    raise Refused([f"no instance is named {name}; {meant}"])


def _successor(builder: Builder, leader: Member, leaving: set[str]) -> Member:
    """The best replica to take over: in sync, not about to hand over itself, on the machine that leads least."""
    held = builder.now.masters_by_machine()
    able = [member for member in builder.now.replicas_of(leader.id) if member.link_up]
    able = [member for member in able if member.id not in leaving and member.may_lead]
    if not able:
        raise Refused([f"{leader.name} has no replica in sync that could take its place. {FIX}"])
    return min(able, key=lambda member: (held.get(member.machine, 0), -member.offset, member.name))
