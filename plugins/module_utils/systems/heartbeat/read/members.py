# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a node for the rules, as it runs."""

from __future__ import annotations

from ....catalogue.facts import Member, Setting
from ....catalogue.finding import Finding
from ....host.network import list_held_vips
from ..config.status import STORAGE, list_addresses, list_held_groups
from ..types import Files, State

HeartbeatMember = Member[Files, State]


def list_members(state: State) -> list[HeartbeatMember]:
    """Return the daemon of a state."""
    member = describe_files(state["files"]) if state["files"] else HeartbeatMember()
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
    member.is_drained = is_drained(state)
    is_active = state.get("state") == "active" and not member.is_drained
    member.can_serve = is_active and all(group["state"] != "failed" for group in groups)
    member.offers = state["offers"]
    names = [service["name"] for group in groups for service in group.get("services", ())]
    member.services = sorted({name.removeprefix("systemd:").removesuffix(".service") for name in names})
    member.may_get_files = any(map(STORAGE.search, names))
    member.start_programs = state.get("start_programs", [])
    member.reloaded_at = state.get("loaded_at", 0.0)
    return [member]


def describe_files(files: Files) -> HeartbeatMember:
    """Return a member with the part files."""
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
        vip_interfaces=dict(files["vip_interfaces"]),
        # Linux-HA reads haresources at each takeover.
        paths=[f"{files['directory']}/ha.cf", f"{files['directory']}/authkeys"],
        shared={name: Setting(**line) for name, line in files["shared"].items()},
    )


def is_drained(state: State) -> bool:
    """Return whether the daemon reports that it is drained."""
    return state["running"] and state["status"]["node"] in state["status"].get("drained", ())


def _list_held_addresses(state: State) -> list[str]:
    groups = list_held_groups(state["status"]) if state["running"] else []
    return [address for group in groups for address in list_addresses(group)]
