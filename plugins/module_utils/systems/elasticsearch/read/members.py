# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a node for the rules, as it runs or with its rendered files."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional

from ....catalogue.facts import Member, Setting
from ....catalogue.finding import Finding, Refusal
from ....catalogue.rules.configs import CONFIG_INVALID
from ....host.client import Endpoint
from ..config.addresses import is_loopback_name, list_seeds, split_seed
from ..config.files import describe_shared, locate
from ..config.settings import SEED_HOSTS, get_roles, get_transport_port
from ..rules.exposure import list_exposures
from ..rules.node import RENEW_CERTIFICATE, describe_unassigned, list_excluded
from ..types import Config, ElasticsearchMember, Files, NodeState, NodeView, Params, State, Validation


def list_members(state: NodeState) -> list[ElasticsearchMember]:
    """Return the node of a state. One that has left the cluster is no member."""
    if state["is_leaving"] and not state["master"]:
        return []
    member = _describe_files(state["files"]) if state["files"] else ElasticsearchMember()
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


def list_planned_members(_params: Params, config: Config, validation: Validation) -> list[ElasticsearchMember]:
    """Return the node of a host as its new files describe it, unless it leaves."""
    if config["is_leaving"]:
        return []
    return [_describe_files({**config["planned"], "in_memory": validation["in_memory"]}, refusal="always")]


def _describe_files(files: Files, refusal: Optional[Refusal] = None) -> ElasticsearchMember:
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


def list_client_ports(state: State) -> list[Endpoint]:
    """Return the addresses and the HTTP port on which the node listens."""
    return state["endpoints"]


def describe_cluster(states: Mapping[str, NodeState]) -> str:
    """Return colour, master, votes and versions, and why the cluster is not green."""
    joined = [state for state in states.values() if state["master"]]
    if not joined:
        return "No node has a master."
    # A node that starts is read last, because the check waits until it has joined.
    view = max(joined, key=lambda state: len(state["members"]))
    versions = sorted({state["version"] for state in joined})
    status = "red" if view["is_waiting_for_nodes"] else view["status"]
    return (
        f"Cluster {view['cluster_name']} is {status}. Master: {view['master']}. "
        f"Nodes: {', '.join(view['members'])}. Votes: {', '.join(view['voting'] or view['eligible'])}. "
        f"Version: {', '.join(versions)}."
        + "".join(f"\n- {shard_problem}." for shard_problem in describe_unassigned(view["unassigned"]))
    )
