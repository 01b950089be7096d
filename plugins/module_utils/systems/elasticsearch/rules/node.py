# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What one node can judge alone: whether a rolling change may go on. Each step must make nothing worse."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable

from ....pipeline.errors import shorten_reasons
from ..config.schema import to_list
from ..config.settings import ALLOCATION, EXCLUDED, LAST_COPY, LIMIT
from ..config.view import NodeView, UnassignedShard, View
from .shards import BLOCKED, GIVEN_UP, MOVING, NO_PLACE, STUCK

WAITS_FOR_NODES = "the cluster serves no index, because it waits for more nodes"
OR_STOP_LAST_COPY = f"If such shards may be unavailable while the node is down, add {LAST_COPY} to -e ha_accept"
RENEW_CERTIFICATE = (
    "If the role has made it, run steadfast.ha.elasticsearch, which renews it. Otherwise replace its file"
)


def list_excluded(view: View) -> list[str]:
    """Return the names of the nodes that are excluded from shards or from voting."""
    return [*to_list(view["cluster_settings"].get(EXCLUDED)), *view["excluded_voters"]]


def describe_unassigned(unassigned: Iterable[UnassignedShard]) -> list[str]:
    """Return one sentence for each reason why shards lack a copy, for the first five."""
    shards_by_reason: dict[str, list[str]] = {}
    for shard in unassigned:
        what = "a replica is unassigned" if shard["holders"] else "the primary is unassigned (red)"
        shards_by_reason.setdefault(f"{what}: {shard['why']}", []).append(shard["shard"])
    return [f"shard {shorten_reasons(names)}: {text}" for text, names in shards_by_reason.items()][:5]


def check_joined(state: NodeView) -> list[str]:
    """Return why the node is in no cluster. This is the gate after a start."""
    if not state["running"]:
        return ["the service does not run"]
    if state["error"]:
        return [state["error"] + (". Check elasticsearch_password" if state["is_login_refused"] else "")]
    return [] if state["master"] else ["the node has no master"]


def check_outside(state: NodeView) -> list[str]:
    """Return an error if a node has joined the cluster since the plan was made. It is then not safe to stop."""
    return ["The node has joined the cluster since the plan was made. Run this again"] if state["master"] else []


def check_no_worse(state: NodeView, known: Collection[str]) -> list[str]:
    """Return the shards that have not recovered after a restart. ``known``: those that lacked a copy before it."""
    return check_joined(state) or describe_unassigned(
        shard
        for shard in state["unassigned"]
        if shard["kind"] == MOVING or (shard["kind"] in (STUCK, GIVEN_UP) and shard["shard"] not in known)
    )


def check_stop(state: NodeView, name: str, size: int, needs_copy: bool = True) -> list[str]:
    """Return why the node ``name`` must not stop now, such as the last copy of a shard or a needed vote.

    A loss that the complete cluster of ``size`` nodes would also have does not count.
    """
    if check_joined(state) or name not in state["members"]:
        return check_joined(state)
    lacks_members = len(state["members"]) < size
    last_copies = [
        shard
        for shard in state["unassigned"]
        if needs_copy and shard["holders"] == [name] and (lacks_members or shard["kind"] not in (NO_PLACE, BLOCKED))
    ]
    problems = [f"{name} has the last copy of {shard_problem}" for shard_problem in describe_unassigned(last_copies)]
    if problems:
        problems[-1] += f". {OR_STOP_LAST_COPY}"
    is_vote_missing = set(state["voting"]) - set(state["members"])
    if lacks_members and is_vote_missing and is_needed_for_quorum(state, name):
        problems.append(
            f"without {name} too few master-eligible nodes are left to elect a master. Start the others first"
        )
    limit = state["cluster_settings"].get(ALLOCATION, "all")
    if limit not in ("all", "ALL", LIMIT) and max(state["copies"].values(), default=0) > 1:
        problems.append(f"{name} would not get its replicas back. Remove the cluster setting {ALLOCATION}: {limit}")
    return problems


def is_needed_for_quorum(state: View, name: str) -> bool:
    """Return whether the cluster has no master without this node."""
    votes = set(state["voting"] or state["eligible"])
    return name in votes and 2 * len(votes.intersection(state["members"]) - {name}) <= len(votes)


def check_node(state: NodeView, has_absent: bool = False) -> list[str]:
    """Return what is wrong with a node. While members are absent, replicas and votes may be missing."""
    if state["is_waiting_for_nodes"]:
        return [WAITS_FOR_NODES]
    if check_joined(state) or has_absent:
        return check_joined(state) or describe_unassigned(
            shard for shard in state["unassigned"] if not shard["holders"]
        )
    problems = check_no_worse(state, ())
    # No gate has this rule, because the change may be the one that corrects the setting.
    problems += describe_unassigned(shard for shard in state["unassigned"] if shard["kind"] == BLOCKED)
    if state["certificate_error"]:
        problems.append(f"clients cannot trust its certificate: {state['certificate_error']}")
    return problems + check_votes(state)


def check_votes(view: View) -> list[str]:
    """Return why the cluster has fewer votes than its nodes allow."""
    if missing := sorted(set(view["voting"]) - set(view["members"])):
        return [f"the voting node with id {', '.join(missing)} is not in the cluster"]
    # of an even number the cluster leaves out one vote
    candidates = len(set(view["eligible"]) - set(view["excluded_voters"]))
    if 0 < len(view["voting"]) < candidates - 1 + candidates % 2:
        return [f"only {', '.join(view['voting'])} may vote, although more nodes are master-eligible"]
    return []


def compute_reserve(watermark: str, total: int) -> float:
    """Return the bytes of a disk that have to stay free. Raises ValueError."""
    if size := re.fullmatch(r"([\d.]+)\s*(b|[kmgtp])b?", watermark.lower()):
        return float(size[1]) * (1 << 10 * "bkmgtp".index(size[2]))
    return total * (1 - (float(watermark[:-1]) / 100 if watermark.endswith("%") else float(watermark)))
