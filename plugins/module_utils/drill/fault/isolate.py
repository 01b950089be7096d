# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cuts a node off from everything, without a warning. For its peers and its clients it is like a power loss.

Unlike ``cut``, this also drops ARP and neighbour discovery: a node that is cut off may keep a VIP, and must not answer
for it. Only Ansible's SSH port stays open, so that the controller can end the fault.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence

from . import nic
from .model import Kind, Plan, Question, Refusal, run
from .packets import checked_peers, removal, table_of
from .types import Arguments, Facts

_ASKS: Mapping[str, Question] = {
    "links": ("links",),
    "egress": ("egress",),
    "nft": ("program", "nft"),
    "connection": ("connection",),
}
_WITHOUT_NFT = (
    "Without nftables and Linux 5.16, the interfaces were taken down instead. They come back after max_seconds."
)


def plan_isolation(arguments: Arguments, facts: Facts) -> Plan:
    """Drop all frames. If the node cannot do that, take its interfaces down."""
    if not facts["links"]:
        raise Refusal("This node has no interface with an address: nothing would be broken.")
    if not (facts["nft"] and facts["egress"]):
        return _plan_links_down(facts)
    table, devices = table_of(arguments["id"]), ", ".join(f'"{name}"' for name in facts["links"])
    lines = [f"create table netdev {table}", f"table netdev {table} {{"]
    for hook, own_end in (("ingress", "d"), ("egress", "s")):
        lines += [f"  chain {hook}_all {{", f"    type filter hook {hook} devices = {{ {devices} }} priority -500"]
        peers = arguments.get("peers", ()) if hook == "ingress" else ()
        lines += [f"    {rule} drop" for rule in _list_peer_rules(peers, facts["connection"])]
        lines += [f"    {rule} accept" for rule in _list_ssh_rules(facts["connection"], own_end)]
        lines += ["    counter drop", "  }"]
    script = "\n".join([*lines, "}", ""])
    return Plan(
        words="cuts the node off from all peers and clients",
        start=(run(["nft", "-f", "-"], stdin=script, seconds=20),),
        heal=(run(["nft", "-f", "-"], stdin=removal(table, ["netdev"]), seconds=20),),
        check=(run(["nft", "list", "table", "netdev", table], seconds=20),),
        shown=script,
    )


def _list_peer_rules(peers: Sequence[str], connection: Mapping[str, str]) -> list[str]:
    """A peer that gets an answer to ARP takes this machine for alive. Its probes have no sender (RFC 5227)."""
    if not (peers and connection):
        return []
    client = ipaddress.ip_address(connection["client"].partition("%")[0])
    addresses = [peer for peer in checked_peers(peers) if client not in ipaddress.ip_network(peer)]
    rules = [f"ip6 saddr {peer}" if ":" in peer else f"arp saddr ip {peer}" for peer in addresses]
    return ["arp saddr ip 0.0.0.0", *rules]


def _list_ssh_rules(connection: Mapping[str, str], own_end: str) -> list[str]:
    """``own_end``: ``d`` if this node is the destination of a frame, ``s`` if it is the source."""
    if not connection:
        return []
    server, port = ipaddress.ip_address(connection["server"].partition("%")[0]), connection["port"]
    if server.version == 4:
        return [f"ip {own_end}addr {server} tcp {own_end}port {port}", f"arp {own_end}addr ip {server}"]
    # The target address of an advertisement begins at bit 64 (RFC 4861, 4.4).
    own_target = f" @th,64,128 {int(server):#x}" if own_end == "s" else ""
    return [
        f"ip6 {own_end}addr {server} tcp {own_end}port {port}",
        "icmpv6 type nd-neighbor-solicit",
        f"icmpv6 type nd-neighbor-advert{own_target}",
    ]


def _plan_links_down(facts: Facts) -> Plan:
    plans = [
        nic.plan({"interface": name}, {"interface": link, "connection": facts["connection"]})
        for name, link in facts["links"].items()
    ]
    return Plan(
        words=f"takes {', '.join(facts['links'])} down",
        start=tuple(step for plan in plans for step in plan.start),
        heal=tuple(step for plan in plans for step in plan.heal),
        check=tuple(step for plan in plans for step in plan.check),
        notes=(_WITHOUT_NFT,),
        needs_delay=next((plan.needs_delay for plan in plans if plan.needs_delay), ""),
    )


ISOLATE = Kind("isolate", ("peers",), plan_isolation, lambda _arguments: _ASKS)
