# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Topology file -> plan. Pure: reads text, returns frozen data; every error names the place in the file.

A topology is a few lines::

    lab: heartbeat
    release: bookworm
    nodes:
      node1: {groups: [heartbeat]}
      node2: {groups: [heartbeat]}
      client: {groups: [lab_clients], networks: [service]}

`networks` (default: service and cluster) names the lab's networks in the order of the interfaces eth0, eth1, ….
A node may have `hostname` (default: its name), `networks` (default: all) and `vars` (inventory variables).
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, field
from typing import Any

from . import addresses
from .addresses import Network
from .errors import LabError
from .identity import LAB_NAME

RELEASES = ("bookworm", "trixie", "el9-stand-in", "ubuntu-stand-in")
NODE_NAME = re.compile(r"[a-z]([a-z0-9-]{0,29}[a-z0-9])?")
HOST_NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9.-]{0,61}[A-Za-z0-9])?")
GROUP_NAME = re.compile(r"[a-z_][a-z0-9_]*")
NETWORK_NAME = re.compile(r"[a-z][a-z0-9]{0,11}")
CLIENT_GROUP = "lab_clients"
RESERVED = {"router", "all", "localhost"}


@dataclass(frozen=True)
class NetworkPlan:
    """One bridge with its subnets; `router` is the bridge's own address, which answers pings and serves packages."""

    name: str
    ipv4: str
    ipv6: str
    router: str
    router6: str
    router_mac: str


@dataclass(frozen=True)
class CablePlan:
    """One cable from a node to a bridge."""

    network: str
    interface: str
    port: str
    mac: str
    ipv4: str
    ipv6: str


@dataclass(frozen=True)
class NodePlan:
    """One machine."""

    name: str
    hostname: str
    groups: tuple[str, ...]
    cables: tuple[CablePlan, ...]
    variables: Mapping[str, Any] = field(default_factory=dict)

    def cable(self, network: str) -> CablePlan:
        """Return the cable to `network`. Raises LabError when there is none."""
        for cable in self.cables:
            if cable.network == network:
                return cable
        known = ", ".join(cable.network for cable in self.cables)
        raise LabError(f"{self.name} has no cable to {network!r}; it is on: {known}")


@dataclass(frozen=True)
class Plan:
    """A whole lab, addresses included."""

    lab: str
    release: str
    networks: tuple[NetworkPlan, ...]
    nodes: tuple[NodePlan, ...]
    shared: str = ""
    """Path of a directory that all machines share. Empty if there is none."""
    os_family: str = "Debian"
    is_twin: bool = False
    """Whether it stands in for a user's machines. Then its networks are routed, and its nodes get `TWIN_PREBOOT`."""
    package_sources: tuple[str, ...] = ()
    """For a twin, the hosts that the package cache forwards to."""
    sysctl_stand_ins: tuple[str, ...] = ()
    """For a twin, the kernel settings for which it has plain files."""

    def node(self, name: str) -> NodePlan:
        """Return a node by name. Raises LabError if it is unknown."""
        for node in self.nodes:
            if node.name == name:
                return node
        raise LabError(f"no node {name!r} in lab {self.lab}; there are: {', '.join(n.name for n in self.nodes)}")

    def network(self, name: str) -> NetworkPlan:
        """Return a network by name. Raises LabError if it is unknown."""
        for network in self.networks:
            if network.name == name:
                return network
        raise LabError(f"no network {name!r} in lab {self.lab}; there are: {', '.join(n.name for n in self.networks)}")

    def to_dict(self) -> dict[str, Any]:
        """Return plain data for the state file."""
        return asdict(self)


def plan_from_dict(data: Mapping[str, Any]) -> Plan:
    """Rebuild a plan from what `Plan.to_dict` stored."""
    return Plan(
        lab=data["lab"],
        release=data["release"],
        networks=tuple(NetworkPlan(**network) for network in data["networks"]),
        nodes=tuple(
            NodePlan(
                name=node["name"],
                hostname=node["hostname"],
                groups=tuple(node["groups"]),
                cables=tuple(CablePlan(**cable) for cable in node["cables"]),
                variables=dict(node["variables"]),
            )
            for node in data["nodes"]
        ),
        shared=data.get("shared", ""),
        os_family=data.get("os_family", "Debian"),
        is_twin=data.get("is_twin", False),
        package_sources=tuple(data.get("package_sources", ())),
        sysctl_stand_ins=tuple(data.get("sysctl_stand_ins", ())),
    )


def _require(condition: bool, location: str, text: str) -> None:
    if not condition:
        raise LabError(f"topology: {location}: {text}")


def _parse_names(value: Any, location: str, pattern: re.Pattern[str]) -> tuple[str, ...]:
    _require(isinstance(value, (list, tuple)), location, "must be a list of names")
    for item in value:
        _require(isinstance(item, str) and bool(pattern.fullmatch(item)), location, f"{item!r} is not a valid name")
    _require(len(set(value)) == len(value), location, "a name occurs twice")
    return tuple(value)


def _check_keys(data: Mapping[str, Any], known: Iterable[str], location: str) -> None:
    unknown = sorted(set(data) - set(known))
    _require(not unknown, location, f"unknown key {', '.join(unknown)}; known: {', '.join(sorted(known))}")


def make_plan(
    data: Any,
    *,
    seed: str,
    taken: Iterable[Network] = (),
    name: str | None = None,
    release: str | None = None,
) -> Plan:
    """Return the plan of a topology.

    `data` is the parsed file, `seed` the checkout's hash, `taken` the networks the host has addresses in or routes to;
    `name` and `release` override the file. Raises LabError with the place of the first mistake.
    """
    _require(isinstance(data, Mapping), "file", "must be a mapping with the keys lab, release, nodes")
    _check_keys(data, ("lab", "release", "networks", "nodes", "shared"), "file")
    lab = name or data.get("lab")
    _require(
        isinstance(lab, str) and bool(LAB_NAME.fullmatch(str(lab))),
        "lab",
        f"{lab!r} is not a valid name (a-z, 0-9, -, _)",
    )
    lab = str(lab)
    release_name = release or data.get("release", RELEASES[0])
    _require(release_name in RELEASES, "release", f"{release_name!r} is not one of {', '.join(RELEASES)}")
    network_names = _parse_names(data.get("networks", ["service", "cluster"]), "networks", NETWORK_NAME)
    _require(bool(network_names), "networks", "at least one network is needed")

    lab_seed = f"{seed}/{lab}"
    used = list(taken)
    networks: list[NetworkPlan] = []
    for index, network_name in enumerate(network_names):
        ipv4 = addresses.choose_ipv4(lab_seed, index, used)
        used.append(ipv4)
        ipv6 = addresses.choose_ipv6(lab_seed, index, used)
        networks.append(
            NetworkPlan(
                name=network_name,
                ipv4=str(ipv4),
                ipv6=str(ipv6),
                router=addresses.format_host_address(ipv4, addresses.ROUTER_HOST),
                router6=addresses.format_host_address(ipv6, addresses.ROUTER_HOST),
                router_mac=addresses.make_mac_address(lab_seed, "router", network_name),
            )
        )

    shared = data.get("shared", "")
    _require(isinstance(shared, str) and (not shared or shared.startswith("/")), "shared", "must be an absolute path")
    raw_nodes = data.get("nodes")
    _require(isinstance(raw_nodes, Mapping) and bool(raw_nodes), "nodes", "must name at least one node")
    limit = addresses.FIRST_VIP_HOST - addresses.FIRST_NODE_HOST
    _require(len(raw_nodes) <= limit, "nodes", f"more than {limit} nodes")
    nodes = tuple(
        _make_node_plan(str(node_name), spec or {}, index, networks, lab_seed)
        for index, (node_name, spec) in enumerate(raw_nodes.items())
    )
    return Plan(lab=lab, release=str(release_name), networks=tuple(networks), nodes=nodes, shared=shared)


def _make_node_plan(name: str, spec: Any, index: int, networks: list[NetworkPlan], seed: str) -> NodePlan:
    location = f"nodes.{name}"
    _require(bool(NODE_NAME.fullmatch(name)), location, "is not a valid node name (a-z, 0-9, -)")
    _require(name not in RESERVED, location, f"{name!r} is reserved")
    _require(isinstance(spec, Mapping), location, "must be a mapping")
    _check_keys(spec, ("groups", "networks", "hostname", "vars"), location)
    hostname = spec.get("hostname", name)
    _require(
        isinstance(hostname, str) and bool(HOST_NAME.fullmatch(hostname)),
        location,
        f"hostname {hostname!r} is not valid",
    )
    variables = spec.get("vars", {})
    _require(isinstance(variables, Mapping), f"{location}.vars", "must be a mapping")
    network_names = _parse_names(spec.get("networks", [n.name for n in networks]), f"{location}.networks", NETWORK_NAME)
    _require(bool(network_names), f"{location}.networks", "a node needs at least one network")
    by_name = {network.name: network for network in networks}
    for network_name in network_names:
        _require(network_name in by_name, f"{location}.networks", f"{network_name!r} is not among {', '.join(by_name)}")
    host = addresses.FIRST_NODE_HOST + index
    cables = tuple(
        CablePlan(
            network=network_name,
            interface=f"eth{position}",
            port=addresses.make_port_name(name, f"eth{position}", index),
            mac=addresses.make_mac_address(seed, name, network_name),
            ipv4=addresses.format_host_address(ipaddress.ip_network(by_name[network_name].ipv4), host),
            ipv6=addresses.format_host_address(ipaddress.ip_network(by_name[network_name].ipv6), host),
        )
        for position, network_name in enumerate(network_names)
    )
    groups = _parse_names(spec.get("groups", []), f"{location}.groups", GROUP_NAME)
    return NodePlan(name=name, hostname=hostname, groups=groups, cables=cables, variables=dict(variables))
