# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the controller concludes from the states of the nodes, their variables and their rendered files."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping

from ....pipeline.planning.vips import describe_holders, list_missing_vips
from ..config.status import GroupStatus, list_addresses, list_held_groups
from ..types import Config, Params, State, Validation
from .members import HeartbeatMember, describe_files, is_drained


def list_planned_members(params: Params, config: Config, validation: Validation) -> list[HeartbeatMember]:
    """Return the daemon of a host as its new files describe it."""
    if validation["files"] is None:
        return []
    addresses = [*params["link_addresses"].values(), params["cluster_address"]]
    member = describe_files({**validation["files"], "addresses": list(filter(None, addresses))})
    if config["rendered"]:
        # Files that the nodes keep may differ already. Those that the role writes never do.
        member.shared = {name: setting._replace(refusal="always") for name, setting in member.shared.items()}
    return [member]


def describe_cluster(states: Mapping[str, State]) -> str:
    """Return which node holds what."""
    running = {host: state for host, state in states.items() if state["running"]}
    summary = describe_holders({host: list_served(state) for host, state in running.items()}, list_drained(states))
    has_services = any(group.get("services") for state in running.values() for group in state["status"]["groups"])
    if len(running) > 1 and has_services:
        summary += " Only a drill shows that the services start and answer on another node."
    return summary


def list_replicas(states: Mapping[str, State]) -> list[str]:
    """Return the nodes that a check with ``primary_only`` keeps from a group of another node."""
    return [
        host
        for host, state in states.items()
        if state["running"]
        and any(
            check["primary_only"] and check["state"] == "failing" and group["state"] != "held"
            for group in state["status"]["groups"]
            for check in group.get("checks", ())
        )
    ]


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the hosts whose daemons report that they are drained."""
    return [host for host, state in states.items() if is_drained(state)]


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
        return any(ipaddress.ip_address(ip) in ipaddress.ip_network(network, strict=False) for ip in addresses)
    except ValueError:
        return False


def describe_group(group: GroupStatus) -> list[str]:
    """Return what clients know of a group: its addresses, or its key if it has none."""
    return list_addresses(group) or [group["key"]]


def list_served(state: State) -> list[str]:
    """Return the addresses of the groups that this node holds."""
    groups = list_held_groups(state["status"]) if state["running"] else []
    return [name for group in groups for name in describe_group(group)]
