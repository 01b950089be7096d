# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the states of all nodes. The rules for the cluster as one node sees it are in ``topology.checks``."""

from __future__ import annotations

import re
from collections.abc import Mapping

from ....pipeline.types import Health
from ..rules.checks import SPREAD_ADVICE
from ..types import RedisCluster, State

UNKNOWN_START = (
    "it has no systemd unit, and its program or its files are not as at its start, so nothing could start it again. "
    "Restart it from a redis.conf with absolute paths. If it runs as root, only root may be able to change these files"
)


def check_health(states: Mapping[str, State]) -> Health:
    """Return the problems, warnings and summary of the cluster. A problem that several nodes see is listed once."""
    shared = {problem for state in states.values() if state["cluster"] for problem in state["cluster"]["problems"]}
    node_problems = [
        f"{node}: {problem}" for node, state in states.items() for problem in state["problems"] if problem not in shared
    ]
    # The pipeline warns of absent members itself.
    warnings = [warning for warning in _list_cluster_warnings(states) if not warning.endswith("is declared as down")]
    warnings += [f"{node}: {warning}" for node, state in states.items() for warning in state["instance_warnings"]]
    warnings += [
        f"{node} is drained: no replica takes over at port {', '.join(ports)}. {advise_undrain(node)}"
        for node, state in states.items()
        if (ports := [port for port, instance in state["instances"].items() if instance["is_drained"]])
    ]
    if list_drained(states):
        # A drained node takes no masters. Its own warning has the advice.
        warnings = [warning.removesuffix(SPREAD_ADVICE) for warning in warnings]
    problems = [*node_problems, *list_cluster_problems(states)]
    stopped = [describe_stopped_by_hand(name) for name in find_stopped_members(states)]
    if problems or not any(state["cluster"] for state in states.values()):
        problems = [*stopped, *problems]
    else:
        warnings += stopped
    return Health(problems, _summarize_cluster(states), list(dict.fromkeys(warnings)))


def _list_cluster_warnings(states: Mapping[str, State]) -> list[str]:
    """Return the warnings about the cluster with inventory names, also from nodes that know only addresses."""
    reports = [state["cluster"] for state in states.values() if state["cluster"]]
    members = {node.get("id"): (name, node["host"]) for report in reports for name, node in report["nodes"].items()}
    names: dict[str, str] = {}
    for host, state in states.items():
        for port, instance in state["instances"].items():
            name, address = members.get(instance["id"], ("", ""))
            if name.rpartition(":")[0] == address:
                names.update({name: f"{host}:{port}", address: host})
    warnings = dict.fromkeys(warning for report in reports for warning in report["warnings"])
    return [re.sub(r"\S*\w", lambda word: names.get(word.group(), word.group()), warning) for warning in warnings]


def list_cluster_problems(states: Mapping[str, State]) -> list[str]:
    """Return what the nodes find wrong with the cluster, apart from the members that were stopped by hand."""
    stopped = set(find_stopped_members(states).values())
    problems = []
    has_cluster = any(state["cluster"] and state["cluster"]["created"] for state in states.values())
    for state in states.values():
        report = state["cluster"]
        if report and has_cluster and not report["created"] and len(report["nodes"]) == report["reachable_count"] == 1:
            # An instance that knows no other one finds all slots without a master.
            problems += [f"{name} is not in the cluster" for name in report["nodes"]]
        elif report:
            silent = {node.get("id") for node in report["nodes"].values() if not node["reachable"]}
            problems += state["problems_of_reachable"] if silent and silent <= stopped else report["problems"]
    return list(dict.fromkeys(problems))


def describe_stopped_by_hand(name: str, *, is_member: bool = True) -> str:
    """Return the warning for an instance that an operator has stopped, with the playbook that starts it safely."""
    playbook = "redis_cluster_fix" if is_member else "redis_cluster"
    return (
        f"{name} was stopped by hand and stays stopped. To start it, run the playbook {playbook} with "
        "redis_cluster_allowed_repairs: [start_stopped]"
    )


def find_stopped_members(states: Mapping[str, State]) -> dict[str, str]:
    """Return name -> node id of the cluster members that an operator has stopped.

    A standalone instance has no replica, so its node reports it as a problem.
    """
    return {
        f"{node}:{port}": instance["id"]
        for node, state in states.items()
        for port, instance in state["instances"].items()
        if instance["is_stopped_by_hand"] and not any(f"@{port}.service" in problem for problem in state["problems"])
    }


def list_foreign(states: Mapping[str, State]) -> list[str]:
    """Return HOST:PORT of the instances that the role did not make, and has not taken over."""
    return [
        f"{host}:{port}"
        for host, state in states.items()
        for port, own in state["instances"].items()
        if own["is_foreign"]
    ]


def check_foreign(cluster: RedisCluster) -> list[str]:
    """Return an error if there are instances that the role did not make, unless this run may take them over."""
    names = list_foreign(cluster.states)
    params = cluster.shared_params
    declared = {f"{host}:{entry['port']}" for host, own in cluster.params.items() for entry in own["instances"]}
    if not names or (
        params["replace_config"] and declared >= set(names) and not (params["state"] or cluster.request.verb)
    ):
        return []
    return [
        f"A Redis Cluster runs here that this role did not make: {', '.join(names)}. To take it over, run "
        "steadfast.ha.adopt, and then steadfast.ha.redis_cluster with the variables that it writes"
    ]


def advise_undrain(node: str) -> str:
    """Return the sentence with the command that ends a drain."""
    return f"To end that, run steadfast.ha.redis_cluster_undrain -e ha_node={node}"


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the hosts that have drained instances, and no master."""
    return [
        node
        for node, state in states.items()
        if any(instance["is_drained"] for instance in state["instances"].values())
        and not any(instance["slots"] for instance in state["instances"].values())
    ]


def list_served(state: State) -> list[str]:
    """Return the port of the master of slot 0, if this node has it. A drill breaks that node."""
    return [port for port, instance in state["instances"].items() if instance["has_slot_0"]]


def _summarize_cluster(states: Mapping[str, State]) -> str:
    """Return one sentence with the slots, the masters and the number of replicas."""
    slots = {
        f"{node}:{port}": instance["slots"]
        for node, state in states.items()
        for port, instance in state["instances"].items()
        if instance["running"]
    }
    masters = [name for name, count in slots.items() if count]
    if not masters:
        return f"Running: {', '.join(slots)}."
    return f"{sum(slots.values())} slots on the masters {', '.join(masters)}; {len(slots) - len(masters)} replicas."
