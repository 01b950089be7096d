# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import socket
from typing import Any

import pytest
from module_utils.daemon.host import loop as loop_module
from module_utils.daemon.host.loop import Lateness, Loop, receive_datagrams
from module_utils.daemon.protocol.clock import MS


class Clock:
    def __init__(self) -> None:
        self.now = 1_000

    def __call__(self) -> int:
        return self.now


@pytest.fixture
def clock() -> Clock:
    return Clock()


def contents(waiting: list[tuple[bytes, Any]]) -> list[bytes]:
    return [data for data, _source in waiting]


def test_a_late_iteration_reports_the_delay_then_reads_then_ticks(clock: Clock) -> None:
    loop = Loop(clock)
    ours, theirs = socket.socketpair()
    ours.setblocking(False)
    calls: list[str] = []
    loop.add_reader(ours, lambda: calls.append(f"read {contents(receive_datagrams(ours, 8))}"))
    loop.call_at(clock.now, lambda: calls.append("timer"))
    theirs.send(b"x")
    clock.now += 40 * MS  # not run for 40 ms
    loop.run_once(lambda: 1_000, lambda late: calls.append(f"woke {late}"), lambda: calls.append("tick"))
    assert calls == [f"woke {40 * MS}", "read [b'x']", "tick", "timer"]
    assert loop.lateness.snapshot()["late_ms_max"] == 40.0
    for end in (ours, theirs):
        end.close()


def test_data_alone_causes_no_tick(clock: Clock) -> None:
    loop = Loop(clock)
    ours, theirs = socket.socketpair()
    calls: list[str] = []
    loop.add_reader(ours, lambda: calls.append("read"))
    theirs.send(b"x")
    loop.run_once(lambda: clock.now + 10**12, lambda late: calls.append("woke"), lambda: calls.append("tick"))
    assert calls == ["read"]
    for end in (ours, theirs):
        end.close()


def test_a_reader_that_another_one_closed_in_the_same_iteration_is_not_called(clock: Clock) -> None:
    loop = Loop(clock)
    pairs = [socket.socketpair(), socket.socketpair()]
    called: list[int] = []

    def ready(index: int) -> None:
        called.append(index)
        for number, (ours, _theirs) in enumerate(pairs):
            if number != index:
                loop.remove(ours)

    for index, (ours, theirs) in enumerate(pairs):
        loop.add_reader(ours, lambda index=index: ready(index))
        theirs.send(b"x")
    loop.run_once(lambda: None, lambda late: None, lambda: None)
    assert len(called) == 1
    for pair in pairs:
        for end in pair:
            end.close()


def test_a_reader_whose_number_went_to_another_one_in_the_same_iteration_is_not_called(clock: Clock) -> None:
    loop = Loop(clock)
    pairs = [socket.socketpair(), socket.socketpair()]
    called: list[str] = []
    fresh: list[socket.socket] = []

    def ready(index: int) -> None:
        called.append(f"old {index}")
        other = pairs[1 - index][0]
        number = other.fileno()
        loop.remove(other)
        other.close()
        fresh.extend(socket.socketpair())
        assert number in [end.fileno() for end in fresh]
        loop.add_reader(next(end for end in fresh if end.fileno() == number), lambda: called.append("new"))

    for index, (ours, theirs) in enumerate(pairs):
        loop.add_reader(ours, lambda index=index: ready(index))
        theirs.send(b"x")
    loop.run_once(lambda: None, lambda late: None, lambda: None)
    assert len(called) == 1
    for end in (*(end for pair in pairs for end in pair), *fresh):
        end.close()


def test_a_busy_loop_still_sleeps(clock: Clock, monkeypatch: pytest.MonkeyPatch) -> None:
    """Else the kernel takes a flood for an endless loop, and ends the process."""
    slept: list[int] = []
    monkeypatch.setattr(loop_module.time, "sleep", lambda _seconds: slept.append(clock.now))
    loop = Loop(clock)
    ours, theirs = socket.socketpair()
    theirs.send(b"x")
    begin = clock.now

    def work() -> None:
        clock.now += MS // 2

    loop.add_reader(ours, work)  # never reads: always readable
    for _ in range(2000):
        loop.run_once(lambda: None, lambda late: None, lambda: None)
    assert max(later - earlier for earlier, later in zip([begin, *slept], [*slept, clock.now])) <= 11 * MS
    for end in (ours, theirs):
        end.close()


def test_a_cancelled_timer_neither_runs_nor_wakes(clock: Clock) -> None:
    loop = Loop(clock)
    ran: list[str] = []
    loop.call_at(clock.now, lambda: ran.append("no")).cancel()
    loop.call_at(clock.now, lambda: ran.append("yes"))
    loop.run_once(lambda: None, lambda late: None, lambda: None)
    assert ran == ["yes"]


def test_receiving_stops_at_its_limit() -> None:
    ours, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_DGRAM)
    ours.setblocking(False)
    for number in range(5):
        theirs.send(b"%d" % number)
    assert contents(receive_datagrams(ours, 3)) == [b"0", b"1", b"2"]
    assert contents(receive_datagrams(ours, 9)) == [b"3", b"4"]
    for end in (ours, theirs):
        end.close()


class FailingSocket:
    """Gives two datagrams, then the error that a device leaves behind."""

    def __init__(self, *datagrams: bytes) -> None:
        self.waiting: list[bytes] = list(datagrams)

    def recvfrom(self, size: int) -> tuple[bytes, None]:
        if not self.waiting:
            raise OSError(100, "Network is down")
        return self.waiting.pop(0), None


def test_an_error_of_the_device_keeps_the_received_datagrams() -> None:
    source: Any = FailingSocket(b"0", b"1")
    assert contents(receive_datagrams(source, 9)) == [b"0", b"1"]
    with pytest.raises(OSError, match="Network is down"):
        receive_datagrams(source, 9)


def test_the_histogram_is_cumulative() -> None:
    late = Lateness()
    for value in (50_000, 300_000, 5_000_000_000):
        late.record(value)
    histogram = late.snapshot()["late_us_le"]
    assert isinstance(histogram, dict)
    assert (histogram["100"], histogram["500"], histogram["1000000"], histogram["inf"]) == (1, 2, 2, 3)
