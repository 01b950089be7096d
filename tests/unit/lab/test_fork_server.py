# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A program behaves under the lab's fork server as it does in a new Python process."""

from __future__ import annotations

import os
import signal
import socket
import subprocess
import sys
import time
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from steadfast_lab import fork_client

from plugins.plugin_utils.lab.host import find_ansible_parent

SCRIPT = Path(fork_client.__file__).parents[1] / "inside" / "fork_server.py"
LIBRARIES = find_ansible_parent()


@pytest.fixture(name="init_pid")
def _init_pid(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[int]:
    """Use this host as a machine of the lab. Yield the pid that stands for its init."""
    address = tmp_path / "run" / "fork_server"

    def start(_pid: int, _command: list[str]) -> None:
        subprocess.run([sys.executable, str(SCRIPT), str(address), str(LIBRARIES)], check=True)

    monkeypatch.setattr(fork_client, "ADDRESS", str(address))
    monkeypatch.setattr(fork_client, "run_in", start)
    yield os.getpid()
    for pid in list_server_pids(address):
        os.kill(pid, signal.SIGTERM)


def list_server_pids(address: Path) -> list[int]:
    """Return the pids of the servers for this socket, without their children, which may take a while to exit."""
    parents = {}
    for directory in Path("/proc").glob("[0-9]*"):
        try:
            if os.fsencode(address) in (directory / "cmdline").read_bytes().split(b"\0"):
                parents[int(directory.name)] = int((directory / "stat").read_text().rpartition(") ")[2].split()[1])
        except OSError:
            continue
    return [pid for pid, parent in parents.items() if parent not in parents]


def is_listening(address: str) -> bool:
    """Return whether a server listens there."""
    with socket.socket(socket.AF_UNIX) as caller:
        return caller.connect_ex(address) == 0


def test_a_program_has_its_own_output_errors_code_and_environment(init_pid: int) -> None:
    program = b"import os, sys; print(os.environ['WORD']); print(sys.argv, file=sys.stderr); sys.exit(3)"
    assert fork_client.run_program(init_pid, {"WORD": "mine"}, program) == (3, b"mine\n", b"['']\n")
    assert fork_client.run_program(init_pid, {}, b"import os; print(os.environ.get('WORD'))") == (0, b"None\n", b"")


def test_it_is_the_main_program_and_ends_as_one(init_pid: int) -> None:
    program = b"""
import atexit, sys, __main__
def late(): print(__main__.word)
word = "kept"
atexit.register(late)
print(__name__, sys.modules["__main__"] is __main__, flush=True)
raise ValueError("no")
"""
    code, output, errors = fork_client.run_program(init_pid, {}, program) or (0, b"", b"")
    assert (code, output) == (1, b"__main__ True\nkept\n")
    assert errors.endswith(b"ValueError: no\n")


def test_a_signal_gives_a_negative_exit_code(init_pid: int) -> None:
    assert fork_client.run_program(init_pid, {}, b"import os; os.kill(os.getpid(), 15)") == (-15, b"", b"")


def test_each_has_a_fresh_state_and_one_process_serves_all(init_pid: int) -> None:
    program = b"""
import os
from ansible.module_utils import basic
print(os.getsid(0) == os.getpid(), basic.__dict__.setdefault("tasks", 0), basic.__file__)
basic.tasks += 1
"""
    first = fork_client.run_program(init_pid, {}, program)
    assert first == (0, f"True 0 {LIBRARIES}/ansible/module_utils/basic.py\n".encode(), b"")
    assert fork_client.run_program(init_pid, {}, program) == first
    assert len(list_server_pids(Path(fork_client.ADDRESS))) == 1


def test_a_module_is_the_one_that_the_task_brings(init_pid: int, tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "task.zip", "w") as packed:
        packed.writestr("ansible/modules/ping.py", "print('mine')")
        packed.writestr("ansible/modules/__init__.py", "")
    program = f"""
import runpy, sys
sys.path.insert(0, "{tmp_path}/task.zip")
runpy.run_module("ansible.modules.ping", run_name="__main__", alter_sys=True)
"""
    assert fork_client.run_program(init_pid, {}, program.encode()) == (0, b"mine\n", b"")


def test_a_dead_server_is_started_again(init_pid: int) -> None:
    assert fork_client.run_program(init_pid, {}, b"print(1)") == (0, b"1\n", b"")
    (first,) = list_server_pids(Path(fork_client.ADDRESS))
    os.kill(first, signal.SIGKILL)
    while is_listening(fork_client.ADDRESS):  # a process that is ending has its sockets open for a while
        time.sleep(0.01)
    assert fork_client.run_program(init_pid, {}, b"print(2)") == (0, b"2\n", b"")
    (second,) = list_server_pids(Path(fork_client.ADDRESS))
    assert second != first


def test_the_result_is_none_if_no_server_starts(init_pid: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fork_client, "run_in", lambda *_: (1, b"", b"no ansible here"))
    assert fork_client.run_program(init_pid, {}, b"print(1)") is None


@pytest.mark.parametrize(
    ("line", "settings"),
    [
        ("/bin/sh -c /usr/bin/python3", {}),
        ("/bin/sh -c '/usr/bin/python3.13 && sleep 0'", {}),
        ("/bin/sh -c 'http_proxy=http://10.0.0.1:3142 no_proxy='\"'\"'a b'\"'\"' /usr/bin/python3.11 && sleep 0'",
         {"http_proxy": "http://10.0.0.1:3142", "no_proxy": "a b"}),
        ("/bin/sh -c 'PATH=$PATH:/opt /usr/bin/python3'", None),
        ("/bin/sh -c '/usr/bin/python3 && sleep 10'", None),
        ("/bin/sh -c '/usr/bin/python3 /root/module.py'", None),
        ("/bin/sh -c '( umask 77 && mkdir -p /root/.ansible/tmp )'", None),
        ("/bin/sh -c 'sudo -u nobody /usr/bin/python3'", None),
        ("sudo -H -S -n -u nobody /bin/sh -c /usr/bin/python3", None),
        ("/bin/sh -c 'echo \"'", None),
    ],
)  # fmt: skip
def test_only_python_without_arguments_uses_the_server(line: str, settings: dict[str, str] | None) -> None:
    assert fork_client.parse_python_environment(line) == settings
