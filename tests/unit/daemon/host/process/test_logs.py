# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import os
import socket
from typing import TYPE_CHECKING

from module_utils.daemon.config.model import Logging
from module_utils.daemon.host.process.logs import Log, format_line
from module_utils.daemon.host.process.logwriter import LogWriter, encode_configuration
from module_utils.daemon.protocol.effects import Level
from module_utils.daemon.protocol.reasons import format_reason

if TYPE_CHECKING:
    from pathlib import Path

    import pytest


def test_a_line_is_one_line_whatever_the_values_are() -> None:
    assert format_line("x", {"a": "1", "b": "two words", "c": 'q"\n', "d": ""}, "because") == (
        r'event=x a=1 b="two words" c="q\"\n" d="" why="because"'
    )


class Pair:
    def __init__(self) -> None:
        self.ours, self.theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        self.ours.setblocking(False)
        self.theirs.setblocking(False)

    def lines(self) -> list[str]:
        texts = []
        while True:
            try:
                record = self.theirs.recv(65536)
            except BlockingIOError:
                return texts
            if record[:1] != b"C":
                texts.append(record.decode())

    def close(self) -> None:
        self.ours.close()
        self.theirs.close()


def create_log(pair: Pair, clock: list[int] | None = None) -> Log:
    moment = clock or [0]
    return Log(lambda: pair.ours, lambda: moment[0], format_reason)


def test_debug_lines_need_the_debug_directive_or_the_signal() -> None:
    pair = Pair()
    log = create_log(pair)
    log.emit(Level.DEBUG, "started")
    assert pair.lines() == []
    log.change_debug_level(1)
    log.emit(Level.DEBUG, "started", {"version": "1", "node": "n1"})
    assert pair.lines() == ['7event=started version=1 node=n1 why="heartbeat 1 runs as n1"']
    pair.close()


def test_repeated_warnings_are_throttled_and_counted() -> None:
    pair = Pair()
    clock = [0]
    log = create_log(pair, clock)
    for _ in range(100):
        log.emit_throttled(Level.WARNING, "link-error", "eth0", {"medium": "eth0", "detail": "down"})
    assert len(pair.lines()) == 1
    clock[0] += 11 * 10**9
    log.emit_throttled(Level.WARNING, "link-error", "eth0", {"medium": "eth0", "detail": "down"})
    assert "more=99" in pair.lines()[0]
    pair.close()


def test_an_unread_log_never_blocks_and_says_later_what_was_lost() -> None:
    pair = Pair()
    log = create_log(pair)
    for _ in range(20_000):
        log.emit(Level.NOTICE, "stopped", {"filler": "x" * 200})
    assert log.dropped > 0
    pair.lines()
    log.emit(Level.NOTICE, "stopped")
    assert f"lines={log.dropped}" in pair.lines()[0]
    pair.close()


def test_files_get_the_classic_format_and_only_the_debug_file_gets_debug(
    tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    writer = LogWriter(journal=False)
    writer.configure(Logging(str(tmp_path / "log"), str(tmp_path / "debug")), 4711)
    writer.write(4, "event=a")
    writer.write(7, "event=b")
    (only,) = (tmp_path / "log").read_text().splitlines()
    assert only.endswith(" heartbeat: [4711]: WARN: event=a")
    assert len((tmp_path / "debug").read_text().splitlines()) == 2
    assert capfd.readouterr().err == "<4>event=a\n<7>event=b\n"


def test_a_full_disk_is_reported_once(capfd: pytest.CaptureFixture[str]) -> None:
    writer = LogWriter(journal=False)
    writer.configure(Logging("/dev/full"), 1)
    for _ in range(5):
        writer.write(5, "event=a")
    lines = capfd.readouterr().err.splitlines()
    assert sum("log-write-failed" in text for text in lines) == 1
    assert sum(text == "<5>event=a" for text in lines) == 5  # nothing is lost to the journal


def test_a_rotated_file_is_opened_again(tmp_path: Path) -> None:
    writer = LogWriter(journal=False)
    writer.configure(Logging(str(tmp_path / "log")), 1)
    writer.write(5, "event=a")
    os.rename(tmp_path / "log", tmp_path / "log.1")
    writer.write(5, "event=b")
    assert (tmp_path / "log").read_text().endswith("event=b\n")


def test_secrets_cannot_come_with_the_configuration_record() -> None:
    assert b"keyring" not in encode_configuration(Logging(), 1)


def test_every_code_of_the_host_has_a_sentence() -> None:
    assert format_reason("service-started", {"group": "g", "service": "s"}) == "g: s was started"
    assert format_reason("peer-dead", {"peer": "n2"}).startswith("n2 has been silent")
    assert format_reason("no-such-code", {}) == "no-such-code"
