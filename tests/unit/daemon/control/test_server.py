# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real server and the real client over a real socket."""

from __future__ import annotations

import os
import select
import socket
import stat
import threading
from typing import TYPE_CHECKING, Any

import pytest
from module_utils.daemon.control.client import Busy, NotRunning, send_request
from module_utils.daemon.control.protocol import LINE_LIMIT, Request
from module_utils.daemon.control.server import MAX_CLIENTS, ControlServer, Credentials, Reply
from module_utils.daemon.host.loop import Loop

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path


class Service:
    def __init__(self, directory: Path) -> None:
        self.path = directory / "control.sock"
        self.loop = Loop()
        self.seen: list[tuple[Request, Credentials]] = []
        self.later: list[Reply] = []
        self.server = ControlServer(self.loop, self.serve)
        self.server.open(str(self.path))

    def serve(self, request: Request, peer: Credentials, reply: Reply) -> None:
        self.seen.append((request, peer))
        if request.command == "status":
            reply({"schema_version": 1, "filler": "x" * 500_000})
        else:
            self.later.append(reply)

    def run_until(self, condition: Callable[[], object]) -> None:
        for _ in range(2000):
            if condition():
                return
            self.loop.call_at(self.loop.now() + 5_000_000, lambda: None)
            self.loop.run_once(lambda: None, lambda late: None, lambda: None)
        raise AssertionError("it never came")

    def ask(self, request: dict[str, Any]) -> dict[str, Any]:
        answers: list[Any] = []

        def client() -> None:
            try:
                answers.append(send_request(request, str(self.path.parent)))
            except OSError as error:
                answers.append(error)

        thread = threading.Thread(target=client)
        thread.start()
        self.run_until(lambda: answers or self.later)
        for reply in self.later:
            reply({"ok": True, "text": "done"})
        self.run_until(lambda: answers)
        thread.join()
        assert isinstance(answers[0], dict), answers
        return answers[0]


@pytest.fixture
def service(tmp_path: Path) -> Iterator[Service]:
    instance = Service(tmp_path)
    yield instance
    instance.server.close()
    instance.loop.close()


def test_a_large_reply_arrives_whole(service: Service) -> None:
    assert len(service.ask({"command": "status"})["filler"]) == 500_000


def test_an_answer_may_come_later_and_the_kernel_says_who_asks(service: Service) -> None:
    assert service.ask({"command": "standby", "scope": "local"}) == {"ok": True, "text": "done"}
    request, peer = service.seen[0]
    assert request == Request("standby", "local")
    assert (peer.pid, peer.uid) == (os.getpid(), os.getuid())


def test_nonsense_gets_a_reply_and_does_no_harm(service: Service) -> None:
    assert service.ask({"command": "explode"})["ok"] is False
    assert service.seen == []


def test_a_client_that_never_ends_its_line_is_dropped(service: Service) -> None:
    with socket.socket(socket.AF_UNIX) as client:
        client.connect(str(service.path))
        client.sendall(b"x" * (LINE_LIMIT + 10))
        client.setblocking(False)

        def dropped() -> bool:
            try:
                return client.recv(1) == b""
            except BlockingIOError:
                return False
            except ConnectionResetError:
                return True

        service.run_until(dropped)


def test_a_client_that_leaves_before_its_answer_does_no_harm(service: Service) -> None:
    client = socket.socket(socket.AF_UNIX)
    client.connect(str(service.path))
    client.sendall(b'{"command":"standby"}\n')
    service.run_until(lambda: service.later)
    client.close()
    service.later.pop()({"ok": True, "text": "too late"})
    assert service.ask({"command": "status"})["schema_version"] == 1


def connect_client(service: Service, sends: bytes = b"") -> socket.socket:
    """A client that the server has accepted, and whose request it has seen, if there was one."""
    before = len(service.server._connections)
    seen = len(service.seen)
    client = socket.socket(socket.AF_UNIX)
    client.settimeout(5)
    client.connect(str(service.path))
    client.sendall(sends)
    service.run_until(lambda: len(service.server._connections) > before or before == MAX_CLIENTS)
    service.run_until(lambda: len(service.seen) > seen or not sends)
    return client


def read_to_end(service: Service, client: socket.socket) -> bytes:
    """What a client can read until the server closes its end."""
    instance = bytearray()
    ended = False
    client.setblocking(False)

    def read() -> bool:
        nonlocal ended
        try:
            data = client.recv(1 << 20)
        except BlockingIOError:
            return False
        except ConnectionResetError:
            data = b""
        ended = not data
        instance.extend(data)
        return ended

    service.run_until(read)
    return bytes(instance)


def test_the_client_that_is_idle_for_longest_makes_room_and_gets_the_reason(service: Service) -> None:
    clients = [connect_client(service) for _ in range(MAX_CLIENTS)]
    assert service.ask({"command": "status"})["schema_version"] == 1
    assert b"too many clients (64)" in read_to_end(service, clients[0])
    for client in clients:
        client.close()


def test_where_all_are_busy_a_further_client_gets_the_reason(service: Service) -> None:
    clients = [connect_client(service, b'{"command":"standby"}\n') for _ in range(MAX_CLIENTS)]
    answers: list[BaseException] = []

    def client() -> None:
        try:
            send_request({"command": "status"}, str(service.path.parent))
        except OSError as error:
            answers.append(error)

    thread = threading.Thread(target=client)
    thread.start()
    service.run_until(lambda: answers)
    thread.join()
    assert isinstance(answers[0], Busy)
    assert "too many clients" in str(answers[0])
    for busy in clients:
        busy.close()


@pytest.mark.parametrize("command", ["status", "standby", "reload"])
@pytest.mark.parametrize("end", [b"\n", b""])
def test_a_client_that_ends_writing_early_gets_the_answer_and_then_the_end(
    service: Service, command: str, end: bytes
) -> None:
    """As ``nc -N`` and ``socat`` do."""
    client = connect_client(service)
    client.sendall(b'{"command":"%b"}' % command.encode() + end)
    client.shutdown(socket.SHUT_WR)
    service.run_until(lambda: service.seen)
    for reply in service.later:
        reply({"ok": True, "text": "done"})
    answer = read_to_end(service, client)
    assert answer.endswith(b"}\n")
    assert answer.count(b"\n") == 1
    client.close()


def test_a_client_that_follows_the_events_and_ends_writing_gets_them_until_it_hangs_up(service: Service) -> None:
    client = connect_client(service, b'{"command":"events","follow":true}\n')
    client.shutdown(socket.SHUT_WR)
    service.later.pop()({"schema_version": 1})
    for _ in range(5):
        service.run_until(lambda: True)
        service.loop.run_once(service.loop.now, lambda late: None, lambda: None)
    service.server.publish({"code": "moved"})
    service.run_until(lambda: b"moved" in client.recv(1000))
    client.close()
    service.server.publish({"code": "gone"})
    service.run_until(lambda: not service.server._connections)


class SlowService(Service):
    """Each request costs as much as a large cluster's status. Notes how long timers had to wait for the requests."""

    COST_NS = 300_000

    def serve(self, request: Request, peer: Credentials, reply: Reply) -> None:
        self.seen.append((request, peer))
        self.clock.now += self.COST_NS
        reply({"ok": True})

    class Clock:
        now = 1_000_000_000

        def __call__(self) -> int:
            return self.now

    def __init__(self, directory: Path) -> None:
        self.clock = SlowService.Clock()
        self.path = directory / "control.sock"
        self.loop = Loop(self.clock)
        self.seen = []
        self.later = []
        self.server = ControlServer(self.loop, self.serve)
        self.server.open(str(self.path))


LINES = {
    "status": b'{"command":"status"}\n',
    "metrics": b'{"command":"metrics"}\n',
    "empty": b"\n",
    "nonsense": b"x\n",
    "long": b'{"command":"status","x":"%b"}\n' % (b"x" * 3000),
}


@pytest.mark.parametrize("clients", [1, 7, 60])
@pytest.mark.parametrize("shape", LINES)
def test_however_much_is_asked_at_once_heartbeats_get_their_turn(tmp_path: Path, shape: str, clients: int) -> None:
    """The clock moves with each request only, so this holds on any machine: no turn of the loop serves more than its
    share, and over all there is as much time for others."""
    service = SlowService(tmp_path)
    asking = [socket.socket(socket.AF_UNIX) for _ in range(clients)]
    lines = (2000 // clients) or 1
    for client in asking:
        client.connect(str(service.path))
        client.setblocking(False)
        client.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 20)
        client.send(LINES[shape] * lines)
        service.loop.run_once(lambda: service.clock.now, lambda late: None, lambda: None)  # accepted
    longest = 0
    answers = 0
    begin = service.clock.now
    for _turn in range(20_000):
        before = service.clock.now
        service.loop.run_once(lambda: service.clock.now, lambda late: None, lambda: None)  # a heartbeat is always due
        longest = max(longest, service.clock.now - before)
        for client in select.select(asking, [], [], 0)[0]:
            answers += client.recv(1 << 20).count(b"\n")
        service.clock.now += 50_000  # what others do in a turn
        if answers >= lines * clients:
            break
    assert longest <= 2_000_000 + SlowService.COST_NS
    assert len(service.seen) * SlowService.COST_NS <= (service.clock.now - begin) / 2 + 2_000_000 + SlowService.COST_NS
    assert answers == lines * clients or shape == "long"  # of long lines not all fit into the socket
    assert answers > 0
    for client in asking:
        client.close()
    service.server.close()
    service.loop.close()


def test_the_socket_is_for_its_group_only_and_goes_with_the_server(tmp_path: Path) -> None:
    (tmp_path / "control.sock").touch()  # left behind by a crash
    instance = Service(tmp_path)
    assert stat.S_IMODE(instance.path.stat().st_mode) == 0o660
    assert stat.S_ISSOCK(instance.path.stat().st_mode)
    instance.server.close()
    instance.loop.close()
    assert not instance.path.exists()
    with pytest.raises(NotRunning):
        send_request({"command": "status"}, str(tmp_path))
