# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells whether the firewall of a host lets a stranger in: a new connection from an address that no rule names.

It follows such a packet through the input chains. At a condition that it does not understand, it goes both ways.
If these end differently, the answer is "unknown". Sources: nft(8), iptables-extensions(8).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from fnmatch import fnmatchcase
from typing import Literal, NamedTuple, Optional, TypedDict

from .process import Run

Verdict = Literal["open", "closed", "unknown"]
_VERSIONS = {"ip": [4], "ip6": [6], "inet": [4, 6]}
_ACTION = re.compile(r"\b(accept|drop|reject|return|queue|jump|goto)\b ?(\S*)")
_CONDITION = re.compile(
    r"\b(ip6? saddr|(?:tcp|udp|sctp|th) dport|meta l4proto|ip protocol|ip6 nexthdr|meta nfproto|ct state|ct status"
    r"|iifname|iif|fib daddr type) (!= )?(\{[^}]*\}|\S+)"
)
_VALUE = re.compile(r'[^\s{},"]+')
_NO_CONDITION = re.compile(
    r"\bcounter( packets \d+ bytes \d+)?|\blog\b.*|-m (tcp|udp|multiport|conntrack|state|addrtype)"
)
#: Errors, the reverse path test, answers of DHCP and discovery of services. A firewall has rules for them by default.
_OTHER_TRAFFIC = re.compile(r"\b(icmp|icmpv6|igmp) type|oif missing|--rt-type|--icmp")
#: A stranger does not come by loopback, or from a container or a guest of this host.
_INNER_INTERFACE = re.compile(r"lo|(docker|podman|virbr|lxcbr|lxdbr)\d+|br-[0-9a-f]{12}")
_PROTOCOL_NUMBERS = {"tcp": "6", "udp": "17", "vrrp": "112", "sctp": "132"}
#: an option of iptables -> the words of nftables
_OPTIONS = {
    "-p": "meta l4proto",
    "-i": "iifname",
    "--dport": "th dport",
    "--dports": "th dport",
    "--state": "ct state",
    "--ctstate": "ct state",
    "--dst-type": "fib daddr type",
}


class Table(TypedDict):
    """A table that filters incoming packets."""

    name: str
    #: of IP
    versions: list[int]
    #: each input chain -> accept or drop
    policies: dict[str, str]
    #: chain -> its rules, in the words of nftables
    chains: dict[str, list[str]]


class _Packet(NamedTuple):
    version: int
    protocol: str
    port: int
    interface: str


def read_tables(run: Run) -> list[Table]:
    """Return the rules that are in force."""
    tables = parse_nftables(run(["nft", "--terse", "list", "ruleset"])[1])
    for family, program in (("ip", "iptables-save"), ("ip6", "ip6tables-save")):
        # With the option -t, the legacy program would load a kernel module.
        for table in parse_iptables(run([program])[1], family):
            # nft shows the same rules, but not all of their conditions.
            tables = [
                other for other in tables if other["name"] != table["name"] or set(other["policies"]) != {"INPUT"}
            ]
            tables.append(table)
    return tables


def parse_nftables(ruleset: str) -> list[Table]:
    """Return the tables of ``nft list ruleset`` that have an input chain."""
    text = re.sub(r' ?(comment|prefix) "[^"]*"', "", re.sub(r",\s*\n\s*", ", ", ruleset))
    tables = []
    for family, name, body in re.findall(r"(?ms)^table (ip|ip6|inet) (\S+) \{(.*?)^\}", text):
        table = Table(name=f"{family} {name}", versions=_VERSIONS[family], policies={}, chains={})
        for chain, rules in re.findall(r"(?ms)^\tchain (\S+) \{(.*?)^\t\}", body):
            table["chains"][chain] = [rule.strip() for rule in rules.splitlines() if rule and " hook " not in rule]
            if "type filter hook input " in rules:
                table["policies"][chain] = "drop" if "policy drop" in rules else "accept"
        if table["policies"] and "flags dormant" not in body:
            tables.append(table)
    return tables


def parse_iptables(output: str, family: str) -> list[Table]:
    """Return the table ``filter`` of ``iptables-save``, if it is there. ``family`` is ip or ip6."""
    text = output.partition("*filter\n")[2].partition("\nCOMMIT")[0]
    chains: dict[str, list[str]] = {name: [] for name in re.findall(r"(?m)^:(\S+)", text)}
    if "INPUT" not in chains:
        return []
    for chain, line in re.findall(r"(?m)^-A (\S+)(.*)", re.sub(r'-m comment --comment ("[^"]*"|\S+)', "", text)):
        match = re.match(r"(.*?) -([jg]) (\S+)", line)
        if not match:
            continue
        conditions, kind, target = match.groups()
        for option, words in {**_OPTIONS, "-s": f"{family} saddr"}.items():
            conditions = conditions.replace(f" ! {option} ", f" {words} != ").replace(f" {option} ", f" {words} ")
        action = f"{'jump' if kind == 'j' else 'goto'} {target}" if target in chains else target.lower()
        chains[chain].append(f"{conditions.lower()} {action.replace('nfqueue', 'queue')}")
    policies = {"INPUT": "drop" if ":INPUT DROP" in text else "accept"}
    return [Table(name=f"{family} filter", versions=_VERSIONS[family], policies=policies, chains=chains)]


def judge_stranger(tables: Sequence[Table], port: str, version: int) -> Verdict:
    """Judge ``tcp/7000``, ``udp/694`` or ``vrrp`` for one version of IP. The interface of a stranger is not known."""
    protocol, _slash, number = port.partition("/")
    packets = [_Packet(version, protocol, int(number or 0), interface) for interface in _list_interfaces(tables)]
    verdicts = {_judge_packet(tables, packet) for packet in packets}
    return verdicts.pop() if len(verdicts) == 1 else "unknown"


def _list_interfaces(tables: Sequence[Table]) -> set[str]:
    """Return the interfaces that the rules name, and '' for all others."""
    lines = [line for table in tables for chain in table["chains"].values() for line in chain if "iif" in line]
    conditions = [condition for line in lines for rule in _expand_map(line) for condition in _CONDITION.findall(rule)]
    names = {name for key, _negation, text in conditions if key.startswith("iif") for name in _VALUE.findall(text)}
    return {"", *(name for name in names if not _INNER_INTERFACE.fullmatch(name))}


def _judge_packet(tables: Sequence[Table], packet: _Packet) -> Verdict:
    """Every input chain has to accept a packet."""
    results = [
        {policy if end == "return" else end for end in _follow_chain(table, chain, packet)}
        for table in tables
        if packet.version in table["versions"]
        for chain, policy in table["policies"].items()
    ]
    if {"drop"} in results:
        return "closed"
    return "open" if all(ends == {"accept"} for ends in results) else "unknown"


def choose_worst(verdicts: Iterable[Verdict]) -> Verdict:
    """Return the verdict on a port that can be reached in several ways."""
    return max(verdicts, key=("closed", "unknown", "open").index, default="closed")


def is_in_ranges(port: int, ranges: Iterable[str]) -> bool:
    """Return whether texts such as ``80``, ``5404-5412`` or ``5404:5412`` have a port."""
    bounds = [re.split("[-:]", text) for text in ranges]
    return any(int(numbers[0]) <= port <= int(numbers[-1]) for numbers in bounds)


def _follow_chain(table: Table, chain: str, packet: _Packet) -> set[str]:
    """Return how the way of a packet can end: accept, drop, return. The kernel allows no loop of chains."""
    ends: set[str] = set()
    for rule in (rule for line in table["chains"].get(chain, ["queue"]) for rule in _expand_map(line)):
        action = _ACTION.search(rule)
        if not action:
            continue
        is_matching = _match_rule(rule[: action.start()], packet)
        if is_matching is False:
            continue
        if action[1] in ("jump", "goto"):
            results = _follow_chain(table, action[2], packet)
        else:
            results = {"reject": {"drop"}, "queue": {"accept", "drop"}}.get(action[1], {action[1]})
        comes_back = action[1] == "jump" and "return" in results
        ends |= results - {"return"} if comes_back else results
        if is_matching and not comes_back:
            return ends
    return {*ends, "return"}


def _expand_map(rule: str) -> list[str]:
    """Return one rule for each entry of a verdict map. A named map may do anything, as a queue does."""
    key, separator, entries = rule.partition(" vmap ")
    if not separator:
        return [rule]
    if not entries.startswith("{"):
        return ["queue"]
    return [f"{key} {entry.replace(' : ', ' ')}" for entry in entries.strip("{ }").split(", ")]


def _match_rule(conditions: str, packet: _Packet) -> Optional[bool]:
    """Return whether a packet meets all conditions; None if that is not known."""
    if _OTHER_TRAFFIC.search(conditions):
        return False
    if " . " in conditions:
        return None
    results = []
    for key, negation, text in _CONDITION.findall(conditions):
        if key.split()[0] in {"ip6" if packet.version == 4 else "ip", *_PROTOCOL_NUMBERS} - {packet.protocol}:
            return False
        result = _match_values(key.split()[-1], _VALUE.findall(text), packet)
        results.append(None if result is None else result != bool(negation))
    if False in results:
        return False
    return None if None in results or _NO_CONDITION.sub("", _CONDITION.sub("", conditions)).strip() else True


def _match_values(field: str, values: Sequence[str], packet: _Packet) -> Optional[bool]:
    if field == "saddr":
        return any(value.endswith("/0") for value in values)
    if field == "dport":
        are_numbers = all(re.fullmatch(r"\d+([-:]\d+)?", value) for value in values)
        return is_in_ranges(packet.port, values) if are_numbers else None
    if field in ("iif", "iifname"):
        return any(fnmatchcase(packet.interface, value.replace("+", "*")) for value in values)
    words = {packet.protocol, _PROTOCOL_NUMBERS[packet.protocol], f"ipv{packet.version}", "new", "local"}
    return not words.isdisjoint(values)
