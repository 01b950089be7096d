# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the check-up reads of the next start of an instance: its unit, its lines, its paths and its users."""

from __future__ import annotations

import os
from pathlib import Path
from unittest.mock import MagicMock, Mock

import pytest
from module_utils.host import systemd
from module_utils.host.accounts import ROOT
from module_utils.systems.redis_cluster.config.acl import hash_password
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.config.replies import parse_nodes
from module_utils.systems.redis_cluster.read import next_start, reader, settings
from module_utils.systems.redis_cluster.read.resp import Credentials
from module_utils.systems.redis_cluster.read.state import _read_known_members
from module_utils.systems.redis_cluster.rules.files import describe_users


def test_disabled_instances_of_a_template_are_asked_for(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "cache@.service").write_text("ExecStart=/usr/bin/redis-server /opt/%i.conf")
    monkeypatch.setattr(systemd, "ADMIN_DIR", str(tmp_path))
    systemd.list_commands(run := Mock(return_value=(0, "", "")), "redis-server")
    assert "cache@*.service" in run.call_args[0][0]


def test_an_instance_without_a_login_is_known_by_its_open_file(tmp_path: Path) -> None:
    (path := tmp_path / "nodes-1.conf").write_text("a 192.0.2.1:1@2 myself,master - 0 0 1 connected\n")
    with path.open():
        assert [line.id for line in reader.read_open_nodes(os.getpid(), ROOT)] == ["a"]


@pytest.mark.parametrize(
    ("line", "count"),
    [("hidden 5", 1), ("maxmemory 1gb # a", 1), ("maxmemory 1GiB", 1), ("maxmemory 1GB", 0), ("user a on", 0)],
)
def test_lines_that_came_after_the_start_are_judged(line: str, count: int) -> None:
    errors = list(next_start.find_bad_lines(parse_config(line, "/a"), ["/a"], {"maxmemory": "0"}))
    assert len(errors) == count
    assert "hidden" not in str(errors)
    assert not any(next_start.find_bad_lines(parse_config(line, "/a"), [], {}))


@pytest.mark.parametrize(
    ("line", "count"),
    [("logfile @/a/log", 1), ("logfile @/log", 0), ('logfile ""', 0), ("aclfile @/a", 1), ("dir @/a", 1)],
)
def test_a_start_needs_its_paths(line: str, count: int, tmp_path: Path) -> None:
    config = parse_config(line.replace("@", str(tmp_path))).extend({"dir": "/"})
    assert len(list(next_start.find_bad_paths(config, os.getpid()))) == count


def test_users_are_compared_with_the_files_and_between_members() -> None:
    config = parse_config("user a on >b +get")
    users = ["user default on nopass", f"user a on #{hash_password('b')}"]
    assert not settings.find_unsaved_users(config, "", users)
    assert set(settings.find_unsaved_users(config, "user c", ["user a on", "user d"])) == {"user:a", "user:c", "user:d"}
    assert describe_users(users[:1], str, "7").items() - describe_users(users, str, "7").items()


@pytest.mark.parametrize(
    "text", ["user a on\nuser a off", "user a on\naclfile /b", "rename-command a b\nrename-command A c"]
)
def test_lines_that_exclude_each_other_are_found(text: str) -> None:
    assert len(list(next_start.find_bad_lines(parse_config(text, "/a"), ["/a"], {"aclfile": ""}))) == 1


def test_a_start_needs_to_write_its_state(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "nodes.conf"
    assert "another id" in next(next_start.find_bad_state(str(path), "/none", os.getpid())).message
    path.touch(0o644)
    assert not any(next_start.find_bad_state(str(path), "/none", os.getpid()))
    monkeypatch.setattr(f"{next_start.find_bad_state.__module__}.read_text", lambda _path: "Uid:\t54321")
    assert "may not write" in next(next_start.find_bad_state(str(path), "/none", os.getpid())).message


def test_a_saved_member_without_a_plain_port_has_its_tls_port() -> None:
    (line,) = parse_nodes("a 192.0.2.1:0@17100,,tls-port=7100,shard-id=b master - 0 0 1 connected")
    assert line.address == "192.0.2.1:7100"


@pytest.mark.parametrize(
    ("saved", "uses_tls", "port"),
    [
        ("7000@17000,,tls-port=8000", True, 8000),
        ("7000@17000,,tls-port=8000", False, 7000),
        pytest.param("8000@17000,", True, 8000, id="Redis 7.0"),
    ],
)
def test_a_member_with_both_ports_is_asked_at_the_port_of_its_protocol(saved: str, uses_tls: bool, port: int) -> None:
    member = MagicMock()
    member.connect().__enter__().call.return_value = "a 192.0.2.1:7000@17000 master - 0 0 1 connected"
    member.read_nodes.return_value = parse_nodes(f"a 192.0.2.1:{saved} master - 0 0 1 connected")
    (line,) = _read_known_members(member, Credentials(uses_tls=uses_tls))
    assert line.port == port
