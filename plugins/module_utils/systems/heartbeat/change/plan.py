# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: decides which node does what, and in which order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Optional, TypedDict

from ....catalogue.finding import Finding
from ....pipeline import endings
from ....pipeline.errors import group_by_message, shorten_reasons
from ....pipeline.phases import FormerMember, SharedPhase
from ....pipeline.plan import Plan, Step, Turn
from ....pipeline.planning import vips
from ....pipeline.planning.vip_steps import plan_removal
from ....pipeline.refusal import RefusalError
from ....pipeline.transaction.interface import plan_watch
from ..config.render import HARESOURCES, describe_foreign_files
from ..read.cluster import describe_group, list_drained, list_replicas
from ..types import HeartbeatCluster, HeartbeatNode
from .migration.plan import is_migration, plan_migration
from .node_steps import plan_files, plan_metrics, plan_support_files
from .phases import HandOver, Phase
from .transaction import compute_patience_s


class ExpectedArguments(TypedDict):
    """Arguments of the module heartbeat_info."""

    absent: list[str]
    groups: list[str]
    configuration_hash: str


def plan_change(cluster: HeartbeatCluster) -> Plan:
    """Return what the run does. Raises ValidationError with every reason against it."""
    if is_migration(cluster):
        return plan_migration(cluster)
    nodes = cluster.nodes.values()
    new_addresses = vips.check_new_addresses(
        _name_vip_source(cluster),
        [probe for node in nodes for probe in node.validation["new_addresses"]],
        [node.state["interfaces"] for node in nodes],
    )
    splits = _check_splits(cluster)
    former_members, findings = _find_former_members(cluster)
    findings += [*new_addresses, *(splits or _check_takeover(cluster))]
    findings += endings.refuse_endings(_name_vip_source(cluster), _list_ending(cluster))
    if errors := _check_foreign_files(cluster):
        raise RefusalError(findings, cluster.request.acceptance, errors)
    is_all_at_once = bool(splits) or not any(node.validation["is_running"] for node in nodes)

    steps = [step for node in nodes for step in plan_support_files(node)]
    for member in former_members:
        steps += plan_removal(cluster, "heartbeat", member, _describe_removal(cluster, member["name"]))
    for node in _order_changing_nodes(cluster):
        if is_all_at_once:
            steps += plan_files(node, _build_write_step(cluster, node, turn=None))
        else:
            steps += _plan_turn(cluster, node)
    if revoking := [node.host for node in nodes if node.validation["revokes_key"]]:
        action, reason = "revoke the former key", "no node accepts it when all have their new authkeys"
        steps.append(Step(SharedPhase.UNCHANGED, revoking[0], action, reason, subject="all", is_final=True))
    for node in nodes:
        steps += plan_metrics(node)
    if splits:
        steps += [
            _plan_watch(cluster, node, _build_write_step(cluster, node, None), None)
            for node in _order_changing_nodes(cluster)
        ]
    stopped = [node.state["node"] for node in nodes if node.state["manual_stop"]]
    expected = {node.host: {"absent": [*_list_absent(node), *stopped]} for node in nodes if stopped}
    if not (is_all_at_once or _starts_services(cluster)):
        # A new link works only when both its ends have it, so no turn can judge it.
        for node in (node for node in nodes if node.validation["trial_s"] and node.validation["action"] == "reload"):
            step = Step(Phase.WRITE, node.host, "reload", shorten_reasons(node.validation["reasons"]), subject="all")
            settle_s = node.validation["trial_s"] + 2 * compute_patience_s(cluster)
            steps.append(plan_watch(step, settle_s=settle_s, expected=expected.get(node.host, {})))
    return Plan(
        steps=steps,
        findings=findings,
        expected=expected,
        new_hosts=[node.host for node in nodes if node.validation["is_new"]],
    )


def _order_changing_nodes(cluster: HeartbeatCluster) -> list[HeartbeatNode]:
    """Return the nodes that change, in their order.

    One that starts a new service comes first. If that fails, the group moves to a node that has the files that work.
    """
    actions = {host: node.validation["action"] for host, node in cluster.nodes.items()}
    nodes = [cluster.nodes[host] for host in vips.order_nodes(cluster.members, actions, _get_held(cluster))]
    return sorted(nodes, key=lambda node: not (actions[node.host] == "reload" and node.validation["starting_services"]))


def _check_foreign_files(cluster: HeartbeatCluster) -> list[str]:
    return group_by_message(
        {
            host: [describe_foreign_files(node.validation["foreign_files"])]
            for host, node in cluster.nodes.items()
            if node.validation["foreign_files"] and not node.params["replace_config"]
        }
    )


def _name_vip_source(cluster: HeartbeatCluster) -> str:
    """Return where the user has written the VIPs."""
    rendered = next(iter(cluster.nodes.values())).config["rendered"]
    if not rendered:
        return "haresources"
    template = rendered["haresources"]["template"]
    return "heartbeat_vip_groups" if template == HARESOURCES.name else f"haresources (rendered from {template})"


def _get_held(cluster: HeartbeatCluster) -> vips.Held:
    return {host: state["held_here"] for host, state in cluster.states.items()}


def _check_splits(cluster: HeartbeatCluster) -> list[Finding]:
    """Return the changes that would give two holders for a time, if the nodes took turns."""
    risks = dict.fromkeys(risk for node in cluster.nodes.values() for risk in node.validation["split_brain_risks"])
    if len(cluster.nodes) > 1:
        risks.update(dict.fromkeys(_find_lost_peers(cluster)))
    if not risks:
        return []
    text = (
        "While this change goes through the nodes one at a time, they do not hear each other, and two take the "
        f"same address: {'; '.join(risks)}"
    )
    remedy = "If you accept this, all nodes change at once, with a short interruption"
    return [vips.SPLIT_DURING_CHANGE.refuse("", text, remedy)]


def _check_takeover(cluster: HeartbeatCluster) -> list[Finding]:
    nodes = cluster.nodes.values()
    ready = [node.host for node in nodes if _can_take_over(cluster, node)]
    restarts = {node.host: node.validation["reasons"] for node in nodes if node.validation["action"] == "restart"}
    return vips.check_takeover(restarts, _get_held(cluster), ready, list_replicas(cluster.states))


def _can_take_over(cluster: HeartbeatCluster, node: HeartbeatNode) -> bool:
    """Return whether a node could start the groups, after its own turn in this run."""
    state = node.state
    if state.get("state") != "active" or node.host in list_drained(cluster.states):
        return False
    unusable = state.get("unusable_units", {})
    if node.validation["action"] == "none":
        return not unusable and all(group["state"] != "failed" for group in state["status"]["groups"])
    # The change may be what repairs a group, or installs a unit. But no run removes a mask.
    ending = [name.removeprefix("systemd:") for name in _list_ending(cluster)]
    return all(name in ending for name, load_state in unusable.items() if load_state == "masked")


def _list_ending(cluster: HeartbeatCluster) -> list[str]:
    """Return the addresses and services that clients lose. MailTo has no clients."""
    validations = [node.validation for node in cluster.nodes.values()]
    names = [name for entry in validations for name in (*entry["removed_addresses"], *entry["ending_services"])]
    return [name for name in names if name != "MailTo"]


def _describe_removal(cluster: HeartbeatCluster, node_name: str) -> str:
    held = _list_held_by(cluster, node_name)
    return _describe_effect(held, [name for name in held if name in _list_ending(cluster)])


def _find_lost_peers(cluster: HeartbeatCluster) -> Iterator[str]:
    """Yield the new names and addresses by which the nodes would not find each other."""
    interfaces = [entries for state in cluster.states.values() for entries in state["interfaces"].values()]
    addresses = {entry["address"] for entries in interfaces for entry in entries}
    for host, node in cluster.nodes.items():
        name = node.params["node_name"].lower()
        targets = node.validation["new_targets"]
        if node.state["running"] and node.config["rendered"] and node.state["node"] != name:
            yield f"the others do not know {node.state['node']} by its new name {name}"
        if targets and addresses.isdisjoint(targets):
            yield f"{host} would send only to {', '.join(targets)}, which no member has"


def _find_former_members(cluster: HeartbeatCluster) -> tuple[list[FormerMember], list[Finding]]:
    """Return the nodes that a daemon knows and the new files lack. One in another cluster gets a finding instead."""
    states: dict[str, str] = {}
    for node in cluster.nodes.values():
        for name, state in node.validation["former_members"].items():
            states[name] = "active" if "active" in (state, states.get(name)) else state
    hosts = next(iter(cluster.nodes.values())).values["other_hosts"]
    former = [FormerMember(name=name, state=state, host=hosts.get(name, name)) for name, state in states.items()]
    others = cluster.find_other_clusters([member["host"] for member in former])
    findings = [endings.refuse_other_member(host, other) for host, other in others.items()]
    return [member for member in former if member["host"] not in others], findings


def _list_absent(node: HeartbeatNode) -> list[str]:
    """Return the node names of the members that are declared as absent."""
    other_names = {other: name for name, other in node.values["other_hosts"].items()}
    return [other_names.get(member, member).lower() for member in node.params["absent_members"]]


def _plan_turn(cluster: HeartbeatCluster, node: HeartbeatNode) -> Iterator[Step]:
    """Yield the steps of one turn. It does not wait for a daemon that was stopped by hand."""
    action = node.validation["action"]
    turn = Turn(node.host)
    write = _build_write_step(cluster, node, turn)
    # A reload moves nothing, and needs no hand-over.
    if action == "restart" and node.state["running"] and not _is_alone(cluster, node):
        yield replace(write, phase=Phase.HAND_OVER, arguments=HandOver(timeout=node.params["settle_timeout"]))
    yield from plan_files(node, write)
    if action == "reload" and any(group["state"] == "failed" for group in node.state["status"]["groups"]):
        reason = "the new files may have removed the cause"
        yield Step(Phase.CLEAR_FAILURES, node.host, "clear the failures of groups", reason, turn=turn)
    if action != "write":
        yield _plan_watch(cluster, node, write, _build_expected(cluster, node))


def _plan_watch(
    cluster: HeartbeatCluster, node: HeartbeatNode, write: Step, expected: Optional[ExpectedArguments]
) -> Step:
    validation = node.validation
    is_moving = validation["action"] in ("restart", "start") or bool(_list_moves(cluster, node))
    return plan_watch(
        write,
        validation["trial_s"],
        patience_s=compute_patience_s(cluster),
        restarts_service=is_moving,
        settle_s=0 if _starts_services(cluster) else validation["trial_s"] + 2 * compute_patience_s(cluster),
        expected=expected,
    )


def _starts_services(cluster: HeartbeatCluster) -> bool:
    """Return whether a daemon or a service starts. Nobody knows how long that takes."""
    return any(
        node.validation["action"] in ("restart", "start")
        or node.validation["starting_services"]
        or node.validation["restarted_services"]
        or node.validation["moving_addresses"]
        or node.validation["new_addresses"]
        or node.state["problems"]
        for node in cluster.nodes.values()
    )


def _build_expected(cluster: HeartbeatCluster, node: HeartbeatNode) -> ExpectedArguments:
    """Return what a turn waits for. That leaves out new nodes and groups: they start when all nodes know them."""
    members = cluster.nodes.values()
    not_running = [member.params["node_name"] for member in members if not member.validation["is_running"]]
    holders = [pair for member in members for pair in member.state.get("holders", {}).items()]
    return ExpectedArguments(
        absent=[*_list_absent(node), *not_running],
        groups=sorted({key for key, holder in holders if holder}),
        configuration_hash=node.validation["configuration_hash"],
    )


def _is_alone(cluster: HeartbeatCluster, node: HeartbeatNode) -> bool:
    """Return whether a holder has to restart while no other node can take over."""
    return any(finding.host == node.host for finding in _check_takeover(cluster))


def _list_held_by(cluster: HeartbeatCluster, node_name: str) -> list[str]:
    """Return the addresses that a node holds, according to any daemon."""
    groups = [group for state in cluster.states.values() if state["running"] for group in state["status"]["groups"]]
    return list(
        dict.fromkeys(name for group in groups if group["holder"] == node_name for name in describe_group(group))
    )


def _describe_effect(
    moved: Sequence[str], removed: Sequence[str], how: str = "handed over", restarted: Sequence[str] = ()
) -> str:
    """Return what clients will notice."""
    remaining = [name for name in moved if name not in removed]
    parts = [f"{', '.join(names)} {effect}" for names, effect in ((remaining, how), (removed, "ends")) if names]
    return "; ".join([*parts, *(f"restart of {name}" for name in restarted)]) or "nothing"


def _list_moves(cluster: HeartbeatCluster, node: HeartbeatNode) -> list[str]:
    """Return what a reload of this node sends away, or what fails back to it when it starts."""
    members = cluster.nodes.values()
    if node.validation["action"] == "start":
        name = node.params["node_name"].lower()
        moves = [move for member in members for move in member.validation["moving_addresses"].items()]
        return [f"{address} moves to {name}" for address, target in moves if target == name]
    if node.validation["action"] != "reload":
        return []
    down = {member.params["node_name"].lower() for member in members if not member.validation["is_running"]}
    down.update(_list_absent(node))
    moves = list(node.validation["moving_addresses"].items())
    return [f"{address} moves to {target}" for address, target in moves if target not in down]


def _build_write_step(cluster: HeartbeatCluster, node: HeartbeatNode, turn: Optional[Turn]) -> Step:
    """Return the step that has the row of a changing node. Without a turn, all nodes change at once."""
    is_all_at_once = turn is None
    state = node.state
    validation = node.validation
    action = validation["action"]
    moved = _list_held_by(cluster, state["node"]) if action == "restart" and state["running"] else []
    removed = [*validation["removed_addresses"], *validation["ending_services"]]
    how = "interrupted" if is_all_at_once or _is_alone(cluster, node) else "handed over"
    clients = _describe_effect(moved, removed, how, validation["restarted_services"])
    starts = [f"start of {name}, and a failover if that fails" for name in validation["starting_services"]]
    if effects := [*starts, *_list_moves(cluster, node)]:
        clients = "; ".join([clients, *effects] if clients != "nothing" else effects)
    title = f"{action}, all at once" if is_all_at_once and action in ("reload", "restart") else action
    return Step(Phase.WRITE, node.host, title, shorten_reasons(validation["reasons"]), clients, turn=turn)
