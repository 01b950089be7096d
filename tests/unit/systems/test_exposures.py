# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which ports of the rendered files ask for no login."""

from __future__ import annotations

import importlib
import re
from typing import Any

import pytest
from first_examples import SYSTEMS, make_facts, make_run
from heartbeat_pair import read_files
from module_utils.catalogue.exposure import Danger
from module_utils.systems.keepalived.config import parser, routers
from module_utils.systems.keepalived.rules import exposure
from pipeline_run import ROOT

BUS = {"bus-open tcp/17000", "bus-open tcp/17001"}
RECEIVER = "replication-open tcp/4000"
NO_PASSWORD = {"redis_cluster_password_enabled": False}
JMX = "-Dcom.sun.management.jmxremote.port=9010 -Dcom.sun.management.jmxremote.authenticate=false"
CLEAR = {"tomcat_encryption_enabled": False}
ENCRYPTION = {"class": "EncryptInterceptor", "options": {"encryptionKey": "ab" * 16}}


@pytest.mark.parametrize(
    ("system", "variables", "expected"),
    [
        ("heartbeat", {}, set()),
        ("heartbeat", {"heartbeat_key_method": "crc"}, {"heartbeats-unsigned udp/694"}),
        ("pacemaker", {}, set()),
        (
            "pacemaker",
            {"pacemaker_crypto_cipher": "none", "pacemaker_crypto_hash": "none"},
            {"corosync-unsigned udp/5405"},
        ),
        ("redis_cluster", {}, BUS),
        (
            "redis_cluster",
            {**NO_PASSWORD, "redis_cluster_protected_mode": False},
            {*BUS, "no-login tcp/7000", "no-login tcp/7001"},
        ),
        ("elasticsearch", {}, set()),
        (
            "elasticsearch",
            {"elasticsearch_security_enabled": False, "elasticsearch_ca_dir": ""},
            {"no-login tcp/9200", "transport-open tcp/9300"},
        ),
        (
            "elasticsearch",
            {"elasticsearch_config": {"xpack.security.authc.anonymous.roles": "viewer"}},
            {"no-login tcp/9200"},
        ),
        ("tomcat", {}, set()),
        ("tomcat", CLEAR, {RECEIVER}),
        ("tomcat", {**CLEAR, "tomcat_interceptors": [ENCRYPTION]}, set()),
        ("tomcat", {**CLEAR, "tomcat_membership": "multicast"}, {RECEIVER, "replication-open udp/45564"}),
        ("tomcat", {"tomcat_java_options": JMX}, {"control-port-open tcp/9010"}),
        ("tomcat", {"mod_jk_status": {"address": "0.0.0.0", "allow": ["192.0.2.0/24"]}}, set()),
        (
            "tomcat",
            {"mod_jk_sites": [{"name": "shop", "mounts": ["JkMount /status jk-status"]}]},
            {"status-page-open tcp/80"},
        ),
    ],
)
def test_the_ports_without_a_login(system: str, variables: dict[str, Any], expected: set[str]) -> None:
    cluster = make_run(system, make_facts("Debian 13"), **variables).render()
    exposures = []
    for node in cluster.nodes.values():
        # What the systems need of the step validate. Only heartbeat parses its files there.
        validation = {"instances": {}, "in_memory": [], "cib": None, "not_replicated": [], "needs": {}}
        if system == "heartbeat":
            validation["files"] = read_files(node.config, is_planned=True)
        for member in SYSTEMS[system].list_planned_members(node.params, node.config, validation):
            exposures += member.exposures
    assert {f"{entry['rule']} {entry['port']}" for entry in exposures} == expected


@pytest.mark.parametrize(
    ("is_unicast", "auth_type", "is_exposed"),
    [(True, "", True), (True, "PASS", False), (False, "PASS", True), (False, "AH", False)],
)
def test_vrrp_needs_a_secret_that_a_stranger_does_not_get(is_unicast: bool, auth_type: str, is_exposed: bool) -> None:
    peers = "unicast_peer {\n192.0.2.2\n}\n" if is_unicast else ""
    login = f"authentication {{\nauth_type {auth_type}\nauth_pass secret\n}}\n" if auth_type else ""
    document = parser.parse_config(f"vrrp_instance web {{\n{peers}{login}}}\n", "keepalived.conf", "", lambda _: [])
    assert bool(exposure.list_exposures(routers.read_routers(document)[0])) == is_exposed


@pytest.mark.parametrize("system", SYSTEMS)
def test_the_table_of_ports_names_the_rules_of_plan_and_checkup(system: str) -> None:
    names = re.findall(rf"(?m)^\| {system} \|.*`([\w-]+)` \|$", (ROOT / "SECURITY.md").read_text(encoding="utf-8"))
    definitions = vars(importlib.import_module(f"module_utils.systems.{system}.rules.exposure")).values()
    dangers = [entry for entry in definitions if isinstance(entry, Danger)]
    assert dangers
    assert {danger.name for danger in dangers} <= set(names) <= {rule.name for rule in SYSTEMS[system].rules}
