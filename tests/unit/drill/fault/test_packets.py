# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules that lose packets, word by word, and what is refused."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.drill.fault.model import FaultPlan, FaultRefusedError, Kind
from module_utils.drill.fault.packets import CUT, ICMP_DROP, LOSS

FACTS: dict[str, Any] = {"devices": ["lo", "eth0", "eth1"], "egress": True, "nft": True, "connection": {}}


def plan_fault(kind: Kind, facts: dict[str, Any] | None = None, **arguments: Any) -> FaultPlan:
    return kind.plan({"id": "a-1.b", **arguments}, {**FACTS, **(facts or {})})


def list_rules(plan: FaultPlan) -> list[str]:
    return [line.strip() for line in plan.diff_text.splitlines() if line.startswith("    ") and "drop" in line]


def test_a_cut_both_ways() -> None:
    plan = plan_fault(CUT, peers=["192.0.2.2", "2001:db8::2", "192.0.2.2/32"])
    assert plan.description == "cuts both ways, 192.0.2.2, 2001:db8::2"
    assert plan.diff_text == (
        "create table inet steadfast_fault_a-1.b\n"
        "table inet steadfast_fault_a-1.b {\n"
        "  chain incoming {\n"
        "    type filter hook prerouting priority -310; policy accept;\n"
        '    iifname != "lo" ip saddr { 192.0.2.2 } counter drop\n'
        '    iifname != "lo" ip6 saddr { 2001:db8::2 } counter drop\n'
        "  }\n"
        "}\n"
        "create table netdev steadfast_fault_a-1.b\n"
        "table netdev steadfast_fault_a-1.b {\n"
        "  chain outgoing {\n"
        "    type filter hook egress devices = { eth0, eth1 } priority 0; policy accept;\n"
        "    ip daddr { 192.0.2.2 } counter drop\n"
        "    ip6 daddr { 2001:db8::2 } counter drop\n"
        "  }\n"
        "}\n"
    )
    assert plan.start[0]["stdin"] == plan.diff_text
    assert plan.heal[0]["stdin"] == (
        "add table inet steadfast_fault_a-1.b\ndelete table inet steadfast_fault_a-1.b\n"
        "add table netdev steadfast_fault_a-1.b\ndelete table netdev steadfast_fault_a-1.b\n"
    )
    assert [step["argv"][3] for step in plan.check] == ["inet", "netdev"]
    assert plan.is_instant


def test_one_way_touches_one_way() -> None:
    incoming = plan_fault(CUT, peers=["192.0.2.2"], direction="in")
    assert list_rules(incoming) == ['iifname != "lo" ip saddr { 192.0.2.2 } counter drop']
    assert "netdev" not in incoming.heal[0]["stdin"]
    outgoing = plan_fault(CUT, peers=["192.0.2.2"], direction="out")
    assert list_rules(outgoing) == ["ip daddr { 192.0.2.2 } counter drop"]
    assert "inet" not in outgoing.heal[0]["stdin"]
    assert outgoing.notes == ()


def test_an_older_kernel_drops_where_programs_notice_and_says_so() -> None:
    plan = plan_fault(CUT, {"egress": False}, peers=["192.0.2.2"], direction="out", interfaces=["eth1"])
    assert "hook postrouting" in plan.diff_text
    assert list_rules(plan) == ['oifname { "eth1" } ip daddr { 192.0.2.2 } counter drop']
    assert "EPERM" in plan.notes[0]
    assert plan_fault(CUT, {"egress": False}, peers=["192.0.2.2"], direction="in").notes == ()


def test_a_port_at_both_ends_matches_only_one_rule() -> None:
    plan = plan_fault(LOSS, percent=30, peers=["192.0.2.2"], protocol="udp", ports=[694], direction="in")
    assert list_rules(plan) == [
        'iifname != "lo" ip saddr { 192.0.2.2 } meta l4proto 17 th dport { 694 } '
        "numgen random mod 100 < 30 counter drop",
        'iifname != "lo" ip saddr { 192.0.2.2 } meta l4proto 17 th dport != { 694 } th sport { 694 } '
        "numgen random mod 100 < 30 counter drop",
    ]


def test_total_loss_needs_no_random_number() -> None:
    assert list_rules(plan_fault(LOSS, percent=100, direction="out")) == ["counter drop"]


@pytest.mark.parametrize("percent", [0, 101, -5])
def test_a_percentage_has_bounds(percent: int) -> None:
    with pytest.raises(FaultRefusedError, match="between 1 and 100"):
        plan_fault(LOSS, percent=percent)


def test_vrrp_to_its_group() -> None:
    plan = plan_fault(CUT, peers=["224.0.0.18"], direction="out", protocol="vrrp", interfaces=["eth0"])
    assert list_rules(plan) == ["ip daddr { 224.0.0.18 } meta l4proto 112 counter drop"]
    assert "devices = { eth0 }" in plan.diff_text
    assert plan.description == "cuts what goes out, 224.0.0.18 by vrrp on eth0"


def test_icmp_never_takes_neighbour_discovery() -> None:
    assert list_rules(plan_fault(ICMP_DROP, direction="in")) == [
        'iifname != "lo" meta l4proto icmp counter drop',
        'iifname != "lo" icmpv6 type { echo-request, echo-reply } counter drop',
    ]
    assert list_rules(plan_fault(ICMP_DROP, direction="out", peers=["2001:db8::1"])) == [
        "ip6 daddr { 2001:db8::1 } icmpv6 type { echo-request, echo-reply } counter drop"
    ]
    assert list_rules(plan_fault(ICMP_DROP, direction="out", peers=["192.0.2.1"])) == [
        "ip daddr { 192.0.2.1 } meta l4proto icmp counter drop"
    ]


@pytest.mark.parametrize("direction", ["both", "in"])
def test_a_cut_from_the_controller_is_delayed(direction: str) -> None:
    facts = {"connection": {"client": "192.0.2.77", "server": "192.0.2.1"}}
    assert "192.0.2.77" in plan_fault(CUT, facts, peers=["192.0.2.0/24"], direction=direction).delay_reason
    assert plan_fault(CUT, facts, peers=["192.0.2.2"], direction=direction).delay_reason == ""
    assert plan_fault(CUT, facts, peers=["192.0.2.0/24"], protocol="udp", direction=direction).delay_reason == ""
    assert plan_fault(LOSS, facts, percent=99).delay_reason == ""
    assert plan_fault(LOSS, facts, percent=100).delay_reason != ""


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        ({"peers": ["node2", "192.0.2.2", "300.1.1.1"]}, "'node2', '300.1.1.1'"),
        ({"peers": ["192.0.2.2"], "protocol": "udb"}, "protocol 'udb'"),
        ({"peers": ["192.0.2.2"], "ports": [1]}, "ports needs one of the protocols"),
        ({"peers": ["192.0.2.2"], "protocol": "icmp", "ports": [1]}, "ports needs one of the protocols"),
        ({"peers": ["192.0.2.2"], "protocol": "tcp", "ports": [0]}, "between 1 and 65535"),
        ({"peers": ["192.0.2.2"], "interfaces": ["eth7"]}, "No interface eth7"),
        ({"peers": []}, "needs peers"),
    ],
)
def test_invalid_options_are_refused(arguments: dict[str, Any], words: str) -> None:
    with pytest.raises(FaultRefusedError, match=words):
        plan_fault(CUT, **arguments)


def test_without_nft_nothing_is_cut() -> None:
    with pytest.raises(FaultRefusedError, match="install the package nftables"):
        plan_fault(CUT, {"nft": False}, peers=["192.0.2.2"])
