# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that take one network interface down, or isolate a node on all interfaces."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence

from .model import (
    FactQuery,
    FaultPlan,
    FaultRefusedError,
    FaultStep,
    Kind,
    build_content_check,
    build_run_step,
    build_write_step,
)
from .packets import build_removal_script, get_table_name, parse_peers
from .types import Arguments, Facts

# Routes of these protocols come back by themselves.
AUTOMATIC_PROTOCOLS = frozenset({"kernel", "ra", "redirect", "bird", "zebra", "ospf", "bgp", "isis", "babel", "rip"})
NOT_RESTORED = frozenset({"local", "broadcast", "multicast", "anycast"})
STATE_WORDS = frozenset({"linkdown", "dead", "pervasive", "offload", "trap"})

_ISOLATION_QUERIES: Mapping[str, FactQuery] = {
    "links": ("links",),
    "egress": ("egress",),
    "nft": ("program", "nft"),
    "connection": ("connection",),
}
_WITHOUT_NFT = (
    "Without nftables and Linux 5.16, the interfaces were taken down instead. They come back after max_seconds."
)


def _list_interface_queries(arguments: Arguments) -> Mapping[str, FactQuery]:
    return {"interface": ("interface", arguments["interface"]), "connection": ("connection",)}


def parse_restorable_routes(text: str) -> list[list[str]]:
    """Parse ``ip route show table all dev X``. Return the routes to restore, as words for ``ip route replace``."""
    routes = []
    for line in text.splitlines():
        words = line.split()
        if not words or words[0] in NOT_RESTORED or line[:1].isspace() or "nexthop" in words:
            continue
        proto = words[words.index("proto") + 1] if "proto" in words[:-1] else ""
        if proto in AUTOMATIC_PROTOCOLS:
            continue
        if "expires" in words[:-1]:
            index = words.index("expires")
            words = words[:index] + words[index + 2 :]
        routes.append([word for word in words if word not in STATE_WORDS])
    return routes


def plan_interface_down(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Set the link down. Healing sets it up, and restores the routes that the kernel has dropped.

    Addresses stay, also those of IPv6 (``keep_addr_on_down``). Healing must not add addresses: the cluster may have
    moved them in the meantime.
    """
    name = arguments["interface"]
    state = facts["interface"]
    if name == "lo":
        raise FaultRefusedError(
            "The interface lo must not be taken down: most services need it. Choose another interface."
        )
    if not state["exists"]:
        raise FaultRefusedError(f"There is no interface {name} on this node; there are: {', '.join(state['others'])}.")
    if not state["up"]:
        raise FaultRefusedError(f"{name} is down already: nothing would be broken.")
    sysctl_path = f"/proc/sys/net/ipv6/conf/{name}/keep_addr_on_down"
    start: list[FaultStep] = []
    heal: list[FaultStep] = [build_run_step(["ip", "link", "set", "dev", name, "up"])]
    for version, text in (("-4", state["routes"]), ("-6", state["routes6"])):
        # Errors are ignored: a route whose source address has moved cannot be restored, and should not be.
        heal += [
            build_run_step(["ip", version, "route", "replace", *words, "dev", name], ok=())
            for words in parse_restorable_routes(text)
        ]
    if state["keep"] not in ("", "1"):
        start.append(build_write_step(sysctl_path, "1"))
        heal.append(build_write_step(sysctl_path, state["keep"], may_be_gone=True))
    start.append(build_run_step(["ip", "link", "set", "dev", name, "down"]))
    server = facts["connection"].get("server", "")
    return FaultPlan(
        description=f"takes {name} down",
        start=tuple(start),
        heal=tuple(heal),
        check=(build_content_check(f"/sys/class/net/{name}/operstate", "down"),),
        delay_reason=f"Ansible is connected through {name}" if server and server in state["addresses"] else "",
    )


NIC_DOWN = Kind(
    "nic_down", ("interface",), plan_interface_down, _list_interface_queries, required_options=("interface",)
)


def plan_isolation(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Cut the node off from all peers and clients. For them, this looks like a power loss.

    Unlike ``cut``, this also drops ARP and neighbour discovery: the node may keep a VIP, and must not answer for it.
    Only Ansible's SSH port stays open, so that the controller can end the fault. If the node cannot drop frames,
    take its interfaces down.
    """
    if not facts["links"]:
        raise FaultRefusedError("This node has no interface with an address: nothing would be broken.")
    if not (facts["nft"] and facts["egress"]):
        return _plan_links_down(facts)
    table = get_table_name(arguments["id"])
    devices = ", ".join(f'"{name}"' for name in facts["links"])
    lines = [f"create table netdev {table}", f"table netdev {table} {{"]
    for hook, own_end in (("ingress", "d"), ("egress", "s")):
        lines += [f"  chain {hook}_all {{", f"    type filter hook {hook} devices = {{ {devices} }} priority -500"]
        peers = arguments.get("peers", ()) if hook == "ingress" else ()
        lines += [f"    {rule} drop" for rule in _list_peer_rules(peers, facts["connection"])]
        lines += [f"    {rule} accept" for rule in _list_ssh_rules(facts["connection"], own_end)]
        lines += ["    counter drop", "  }"]
    script = "\n".join([*lines, "}", ""])
    return FaultPlan(
        description="cuts the node off from all peers and clients",
        start=(build_run_step(["nft", "-f", "-"], stdin=script, seconds=20),),
        heal=(build_run_step(["nft", "-f", "-"], stdin=build_removal_script(table, ["netdev"]), seconds=20),),
        check=(build_run_step(["nft", "list", "table", "netdev", table], seconds=20),),
        diff_text=script,
    )


def _list_peer_rules(peers: Sequence[str], connection: Mapping[str, str]) -> list[str]:
    """Return nftables matches for the address resolution of peers.

    A peer that gets an ARP reply assumes that this node is alive. ARP probes have no sender address (RFC 5227).
    """
    if not (peers and connection):
        return []
    client = ipaddress.ip_address(connection["client"].partition("%")[0])
    addresses = [peer for peer in parse_peers(peers) if client not in ipaddress.ip_network(peer)]
    rules = [f"ip6 saddr {peer}" if ":" in peer else f"arp saddr ip {peer}" for peer in addresses]
    return ["arp saddr ip 0.0.0.0", *rules]


def _list_ssh_rules(connection: Mapping[str, str], own_end: str) -> list[str]:
    """Return nftables matches for the frames that Ansible's SSH connection needs.

    ``own_end`` is ``d`` if this node is the destination of a frame, and ``s`` if it is the source.
    """
    if not connection:
        return []
    server = ipaddress.ip_address(connection["server"].partition("%")[0])
    port = connection["port"]
    if server.version == 4:
        return [f"ip {own_end}addr {server} tcp {own_end}port {port}", f"arp {own_end}addr ip {server}"]
    # The target address of an advertisement begins at bit 64 (RFC 4861, 4.4).
    own_target = f" @th,64,128 {int(server):#x}" if own_end == "s" else ""
    return [
        f"ip6 {own_end}addr {server} tcp {own_end}port {port}",
        "icmpv6 type nd-neighbor-solicit",
        f"icmpv6 type nd-neighbor-advert{own_target}",
    ]


def _plan_links_down(facts: Facts) -> FaultPlan:
    plans = [
        plan_interface_down({"interface": name}, {"interface": link, "connection": facts["connection"]})
        for name, link in facts["links"].items()
    ]
    return FaultPlan(
        description=f"takes {', '.join(facts['links'])} down",
        start=tuple(step for plan in plans for step in plan.start),
        heal=tuple(step for plan in plans for step in plan.heal),
        check=tuple(step for plan in plans for step in plan.check),
        notes=(_WITHOUT_NFT,),
        delay_reason=next((plan.delay_reason for plan in plans if plan.delay_reason), ""),
    )


ISOLATE = Kind("isolate", ("peers",), plan_isolation, lambda _arguments: _ISOLATION_QUERIES)
