# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which packets the nodes send to each other before a first start, to find a firewall that would block them.

A node that does not hear its peers takes them for dead, and takes their addresses. So that is refused beforehand.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from .prerequisites import members, openings
from .state_types import HostFirewall, Probe, ResolvedOpening
from .types import Params, State

#: SSH and Cockpit are open on a new machine.
_ADMIN_PORTS = (22, 9090)
#: These are asked where no rule names the traffic. They are open if the firewall trusts the sender with everything.
_WEB_PORT = 80
_DISCARD_PORT = 9
_LONGEST_RANGE = 16


@dataclass(frozen=True)
class Target:
    """A node that gets packets."""

    params: Params
    state: State
    #: member -> its addresses; this node is one of them
    sources: Mapping[str, Sequence[str]]
    #: whether this run opens the ports in its firewall
    is_opened: bool

    @property
    def addresses(self) -> list[str]:
        """Its addresses. A link-local one cannot be asked without its interface."""
        sources = [ipaddress.ip_interface(address).ip for address in self.sources[self.params["host"]]]
        return [str(address) for address in sources if not address.is_link_local]

    @property
    def firewall(self) -> HostFirewall:
        """Its firewall."""
        return self.state["host_firewall"]


def list_probes(sender_addresses: Sequence[str], target: Target, is_client: bool) -> list[Probe]:
    """Return what a node sends to another one. One of the other nodes ``is_client``. Raises ValidationError."""
    params = target.params
    is_running = set(params["systems"]) <= set(members.list_running_systems(target.state))
    if not target.firewall["name"] or not target.addresses:
        return []
    declared = openings.drop_unknown_hosts(params["firewall_openings"], target.sources)
    resolved = openings.resolve_openings(declared, target.sources)
    required = {opening["name"] for opening in params["system_openings"]} - set(params["optional_openings"])
    # The role's own rules keep a new member out until this run has changed them.
    closed = openings.list_closed(members.read_openings(target.state))
    required -= {opening["name"] for opening in closed if not set(sender_addresses) <= set(opening["sources"])}
    probes: list[Probe] = []
    if not target.is_opened:
        for opening in resolved:
            # A daemon that runs does not answer a datagram, just as a firewall that drops it.
            can_tell = opening["protocol"] != "udp" or not is_running
            if opening["name"] in required and can_tell and set(opening["sources"]) & set(sender_addresses):
                probes += _list_peer_probes(opening, target)
    if is_client and not is_running:
        probes += _list_client_probes(resolved if target.is_opened else [], target)
    return probes


def _list_peer_probes(opening: ResolvedOpening, target: Target) -> Iterator[Probe]:
    protocol = opening["protocol"]
    host = target.params["host"]
    name = target.firewall["name"]

    def build_probe(addresses: list[str], ports: list[int], traffic: str) -> Probe:
        return {
            "protocol": protocol.replace("vrrp", "udp"),
            "addresses": addresses,
            "ports": ports,
            "name": opening["name"],
            "error": f"{name} on {host} blocks {traffic} from this node, and the cluster needs it",
            "remedy": "Set node_manage_firewall to true, or open it yourself",
        }

    # VRRP itself cannot be the probe: it has no ports, so each node would take the other's probe for its answer.
    if protocol == "vrrp" and not (target.params["has_multicast"] and target.firewall["names_vrrp_group"]):
        for version in (4, 6):
            if version not in target.firewall["vrrp_versions"]:
                addresses = [
                    address for address in target.addresses if ipaddress.ip_address(address).version == version
                ]
                if addresses:
                    yield build_probe(addresses, [_DISCARD_PORT], f"VRRP (protocol 112) over IPv{version}")
    # A system uses only some ports of a range.
    if protocol in ("tcp", "udp"):
        for ports in opening["ports"]:
            numbers = range(int(ports.split("-")[0]), int(ports.split("-")[-1]) + 1)
            yield build_probe(target.addresses, list(numbers[:_LONGEST_RANGE]), f"{protocol}/{ports}")


def _list_client_probes(opened: Sequence[ResolvedOpening], target: Target) -> Iterator[Probe]:
    """A port that any rule names counts as open: the rule may be for the VIP, or for the clients' network only."""
    params = target.params
    ranges = target.firewall["tcp_ranges"]
    user_openings = [
        opening for opening in opened if opening["name"] not in {entry["name"] for entry in params["system_openings"]}
    ]

    def build_probe(port: int, problem: str) -> Probe:
        remedy = (
            "Say who may connect: add "
            f"{{name: clients, protocol: tcp, port: {port}, from: [0.0.0.0/0, '::/0']}} with your port and networks to "
            f"node_firewall_openings{'' if target.is_opened else ', and set node_manage_firewall to true'}. "
            "Or open the port yourself. If clients need no TCP port, set ha_client_ports to []"
        )
        return {
            "protocol": "tcp",
            "addresses": target.addresses,
            "ports": [port],
            "name": f"tcp/{port}",
            "error": f"{target.firewall['name']} on {params['host']} {problem}",
            "remedy": remedy,
        }

    # Without even a rule for SSH, the rules were not understood.
    if not ranges:
        return
    for port in params["client_ports"]:
        if not is_named(port, target.firewall) and not openings.list_covering(opened, port):
            yield build_probe(port, f"keeps clients out of port {port}")
    admin_ports = (*_ADMIN_PORTS, target.state["connection"].get("port"))
    if (
        params["has_unknown_client_port"]
        and not user_openings
        and all(low == high and low in admin_ports for low, high in ranges)
    ):
        yield build_probe(_WEB_PORT, "has no port open for the clients of the service")


def is_named(port: int, firewall: HostFirewall) -> bool:
    """Return whether a rule of the operator names a TCP port."""
    return any(low <= port <= high for low, high in firewall["tcp_ranges"])
