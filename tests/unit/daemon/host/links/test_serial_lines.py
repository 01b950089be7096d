# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serial lines with a pseudo-terminal as the cable."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING

import pytest
from module_utils.daemon.config.model import Serial
from module_utils.daemon.host.links import serial_lines
from module_utils.daemon.host.links.serial_lines import SerialLines
from module_utils.daemon.host.loop import Loop

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path


class Bench:
    """Lines of a daemon; ``end`` is the other end of the first one's cable."""

    def __init__(self, device: Path) -> None:
        self._device = device
        self.plug()
        self.serial = Serial(str(device), 9600)
        self.loop = Loop()
        self.heard: list[bytes] = []
        self.errors: list[str] = []
        self.lines = SerialLines(
            self.loop, lambda text, device: self.heard.append(text), lambda line, why: self.errors.append(why)
        )

    def run_until(self, condition: Callable[[], object], number: int = 500) -> bool:
        for _ in range(number):
            if condition():
                return True
            self.loop.call_at(self.loop.now() + 500_000, lambda: None)
            self.loop.run_once(lambda: None, lambda late: None, lambda: None)
        return False

    def read_sent(self) -> bytes:
        try:
            return os.read(self.end, 1 << 20)
        except BlockingIOError:
            return b""

    def plug(self) -> None:
        """An adapter is there."""
        self.end, self._held = os.openpty()
        os.set_blocking(self.end, False)
        self._device.symlink_to(os.ttyname(self._held))

    def pull(self) -> None:
        """The adapter is gone."""
        os.close(self.end)
        os.close(self._held)
        self._device.unlink()


@pytest.fixture
def bench(tmp_path: Path) -> Iterator[Bench]:
    instance = Bench(tmp_path / "line")
    assert instance.lines.open([instance.serial]) == []
    yield instance
    instance.lines.close()
    instance.loop.close()
    instance.pull()


def test_messages_are_found_among_whatever_the_line_brings(bench: Bench) -> None:
    stream = b"\xff\x00noise\n>>>\nbegun=1\n>>>\na=1\nauth=x\n<<<\n<<<\n>>>\nb=2\n<<<\n>>>\nc="
    for place in range(0, len(stream), 7):
        os.write(bench.end, stream[place : place + 7])
        bench.run_until(lambda: False, 1)
    assert bench.run_until(lambda: len(bench.heard) == 2)
    assert bench.heard == [b">>>\na=1\nauth=x\n<<<\n", b">>>\nb=2\n<<<\n"]
    bench.lines.send(b">>>\nd=\n3\n<<<\n")
    assert bench.read_sent() == b">>>\nd=\n3\n<<<\n"  # as it is: the terminal changes no line ends


def test_a_slow_line_drops_the_oldest_messages(bench: Bench) -> None:
    for number in range(400):
        bench.lines.send(b">>>\nn=%03d %s\n<<<\n" % (number, b"x" * 200))
    text = b""

    def has_last_message() -> bool:
        nonlocal text
        text += bench.read_sent()
        return b"n=399 " in text

    assert bench.run_until(has_last_message)
    assert b"n=200 " not in text
    assert text.startswith(b">>>\nn=000 ")
    assert all(b"\n<<<" in part for part in text.split(b">>>\n")[1:]), "no message is cut"


def test_a_line_that_is_gone_comes_back(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(serial_lines, "_REOPEN_NS", 1_000_000)
    bench.pull()
    assert bench.run_until(lambda: bench.errors)
    bench.run_until(lambda: False, 5)  # not yet
    bench.plug()
    bench.lines.send(b">>>\nnew=1\n<<<\n")
    assert bench.run_until(lambda: b"new=1" in bench.read_sent())
    os.write(bench.end, b">>>\na=1\n<<<\n")
    assert bench.run_until(lambda: bench.heard)


def test_a_line_that_cannot_be_opened_is_reported(bench: Bench) -> None:
    problems = bench.lines.open([bench.serial, Serial("/dev/no-such-line", 9600), Serial("/dev/null", 9600)])
    assert problems == [
        "serial /dev/no-such-line: No such file or directory",
        "serial /dev/null: Inappropriate ioctl for device",
    ]
    assert bench.lines
