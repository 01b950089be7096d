# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A port without a login is a finding, unless the firewall keeps strangers out."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from checkup_world import build_facts
from module_utils.catalogue.facts import Member
from module_utils.catalogue.finding import Finding, NotChecked
from module_utils.catalogue.machine import _judge_exposures, _read_firewall, build_query
from module_utils.systems.redis_cluster.config.parser import Config
from module_utils.systems.redis_cluster.rules.catalogue import RULES
from module_utils.systems.redis_cluster.rules.exposure import list_running_exposures

RULESET = "table inet mine {\n\tchain input {\n\t\ttype filter hook input priority 0;\n\t\t%s\n\t}\n}\n"


@pytest.mark.parametrize(
    ("settings", "firewall_rule", "outcomes"),
    [
        ({}, "", [Finding]),
        ({}, "tcp dport 17000 drop", []),
        ({}, "ip saddr != 192.0.2.0/24 drop", [Finding]),
        ({"bind": "192.0.2.11 127.0.0.1"}, "ip saddr != 192.0.2.0/24 drop", []),
        ({}, "tcp dport @private drop", [NotChecked]),
        ({"bind": "127.0.0.1 -::1"}, "", []),
        ({"tls-cluster": "yes"}, "", []),
    ],
)
def test_the_bus_of_redis(settings: dict[str, str], firewall_rule: str, outcomes: list[type]) -> None:
    config = Config().extend({"port": "7000", "cluster-enabled": "yes", **settings})
    member = Member(host="db1", exposures=list_running_exposures(config, [], "8.0.2"))
    node = SimpleNamespace(listeners=[], run=lambda _command: (0, RULESET % firewall_rule, ""))
    cluster = build_facts("redis_cluster", [member])
    cluster.machines["db1"]["exposures"] = _judge_exposures(node, build_query([member]))
    (rule,) = (rule for rule in RULES if rule.name == "bus-open")
    assert list(map(type, rule.check(cluster))) == outcomes


def test_the_firewall_is_read_without_loading_a_kernel_module() -> None:
    """The legacy iptables-save loads the table that -t names."""
    rules = "*mangle\n-A INPUT -j ACCEPT\nCOMMIT\n*filter\n:INPUT DROP [0:0]\nCOMMIT\n"
    closed, _unknown = _read_firewall(lambda command: (0, rules if command == ["iptables-save"] else "", ""), ["vrrp"])
    assert list(closed) == ["vrrp"]
