# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that drop packets: cut, icmp_drop and loss. Each fault has its own nftables tables.

Incoming packets are dropped in ``prerouting``, before connection tracking. Outgoing packets are dropped at the
device (netdev ``egress``, Linux 5.16), so the sender gets no error, as with a real loss. On older kernels the sender
gets EPERM, and the plan has a note about that. ARP is not dropped. Neighbour discovery is dropped only if it matches
the peers.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .model import FactQuery, FaultPlan, FaultRefusedError, Kind, build_run_step
from .types import Arguments, Facts

HOOK_PRIORITY = -310  # before raw (-300), where connection tracking begins
QUERIES: Mapping[str, FactQuery] = {
    "devices": ("devices",),
    "egress": ("egress",),
    "nft": ("program", "nft"),
    "connection": ("connection",),
}
PROTOCOLS: Mapping[str, int] = {"tcp": 6, "udp": 17, "icmp": 1, "ipv6-icmp": 58, "vrrp": 112, "sctp": 132, "esp": 50}
PROTOCOLS_WITH_PORTS = ("tcp", "udp", "sctp")
EGRESS_NOTE = (
    "This kernel cannot drop at the device, so outgoing packets are dropped where programs on the node notice (EPERM)."
)

DIRECTION_LABELS = {"both": "both ways", "in": "what comes in", "out": "what goes out"}
OPTIONS = ("peers", "direction", "interfaces", "protocol", "ports")


@dataclass(frozen=True)
class Match:
    """Selects packets. An empty field matches all. For IPv6, ``icmp`` matches only echo."""

    peers: tuple[str, ...] = ()
    interfaces: tuple[str, ...] = ()
    protocol: str = ""
    ports: tuple[int, ...] = ()
    percent: int = 100


def get_table_name(fault_id: str) -> str:
    """Return the name of the nftables tables of a fault."""
    return f"steadfast_fault_{fault_id}"


def parse_peers(peers: Sequence[Any]) -> tuple[str, ...]:
    """Return addresses and networks in their normal form. Raises ValidationError, which names the invalid ones."""
    valid = []
    invalid = []
    for peer in peers:
        try:
            network = ipaddress.ip_network(str(peer), strict=False)
        except ValueError:
            invalid.append(repr(peer))
            continue
        valid.append(str(network.network_address) if network.num_addresses == 1 else str(network))
    if invalid:
        raise FaultRefusedError(f"peers must be IP addresses or networks. Invalid: {', '.join(invalid)}.")
    return tuple(dict.fromkeys(valid))


def _format_quoted_set(names: Sequence[str]) -> str:
    return "{ " + ", ".join(f'"{name}"' for name in names) + " }"


def _format_set(values: Sequence[Any]) -> str:
    return "{ " + ", ".join(str(value) for value in values) + " }"


def _build_drop_rules(match: Match, side: str) -> list[str]:
    """Return the nftables rules for one direction. ``side`` is saddr for incoming packets, daddr for outgoing."""
    ipv4_peers = [peer for peer in match.peers if ":" not in peer]
    ipv6_peers = [peer for peer in match.peers if ":" in peer]
    hosts = [f"ip {side} {_format_set(ipv4_peers)} "] if ipv4_peers else []
    hosts += [f"ip6 {side} {_format_set(ipv6_peers)} "] if ipv6_peers else []
    protocols = [""]
    if match.protocol == "icmp":
        # Neighbour discovery is ICMPv6 as well: dropping it would take more than pings.
        protocols = ["meta l4proto icmp ", "icmpv6 type { echo-request, echo-reply } "]
    elif match.protocol:
        protocols = [f"meta l4proto {PROTOCOLS.get(match.protocol, match.protocol)} "]
    port_matches = [""]
    if match.ports:
        ports = _format_set(match.ports)
        # A packet with the port at both ends must match only one rule, or it would be dropped too often.
        port_matches = [f"th dport {ports} ", f"th dport != {ports} th sport {ports} "]
    # nft refuses a comparison that is always true.
    chance = f"numgen random mod 100 < {match.percent} " if match.percent < 100 else ""
    return [
        f"{host}{protocol}{port_match}{chance}counter drop"
        for host in (hosts or [""])
        for protocol in protocols
        for port_match in port_matches
        # Leave out rules that mix IPv4 and IPv6.
        if not (host.startswith("ip ") and protocol.startswith("icmpv6"))
        and not (host.startswith("ip6") and protocol == "meta l4proto icmp ")
    ]


def _build_chain(name: str, hook: str, condition: str, rules: Sequence[str]) -> list[str]:
    body = [f"    {condition}{rule}" for rule in rules]
    return [f"  chain {name} {{", f"    type filter hook {hook}; policy accept;", *body, "  }"]


def build_ruleset(table: str, match: Match, direction: str, devices: Sequence[str], egress: bool) -> str:
    """Return an nft script that creates the tables in one transaction. It fails if one of them exists.

    To delete old tables first would take three times as long, and make the time of the fault less certain.
    """
    interfaces = list(match.interfaces) or [name for name in devices if name != "lo"]
    inet: list[str] = []
    netdev: list[str] = []
    if direction in ("both", "in"):
        condition = f"iifname {_format_quoted_set(match.interfaces)} " if match.interfaces else 'iifname != "lo" '
        inet += _build_chain(
            "incoming", f"prerouting priority {HOOK_PRIORITY}", condition, _build_drop_rules(match, "saddr")
        )
    if direction in ("both", "out") and egress:
        device_set = "{ " + ", ".join(interfaces) + " }"
        netdev += _build_chain(
            "outgoing", f"egress devices = {device_set} priority 0", "", _build_drop_rules(match, "daddr")
        )
    elif direction in ("both", "out"):
        condition = f"oifname {_format_quoted_set(match.interfaces)} " if match.interfaces else 'oifname != "lo" '
        inet += _build_chain(
            "outgoing", f"postrouting priority {HOOK_PRIORITY}", condition, _build_drop_rules(match, "daddr")
        )
    lines = []
    for family, chains in (("inet", inet), ("netdev", netdev)):
        if chains:
            lines += [f"create table {family} {table}", f"table {family} {table} {{", *chains, "}"]
    return "\n".join(lines) + "\n"


def build_removal_script(table: str, families: Sequence[str]) -> str:
    """Return an nft script that deletes the tables. It also succeeds if they do not exist."""
    return "".join(f"add table {family} {table}\ndelete table {family} {table}\n" for family in families)


def plan_packet_drop(fault_id: str, description: str, match: Match, direction: str, facts: Facts) -> FaultPlan:
    """Return a plan that drops the matching packets. Raises ValidationError if nft or an interface is missing."""
    if not facts["nft"]:
        raise FaultRefusedError("There is no nft on this node: install the package nftables.")
    absent = sorted(set(match.interfaces) - set(facts["devices"]))
    if absent:
        raise FaultRefusedError(
            f"No interface {', '.join(absent)} on this node; there are: {', '.join(facts['devices'])}."
        )
    table = get_table_name(fault_id)
    egress = bool(facts["egress"])
    script = build_ruleset(table, match, direction, facts["devices"], egress)
    families = [family for family in ("inet", "netdev") if f"create table {family} {table}\n" in script]
    client = facts["connection"].get("client", "")
    cuts_ssh = bool(client) and match.percent == 100 and not match.protocol and _is_among_peers(match.peers, client)
    return FaultPlan(
        description=description,
        start=(build_run_step(["nft", "-f", "-"], stdin=script, seconds=20),),
        heal=(build_run_step(["nft", "-f", "-"], stdin=build_removal_script(table, families), seconds=20),),
        check=tuple(build_run_step(["nft", "list", "table", family, table], seconds=20) for family in families),
        notes=() if egress or direction == "in" else (EGRESS_NOTE,),
        diff_text=script,
        delay_reason=f"Ansible is connected from {client}, which is cut off" if cuts_ssh else "",
    )


def _is_among_peers(peers: Sequence[str], address: str) -> bool:
    """Return whether an address is in one of the networks ``peers``. An empty list matches all addresses."""
    if not peers:
        return True
    try:
        host = ipaddress.ip_address(address)
    except ValueError:
        return False
    return any(host in ipaddress.ip_network(peer) for peer in peers)


def _list_queries(arguments: Arguments) -> Mapping[str, FactQuery]:
    return QUERIES


def build_match(arguments: Arguments, percent: int = 100) -> Match:
    """Return which packets the arguments select. Raises ValidationError for an invalid protocol or port."""
    protocol = str(arguments.get("protocol") or "").lower()
    ports: Sequence[int] = arguments.get("ports") or ()
    if protocol and protocol not in PROTOCOLS and not (protocol.isdigit() and int(protocol) < 256):
        raise FaultRefusedError(f"protocol {protocol!r} is neither a number nor one of {', '.join(sorted(PROTOCOLS))}.")
    if ports and protocol not in PROTOCOLS_WITH_PORTS:
        raise FaultRefusedError(f"The option ports needs one of the protocols {', '.join(PROTOCOLS_WITH_PORTS)}.")
    if any(not 0 < port < 65536 for port in ports):
        raise FaultRefusedError("ports must be between 1 and 65535.")
    return Match(
        peers=parse_peers(arguments.get("peers") or ()),
        interfaces=tuple(arguments.get("interfaces") or ()),
        protocol=protocol,
        ports=tuple(ports),
        percent=percent,
    )


def describe_match(match: Match) -> str:
    """Return the protocol, ports and interfaces of a match as text with a leading space, or ''."""
    description = f" by {match.protocol}" if match.protocol else ""
    description += f" port {', '.join(map(str, match.ports))}" if match.ports else ""
    return description + (f" on {', '.join(match.interfaces)}" if match.interfaces else "")


def plan_cut(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Drop everything from and to the peers, or one direction of it."""
    match = build_match(arguments)
    direction = arguments.get("direction") or "both"
    if not match.peers:
        raise FaultRefusedError(
            "A cut needs peers. Set the option peers to the addresses that the node must not reach."
        )
    description = f"cuts {DIRECTION_LABELS[direction]}, {', '.join(match.peers)}{describe_match(match)}"
    return plan_packet_drop(arguments["id"], description, match, direction, facts)


CUT = Kind("cut", OPTIONS, plan_cut, _list_queries, required_options=("peers",))


def plan_icmp_drop(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Drop ICMP from and to the peers, or all hosts. Of ICMPv6, drop only echo.

    This is the classic test of a heartbeat pair: the holder loses its ping node, and the address moves.
    """
    peers = parse_peers(arguments.get("peers") or ())
    direction = arguments.get("direction") or "both"
    match = Match(peers=peers, interfaces=tuple(arguments.get("interfaces") or ()), protocol="icmp")
    peer_list = f", {', '.join(peers)}" if peers else ""
    return plan_packet_drop(
        arguments["id"], f"drops ICMP, {DIRECTION_LABELS[direction]}{peer_list}", match, direction, facts
    )


ICMP_DROP = Kind("icmp_drop", ("peers", "direction", "interfaces"), plan_icmp_drop, _list_queries)


def plan_packet_loss(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Drop ``percent`` of the packets at random. With the direction both, a round trip runs that risk twice."""
    percent = int(arguments["percent"])
    if not 1 <= percent <= 100:
        raise FaultRefusedError(f"percent must be between 1 and 100, not {percent}.")
    match = build_match(arguments, percent)
    direction = arguments.get("direction") or "both"
    peer_list = f", {', '.join(match.peers)}" if match.peers else ""
    description = f"loses {percent} % of packets, {DIRECTION_LABELS[direction]}{peer_list}{describe_match(match)}"
    return plan_packet_drop(arguments["id"], description, match, direction, facts)


LOSS = Kind("loss", (*OPTIONS, "percent"), plan_packet_loss, _list_queries, required_options=("percent",))
