# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Delivers the signals of operators and systemd through the loop, so that none interrupts an event."""

from __future__ import annotations

import signal
import socket
from typing import TYPE_CHECKING, Callable

if TYPE_CHECKING:
    from .loop import Loop

_SIGNALS = (signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGUSR1, signal.SIGUSR2)


class Signals:
    """Calls ``on_signal`` with the number of each signal."""

    def __init__(self, loop: Loop, on_signal: Callable[[int], None]) -> None:
        self._on_signal = on_signal
        self._reader, self._writer = socket.socketpair()
        self._reader.setblocking(False)
        self._writer.setblocking(False)
        signal.set_wakeup_fd(self._writer.fileno(), warn_on_full_buffer=False)
        for number in _SIGNALS:
            signal.signal(number, lambda _number, _frame: None)
        loop.add_reader(self._reader, self._deliver)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, _SIGNALS)  # delivers signals that came during the start

    def _deliver(self) -> None:
        for number in self._reader.recv(64):
            self._on_signal(number)
