# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each shared rule has an example for which it fires, and no other rule does."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from checkup_world import build_facts, list_firing
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.facts import Member, Setting
from module_utils.catalogue.finding import Finding
from module_utils.catalogue.rule import apply_rules
from module_utils.catalogue.rules import machines, members, vips
from module_utils.host.firewall_text import judge_port
from module_utils.pipeline.planning.policy import judge_health, judge_plan

RULES = [*members.RULES, *machines.RULES, *vips.RULES]
VIP = {"address": "192.0.2.10", "prefix": 24, "scope": "global", "label": ""}
LOCAL = {**VIP, "address": "192.0.2.12"}
TWO_NETWORKS = {"interfaces": {"eth0": [LOCAL], "eth1": [{**VIP, "address": "198.51.100.12"}]}}
NOT_PROMOTED = {"net.ipv4.conf.all.promote_secondaries": "0"}
#: rule -> what is different on b: in its member, and in its machine
EXAMPLES: dict[str, tuple[dict[str, Any], dict[str, Any]]] = {
    "member-stopped": ({"pid": 0}, {}),
    "member-unknown": ({"peers": {"c": "x.conf:1"}}, {}),
    "one-machine": ({}, {"physical_id": "a"}),
    "name-resolves-wrong": ({}, {"addresses": {"a": ["192.0.2.11"], "b": ["127.0.1.1"]}}),
    "members-differ": ({"shared": {"key": Setting("2")}}, {}),
    "versions-differ": ({"version": "2"}, {}),
    "simultaneous-updates": ({}, {"update_time": "06:00"}),
    "clocks-differ": ({}, {"clock": [9, 8]}),
    "firewall-closed": ({}, {"closed_ports": {"vrrp": {"source": "nft list ruleset", "is_at_boot": False}}}),
    "no-start-at-boot": ({}, {"starts_at_boot": {"x.service": False}}),
    "certificate-expires": ({"certificates": ["/c"]}, {"certificates": {"/c": "expired"}}),
    "vips-leave-together": ({"vips": ["198.51.100.1/24", "198.51.100.2/24"]}, {"sysctl": NOT_PROMOTED}),
    "vip-hides-members": ({"vip_interfaces": {"192.0.2.10/25": "eth1"}}, {}),
    "vip-on-wrong-interface": ({"vip_interfaces": {"192.0.2.10/32": "eth1"}}, TWO_NETWORKS),
    "unfinished-change": (
        {},
        {
            "checkpoints": {
                "x": {
                    "id": "1",
                    "hosts": [],
                    "since": "noon",
                    "has_changes": True,
                    "is_undoing": False,
                    "is_kept": False,
                }
            }
        },
    ),
    "mtus-differ": ({}, {"mtus": {"eth0": 9000}}),
    "cloned-machine": ({}, {"machine_id": "a"}),
    "restart-pending": ({}, {"changed_files": {"7": ["x.conf"]}}),
    "config-invalid": ({"findings": [Finding("", "unknown word", "x.conf:3", rule="config-invalid")]}, {}),
    "vip-not-on-one-host": ({"held_vips": ["192.0.2.10"]}, {}),
    "real-server-answers-arp": (
        {},
        {"interfaces": {"eth0": [LOCAL], "lo": [VIP]}, "sysctl": {"net.ipv4.conf.all.arp_ignore": "0"}},
    ),
    "no-standby": ({"can_serve": False}, {}),
    "member-drained": ({"is_drained": True}, {}),
    "start-program-unsafe": (
        {"start_programs": [{"unit": "x.service", "damaged": [], "unsafe": ["x"], "not_checked": ""}]},
        {},
    ),
    "start-program-damaged": (
        {"start_programs": [{"unit": "x.service", "damaged": ["/x"], "unsafe": [], "not_checked": ""}]},
        {},
    ),
}


def judge(member: dict[str, Any], machine: Any) -> list[str]:
    first: Any = Member(host="a", pid=7, units=["x.service"], version="1", peers={"a": "", "b": ""}, ports=["vrrp"])
    first.shared = {"key": Setting("1")}
    first.vips = ["192.0.2.10/24"]
    first.can_serve = True
    facts: Any = build_facts("x", [first, replace(first, host="b", **member)])
    first.held_vips = [vip.partition("/")[0] for vip in (*first.vips, *member.get("vips", ()))]
    facts.machines["a"].update(update_time="06:00", addresses={"a": ["192.0.2.11"], "b": ["192.0.2.12"]})
    facts.machines["b"].update(machine)
    return list_firing(RULES, facts)


@pytest.mark.parametrize("name", [rule.name for rule in RULES])
def test_a_rule_fires(name: str) -> None:
    assert judge(*EXAMPLES[name]) == [name]


@pytest.mark.parametrize(
    ("member", "machine"),
    [
        ({}, {}),
        ({}, {"update_time": "08:00"}),
        ({}, {"clock": [30, -0.1]}),  # a slow connection
        ({"labels": ["b"]}, {"addresses": {"b": ["127.0.1.1"]}}),
        (
            {"vips": ["192.0.2.8/24", "192.0.2.9/24"]},
            {"sysctl": NOT_PROMOTED},
        ),  # the node's own address is the primary one
        ({"program": "other", "version": "2"}, {}),
        ({"vip_interfaces": {"192.0.2.10/32": "lo", "192.0.2.10/25": "eth0", "192.0.2.10/24": "eth1"}}, {}),
        ({"vip_interfaces": {"198.51.100.10/24": "eth1", "203.0.113.10/32": "eth1"}}, TWO_NETWORKS),
        ({}, {"interfaces": {"eth0": [LOCAL], "lo": [VIP]}, "sysctl": {"net.ipv4.conf.all.arp_ignore": "1"}}),
    ],
)
def test_no_rule_fires(member: dict[str, Any], machine: Any) -> None:
    assert judge(member, machine) == []


@pytest.mark.parametrize(("is_new", "counts"), [(True, (1, 0)), (False, (0, 1))])
def test_a_plan_refuses_to_put_a_vip_on_an_interface_without_an_address(is_new: bool, counts: tuple[int, int]) -> None:
    facts: Any = build_facts("x", [Member(host="a", vip_interfaces={"192.0.2.10/24": "eth1"})])
    facts.machines["a"]["interfaces"]["eth1"] = []
    planned = apply_rules([vips.VIP_ON_WRONG_INTERFACE], facts)
    verdict = judge_plan(planned, apply_rules([], facts) if is_new else planned, [], Acceptance())
    assert (len(verdict.errors), len(verdict.warnings)) == counts
    assert not judge_health(planned, Acceptance()).errors


NFT = "chain input {\ntype filter hook input priority 0; policy drop;\niif lo accept\nct state established accept\n"


@pytest.mark.parametrize(
    ("rules", "port", "verdict"),
    [
        ("", "vrrp", "open"),
        (NFT + "tcp dport { 22, 80 } accept\nmeta l4proto { 1, 58 } accept", "vrrp", "closed"),
        (NFT + "ip protocol 112 accept", "vrrp", "open"),
        (NFT + "tcp dport { 22,\n 7000-7005 } accept", "tcp/7001", "open"),
        (NFT + "tcp dport 7000 accept", "tcp/17000", "closed"),
        (NFT + "tcp dport 694 accept", "udp/694", "closed"),
        (NFT + "ip saddr 192.0.2.0/24 accept", "udp/694", "unknown"),
        (NFT + "tcp dport @cluster accept", "tcp/9300", "unknown"),
        (NFT.replace("input", "forward"), "tcp/9300", "open"),
        (":INPUT ACCEPT [0:0]\n:FORWARD DROP [0:0]\n-A INPUT -s 198.51.100.1/32 -j DROP", "vrrp", "open"),
        ("-A INPUT -i lo -j ACCEPT\n-A INPUT -j REJECT --reject-with icmp-host-prohibited", "vrrp", "closed"),
        (
            ":INPUT DROP [0:0]\n-A INPUT -p udp -m state --state NEW -m multiport --dports 5404:5406 -j ACCEPT",
            "udp/5405",
            "open",
        ),
        ("-A INPUT -p tcp --dport 9300 -j DROP", "tcp/9300", "closed"),
    ],
)
def test_a_firewall_is_judged(rules: str, port: str, verdict: str) -> None:
    assert judge_port(rules, port) == verdict
