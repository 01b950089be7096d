# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import os
import socket
from typing import TYPE_CHECKING

import pytest
from module_utils.daemon.host.sdnotify import Notifier

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path


@pytest.fixture
def systemd(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[socket.socket]:
    receiver = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    receiver.bind(str(tmp_path / "notify"))
    receiver.setblocking(False)
    monkeypatch.setenv("NOTIFY_SOCKET", str(tmp_path / "notify"))
    yield receiver
    receiver.close()


def test_without_systemd_everything_is_silent(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("NOTIFY_SOCKET", raising=False)
    notifier = Notifier()
    notifier.send_ready("x")
    assert not notifier.is_enabled


def test_messages_have_systemd_s_form_and_scripts_do_not_inherit_the_socket(systemd: socket.socket) -> None:
    notifier = Notifier()
    assert "NOTIFY_SOCKET" not in os.environ
    notifier.send_ready("serving")
    assert systemd.recv(999).decode().split("\n") == ["READY=1", "STATUS=serving", f"MAINPID={os.getpid()}"]
    notifier.send_reloading()
    first, second = systemd.recv(999).decode().split("\n")
    assert first == "RELOADING=1"
    assert int(second.partition("MONOTONIC_USEC=")[2]) > 0
    notifier.send_stopping("handing over")
    assert systemd.recv(999).startswith(b"STOPPING=1\n")
    notifier.close()


def test_the_watchdog_is_petted_at_half_time_and_only_when_it_is_ours(
    systemd: socket.socket, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("WATCHDOG_USEC", "10000000")
    monkeypatch.setenv("WATCHDOG_PID", str(os.getpid()))
    notifier = Notifier()
    assert notifier.watchdog_ns == 5 * 10**9
    notifier.send_watchdog()
    notifier.send_watchdog()
    assert systemd.recv(999) == b"WATCHDOG=1"
    with pytest.raises(BlockingIOError):
        systemd.recv(999)
    monkeypatch.setenv("NOTIFY_SOCKET", str(systemd.getsockname()))
    monkeypatch.setenv("WATCHDOG_USEC", "10000000")
    monkeypatch.setenv("WATCHDOG_PID", "1")
    other = Notifier()
    assert other.watchdog_ns == 0
    for instance in (notifier, other):
        instance.close()


def test_a_daemon_that_is_alive_extends_its_stop_timeout(
    systemd: socket.socket, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("WATCHDOG_USEC", "10000000")
    notifier = Notifier()
    notifier.send_stopping("handing over")
    notifier.send_watchdog()
    notifier.close()
    assert [systemd.recv(999) for _message in range(3)][1:] == [b"WATCHDOG=1", b"EXTEND_TIMEOUT_USEC=20000000"]
