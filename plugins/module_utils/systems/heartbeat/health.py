# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health rules of heartbeat. The plan prints what they find; verify and drills fail on it.

``find_node_problems`` has the rules that one node has to meet at all times: also after its turn in a rolling change,
and while a drill has taken another node out. ``check_health`` has the rules for the whole cluster at rest.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from ...pipeline.manual_stops import check_manual_stops
from ...pipeline.types import Health
from ...pipeline.vip_verbs import describe_drained
from ...pipeline.vips import describe_holders, list_missing_standbys, list_missing_vips
from .status import GroupStatus, Problem, Status, get_holders, get_peer_states, list_addresses, list_held_groups
from .types import Params, State


@dataclass(frozen=True)
class Expected:
    """What is expected of a node."""

    #: peers that need not be active
    absent: Container[str] = ()
    #: the keys of the groups that need a holder; None means all
    groups: Optional[Container[str]] = None
    #: the configuration that the daemon has to run; '' means any
    configuration_hash: str = ""


def find_node_problems(status: Status, expected: Expected) -> list[str]:
    """Return what is wrong from the view of one daemon."""
    node_name = status["node"]
    problems = []
    if status["state"] != "active":
        problems.append(f"{node_name} is {status['state']}, not active")
    if expected.configuration_hash and status["configuration_hash"] != expected.configuration_hash:
        problems.append(f"{node_name} does not run the configuration that is in its files")
    for name, state in get_peer_states(status).items():
        if state != "active" and name not in expected.absent:
            problems.append(f"{node_name} sees {name} as {state}, not active")
    for group in status["groups"]:
        if expected.groups is not None and group["key"] not in expected.groups:
            continue
        if group["state"] == "failed":
            problems.append(
                f"{node_name} failed to start group {group['key']}. Its log names the service. Repair that or "
                "take it out of the group, and run there: hbctl cleanup"
            )
        if group.get("holder") is None:
            if not any(
                entry["node"] in expected.absent for entry in _list_machine_alive_problems(status, group["key"])
            ):
                problems.append(f"{node_name} knows no holder of group {group['key']}")
        elif group["state"] not in ("held", "idle", "failed"):
            problems.append(f"{node_name} is still {group['state']} group {group['key']}")
        elif group["state"] == "held":
            problems += [
                f"{node_name} holds group {group['key']}, but {service['name']} is {service['state']}"
                for service in group.get("services", ())
                if service["state"] != "running"
            ]
    # Not in the middle of a change, because that change may be the one that solves the problem.
    if expected.groups is None:
        problems += [entry["why"] for entry in status.get("duplicates", ()) if entry["at"] not in expected.absent]
        problems += [entry["why"] for entry in status.get("problems", ()) if entry["node"] not in expected.absent]
    return list(dict.fromkeys(problems))


def _list_machine_alive_problems(status: Status, key: str) -> list[Problem]:
    """Return the reports that a group stays on a machine whose daemon has crashed or hangs. It still serves there."""
    return [entry for entry in status.get("problems", ()) if (entry["code"], entry["group"]) == ("machine-alive", key)]


def check_health(states: Mapping[str, State]) -> Health:
    """Judge a cluster.

    Beside the problems of each node: every group has exactly one holder, all nodes name that holder, and all run the
    same configuration.
    """
    stopped = [state["node"] for state in states.values() if state["manual_stop"]]
    problems = [
        problem if problem.startswith(f"{host} ") else f"{host}: {problem}"
        for host, state in states.items()
        for problem in _list_problems_without(state, stopped)
    ]
    problems += [f"{host}: {error}" for host, state in states.items() for error in state.get("service_errors", ())]
    problems += [f"{host}: {error}" for host, state in states.items() for error in state.get("program_errors", ())]
    statuses = [state["status"] for state in states.values() if state["running"]]
    for key in dict.fromkeys(key for status in statuses for key in get_holders(status)):
        problems += _check_holder(key, statuses)
    running = [status["node"] for status in statuses]
    if any(get_peer_states(status).get(name) == "dead" for status in statuses for name in running):
        problems.append(
            "heartbeat runs on nodes that do not hear each other. Check the cables, and that firewalls let its UDP "
            "port through (694 by default)"
        )
    nodes_by_hash = _group_nodes((status["cluster_hash"], status["node"]) for status in statuses)
    if len(nodes_by_hash) > 1:
        groups = "; ".join(", ".join(nodes) for nodes in nodes_by_hash.values())
        problems.append(f"the nodes run different configurations: {groups}")
    held = {host: list_served(state) for host, state in states.items() if state["running"]}
    drained = list_drained(states)
    summary = describe_holders(held, drained)
    if len(held) > 1 and any(group.get("services") for status in statuses for group in status["groups"]):
        summary += " Only a drill shows that the services start and answer on another node."
    warnings = [describe_drained("heartbeat", host) for host in drained]
    warnings += [*list_missing_standbys(held, drained), *list_pauses(states)]
    warnings += [
        f"{host}: heartbeat does not start at boot. See heartbeat_enabled"
        for host, state in states.items()
        if state.get("is_disabled")
    ]
    if any(state.get("is_linux_ha") for state in states.values()):
        warnings.append("not checked: Linux-HA does not report whether a service runs, so only their ports were asked")
    return Health(problems, summary, warnings).add(check_manual_stops(states))


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the hosts whose daemons report that they are drained."""
    statuses = {host: state["status"] for host, state in states.items() if state["running"]}
    return [host for host, status in statuses.items() if status["node"] in status.get("drained", ())]


def list_missing(params: Params, state: State) -> list[str]:
    """Return the declared VIPs, services and links that a running node does not have."""
    if params["keep_config"]:
        return []
    groups = state["status"]["groups"]
    missing = list_missing_vips(params["vips"], [address for group in groups for address in list_addresses(group)])
    if all("services" in group for group in groups):
        names = {service["name"] for group in groups for service in group["services"]}
        # The daemon takes these scripts for addresses.
        missing += [name for name in params["services"] if name not in {*names, "IPaddr", "IPaddr2", "IPv6addr"}]
    if "link_devices" in state:
        devices = [link.get("device") for link in params["links"]]
        missing += [f"the link on {device}" for device in devices if device and device not in state["link_devices"]]
        networks = [link["network"] for link in params["links"] if link.get("network") and not link.get("device")]
        missing += [f"the link in {network}" for network in networks if not _has_link_in(state, network)]
    return missing


def _has_link_in(state: State, network: str) -> bool:
    addresses = [entry["address"] for device in state["link_devices"] for entry in state["interfaces"].get(device, ())]
    try:
        return any(ipaddress.ip_address(own) in ipaddress.ip_network(network, strict=False) for own in addresses)
    except ValueError:
        return False


def list_pauses(states: Mapping[str, State]) -> list[str]:
    """Return a warning if an operator has paused the monitoring. A pause holds on all nodes."""
    if not any(state["running"] and state["status"].get("monitoring_paused") for state in states.values()):
        return []
    return [
        "monitoring is paused, so a dead service is not restarted. A node that gets a group still starts its "
        "services. To end the pause: hbctl resume"
    ]


def _list_problems_without(state: State, stopped: Sequence[str]) -> list[str]:
    """Return the problems of a node that remain if the nodes ``stopped`` are not expected."""
    if not state["running"]:
        return [] if state["manual_stop"] else state["problems"]
    status = state["status"]
    explained = set(find_node_problems(status, Expected())) - set(find_node_problems(status, Expected(stopped)))
    return [problem for problem in state["problems"] if problem not in explained]


def _check_holder(key: str, statuses: Sequence[Status]) -> list[str]:
    """Return what is wrong with the holder of one group. The holder may be a node that was not asked."""
    problems = []
    asked = [status["node"] for status in statuses]
    views = _group_nodes(
        (get_holders(status)[key], status["node"]) for status in statuses if key in get_holders(status)
    )
    holders = [status["node"] for status in statuses if any(group["key"] == key for group in list_held_groups(status))]
    if len(holders) > 1:
        problems.append(f"group {key} is held by {len(holders)} nodes at once: {', '.join(holders)}")
    elif not holders and all(holder is None or holder in asked for holder in views):
        causes = [entry["why"] for status in statuses for entry in _list_machine_alive_problems(status, key)]
        problems.append(": ".join([f"group {key} is held by none of the nodes asked", *causes[:1]]))
    if len(views) > 1:
        details = "; ".join(f"{', '.join(nodes)} say {holder or 'none'}" for holder, nodes in views.items())
        problems.append(f"the nodes disagree about the holder of group {key}: {details}")
    return problems


def _group_nodes(answers: Iterable[tuple[Optional[str], str]]) -> dict[Optional[str], list[str]]:
    """Return answer -> the nodes that give it, from pairs of answer and node."""
    nodes_by_answer: dict[Optional[str], list[str]] = {}
    for answer, node in answers:
        nodes_by_answer.setdefault(answer, []).append(node)
    return nodes_by_answer


def describe_group(group: GroupStatus) -> list[str]:
    """Return what clients know of a group: its addresses, or its key if it has none."""
    return list_addresses(group) or [group["key"]]


def list_served(state: State) -> list[str]:
    """Return the addresses of the groups that this node holds."""
    groups = list_held_groups(state["status"]) if state["running"] else []
    return [name for group in groups for name in describe_group(group)]
