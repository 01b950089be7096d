# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the steps from the present topology to the desired one. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from .....pipeline.errors import ValidationError, raise_errors, suggest
from ...config.desired import DesiredTopology
from ...config.module_options import Goal
from ...config.placement import Place, choose_masters, compute_fair_limit
from ...config.slots import describe_slots
from ...rules.checks import RUN_FIX, describe, find_majority_machine, find_unfinished_changes
from ...rules.model import Topology, TopologyMember
from .builder import PlanBuilder, TopologyPlan
from .losses import check_reassigned_replicas
from .repair import plan_repairs
from .reshape import plan_shards
from .steps import Assign, Move, describe_step

_CONSENT = "add data-move to ha_accept. For the module redis_cluster, set allow_data_move"


def plan_goal(desired: DesiredTopology, topology: Topology, goal: Goal) -> TopologyPlan:
    """Return the plan for a ``state`` of the module redis_cluster. Raises ValidationError."""
    if goal["state"] == "failover":
        return plan_failover(desired, topology, goal["targets"], to_master=goal["target_role"] == "master")
    if goal["state"] == "spread":
        return plan_spread(desired, topology, goal["targets"])
    return plan_present(desired, topology, is_exact=goal["state"] == "balanced")


def plan_present(desired: DesiredTopology, topology: Topology, *, is_exact: bool = False) -> TopologyPlan:
    """Return all steps that lead to the desired topology. Raises ValidationError.

    Which instance of a shard is the master is not part of the desired topology, so a failover leaves nothing to do.
    With ``is_exact``, any imbalance of slots is corrected.
    """
    builder = PlanBuilder(desired, topology)
    if len(topology.list_joined()) > 1:
        builder.unfinished += describe(find_unfinished_changes(topology))
    if plan_repairs(builder):
        try:
            plan_shards(builder, is_exact=is_exact)
            if not is_exact:
                _require_consent(builder)
        except ValidationError as error:
            if not builder.replan_after:
                raise
            # A shape that is impossible must not keep the cluster down. It is refused after the repair.
            del builder.steps[builder.replan_after :]
            builder.warnings += error.messages
    raise_errors(check_reassigned_replicas(builder))
    return builder.build_plan()


def plan_spread(desired: DesiredTopology, topology: Topology, targets: Sequence[str] = ()) -> TopologyPlan:
    """Return the failovers after which no machine has more masters than its share. Raises ValidationError.

    With ``targets``, only these replicas are promoted. One that is needed but not in sync, as after a boot, is awaited.
    """
    builder = PlanBuilder(desired, topology)
    masters = builder.topology.list_serving_masters()
    reasons = [f"{master.name} does not answer. {RUN_FIX}" for master in masters if not master.is_alive]
    if reasons or not masters:
        raise ValidationError(*(reasons or ["there is no cluster yet. Run the playbook redis_cluster"]))
    running = [
        member
        for member in topology.list_running()
        if not member.refuses_failover and (not targets or member.name in targets)
    ]
    promoted = _choose_promotions(builder, {member.id for member in running if member.link_up})
    awaited = [] if promoted else _choose_promotions(builder, {member.id for member in running})
    for replica_id in promoted:
        _add_failover(builder, builder.get_member(replica_id))
    return replace(builder.build_plan(), awaited_replicas=tuple(awaited))


def plan_failover(
    desired: DesiredTopology, topology: Topology, targets: Sequence[str], *, to_master: bool
) -> TopologyPlan:
    """Return the failovers that make every target a master, or every target a replica. Raises ValidationError."""
    builder = PlanBuilder(desired, topology)
    members = [_find_member(builder, target) for target in targets]
    for member in members:
        if not member.is_alive or not member.is_joined:
            raise ValidationError(f"{member.name} does not answer, or is not in the cluster. {RUN_FIX}")
        if to_master and member.master:
            if not member.link_up:
                raise ValidationError(f"{member.name} is not in sync with its master. {RUN_FIX}")
            _add_failover(builder, member)
        elif not to_master and member.serves_slots:
            _add_failover(builder, _choose_successor(builder, member, {other.id for other in members}))
    if machine := find_majority_machine(desired, builder.topology):
        counts = builder.topology.count_masters_by_machine()
        risk = f"{machine} will hold {counts[machine]} of {sum(counts.values())} masters"
        return replace(builder.build_plan(), risks=(f"{risk}: its loss would then stop the cluster",))
    return builder.build_plan()


def _choose_promotions(builder: PlanBuilder, candidate_ids: set[str]) -> list[str]:
    """Return the ids of those candidates whose promotion spreads the masters best."""
    masters = builder.topology.list_serving_masters()
    shards = [
        [
            Place(member.id, member.machine, member.may_be_master and (not member.master or member.id in candidate_ids))
            for member in builder.topology.list_shard_members(master)
        ]
        for master in masters
    ]
    master_ids = [master.id for master in masters]
    chosen = choose_masters(shards, master_ids, compute_fair_limit(len(masters), len(builder.desired.machines)))
    return [member_id for member_id in chosen if member_id not in master_ids]


def _require_consent(builder: PlanBuilder) -> None:
    """Raise ValidationError if slots would move without consent. To complete an interrupted move needs none."""
    moves = [step for step in builder.steps if isinstance(step, Move) and not step.is_resumed]
    if not moves or builder.desired.allow_data_move or "remove" in builder.desired.allowed_repairs:
        return
    # Slots without a master keep the cluster down. They are assigned before the refusal.
    assignments = [count for count, step in enumerate(builder.steps, 1) if isinstance(step, Assign)]
    builder.replan_after = builder.replan_after or max(assignments, default=None)
    move_descriptions = "; ".join(describe_step(move, builder.names) for move in moves)
    raise ValidationError(f"the inventory asks to {move_descriptions}. To move the slots with their keys, {_CONSENT}")


def _add_failover(builder: PlanBuilder, replica: TopologyMember) -> None:
    """Add a planned failover to a replica. Raises ValidationError if its master is down or is moving slots."""
    master = builder.get_member(replica.master)
    if not master.is_alive:
        raise ValidationError(f"{master.name}, the master of {replica.name}, does not answer. {RUN_FIX}")
    if marked := master.view.myself.open_slots:
        # The replica does not get the marks, so clients would miss the keys that have moved.
        raise ValidationError(
            f"{master.name} is in the middle of the move of {describe_slots(marked)}. {RUN_FIX} first"
        )
    builder.promote(replica.id)


def _find_member(builder: PlanBuilder, name: str) -> TopologyMember:
    for member in builder.topology.members.values():
        if member.name == name:
            return member
    names = [member.name for member in builder.topology.members.values()]
    raise ValidationError(f"unknown instance {suggest(name, sorted(names))}")


def _choose_successor(builder: PlanBuilder, master: TopologyMember, leaving: set[str]) -> TopologyMember:
    """Return a replica that is in sync and not a target itself, on the machine with the fewest masters."""
    master_counts = builder.topology.count_masters_by_machine()
    replicas = builder.topology.list_replicas(master.id)
    candidates = [member for member in replicas if member.link_up and not member.refuses_failover]
    candidates = [member for member in candidates if member.id not in leaving and member.may_be_master]
    if not candidates:
        if blocked_names := [
            member.name for member in builder.topology.list_replicas(master.id) if member.refuses_failover
        ]:
            raise ValidationError(
                f"{master.name} cannot hand over: cluster-replica-no-failover is on at {', '.join(blocked_names)}. "
                "If that node is drained, run steadfast.ha.redis_cluster_undrain for it first"
            )
        raise ValidationError(f"{master.name} has no replica in sync that could take its place. {RUN_FIX}")
    return min(candidates, key=lambda member: (master_counts.get(member.machine, 0), -member.offset, member.name))
