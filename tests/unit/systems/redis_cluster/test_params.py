# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From the role's variables to errors, to the values that span hosts, and to each instance's share of memory."""

from __future__ import annotations

import contextlib
from typing import Any

import pytest
import role_docs
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.config import memory
from module_utils.systems.redis_cluster.config.desired import REPAIRS
from module_utils.systems.redis_cluster.config.params import check_password_strength
from redis_world import PASSWORD, TLS, check_run, make_run, make_state, render_node

OPTIONS = role_docs.read_entry_points(role_docs.ROOT / "roles" / "redis_cluster")["main"]["options"]

MB = 1024**2


def make_users(**user: Any) -> dict[str, Any]:
    return {"users": [{"name": "app", "passwords": [PASSWORD], **user}]}


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"instances": []}, "is empty"),
        ({"instances": [{"port": 7000}, {"port": 17000}]}, "17000 is listed twice"),
        ({**TLS, "tls_port_offset": 1}, "7001 is listed twice"),
        ({"instances": [{"port": 60000}]}, "70000 is not a port"),
        ({"instances": [{"port": 7000}]}, "a cluster needs at least 3"),
        ({"instances": [{"port": 7000, "config": {"dir": "/"}}]}, "Use redis_cluster_data_dir"),
        ({"config": {"tls-replication": True}}, "Use redis_cluster_tls_enabled"),
        ({"config": {"replicaof": "192.0.2.9 1"}}, "does not start with replicaof"),
        ({"config": {"rename-command": "cluster x"}}, "CLUSTER: .* under its own name.* add -cluster"),
        ({"config": {"rename-command": 'INFO ""'}}, "INFO: the role needs"),
        ({"n2": {"config": {"rename-command": "INFO x"}}}, r"n2: 7000.conf:\d+ .*the same names on all"),
        *(({"config": {name: 5}}, "invalid directive name") for name in ("Hz", "two words", "", "-x")),
        ({"config": {"port\nhz 1": 5}}, "redis_cluster_config: a key contains a line break"),
        ({"config": {"hz": "10\nrequirepass x"}}, "redis_cluster_config.hz: contains a line break"),
        ({"save_points": ["1 1\nhz 1"]}, r"redis_cluster_save_points\[0\]: contains a line break"),
        ({**TLS, "tls_key_file": "a\nb"}, "redis_cluster_tls_key_file: contains a line break"),
        ({"password": "0123456789abcde"}, "15 characters, it needs 16"),
        ({"password": "0123456" * 3}, "only 7 different characters, it needs 8"),
        ({"password": 1234567890.123456}, "redis_cluster_password: must be text.*Put it into quotes"),
        ({"password": 1234567890123456}, "redis_cluster_password: must be text.*Put it into quotes"),
        ({"password": ["a"]}, "not text. Put it in quotes"),
        ({"stored": {"n1": "one", "n2": "two"}}, "2 different passwords"),
        (make_users(passwords=["jijiji"]), "user app has 6 characters"),
        (make_users(passwords=[]), "user app has no password"),
        (make_users(name="default"), "user default is set by redis_cluster_password"),
        (make_users(name="a b"), "invalid name 'a b'"),
        (make_users(rules="+@all nopass"), "rules must not set passwords"),
        (make_users(rules="+@all >plain"), "rules must not set passwords"),
        (make_users(rules="+@all\nuser evil"), "rules: contains a line break"),
        (make_users(password_hashes=["abc"]), "invalid password hash"),
        ({"address": "node1"}, "must be an IP address"),
        ({"bind": ["127.0.0.1"]}, "Add 192.0.2.1"),
        ({"leaving": "n4:7000"}, "n4:7000 is not HOST:PORT"),
        ({"failed_nodes": "n4:7000"}, "n4:7000 is not ADDRESS:PORT"),
        ({**TLS, "tls_key_file": ""}, "redis_cluster_tls_key_file"),
        ({**TLS, "keep_clear_port": True}, "Set redis_cluster_tls_port_offset"),
        ({"n2": TLS}, "tls_enabled differs"),
        ({"source": {"url": "https://example.org/x.tar.gz"}}, "checksum"),
        ({"maxmemory": "lots"}, "maxmemory of port 7000: invalid size 'lots'"),
        ({"maxmemory": "1gb"}, "may grow to 2048 MB together"),
        ({"memory_max": "4gb"}, "redis_cluster_memory_max: invalid size '4gb'"),
        ({"memory_max": "1G", "maxmemory": "1gb"}, "1gb does not fit"),
        ({"runtime_dir": "/var/redis"}, "must be below /run"),
        ({"absent_n3": {}}, "address of n3, which is down"),
        ({"state": "spread", "mode": "standalone"}, "this playbook is for a cluster"),
    ],
)
def test_invalid_variables_are_refused(variables: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError, match=message):
        render_node(**variables)


@pytest.mark.parametrize("password", ["jijiji", "short", "aaaaaaaaaaaaaaaaaaaa", "abcabcabcabcabcabcabc", "x" * 15])
def test_the_error_for_a_weak_password_does_not_show_it(password: str) -> None:
    (error,) = check_password_strength("redis_cluster_password", password)
    assert "redis_cluster_password" in error
    assert password not in error


def test_no_value_that_ansible_accepts_ends_in_a_traceback() -> None:
    values: dict[str, list[Any]] = {"str": [7.5], "raw": [7.5], "int": ["1"], "list": ["x", [7]]}
    for name, option in OPTIONS.items():
        for value in values.get(option["type"], []):
            run = make_run(mode="standalone")
            run.hosts = {"n1": {**run.hosts["n1"], name: value}}
            with contextlib.suppress(ValidationError):
                check_run(run)


def test_the_arguments_of_modules_that_log_them_have_no_password() -> None:
    node = render_node(password=PASSWORD, former_passwords=[PASSWORD + "!"])
    assert node["passwords"] == [PASSWORD, PASSWORD + "!"]
    assert PASSWORD not in str([node["connection"], node["goal"], node["server"], node["support_files"]])


def test_members_that_are_down_stay_declared() -> None:
    node = render_node(absent_n3={"ansible_host": "192.0.2.3"})["connection"]["nodes"][-1]
    expected = {"name": "n3:7001", "host": "192.0.2.3", "port": 7001, "machine": "n3", "is_down": True}
    assert node == {**expected, "weight": 1, "role": "any"}


def test_a_new_host_does_not_coordinate() -> None:
    run = make_run()
    run.states = {**run.states, "n2": make_state(running=True)}
    assert [node.config["is_coordinator"] for node in run.render().nodes.values()] == [False, True, False]


@pytest.mark.parametrize(
    ("variables", "packages", "unit"),
    [
        ({"version": "5:7.0"}, ["redis-server=5:7.0", "redis-tools=5:7.0"], "redis-server.service"),
        ({"flavour": "valkey"}, ["valkey-server", "valkey-tools"], "valkey-server.service"),
    ],
)
def test_packages_and_unit_of_each_flavour(variables: dict[str, Any], packages: list[str], unit: str) -> None:
    server = render_node(**variables)["server"]
    assert (server["packages"], server["package_unit"]) == (packages, unit)


def test_the_role_can_allow_every_repair() -> None:
    assert sorted(OPTIONS["redis_cluster_allowed_repairs"]["choices"]) == sorted([*REPAIRS, "start_stopped"])


@pytest.mark.parametrize(("text", "size"), [("100", 100), ("1k", 1000), ("64mb", 64 * MB), ("2GB", 2 * 1024**3)])
def test_sizes_are_read_as_redis_reads_them(text: str, size: int) -> None:
    assert memory.parse_size(text) == size


@pytest.mark.parametrize("text", ["", "many", "1tb", "-1", "1.5gb"])
def test_an_invalid_size_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match="invalid size"):
        memory.parse_size(text)


def test_the_share_of_memory_does_not_change_with_a_few_pages() -> None:
    assert memory.compute_share(1024 * MB, 60, 2) == 304 * MB
    assert memory.compute_share(1023 * MB, 60, 2) == 304 * MB
    assert memory.compute_share(1, 60, 2) == memory.GRANULE


def test_too_much_maxmemory_is_refused_with_the_source_of_the_limit() -> None:
    assert memory.check_total_memory(1000 * MB, "/sys/fs/cgroup/memory.max", 60, 600 * MB) == []
    (error,) = memory.check_total_memory(1000 * MB, "/sys/fs/cgroup/memory.max", 60, 601 * MB)
    assert "/sys/fs/cgroup/memory.max" in error
