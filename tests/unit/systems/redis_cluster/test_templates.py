# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's templates, rendered through Ansible."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.systems.redis_cluster.config.acl import hash_password
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.config.unit import parse_service
from redis_world import PASSWORD, TLS, render_config, render_node

ODD_PASSWORD = 'a "quoted" \\ pässword {{ x }} <&\'>'


def test_the_default_file() -> None:
    assert [(line.name, line.value) for line in render_config(password=PASSWORD).directives] == [
        ("port", "7000"),
        ("bind", "192.0.2.1"),
        ("protected-mode", "yes"),
        ("unixsocket", "/run/steadfast-redis/7000/socket"),
        ("unixsocketperm", "700"),
        ("logfile", ""),
        ("aclfile", "/etc/steadfast-redis/7000.acl"),
        ("masterauth", PASSWORD),
        ("dir", "/var/lib/steadfast-redis/7000"),
        *(("save", value) for value in ("", "3600 1", "300 100", "60 10000")),
        ("appendonly", "yes"),
        ("appendfsync", "everysec"),
        ("maxmemory", str(608 * 1024**2)),
        ("maxmemory-policy", "noeviction"),
        ("cluster-enabled", "yes"),
        ("cluster-config-file", "nodes.conf"),
        ("cluster-port", "17000"),
        ("cluster-announce-ip", "192.0.2.1"),
        ("cluster-node-timeout", "5000"),
        ("cluster-require-full-coverage", "no"),
        ("cluster-allow-replica-migration", "no"),
    ]


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"memory_max": "512M"}, {"maxmemory": str(304 * 1024**2)}),
        ({"maxmemory": "1mb", "instances": [{"port": 7000, "maxmemory": "2mb"}, {"port": 1}]}, {"maxmemory": "2mb"}),
        ({"config": {"hz": 20}, "instances": [{"port": 7000, "config": {"hz": 50}}, {"port": 1}]}, {"hz": "50"}),
        ({"mode": "standalone"}, {"cluster-enabled": "", "cluster-port": ""}),
        ({"password": ODD_PASSWORD}, {"masterauth": ODD_PASSWORD}),
        ({"password": "1234567890123456"}, {"masterauth": "1234567890123456"}),
        ({"stored": {"n2": f"{PASSWORD}\n"}}, {"masterauth": PASSWORD}),
        (TLS, {"port": "0", "tls-port": "7000", "tls-cluster": "yes", "tls-replication": "yes"}),
        ({**TLS, "tls_port_offset": "1000", "keep_clear_port": True}, {"port": "7000", "tls-port": "8000"}),
        ({**TLS, "tls_client_auth": True}, {"tls-auth-clients": "yes"}),
        ({"appendonly": "false", "data_dir": "/srv/"}, {"appendonly": "no", "dir": "/srv/7000"}),
    ],
)
def test_variables_reach_their_directives(variables: dict[str, Any], expected: dict[str, str]) -> None:
    config = render_config(**variables)
    assert {name: config.get(name) for name in expected} == expected


def test_more_directives_are_written_as_the_server_reads_them() -> None:
    directives = {"activedefrag": False, "loadmodule": ["/a", "/b 1"], "hz": 0, "syslog-ident": "", "unused": None}
    text = render_node(config=directives)["instances"][0]["config"]["text"]
    assert text.endswith('\nactivedefrag no\nloadmodule /a\nloadmodule /b 1\nhz 0\nsyslog-ident ""\n')


def test_the_acl_file_has_hashes_only() -> None:
    users = [
        {"name": "app", "passwords": [PASSWORD + "1"], "password_hashes": ["a" * 64], "rules": "~app:*  +@read"},
        {"name": "former", "enabled": False},
    ]
    text = render_node(password=PASSWORD, former_passwords=["old"], users=users)["instances"][0]["acl"]["content"]
    assert [line.rstrip() for line in text.splitlines()] == [
        f"user default on #{hash_password(PASSWORD)} #{hash_password('old')} ~* &* +@all",
        f"user app on #{hash_password(PASSWORD + '1')} #{'a' * 64} ~app:* +@read",
        "user former off",
    ]


def test_a_master_without_an_aof_waits_for_its_replica_to_take_over() -> None:
    assert "\nRestartSec=1s\n" in render_node()["instances"][0]["unit"]["text"]
    assert (
        "\nRestartSec=12000ms\n" in render_node(appendonly=False, node_timeout="5000")["instances"][0]["unit"]["text"]
    )


def test_paths_names_and_users_are_variables() -> None:
    names = {"service_name": "cache", "service_user": "cacher", "binary": "/opt/x", "unit_dir": "/u"}
    paths = {"config_dir": "/c", "data_dir": "/d", "runtime_dir": "/run/r", "tmpfiles_path": "/t"}
    node = render_node(**names, **paths)
    instance = node["instances"][1]
    assert "steadfast-redis" not in str([instance["unit"]["text"], instance["config"]["text"], node["support_files"]])
    assert instance["unit"]["path"] == "/u/cache@7001.service"
    assert parse_service(instance["unit"]["content"], 7001).config_path == "/c/7001.conf"


def test_a_build_from_source_has_its_own_program() -> None:
    source = {"url": "https://example.org/x", "checksum": "sha256:0", "version": "8.0.2"}
    assert render_node(source=source)["server"]["binary"] == "/opt/redis-8.0.2/bin/redis-server"


def test_bind_addresses_are_parsed() -> None:
    assert parse_config("bind 192.0.2.1 127.0.0.1 -::1\n").bind_addresses == ["192.0.2.1", "127.0.0.1", "::1"]
    assert parse_config('bind "* -::*"\n').bind_addresses == parse_config("").bind_addresses == ["0.0.0.0", "::"]
