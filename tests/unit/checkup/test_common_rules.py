# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each common rule has an example for which it fires, and no other rule does."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from checkup_world import build_cluster, list_firing
from module_utils.catalogue.facts import Member
from module_utils.catalogue.rule import NotChecked
from module_utils.catalogue.rules.members import RULES
from module_utils.catalogue.rules.vips import VIP_RULES, judge_config_tests
from module_utils.host.firewall_text import judge_port

VIP = {"address": "192.0.2.10", "prefix": 24, "scope": "global", "label": ""}
OWN = {**VIP, "address": "192.0.2.12"}
#: rule -> what is different on b: in its member, and in its machine
EXAMPLES: dict[str, tuple[dict[str, Any], dict[str, Any]]] = {
    "member-stopped": ({"pid": 0}, {}),
    "member-unknown": ({"peers": {"c": "x.conf:1"}}, {}),
    "one-machine": ({}, {"physical_id": "a"}),
    "name-resolves-wrong": ({}, {"addresses": {"a": ["192.0.2.11"], "b": ["127.0.1.1"]}}),
    "members-differ": ({"shared": {"key": "2"}}, {}),
    "versions-differ": ({"version": "2"}, {}),
    "simultaneous-updates": ({}, {"update_time": "06:00"}),
    "clocks-differ": ({}, {"clock": [9, 8]}),
    "firewall-closed": ({}, {"closed_ports": {"vrrp": "nft list ruleset"}}),
    "no-start-at-boot": ({}, {"starts_at_boot": {"x.service": False}}),
    "certificate-expires": ({"certificates": ["/c"]}, {"certificates": {"/c": "/c has expired"}}),
    "vips-leave-together": ({"vips": ["198.51.100.1/24", "198.51.100.2/24"]}, {"sysctl": {}}),
    "mtus-differ": ({}, {"mtus": {"eth0": 9000}}),
    "cloned-machine": ({}, {"machine_id": "a"}),
    "restart-pending": ({}, {"changed_files": {"7": ["x.conf"]}}),
    "config-invalid": ({"config_errors": ["x.conf:3: unknown word"]}, {}),
    "vip-not-on-one-host": ({}, {"interfaces": {"eth0": [OWN, VIP]}}),
    "real-server-answers-arp": ({}, {"interfaces": {"eth0": [OWN], "lo": [VIP]}}),
}


def judge(member: dict[str, Any], machine: Any) -> list[str]:
    first = Member(
        None, [], pid=7, units=["x.service"], version="1", peers={"a": "", "b": ""}, ports=["vrrp"], host="a"
    )
    first.shared = {"key": "1"}
    first.vips = ["192.0.2.10/24"]
    cluster: Any = build_cluster("x", [first, replace(first, host="b", **member)])
    vips = [{**VIP, "address": vip.partition("/")[0]} for vip in member.get("vips", ())]
    cluster.machines["a"]["interfaces"]["eth0"] += [VIP, *vips]
    cluster.machines["a"].update(update_time="06:00", addresses={"a": ["192.0.2.11"], "b": ["192.0.2.12"]})
    cluster.machines["b"].update(machine)
    return list_firing([*RULES, *VIP_RULES], cluster)


@pytest.mark.parametrize("name", [rule.name for rule in (*RULES, *VIP_RULES)])
def test_a_rule_fires(name: str) -> None:
    assert judge(*EXAMPLES[name]) == [name]


@pytest.mark.parametrize(
    ("member", "machine"),
    [
        ({}, {}),
        ({}, {"update_time": "08:00"}),
        ({}, {"clock": [30, -0.1]}),  # a slow connection
        ({"labels": ["b"]}, {"addresses": {"b": ["127.0.1.1"]}}),
        ({"vips": ["192.0.2.8/24", "192.0.2.9/24"]}, {"sysctl": {}}),  # the node's own address is the primary one
        ({"program": "other", "version": "2"}, {}),
        ({}, {"interfaces": {"eth0": [OWN], "lo": [VIP]}, "sysctl": {"net.ipv4.conf.all.arp_ignore": "1"}}),
    ],
)
def test_no_rule_fires(member: dict[str, Any], machine: Any) -> None:
    assert judge(member, machine) == []


def test_a_missing_file_may_come_with_a_file_system() -> None:
    outcomes = [next(judge_config_tests("a", {"nginx": "No such file"}, has_storage=moves)) for moves in (True, False)]
    assert [isinstance(outcome, NotChecked) for outcome in outcomes] == [True, False]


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
