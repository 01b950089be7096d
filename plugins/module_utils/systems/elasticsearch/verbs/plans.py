# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the verbs drain, undrain, move and restart."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from ....pipeline.errors import ValidationError, group_by_message, raise_errors
from ....pipeline.plan import Plan, Row, Step, Turn
from ..change.gates import check_connections, select_checks, warn_of_unchecked_room
from ..change.phases import Gate, NodeState, Phase, Restart
from ..change.plan import describe_restart_effect
from ..change.steps import build_login, choose_via, end_allocation_limit, limit_allocation, plan_recovery
from ..change.watches import plan_write_notes, watch_step
from ..config.schema import to_list
from ..config.settings import ALLOCATION, EXCLUDED, LIMIT
from ..config.values import list_roles
from ..read.members import list_served
from ..rules.node import check_joined, check_stop, is_needed_for_quorum, list_excluded
from ..rules.shards import MOVING
from ..types import ElasticsearchCluster, ElasticsearchNode, State

_ELECTION = "writes wait for an election"


def find_master(cluster: ElasticsearchCluster) -> str:
    """Return the host of the elected master. Raises ValidationError without one."""
    states = cluster.states
    if masters := [host for host, state in states.items() if list_served(state)]:
        return masters[0]
    if not any(state["version"] for state in states.values()):
        raise ValidationError("Elasticsearch is not set up on these hosts. Run steadfast.ha.elasticsearch first")
    errors = group_by_message({host: check_joined(state) for host, state in states.items()})
    if cluster.request.verb == "rotate" and any(state["is_login_refused"] for state in states.values()):
        errors.append("If the password in the inventory is new, put the former one into elasticsearch_former_password")
    raise ValidationError("no node in this run answers as the elected master", *errors)


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the hosts that are excluded from shards or from voting."""
    return [host for host, state in states.items() if state["name"] in list_excluded(state)]


def plan_drain(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that takes shards and vote from a node. Raises ValidationError if the cluster needs them."""
    master = find_master(cluster)
    host = cluster.request.node
    view = cluster.nodes[master].state
    name = _get_member_name(cluster, master)
    others = [other for other in view["members"] if other != name and other not in list_excluded(view)]
    roles = {node.state["name"]: list_roles(cluster, other) for other, node in cluster.nodes.items()}
    is_voter = name in view["eligible"]
    errors = check_connections(cluster.states)
    advice = "Start or undrain another node first"
    if is_voter and not any(
        other in view["eligible"] and "voting_only" not in roles.get(other, ()) for other in others
    ):
        errors.append(f"no other node could be the master in place of {host}. {advice}")
    if not any(role.startswith("data") for other in others for role in roles.get(other, ())):
        errors.append(f"no other node could take the shards of {host}. {advice}")
    raise_errors(errors)
    rows = []
    if name not in to_list(view["cluster_settings"].get(EXCLUDED)):
        rows.append(Row(host, "move its shards to other nodes", "drain"))
    if is_voter and name not in view["excluded_voters"]:
        rows.append(Row(host, "exclude it from voting", "drain", _ELECTION if host == master else "nothing"))
    if not rows:
        rows.append(Row(host, "wait until it has no shards", "after an interrupted drain, some may be on their way"))
    outcome = f"{host} is drained. To end that: steadfast.ha.elasticsearch_undrain -e ha_node={host}"
    plan = _plan_node_state(cluster, "idle", [name], [name] if is_voter else [], rows, outcome=outcome)
    warnings = warn_of_unchecked_room(cluster)
    if is_voter and len(set(others).intersection(view["eligible"])) < 3:
        warnings.append(f"while {host} is drained, the loss of the elected master stops the cluster")
    return replace(plan, warnings=warnings)


def plan_undrain(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that lets a node take shards and vote again. Raises ValidationError."""
    view = cluster.nodes[find_master(cluster)].state
    host = cluster.request.node
    name = _get_name(cluster.nodes[host])
    rows = []
    if name in list_excluded(view):
        rows.append(Row(host, "let it take shards, and vote", "undrain"))
    voters = [name] if name in view["excluded_voters"] else []
    return _plan_node_state(cluster, "undrained", [name], voters, rows, outcome=f"{host} is not drained.")


def plan_move(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that makes a node the elected master. Raises ValidationError."""
    master = find_master(cluster)
    host = cluster.request.node
    view = cluster.nodes[master].state
    name = _get_member_name(cluster, master)
    errors = check_connections(cluster.states)
    outcome = f"{host} is the elected master."
    if cluster.request.resource:
        errors.append("ha_resource: only the elected master moves. Remove ha_resource. To move shards, drain a node")
    if name not in view["eligible"] or "voting_only" in list_roles(cluster, host):
        errors.append(f"ha_node: {host} cannot be the master. See its elasticsearch_node_roles")
    if name in list_excluded(view):
        errors.append(f"{host} is drained. First run steadfast.ha.elasticsearch_undrain -e ha_node={host}")
    raise_errors(errors)
    if host == master:
        return Plan(outcome=outcome, expected=_expect_stopped(cluster))
    voters = [other for other in view["eligible"] if other != name and other not in view["excluded_voters"]]
    rows = [Row(host, "become the elected master", f"{master} is the master now", _ELECTION)]
    return _plan_node_state(cluster, "elected", [name], voters, rows, outcome=outcome)


def plan_restart(cluster: ElasticsearchCluster) -> Plan:
    """Return the plan that restarts the running nodes, the elected master last. Raises ValidationError."""
    master = find_master(cluster)
    states = cluster.states
    view = states[master]
    leaving = cluster.shared_params["leaving"]
    chosen = [host for host in states if cluster.request.node in ("", host) and host not in leaving]
    names = {host: _get_name(cluster.nodes[host]) for host in chosen}
    hosts = [host for host in chosen if not states[host]["manual_stop"] and states[host]["version"]]
    hosts.sort(key=lambda host: (names[host] in view["members"], names[host] in view["eligible"], host == master))
    size = len(set(cluster.members) - set(leaving))
    settled: State = {**view, "unassigned": [shard for shard in view["unassigned"] if shard["kind"] != MOVING]}
    checks = select_checks(cluster)
    stop_errors = check_stop(settled, names[hosts[0]], size, checks["needs_copy"]) if hosts else []
    raise_errors(check_connections(states) + stop_errors)
    # Nodes that are down start first, so the cluster of now says nothing about the later turns. Their gates decide.
    is_complete = all(names[host] in view["members"] for host in hosts)
    effects = {host: describe_restart_effect(view, names[host]) if is_complete else _ELECTION for host in hosts}
    needed = [host for host in hosts if is_needed_for_quorum(view, names[host]) or names[host] in view["only_copies"]]
    harmful = needed if is_complete else []
    joined = [host for host, state in states.items() if state["master"]]
    steps = list(plan_write_notes(cluster.nodes.values())) if hosts else []
    if view["cluster_settings"].get(ALLOCATION) == LIMIT:
        steps.append(end_allocation_limit(cluster.nodes[master]))
    for host in hosts:
        node = cluster.nodes[host]
        row = Step(Phase.RESTART, host, "restart", "you have asked for it", effects[host], turn=Turn(host))
        gate = Gate(name=names[host], size=size, needs_copy=checks["needs_copy"])
        steps.append(limit_allocation(node, row, gate, choose_via(cluster, node, joined)))
        steps.append(replace(row, arguments=Restart(unit=f"{node.params['service_name']}.service")))
        steps += [watch_step(row), plan_recovery(node, needs_copy=checks["needs_copy"])]
    return Plan(
        steps=steps,
        warnings=[f"{host}: {states[host]['manual_stop']}" for host in chosen if states[host]["manual_stop"]],
        expected=_expect_stopped(cluster),
        consent=f"Clients lose service while {', '.join(harmful)} restarts" if harmful else "",
        outcome=f"Restarted: {', '.join(hosts) or 'no node'}.",
    )


def _get_name(node: ElasticsearchNode) -> str:
    """Return the name that a node runs with, or else that of its variable."""
    return node.state["name"] or node.params["node_name"]


def _get_member_name(cluster: ElasticsearchCluster, master: str) -> str:
    """Return the node name of ``ha_node``. Raises ValidationError unless it is in the cluster."""
    host = cluster.request.node
    if cluster.nodes[host].state["name"] not in cluster.nodes[master].state["members"]:
        raise ValidationError(f"ha_node: {host} is not in the cluster. steadfast.ha.elasticsearch_verify says why")
    return cluster.nodes[host].state["name"]


def _expect_stopped(cluster: ElasticsearchCluster) -> dict[str, dict[str, list[str]]]:
    """Return ``Plan.expected``, so that the health check does not wait for nodes that were stopped by hand."""
    stopped = [host for host, state in cluster.states.items() if state["manual_stop"]]
    return {host: {"absent": [*cluster.shared_params["absent_members"], *stopped]} for host in cluster.states}


def _plan_node_state(
    cluster: ElasticsearchCluster, state: str, names: list[str], voters: list[str], rows: list[Row], *, outcome: str
) -> Plan:
    """Return a plan that runs the module elasticsearch_node once, on the elected master, for all these rows."""
    master = cluster.nodes[find_master(cluster)]
    checks = select_checks(cluster)
    arguments = NodeState(
        state=state,
        names=names,
        voters=voters,
        check_disks=checks["check_disks"],
        needs_copy=checks["needs_copy"],
        wait=master.params["drain_timeout"],
        login=build_login(master),
    )
    steps = [
        Step(Phase.NODE_STATE, master.host, row.action, row.reason, row.clients, row.node, arguments) for row in rows
    ]
    return Plan(steps=steps, expected=_expect_stopped(cluster), outcome=outcome)
