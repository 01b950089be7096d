# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From the role's variables to refusals, files and the declaration."""

from __future__ import annotations

import contextlib
from typing import Any

import pytest
import role_docs
from module_utils.common.cluster import Cluster
from module_utils.common.refusal import Refused
from module_utils.redis_cluster.declare import ALLOWED
from module_utils.redis_cluster.draft import draft
from module_utils.redis_cluster.instance import config
from module_utils.redis_cluster.request import request

PASSWORD = "correct horse battery"
TLS = {"is_tls_enabled": True, "tls_cert_file": "/c", "tls_key_file": "/k", "tls_ca_file": "/a"}
HOSTS = ["n1", "n2", "n3"]


@pytest.fixture
def drafted(variables: Any) -> Any:
    """The draft of n1. ``n2``: what only that host has; ``down``: the inventory of an absent n3."""

    def found(family: str = "Debian", n2: Any = None, down: Any = None, **changes: Any) -> Any:
        hosts = HOSTS if down is None else HOSTS[:2]
        requests = {host: request(variables(host, **{**changes, **((host == "n2" and n2) or {})})) for host in hosts}
        state = {
            "instances": changes.get("running", {}),
            "memory": {"bytes": 2**31, "source": "test"},
            "os_family": family,
        }
        return draft(Cluster(HOSTS, requests, dict.fromkeys(hosts, state), inventory={"n3": down}))["n1"]

    return found


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, {"port": "7000", "cluster-port": "17000", "cluster-announce-ip": "192.0.2.1", "requirepass": ""}),
        ({}, {"maxmemory": str(608 * 1024**2)}),
        ({"memory_max": "512M"}, {"maxmemory": str(304 * 1024**2)}),
        ({"maxmemory": "1mb", "instances": [{"port": 7000, "maxmemory": "2mb"}, {"port": 1}]}, {"maxmemory": "2mb"}),
        ({"config": {"hz": 20}, "instances": [{"port": 7000, "config": {"hz": 50}}, {"port": 1}]}, {"hz": "50"}),
        ({"mode": "standalone"}, {"cluster-enabled": "", "cluster-port": ""}),
        ({"password": 'a "quoted" \\ password'}, {"masterauth": 'a "quoted" \\ password'}),
        ({"password": 1234567890123456}, {"masterauth": "1234567890123456"}),
        ({"n2": {"found": {"password": f"{PASSWORD}\n"}}}, {"masterauth": PASSWORD}),
        (TLS, {"port": "0", "tls-port": "7000", "tls-cluster": "yes", "tls-replication": "yes"}),
        ({**TLS, "tls_port_offset": "1000", "keep_clear_port": True}, {"port": "7000", "tls-port": "8000"}),
        ({**TLS, "tls_client_auth": True}, {"tls-auth-clients": "yes"}),
    ],
)
def test_directives(drafted: Any, changes: dict[str, Any], expected: dict[str, str]) -> None:
    text = drafted(**changes)["instances"]["secrets"]["7000.conf"]
    assert {key: config.last(text, key) for key in expected} == expected


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"instances": []}, "is empty"),
        ({"instances": [{"port": 7000}, {"port": 17000}]}, "17000 is listed twice"),
        ({**TLS, "tls_port_offset": 1}, "7001 is listed twice"),
        ({"instances": [{"port": 60000}]}, "70000 is not a port"),
        ({"instances": [{"port": 7000}]}, "a cluster needs at least 3"),
        ({"instances": [{"port": 7000, "config": {"dir": "/"}}]}, "Use redis_cluster_data_dir"),
        ({"config": {"tls-replication": True}}, "Use redis_cluster_is_tls_enabled"),
        ({"config": {"rename-command": "cluster x"}}, "CLUSTER: .* under its own name.* add -cluster"),
        ({"config": {"rename-command": 'INFO ""'}}, "INFO: the role needs"),
        ({"n2": {"config": {"rename-command": "INFO x"}}}, "the same names on all"),
        ({"config": {"Hz": 5}}, "invalid directive name 'Hz'"),
        ({"password": "0123456789abcde"}, "15 characters, it needs 16"),
        ({"password": "0123456" * 3}, "only 7 different characters, it needs 8"),
        ({"password": 1234567890.123456}, "not text. Put it in quotes"),
        ({"found": {"p": "one"}, "n2": {"found": {"p": "two"}}}, "2 different passwords"),
        ({"users": [{"name": "app", "passwords": ["jijiji"]}]}, "user app has 6 characters"),
        ({"users": [{"name": "app", "passwords": [PASSWORD], "rules": "nopass"}]}, "redis_cluster_users"),
        ({"address": "node1"}, "must be an IP address"),
        ({"bind": ["127.0.0.1"]}, "Add 192.0.2.1"),
        ({"leaving": "n4:7000"}, "n4:7000 is not HOST:PORT"),
        ({**TLS, "tls_key_file": ""}, "redis_cluster_tls_key_file"),
        ({**TLS, "keep_clear_port": True}, "Set redis_cluster_tls_port_offset"),
        ({"running": {"7000": {"tls_port": 8000, "is_linked": True}}}, "8000, which the firewall would close"),
        ({"n2": TLS}, "is_tls_enabled differs"),
        ({"source": {"url": "https://example.org/x.tar.gz"}}, "checksum"),
        ({"maxmemory": "lots"}, "maxmemory of port 7000: 'lots'"),
        ({"maxmemory": "1gb"}, "may grow to 2048 MB together"),
        ({"memory_max": "4gb"}, "redis_cluster_memory_max: '4gb'"),
        ({"memory_max": "1G", "maxmemory": "1gb"}, "1gb does not fit"),
        ({"down": {}}, "address of n3, which is down"),
        ({"goal": "failover"}, "-e instance="),
    ],
)
def test_refusals(drafted: Any, changes: dict[str, Any], words: str) -> None:
    with pytest.raises(Refused, match=words):
        drafted(**changes)


def test_no_variable_ends_in_a_traceback_for_a_type_that_ansible_accepts(drafted: Any, variables: Any) -> None:
    """Its check converts a copy: the role gets numbers for text, and text for numbers and lists."""
    for name, usual in variables().items():
        others: dict[type, list[Any]] = {str: [1234567890123456, 7.5], int: [str(usual)], list: ["x", 7, [7]]}
        if name not in ("host", "files", "instances", "users"):
            for value in others.get(type(usual), []):
                with contextlib.suppress(Refused):
                    drafted(**{name: value})


def test_a_number_as_password_is_named(variables: Any) -> None:
    (warning,) = request(variables(password=1234567890123456))["warnings"]
    assert "redis_cluster_password is a number" in warning


def test_passwords_are_only_among_the_secrets(drafted: Any) -> None:
    found = drafted(password=PASSWORD, former_passwords=[PASSWORD + "!"])
    assert PASSWORD in found["instances"].pop("secrets")["passwords"]
    assert PASSWORD not in str(found)


def test_members_that_are_down_stay_declared(drafted: Any) -> None:
    node = drafted(down={"ansible_host": "192.0.2.3"})["connection"]["nodes"][-1]
    assert node == {"name": "n3:7001", "host": "192.0.2.3", "port": 7001, "machine": "n3", "is_down": True}


@pytest.mark.parametrize(
    ("changes", "packages", "unit"),
    [
        ({"version": "5:7.0"}, ["redis-server=5:7.0", "redis-tools=5:7.0"], "redis-server.service"),
        ({"flavour": "valkey"}, ["valkey-server", "valkey-tools"], "valkey-server.service"),
        ({"family": "RedHat", "flavour": "valkey", "version": "8.0"}, ["valkey-8.0"], "valkey.service"),
    ],
)
def test_platforms(drafted: Any, changes: dict[str, Any], packages: list[str], unit: str) -> None:
    found = drafted(**changes)["instances"]["draft"]
    assert (found["packages"], found["own_unit"]) == (packages, unit)


def test_a_master_without_a_log_waits_for_its_replica_to_take_over(drafted: Any) -> None:
    assert "RestartSec=1s" in drafted()["instances"]["draft"]["unit"]
    assert "RestartSec=12000ms" in drafted(is_append_only=False, node_timeout="5000")["instances"]["draft"]["unit"]


def test_the_role_can_open_every_gate_of_the_repair() -> None:
    options = role_docs.entry_points(role_docs.ROOT / "roles" / "redis_cluster")["main"]["options"]
    assert sorted(options["redis_cluster_allow"]["choices"]) == sorted(ALLOWED)
