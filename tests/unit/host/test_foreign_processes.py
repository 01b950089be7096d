# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a process says of itself is no evidence, and one process cannot keep root from reading another."""

from __future__ import annotations

import signal
import socket
import struct
import subprocess
import sys
from pathlib import Path

import pytest
from module_utils.host import inspection as node_module
from module_utils.host.accounts import Account, acting_as
from module_utils.host.inspection import Inspector
from module_utils.host.listeners import parse_listeners
from module_utils.host.peers import is_unit_process
from module_utils.host.process_table import Process, parse_account, parse_unit_name
from module_utils.systems.tomcat.read import ajp


def build_process(pid: int, uid: int, unit: str = "") -> Process:
    return Process(pid, 1, "java", ["java"], unit, False, Account(uid, uid))


@pytest.mark.parametrize("layout", ["Q", "I"])
@pytest.mark.parametrize(
    ("uid", "at_start", "expected"),
    [
        pytest.param(0, (0, 0), (0, False), id="root"),
        pytest.param(33, (0, 0), (33, False), id="has dropped its rights, or lies"),
        pytest.param(1000, (1000, 0), (1000, True), id="su at its prompt"),
        pytest.param(0, (1000, 0), (1000, True), id="sudo while it is root"),
    ],
)
def test_the_account_is_who_has_started_it(layout: str, uid: int, at_start: tuple[int, int], expected: object) -> None:
    status = f"Name:\ta\nUid:\t{uid}\t0\t0\t0\nGid:\t5\t5\t5\t5\nGroups:\t\n"
    vector = struct.pack(f"12{layout}", 11, at_start[0], 12, at_start[1], 13, 5, 14, 5, 6, 4096, 0, 0)
    account, is_setuid = parse_account(status, vector)
    assert (account.uid, is_setuid) == expected


@pytest.mark.parametrize("root", ["", "/machine.slice/box.scope"])
@pytest.mark.parametrize(
    ("group", "expected"),
    [
        ("system.slice/system-redis.slice/redis@1.service", "redis@1"),
        ("system.slice/runner.service/redis.service", "runner"),
        ("user.slice/user-1000.slice/user@1000.service/system.slice/redis.service", ""),
        ("user.slice/user-1000.slice/session-1.scope/redis.service", ""),
    ],
)
def test_only_a_system_unit_counts(root: str, group: str, expected: str) -> None:
    assert parse_unit_name(f"0::{root}/{group}\n", f"0::{root}/init.scope\n") == expected


@pytest.mark.parametrize(
    ("unit", "properties", "expected"),
    [
        ("a.service", "MainPID=7", True),
        ("a.service", "MainPID=2\nUID=1000", True),
        ("a.service", "MainPID=0\nActiveState=active", True),
        ("postfix.service", "MainPID=2\nUID=[not set]\nActiveState=active", False),
        ("cron.service", "MainPID=0\nActiveState=active", False),
    ],
)
def test_what_a_unit_starts_for_a_user_is_not_its_own(unit: str, properties: str, expected: bool) -> None:
    assert is_unit_process(lambda _command: (0, properties, ""), build_process(7, 1000, unit)) == expected


@pytest.mark.parametrize("name", ['a",pid=812,', '",pid=8,fd=1)', "a\nb", " ino:1", " uid:0 ino:"])
def test_a_name_cannot_give_a_socket_to_another_process_or_user(name: str) -> None:
    group = '/a ("a",pid=1,fd=1) uid:0 \rtcp LISTEN 0 1 *:1 *:*'
    output = f'tcp LISTEN 0 1 *:7000 *:* users:(("{name}",pid=900,fd=3)) uid:1000 ino:5 sk:1 cgroup:{group} <->\n'
    assert [(entry["pids"], entry["uid"]) for entry in parse_listeners(output, {})] == [([900], 1000)]


def test_a_user_uses_up_only_its_own_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(node_module, "ACCOUNT_LIMIT_S", 0.05)
    node = Inspector(lambda _command: (0, "", ""))
    assert node.examine(build_process(7, 61001), signal.pause) is None
    assert node.examine(build_process(8, 61002), lambda: "another number without a name") is None
    assert node.examine(build_process(9, 0), lambda: "real") == "real"
    assert (set(node.not_checked), node.unread_servers) == ({7, 8}, set())


def test_a_user_cannot_fill_the_memory() -> None:
    node = Inspector(lambda _command: (0, "", ""))
    assert node.examine(build_process(7, 61001), lambda: len(bytes(1 << 30))) is None
    assert "MemoryError" in node.not_checked[7]


def test_a_real_server_that_cannot_be_read_is_more_than_a_gap() -> None:
    node = Inspector(lambda _command: (0, "", ""))
    node.examine(build_process(7, 0), lambda: int("secret"))
    assert node.unread_servers == {7}
    assert "secret" not in node.not_checked[7]


@pytest.mark.needs_root
def test_the_ajp_secret_does_not_go_to_a_user_who_has_taken_the_port() -> None:
    with acting_as(Account(61001, 61001)):
        server = socket.create_server(("127.0.0.1", 0))
    with server:
        with pytest.raises(ajp.AjpError, match="belongs to the user 61001"):
            ajp.get_status(*server.getsockname(), "/", "secret", 1, uid=61002)
        with server.accept()[0] as connection:
            assert connection.recv(100) == b""


@pytest.mark.needs_root
def test_a_secondary_address_is_local_and_one_that_can_only_be_bound_is_not(project: Path) -> None:
    script = """
        ip link set lo up; ip link add v0 up type veth peer v1; ip link set v1 up
        ip address add 192.0.2.1/24 dev v0; ip address add 192.0.2.2/24 dev v0
        echo 1 >/proc/sys/net/ipv4/ip_nonlocal_bind
       "$0" -c 'import sys; from module_utils.host.peers import *; print(*filter(is_local_address, sys.argv[1:]))' "$@"
    """
    local = ["192.0.2.1", "192.0.2.2", "127.0.0.2", "::1"]
    command = ["unshare", "--net", "sh", "-ec", script, sys.executable, *local, "192.0.2.3"]
    assert subprocess.check_output(command, cwd=project / "plugins", text=True).split() == local
