# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a node for the rules, as it runs."""

from __future__ import annotations

from ....catalogue.facts import Member, Setting
from ....catalogue.finding import Finding
from ....host.network import list_held_vips
from ..config.routers import get_location, list_vips
from ..rules.exposure import list_exposures
from ..rules.node import can_serve
from ..types import Files, State

KeepalivedMember = Member[Files, State]


def list_members(state: State) -> list[KeepalivedMember]:
    """Return the daemon of a state."""
    member = describe_files(state["files"], state["config_file"]) if state["files"] else KeepalivedMember()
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


def describe_files(files: Files, path: str) -> KeepalivedMember:
    """Return a member with the part files."""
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
        vip_interfaces={vip: device for router in routers for vip, device in router["devices"].items()},
        paths=[path, *files["included_paths"]],
        shared={name: Setting(**line) for name, line in files["shared"].items()},
    )
