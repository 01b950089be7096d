# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends notifications to systemd, see sd_notify(3). Does nothing without systemd."""

from __future__ import annotations

import os
import socket

from .clock import now_ns


class Notifier:
    """Sends readiness, status and watchdog messages. Errors are ignored, because systemd has its own timeouts."""

    def __init__(self) -> None:
        """Read NOTIFY_SOCKET and WATCHDOG_USEC and remove them from the environment, so that no script inherits
        them.
        """
        path = os.environ.pop("NOTIFY_SOCKET", "")
        watchdog = os.environ.pop("WATCHDOG_USEC", "")
        pid = os.environ.pop("WATCHDOG_PID", "")
        self._address = "\0" + path[1:] if path.startswith("@") else path
        self._socket: socket.socket | None = None
        if self._address:
            self._socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK)
        meant_for_us = not pid or pid == str(os.getpid())
        #: ns between two watchdog messages: half of what systemd allows; 0: no watchdog
        self.watchdog_ns = int(watchdog) * 500 if watchdog.isdigit() and meant_for_us and self._socket else 0
        self._last_watchdog = 0
        self._is_stopping = False

    @property
    def is_enabled(self) -> bool:
        """Whether systemd has provided a notification socket."""
        return self._socket is not None

    def send(self, *assignments: str) -> None:
        """Send assignments to systemd, for example ``send("READY=1", "STATUS=…")``."""
        if self._socket is None:
            return
        try:
            self._socket.sendto("\n".join(assignments).encode(errors="replace"), self._address)
        except OSError:
            pass  # systemd restarting, or its queue full

    def send_ready(self, status: str) -> None:
        """Report that start-up, or a reload, is complete."""
        self.send("READY=1", f"STATUS={status}", f"MAINPID={os.getpid()}")

    def send_reloading(self) -> None:
        """Report that a reload begins (Type=notify-reload wants the time on CLOCK_MONOTONIC)."""
        import time  # noqa: PLC0415 - the only use of that clock

        self.send("RELOADING=1", f"MONOTONIC_USEC={time.monotonic_ns() // 1000}")

    def send_status(self, text: str) -> None:
        """Set the line that ``systemctl status`` shows."""
        self.send(f"STATUS={text}")

    def send_stopping(self, status: str) -> None:
        """Report that the shutdown begins."""
        self._is_stopping = True
        self.send("STOPPING=1", f"STATUS={status}")

    def close(self) -> None:
        """Close the socket. Later notifications are dropped."""
        if self._socket is not None:
            self._socket.close()
            self._socket = None

    def send_watchdog(self) -> None:
        """Send systemd's watchdog message if it is due. Call this only from the main loop.

        During the shutdown this also extends systemd's stop timeout. A daemon that waits for a slow service must not
        be killed, because the peer would then start the service. A daemon that hangs is still killed.
        """
        if self.watchdog_ns:
            now = now_ns()
            if now - self._last_watchdog >= self.watchdog_ns:
                self._last_watchdog = now
                self.send("WATCHDOG=1")
                if self._is_stopping:
                    self.send(f"EXTEND_TIMEOUT_USEC={4 * self.watchdog_ns // 1000}")
