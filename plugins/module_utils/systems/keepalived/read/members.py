# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a node for the rules, as it runs or with its rendered files."""

from __future__ import annotations

from collections.abc import Mapping

from ....catalogue.facts import Member, Setting
from ....catalogue.finding import Finding
from ....catalogue.rules.vips import list_held_vips
from ....pipeline.planning import vips
from ..config.routers import get_location, list_vips
from ..rules.exposure import list_exposures
from ..rules.runtime import can_serve
from ..types import Config, Files, Params, State, Validation

KeepalivedMember = Member[Files, State]


def list_members(state: State) -> list[KeepalivedMember]:
    """Return the daemon of a state."""
    member = _describe_files(state["files"], state["config_file"]) if state["files"] else KeepalivedMember()
    known = {vip.partition("/")[0] for vip in member.vips}
    offers = [*state["offers"], *state["standby_offers"]]
    member.runtime = state
    member.instance = state["instance"]
    member.keys += [vip for vip in state["vips"] if "fe80:" not in vip]
    member.vips += [vip for vip in state["vips"] if vip not in known]
    member.not_checked = [*state["not_checked"]]
    member.pid = state["pid"]
    member.units = [state["unit"]] if state["unit"] else []
    member.version = state["version"]
    member.manual_stop = state["manual_stop"]
    member.is_drained = state["is_in_maintenance"]
    member.can_serve = can_serve(state)
    member.held_vips = list_held_vips(state["interfaces"], state["vips"])
    member.is_serving = bool(state["held_here"] or member.held_vips)
    member.role = f"master of {', '.join(member.held_vips or state['held_here'])}" if member.is_serving else "backup"
    member.offers = state["offers"]
    member.services = sorted({name for offer in offers for name in offer["listeners"]}.union(state["checked_names"]))
    # A notify script may mount them.
    member.may_get_files = True
    member.start_programs = state["start_programs"]
    return [member]


def list_planned_members(params: Params, config: Config, validation: Validation) -> list[KeepalivedMember]:
    """Return the daemon of a host as its rendered files describe it."""
    member = _describe_files(validation, config["conf"]["path"])
    member.not_checked = list(validation["unreadable"])
    member.sysctl = dict(params["sysctl"])
    return [member]


def _describe_files(files: Files, path: str) -> KeepalivedMember:
    routers = files["routers"]
    groups = [
        " ".join(sorted({router["unicast_src_ip"], *router["unicast_peers"]}))
        for router in routers
        if router["unicast_peers"]
    ]
    # keepalived then sets the kernel's promote_secondaries itself, and no VIP takes others with it.
    addresses = [
        address.partition("/")[0] if "promote_secondaries" in router["locations"] else address
        for router in routers
        for address in router["addresses"]
    ]
    return Member(
        files,
        keys=[*(vip for vip in list_vips(routers) if "fe80:" not in vip), *groups],
        findings=[Finding(**data) for data in files["file_findings"]],
        peers={peer: get_location(router, "unicast_peer") for router in routers for peer in router["unicast_peers"]},
        ports=["vrrp"] if routers else [],
        exposures=list_exposures(routers),
        vips=addresses,
        paths=[path, *files["included_paths"]],
        shared={name: Setting(**line) for name, line in files["shared"].items()},
    )


def list_missing(params: Params, state: State) -> list[str]:
    """Return the declared VIPs that a running node does not have in its configuration."""
    running = [address for instance in state["instances"].values() for address in instance["addresses"]]
    return vips.list_missing_vips(params["vips"], [*running, *state["vips"]])


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the nodes that have the maintenance file."""
    return [node for node, state in states.items() if state["is_in_maintenance"]]


def list_served(state: State) -> list[str]:
    """Return the addresses that this node is master of."""
    return [address for name in state["held_here"] for address in state["instances"][name]["addresses"]]


def describe_cluster(states: Mapping[str, State]) -> str:
    """Return which node holds what."""
    running = {node: state for node, state in states.items() if not state["manual_stop"]}
    if not any(state["instances"] for state in running.values()):
        return "keepalived runs, but no node holds an address."
    held = {node: [_describe_instance(state, name) for name in state["held_here"]] for node, state in running.items()}
    waiting = [node for node, state in running.items() if state["not_primary"] and not held[node]]
    text = vips.describe_holders({node: held[node] for node in held if node not in waiting}, list_drained(running))
    return " ".join([text, *(f"{node} takes over when it is the primary." for node in waiting)])


def _describe_instance(state: State, name: str) -> str:
    addresses = state["instances"][name]["addresses"]
    return f"{name} ({', '.join(addresses)})" if addresses else name
