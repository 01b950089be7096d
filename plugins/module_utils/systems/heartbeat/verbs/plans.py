# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans drain, undrain, move, restart and rotate."""

from __future__ import annotations

import math
from dataclasses import replace

from ....pipeline.errors import ValidationError, raise_errors, suggest
from ....pipeline.operations import vip_verbs
from ....pipeline.operations.verbs import Verb
from ....pipeline.operations.vip_verbs import REQUESTED, Nodes, describe_move
from ....pipeline.plan import Plan, Step, Turn
from ....pipeline.transaction.interface import plan_watch
from ..change.phases import Drain, HandOver, Phase, Restart, TakeOver, WriteKeys
from ..change.transaction import compute_patience_s
from ..config.status import GroupStatus, get_peer_states, list_active_peers, list_addresses
from ..read.cluster import describe_group, list_drained, list_replicas, list_served
from ..types import HeartbeatCluster, HeartbeatNode, State
from .rotation import list_stages

_SYSTEM = "heartbeat"


def plan_drain(cluster: HeartbeatCluster) -> Plan:
    """Hand over, and only then drain: a group that fails on its new node can still come back.

    Raises ValidationError, as all plans here do.
    """
    nodes = _read_nodes(cluster)
    host = cluster.request.node
    nodes.require_running(host)
    outcome = vip_verbs.describe_drained(_SYSTEM, host)
    if host in nodes.drained and not nodes.held[host]:
        return _build_plan(cluster, [], outcome)
    raise_errors(
        f"{other} speaks the protocol of Linux-HA, which knows no drain. "
        f"Instead, run on {host}: systemctl disable --now heartbeat"
        for other, state in cluster.states.items()
        if state["running"] and "drained" not in state["status"]
    )
    nodes.require_successor(host)
    node = cluster.nodes[host]
    drain = _build_drain_step(node, describe_move(nodes.held[host]), is_drained=True)
    return _build_plan(cluster, [_build_hand_over(node, drain), drain], outcome)


def plan_undrain(cluster: HeartbeatCluster) -> Plan:
    """Let the node take groups again."""
    nodes = _read_nodes(cluster)
    host = cluster.request.node
    nodes.require_running(host)
    outcome = f"{host} is not drained."
    if host not in nodes.drained:
        return _build_plan(cluster, [], outcome)
    node = cluster.nodes[host]
    undrain = _build_drain_step(node, describe_move(_list_returning(node.state), host), is_drained=False)
    return _build_plan(cluster, [undrain], outcome)


def plan_move(cluster: HeartbeatCluster) -> Plan:
    """Let the target ask for the groups. The node that hands one over does not take it back by a failback."""
    nodes = _read_nodes(cluster)
    host = cluster.request.node
    nodes.require_running(host)
    state = cluster.nodes[host].state
    groups = _select_groups(state, cluster.request.resource)
    outcome = f"{host} serves {', '.join(name for group in groups for name in describe_group(group))}."
    raise_errors(
        f"{key} is about to fail back to {other}. Wait for that and run this again, or drain {other}"
        for other in nodes.ready
        for key in _list_awaited(cluster.nodes[other].state)
        if other != host and any(group["key"] == key for group in groups)
    )
    moving = [name for group in groups if group["key"] not in state["held_here"] for name in describe_group(group)]
    if not moving:
        return _build_plan(cluster, [], outcome)
    nodes.require_ready(host)
    arguments = TakeOver(
        node=state["node"],
        group=groups[0]["key"] if cluster.request.resource else "all",
        timeout=cluster.nodes[host].params["settle_timeout"],
    )
    step = Step(
        Phase.TAKE_OVER, host, "take over", REQUESTED, describe_move(moving, host), arguments=arguments, turn=Turn(host)
    )
    return _build_plan(cluster, [step], outcome)


def plan_restart(cluster: HeartbeatCluster) -> Plan:
    """Restart one daemon at a time, after it has handed over."""
    nodes = _read_nodes(cluster)
    expected = _build_expected(cluster)
    order = nodes.order_restarts(cluster.request.node)
    vip_verbs.require_no_pending_changes(_SYSTEM, {host: cluster.nodes[host].validation["reasons"] for host in order})
    steps = []
    for row in nodes.describe_restarts({host: _list_returning(cluster.nodes[host].state) for host in order}):
        node = cluster.nodes[row.node]
        arguments = Restart(service_name=node.params["service_name"])
        restart = Step(
            Phase.RESTART, node.host, row.action, row.reason, row.clients, arguments=arguments, turn=Turn(node.host)
        )
        steps += [_build_hand_over(node, restart), restart]
        # On all nodes, because only the holder knows that a failback is still to come.
        for host, host_expected in expected.items():
            watch = plan_watch(
                restart, patience_s=compute_patience_s(cluster), restarts_service=True, expected=host_expected
            )
            steps.append(replace(watch, host=host))
    return _build_plan(cluster, steps, f"heartbeat was restarted on {', '.join(order)}.")


def plan_rotate(cluster: HeartbeatCluster) -> Plan:
    """Change to ``heartbeat_key``, or to the key that the step values has generated."""
    vip_verbs.select_node_secrets(cluster.request, ["key"])
    vip_verbs.require_cluster(_SYSTEM, cluster.states)
    vip_verbs.require_all_members(_SYSTEM, cluster.members, cluster.states)
    if any(node.params["keep_config"] or node.params["has_foreign_authkeys"] for node in cluster.nodes.values()):
        raise ValidationError(
            "This role does not write authkeys here. Change it on all nodes, and run 'hbctl reload' on each. "
            "Or let the role write the files: see heartbeat_replace_config"
        )
    # A run may have stopped between its last write and its last reload.
    pending = {host: node.validation["other_reasons"] for host, node in cluster.nodes.items()}
    present = {host: node.params["present_authkeys"] for host, node in cluster.nodes.items()}
    wanted = {host: node.config["rendered"]["authkeys"]["content"] for host, node in cluster.nodes.items()}
    vip_verbs.require_no_pending_changes(_SYSTEM, pending)
    if present == wanted and not any(node.validation["reasons"] for node in cluster.nodes.values()):
        return _build_plan(cluster, [], "The inventory has no new key. Change heartbeat_key first.")
    stages = list_stages(present, wanted)
    keepalive_ms = max(state["timers_ms"].get("keepalive", 1) for state in cluster.states.values())
    wait_s = math.ceil(2 * keepalive_ms / 1000)
    steps = []
    for title, files in stages.items():
        turn = Turn(f"the step '{title}'")
        for host, text in files.items():
            step = Step(Phase.WRITE_KEYS, host, title, "the key changes", subject=", ".join(wanted), turn=turn)
            steps.append(replace(step, arguments=WriteKeys(text=text, wait_s=wait_s)))
            if cluster.nodes[host].state["running"]:
                steps.append(replace(step, phase=Phase.LOAD_KEYS))
        steps.append(plan_watch(steps[-1], patience_s=compute_patience_s(cluster)))
    return _build_plan(cluster, steps, "All nodes use the new key.")


def _build_drain_step(node: HeartbeatNode, clients: str, *, is_drained: bool) -> Step:
    """Return the step that begins or ends a drain, in a turn of its own."""
    arguments = Drain(is_drained=is_drained, python=node.params["python"], zipapp_path=node.params["zipapp_path"])
    action = "drain" if is_drained else "undrain"
    return Step(Phase.DRAIN, node.host, action, REQUESTED, clients, arguments=arguments, turn=Turn(node.host))


def _build_hand_over(node: HeartbeatNode, following: Step) -> Step:
    """Return the hand-over before a step, with the words and the turn of that step."""
    return replace(following, phase=Phase.HAND_OVER, arguments=HandOver(timeout=node.params["settle_timeout"]))


def _read_nodes(cluster: HeartbeatCluster) -> Nodes:
    states = cluster.states
    vip_verbs.require_cluster(_SYSTEM, states)
    drained = list_drained(states)
    ready = [host for host, state in states.items() if host not in drained and _can_serve(state)]
    return Nodes(
        _SYSTEM,
        states,
        {host: list_served(state) for host, state in states.items()},
        ready,
        drained,
        list_replicas(states),
    )


def _can_serve(state: State) -> bool:
    if state.get("state") != "active" or state.get("service_errors") or state.get("unusable_units"):
        return False
    status = state["status"]
    return bool(list_active_peers(status)) and all(group["state"] != "failed" for group in status["groups"])


def _build_plan(cluster: HeartbeatCluster, steps: list[Step], outcome: str) -> Plan:
    return Plan(steps=steps, expected=_build_expected(cluster), outcome=outcome)


def _build_expected(cluster: HeartbeatCluster) -> dict[str, dict[str, list[str]]]:
    """Return arguments for heartbeat_info on each running host. No verb starts a node, so none waits for one."""
    statuses = {host: state["status"] for host, state in cluster.states.items() if state["running"]}
    running = {status["node"] for status in statuses.values()}
    return {host: {"absent": sorted(get_peer_states(status).keys() - running)} for host, status in statuses.items()}


def _select_groups(state: State, resource: str) -> list[GroupStatus]:
    """Return the group with this address or key, or all groups."""
    groups = state["status"]["groups"]
    by_name = {name: group for group in groups for name in (*list_addresses(group), group["key"])}
    if resource and resource not in by_name:
        raise ValidationError(f"ha_resource: unknown group {suggest(resource, by_name)}")
    return [by_name[resource]] if resource else groups


def _list_returning(state: State) -> list[str]:
    """Return the addresses that go to a node when it comes back."""
    groups = [group for group in state["status"]["groups"] if group["key"] in state.get("failback_groups", ())]
    return [name for group in groups for name in describe_group(group)]


def _list_awaited(state: State) -> list[str]:
    """Return the keys of the groups that have yet to fail back to a node. The classic dialect does not tell."""
    keys = state.get("failback_groups", [])
    return [key for key in keys if key not in (*state["held_here"], *state["status"].get("standby", keys))]


VERBS = {
    "drain": Verb(plan_drain),
    "undrain": Verb(plan_undrain),
    "move": Verb(plan_move),
    "restart": Verb(plan_restart, needs="validate"),
    "rotate": Verb(plan_rotate, needs="validate"),
}
