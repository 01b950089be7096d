# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first half of a plan: the repairs after which one cluster serves every key. Pure.

A step that can lose data needs its keyword in ``allowed_repairs``. docs/systems/redis-cluster-repair.md lists them.
"""

from __future__ import annotations

from .....pipeline.errors import ValidationError
from ...config.desired import BUS_OFFSET, DesiredTopology
from ...config.slots import describe_slots, divide_slots
from ...rules.checks import describe_clone, knows_address
from ...rules.model import Topology, TopologyMember
from .builder import PlanBuilder
from .losses import (
    advise_merge,
    check_conflicting_masters,
    check_cut_off_replicas,
    check_stale_masters,
    has_shard_copy,
    require_repair,
)
from .steps import AcceptLoss, Announce, BackUp, CloseSlots, Merge, Reset

_CONSENT = "add data-move and member-removal to ha_accept. For the module redis_cluster, set allow_data_move"


def plan_repairs(builder: PlanBuilder) -> bool:
    """Add the repairs. Return False if the rest can be planned only after them. Raises ValidationError."""
    topology = builder.topology
    reasons = _check_members(builder) + _reset_clones(builder)
    if not topology.copies:
        running = topology.list_running()
        lost = [member for member in running if not all(knows_address(other.view, member.view) for other in running)]
        reasons += check_conflicting_masters(builder) + check_cut_off_replicas(builder)
        builder.meet(lost)
        if lost:
            builder.unfinished.append(
                f"not all members know the address of {', '.join(member.name for member in lost)}"
            )
    # Roles and slots may change as soon as the members hear each other again.
    if all(isinstance(step, BackUp) for step in builder.steps) and not topology.copies:
        reasons += check_stale_masters(builder)
    is_connected = all(isinstance(step, BackUp) for step in builder.steps)
    if is_connected:
        reasons += _replace_dead_members(builder)
        if not all(isinstance(step, BackUp) for step in builder.steps):
            builder.require_replan()
        reasons += _join_instances_and_keys(builder)
        _redirect_replicas(builder)
    if reasons:
        raise ValidationError(*reasons)
    return is_connected


def _check_members(builder: PlanBuilder) -> list[str]:
    """Return an error for each member that does not answer, is not declared, or belongs to another cluster."""
    errors = []
    for member in builder.topology.members.values():
        if member.instance is not None:
            if not member.is_alive and not member.is_down:
                errors.append(
                    f"{member.name} does not answer: start it with the playbook redis_cluster_fix, which compares its "
                    "data with its shard first. Or list it in redis_cluster_absent_members"
                )
        elif member.is_joined and member.is_alive and not _is_leaving(builder.desired, member):
            if not builder.desired.allow_data_move and "remove" not in builder.desired.allowed_repairs:
                errors.append(
                    f"{member.name} is a member but is not declared. To keep it, add it to the inventory. "
                    f"To move its slots away and remove it, {_CONSENT}"
                )
        elif not member.is_joined:
            ids = {line.id for line in member.view.nodes}
            errors += [
                f"{other.name} belongs to another cluster, with {member.name}, which is not declared. "
                "Remove it from that cluster first"
                for other in builder.topology.list_not_joined()
                if other.instance and other.id in ids
            ]
    return errors


def list_undeclared(desired: DesiredTopology, topology: Topology) -> list[TopologyMember]:
    """Return the running members that are neither declared nor named as leaving."""
    return [member for member in topology.list_running() if not member.instance and not _is_leaving(desired, member)]


def _is_leaving(desired: DesiredTopology, member: TopologyMember) -> bool:
    """Return whether the operator has named this member as one to remove."""
    # Its address has the port that it announces. The operator names the port that it listens on.
    port = member.view.info.get("tcp_port") or member.bus_port - BUS_OFFSET
    return bool({member.address, f"{member.address.rpartition(':')[0]}:{port}"} & desired.leaving)


def _reset_clones(builder: PlanBuilder) -> list[str]:
    """Plan to reset each instance that has the node id of another one. Return errors for missing consent."""
    errors = []
    for copy in builder.topology.copies:
        errors += require_repair(
            builder, describe_clone(builder.topology, copy), reset_copy=f"empties {copy.name} and gives it a new id"
        )
        if copy.keys and not copy.myself.is_replica:
            problem = (
                f"{copy.name} runs as a master with {copy.keys} keys, and clients may have written to it. "
                "If it is the original, stop the other instance and rename that one's data directory"
            )
            errors += require_repair(builder, problem, lose_data=f"deletes the keys of {copy.name}, and keeps a copy")
        # Its id would mean the original, so the step has its address.
        builder.names[copy.address] = copy.name
        builder.back_up_keys(copy.address, copy.keys)
        builder.steps.append(Reset(copy.address, flush=True, is_hard=True))
    return errors


def _replace_dead_members(builder: PlanBuilder) -> list[str]:
    """Promote the replicas of dead masters, and forget dead members that are not declared."""
    topology = builder.topology
    errors = []
    for member in [member for member in topology.list_joined() if not member.is_alive]:
        if member.instance is not None and not (member.is_down and member.serves_slots):
            continue
        if not member.is_failed:
            errors.append(
                f"{member.name} does not answer here, but other members still reach it. "
                f"Open {member.address} for this host, or stop the instance"
            )
        elif member.serves_slots:
            errors += _replace_master(builder, member)
        if member.is_failed and not (member.instance or member.is_replaced or _is_leaving(builder.desired, member)):
            errors += require_repair(
                builder, f"{member.name} is a dead member that is not declared", remove="forgets it"
            )
    errors += _promote_last_copies(builder)
    for member in topology.list_joined():
        if (
            not member.is_alive
            and (member.serves_slots or not member.instance)
            and not topology.list_replicas(member.id)
        ):
            builder.forget(member)
    return errors


def _redirect_replicas(builder: PlanBuilder) -> None:
    """Plan to attach each replica again that uses an old address of its master.

    A replica that learns its master's new address from a third member goes on using the old one.
    """
    for master in builder.topology.list_running():
        if master.master:
            continue
        for member in builder.topology.list_replicas(master.id):
            info = member.view.info
            for line in member.view.nodes:
                if line.id == master.id == member.view.myself.master and "master_host" in info:
                    # A link that works may use the master's second port, with or without TLS.
                    is_same_port = member.link_up or info["master_port"] == str(line.port)
                    if info["master_host"] != line.host or not is_same_port:
                        builder.replicate(member.id, master.id)


def _replace_master(builder: PlanBuilder, dead: TopologyMember) -> list[str]:
    """Plan to promote the best replica of a dead master. Return errors for missing consent."""
    topology = builder.topology
    slots = dead.slots
    replicas = topology.list_replicas(dead.id)
    if copies := [member for member in replicas if has_shard_copy(topology, member)]:
        newest = max(copies, key=lambda member: (member.offset, member.view.keys, member.may_be_master))
        errors = []
        if newest.view.info.get("master_link_down_since_seconds") == "-1":
            builder.steps.append(AcceptLoss(dead.id))
            errors = require_repair(builder, _describe_stale_copy(dead, newest), lose_data="accepts this loss")
        builder.promote(newest.id, is_forced=True)
        problem = f"{dead.name} is dead, and {newest.name} was not elected to serve its {describe_slots(slots)}"
        effect = f"promotes it without a vote, with its {newest.view.keys} keys. Make sure first that the master is off"
        return [*require_repair(builder, problem, takeover=effect), *errors]
    problem = f"{dead.name} is dead, and no replica has a copy of its {describe_slots(slots)}"
    holders = [member.name for member in topology.list_not_joined() if member.view.keys and member.slots & slots]
    if not (holders and "merge_keys" in builder.desired.allowed_repairs):
        builder.steps.append(AcceptLoss(dead.id))
    for member in replicas:
        if member.view.keys:
            problem += f". {member.name} has copied another master, which answers at the former address"
            builder.reset(member, flush=True)
    if empty := topology.list_replicas(dead.id):
        builder.promote(max(empty, key=lambda member: member.may_be_master).id, is_forced=True)
    absent = ", ".join(instance.name for instance in builder.desired.instances if instance.is_down)
    problem += f". Bring {absent or 'it'} back if you can, and run the playbook redis_cluster_fix"
    repairs = {"lose_data": "goes on without its keys"}
    if holders:
        repairs = {"merge_keys": f"serves the keys that are on {', '.join(holders)}", **repairs}
    return require_repair(builder, problem, **repairs)


def _describe_stale_copy(dead: TopologyMember, replica: TopologyMember) -> str:
    """Return the warning that a takeover by this outdated replica loses writes.

    Only the master knows what it took while its replica was down, so these keys cannot be counted.
    """
    return (
        f"{replica.name} has not reached {dead.name} since its own start. A takeover LOSES ALL WRITES that the master "
        f"took while this replica was stopped. Bring {dead.machine} back instead, if you can. After a takeover, these "
        "keys are only in the directory before-start of that master, for 14 days after its next start"
    )


def _promote_last_copies(builder: PlanBuilder) -> list[str]:
    """Promote replicas that have the last copy of keys although their master serves no slot."""
    topology = builder.topology
    errors = []
    for member in topology.list_running():
        master = topology.members.get(member.master)
        slots = member.view.misplaced
        if master is None or master.slots or not slots or (master.view.misplaced and not master.master):
            continue
        # One slot: its master was new, and died while it received its first slot.
        if slots & topology.find_uncovered_slots() or (master.is_failed and len(slots) == 1):
            problem = f"only the replica {member.name} holds some keys of {describe_slots(slots)}"
            errors += require_repair(builder, problem, takeover="promotes it without a vote")
            builder.promote(member.id, is_forced=True)
    return errors


def _join_instances_and_keys(builder: PlanBuilder) -> list[str]:
    """Bring all instances into the cluster, and all keys to the master of their slot."""
    topology = builder.topology
    errors = []
    for member in topology.list_running():
        if not member.master and member.view.misplaced:
            slots = member.view.misplaced & topology.find_uncovered_slots()
            builder.assign(member.id, slots)
            if others := sorted({other.name for slot in slots for other in topology.list_stray_key_holders(slot)}):
                problem = f"both {member.name} and {', '.join(others)} hold keys in slots that have no master"
                errors += require_repair(
                    builder, problem, merge_keys=f"keeps all keys; the values of {member.name} win"
                )
    adopted = _adopt_lost_members(builder)
    # An instance that this plan has reset already is joined by the next one.
    outside = [member for member in topology.list_not_joined() if member.instance and not _was_reset(builder, member)]
    merged = []
    for member in outside:
        if not member.view.keys:
            continue
        same_shard_names = [other.name for other in adopted if other.slots & member.slots]
        problem = f"{member.name} holds {member.view.keys} keys but does not belong to the cluster"
        merge = (
            f"copies the keys that the cluster lacks; the values of {', '.join(same_shard_names) or 'the cluster'} win"
        )
        if not same_shard_names:
            errors += require_repair(builder, problem, merge_keys=merge, lose_data="deletes them, and keeps a copy")
        elif "lose_data" not in builder.desired.allowed_repairs:
            errors += require_repair(builder, f"{problem}: its nodes.conf was lost", merge_keys=merge)
        if same_shard_names or "merge_keys" in builder.desired.allowed_repairs:
            if not member.master:
                merged.append(member)
            elif member.master not in {other.id for other in outside}:
                problem += f", and is a replica. {advise_merge(member.name)}"
                errors += require_repair(builder, problem, lose_data="deletes them, and keeps a copy")
    if merged or topology.open_slots:
        # Keys can be written only while all slots are served.
        masters = [other.id for other in topology.list_serving_masters() or topology.list_running() if not other.master]
        builder.assign_uncovered_slots(dict(zip(masters, divide_slots([1] * len(masters), {}))))
        _finish_moves(builder)
        builder.steps += [Merge(member.id, node) for member in merged for node in masters[:1]]
    is_repair = bool(builder.steps)
    for member in sorted(outside, key=lambda member: not member.master):
        if member.view.keys or member.slots or len(member.view.nodes) > 1:
            builder.reset(member, flush=member.view.keys > 0)
    builder.meet(outside)
    if is_repair:
        builder.require_replan()
    return errors


def _was_reset(builder: PlanBuilder, member: TopologyMember) -> bool:
    return any(isinstance(step, Reset) and step.node == member.id for step in builder.steps)


def _adopt_lost_members(builder: PlanBuilder) -> list[TopologyMember]:
    """Join instances that have lost nodes.conf with their keys, if the slots of these keys have no master.

    Such an instance claims the slots of its keys when it starts. Of two with the same slots only one may join:
    the loser of a slot deletes its keys.
    """
    topology = builder.topology
    alone = [
        member
        for member in topology.members.values()
        if member.instance and member.view.keys and len(member.view.nodes) == 1
    ]
    while candidates := [
        member
        for member in alone
        if not member.is_joined and member.slots and member.slots <= topology.find_uncovered_slots()
    ]:
        master_counts = topology.count_masters_by_machine()
        ranks = [
            (member.view.keys, member.offset, member.may_be_master, -master_counts.get(member.machine, 0))
            for member in candidates
        ]
        builder.meet([candidates[ranks.index(max(ranks))]])
    return [member for member in alone if member.is_joined]


def _finish_moves(builder: PlanBuilder) -> None:
    """Move each open slot to every master that may hold keys of it, in turn. Marks do not survive a failover."""
    topology = builder.topology
    masters = [member for member in topology.list_running() if not member.master]
    routes: dict[tuple[str, ...], list[int]] = {}
    for owner in masters:
        if slots := owner.slots & topology.open_slots:
            builder.steps.append(Announce(owner.id, slots))
        target_by_slot = dict(owner.view.myself.migrating)
        for slot in sorted(slots):
            # The master to which the owner sends clients comes first: it has the newest writes.
            route = [owner.id, *(master.id for master in masters if master.id == target_by_slot.get(slot))]
            route += [master.id for master in topology.list_stray_key_holders(slot)]
            routes.setdefault(tuple(dict.fromkeys(route)), []).append(slot)
    for nodes, moved in routes.items():
        for source, target in zip(nodes, nodes[1:]):
            builder.move(source, target, moved, is_resumed=True)
    if topology.open_slots:
        builder.steps.append(CloseSlots(topology.open_slots))
