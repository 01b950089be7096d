# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health rules of Elasticsearch, and the gates of a change. A gate only asks that a step makes nothing worse.

``check_node`` has the rules for one node, ``check_health`` those for the cluster. Verify and drills use both.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from ...host.client import Endpoint
from ...pipeline.errors import group_by_message
from ...pipeline.plan import shorten_reasons
from ...pipeline.types import Findings, Health
from .allocation import ALLOCATION, EXCLUDED, LIMIT
from .schema import to_list
from .shards import BLOCKED, MOVING, NO_PLACE, STUCK
from .types import NodeView, State, UnassignedShard, View

WAITS_FOR_NODES = (
    "the cluster serves no index, because it waits for more nodes. Start them, or remove gateway.recover_after_* and "
    "gateway.expected_* from elasticsearch_config"
)


def list_served(state: NodeView) -> list[str]:
    """Return the node's name if it is the elected master: that is the holder in drills."""
    return [state["name"]] if state["master"] and state["master"] == state["name"] else []


def list_client_ports(state: State) -> list[Endpoint]:
    """Return the addresses and the HTTP port on which the node listens."""
    return state["endpoints"]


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
        return [state["error"] + (". Check elasticsearch_password" if ": 401 " in state["error"] else "")]
    return [] if state["master"] else ["the node has no master"]


def check_outside(state: NodeView) -> list[str]:
    """Return an error if a node has joined the cluster since the plan was made. It is then not safe to stop."""
    return ["The node has joined the cluster since the plan was made. Run this again"] if state["master"] else []


def check_no_worse(state: NodeView, known: Collection[str]) -> list[str]:
    """Return the shards that have not recovered after a restart. ``known``: those that lacked a copy before it."""
    return check_joined(state) or describe_unassigned(
        shard
        for shard in state["unassigned"]
        if shard["kind"] == MOVING or (shard["kind"] == STUCK and shard["shard"] not in known)
    )


def check_stop(state: NodeView, name: str, size: int) -> list[str]:
    """Return why the node ``name`` must not stop now, such as the last copy of a shard or a needed vote.

    A loss that the complete cluster of ``size`` nodes would also have does not count.
    """
    if check_joined(state) or name not in state["members"]:
        return check_joined(state)
    lacks_members = len(state["members"]) < size
    last_copies = [
        shard
        for shard in state["unassigned"]
        if shard["holders"] == [name] and (lacks_members or shard["kind"] not in (NO_PLACE, BLOCKED))
    ]
    problems = [f"{name} has the last copy of {shard_problem}" for shard_problem in describe_unassigned(last_copies)]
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
    problems += [
        f"{shard_problem}. Only one copy exists. Correct that setting, add a node that fits it, or set "
        "number_of_replicas: 0"
        for shard_problem in describe_unassigned(shard for shard in state["unassigned"] if shard["kind"] == BLOCKED)
    ]
    problems += (
        [f"clients cannot trust its certificate: {state['certificate_error']}"] if state["certificate_error"] else []
    )
    missing_voters = sorted(set(state["voting"]) - set(state["members"]))
    # of an even number the cluster leaves out one vote
    candidates = len(set(state["eligible"]) - set(state["excluded_voters"]))
    expected_voters = candidates - 1 + candidates % 2
    if missing_voters:
        problems.append(
            f"the voting node with id {', '.join(missing_voters)} is not in the cluster. Start it, or add another one"
        )
    elif 0 < len(state["voting"]) < expected_voters:
        problems.append(
            f"only {', '.join(state['voting'])} may vote, although more nodes are master-eligible. "
            "See the log of the master"
        )
    return problems


def check_health(states: Mapping[str, State]) -> Health:
    """Judge the states of all nodes. A problem that several nodes report is listed once."""
    asked = {state["name"] for state in states.values()}
    names = asked.union(*(state["neighbours"] for state in states.values()))
    joined = {host: state for host, state in states.items() if state["master"]}
    by_host = {host: list(state["problems"]) for host, state in states.items()}
    # A drill does not accept such a node, and then it has a problem.
    stopped = {
        host: state["manual_stop"] for host, state in states.items() if state["manual_stop"] and not by_host[host]
    }
    if stopped:
        by_host.update({host: check_node(state, has_absent=True) for host, state in joined.items() if by_host[host]})
    if len(joined) == len(states):
        for host, state in states.items():
            by_host[host] += [
                f"{name} is in the cluster, but not in elasticsearch_members. Put it back into the inventory group. "
                "To remove it, name it in elasticsearch_leaving"
                for name in state["members"]
                if name not in names
            ]
    problems = group_by_message(by_host) + check_connections(states)
    comparisons = {
        "are in different clusters": {host: state["cluster_uuid"] for host, state in joined.items()},
        "follow different masters": {host: state["master"] for host, state in joined.items()},
    }
    for disagreement, values in comparisons.items():
        if len(set(values.values())) > 1:
            problems.append(
                f"the nodes {disagreement}: " + ", ".join(f"{host}: {value}" for host, value in values.items())
            )
    notes = [f"{host}: {warning}" for host, warning in stopped.items()]
    if stopped and (problems or not joined):
        problems = (
            [*problems, *notes] if joined else ["clients are not served: no node has a master", *notes, *problems]
        )
    notes += [f"{name} shares a host with another node, and was not asked itself" for name in sorted(names - asked)]
    notes += group_by_message({host: state["boot_warnings"] for host, state in states.items()})
    for view in list(joined.values())[:1]:
        if view["closed_indices"]:
            notes.append(f"clients cannot use the closed index {shorten_reasons(view['closed_indices'])}")
    for view in list(joined.values())[:1]:
        if view["unreadable_indices"]:
            notes.append(f"clients cannot read {shorten_reasons(view['unreadable_indices'])}. See index.blocks.read")
    health = Health(problems, describe_cluster(states), notes)
    for view in list(joined.values())[:1]:
        health = health.add(Findings(check_write_blocks(view), list_lost_redundancy(view)))
    return health


def check_connections(states: Mapping[str, State]) -> list[str]:
    """Return the members that could not be reached again after a restart, or in an election."""
    return group_by_message(
        {
            host: [
                f"cannot open a new connection to {name} ({error}), so a restart or an election would fail. "
                "If that node runs, open its transport port in the firewall"
                for name, error in state["unreachable_members"].items()
            ]
            for host, state in states.items()
        }
    )


def check_write_blocks(view: View) -> list[str]:
    """Return why writes are refused. The colour of the cluster does not show that."""
    problems = [f"all writes are refused. Remove the cluster setting {name}" for name in view["read_only_settings"]]
    if view["flooded_indices"]:
        problems.append(
            f"writes to {shorten_reasons(view['flooded_indices'])} are refused, because a disk is or was too full. "
            "See GET _cat/allocation, and make room. If the block stays, remove index.blocks.read_only_allow_delete"
        )
    return problems


def list_lost_redundancy(view: View) -> list[str]:
    """Return what the loss of one node would cost, because of the layout or of a setting that an operator has made."""
    if len(view["members"]) == 1:
        return [f"no node can take over if {view['members'][0]} fails"]
    warnings = [
        f"the only copy of {shorten_reasons(indices)} is on {name}. Give each index a replica, and a place for it"
        for name, indices in view["only_copies"].items()
    ]
    if needed := [name for name in view["members"] if is_needed_for_quorum(view, name)]:
        is_drain = view["excluded_voters"] and len({*view["eligible"], *view["excluded_voters"]}) >= 3
        advice = "This lasts as long as the drain" if is_drain else "Run three master-eligible nodes"
        warnings.append(f"no master can be elected if {' or '.join(needed)} fails. {advice}")
    if view["excluded_voters"]:
        warnings.append(
            f"{', '.join(view['excluded_voters'])} may not vote. "
            f"To end that: steadfast.ha.elasticsearch_undrain -e ha_node={view['excluded_voters'][0]}"
        )
    if drained := [name for name in to_list(view["cluster_settings"].get(EXCLUDED)) if name in view["members"]]:
        warnings.append(
            f"{', '.join(drained)} cannot take over shards, because of the cluster setting {EXCLUDED}. "
            f"To end this drain: steadfast.ha.elasticsearch_undrain -e ha_node={drained[0]}"
        )
    limit = view["cluster_settings"].get(ALLOCATION, "all")
    if limit.lower() != "all":
        warnings.append(f"lost copies are not replaced, because the cluster setting {ALLOCATION} is {limit}")
    return warnings


def describe_cluster(states: Mapping[str, State]) -> str:
    """Return colour, master, votes and versions, and why the cluster is not green."""
    joined = [state for state in states.values() if state["master"]]
    if not joined:
        return "No node has a master."
    # A node that starts is read last, because the check waits until it has joined.
    view = max(joined, key=lambda state: len(state["members"]))
    versions = sorted({state["version"] for state in joined})
    status = "red" if view["is_waiting_for_nodes"] else view["status"]
    return (
        f"Cluster {view['cluster_name']} is {status}. Master: {view['master']}. "
        f"Nodes: {', '.join(view['members'])}. Votes: {', '.join(view['voting'] or view['eligible'])}. "
        f"Version: {', '.join(versions)}."
        + "".join(f"\n- {shard_problem}." for shard_problem in describe_unassigned(view["unassigned"]))
    )
