# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test starts and snapshots with the real server."""

from __future__ import annotations

import os
import pwd
import socket
from pathlib import Path
from typing import Any

import pytest
from module_utils.systems.redis_cluster.change.instance import sandbox
from module_utils.systems.redis_cluster.change.instance.sandbox import ConfigRejected, run_test_server
from module_utils.systems.redis_cluster.change.instance.snapshot import serve_snapshot
from module_utils.systems.redis_cluster.change.transfer import TransferError
from module_utils.systems.redis_cluster.config.acl import hash_password
from module_utils.systems.redis_cluster.config.instance import InstanceFiles
from module_utils.systems.redis_cluster.config.parser import parse_config

PROGRAM = "/usr/bin/redis-check-rdb"
SECRET = "correct horse battery"
ME = pwd.getpwuid(os.getuid()).pw_name


@pytest.fixture
def binary(tmp_path: Path) -> str:
    """The server under its own name."""
    path = tmp_path / "redis-server"
    path.symlink_to(PROGRAM)
    return str(path)


def files(more_users: str = "", **settings: Any) -> InstanceFiles:
    desired = {
        # where the real instance would be, and this machine is not
        "port": 7000, "bind": "192.0.2.1", "dir": "/nonexistent/7000", "aclfile": "/nonexistent/7000.acl",
        "unixsocket": "/nonexistent/socket", "cluster-enabled": "yes", "cluster-port": 17000,
        "masterauth": f'"{SECRET}"', **settings,
    }  # fmt: skip
    text = "".join(f"{name} {value}\n" for name, value in desired.items())
    acl = f"user default on #{hash_password(SECRET)} #{hash_password('former')} ~* +@all\n{more_users}"
    return InstanceFiles(parse_config(text, "/7000.conf"), text, acl)


def test_a_test_start_returns_the_settings_of_the_server(binary: str) -> None:
    settings = run_test_server(binary, ME, files(maxmemory="64mb", save="900 1"))
    assert settings.values["maxmemory"] == str(64 * 1024**2)
    assert settings.values["save"] == "900 1"
    assert "cluster-enabled" in settings.immutable
    assert "maxmemory" not in settings.immutable
    (line,) = settings.users
    assert hash_password("former") in line


@pytest.mark.parametrize(
    "settings",
    [
        {"no-such-directive": "1"},
        {"slowlog-max-len": "many"},
        {"tls-port": 7000, "tls-cert-file": "/nonexistent/cert"},
        {"loadmodule": "/nonexistent/module.so"},
    ],
)
def test_a_test_start_finds_invalid_settings(binary: str, settings: dict[str, Any]) -> None:
    with pytest.raises(ConfigRejected):
        run_test_server(binary, ME, files(**settings))


def test_a_misspelt_directive_gets_a_suggestion(binary: str) -> None:
    with pytest.raises(ConfigRejected, match=r"maxmemory-polcy.*did you mean maxmemory-policy\?"):
        run_test_server(binary, ME, files(**{"maxmemory-polcy": "noeviction"}))
    # known, but with a word too much: there is nothing to guess
    with pytest.raises(ConfigRejected) as settings:
        run_test_server(binary, ME, files(hz="10 20"))
    assert "did you mean" not in str(settings.value)


def test_a_test_start_chooses_other_ports_if_they_were_taken(binary: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with socket.socket() as taken, socket.socket() as free:
        for probe in (taken, free):
            probe.bind(("127.0.0.1", 0))
        taken.listen()
        first, second = (int(probe.getsockname()[1]) for probe in (taken, free))
    ports = iter([(first, first), (first, second)])
    monkeypatch.setattr(sandbox, "_find_free_ports", lambda: next(ports))
    assert run_test_server(binary, ME, files()).values["cluster-enabled"] == "yes"


def test_a_test_start_leaves_nothing_behind(binary: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    run_test_server(binary, ME, files())
    assert [path.name for path in tmp_path.iterdir()] == ["redis-server"]


def test_an_error_of_the_server_has_file_and_line_and_no_value(binary: str) -> None:
    with pytest.raises(ConfigRejected) as caught:
        run_test_server(binary, ME, files(masterauht="hidden"))
    assert (caught.value.error.path, caught.value.error.line) == ("/7000.conf", 9)
    assert "hidden" not in str(caught.value)
    with pytest.raises(ConfigRejected) as caught:
        run_test_server(binary, ME, files("user app on >hidden +nonsense"))
    assert (caught.value.error.path, caught.value.error.line) == ("/nonexistent/7000.acl", 2)
    assert "hidden" not in str(caught.value)


def test_a_test_start_writes_no_file_of_the_real_instance(binary: str, tmp_path: Path) -> None:
    run_test_server(binary, ME, files(logfile=tmp_path / "log", pidfile=tmp_path / "pid", daemonize="yes"))
    assert [path.name for path in tmp_path.iterdir()] == ["redis-server"]


def empty(directory: Path) -> str:
    """A snapshot of nothing: version 9, no database, end of file without a checksum."""
    path = directory / "empty.rdb"
    path.write_bytes(b"REDIS0009\xff" + bytes(8))
    return str(path)


def test_half_a_snapshot_is_refused(binary: str, tmp_path: Path) -> None:
    broken = tmp_path / "broken.rdb"
    broken.write_bytes(b"REDIS0009\xfe\x00\x00\x03abc")
    with pytest.raises(TransferError), serve_snapshot(binary, ME, str(broken)):
        pass
