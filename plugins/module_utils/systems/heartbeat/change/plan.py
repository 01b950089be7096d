# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: decides which node does what, and in which order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TypedDict

from ....catalogue.finding import Finding
from ....pipeline import endings
from ....pipeline.errors import group_by_message, shorten_reasons
from ....pipeline.plan import Plan, Step, Turn
from ....pipeline.planning import vips
from ....pipeline.refusal import RefusalError
from ..config.render import HARESOURCES, describe_foreign_files
from ..read.cluster import describe_group, list_drained, list_replicas
from ..types import Details, FormerMember, HeartbeatCluster
from .migration.plan import is_migration, plan_migration


class ExpectedArguments(TypedDict):
    """Arguments of the module heartbeat_info."""

    absent: list[str]
    groups: list[str]
    configuration_hash: str


class TurnArguments(TypedDict):
    """What the task files of a turn read."""

    hands_over: bool
    has_failed_groups: bool
    expected: ExpectedArguments


def plan_change(cluster: HeartbeatCluster) -> Plan:
    """Return what the run does. Raises ValidationError with every reason against it."""
    if is_migration(cluster):
        return plan_migration(cluster)
    validations = cluster.validations
    new_addresses = vips.check_new_addresses(
        _name_vip_source(cluster),
        [probe for validation in validations.values() for probe in validation["new_addresses"]],
        [state["interfaces"] for state in cluster.states.values()],
    )
    splits = _check_splits(cluster)
    former_members, findings = _find_former_members(cluster)
    findings += [*new_addresses, *(splits or _check_takeover(cluster))]
    findings += endings.refuse_endings(_name_vip_source(cluster), _list_ending(cluster))
    if errors := _check_foreign_files(cluster):
        raise RefusalError(findings, cluster.request.acceptance, errors)
    is_all_at_once = bool(splits) or not any(validation["is_running"] for validation in validations.values())
    actions = {host: validation["action"] for host, validation in validations.items()}
    order = vips.order_nodes(cluster.members, actions, _get_held(cluster))
    # If a new service does not start, its group moves to a node that still has the files that work.
    order.sort(key=lambda host: not (actions[host] == "reload" and validations[host]["starting_services"]))
    install_steps = [
        Step(
            host,
            "install support files",
            shorten_reasons(validation["missing"]),
            _describe_disabled(validation["boot_units"]),
        )
        for host, validation in validations.items()
        if validation["missing"]
    ]
    removal_steps = [
        Step(name, "stop heartbeat", vips.FORMER_MEMBER, _describe_removal(cluster, name))
        for name in (member["name"] for member in former_members)
    ]
    metrics_steps = [
        Step(host, "change metrics", shorten_reasons(validation["metrics_reasons"]))
        for host, validation in validations.items()
        if validation["metrics_reasons"]
    ]
    stopped = [state["node"] for state in cluster.states.values() if state["manual_stop"]]
    return Plan(
        install_steps=install_steps,
        steps=[*removal_steps, *(_describe_step(cluster, host, is_all_at_once) for host in order), *metrics_steps],
        turns=[] if is_all_at_once else [_build_turn(cluster, host) for host in order],
        details=Details(
            former_members=former_members,
            is_all_at_once=bool(order) and is_all_at_once,
            changes_metrics=bool(metrics_steps),
            migration="",
        ),
        findings=findings,
        expected={host: {"absent": [*_list_absent(cluster, host), *stopped]} for host in validations if stopped},
        new_hosts=[host for host, validation in validations.items() if validation["is_new"]],
    )


def _describe_disabled(units: list[str]) -> str:
    """Return what clients notice when the cluster takes over services that started at boot."""
    return f"{', '.join(units)} is disabled, and will run only on the holder" if units else "nothing"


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
    rendered = next(iter(cluster.configs.values()))["rendered"]
    if not rendered:
        return "haresources"
    template = rendered["haresources"]["template"]
    return "heartbeat_vip_groups" if template == HARESOURCES.name else f"haresources (rendered from {template})"


def _get_held(cluster: HeartbeatCluster) -> vips.Held:
    return {host: state["held_here"] for host, state in cluster.states.items()}


def _check_splits(cluster: HeartbeatCluster) -> list[Finding]:
    """Return the changes that would give two holders for a time, if the nodes took turns."""
    validations = cluster.validations
    risks = dict.fromkeys(risk for validation in validations.values() for risk in validation["split_brain_risks"])
    risks.update(dict.fromkeys(_find_lost_peers(cluster) if len(validations) > 1 else ()))
    if not risks:
        return []
    text = (
        "While this change goes through the nodes one at a time, they do not hear each other, and two take the "
        f"same address: {'; '.join(risks)}"
    )
    remedy = "If you accept this, all nodes change at once, with a short interruption"
    return [vips.SPLIT_DURING_CHANGE.refuse("", text, remedy)]


def _check_takeover(cluster: HeartbeatCluster) -> list[Finding]:
    validations = cluster.validations
    ready = [host for host in cluster.states if _can_take_over(cluster, host)]
    restarts = {host: entry["reasons"] for host, entry in validations.items() if entry["action"] == "restart"}
    return vips.check_takeover(restarts, _get_held(cluster), ready, list_replicas(cluster.states))


def _can_take_over(cluster: HeartbeatCluster, host: str) -> bool:
    """Return whether a node could start the groups, after its own turn in this run."""
    node = cluster.nodes[host]
    state = node.state
    if state.get("state") != "active" or host in list_drained(cluster.states):
        return False
    unusable = state.get("unusable_units", {})
    if node.validation["action"] == "none":
        return not unusable and all(group["state"] != "failed" for group in state["status"]["groups"])
    # The change may be what repairs a group, or installs a unit. But no run removes a mask.
    ending = [name.removeprefix("systemd:") for name in _list_ending(cluster)]
    return all(name in ending for name, load_state in unusable.items() if load_state == "masked")


def _list_ending(cluster: HeartbeatCluster) -> list[str]:
    """Return the addresses and services that clients lose. MailTo has no clients."""
    validations = cluster.validations.values()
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
    hosts = next(iter(cluster.values.values()))["other_hosts"]
    former = [FormerMember(name=name, state=state, host=hosts.get(name, name)) for name, state in states.items()]
    others = cluster.find_other_clusters([member["host"] for member in former])
    findings = [endings.refuse_other_member(host, other) for host, other in others.items()]
    return [member for member in former if member["host"] not in others], findings


def _list_absent(cluster: HeartbeatCluster, host: str) -> list[str]:
    """Return the node names of the members that are declared as absent."""
    node = cluster.nodes[host]
    other_names = {other: name for name, other in node.values["other_hosts"].items()}
    return [other_names.get(member, member).lower() for member in node.params["absent_members"]]


def _build_turn(cluster: HeartbeatCluster, host: str) -> Turn:
    """Return the turn of one host. It does not wait for new nodes and groups: they start when all nodes know them."""
    validation = cluster.nodes[host].validation
    if validation["action"] == "write":
        return Turn(host, {host: {}})
    not_running = [node.params["node_name"] for node in cluster.nodes.values() if not node.validation["is_running"]]
    holders = [pair for state in cluster.states.values() for pair in state.get("holders", {}).items()]
    expected = ExpectedArguments(
        absent=[*_list_absent(cluster, host), *not_running],
        groups=sorted({key for key, holder in holders if holder}),
        configuration_hash=validation["configuration_hash"],
    )
    # A reload moves nothing, and needs no hand-over.
    restarts = validation["action"] == "restart" and cluster.nodes[host].state["running"]
    groups = cluster.nodes[host].state["status"]["groups"] if validation["action"] == "reload" else []
    arguments = TurnArguments(
        hands_over=restarts and not _is_alone(cluster, host),
        has_failed_groups=any(group["state"] == "failed" for group in groups),
        expected=expected,
    )
    return Turn(host, {host: arguments})


def _is_alone(cluster: HeartbeatCluster, host: str) -> bool:
    """Return whether a holder has to restart while no other node can take over."""
    return any(finding.host == host for finding in _check_takeover(cluster))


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


def _list_moves(cluster: HeartbeatCluster, host: str) -> list[str]:
    """Return what a reload of this node sends away, or what fails back to it when it starts."""
    validation = cluster.nodes[host].validation
    name = cluster.nodes[host].params["node_name"].lower()
    if validation["action"] == "start":
        moves = [move for node in cluster.nodes.values() for move in node.validation["moving_addresses"].items()]
        return [f"{address} moves to {name}" for address, target in moves if target == name]
    down = {node.params["node_name"].lower() for node in cluster.nodes.values() if not node.validation["is_running"]}
    down.update(_list_absent(cluster, host))
    moves = list(validation["moving_addresses"].items()) if validation["action"] == "reload" else []
    return [f"{address} moves to {target}" for address, target in moves if target not in down]


def _describe_step(cluster: HeartbeatCluster, host: str, is_all_at_once: bool) -> Step:
    node = cluster.nodes[host]
    state = node.state
    validation = node.validation
    action = validation["action"]
    moved = _list_held_by(cluster, state["node"]) if action == "restart" and state["running"] else []
    removed = [*validation["removed_addresses"], *validation["ending_services"]]
    how = "interrupted" if is_all_at_once or _is_alone(cluster, host) else "handed over"
    clients = _describe_effect(moved, removed, how, validation["restarted_services"])
    starts = [f"start of {name}, and a failover if that fails" for name in validation["starting_services"]]
    if effects := [*starts, *_list_moves(cluster, host)]:
        clients = "; ".join([clients, *effects] if clients != "nothing" else effects)
    title = f"{action}, all at once" if is_all_at_once and action in ("reload", "restart") else action
    return Step(host, title, shorten_reasons(validation["reasons"]), clients)
