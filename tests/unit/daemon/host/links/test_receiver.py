# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Peers and foreign hosts on real sockets of the loopback device; nothing leaves the machine."""

from __future__ import annotations

import itertools
import os
import random
import socket
from typing import TYPE_CHECKING

import pytest
from module_utils.daemon.host.links import receiver
from module_utils.daemon.host.links.receive_queues import ReceiveQueue
from module_utils.daemon.host.links.receiver import Receiver
from module_utils.daemon.host.loop import Loop
from module_utils.daemon.protocol.token import LENGTH, OFFSET

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="binding to a device needs root")
CONFIGURED = "127.0.0.2"
MOVED = "127.0.0.3"
FOREIGN = "127.0.0.66"


def token(number: int) -> bytes:
    return b"%04d" % number


class Bench:
    """Receives for one port. What begins with ``n`` and a digit is news of that peer, all else is garbage. A message of
    n3 has its number as its token."""

    def __init__(self, *, six: bool = False) -> None:
        self.family = socket.AF_INET6 if six else socket.AF_INET
        self.loop = Loop()
        self.heard: list[bytes] = []
        self.garbage = 0
        self.number = -1
        self.errors: list[str] = []
        with socket.socket(self.family, socket.SOCK_DGRAM) as probe:
            probe.bind(("::1" if six else "127.0.0.1", 0))
            self.port = int(probe.getsockname()[1])
        self.receiver = Receiver(
            self.loop,
            self.create_socket,
            self.bind,
            [CONFIGURED, "::1"],
            on_datagram=self.on_datagram,
            predict_tokens=self.predict_tokens,
            on_error=self.errors.append,
            ipv6=six,
        )

    def create_socket(self) -> socket.socket:
        udp = socket.socket(self.family, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 16)
        return udp

    def bind(self, udp: socket.socket) -> None:
        udp.bind(("::" if self.family == socket.AF_INET6 else "0.0.0.0", self.port))

    def on_datagram(self, data: bytes, source: str) -> str | None:
        if not data.startswith(b"n"):
            self.garbage += 1
            return None
        if data.startswith(b"n3"):
            number = int(data[OFFSET : OFFSET + LENGTH])
            if number <= self.number:  # a copy
                self.garbage += 1
                return None
            self.number = number
        self.heard.append(data)
        return data[:2].decode()

    def predict_tokens(self, peer: str, count: int) -> list[bytes]:
        return [token(self.number + 1 + step) for step in range(count)] if peer == "n3" else []

    def run_loop(self, condition: Callable[[], object], number: int = 2000) -> bool:
        for _ in range(number):
            if condition():
                return True
            self.loop.call_at(self.loop.now() + 500_000, lambda: None)
            self.loop.run_once(lambda: None, lambda late: None, lambda: None)
        return False


@pytest.fixture
def bench() -> Iterator[Bench]:
    instance = Bench()
    yield instance
    instance.receiver.close()
    instance.loop.close()


def sender(address: str, port: int = 0) -> socket.socket:
    udp = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM)
    udp.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
    udp.bind((address, port))
    return udp


@pytest.mark.parametrize("target", ["127.0.0.1", "127.255.255.255"])
@pytest.mark.parametrize("seed", range(6))
def test_a_queue_full_of_garbage_takes_nothing_from_a_peer(bench: Bench, target: str, seed: int) -> None:
    """Any sizes, unicast and broadcast, from a foreign host and from other ports of a known peer's address."""
    rng = random.Random(seed)
    peer = sender(rng.choice((CONFIGURED, MOVED)))
    peer.sendto(b"n1 hello", (target, bench.port))
    assert bench.run_loop(lambda: bench.heard)
    bench.heard.clear()
    foreign_hosts = [sender(FOREIGN), sender(peer.getsockname()[0])]
    for number in range(20):
        for _ in range(300):  # more than any queue holds
            rng.choice(foreign_hosts).sendto(b"x" * rng.choice((0, 1, 300, 1400, 8000)), (target, bench.port))
        peer.sendto(b"n1 %d" % number, (target, bench.port))
        bench.run_loop(lambda: False, 1)
    assert bench.run_loop(lambda: len(bench.heard) >= 20), (bench.heard, bench.garbage)
    assert bench.heard == [b"n1 %d" % number for number in range(20)]
    assert bench.errors == []
    for udp in (peer, *foreign_hosts):
        udp.close()


def status(number: int) -> bytes:
    return b"n3".ljust(OFFSET) + token(number) + b"." * 300


@pytest.mark.parametrize("news", [b"n1 %d", None], ids=["by its address and port", "by its tokens"])
def test_ipv6_has_the_same_queues(news: bytes | None) -> None:
    bench = Bench(six=True)
    with sender("::1") as peer, sender("::1") as foreign_host:
        for number in range(20):
            datagram = news % number if news else status(number)
            peer.sendto(datagram, ("::1", bench.port))
            assert bench.run_loop(lambda datagram=datagram: datagram in bench.heard), number
            bench.run_loop(lambda: False, 3)
            for _ in range(300):  # more than any queue holds
                foreign_host.sendto(b"x" * 20, ("::1", bench.port))
    assert bench.errors == []
    bench.receiver.close()
    bench.loop.close()


@pytest.mark.parametrize("target", ["127.0.0.1", "127.255.255.255"])
@pytest.mark.parametrize("copied", [False, True], ids=["garbage", "copies of its last status"])
def test_a_flood_from_the_very_socket_of_a_peer_takes_nothing_from_it(bench: Bench, target: str, copied: bool) -> None:
    with sender(MOVED) as peer:
        for number in range(40):
            peer.sendto(status(number), (target, bench.port))
            assert bench.run_loop(lambda number=number: bench.number == number)
            for _time in range(2):  # who copies is noticed when the queue has been full once
                bench.run_loop(lambda: False, 3)
                for _ in range(300):  # more than any queue holds
                    peer.sendto(status(number) if copied else b"x" * 300, (target, bench.port))


def test_a_peer_that_has_restarted_is_heard_from_its_new_port_in_a_flood_of_foreign_hosts(bench: Bench) -> None:
    foreign_host = sender(FOREIGN)
    for life in range(3):
        peer = sender(CONFIGURED)
        for _ in range(300):
            foreign_host.sendto(b"x" * 1400, ("127.0.0.1", bench.port))
        peer.sendto(b"n1 life %d" % life, ("127.0.0.1", bench.port))
        assert bench.run_loop(lambda: b"n1 life %d" % life in bench.heard)  # noqa: B023
        peer.close()
    foreign_host.close()


def test_foreign_hosts_get_a_part_of_the_time_only(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    """A queue that is not emptied in its turn is left alone until others have had theirs."""
    monkeypatch.setattr(receiver, "_FOREIGN_LIMIT_NS", 0)  # as if each batch took all of it
    # A clock of our own: on a busy machine the real one would end the rest before the test has seen it.
    ticks = itertools.count(bench.loop.now())
    monkeypatch.setattr(bench.loop, "now", lambda: next(ticks))
    with sender(FOREIGN) as foreign_host:
        for _ in range(60):
            foreign_host.sendto(b"x", ("127.0.0.1", bench.port))
    assert bench.run_loop(lambda: bench.garbage)
    assert bench.garbage == 16
    assert ReceiveQueue.FOREIGN in bench.receiver._pause_timers
    assert bench.run_loop(lambda: bench.garbage == 60)


def test_where_the_kernel_cannot_sort_everything_is_heard_all_the_same(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_arguments: object) -> None:
        raise OSError(92, "Protocol not available")

    monkeypatch.setattr(receiver, "attach_sorting_program", refuse)
    bench = Bench()
    for address in (CONFIGURED, FOREIGN):
        with sender(address) as udp:
            udp.sendto(b"n1 " + address.encode(), ("127.0.0.1", bench.port))
    assert bench.run_loop(lambda: len(bench.heard) == 2)
    assert bench.errors == []
    bench.receiver.close()
    bench.loop.close()
