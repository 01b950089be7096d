# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis and Elasticsearch against real processes, links and pipes of another account."""

from __future__ import annotations

import contextlib
import os
import pwd
import signal
import socket
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from module_utils.checkup.grouping import _group_by_keys
from module_utils.host import inspection as checkup_node
from module_utils.host.accounts import find_account
from module_utils.host.process import poll
from module_utils.systems.elasticsearch.change import apply, keystore
from module_utils.systems.elasticsearch.config.service import Service
from module_utils.systems.elasticsearch.read import api, local
from module_utils.systems.elasticsearch.read import reader as elasticsearch
from module_utils.systems.redis_cluster.change.instance import snapshot
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.programs import guard
from module_utils.systems.redis_cluster.read import reader as redis
from module_utils.systems.redis_cluster.read import resp
from module_utils.systems.redis_cluster.read.former import choose_dir
from module_utils.systems.redis_cluster.read.found import FoundInstance
from module_utils.systems.redis_cluster.read.local import LocalInstance

pytestmark = pytest.mark.needs_root

FAKE = Path(__file__).parents[2] / "security" / "fake_database.py"
USER = pwd.getpwnam("daemon")
MAIN_CLASS = "org.elasticsearch.bootstrap.Elasticsearch"
#: (name, port, …) -> the directory of the process
Start = Callable[..., Path]


def run(command: Sequence[str], **_options: object) -> tuple[int, str, str]:
    if command[0] == "systemctl":
        return 0, "", ""
    process = subprocess.run(command, capture_output=True, text=True, check=False)
    return process.returncode, process.stdout, process.stderr


@pytest.fixture
def root() -> Iterator[Path]:
    """A directory that all users can enter, with a secret of root. A read that hangs ends the test."""
    handler = signal.signal(signal.SIGALRM, lambda *_arguments: pytest.fail("it hangs"))
    signal.alarm(30)
    with tempfile.TemporaryDirectory() as name:
        Path(name).chmod(0o755)
        Path(name, "secret").write_text("requirepass horse\nmasterauth horse\n")
        Path(name, "secret").chmod(0o600)
        yield Path(name)
    signal.alarm(0)
    signal.signal(signal.SIGALRM, handler)


@pytest.fixture
def port() -> int:
    for number in range(10000 + os.getpid() % 9000, 20000):
        with (
            contextlib.suppress(OSError),
            socket.create_server(("", number)),
            socket.create_server(("", number + 10000)),
        ):
            return number
    raise AssertionError("no port is free")


def make_home(root: Path, name: str) -> Path:
    (root / name).mkdir()
    os.chown(root / name, USER.pw_uid, USER.pw_gid)
    return root / name


@pytest.fixture
def start(root: Path, port: int, monkeypatch: pytest.MonkeyPatch) -> Iterator[Start]:
    processes: list[subprocess.Popen[bytes]] = []
    read_processes = checkup_node.read_processes

    def start_fake(name: str, config: str = "", uid: int = USER.pw_uid) -> Path:
        home = make_home(root, str(len(processes)))
        (home / "config").mkdir()
        (home / "config/elasticsearch.yml").write_text(f"http.port: {port}\ndiscovery.seed_hosts: [192.0.2.1]\n")
        (home / "fake.py").write_text(FAKE.read_text())
        words = [name, f"{home}/log", f"127.0.0.{len(processes) + 1}", str(port), config, "[cluster]", MAIN_CLASS]
        processes.append(
            subprocess.Popen(["/usr/bin/python3", "fake.py", *words], cwd=home, user=uid, group=uid, extra_groups=[])
        )
        assert poll((home / "log").exists, bool, 20, 0.02)
        return home

    def read_fakes() -> list[Any]:
        pids = [process.pid for process in processes]
        return [replace(process, unit="") for process in read_processes() if process.pid in pids]

    monkeypatch.setattr(checkup_node, "read_processes", read_fakes)
    yield start_fake
    for process in processes:
        process.kill()
        process.wait()


def read_redis_members(node: checkup_node.Inspector) -> list[Any]:
    return [member for state in redis.find_states(node) for member in redis.list_members(state)]


def test_a_fake_redis_gets_no_password_from_a_closed_directory(root: Path, start: Start) -> None:
    (root / "closed").mkdir(mode=0o700)
    (root / "closed/redis.conf").write_text("requirepass horse\n")
    home = start("redis", f"{root}/closed/redis.conf")
    node = checkup_node.Inspector(run)
    members = read_redis_members(node)
    assert "horse" not in (home / "log").read_text()
    assert members == []
    assert "Permission denied" in str(node.not_checked)


def test_a_fake_redis_neither_replaces_nor_joins_a_member(start: Start, port: int) -> None:
    nodes = f"a 127.0.0.1:{port} myself,master - 0 0 1 connected 0-9\nb 192.0.2.1:1 master - 0 0 2 connected\n"
    for uid in (0, USER.pw_uid):
        (start("redis", uid=uid) / "nodes").write_text(nodes)
    assert [len(group) for group in _group_by_keys(read_redis_members(checkup_node.Inspector(run)))] == [1, 1]


def test_a_member_of_another_user_joins_if_the_cluster_has_a_link_to_it(start: Start, port: int) -> None:
    lines = [f"{number} 127.0.0.{number}:{port} {{}}master - 0 0 1 connected\n" for number in (1, 2)]
    (start("redis") / "nodes").write_text("".join(lines).format("myself,", ""))
    (start("redis", uid=0) / "nodes").write_text("".join(lines).format("", "myself,"))
    assert [len(group) for group in _group_by_keys(read_redis_members(checkup_node.Inspector(run)))] == [2]


def test_a_user_at_the_port_of_a_stopped_redis_gets_no_password(start: Start, port: int) -> None:
    home = start("redis")
    with pytest.raises(resp.Unreachable, match="belongs to the user daemon"):
        resp.Client("127.0.0.1", port, resp.Credentials(password="horse")).close()
    assert (home / "log").read_text() == ""


def test_a_member_that_the_cluster_has_lost_gets_no_password(start: Start, port: int) -> None:
    start("redis", uid=0)
    with pytest.raises(resp.Unreachable, match="no link"):
        resp.Client("127.0.0.1", port, resp.Credentials(password="horse", suspects=[f"127.0.0.1:{port}"])).close()


def test_an_adopted_redis_does_not_get_a_directory_of_root(root: Path) -> None:
    instance = FoundInstance(parse_config(f"dir {root}"), 7000, "", account=find_account("daemon"))
    assert choose_dir(instance) == f"{root}/steadfast-7000"


def test_an_endless_reply_of_redis_is_cut_off(start: Start, port: int) -> None:
    (start("redis") / "endless").touch()
    with resp.Client("127.0.0.1", port) as client, pytest.raises(resp.Unreachable, match="too long"):
        client.call("INFO")


def test_the_runtime_files_of_redis_name_nothing_of_root(root: Path) -> None:
    (make_home(root, "7000") / "known.conf").write_text(
        f"include {root}/secret\ntls-cluster yes\ntls-key-file {root}/secret\n"
    )
    instance = LocalInstance({"service_name": "x", "unit_dir": str(root), "runtime_dir": str(root)}, 7000)
    assert instance.started.config.get("masterauth") == ""
    assert instance.client_files == {}


def test_a_pipe_in_place_of_the_guards_record_is_not_read(root: Path) -> None:
    os.mkfifo(root / guard.RECORD)
    assert guard.find_refusal(str(root)) == ""


def write_marking_program(path: Path, mark: Path) -> None:
    path.parent.mkdir(exist_ok=True)
    path.write_text(f"#!/bin/sh\nid -u >>{mark}\n")
    path.chmod(0o755)


def test_root_does_not_run_a_redis_that_a_user_can_replace(root: Path) -> None:
    home = make_home(root, "home")
    write_marking_program(home / "redis-server", home / "mark")
    with pytest.raises(OSError, match="not run as root"), snapshot.serve_files(f"{home}/redis-server", "root", str):
        pass
    assert not (home / "mark").exists()


def test_the_keystore_tool_runs_as_the_account(root: Path) -> None:
    home = make_home(root, "home")
    write_marking_program(home / "bin/elasticsearch-keystore", home / "mark")
    (home / keystore.FILE).touch()
    node = local.LocalNode(run, service=Service(service_user="daemon", service_group="daemon"))
    node.unit = {"Environment": f"ES_HOME={home} ES_PATH_CONF={home}"}
    keystore.find_changed_secrets(node, {"a": "b"})
    assert (home / "mark").read_text() == f"{USER.pw_uid}\n"


def test_a_link_in_the_configuration_does_not_open_a_directory_of_root(root: Path) -> None:
    home = make_home(root, "config")
    (root / "victim").mkdir(mode=0o700)
    (home / "jvm.options.d").symlink_to(root / "victim")
    os.lchown(home / "jvm.options.d", USER.pw_uid, USER.pw_gid)
    with contextlib.suppress(OSError):
        apply._set_permissions(Service(service_group="daemon"), str(home))
    assert (root / "victim").stat().st_mode & 0o7777 == 0o700


@pytest.mark.parametrize("named", ["elasticsearch", "daemon"])
def test_only_a_named_account_gets_the_password_of_elasticsearch(start: Start, named: str) -> None:
    home = start("java")
    node = local.locate_node(local.LocalNode(run, "elastic", "horse", Service(service_user=named)))
    with pytest.raises((api.ApiError, api.Unreachable)):
        node.client.get("/")
    assert ("Authorization" in (home / "log").read_text()) == (named == "daemon")


def test_a_fake_elasticsearch_is_not_taken_for_the_node(start: Start) -> None:
    start("java")
    real = start("java", uid=0)
    assert local.locate_node(local.LocalNode(run)).home == str(real)


def test_a_pipe_of_one_elasticsearch_does_not_hide_another(start: Start) -> None:
    file = start("java") / "config/elasticsearch.yml"
    file.unlink()
    os.mkfifo(file)
    real = start("java")
    (state,) = elasticsearch.find_states(checkup_node.Inspector(run))
    assert state["files"]["places"][""].startswith(str(real))


def test_an_endless_answer_of_elasticsearch_is_cut_off(start: Start, port: int) -> None:
    (start("java") / "endless").touch()
    with pytest.raises(api.Unreachable, match="too long"):
        api.Client("127.0.0.1", port, api.Credentials()).get("/")
