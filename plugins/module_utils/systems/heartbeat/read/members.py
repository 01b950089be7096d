# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a node for the rules, as it runs or with its rendered files."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping

from ....catalogue.facts import Member, Setting
from ....catalogue.finding import Finding
from ....catalogue.rules.vips import list_held_vips
from ....pipeline.planning.vips import describe_holders, list_missing_vips
from ..config.status import GroupStatus, list_addresses, list_held_groups
from ..rules.files import STORAGE
from ..types import Config, Files, Params, State, Validation

HeartbeatMember = Member[Files, State]


def list_members(state: State) -> list[HeartbeatMember]:
    """Return the daemon of a state."""
    member = _describe_files(state["files"]) if state["files"] else HeartbeatMember()
    if "files" in state.get("parts", ()) and state["pid"] and not state["files"]:
        member.not_checked.append("its ha.cf cannot be read, so no rule has seen its files")
    member.pid = state["pid"]
    member.units = [state["unit"]] if state["unit"] else []
    member.version = state["version"]
    member.manual_stop = state["manual_stop"]
    if state["is_linux_ha"] and not state["is_asked"]:
        # A migration judges the C daemon by itself.
        member.can_serve = True
        member.vips = []
        return [member]
    member.runtime = state
    groups = state["status"]["groups"] if state["running"] else []
    known = {vip.partition("/")[0] for vip in member.vips}
    member.vips += [vip for group in groups for vip in list_addresses(group) if vip not in known]
    member.held_vips = sorted({*list_held_vips(state["interfaces"], member.vips), *_list_held_addresses(state)})
    member.is_serving = bool(member.held_vips or state["held_here"])
    member.role = f"holds {', '.join(member.held_vips or state['held_here'])}" if member.is_serving else ""
    member.is_drained = _is_drained(state)
    is_active = state.get("state") == "active" and not member.is_drained
    member.can_serve = is_active and all(group["state"] != "failed" for group in groups)
    member.offers = state["offers"]
    names = [service["name"] for group in groups for service in group.get("services", ())]
    member.services = sorted({name.removeprefix("systemd:").removesuffix(".service") for name in names})
    member.may_get_files = any(map(STORAGE.search, names))
    member.start_programs = state.get("start_programs", [])
    member.reloaded_at = state.get("loaded_at", 0.0)
    return [member]


def list_planned_members(params: Params, config: Config, validation: Validation) -> list[HeartbeatMember]:
    """Return the daemon of a host as its new files describe it."""
    if validation["files"] is None:
        return []
    addresses = [*params["link_addresses"].values(), params["cluster_address"]]
    member = _describe_files({**validation["files"], "addresses": list(filter(None, addresses))})
    if config["rendered"]:
        # Files that the nodes keep may differ already. Those that the role writes never do.
        member.shared = {name: setting._replace(refusal="always") for name, setting in member.shared.items()}
    return [member]


def _describe_files(files: Files) -> HeartbeatMember:
    vips = [vip.partition("/")[0] for vip in files["vips"]]
    return Member(
        files,
        keys=[" ".join(sorted(files["nodes"])), *(vip for vip in vips if "fe80:" not in vip)],
        findings=[Finding(**data) for data in files["errors"]],
        not_checked=list(files["not_checked"]),
        peers=dict(files["peers"]),
        labels=list(files["nodes"]),
        aliases=[files["node"]],
        ports=[f"udp/{port}" for port in files["ports"]],
        exposures=list(files["exposures"]),
        vips=list(files["vips"]),
        # Linux-HA reads haresources at each takeover.
        paths=[f"{files['directory']}/ha.cf", f"{files['directory']}/authkeys"],
        shared={name: Setting(**line) for name, line in files["shared"].items()},
    )


def _is_drained(state: State) -> bool:
    return state["running"] and state["status"]["node"] in state["status"].get("drained", ())


def _list_held_addresses(state: State) -> list[str]:
    groups = list_held_groups(state["status"]) if state["running"] else []
    return [address for group in groups for address in list_addresses(group)]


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
    return [host for host, state in states.items() if _is_drained(state)]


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
