# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Brings a cluster to the desired topology: read, plan, carry out, repeat. Then checks its health."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field, replace
from typing import Optional

from .....pipeline.errors import ValidationError, raise_errors
from ...config.desired import DesiredTopology, Instance
from ...config.facts import Shard
from ...config.memory import MAKE_ROOM_OR_ACCEPT
from ...read.discovery import read_views
from ...read.resp import Credentials
from ...rules import checks
from ...rules.merge import build_topology
from ...rules.model import Topology, View
from ...types import Preview
from ..effects import describe_step_effect, is_final
from . import room
from .builder import TopologyPlan
from .compare import compare_keys
from .execute import POLL_SECONDS, ExecutionError, Executor
from .losses import find_unplanned_losses
from .migrate import clean_up_batch_files
from .planner import plan_present
from .repair import list_undeclared
from .steps import Move, describe_step

ROUNDS = 12
"""Each repair takes a round, and a cluster also changes by itself."""
GOSSIP_SECONDS = 10.0


@dataclass
class Outcome:
    """The result of the module ``redis_cluster``."""

    plan: list[str] = field(default_factory=list)
    done: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    unfinished: list[str] = field(default_factory=list)
    moved_slots: int = 0
    remaining_slots: int = 0
    progress: str = ""
    shards: list[Shard] = field(default_factory=list)
    masters_by_machine: dict[str, int] = field(default_factory=dict)


def find_connection_errors(views: Sequence[View], *, absent_is_fine: bool) -> list[str]:
    """Return the errors of the declared instances that could not be asked."""
    needed = [view for view in views if view.instance and not view.instance.is_down]
    return [view.error for view in needed if view.error and not (absent_is_fine and view.is_absent)]


def _choose_wait_seconds(topology: Topology, timeout: float) -> float:
    """Return how long to wait for what ends by itself: the detection of a failure, an election, gossip."""
    running = topology.list_running()
    masters = topology.list_serving_masters()
    if topology.copies or not all(
        checks.knows_address(member.view, other.view) for member in running for other in running
    ):
        return 0
    can_vote = sum(master.is_alive for master in masters) * 2 > len(masters)
    suspected = {line.id for member in running for line in member.view.nodes if line.is_failing}
    for member in topology.list_joined():
        if not member.is_alive and (member.instance is None or (member.is_down and member.serves_slots)):
            # A replica that has not been connected since its start does not stand for election.
            has_candidate = any(
                replica.view.info.get("master_link_down_since_seconds") != "-1" and not replica.refuses_failover
                for replica in topology.list_replicas(member.id)
            )
            is_election = member.serves_slots and can_vote and member.id in suspected and has_candidate
            if is_election or not member.is_failed:
                return timeout
    return (
        min(GOSSIP_SECONDS, timeout) if checks.find_disagreements(topology) or checks.find_bus_problems(topology) else 0
    )


def read_settled_topology(
    instances: Sequence[Instance], credentials: Credentials, timeout: float, *, absent_is_fine: bool = False
) -> tuple[list[View], Topology]:
    """Read the cluster once it has settled. Raises ValidationError if a declared instance cannot be asked."""
    started = time.monotonic()
    deep = True
    while True:
        views = read_views(instances, credentials, deep=deep)
        errors = find_connection_errors(views, absent_is_fine=absent_is_fine)
        topology = build_topology(views)
        is_loading = any(view.is_loading for view in views if view.instance and not view.instance.is_down)
        wait_seconds = timeout if is_loading else 0 if errors else _choose_wait_seconds(topology, timeout)
        if time.monotonic() - started < wait_seconds:
            deep = False
            time.sleep(POLL_SECONDS)
        elif errors:
            raise ValidationError(*errors)
        elif deep:
            views = compare_keys(views, credentials)
            return views, build_topology(views)
        else:
            deep = True


def preview_changes(desired: DesiredTopology, credentials: Credentials, timeout: float) -> Preview:
    """Return the steps that would bring the cluster to the desired topology. Changes nothing.

    Instances that do not listen count as about to be started. ``awaited_masters`` names those of them that a replica
    with keys still takes for its master. They must not start empty: the replica would copy that, and lose its keys.
    """
    result = create_empty_preview()
    try:
        views, topology = read_settled_topology(desired.instances, credentials, timeout, absent_is_fine=True)
        stopped = [view.name for view in views if view.is_absent and view.instance and not view.instance.is_down]
        result["awaited_masters"] = [
            master.name
            for master in topology.list_serving_masters()
            if master.name in stopped and any(replica.view.keys for replica in topology.list_replicas(master.id))
        ]
        if stopped and any(not member.is_alive and not member.is_down for member in topology.list_joined()):
            result["steps"] = [f"plan the repair of the cluster after the start of {', '.join(stopped)}"]
            return result
        plan = _plan_with_consent(desired, topology)
        add_steps(result, plan, topology, credentials)
    except ValidationError as error:
        result["errors"] = error.messages
        return result
    if "remove" not in desired.allowed_repairs:
        result["moves"] = [
            describe_step(step, plan.names) for step in plan.steps if isinstance(step, Move) and not step.is_resumed
        ]
        result["removed"] = [member.name for member in list_undeclared(desired, topology)]
    result["unfinished"] = list(plan.unfinished)
    result["warnings"] += plan.warnings
    result["losses"] = list(plan.list_losses())
    return result


def _plan_with_consent(desired: DesiredTopology, topology: Topology) -> TopologyPlan:
    """Return the plan; if it lacks only the consent to move data, the one with that. The gates then ask for it."""
    try:
        return plan_present(desired, topology)
    except ValidationError:
        return plan_present(replace(desired, allow_data_move=True), topology)


def add_steps(preview: Preview, plan: TopologyPlan, topology: Topology, credentials: Credentials) -> None:
    """Put the steps of a plan into a preview, with the memory that they need. Raises ValidationError."""
    loads = room.measure_moves(plan, topology, credentials)
    preview["needs"] = room.list_needs(plan, topology, loads)
    preview["growth"] = room.compute_growth(preview["needs"], topology)
    preview["limits"] = room.collect_limits(topology)
    preview["warnings"] += room.describe_slow_keys(plan, loads)
    preview["steps"] = plan.descriptions
    preview["effects"] = dict(zip(plan.descriptions, map(describe_step_effect, plan.steps)))
    preview["final_steps"] = [text for text, step in zip(plan.descriptions, plan.steps) if is_final(step)]


def create_empty_preview() -> Preview:
    """Return a preview with nothing to do."""
    return Preview(
        steps=[],
        effects={},
        moves=[],
        removed=[],
        final_steps=[],
        needs=[],
        limits={},
        growth={},
        majority="",
        errors=[],
        unfinished=[],
        warnings=[],
        losses=[],
        awaited_masters=[],
        lacks_successor=False,
        cluster_problems=[],
    )


def reconcile(
    desired: DesiredTopology,
    executor: Executor,
    planner: Callable[[Topology], TopologyPlan],
    *,
    is_check: bool,
    is_whole: bool = True,
    planned_losses: Optional[Collection[str]] = None,
) -> Outcome:
    """Carry out the plans of ``planner`` until it has no more steps.

    With ``is_whole`` the planner covers the whole cluster, which has to be healthy in the end. Otherwise it only has to
    serve. ``planned_losses`` limits the repair lose_data to these instances.
    Raises ValidationError before the first change of a round, and ExecutionError.
    """
    outcome = Outcome(done=executor.done)
    progress = executor.progress

    def check_health(topology: Topology) -> list[str]:
        if not is_whole:
            unsynced = checks.find_unsynced_replicas(topology, plan.awaited_replicas)
            return checks.describe(checks.find_down_members(topology) + unsynced)
        problems = checks.find_problems(desired, topology, executor.views)
        # If the cluster has changed meanwhile, there is more to do instead of waiting.
        return [] if problems and _has_steps(planner, topology) else problems

    rounds = 0
    while True:
        rounds += 1
        try:
            views, topology = read_settled_topology(
                desired.instances, executor.credentials, executor.timeout, absent_is_fine=is_whole and is_check
            )
        except ValidationError as error:
            if is_whole or not outcome.done:
                raise
            raise ExecutionError(
                f"the failover is done, but an instance is down now: {'; '.join(error.messages)}. Read its log; "
                "a former master ends if it cannot write to its disk"
            ) from None
        plan = planner(topology)
        outcome.warnings = list(plan.warnings)
        outcome.plan += plan.descriptions[: None if is_check else plan.replan_after]
        if rounds == 1:
            outcome.unfinished = list(plan.unfinished)
        if is_whole:
            problems = checks.find_problems(desired, topology, views)
        else:
            problems = check_health(topology) if outcome.done or plan.awaited_replicas else []
        _require_room(plan, topology, executor)
        if is_check or not (plan.steps or problems):
            break
        if rounds > ROUNDS:
            raise ExecutionError(f"the cluster keeps changing: {'; '.join(problems + plan.descriptions)}")
        if planned_losses is not None and "lose_data" in desired.allowed_repairs:
            raise_errors(find_unplanned_losses(plan, planned_losses))
        if not plan.steps:
            executor.wait(check_health)
        elif not executor.run(plan, topology):
            outcome.remaining_slots = progress.total - progress.moved
            topology = executor.wait()
            break
    if is_whole and not is_check and executor.keep_dir:
        replication_ids = [master.view.info.get("master_replid", "") for master in topology.list_serving_masters()]
        outcome.warnings += clean_up_batch_files(executor.keep_dir, replication_ids)
    outcome.moved_slots = progress.moved
    outcome.progress = progress.text
    outcome.shards = checks.list_shards(topology)
    outcome.masters_by_machine = topology.count_masters_by_machine()
    return outcome


def _require_room(plan: TopologyPlan, topology: Topology, executor: Executor) -> None:
    """Raise ValidationError unless the keys of this round fit. Those of a later one must not keep a repair back."""
    limits = room.collect_limits(topology)
    if executor.checks_memory and any(limits.values()):
        plan = replace(plan, steps=plan.steps[: plan.replan_after])
        needs = room.list_needs(plan, topology, room.measure_moves(plan, topology, executor.credentials))
        if shortages := room.list_shortages(needs, limits):
            raise ValidationError(f"the keys do not fit: {'; '.join(shortages)}. {MAKE_ROOM_OR_ACCEPT}")


def _has_steps(planner: Callable[[Topology], TopologyPlan], topology: Topology) -> bool:
    """Return whether the members agree about the cluster, and the planner still has steps for it."""
    try:
        return not checks.find_disagreements(topology) and bool(planner(topology).steps)
    except ValidationError:
        return False
