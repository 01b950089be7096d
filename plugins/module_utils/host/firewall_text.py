# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells from the text of firewall rules whether a port is closed. In doubt, the answer is "unknown"."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Literal

Verdict = Literal["open", "closed", "unknown"]
_ACCEPTS = re.compile(r"(?i)\baccept\b")
_DROPS = re.compile(r"(?i)\b(drop|reject)\b")
_PORTS = re.compile(r"dports? (\{[^}]*\}|\S+)")
#: what cannot be a new connection of another member
_OTHER_TRAFFIC = re.compile(
    r'(?i)(?<!with )icmp|igmp|(iif(name)?|-i) "?lo\b|state (?!.*new)|ct status|\bfib\b|sport|::/'
)
#: what a rule has beside its conditions
_NO_CONDITION = re.compile(r"(?i)-A INPUT|-j|counter( packets \d+ bytes \d+)?|\bdrop\b|\breject\b.*|\s")
#: conditions and targets that the text alone does not explain
_UNCLEAR = re.compile(r"[!@$]|\blimit\b|\brecent\b|\bvmap\b")


def judge_port(rules: str, port: str) -> Verdict:
    """Judge ``tcp/7000``, ``udp/694`` or ``vrrp`` by rules in the syntax of nftables or of iptables-save."""
    lines = [line for line in _list_input_lines(rules) if not _OTHER_TRAFFIC.search(line)]
    about_port = [line for line in lines if _is_about(line, port)]
    if any(_UNCLEAR.search(line) for line in about_port):
        return "unknown"
    if any(map(_ACCEPTS.search, about_port)):
        return "unknown" if any(map(_DROPS.search, about_port)) else "open"
    if not any(map(_DROPS.search, about_port)) and not any(map(_drops_everything, lines)):
        return "open"
    # A rule for a source or an interface may let the members in, and a drop for a source may mean others.
    may_accept = any(_may_accept_all(line) for line in lines) or "include " in rules
    return "unknown" if may_accept or any(re.search(r"saddr|-s |iif|-i ", line) for line in about_port) else "closed"


def _list_input_lines(rules: str) -> Iterator[str]:
    """Yield the lines without comments, and without the chains for packets that leave or pass."""
    is_input = True
    for line in re.sub(r'(?m)#.*$|comment "[^"]*"', "", re.sub(r",\s*\n", ", ", rules)).splitlines():
        if chain := re.search(r"(?:chain |hook |^-A |^:)(\S+)", line.strip()):
            is_input = not re.search(r"(?i)out|forward|fwd|post|docker", chain[1])
        if is_input:
            yield line.strip()


def _is_about(line: str, port: str) -> bool:
    protocol, _slash, number = port.partition("/")
    if not number:
        return bool(re.search(r"(protocol|l4proto|nexthdr|-p) (\{[^}]*)?\b(vrrp|112)\b", line))
    ports = _PORTS.search(line)
    if not ports or not re.search(rf"\b({protocol}|th)\b", line):
        return False
    ranges = re.findall(r"(\d+)(?:[-:](\d+))?", ports[1])
    return ports[1][0] in "!@$" or any(int(first) <= int(number) <= int(last or first) for first, last in ranges)


def _drops_everything(line: str) -> bool:
    is_policy = "policy drop" in line or line.startswith(":INPUT DROP")
    return is_policy or bool(_DROPS.search(line) and not _NO_CONDITION.sub("", line))


def _may_accept_all(line: str) -> bool:
    return bool(_ACCEPTS.search(line)) and not re.search(
        r"dport|policy|^:|(protocol|l4proto|nexthdr|-p) (?!.*\b(tcp|udp|6|17)\b)", line
    )
