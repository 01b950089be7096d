# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans drain, undrain, move, restart and rotate. Each node has predicted its own part: see ``predictions.py``."""

from __future__ import annotations

import dataclasses
from typing import TypedDict

from ....catalogue.finding import Finding
from ....catalogue.output import format_problem
from ....pipeline.errors import shorten_reasons
from ....pipeline.operations import vip_verbs
from ....pipeline.operations.verbs import Verb
from ....pipeline.operations.vip_verbs import REQUESTED, Nodes
from ....pipeline.plan import Plan, Step, Turn
from ....pipeline.refusal import require_acceptance
from ....pipeline.transaction.interface import plan_watch
from ..change import gates
from ..change.phases import Operation, Phase
from ..change.plan import plan_change
from ..change.preconditions import ClusterChange
from ..change.sbd_plan import refuse_stops_without_disks
from ..config.corosync.parser import index_nodes
from ..config.databases import list_promoted
from ..config.nodes import get_own_name, list_available_nodes, list_resources_on
from ..read.cluster import list_drained
from ..read.replicas import refuse_demotion
from ..rules.local import can_start_all
from ..types import PacemakerCluster, PacemakerNode, State

_SYSTEM = "pacemaker"


class _InfoArguments(TypedDict):
    absent: list[str]
    predicts: dict[str, str]


def plan_drain(cluster: PacemakerCluster) -> Plan:
    """Put the node into standby. Raises ValidationError, as all plans here do."""
    nodes = _read_nodes(cluster)
    host = cluster.request.node
    is_done = host in nodes.drained and not nodes.held[host]
    if not is_done:
        nodes.require_successor(host)
    plan = _plan_operation(cluster, "standby", [] if is_done else [""], vip_verbs.describe_drained(_SYSTEM, host))
    return dataclasses.replace(
        plan, warnings=[format_problem(finding) for finding in _check_quorum_without(cluster, host)]
    )


def plan_undrain(cluster: PacemakerCluster) -> Plan:
    """End the standby of the node."""
    nodes = _read_nodes(cluster)
    host = cluster.request.node
    return _plan_operation(cluster, "unstandby", [""] if host in nodes.drained else [], f"{host} is not drained.")


def plan_move(cluster: PacemakerCluster) -> Plan:
    """Move each resource with a constraint, which is removed afterwards."""
    host = cluster.request.node
    _read_nodes(cluster).require_ready(host)
    outcome = f"{host} serves {cluster.request.resource or 'all resources that can move'}."
    return _plan_operation(cluster, "move", cluster.nodes[host].state["prediction"]["resources"], outcome)


def plan_restart(cluster: PacemakerCluster) -> Plan:
    """Restart corosync and Pacemaker on one node at a time. A Pacemaker that stops hands over by itself."""
    order = _read_nodes(cluster).order_restarts(cluster.request.node)
    order.sort(key=lambda host: bool(list_promoted(cluster.nodes[host].state, get_own_name(cluster.nodes[host].state))))
    changes = {host: cluster.nodes[host].config["change"]["reasons"] for host in order}
    vip_verbs.require_no_pending_changes(_SYSTEM, changes)
    findings = [finding for host in order for finding in _check_quorum_without(cluster, host)]
    require_acceptance([*findings, *refuse_stops_without_disks(cluster, order)], cluster.request.acceptance)
    expected = _build_expected(cluster.nodes[order[0]].state)
    has_primary = any(clone["promoted"] for clone in cluster.nodes[order[0]].state["clones"].values())
    steps = []
    for host in order:
        turn = Turn(host)
        params = cluster.nodes[host].params
        if has_primary and gates.is_replica_needed(cluster.request.acceptance):
            wait = Operation(
                action="wait_replica", node=params["node_name"], resource="", timeout=params["settle_timeout"]
            )
            steps.append(Step(Phase.WAIT_REPLICA, host, arguments=wait, turn=turn))
        restart = dataclasses.replace(_build_step(cluster, host, Phase.RESTART), turn=turn)
        # The resources may still be starting on another node.
        steps += [restart, plan_watch(restart, patience_s=params["operation_timeout"], expected=expected)]
    return Plan(
        steps=steps,
        expected=dict.fromkeys(cluster.states, expected),
        outcome=f"corosync and Pacemaker were restarted on {', '.join(order)}.",
    )


def plan_rotate(cluster: PacemakerCluster) -> Plan:
    """Return the plan of the main playbook. The earlier steps have chosen new secrets: see ``Params.rotates``."""
    # An interrupted rotation may have stopped all nodes.
    if not any(state["cib"]["in_run_maintenance"] for state in cluster.states.values()):
        vip_verbs.require_cluster(_SYSTEM, cluster.states)
    vip_verbs.require_no_pending_changes(
        _SYSTEM, {host: _list_other_changes(node) for host, node in cluster.nodes.items()}
    )
    plan = plan_change(cluster)
    params = cluster.shared_params
    phases = {step.phase for step in plan.steps}
    changed = {
        "key": any(node.params["current_authkey"] != node.values["authkey"] for node in cluster.nodes.values()),
        "tokens of pcs": Phase.PCS_ACCOUNT in phases,
        f"password of {params['layout']['user']}": any(
            node.validation["new_password"] for node in cluster.nodes.values()
        ),
        "certificate": Phase.CERTIFICATE in phases,
    }
    outcome = f"Replaced: {', '.join(name for name, is_new in changed.items() if is_new) or 'nothing'}."
    if "key" in params["rotates"] and not changed["key"]:
        outcome += " To replace the key, change pacemaker_authkey first."
    consent = ""
    if any(map(_has_new_password, cluster.nodes.values())):
        consent = f"{params['layout']['user']} can have only one password. Logins to pcsd with the former one will fail"
    return dataclasses.replace(plan, report="", consent=consent, outcome=outcome)


def _read_nodes(cluster: PacemakerCluster) -> Nodes:
    states = cluster.states
    vip_verbs.require_cluster(_SYSTEM, states)
    held = {host: list_resources_on(state, get_own_name(state)) for host, state in states.items()}
    ready = [
        host
        for host, state in states.items()
        if get_own_name(state) in list_available_nodes(state)
        # crm_simulate does not know that a node lacks a program.
        and can_start_all(state)
    ]
    nodes = Nodes(_SYSTEM, states, held, ready, list_drained(states))
    if cluster.request.node:
        nodes.require_running(cluster.request.node)
    return nodes


def _plan_operation(cluster: PacemakerCluster, action: str, resources: list[str], outcome: str) -> Plan:
    """Return the plan that runs the module pacemaker_node once for each of ``resources``; '' stands for the node."""
    host = cluster.request.node
    state = cluster.nodes[host].state
    step = _build_step(cluster, host, Phase.OPERATION)
    timeout = cluster.nodes[host].params["operation_timeout"]
    steps = []
    for name in resources:
        operation = Operation(action=action, node=get_own_name(state), resource=name, timeout=timeout)
        steps.append(dataclasses.replace(step, arguments=operation, turn=Turn(name or host)))
    return Plan(steps=steps, expected=dict.fromkeys(cluster.nodes, _build_expected(state)), outcome=outcome)


def _build_step(cluster: PacemakerCluster, host: str, phase: Phase) -> Step:
    """Return the step of a host. Raises ValidationError if the prediction speaks against it."""
    state = cluster.nodes[host].state
    verb = cluster.request.verb
    prediction = state["prediction"]
    refusals = [gates.NO_HAND_OVER.refuse("", error, "") for error in prediction["errors"]]
    reasons = [reason for other in cluster.states.values() for reason in other["prediction"]["replica_errors"]]
    refusals += refuse_demotion(reasons)
    if not state["quorate"] and verb != "undrain":
        text = f"{host} has no quorum, so no resource can move"
        refusals.append(gates.VERB_WITHOUT_QUORUM.refuse("", text, "steadfast.ha.pacemaker_verify says why"))
    require_acceptance(refusals, cluster.request.acceptance)
    effects = shorten_reasons([*prediction["replica_errors"], *prediction["effects"]])
    pause = "no answer between stop and start: " if prediction["has_pause"] else ""
    return Step(phase, host, verb, REQUESTED, pause + effects or "nothing")


def _build_expected(state: State) -> _InfoArguments:
    """Return arguments for pacemaker_info. These verbs start no node, so they wait for none that is offline."""
    return {"absent": [name for name, node in state["nodes"].items() if not node["online"]], "predicts": {}}


def _check_quorum_without(cluster: PacemakerCluster, host: str) -> list[Finding]:
    change = ClusterChange(cluster, host, restarts_corosync=True, is_cold_start=False)
    keys = change.state["corosync"]["loaded"]
    online = {node_id for node_id, node in index_nodes(keys).items() if change.is_online(node.name)}
    if change.has_quorum(keys, online - {change.state["corosync"]["id"]}):
        return []
    text = f"If {host} restarts now, the cluster loses its quorum and stops all resources"
    return [gates.STEP_LOSES_QUORUM.refuse("", text, "Start the other nodes first", subject=host)]


def _has_new_password(node: PacemakerNode) -> bool:
    return node.validation["new_password"] == "declared"  # noqa: S105 - a kind, no secret


def _list_other_changes(node: PacemakerNode) -> list[str]:
    """Return what the plan of the main playbook would change on a host, beside the secrets to rotate."""
    params = node.params
    validation = node.validation
    has_new_key = params["current_authkey"] != node.values["authkey"]
    config = node.config
    # A newer collection brings newer agents, which need no restart.
    paths = [*(entry["path"][0] for entry in config["agents"]), *(file["path"] for file in config["drop_ins"])]
    headers = tuple(f"--- {path}\n" for path in paths)
    diffs = [diff for diff in validation["diffs"] if not diff.startswith(headers)]
    changes = {
        "the configuration differs": diffs or validation["cib_changes"],
        "packages have to be installed": validation["missing_packages"] or validation["upgrades"],
        "SBD has to restart": validation["sbd"]["reasons"],
        "the members change": config["change"]["removed_nodes"] or node.values["reset_reason"],
        "the key changes": has_new_key and "key" not in params["rotates"],
        "the password changes": _has_new_password(node) and "password" not in params["rotates"],
    }
    return [text for text, is_pending in changes.items() if is_pending]


VERBS = {
    "drain": Verb(plan_drain),
    "undrain": Verb(plan_undrain),
    "move": Verb(plan_move),
    "restart": Verb(plan_restart, needs="render"),
    "rotate": Verb(plan_rotate, needs="validate"),
}
