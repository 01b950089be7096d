# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up, and the variables of an adoption, for three masters with a replica each."""

from __future__ import annotations

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from checkup_world import build_cluster, list_firing
from module_utils.catalogue.facts import Member
from module_utils.catalogue.rule import FoundCluster, NotChecked
from module_utils.host.accounts import find_account
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.adopt.variables import adopt_cluster
from module_utils.systems.redis_cluster.change.instance.adoption import find_obstacles
from module_utils.systems.redis_cluster.change.instance.compare import ServerSettings
from module_utils.systems.redis_cluster.config.acl import hash_password
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.read.client_files import read_client_file
from module_utils.systems.redis_cluster.read.found import FoundInstance, parse_command_line
from module_utils.systems.redis_cluster.read.from_files import complete_settings
from module_utils.systems.redis_cluster.read.reader import DEFAULTS, find_unsaved, list_written
from module_utils.systems.redis_cluster.rules.catalogue import RULES

NODES = """\
a 192.0.2.11:7000@17000 master - 0 0 1 connected 0-5460
b 192.0.2.12:7000@17000 master - 0 0 2 connected 5461-10922
c 192.0.2.13:7000@17000 master - 0 0 3 connected 10923-16383
d 192.0.2.12:7001@17001 slave a 0 0 1 connected
e 192.0.2.13:7001@17001 slave b 0 0 2 connected
f 192.0.2.11:7001@17001 slave c 0 0 3 connected
"""


def build(old: str = "", new: str = "", **changes: Any) -> FoundCluster[Any]:
    """Return the cluster with a replacement in CLUSTER NODES. ``changes`` are for the details of all members."""
    nodes = NODES.replace(old, new)
    members = []
    for node_id, address, flags, *_rest in map(str.split, nodes.splitlines()):
        details: dict[str, Any] = {
            "nodes": nodes.replace(f"{address} ", f"{address} myself,"),
            "info": {"cluster_state": "ok", "master_link_status": "up"},
            "settings": {**DEFAULTS, "appendonly": "yes", "maxmemory": "1gb"},
            "locations": {}, "unsaved": {}, "login_error": "", "early_start": "", "is_in_memory": False,
            "start_errors": [], "start_doubts": [],
            "shared_file": "", "node_memory": 4 << 30, "backup_jobs": ["/etc/cron.d/redis"],
        }  # fmt: skip
        details.update({key: {**details[key], **own} if isinstance(own, dict) else own for key, own in changes.items()})
        if "fail" not in flags.split(","):
            members.append(
                Member(
                    details,
                    [node_id],
                    instance=address[-4:],
                    host=f"db{address[9]}",
                    pid=1,
                    units=["redis.service"],
                    version="7.0.15",
                )
            )
    return build_cluster("redis_cluster", members)


def change(edit: Callable[[FoundCluster[Any]], object]) -> FoundCluster[Any]:
    edit(cluster := build())
    return cluster


FIRING = {
    "masters-on-one-machine": build("12:7000@17000", "11:7002@17002"),
    "replica-beside-master": build("12:7001@17001", "11:7002@17002"),
    "no-replica": build("slave b", "slave a"),
    "replica-link-down": build(info={"master_link_status": "down"}),
    "failover-off": build("slave a", "slave,nofailover a"),
    "cluster-inconsistent": build("0-5460", "0-5460 [7->-b]"),
    "failed-member": build("f 192", "g 192.0.2.19:7001@17001 slave,fail a 0 0 1 disconnected\nf 192"),
    "no-persistence": build(settings={"appendonly": "no", "save": ""}),
    "restarts-without-data": build(early_start="starts at boot"),
    "masterauth-wrong": build(login_error="masterauth is not set"),
    "next-start-fails": build(start_errors=[["redis.conf:1", "logfile: /log does not exist"]]),
    "saves-fail": build(info={"rdb_last_bgsave_status": "err"}),
    "memory-unlimited": build(node_memory=2 << 30),
    "data-files-shared": build(shared_file="/data/dump.rdb"),
    "no-backup": build(backup_jobs=[]),
    "settings-not-saved": build(unsaved={"appendonly": "differs"}),
    "replica-smaller": change(lambda cluster: cluster.members[3].details["settings"].update(maxmemory="8mb")),
    "overcommit-off": change(lambda cluster: cluster.machines["db1"]["sysctl"].update({"vm.overcommit_memory": "0"})),
    "writes-without-replica": change(lambda cluster: setattr(cluster.members[0], "is_serving", True)),
    "writes-need-all-replicas": build(settings={"min-replicas-to-write": "1"}),
}


def test_each_rule_has_an_example_and_a_sound_cluster_has_no_finding() -> None:
    assert set(FIRING) == {rule.name for rule in RULES}
    assert list_firing(RULES, build()) == []


@pytest.mark.parametrize("rule", FIRING)
def test_an_example_fires_only_its_rule(rule: str) -> None:
    assert list_firing(RULES, FIRING[rule]) == [rule]


def test_two_hosts_on_one_physical_machine_count_as_one() -> None:
    cluster = change(lambda cluster: cluster.machines["db2"].update(physical_id="db1"))
    assert list_firing(RULES, cluster) == ["masters-on-one-machine", "replica-beside-master"]


@pytest.mark.parametrize("silent", [[0], [3], range(6)])
def test_an_instance_that_cannot_be_asked_gives_no_finding(silent: list[int]) -> None:
    cluster = change(lambda cluster: [cluster.members[index].details.update(nodes="", settings={}) for index in silent])
    assert list_firing(RULES, cluster) == []
    assert NotChecked(f"{cluster.members[silent[0]].label} cannot be asked") in [
        own for rule in RULES for own in rule.check(cluster)
    ]


@pytest.mark.parametrize(
    ("line", "name", "running", "differs"),
    [
        ("maxmemory 64mb", "maxmemory", "67108864", False),
        ("maxmemory 64m", "maxmemory", "67108864", True),
        ("cluster-slave-no-failover YES", "cluster-replica-no-failover", "yes", False),
        ("", "cluster-replica-no-failover", "yes", True),
        ("save 900 1\nsave 300 10", "save", "900 1 300 10", False),
        ("appendfsync sometimes", "appendfsync", "everysec", True),
        ("", "save", "", True),
        ("notify-keyspace-events Ex", "notify-keyspace-events", "xE", False),
        ("requirepass hidden-1", "requirepass", "hidden-2", True),
    ],
)
def test_running_values_are_compared_with_the_file(line: str, name: str, running: str, differs: bool) -> None:
    unsaved = find_unsaved(list_written(parse_config(line)), {name: running})
    assert list(unsaved) == [name] * differs
    assert "hidden" not in str(unsaved)


def test_options_of_the_command_line_win_over_the_file(tmp_path: Path) -> None:
    (path := tmp_path / "redis.conf").write_text('port 1\nrequirepass "a b"\n')
    config = parse_command_line(["/usr/bin/env", "redis-server", str(path), "--port", "7000"])
    assert (config.get("port"), config.path) == ("7000", str(path))
    assert read_client_file(f"{path}#requirepass") == "a b"


@pytest.mark.parametrize(
    ("line", "unit", "text"),
    [
        ("", "", "no systemd unit"),
        ("dir /data/b", "a", "for it alone"),
        ("appendonly yes", "a", "old data"),
        ("tls-port 1", "a", "TLS"),
    ],
)
def test_what_cannot_be_taken_over_is_named(tmp_path: Path, line: str, unit: str, text: str) -> None:
    for name in "ab":
        (tmp_path / name).mkdir()
    configs = (parse_config(lines.replace("/data", str(tmp_path))) for lines in (f"dir /data/a\n{line}", "dir /data/b"))
    own, other = (FoundInstance(config, 7000, unit, account=find_account(os.getuid())) for config in configs)
    own.neighbours = [other]
    (obstacle,) = find_obstacles(Mock(), own, ServerSettings({}, {"appendonly": "no"}, ["user default"]))
    assert text in obstacle


def build_exports(cluster: FoundCluster[Any], password: str = "hidden") -> dict[str, Any]:
    values = {**DEFAULTS, "bind": "*", "protected-mode": "no", "appendfsync": "no", "dir": "/data/a", "save": ""}
    export = {
        "obstacles": [],
        "new_dir": "",
        "unit_settings": [],
        "config": "port 1\nrequirepass hidden\nrename-command KEYS hidden-keys\nhz 10\nhz 20",
        "values": {**values, "logfile": "/log", "pidfile": "", "unixsocket": "", "masteruser": ""},
        "users": [f"user default on #{hash_password(password)} ~* +@all", "user shop on #hidden-hash ~cart:* +get"],
        "password": password,
        "binary": "/usr/bin/redis-server",
        "user": "redis",
        "unit": {"LimitNOFILE": "10000", "MemoryMax": "infinity"},
    }
    return {member.label: export for member in cluster.members}


def test_an_adoption_declares_what_runs_and_has_no_secret() -> None:
    adoption = adopt_cluster(build(unsaved={"user shop": "it is in no file"}), build_exports(build()))
    assert adoption.variables["redis_cluster_config"] == {
        "rename-command": ["{{ vault_redis_cluster_directive }}"],
        "hz": "20",
        "shutdown-on-sigterm": "save",
    }
    assert adoption.host_variables["db2"] == {"redis_cluster_address": "192.0.2.12"}
    assert "~cart:* +get" in str(adoption.variables["redis_cluster_users"])
    assert "logfile /log is not kept" in str(adoption.notes)
    assert "hidden" not in str((adoption.variables, adoption.notes))


@pytest.mark.parametrize(
    ("cluster", "password", "text"),
    [
        (build(), "", "the user default"),
        (FIRING["next-start-fails"], "a", "no way back"),
        (FIRING["failed-member"], "a", "192.0.2.19"),
    ],
)
def test_an_adoption_is_refused(cluster: FoundCluster[Any], password: str, text: str) -> None:
    with pytest.raises(ValidationError, match=text):
        adopt_cluster(cluster, build_exports(cluster, password))


def test_a_cluster_without_a_password_keeps_its_clients() -> None:
    exports = build_exports(build(), "")
    exports["db1:7000"].update(users=["user default on nopass ~* +@all"], binary="/home/ann/redis-server", unit={})
    variables = adopt_cluster(build(), exports).variables
    assert variables["redis_cluster_password_enabled"] is False
    assert variables["redis_cluster_unit_extra"] == "ProtectHome=false"


def test_without_config_and_acl_the_files_count() -> None:
    info = {"aof_enabled": "1", "maxmemory": "0", "maxmemory_policy": "noeviction"}
    config = parse_config('save 1 1\nsave ""\nsave 2 2\nsave 3 3\nuser shop reset on >hidden +get')
    settings = complete_settings(ServerSettings(info, {}, []), config, "")
    assert (settings.values["save"], settings.values["appendonly"]) == ("2 2 3 3", "yes")
    assert settings.users == ["user default on nopass ~* &* +@all", f"user shop on #{hash_password('hidden')} +get"]


def test_an_adoption_names_the_consent_for_a_socket_and_the_lost_unit_settings() -> None:
    exports = build_exports(build())
    exports["db1:7000"]["values"]["unixsocket"] = "/run/a"
    exports["db1:7000"]["unit_settings"] = ["User", "Nice", "ExecStartPost"]
    notes = str(adopt_cluster(build(), exports).notes)
    assert "-e redis_cluster_allow_unsafe_change=true" in notes
    assert "ExecStartPost, Nice" in notes


def test_a_refusal_names_the_values_that_differ() -> None:
    exports = build_exports(build())
    exports["db1:7001"] = {**exports["db1:7001"], "user": "ann"}
    with pytest.raises(ValidationError, match="'ann' and 'redis'"):
        adopt_cluster(build(), exports)
