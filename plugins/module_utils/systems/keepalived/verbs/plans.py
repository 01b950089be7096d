# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans drain, undrain, move, restart and rotate."""

from __future__ import annotations

import dataclasses
from typing import TypedDict

from ....pipeline.errors import ValidationError, raise_errors, suggest
from ....pipeline.operations import vip_verbs
from ....pipeline.operations.verbs import Verb
from ....pipeline.operations.vip_verbs import REQUESTED, Nodes, describe_move
from ....pipeline.phases import Wait
from ....pipeline.plan import Plan, Step, Turn
from ....pipeline.transaction.interface import plan_watch
from ..change.phases import Drain, Phase
from ..change.plan import plan_change
from ..change.transaction import compute_patience_s
from ..read.cluster import list_drained
from ..rules.runtime import list_ready_nodes, list_replicas
from ..types import KeepalivedCluster, KeepalivedNode

_SYSTEM = "keepalived"


class ExpectedArguments(TypedDict):
    """Arguments of the module keepalived_info."""

    holds: list[str]


def plan_drain(cluster: KeepalivedCluster) -> Plan:
    """Write the file that keepalived tracks. Raises ValidationError, as all plans here do."""
    nodes = _read_nodes(cluster)
    host = cluster.request.node
    node = cluster.nodes[host]
    outcome = vip_verbs.describe_drained(_SYSTEM, host)
    if _stays_drained(node) and not nodes.held[host]:
        return Plan(outcome=outcome)
    _require_maintenance_file(node)
    nodes.require_successor(host)
    step = _build_drain_step(Phase.DRAIN, node, "drain", REQUESTED, describe_move(nodes.held[host]))
    return Plan(steps=[step], outcome=outcome)


def plan_undrain(cluster: KeepalivedCluster) -> Plan:
    """Remove that file."""
    host = cluster.request.node
    node = cluster.nodes[host]
    outcome = f"{host} is not drained."
    if host not in _read_nodes(cluster).drained:
        return Plan(outcome=outcome)
    step = _build_drain_step(
        Phase.UNDRAIN, node, "undrain", REQUESTED, describe_move(_list_returning(cluster, node), host)
    )
    return Plan(steps=[step], outcome=outcome)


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
        for rival in _list_rivals(cluster, name, cluster.nodes[target])
    )
    yielding = []
    if not set(wanted) <= set(nodes.held[target]):
        nodes.require_ready(target)
        yielding = [node.host for node in _list_candidates(cluster, target)]
        yielding.sort(key=lambda host: bool(nodes.held[host]))
    for host in yielding:
        node = cluster.nodes[host]
        _require_maintenance_file(node)
        if others := [name for name in nodes.held[host] if name not in (*wanted, *_list_returning(cluster, node))]:
            raise ValidationError(
                f"ha_resource: {host} can only give up all its instances, so {', '.join(others)} would move, too. "
                "Remove ha_resource, or set 'preferred' and 'preempt: true' and run steadfast.ha.keepalived"
            )
    steps = []
    for host in yielding:
        phase = Phase.DRAIN_MASTER if nodes.held[host] else Phase.DRAIN_BACKUP
        clients = describe_move(nodes.held[host], target)
        steps.append(_build_drain_step(phase, cluster.nodes[host], "drain", f"{target} is to serve", clients))
    expected = ExpectedArguments(holds=wanted)
    if yielding or leftovers:
        steps.append(Step(Phase.WAIT_FOR_MASTER, target, arguments=Wait(expected=expected)))
    for host in dict.fromkeys([*yielding, *leftovers]):
        node = cluster.nodes[host]
        returning = [name for name in _list_returning(cluster, node) if name not in wanted]
        steps.append(
            _build_drain_step(Phase.END_MOVE, node, "undrain", "the move is done", describe_move(returning, host))
        )
    return Plan(steps=steps, expected={target: expected}, outcome=f"{target} serves {', '.join(wanted)}.")


def plan_restart(cluster: KeepalivedCluster) -> Plan:
    """Restart one daemon at a time. A master that stops hands over by itself, with an advert of priority 0."""
    nodes = _read_nodes(cluster)
    order = nodes.order_restarts(cluster.request.node)
    vip_verbs.require_no_pending_changes(_SYSTEM, {host: cluster.nodes[host].validation["reasons"] for host in order})
    steps = []
    for row in nodes.describe_restarts({host: _list_returning(cluster, cluster.nodes[host]) for host in order}):
        turn = Turn(row.node)
        steps.append(Step(Phase.RESTART, row.node, row.action, row.reason, row.clients, turn=turn))
        node = cluster.nodes[row.node]
        patience_s = compute_patience_s(node.state, is_handed_over=False)
        steps.append(
            plan_watch(steps[-1], patience_s=patience_s, restarts_service=node.validation["keeps_notify"], expected={})
        )
    return Plan(steps=steps, outcome=f"keepalived was restarted on {', '.join(order)}.")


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
    if not plan.changes:
        return Plan(outcome="The inventory has no new password. Change auth.password in keepalived_instances first.")
    return dataclasses.replace(plan, outcome="All nodes use the new password.")


def _read_nodes(cluster: KeepalivedCluster) -> Nodes:
    states = cluster.states
    vip_verbs.require_cluster(_SYSTEM, states)
    held = {host: state["held_here"] for host, state in states.items()}
    return Nodes(_SYSTEM, states, held, list_ready_nodes(states), list_drained(states), list_replicas(states))


def _build_drain_step(phase: Phase, node: KeepalivedNode, action: str, reason: str, clients: str) -> Step:
    """Return a step that writes or removes the file that drains a node."""
    return Step(phase, node.host, action, reason, clients, arguments=Drain(path=node.state["maintenance_file"]))


def _stays_drained(node: KeepalivedNode) -> bool:
    return node.state["is_in_maintenance"] and not node.state["is_drained_by_move"]


def _require_maintenance_file(node: KeepalivedNode) -> None:
    if not node.state["maintenance_file"]:
        raise ValidationError(
            f"keepalived on {node.host} tracks no file that would drain it. Set keepalived_maintenance_file, and run "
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


def _list_candidates(cluster: KeepalivedCluster, beside: str) -> list[KeepalivedNode]:
    """Return the other nodes that take part in an election."""
    running = [node for node in cluster.nodes.values() if node.state["running"]]
    return [node for node in running if node.host != beside and not _stays_drained(node)]


def _get_priority(node: KeepalivedNode, name: str) -> int:
    """Return the priority that a node has when it is not drained; 0 if it cannot become master."""
    instance = node.state["instances"].get(name)
    if instance is None or (instance["state"] == "fault" and not node.state["is_in_maintenance"]):
        return 0
    return instance["effective_priority"]


def _list_rivals(cluster: KeepalivedCluster, name: str, master: KeepalivedNode) -> list[str]:
    """Return the hosts that would take an instance from this master."""
    return [
        node.host
        for node in _list_candidates(cluster, master.host)
        if name in node.state["preempting"] and _get_priority(node, name) > _get_priority(master, name) > 0
    ]


def _list_returning(cluster: KeepalivedCluster, node: KeepalivedNode) -> list[str]:
    """Return the instances that a node takes when it comes back."""
    names = [name for name in node.state["preempting"] if _get_priority(node, name)]
    return [name for name in names if not _list_rivals(cluster, name, node)]


VERBS = {
    "drain": Verb(plan_drain),
    "undrain": Verb(plan_undrain),
    "move": Verb(plan_move),
    "restart": Verb(plan_restart, needs="validate"),
    "rotate": Verb(plan_rotate, needs="validate"),
}
