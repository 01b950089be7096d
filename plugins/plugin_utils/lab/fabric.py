# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's network: one namespace with a bridge per network and one end of every cable (a veth pair).

The namespace has no link to the host. So nodes cannot reach the outside, names and routes
cannot collide with the host's, and the host's firewall sees no frame. For packages and the power service, the lab's
agent listens on the addresses of the bridges.
"""

from __future__ import annotations

import ipaddress
import json
import time
from collections.abc import Iterable

from . import netns
from .addresses import Network
from .errors import LabError
from .run import run
from .topology import NodePlan, Plan

# Bridged frames must not visit a layer-3 firewall.
SYSCTLS = {
    "net.bridge.bridge-nf-call-iptables": "0",
    "net.bridge.bridge-nf-call-ip6tables": "0",
    "net.bridge.bridge-nf-call-arptables": "0",
}
# Only a twin routes between its networks.
FORWARDING = ("net.ipv4.ip_forward", "net.ipv6.conf.all.forwarding")


def list_host_networks() -> list[Network]:
    """Return every network the host has an address in or a route to, default routes left out."""
    networks: list[Network] = []
    for family in ("-4", "-6"):
        for table in ("addr", "route"):
            command = ["ip", "-j", family, table, "show"] + (["table", "all"] if table == "route" else [])
            for entry in json.loads(run(command, check=False).stdout or "[]"):
                prefixes = (
                    [entry.get("dst", "")]
                    if table == "route"
                    else [
                        f"{info['local']}/{info['prefixlen']}" for info in entry.get("addr_info", []) if "local" in info
                    ]
                )
                for text in prefixes:
                    try:
                        network = ipaddress.ip_network(text, strict=False)
                    except ValueError:
                        continue
                    # Multicast and whole-family routes say nothing about what is in use.
                    if network.prefixlen > 0 and not network.is_multicast and not network.is_loopback:
                        networks.append(network)
    return networks


class Fabric:
    """Bridges and cables of one lab."""

    def __init__(self, namespace: str) -> None:
        self.namespace = namespace

    def exists(self) -> bool:
        """Return whether the namespace is there."""
        return netns.exists(self.namespace)

    def run_ip(self, *lines: str, check: bool = True) -> None:
        """Run `ip` commands in the namespace, in one process."""
        force = [] if check else ["-force"]
        run(["ip", "-netns", self.namespace, *force, "-batch", "-"], stdin="\n".join(lines) + "\n", check=check)

    def read_links(self) -> dict[str, bool]:
        """Return the interfaces of the namespace as name -> whether it is up (administratively)."""
        result = run(["ip", "-netns", self.namespace, "-j", "link", "show"], check=False)
        return {entry["ifname"]: "UP" in entry["flags"] for entry in json.loads(result.stdout or "[]")}

    def ensure(self, plan: Plan) -> None:
        """Make the namespace and its bridges; what is there already stays as it is."""
        if not self.exists():
            netns.get_path(self.namespace).unlink(missing_ok=True)
            run(["ip", "netns", "add", self.namespace])
            run(["ip", "-netns", self.namespace, "link", "set", "lo", "up"])
        try:
            self._ensure_bridges(plan)
        except BaseException:
            # The next run would take an incomplete namespace for a complete one.
            self.remove()
            raise

    def _ensure_bridges(self, plan: Plan) -> None:
        bridges = self.read_links()
        for network in plan.networks:
            if network.name in bridges:
                continue
            self.run_ip(
                # No spanning tree: a port forwards as soon as it has a carrier. No snooping: multicast reaches all.
                # An address of its own: otherwise it is that of some port, and changes when that machine loses power.
                f"link add {network.name} address {network.router_mac} type bridge stp_state 0 mcast_snooping 0",
                f"addr add {network.router}/{ipaddress.ip_network(network.ipv4).prefixlen} dev {network.name}",
                f"addr add {network.router6}/{ipaddress.ip_network(network.ipv6).prefixlen} dev {network.name} nodad",
                f"link set {network.name} up",
            )
        available_sysctls = run(
            ["ip", "netns", "exec", self.namespace, "sysctl", "-a", "-N"], check=False
        ).stdout.split()
        settings = {**SYSCTLS, **dict.fromkeys(FORWARDING, str(int(plan.is_twin)))}
        wanted = [f"{name}={value}" for name, value in settings.items() if name in available_sysctls]
        run(["ip", "netns", "exec", self.namespace, "sysctl", "-q", "-w", *wanted])

    def plug(self, plan: Plan, node: NodePlan, pid: int, unplugged: Iterable[str] = ()) -> None:
        """Give the container whose init is `pid` its network cards, with their addresses.

        A card whose cable is in `unplugged` is there but has no carrier.
        """
        unplugged_networks = set(unplugged)
        self.remove_ports(cable.port for cable in node.cables)
        fabric_commands: list[str] = []
        node_commands = ["link set lo up"]
        for cable in node.cables:
            network = plan.network(cable.network)
            fabric_commands += [
                f"link add {cable.port} type veth peer name {cable.interface} address {cable.mac} netns {pid}",
                f"link set {cable.port} master {cable.network}",
                f"link set {cable.port} {'down' if cable.network in unplugged_networks else 'up'}",
            ]
            node_commands += [
                f"addr add {cable.ipv4}/{ipaddress.ip_network(network.ipv4).prefixlen} brd + dev {cable.interface}",
                f"addr add {cable.ipv6}/{ipaddress.ip_network(network.ipv6).prefixlen} dev {cable.interface} nodad",
                f"link set {cable.interface} up",
            ]
        if plan.is_twin:
            first = plan.network(node.cables[0].network)
            node_commands += [f"route add default via {router}" for router in (first.router, first.router6)]
        self.run_ip(*fabric_commands)
        run(["nsenter", "-t", str(pid), "-n", "ip", "-batch", "-"], stdin="\n".join(node_commands) + "\n")

    def remove_ports(self, ports: Iterable[str]) -> None:
        """Remove cables; the node's end disappears with the fabric's."""
        wanted = set(ports)
        existing_ports = [port for port in self.read_links() if port in wanted]
        if existing_ports:
            # A killed node's namespace is taken down by the kernel in the background and may be faster.
            self.run_ip(*(f"link del {port}" for port in existing_ports), check=False)
        deadline = time.monotonic() + 10
        while wanted & set(self.read_links()):
            if time.monotonic() > deadline:
                raise LabError(f"cannot delete the ports {', '.join(sorted(wanted))}; run: lab down, then lab up")
            time.sleep(0.02)

    def remove(self) -> None:
        """Remove the namespace with all that is in it."""
        remove_namespace(self.namespace)


def remove_namespace(name: str) -> None:
    """Remove a named namespace, also when only its file is left."""
    if netns.exists(name):
        run(["ip", "netns", "del", name])
    else:
        netns.get_path(name).unlink(missing_ok=True)


def list_namespaces(prefix: str) -> list[str]:
    """Return the named namespaces whose name starts with `prefix`."""
    try:
        return sorted(path.name for path in netns.RUN_NETNS.iterdir() if path.name.startswith(prefix))
    except FileNotFoundError:
        return []
