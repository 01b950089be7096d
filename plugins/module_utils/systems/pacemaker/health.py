# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the health of a node and of the cluster: for the end of a run, between turns, for verify and for drills."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Optional

from ...pipeline.errors import group_by_message
from ...pipeline.manual_stops import check_manual_stops
from ...pipeline.types import Health
from ...pipeline.vips import describe_holders
from .cib.elements import LINK_ID_PREFIX
from .corosync import qdevice
from .corosync.changes import compare_keys
from .corosync.parser import get_link_port, get_number, index_nodes
from .daemons import RESTART_COMMAND
from .fence_check import classify_fence_failures
from .serving import (
    check_declared_resources,
    check_local_resources,
    get_own_name,
    list_available_nodes,
    list_leftover_addresses,
)
from .state import list_own_addresses, list_own_names
from .types import Failure, Finding, Params, State, Status

#: The kinds of findings that a caller may tolerate. A missing node or quorum is never tolerated.
KINDS = ("resources", "fencing", "corosync", "device", "failures", "maintenance", "probes", "takeover")


def check_node(
    state: State,
    expected_nodes: Collection[str] = (),
    absent: Collection[str] = (),
    tolerates: Collection[str] = (),
    *,
    wants_fencing: bool = False,
    expected_resources: Optional[Mapping[str, str]] = None,
) -> State:
    """Check the health of one node, and return its state with ``problems``, ``notes`` and ``lost_redundancy``.

    By default, all nodes that are not absent are expected.
    """
    if not state["running"]:
        cause = state["manual_stop"] or "pacemaker does not run here"
        return {**state, "problems": [cause, *list_leftover_addresses(state)], "notes": []}
    absent_names = {name.lower() for name in absent}
    expected = expected_nodes or [name for name in state["nodes"] if name.lower() not in absent_names]
    findings = [
        *check_corosync(state, expected),
        *check_status(state, expected, wants_fencing=wants_fencing),
        *check_cluster_properties(state),
        *check_local_resources(state),
        *check_declared_resources(state, expected_resources or {}),
    ]
    if awaited := list_awaited_nodes(state):
        # that no resource runs, and that these nodes are unclean, are only consequences
        links = [finding for finding in check_corosync(state, expected) if finding.kind == "nodes"]
        findings = [Finding("nodes", _describe_wait_for_all(awaited)), *links]
    moves = [
        f"a move has left the constraint {name}. Remove it with steadfast.ha.pacemaker_clear -e ha_resource={resource}"
        for name, resource in state["cib"]["moves"].items()
    ]
    return {
        **state,
        "problems": [message for kind, message in findings if kind not in tolerates],
        "notes": [message for kind, message in findings if kind in tolerates] + moves,
        "lost_redundancy": list(_list_lost_redundancy(state)),
    }


def list_awaited_nodes(state: State) -> list[str]:
    """Return the nodes that wait_for_all waits for, if the others have enough votes for a quorum."""
    if state["quorate"] or not state["corosync"]["waits_for_all"] or not state["dc"]:
        return []
    keys = state["corosync"]["loaded"]
    nodes = index_nodes(keys).values()
    missing = [node for node in nodes if node.name not in state["nodes"] or not state["nodes"][node.name]["online"]]
    has_majority = 2 * sum(node.votes for node in missing) < sum(node.votes for node in nodes)
    has_tie_breaker = get_number(keys, "quorum.two_node") or "Connected" in state["corosync"]["device"]
    return [node.name for node in missing] if has_majority or has_tie_breaker else []


def _describe_wait_for_all(awaited: Collection[str]) -> str:
    """Return the message for a cluster that has no quorum because corosync waits for these nodes."""
    names = " and ".join(awaited)
    confirm = "; ".join(f"stonith_admin --confirm {name}" for name in awaited)
    return (
        f"no quorum, so nothing runs: corosync has not seen {names} since its start, and waits (wait_for_all). "
        f"Start {names}, or repair the network. To go on alone, make sure that {names} is switched off. "
        f"Then run here: '{confirm}; corosync-cmapctl -s quorum.cancel_wait_for_all u8 1'"
    )


def _list_lost_redundancy(state: State) -> Iterator[str]:
    """Yield a warning for each setting that prevents a failover, such as standby or an unmanaged resource."""
    if len(state["nodes"]) == 1:
        yield "the cluster has one node, so nothing can fail over"
    yield from list_switches(state)
    for name, resource in state["resources"].items():
        if resource["target_role"] == "Stopped" and not resource["active"]:
            yield f"{name} is stopped (target-role), and serves no clients. 'pcs resource enable' starts it"
    for name in state["cib"]["paused_monitors"]:
        yield f"a monitor of {name} is disabled, so a failure may go unnoticed"


def list_switches(state: State) -> Iterator[str]:
    """Yield a warning for each node in standby or maintenance, and for each unmanaged resource."""
    for name, node in state["nodes"].items():
        if node["standby"] or node["maintenance"]:
            switch = "standby" if node["standby"] else "maintenance"
            playbook = "undrain" if node["standby"] else "maintenance -e maintenance=false"
            yield (
                f"{name} is in {switch}, and cannot take over. "
                f"To end that, run steadfast.ha.pacemaker_{playbook} -e ha_node={name}"
            )
    for name, resource in state["resources"].items():
        is_node_in_maintenance = any(
            node["maintenance"] for host, node in state["nodes"].items() if host in resource["nodes"]
        )
        if not resource["managed"] and not state["maintenance_mode"] and not is_node_in_maintenance:
            yield f"{name} is unmanaged (is-managed or maintenance), so it is neither restarted nor moved"


def check_health(states: Mapping[str, State]) -> Health:
    """Return the verdict on the cluster. A problem that several nodes see is reported once."""
    stopped = [name for state in states.values() if state["manual_stop"] for name in list_own_names(state)]
    problems = group_by_message({host: _list_problems_without(state, stopped) for host, state in states.items()})
    running = {host: state for host, state in states.items() if state["running"]}
    if len({state["corosync"]["file"]["checksum"] for state in running.values()}) > 1:
        problems.append(f"corosync.conf is not the same on {', '.join(running)}")
    if len({state["dc"] for state in running.values()}) > 1:
        problems.append(f"{', '.join(running)} are not one cluster: they follow different coordinators (DC)")
    not_checked = {
        host: [f"not checked whether corosync has loaded corosync.conf, which cannot be parsed: {error}"]
        for host, state in running.items()
        if (error := state["corosync"]["file"]["error"]) and not state["corosync"]["file"]["is_managed"]
    }
    lost_redundancy = dict.fromkeys(message for state in running.values() for message in state["lost_redundancy"])
    # The commands in these messages take the name in the inventory, which a node does not know.
    hosts = {get_own_name(state): host for host, state in running.items()}
    node_name = re.compile(r"(?<=ha_node=)\S+")
    warnings = [node_name.sub(lambda name: hosts.get(name[0], name[0]), text) for text in lost_redundancy]
    warnings += [*list_stopped_helpers(states), *group_by_message(not_checked)]
    warnings += [
        f"{host}: Pacemaker does not start at boot. See pacemaker_enabled"
        for host, state in running.items()
        if not state["units"]["pacemaker"]["is_enabled"]
    ]
    warnings += [f"{host}: {warning}" for host, state in running.items() for warning in state["start_warnings"]]
    health = Health(problems, _summarize_placement(states), warnings)
    return health.add(check_manual_stops(states)).add(classify_fence_failures(running))


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the running hosts that are in standby."""
    nodes = {host: state["nodes"].get(get_own_name(state)) for host, state in states.items()}
    return [host for host, node in nodes.items() if node and node["standby"]]


def list_missing(params: Params, state: State) -> list[str]:
    """Return the corosync links that are declared, but that a running node does not have."""
    node = index_nodes(state["corosync"]["loaded"]).get(state["corosync"]["id"])
    declared = [address for address in params["addresses"] if address]
    if node is None or len(declared) <= len(node.addresses):
        return []
    return [f"the link at {address}" for address in declared if address not in node.addresses.values()]


def list_stopped_helpers(states: Mapping[str, State]) -> list[str]:
    """Return a warning for each pcsd and each client of the quorum device that was stopped by hand."""
    return [f"{host}: {warning}" for host, state in states.items() for warning in state["stopped_helpers"].values()]


def _list_problems_without(state: State, stopped: Collection[str]) -> list[str]:
    """Return the problems of a node that remain if the nodes ``stopped`` are not expected. Unclean ones count."""
    explained = {state["manual_stop"]}
    if clean := [name for name, node in state["nodes"].items() if name in stopped and not node["unclean"]]:
        explained = set(check_node(state)["problems"]) - set(check_node(state, absent=clean)["problems"])
    return [problem for problem in state["problems"] if problem not in explained]


def _summarize_placement(states: Mapping[str, State]) -> str:
    """Return a summary of which node runs which resources, and which nodes can take over."""
    state = next((state for state in states.values() if state["running"]), None)
    if state is None:
        return "Pacemaker runs on no node."
    online = {name: node for name, node in state["nodes"].items() if node["online"]}
    drained = [name for name, node in online.items() if node["standby"] or node["maintenance"]]
    notes = dict.fromkeys(f"Note: {note}." for other in states.values() for note in other["notes"])
    resources_by_node = {name: list_resources_on(state, name) for name in online}
    running = list(dict.fromkeys(resource for resources in resources_by_node.values() for resource in resources))
    banned = [name for name in online if not resources_by_node[name] and _is_banned_from_all(state, name, running)]
    holders = describe_holders({name: resources_by_node[name] for name in online if name not in banned}, drained)
    bans = [f"Constraints keep these resources off {', '.join(banned)}."] if banned else []
    return "\n".join([" ".join([holders, *bans]), *notes])


def _is_banned_from_all(state: State, node: str, resources: Collection[str]) -> bool:
    """Return whether constraints keep all of these resources off a node."""
    bans = {ban["resource"] for ban in state["bans"] if ban["node"] == node and not ban["promoted_only"]}
    return bool(resources) and all(bans & {name, state["resources"][name]["parent"]} for name in resources)


def list_resources_on(status: Status, node: str) -> list[str]:
    """Return the resources that run on a node, without fence devices and link monitors."""
    return [
        name
        for name, resource in status["resources"].items()
        if node in resource["nodes"]
        and name not in status["fencing"]["devices"]
        and not name.startswith(LINK_ID_PREFIX)
    ]


def list_served_addresses(state: State) -> list[str]:
    """Return the addresses of resources that this node has."""
    return [address for address in list_own_addresses(state) if address in state["cib"]["addresses"]]


def describe_unclean_node(name: str) -> str:
    """Return what to do about a node that was lost and not fenced."""
    return (
        f"{name} may still run resources. Switch it off, "
        f"run 'stonith_admin --confirm {name}' on a member, then run this again"
    )


def list_start_failures(status: Status, undeclared: Collection[str]) -> list[str]:
    """Return one message for each declared resource that should run, and has failed wherever it was tried."""
    if status["maintenance_mode"]:
        return []
    messages = []
    for name, resource in status["resources"].items():
        failures = [
            f"{failure['action']} on {failure['node']} failed{_format_reason(failure)}"
            for failure in status["failures"]
            if failure["resource"] == name
        ]
        if failures and not resource["active"] and resource["target_role"] != "Stopped" and name not in undeclared:
            messages.append(
                f"{name} does not run: {'; '.join(failures)}. See 'journalctl --unit=pacemaker' there. "
                f"After the repair, run 'crm_resource --cleanup --resource={name}'"
            )
    return messages


def _format_reason(failure: Failure) -> str:
    return f" ({failure['reason']})" if failure["reason"] else ""


def check_corosync(state: State, expected: Collection[str]) -> Iterator[Finding]:
    """Yield the problems of corosync: links that are down, a file that is not loaded, a lost quorum device."""
    corosync = state["corosync"]
    keys = corosync["loaded"]
    file = corosync["file"]
    nodes = index_nodes(keys)
    for link, node_id in corosync["links_down"]:
        if node_id not in nodes or nodes[node_id].name not in expected:
            continue
        name = nodes[node_id].name
        port = get_link_port(keys, link)
        is_online = name in state["nodes"] and state["nodes"][name]["online"]
        yield Finding(
            # for a missing node, this is the cause
            "corosync" if is_online else "nodes",
            f"corosync cannot reach {name} on link {link} ({nodes[node_id].addresses.get(link)}, port {port}). "
            f"Check that corosync runs on {name}, then the network and the firewall",
        )
    if file["is_managed"] and file["error"]:
        yield Finding("corosync", f"corosync.conf is damaged, so corosync would not start again: {file['error']}")
    elif file["is_managed"]:
        for difference in compare_keys(keys, file["keys"], file["secret_keys"]).values():
            yield Finding("corosync", f"corosync has not loaded corosync.conf: {difference}")
    is_expected = qdevice.has_device(keys) and "qdevice" not in state["stopped_helpers"]
    if is_expected and "Connected" not in corosync["device"]:
        server = f"{keys.get('quorum.device.net.host')}, TCP port {keys.get('quorum.device.net.port', 5403)}"
        yield Finding(
            "device", f"the quorum device ({server}) is not connected. Check corosync-qnetd there, and the firewall"
        )


def check_cluster_properties(state: State) -> Iterator[Finding]:
    """Yield a finding for each cluster property that disables failover or probes, such as maintenance-mode."""
    if state["maintenance_mode"]:
        is_left_over = state["cib"]["in_run_maintenance"]
        playbook = "pacemaker: a run was interrupted" if is_left_over else "pacemaker_maintenance -e maintenance=false"
        yield Finding(
            "maintenance", f"maintenance-mode is on: nothing fails over. To end it, run steadfast.ha.{playbook}"
        )
    if state["cib"]["stops_all"]:
        yield Finding(
            "resources",
            "stop-all-resources is on, so nothing runs. "
            "Run 'crm_attribute --type crm_config --name stop-all-resources --delete'",
        )
    if not state["cib"]["has_probes"]:
        yield Finding(
            "probes",
            "enable-startup-probes is off, so a resource may start twice. "
            "Run 'crm_attribute --type crm_config --name enable-startup-probes --delete'",
        )


def check_status(status: Status, expected_nodes: Collection[str] = (), *, wants_fencing: bool = False) -> list[Finding]:
    """Return what is wrong with a running cluster. ``expected_nodes`` must be online; by default all."""
    messages_by_kind = {
        "nodes": _check_nodes(status, expected_nodes),
        "resources": [*_check_resources(status), *_check_clones(status)],
        "failures": _check_failures(status),
        "fencing": _check_fencing(status, expected_nodes, wants_fencing),
    }
    return [Finding(kind, message) for kind, messages in messages_by_kind.items() for message in messages]


def _check_nodes(status: Status, expected_nodes: Collection[str]) -> Iterator[str]:
    """Yield the problems of the membership: no quorum, no DC, nodes that are not online, missing daemons."""
    if not status["quorate"]:
        offline = [name for name, node in status["nodes"].items() if not node["online"]]
        yield "this part of the cluster has no quorum" + (f" without {' and '.join(offline)}" if offline else "")
    if not status["dc"]:
        yield "no node has been elected as coordinator (DC)"
    for name in expected_nodes or status["nodes"]:
        node = status["nodes"].get(name)
        if node is None:
            yield f"node {name} is not a member"
        elif node["unclean"]:
            yield f"node {name} is unclean: it failed and has not been fenced"
        elif node["pending"]:
            yield f"node {name} is joining"
        elif not node["online"]:
            yield f"node {name} is offline"
    for name in status["missing_daemons"]:
        yield f"{name} does not run, and pacemakerd will not restart it. Run '{RESTART_COMMAND}'"


def _check_resources(status: Status) -> Iterator[str]:
    """Yield a message for each resource that has failed, is blocked or orphaned, or runs nowhere or twice."""
    for name, resource in status["resources"].items():
        if resource["failed"]:
            yield f"resource {name} has failed on {', '.join(resource['nodes']) or 'no node'}"
        if resource["blocked"]:
            yield f"resource {name} is blocked: the cluster cannot start, stop or move it"
        if resource["orphaned"]:
            yield f"resource {name} runs and is no longer configured"
        may_be_stopped = resource["target_role"] == "Stopped" or status["maintenance_mode"] or not resource["managed"]
        if not resource["active"] and not may_be_stopped and not resource["agent"].startswith("stonith:"):
            yield f"resource {name} runs nowhere{_explain_stopped_resource(status, name, resource['parent'])}"
        if len(resource["nodes"]) > 1 and not resource["cloned"] and not resource["failed"]:
            yield f"resource {name} runs on {' and '.join(resource['nodes'])} at once"


def _explain_stopped_resource(status: Status, *names: str) -> str:
    """Return the probable reason why a resource runs nowhere, as the end of a message; '' if it is unknown."""
    if not list_available_nodes(status):
        return ": every node is offline, in standby or in maintenance"
    unclean = [name for name, node in status["nodes"].items() if node["unclean"]]
    if unclean:
        return f": the cluster waits until {' and '.join(unclean)} is fenced"
    starts = [failure for failure in status["failures"] if failure["action"] == "start"]
    if nodes := sorted({failure["node"] for failure in starts if failure["resource"] in names}):
        return f": its start failed on {' and '.join(nodes)}. See the journal of the service there"
    bans = dict.fromkeys(ban["id"] for ban in status["bans"] if ban["resource"] in names)
    if bans:
        return f": see the constraints {', '.join(bans)}"
    return "" if status["quorate"] else ": the cluster has no quorum"


def _check_failures(status: Status) -> Iterator[str]:
    for failure in status["failures"]:
        yield (
            f"{failure['action']} of {failure['resource']} failed on {failure['node']} at {failure['at']}: "
            f"{failure['status']}{_format_reason(failure)}. When it is repaired, run steadfast.ha.pacemaker_cleanup"
        )


def _check_clones(status: Status) -> Iterator[str]:
    """Yield a message for each clone that has too few instances, or no promoted one."""
    for name, clone in status["clones"].items():
        if status["maintenance_mode"] or not clone["managed"] or clone["target_role"] == "Stopped":
            continue
        names = [name, *(member for member, resource in status["resources"].items() if resource["parent"] == name)]
        banned = {ban["node"] for ban in status["bans"] if ban["resource"] in names and not ban["promoted_only"]}
        allowed = [node for node in list_available_nodes(status) if node not in banned]
        expected_count = min(clone["instances"], len(allowed))
        # Instances of a unique clone may share a node, and an opt-in cluster does not show where a clone may run.
        # A clone that runs nowhere is reported through its members.
        if 0 < len(clone["nodes"]) < expected_count and not clone["unique"] and status["symmetric"]:
            missing = [node for node in allowed if node not in clone["nodes"]]
            yield (
                f"clone {name} runs on {len(clone['nodes'])} of the {expected_count} nodes that it may run on, "
                f"not on {' and '.join(missing)}"
            )
        if clone["promotable"] and clone["nodes"] and not clone["promoted"] and clone["target_role"] != "Unpromoted":
            yield f"clone {name} has no promoted instance"


def _check_fencing(status: Status, expected_nodes: Collection[str], wants_fencing: bool) -> Iterator[str]:
    """Yield the problems of fencing: it is off, a node has no fence device, or a device does not run."""
    fencing = status["fencing"]
    for name, node in status["nodes"].items():
        if node["unclean"] and expected_nodes and name not in expected_nodes:
            yield describe_unclean_node(name)
    if not fencing["enabled"]:
        if wants_fencing:
            yield (
                "fencing is switched off (stonith-enabled): a node that fails is not fenced. "
                "Run 'pcs property set stonith-enabled=true'"
            )
        return
    if not fencing["devices"]:
        yield "fencing is on, and there is no device for it"
        return
    for name in status["unfenced"]:
        if not expected_nodes or name in expected_nodes:
            yield f"no fence device covers node {name}: if it fails, the cluster blocks"
    for name in fencing["devices"]:
        # maintenance mode starts no device, and is a finding of its own
        if not status["resources"][name]["active"] and not status["maintenance_mode"]:
            is_disabled = status["resources"][name]["target_role"] == "Stopped"
            cause = f": it is disabled. Run 'crm_resource --resource {name} --meta --delete-parameter target-role'"
            yield f"fence device {name} runs nowhere{cause if is_disabled else ''}"
