# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether the ports that only members need are closed to others, and tells who reaches a port after the run.

Unless ``node_manage_firewall`` says otherwise, a new cluster has them closed, and any other keeps what it has.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ..catalogue.exposure import Exposure
from ..host.packet_filter import Verdict, choose_worst, is_in_ranges, judge_stranger
from . import layout
from .host_firewall import MANAGERS
from .prerequisites import members, openings
from .state_types import OpeningsFile, PortGuard, ResolvedOpening
from .stored import parse_openings
from .types import Config, NodeCluster, Params, State

_ANY_SOURCE = {4: "0.0.0.0/0", 6: "::/0"}


def choose_closed(cluster: NodeCluster, host: str) -> list[str]:
    """Return the names of the openings of this play that only the members may use."""
    node = cluster.nodes[host]
    params = node.params
    state = node.state
    if params["manage_firewall"] is False or state["is_nft_refused"]:
        return []
    # Without sources, the inventory does not say who needs the port: AJP may have balancers that it does not list.
    closable = {opening["name"] for opening in params["system_openings"] if opening["from"]} | _list_closed_names(state)
    return [
        name
        for system, ports in params["member_ports"].items()
        if params["manage_firewall"] or _is_cluster_closed(cluster, host, system)
        for name in ports["openings"]
        if name in closable
    ]


def build_guards(cluster: NodeCluster, host: str, closed: Collection[str]) -> dict[str, PortGuard]:
    """Return the guards of the closed openings, by their names. Raises ValidationError."""
    params = cluster.nodes[host].params
    peers = [cluster.nodes[name].params for name in params["members"] if name in cluster.nodes]

    def has_no_clients(ports: str) -> bool:
        return not any(is_in_ranges(port, [ports]) for port in params["client_ports"])

    return {
        name: PortGuard(
            users=ports["users"],
            ports=list(filter(has_no_clients, _list_ports([params, *peers], [name]))),
            server_ports=_list_ports([params], served),
            has_loopback=ports["has_loopback"],
        )
        for ports in params["member_ports"].values()
        for name, served in ports.get("guarded", {}).items()
        if name in closed
    }


def _list_ports(hosts: Collection[Params], names: Collection[str]) -> list[str]:
    declared = (opening for params in hosts for opening in params["system_openings"] if opening["name"] in names)
    return sorted({port for opening in declared for port in openings.resolve_ports(opening)})


def keeps_closed_ports(params: Params, state: State) -> bool:
    """Return whether a host has closed ports of a system that is not in this play."""
    removed = set(params["ignored_systems"]) - set(members.list_running_systems(state))
    others = openings.find_other_systems_openings(members.read_openings(state), [], params["systems"], sorted(removed))
    # adopt sets node_manage_firewall to false for its own cluster. That is no reason to open the ports of another.
    is_of_one_system = bool(params["systems"] and members.read_openings(state).get("is_closing_only"))
    return (params["manage_firewall"] is None or is_of_one_system) and any(
        opening.get("is_closed") for opening in others
    )


def _is_cluster_closed(cluster: NodeCluster, host: str, system: str) -> bool:
    node = cluster.nodes[host]
    names = set(node.params["member_ports"][system]["openings"])
    if names & _list_closed_names(node.state):
        return True
    peers = list(_list_existing_members(cluster, host, system))
    if host in peers:
        # What an operator has set for one node does not spread to others that run.
        peers = [peer for peer in peers if cluster.nodes[peer].params["manage_firewall"] is None]
    return not peers or any(names & _list_closed_names(cluster.nodes[peer].state) for peer in peers)


def _list_existing_members(cluster: NodeCluster, host: str, system: str) -> Iterator[str]:
    """Yield the members that have the role's files, or a daemon that was started in another way."""
    for name in cluster.nodes[host].params["members"]:
        if name not in cluster.nodes or system not in cluster.nodes[name].params["member_ports"]:
            continue
        params = cluster.nodes[name].params
        ports = params["member_ports"][system]
        state = cluster.nodes[name].state
        if ports["files"] in state["member_files"]:
            yield name
            continue
        declared = [opening for opening in params["system_openings"] if opening["name"] in ports["openings"]]
        resolved = openings.resolve_openings([{**opening, "from": []} for opening in declared], {})
        if any(openings.list_covering(resolved, port) for port in state["listening_ports"]):
            yield name


def _list_closed_names(state: State) -> set[str]:
    return {opening["name"] for opening in openings.list_closed(members.read_openings(state))}


def judge_exposure(exposure: Exposure, state: State, config: Config) -> Verdict:
    """Return whether a stranger reaches a port when the role has made its changes."""
    content = _read_planned_openings(state, config)
    return choose_worst(_judge_port(exposure["port"], version, content, state) for version in exposure["versions"])


def is_opened(port: str, state: State, config: Config) -> bool:
    """Return whether the role has an opening for a port such as ``udp/694`` when it has made its changes."""
    content = _read_planned_openings(state, config)
    return not content.get("is_closing_only") and bool(_list_covering(port, content))


def _read_planned_openings(state: State, config: Config) -> OpeningsFile:
    text = state["files"].get(layout.OPENINGS)
    for name in ("firewall", "last"):
        if name in config["changes"]:
            text = config["changes"][name]["files"].get(layout.OPENINGS, text)
    return parse_openings(text)


def _list_covering(port: str, content: OpeningsFile) -> list[ResolvedOpening]:
    protocol, _slash, number = port.partition("/")
    return [
        opening
        for opening in content.get("openings", ())
        if opening["protocol"] == protocol and (not number or is_in_ranges(int(number), opening["ports"]))
    ]


def _judge_port(port: str, version: int, content: OpeningsFile, state: State) -> Verdict:
    covering = _list_covering(port, content)
    if any(_ANY_SOURCE[version] in opening["sources"] for opening in covering):
        if content.get("is_exclusive", True) or state["host_firewall"]["name"] in MANAGERS:
            return "open"
    elif any(opening in covering for opening in openings.list_closed(content)):
        return "closed"
    return judge_stranger(
        [table for table in state["filter_tables"] if table["name"] != "inet steadfast"], port, version
    )
