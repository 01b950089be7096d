# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out why a shard is unassigned. A yellow cluster has many causes, and only some of them are a fault."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypedDict

from ..config.settings import ALLOCATION, LIMIT
from ..config.view import Placement, ShardSummary, UnassignedShard

#: a copy is on its way; no node may have it; only upgraded nodes may; a fault keeps it away
MOVING = "moving"
NO_PLACE = "no place"
VERSION = "version"
STUCK = "stuck"
#: the cluster has used up its tries, and tries again only when it is asked to
GIVEN_UP = "given up"
#: there are other data nodes, but allocation rules leave the shard with one copy
BLOCKED = "blocked"
#: how the decider "filter" names the settings with which an operator drains a node
_DRAIN = "[cluster.routing.allocation.exclude]"
#: allocation deciders that follow from the layout that the operator chose
_LAYOUT = {"same_shard", "awareness", "filter", "shards_limit", "data_tier"}
_VERSIONS = {"node_version", "index_version"}


class _Decider(TypedDict):
    decider: str
    decision: str
    explanation: str


class ShardQuery(TypedDict):
    """A request to _cluster/allocation/explain."""

    index: str
    shard: int
    primary: bool


class Explanation(TypedDict, total=False):
    """A response of _cluster/allocation/explain."""

    can_allocate: str
    allocate_explanation: str
    unassigned_info: dict[str, str]
    node_allocation_decisions: list[dict[str, list[_Decider]]]


def classify_unassigned(explanation: Explanation, is_limited: bool = False) -> tuple[str, str]:
    """Return kind and reason from an answer of _cluster/allocation/explain. ``is_limited``: by the role itself."""
    decision = explanation.get("can_allocate")
    if decision == "no_valid_shard_copy":
        return STUCK, (
            "no node of the cluster has its newest data. Bring back the node that had it: start it, or make room on "
            "its disk. Restore a snapshot only if that data is gone for good"
        )
    denials = [
        {item["decider"]: item["explanation"] for item in node.get("deciders", []) if item["decision"] == "NO"}
        for node in explanation.get("node_allocation_decisions", [])
    ]
    candidate_nodes = [deciders for deciders in denials if not _LAYOUT & set(deciders)]
    # "awaiting_info" and "allocation_delayed" say nothing about the end
    if decision != "no":
        return MOVING, "the cluster is assigning it"
    if not candidate_nodes:
        return _classify_layout([deciders for deciders in denials if "same_shard" not in deciders])
    if is_limited and any(set(deciders) == {"enable"} for deciders in candidate_nodes):
        return MOVING, "allocation is still limited for a restart. Run the playbook again"
    if any(set(deciders) - {"enable"} == {"max_retry"} for deciders in candidate_nodes):
        cause = explanation.get("unassigned_info", {}).get("details", "").partition("\n")[0][:300]
        return GIVEN_UP, f"the cluster has given up after several failures ({cause}). Run the playbook to try again"
    if any(_VERSIONS & set(deciders) for deciders in candidate_nodes):
        return VERSION, "its primary is on an upgraded node, and the other nodes are not upgraded yet"
    return STUCK, "; ".join(candidate_nodes[0].values())[:500] or str(explanation.get("allocate_explanation"))


def _classify_layout(denials: Sequence[Mapping[str, str]]) -> tuple[str, str]:
    """Return kind and reason for a replica that allocation rules, or the number of nodes, leave unassigned.

    ``denials``: decider -> explanation, for each data node that has no copy.
    """
    reasons = [[text for name, text in deciders.items() if name in _LAYOUT] for deciders in denials]
    if not reasons:
        return NO_PLACE, "it has more replicas than there are other data nodes"
    drained = [texts[0] for texts in reasons if all(_DRAIN in text for text in texts)]
    return (NO_PLACE, drained[0]) if drained else (BLOCKED, reasons[0][0])


def select_placements(placements: list[Placement], node: str, transports: Mapping[str, str]) -> list[Placement]:
    """Return those that a node reports: its own, and those at one address, whose nodes may not be read.

    With all of them in each state, the memory of the controller would grow with the square of the nodes.
    """
    selected = []
    for placement in placements:
        addresses = {transports.get(name, "").rpartition(":")[0] for name in placement["holders"]}
        if node in placement["holders"] or len(addresses) == 1:
            selected.append(placement)
    return selected


def summarize_shards(
    cluster_state: Mapping[str, Any], explain: Callable[[ShardQuery], Explanation], settings: Mapping[str, str]
) -> ShardSummary:
    """Return where the copies of the shards are, and why some are missing, from a cluster state."""
    unassigned: list[UnassignedShard] = []
    only_copies: dict[str, set[str]] = {}
    copy_counts: dict[str, int] = {}
    placements: dict[tuple[tuple[str, ...], bool], set[str]] = {}
    for index, table in sorted(cluster_state.get("routing_table", {}).get("indices", {}).items()):
        index_settings = (
            cluster_state["metadata"].get("indices", {}).get(index, {}).get("settings", {}).get("index", {})
        )
        for number, copies in sorted(table["shards"].items()):
            active = [copy["node"] for copy in copies if copy["state"] in ("STARTED", "RELOCATING")]
            holders = sorted(cluster_state["nodes"][node_id]["name"] for node_id in active)
            if index_settings.get("auto_expand_replicas", "false") == "false":
                copy_counts[index] = max(copy_counts.get(index, 0), len(holders))
            # The second copy of a searchable snapshot is in its repository.
            is_mounted = index_settings.get("store", {}).get("type") == "snapshot"
            placements.setdefault((tuple(holders), len(copies) > 1 or is_mounted), set()).add(index)
            if len(holders) == 1:
                only_copies.setdefault(holders[0], set()).add(index)
            if len(holders) == len(copies):
                continue
            if any(copy["state"] == "INITIALIZING" for copy in copies):
                explanation: Explanation = {}
            elif len(holders) == len(cluster_state["nodes"]):
                explanation = {"can_allocate": "no"}
            else:
                explanation = explain({"index": index, "shard": int(number), "primary": not holders})
            kind, reason = classify_unassigned(explanation, settings.get(ALLOCATION) == LIMIT)
            kind = kind if holders or kind in (MOVING, GIVEN_UP) else STUCK
            if kind == BLOCKED and len(holders) > 1:
                kind = NO_PLACE
            unassigned.append({"shard": f"{index}[{number}]", "holders": holders, "kind": kind, "why": reason})
    return {
        "status": "green" if not unassigned else "yellow" if all(item["holders"] for item in unassigned) else "red",
        "unassigned": unassigned,
        "only_copies": {name: sorted(indices) for name, indices in only_copies.items()},
        "copies": copy_counts,
        "placements": [
            {"holders": list(holders), "has_replicas": has_replicas, "indices": sorted(indices)}
            for (holders, has_replicas), indices in placements.items()
        ],
    }
