# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a node for the rules, as it runs."""

from __future__ import annotations

from collections.abc import Callable

from ....catalogue.facts import Member, Setting
from ....catalogue.finding import Finding
from ..config.corosync.options import find_node_line, list_fixed_keys
from ..config.corosync.parser import Config as ParsedConfig
from ..config.corosync.parser import Keys, Section, get_link_port, index_nodes, parse_config
from ..config.databases import list_promoted, list_replicated
from ..config.facts import NodeFiles
from ..config.layout import get_config_path
from ..config.nodes import get_own_name, list_available_nodes, list_own_addresses, list_resources_on
from ..rules.exposure import list_exposures
from ..rules.local import has_filesystem, may_run_later
from ..types import Files, PacemakerMember, State

#: They differ by design, or are compared as the nodelist.
_NOT_SHARED = ("nodelist.", "totem.nodeid")


def list_members(state: State) -> list[PacemakerMember]:
    """Return the node of a state."""
    member = _describe_node_files(state, state["files"]) if state["files"] else _describe_loaded_file(state)
    node = get_own_name(state)
    resources = list_resources_on(state, node)
    member.runtime = state
    member.pid = state["pid"]
    # It starts corosync, too.
    member.units = [state["layout"]["services"]["pacemaker"]]
    member.version = state["version"]
    member.manual_stop = state["manual_stop"]
    member.is_drained = is_drained(state)
    member.may_start_by_hand = bool(list_replicated(state))
    member.is_serving = bool(resources)
    member.can_serve = node in list_available_nodes(state)
    member.role = f"runs {', '.join(label_resources(state, node))}" if resources else "runs no service"
    member.held_vips = list_served_addresses(state)
    member.offers = state["offers"]
    member.services = sorted(
        local["unit"].removesuffix(".service")
        for name, local in state["local"].items()
        if local["unit"] and (name in resources or may_run_later(state, local))
    )
    member.may_get_files = has_filesystem(state)
    member.start_programs = state["start_programs"]
    return [member]


def _describe_node_files(state: State, node_files: NodeFiles) -> PacemakerMember:
    path = get_config_path(state["layout"])
    config = parse_config(node_files["text"])
    files = Files(config, lambda line: f"{path}:{line}" if line else path, node_files["cib"])
    member = describe_files(files, state["corosync"]["loaded"] or config.keys)
    member.keys = member.keys or [f"{member.cluster_name}/{name}" for name in state["cib"]["nodes"].values()]
    member.findings = [Finding(**data) for data in node_files["findings"]]
    member.not_checked = list(node_files["not_checked"])
    if not member.peers:
        member.not_checked.append(f"links and votes, because no nodelist was read from {path}")
    # corosync.conf can be reloaded, and has a rule of its own.
    member.paths = [node_files["key_path"]] if node_files["key_digest"] else []
    member.shared = {"authkey": Setting(node_files["key_digest"], node_files["key_path"], is_digest=True)}
    if config.keys:
        member.shared.update(_list_settings(config, files.locate))
    return member


def _describe_loaded_file(state: State) -> PacemakerMember:
    """A drill reads only the runtime. That has the settings of corosync.conf, without their lines."""
    file = state["corosync"]["file"]
    keys = {key: value for key, value in file["keys"].items() if key not in file["secret_keys"]}
    path = get_config_path(state["layout"])
    return Member(shared=_list_settings(ParsedConfig(Section("", 0), keys), lambda _line: path) if keys else {})


def describe_files(files: Files, keys: Keys) -> PacemakerMember:
    """``keys`` are those that corosync runs with."""
    config = files.corosync
    name = keys.get("totem.cluster_name", "")
    nodes = index_nodes(keys).values()
    peers = {address: "corosync-cmapctl nodelist" for node in nodes for address in node.addresses.values()}
    for node in index_nodes(config.keys).values():
        for link, address in node.addresses.items():
            peers[address] = files.locate(find_node_line(config, node, f"ring{link}_addr"))
    links = {link for node in nodes for link in node.addresses}
    udp_links = [link for link in sorted(links) if keys.get(f"totem.interface.{link}.knet_transport") != "sctp"]
    return Member(
        files,
        keys=[f"{name}/{peer}" for peer in peers],
        cluster_name=name,
        peers=peers,
        ports=[f"udp/{get_link_port(keys, link)}" for link in udp_links],
        exposures=list_exposures(keys),
        vips=files.cib["vips"] if files.cib else [],
        vip_interfaces=files.cib["vip_interfaces"] if files.cib else {},
    )


def _list_settings(config: ParsedConfig, locate: Callable[[int], str]) -> dict[str, Setting]:
    """A member cannot know which keys the others have. So it lists all that corosync knows, and names the rest."""
    fixed = list_fixed_keys()
    keys = [key for key in dict.fromkeys([*fixed, *config.keys]) if not key.startswith(_NOT_SHARED)]
    settings = {
        key: Setting(
            config.keys.get(key, ""),
            locate(config.lines.get(key, 0)),
            level="advice" if key.startswith("logging.") else "high",
        )
        for key in keys
    }
    others = sorted(key for key in keys if key not in fixed and not key.startswith("logging."))
    settings["other-options"] = Setting(" ".join(others), locate(0))
    nodes = [
        f"{node.name} (id {node_id}, votes {node.votes}, {' '.join(node.addresses.values())})"
        for node_id, node in sorted(index_nodes(config.keys).items())
    ]
    settings["nodelist"] = Setting("; ".join(nodes), locate(config.find_line("nodelist.")))
    return settings


def label_resources(state: State, node: str) -> list[str]:
    """Return the resources that run on a node, and say which are promoted."""
    promoted = list_promoted(state, node)
    return [f"{name} (promoted: the primary)" if name in promoted else name for name in list_resources_on(state, node)]


def is_drained(state: State) -> bool:
    """Return whether an operator has drained this node."""
    node = state["nodes"].get(get_own_name(state))
    return bool(node and node["standby"])


def list_served_addresses(state: State) -> list[str]:
    """Return the addresses of resources that this node has."""
    return [address for address in list_own_addresses(state) if address in state["cib"]["addresses"]]
