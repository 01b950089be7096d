# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Busy is not dead: each kind of server, with each way to hang, for the checks of all three systems."""

from __future__ import annotations

import contextlib
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from module_utils.daemon.host.process.connections import Request, Requests
from module_utils.host.process import poll
from module_utils.pipeline.variables.health_checks import build_command
from module_utils.programs.busy_service import is_check_excused
from module_utils.programs.user_commands import run_user_command

pytestmark = pytest.mark.needs_root
CGROUPS = next(filter(Path.is_dir, map(Path, ("/sys/fs/cgroup/unified", "/sys/fs/cgroup"))))
TIMEOUT_S = 0.6
#: Another user fills the queue of a socket of its own, and then stops.
STRANGER = """
import os, signal, socket
os.setuid(61234)
listener = socket.socket(socket.AF_UNIX)
listener.bind("")
listener.listen(1000)
clients = [socket.socket(socket.AF_UNIX) for _client in range(500)]
for client in clients:
    client.connect(listener.getsockname())
os.kill(os.getpid(), signal.SIGSTOP)
"""
#: the server and its backend, each with its kind and the seconds of a request
SERVERS = {
    "workers that sleep": [("pool", 0.2)],
    "workers that wait for a slow backend": [("pool", 0), ("proxy", 60)],
    "no connection to spare": [("closing", 0), ("proxy", 60)],
    "a proxy before a busy backend": [("proxy", 0), ("pool", 0.2)],
    "a proxy before a Unix socket": [("proxy", 0), ("unix", 0.2)],
    "no connection to spare, and a Unix socket": [("closing", 0), ("unix", 60)],
}
#: The backend hangs where the check reaches it. Workers that already wait for one cannot hang any further.
HANGS = [
    *((server, hang) for server in SERVERS for hang in ("SIGSTOP", "freezer")),
    *(
        (server, hang)
        for server in ("workers that sleep", "a proxy before a busy backend", "a proxy before a Unix socket")
        for hang in ("SIGUSR1", "SIGUSR2")
    ),
]


class Server:
    def __init__(self, kind: str, seconds: float, backend: Server | None) -> None:
        self.kind = kind
        self.cgroup = CGROUPS / f"steadfast-test-{os.getpid()}-{bool(backend)}"
        self.cgroup.mkdir()
        command = [sys.executable, str(Path(__file__).with_name("busy_server.py")), kind, str(seconds)]
        self.process = subprocess.Popen(
            ["sh", "-c", f'echo $$ > {self.cgroup}/cgroup.procs && exec "$@"', "sh", *command]
            + ([str(backend.port)] if backend else []),
            stdout=subprocess.PIPE,
        )
        self.port = self.process.stdout.readline().decode().strip()

    def hang(self, way: str) -> None:
        if way == "freezer":
            (self.cgroup / "cgroup.freeze").write_text("1")
        else:
            self.process.send_signal(getattr(signal, way))

    def close(self) -> None:
        self.process.kill()
        self.process.communicate()
        assert poll(lambda: "populated 0" in (self.cgroup / "cgroup.events").read_text(), bool, 10, 0.01)
        self.cgroup.rmdir()


@contextlib.contextmanager
def start_crowded(name: str) -> Iterator[list[Server]]:
    with contextlib.ExitStack() as stack:
        has_ended = threading.Event()
        servers: list[Server] = []
        for kind, seconds in reversed(SERVERS[name]):
            servers.insert(0, Server(kind, seconds, servers[0] if servers else None))
            stack.callback(servers[0].close)
        stack.callback(has_ended.set)

        def ask() -> None:
            while not has_ended.wait(0.05):
                with (
                    contextlib.suppress(OSError),
                    socket.create_connection(("127.0.0.1", int(servers[0].port))) as user,
                ):
                    user.sendall(b"GET / HTTP/1.0\r\n\r\n")
                    user.recv(100)

        for _user in range(60):
            threading.Thread(target=ask, daemon=True).start()
        time.sleep(0.3)
        yield servers


def list_checks(port: str, directory: Path) -> list[Callable[[], bool]]:
    """Return one try of heartbeat, and one of keepalived and Pacemaker. Each returns whether it has passed."""
    url = f"http://127.0.0.1:{port}/"
    requests = Requests()
    command = build_command({"url": url})

    def run_curl() -> bool:
        error = run_user_command(command, "nobody", TIMEOUT_S)
        assert error, "the server is not busy enough"
        return is_check_excused(command, error, str(directory / "snapshot"))

    return [lambda: not requests.send(Request((url,), TIMEOUT_S, "check")), run_curl]


@pytest.mark.parametrize("name", SERVERS)
def test_a_busy_server_passes(name: str, tmp_path: Path) -> None:
    with start_crowded(name) as servers:
        url = f"http://127.0.0.1:{servers[0].port}/"
        assert Requests().send(Request((url,), TIMEOUT_S)), "a check with primary_only has no excuse"
        for check in list_checks(servers[0].port, tmp_path):
            assert any(check() for _try in range(3))


@pytest.mark.slow
@pytest.mark.parametrize(("name", "way"), HANGS)
def test_a_server_that_hangs_under_the_same_load_fails(name: str, way: str, tmp_path: Path) -> None:
    with start_crowded(name) as servers:
        servers[servers[0].kind == "proxy"].hang(way)
        time.sleep(0.3)
        for check in list_checks(servers[0].port, tmp_path):
            assert not any(check() for _try in range(3))


@pytest.mark.parametrize("name", [name for name, parts in SERVERS.items() if parts[-1][1] == 60])
def test_to_wait_for_a_stopped_backend_on_this_node_is_no_excuse(name: str, tmp_path: Path) -> None:
    with start_crowded(name) as servers:
        servers[1].hang("SIGSTOP")
        for check in list_checks(servers[0].port, tmp_path):
            assert not any(check() for _try in range(2))


def test_the_queue_of_another_user_does_not_count(tmp_path: Path) -> None:
    with subprocess.Popen([sys.executable, "-c", STRANGER]) as stranger, contextlib.ExitStack() as stack:
        stack.callback(stranger.kill)
        assert os.WIFSTOPPED(os.waitpid(stranger.pid, os.WUNTRACED)[1])
        servers = stack.enter_context(start_crowded("a proxy before a Unix socket"))
        for check in list_checks(servers[0].port, tmp_path):
            assert any(check() for _try in range(3))
