# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans drain, undrain, move, restart and rotate."""

from __future__ import annotations

import dataclasses

from ....pipeline.errors import ValidationError, raise_errors, suggest
from ....pipeline.operations import vip_verbs
from ....pipeline.operations.verbs import Verb
from ....pipeline.operations.vip_verbs import REQUESTED, Nodes, describe_move
from ....pipeline.plan import Plan, Step, Turn
from ..change.plan import plan_change
from ..read.cluster import list_drained
from ..rules.runtime import list_ready_nodes, list_replicas
from ..types import KeepalivedCluster

_SYSTEM = "keepalived"


def plan_drain(cluster: KeepalivedCluster) -> Plan:
    """Write the file that keepalived tracks. Raises ValidationError, as all plans here do."""
    nodes = _read_nodes(cluster)
    host = cluster.request.node
    outcome = vip_verbs.describe_drained(_SYSTEM, host)
    if _stays_drained(cluster, host) and not nodes.held[host]:
        return Plan(outcome=outcome)
    _require_maintenance_file(cluster, host)
    nodes.require_successor(host)
    step = Step(host, "drain", REQUESTED, describe_move(nodes.held[host]))
    return Plan(steps=[step], details={"node": host}, outcome=outcome)


def plan_undrain(cluster: KeepalivedCluster) -> Plan:
    """Remove that file."""
    host = cluster.request.node
    outcome = f"{host} is not drained."
    if host not in _read_nodes(cluster).drained:
        return Plan(outcome=outcome)
    step = Step(host, "undrain", REQUESTED, describe_move(_list_returning(cluster, host), host))
    return Plan(steps=[step], details={"node": host}, outcome=outcome)


def plan_move(cluster: KeepalivedCluster) -> Plan:
    """Drain all other nodes until the target is master. VRRP has no message that asks for an address."""
    nodes = _read_nodes(cluster)
    target = cluster.request.node
    leftovers = [host for host, state in cluster.states.items() if state["is_drained_by_move"]]
    nodes.require_running(target)
    wanted = _select_instances(cluster)
    raise_errors(
        f"{rival} would take {name} back at once, because it preempts with a higher priority. "
        f"Set 'preferred: {target}' for that instance and run steadfast.ha.keepalived, or drain {rival}"
        for name in wanted
        for rival in _list_rivals(cluster, name, target)
    )
    yielding = []
    if not set(wanted) <= set(nodes.held[target]):
        nodes.require_ready(target)
        yielding = sorted(_list_candidates(cluster, target), key=lambda host: bool(nodes.held[host]))
    for host in yielding:
        _require_maintenance_file(cluster, host)
        if others := [name for name in nodes.held[host] if name not in (*wanted, *_list_returning(cluster, host))]:
            raise ValidationError(
                f"ha_resource: {host} can only give up all its instances, so {', '.join(others)} would move, too. "
                "Remove ha_resource, or set 'preferred' and 'preempt: true' and run steadfast.ha.keepalived"
            )
    undrained = list(dict.fromkeys([*yielding, *leftovers]))
    steps = [Step(host, "drain", f"{target} is to serve", describe_move(nodes.held[host], target)) for host in yielding]
    for host in undrained:
        returning = [name for name in _list_returning(cluster, host) if name not in wanted]
        steps.append(Step(host, "undrain", "the move is done", describe_move(returning, host)))
    return Plan(
        steps=steps,
        details={"node": target, "drained": yielding, "undrained": undrained},
        expected={target: {"holds": wanted}},
        outcome=f"{target} serves {', '.join(wanted)}.",
    )


def plan_restart(cluster: KeepalivedCluster) -> Plan:
    """Restart one daemon at a time. A master that stops hands over by itself, with an advert of priority 0."""
    nodes = _read_nodes(cluster)
    order = nodes.order_restarts(cluster.request.node)
    vip_verbs.require_no_pending_changes(_SYSTEM, {host: cluster.nodes[host].validation["reasons"] for host in order})
    return Plan(
        steps=nodes.describe_restarts({host: _list_returning(cluster, host) for host in order}),
        turns=[Turn(host, {host: {}}) for host in order],
        outcome=f"keepalived was restarted on {', '.join(order)}.",
    )


def plan_rotate(cluster: KeepalivedCluster) -> Plan:
    """Let all nodes load the passwords of the inventory at the same moment."""
    vip_verbs.select_node_secrets(cluster.request, ["password"])
    vip_verbs.require_cluster(_SYSTEM, cluster.states)
    vip_verbs.require_all_members(_SYSTEM, cluster.members, cluster.states)
    pending = {
        host: node.validation["other_reasons"]
        for host, node in cluster.nodes.items()
        if node.validation["action"] != "write"
    }
    vip_verbs.require_no_pending_changes(_SYSTEM, pending)
    plan = plan_change(cluster)
    if not plan.steps:
        return Plan(outcome="The inventory has no new password. Change auth.password in keepalived_instances first.")
    return dataclasses.replace(plan, outcome="All nodes use the new password.")


def _read_nodes(cluster: KeepalivedCluster) -> Nodes:
    states = cluster.states
    vip_verbs.require_cluster(_SYSTEM, states)
    held = {host: state["held_here"] for host, state in states.items()}
    return Nodes(_SYSTEM, states, held, list_ready_nodes(states), list_drained(states), list_replicas(states))


def _stays_drained(cluster: KeepalivedCluster, host: str) -> bool:
    return cluster.nodes[host].state["is_in_maintenance"] and not cluster.nodes[host].state["is_drained_by_move"]


def _require_maintenance_file(cluster: KeepalivedCluster, host: str) -> None:
    if not cluster.nodes[host].state["maintenance_file"]:
        raise ValidationError(
            f"keepalived on {host} tracks no file that would drain it. Set keepalived_maintenance_file, and run "
            "steadfast.ha.keepalived. Your own template needs the block 'track_file steadfast_maintenance'"
        )


def _select_instances(cluster: KeepalivedCluster) -> list[str]:
    """Return the instances that ``ha_resource`` names, by name or address. Both IP versions move together."""
    resource = cluster.request.resource
    instances = cluster.nodes[cluster.request.node].state["instances"]
    names = {key: name.removesuffix("_6") for name, entry in instances.items() for key in (name, *entry["addresses"])}
    if resource and resource not in names:
        raise ValidationError(f"ha_resource: unknown instance {suggest(resource, names)}")
    return [name for name in instances if not resource or names[name] == names[resource]]


def _list_candidates(cluster: KeepalivedCluster, beside: str) -> list[str]:
    """Return the other nodes that take part in an election."""
    running = [host for host, state in cluster.states.items() if state["running"]]
    return [host for host in running if host != beside and not _stays_drained(cluster, host)]


def _get_priority(cluster: KeepalivedCluster, host: str, name: str) -> int:
    """Return the priority that a node has when it is not drained; 0 if it cannot become master."""
    state = cluster.nodes[host].state
    instance = state["instances"].get(name)
    if instance is None or (instance["state"] == "fault" and not state["is_in_maintenance"]):
        return 0
    return instance["effective_priority"]


def _list_rivals(cluster: KeepalivedCluster, name: str, master: str) -> list[str]:
    """Return the nodes that would take an instance from this master."""
    return [
        host
        for host in _list_candidates(cluster, master)
        if name in cluster.nodes[host].state["preempting"]
        and _get_priority(cluster, host, name) > _get_priority(cluster, master, name) > 0
    ]


def _list_returning(cluster: KeepalivedCluster, host: str) -> list[str]:
    """Return the instances that a node takes when it comes back."""
    names = [name for name in cluster.nodes[host].state["preempting"] if _get_priority(cluster, host, name)]
    return [name for name in names if not _list_rivals(cluster, name, host)]


VERBS = {
    "drain": Verb(plan_drain),
    "undrain": Verb(plan_undrain),
    "move": Verb(plan_move),
    "restart": Verb(plan_restart, needs="validate"),
    "rotate": Verb(plan_rotate, needs="validate"),
}
