# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the keys that a plan would delete, asks for consent, and keeps a copy of them. Pure."""

from __future__ import annotations

import itertools
from collections.abc import Collection, Mapping

from ...config.slots import describe_slots
from ...rules.merge import shares_history
from ...rules.model import Topology, TopologyMember
from .builder import PlanBuilder, TopologyPlan
from .compare import follows_address
from .steps import BackUp, CloseSlots, Flush, Replicate, Reset

#: These repairs can lose acknowledged writes. The role makes them only with a consent for this run.
LOSING_REPAIRS = ("lose_data", "takeover")


def check_consent(allowed: Collection[str], problem: str, repairs: Mapping[str, str]) -> list[str]:
    """Return an error that names the possible repairs, unless one is allowed. ``repairs``: keyword -> its effect."""
    if set(allowed) & set(repairs):
        return []
    offers = [f"redis_cluster_allowed_repairs: [{word}] {effect}" for word, effect in repairs.items()]
    if losing := [word for word in repairs if word in LOSING_REPAIRS]:
        offers.append(f"For {' or '.join(losing)}, also give -e ha_accept=repair-loses-data")
    if allowed:
        offers.append(f"Keep {', '.join(sorted(allowed))} in the list")
    return [". ".join([problem, *offers])]


def advise_merge(names: str) -> str:
    """Return how to keep the keys of running instances. SAVE comes first: without an AOF, a stop may not save them."""
    return (
        f"To keep all keys, do this with {names}: send SAVE, stop the unit, and delete nodes.conf. "
        "Then allow start_stopped and merge_keys"
    )


def require_repair(builder: PlanBuilder, problem: str, **repairs: str) -> list[str]:
    """Return an error that names the problem and its possible repairs, unless the operator has allowed one."""
    return check_consent(builder.desired.allowed_repairs, problem, repairs)


def find_unplanned_losses(plan: TopologyPlan, planned_losses: Collection[str]) -> list[str]:
    """Return an error for each next step that loses keys of an instance that the operator's plan has not named."""
    return [
        f"The next step was not in the plan, and loses data: {description}. To accept it, run again with "
        "redis_cluster_allowed_repairs: [lose_data]. The plan will then show it"
        for name, description in plan.list_losses(plan.replan_after).items()
        if name not in planned_losses
    ]


def has_shard_copy(topology: Topology, replica: TopologyMember) -> bool:
    """Return whether a replica holds the keys of its own master, and not none or those of another one."""
    view = replica.view
    slots = topology.members[replica.master].slots
    if view.keys:
        return view.key_slots is None or bool(view.key_slots & slots)
    others = [member for member in topology.members.values() if member.is_alive and not member.master]
    if "master_replid" in view.info and any(shares_history(view, other.view) for other in others):
        return False
    return view.info.get("master_link_down_since_seconds") != "-1"


def check_conflicting_masters(builder: PlanBuilder) -> list[str]:
    """Require consent and plan a backup if two masters claim the same slots.

    Of two masters that claim a slot, the one with the lower epoch deletes its keys when they meet.
    """
    errors = []
    for member, other in itertools.permutations(builder.topology.list_running(), 2):
        slots = member.view.myself.slots & other.view.myself.slots
        loser = min(member, other, key=lambda member: member.view.myself.epoch)
        is_forgotten = all(line.id != member.id for line in other.view.nodes)
        if slots and loser.view.keys and (is_forgotten or (loser is member and loser.view.unique_keys)):
            count = loser.view.unique_keys or loser.view.keys
            advice = advise_merge(f"{member.name} and its replicas")
            problem = f"{member.name} claims {describe_slots(slots)} of {other.name}. {advice}"
            effect = f"deletes the keys of {loser.name} in these slots ({count}), and keeps a copy"
            errors += require_repair(builder, problem, lose_data=effect)
            builder.back_up_keys(loser.id, count)
    return errors


def check_cut_off_replicas(builder: PlanBuilder) -> list[str]:
    """Require consent if a disconnected replica has keys that its master lacks. Plan its takeover or its backup.

    A replica that does not have the address of its master copies the master as soon as the run connects them.
    """
    topology = builder.topology
    allowed = builder.desired.allowed_repairs
    errors = []
    for master in [member for member in topology.list_running() if not member.master]:
        replicas = [member for member in topology.list_replicas(master.id) if member.view.unique_keys]
        replicas = [member for member in replicas if not follows_address(member, master)]
        for replica in sorted(replicas, key=lambda member: -member.view.unique_keys):
            unique = replica.view.unique_keys
            missing = replica.view.missing_keys
            is_newer = bool(master.slots) and has_shard_copy(topology, replica) and unique >= missing
            problem = (
                f"{replica.name} has {unique} keys that its master {master.name} lacks, and lacks {missing} of the "
                f"master's. {advise_merge(replica.name)}"
            )
            repairs = {"lose_data": f"deletes the {unique} keys, and keeps a copy"}
            if is_newer and (not missing or "lose_data" in allowed):
                repairs = {"takeover": f"makes {replica.name} the master, and its values win", **repairs}
            errors += require_repair(builder, problem, **repairs)
            if "takeover" in repairs and "takeover" in allowed:
                builder.back_up_keys(master.id, missing)
                builder.promote(replica.id, is_forced=True)
                return errors
            builder.back_up_keys(replica.id, unique)
    return errors


def check_stale_masters(builder: PlanBuilder) -> list[str]:
    """Empty the masters that hold an old copy of another shard. With merge_keys, their keys move like open slots."""
    topology = builder.topology
    errors = []
    for member in topology.list_stale_masters():
        unique = member.view.unique_keys
        can_flush = not (
            member.slots
            or topology.find_slots_migrating_to(member)
            or member.view.misplaced & topology.find_uncovered_slots()
        )
        if unique or not can_flush:
            problem = (
                f"{member.name} holds keys of {describe_slots(member.view.misplaced)}, which other masters serve. "
                f"The running instances of these shards lack {unique} of these keys"
            )
            repairs = {"merge_keys": "brings the keys together; the values that clients see now win"}
            if can_flush:
                repairs["lose_data"] = "deletes them, and keeps a copy"
            errors += require_repair(builder, problem, **repairs)
            if not can_flush or "merge_keys" in builder.desired.allowed_repairs:
                continue
        builder.back_up_keys(member.id, unique)
        builder.steps.append(Flush(member.id))
        others = [other.view for other in topology.list_running() if not other.master and other is not member]
        moving = frozenset().union(*(view.misplaced | view.myself.open_slots for view in others))
        if marked := member.view.myself.open_slots - moving:
            builder.steps.append(CloseSlots(marked))
    return errors


def check_reassigned_replicas(builder: PlanBuilder) -> list[str]:
    """Require consent and plan a backup if a replica with unique keys gets another master, or leaves."""
    errors = []
    for step in builder.steps[: builder.replan_after]:
        member = builder.original.members.get(step.node) if isinstance(step, (Replicate, Reset)) else None
        if member and member.master and member.view.unique_keys and not builder.has_backup(member.id):
            problem = (
                f"{member.name} has to give up its data, but has {member.view.unique_keys} keys that no master has. "
                f"{advise_merge(member.name)}"
            )
            errors += require_repair(builder, problem, lose_data="deletes them, and keeps a copy")
            builder.steps.insert(0, BackUp(member.id, member.view.unique_keys))
            builder.replan_after = builder.replan_after and builder.replan_after + 1
    return errors
