# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Brings a cluster to what is declared: read, plan, carry out, again; then check its health."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from . import checks
from .builder import Plan, Refused
from .declare import Declaration, Instance
from .execute import POLL_SECONDS, Executor, Stuck
from .gather import gather
from .model import Picture, View
from .observe import observe
from .planner import plan_present
from .resp import Access

ROUNDS = 12
"""Each repair takes a round, and a cluster also changes by itself."""
GOSSIP_SECONDS = 10.0


@dataclass
class Outcome:
    """The result of the module ``redis_cluster``."""

    plan: list[str] = field(default_factory=list)
    done: list[str] = field(default_factory=list)
    concerns: list[str] = field(default_factory=list)
    unfinished: list[str] = field(default_factory=list)
    moved_slots: int = 0
    remaining_slots: int = 0
    progress: str = ""
    shards: list[dict[str, object]] = field(default_factory=list)
    masters_by_machine: dict[str, int] = field(default_factory=dict)


def failures(views: Sequence[View], *, absent_is_fine: bool) -> list[str]:
    """Why declared instances could not be asked."""
    needed = [view for view in views if view.declared and not view.declared.is_down]
    return [view.error for view in needed if view.error and not (absent_is_fine and view.is_absent)]


def _patience(picture: Picture, timeout: float) -> float:
    """Seconds to wait for what ends by itself: the detection of a failure, an election, gossip."""
    living, leaders = picture.living(), picture.leaders()
    if picture.copies or not all(checks.knows(one.view, other.view) for one in living for other in living):
        return 0
    can_vote = sum(leader.is_alive for leader in leaders) * 2 > len(leaders)
    suspected = {line.id for member in living for line in member.view.nodes if line.is_failing}
    for member in picture.met():
        if not member.is_alive and (member.instance is None or (member.is_down and member.leads)):
            is_election = member.leads and can_vote and member.id in suspected and picture.replicas_of(member.id)
            if is_election or not member.is_failed:
                return timeout
    return min(GOSSIP_SECONDS, timeout) if checks.disagreements(picture) or checks.bus_problems(picture) else 0


def look(
    declared: Sequence[Instance], access: Access, timeout: float, *, absent_is_fine: bool = False
) -> tuple[list[View], Picture]:
    """Read the cluster when it has come to rest. Raises Refused when a declared instance cannot be asked."""
    began, deep = time.monotonic(), True
    while True:
        views = gather(declared, access, deep=deep)
        wrong, picture = failures(views, absent_is_fine=absent_is_fine), observe(views)
        is_loading = any("loading its data" in reason for reason in wrong)
        patience = timeout if is_loading else 0 if wrong else _patience(picture, timeout)
        if time.monotonic() - began < patience:
            deep = False
            time.sleep(POLL_SECONDS)
        elif wrong:
            raise Refused(wrong)
        elif deep:
            return views, picture
        else:
            deep = True


def preview(declared: Declaration, access: Access, timeout: float) -> dict[str, list[str]]:
    """Return ``steps``, ``refusals``, ``unfinished`` and ``concerns`` of ``plan_present``, as sentences. Read-only.

    Instances that do not listen count as about to be started. ``awaited`` names those of them that a replica with
    keys still takes for its master. They must not start empty: the replica would copy that, and lose its keys.
    """
    found: dict[str, list[str]] = {"steps": [], "refusals": [], "unfinished": [], "concerns": [], "awaited": []}
    try:
        views, picture = look(declared.instances, access, timeout, absent_is_fine=True)
        stopped = [view.name for view in views if view.is_absent and view.declared and not view.declared.is_down]
        found["awaited"] = [
            leader.name
            for leader in picture.leaders()
            if leader.name in stopped and any(replica.view.keys for replica in picture.replicas_of(leader.id))
        ]
        if stopped and any(not member.is_alive and not member.is_down for member in picture.met()):
            return {**found, "steps": [f"plan the repair of the cluster after the start of {', '.join(stopped)}"]}
        plan = plan_present(declared, picture)
    except Refused as refused:
        return {**found, "refusals": refused.reasons}
    return {**found, "steps": plan.sentences, "unfinished": list(plan.unfinished), "concerns": list(plan.concerns)}


def operate(
    declared: Declaration,
    executor: Executor,
    planner: Callable[[Picture], Plan],
    *,
    is_check: bool,
    is_whole: bool = True,
) -> Outcome:
    """Carry out what the planner wants. Raises Refused (nothing was touched in this round), Stuck.

    ``is_whole``: the planner answers for the whole cluster, which has to be healthy in the end. Else it has to serve.
    """
    outcome, progress = Outcome(done=executor.done), executor.progress

    def unhealthy(picture: Picture) -> list[str]:
        if not is_whole:
            return checks.not_serving(picture)
        found = checks.problems(declared, picture, executor.views)
        # If the cluster has changed meanwhile, there is more to do instead of waiting.
        return [] if found and _has_steps(planner, picture) else found

    rounds = 0
    while True:
        rounds += 1
        views, picture = look(
            declared.instances, executor.access, executor.timeout, absent_is_fine=is_whole and is_check
        )
        plan = planner(picture)
        outcome.concerns = list(plan.concerns)
        outcome.plan += plan.sentences[: None if is_check else plan.certain]
        if rounds == 1:
            outcome.unfinished = list(plan.unfinished)
        problems = checks.problems(declared, picture, views) if is_whole else outcome.done and unhealthy(picture)
        if is_check or not (plan.steps or problems):
            break
        if rounds > ROUNDS:
            raise Stuck(f"the cluster keeps changing: {'; '.join(problems + plan.sentences)}")
        if not plan.steps:
            executor.wait(unhealthy)
        elif not executor.run(plan, picture):
            outcome.remaining_slots, picture = progress.total - progress.moved, executor.wait()
            break
    outcome.moved_slots, outcome.progress = progress.moved, progress.text
    outcome.shards, outcome.masters_by_machine = checks.shards(picture), picture.masters_by_machine()
    return outcome


def _has_steps(planner: Callable[[Picture], Plan], picture: Picture) -> bool:
    try:
        return not checks.disagreements(picture) and bool(planner(picture).steps)
    except Refused:
        return False
