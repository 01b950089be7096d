# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a stranger passes the rules of a host. tests/security does the same with firewalld and ufw."""

from __future__ import annotations

import pytest
from module_utils.host.packet_filter import judge_stranger, parse_iptables, parse_nftables

RULESET = """table inet mine {
\tchain input {
\t\ttype filter hook input priority filter; policy %s;
\t\tct state vmap { invalid : drop, established : accept }
\t\tiif "lo" accept
\t\t%s
\t}

\tchain members {
\t\tip saddr { 192.0.2.1,
\t\t\t192.0.2.2 } return
\t\tlimit rate 1/second log prefix "accept? no"
\t\treject with icmpx admin-prohibited
\t}
}
"""


@pytest.mark.parametrize(
    ("policy", "rule", "verdicts"),
    [
        ("accept", "tcp dport 22 drop", "open open"),
        ("accept", "udp dport 17000 drop", "open open"),
        ("accept", "ip saddr 203.0.113.9 drop", "open open"),
        ("accept", "ip saddr != 192.0.2.0/24 tcp dport 17000 drop", "closed open"),
        ("accept", "tcp dport 17000 jump members", "closed closed"),
        ("accept", "tcp dport @private drop", "unknown unknown"),
        ("drop", "ip saddr @members accept", "closed closed"),
        ("drop", "ip6 saddr ::/0 tcp dport 17000 accept", "closed open"),
        ("drop", 'tcp dport { 22, 16000-18000 } counter packets 1 bytes 2 accept comment "no drop"', "open open"),
        ("drop", 'iifname "eth1" accept', "unknown unknown"),
        ("drop", 'iifname "eth0" accept\n\t\tiifname "eth0" reject\n\t\taccept', "open open"),
        ("drop", "tcp dport vmap @ports", "unknown unknown"),
    ],
)
def test_nftables(policy: str, rule: str, verdicts: str) -> None:
    tables = parse_nftables(RULESET % (policy, rule))
    assert [judge_stranger(tables, "tcp/17000", version) for version in (4, 6)] == verdicts.split()


@pytest.mark.parametrize(
    ("policy", "rule", "verdict"),
    [
        ("DROP", "-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", "closed"),
        ("DROP", "-s 192.0.2.1/32 -p tcp -m tcp --dport 17000 -j ACCEPT", "closed"),
        ("DROP", "-p tcp -m multiport --dports 22,16000:18000 -j ACCEPT", "open"),
        ("ACCEPT", "! -s 192.0.2.0/24 -j REJECT --reject-with icmp-port-unreachable", "closed"),
        ("ACCEPT", "-m mark --mark 0x1 -j DROP", "unknown"),
    ],
)
def test_iptables(policy: str, rule: str, verdict: str) -> None:
    text = f"*filter\n:INPUT {policy} [0:0]\n:Mine - [0:0]\n-A INPUT -j Mine\n-A Mine {rule}\nCOMMIT\n"
    tables = parse_iptables(text, "ip")
    assert [judge_stranger(tables, "tcp/17000", version) for version in (4, 6)] == [verdict, "open"]
