# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a node for the rules, as it runs."""

from __future__ import annotations

from typing import Optional

from ....catalogue.facts import Member, Setting
from ....catalogue.finding import Finding, Refusal
from ....catalogue.rules.configs import CONFIG_INVALID
from ..config.addresses import is_loopback_name, list_seeds, split_seed
from ..config.files import describe_shared, locate
from ..config.settings import SEED_HOSTS, get_roles, get_transport_port
from ..config.view import NodeView
from ..rules.exposure import list_exposures
from ..rules.node import RENEW_CERTIFICATE, list_excluded
from ..types import ElasticsearchMember, Files, NodeState


def list_members(state: NodeState) -> list[ElasticsearchMember]:
    """Return the node of a state. One that has left the cluster is no member."""
    if state["is_leaving"] and not state["master"]:
        return []
    member = describe_files(state["files"]) if state["files"] else ElasticsearchMember()
    member.runtime = state
    member.keys = state["keys"]
    member.instance = state["instance"]
    member.cluster_name = state["cluster_name"] or member.cluster_name
    member.pid = state["pid"]
    member.units = [state["unit"]] if state["unit"] else []
    member.version = state["version"]
    member.is_serving = bool(state["master"])
    member.is_drained = state["name"] in list_excluded(state) and not state["is_leaving"]
    # A drill does not accept such a node, and then it has a problem.
    member.manual_stop = "" if state["problems"] else state["manual_stop"]
    member.start_programs = state["start_programs"]
    member.not_checked += state["not_checked"]
    if list_served(state):
        member.role = "elected master"
    for transport in state["transports"].values():
        if not is_loopback_name(transport):
            member.peers.setdefault(split_seed(transport, 0)[0], "GET _cat/nodes")
    return [member]


def describe_files(files: Files, refusal: Optional[Refusal] = None) -> ElasticsearchMember:
    """Return a member with the part files."""
    settings = files["settings"]
    roles = get_roles(settings)
    shared = {
        name: Setting(value, locate(files, name), refusal=refusal) for name, value in describe_shared(files).items()
    }
    shared["plugins"] = Setting(", ".join(files["plugins"]) or "none", level="medium")
    return Member(
        files,
        cluster_name=shared["cluster.name"].value,
        role="master-eligible" if "master" in roles else ", ".join(roles) or "coordinating",
        findings=[Finding("", entry["text"], entry["location"], rule=CONFIG_INVALID.name) for entry in files["errors"]],
        not_checked=[f"{locate(files, name)}: {name} contains ${{...}}" for name in files["from_environment"]],
        peers={name: locate(files, *SEED_HOSTS) for name, _port in list_seeds(settings) if not is_loopback_name(name)},
        ports=[f"tcp/{get_transport_port(settings)}"],
        exposures=list_exposures(settings, files["version"]),
        paths=files["paths"],
        certificates=files["certificates"],
        renewal=RENEW_CERTIFICATE,
        shared=shared,
    )


def list_served(state: NodeView) -> list[str]:
    """Return the node's name if it is the elected master: that is the holder in drills."""
    return [state["name"]] if state["master"] and state["master"] == state["name"] else []
