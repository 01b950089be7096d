# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Non-blocking TCP connections, and the probe that opens one for each attempt."""

from __future__ import annotations

import errno
import os
import re
import selectors
import socket
import struct
from collections.abc import Callable
from typing import Optional

from ..model import Detail, Outcome
from .prober import AttemptResult, Endpoint, Prober, RunnerInterface, classify_errno, resolve_target
from .spec import ProbeSpec

# A clean close blocks a local port for a minute (TIME_WAIT). A probe with a shorter interval than this would use up the
# ports of the client. So it aborts its connections (RST).
ABORT_BELOW_US = 10_000
ABORT_ON_CLOSE = struct.pack("ii", 1, 0)

BANNER_LIMIT = 4096


class Connection:
    """A non-blocking socket that the runner watches."""

    def __init__(self, sock: socket.socket, runner: RunnerInterface) -> None:
        self.sock = sock
        self.runner = runner

    def close(self) -> None:
        """Stop watching and close."""
        self.runner.unwatch(self.sock)
        self.sock.close()


def open_connection(
    spec: ProbeSpec,
    endpoint: Endpoint,
    runner: RunnerInterface,
    on_connect: Callable[[Connection], None],
    on_failure: Callable[[Outcome, str], None],
) -> Optional[Connection]:
    """Start connecting; exactly one of the callbacks follows, possibly before this returns.

    Returns None when the attempt failed at once (``on_failure`` has been called).
    """
    try:
        sock = socket.socket(endpoint.family, socket.SOCK_STREAM | socket.SOCK_NONBLOCK | socket.SOCK_CLOEXEC)
    except OSError as error:
        on_failure(classify_errno(error.errno), error.strerror or str(error))
        return None
    connection = Connection(sock, runner)
    try:
        if spec.interval_us < ABORT_BELOW_US:
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, ABORT_ON_CLOSE)
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if spec.options.get("tcp_keepalive"):
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
            sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 1)
            sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, 1)
        if spec.source:
            sock.bind((spec.source, 0))
        error_number = sock.connect_ex(endpoint.address)
    except OSError as error:
        error_number = error.errno or errno.EIO
    if error_number not in (0, errno.EINPROGRESS):
        connection.close()
        on_failure(classify_errno(error_number), os.strerror(error_number))
        return None

    def on_writable(_mask: int) -> None:
        error_number = sock.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
        if error_number:
            connection.close()
            on_failure(classify_errno(error_number), os.strerror(error_number))
        else:
            on_connect(connection)

    runner.watch(sock, selectors.EVENT_WRITE, on_writable)
    return connection


class TcpProber(Prober):
    """Opens a new connection for each attempt.

    The attempt is good when the handshake completes. With ``expect_banner``, the first bytes from the server must
    also match that regular expression.
    """

    def open(self) -> None:
        """Resolve the target, and compile the pattern of the banner."""
        self.endpoint = resolve_target(self.spec, socket.SOCK_STREAM)
        pattern = self.spec.options.get("expect_banner")
        self.banner: Optional[re.Pattern[bytes]] = re.compile(pattern.encode()) if pattern else None
        self.connections: dict[int, Connection] = {}

    def send(self, seq: int) -> None:
        """Start an attempt."""

        def on_failure(outcome: Outcome, reason: str) -> None:
            if outcome is Outcome.REFUSED and self.spec.options.get("accept_refused"):
                self._end_attempt(seq, Outcome.OK)
            else:
                self._end_attempt(seq, outcome, {"why": reason} if outcome is Outcome.LOCAL else None)

        def on_connect(connection: Connection) -> None:
            if self.banner is None:
                self._end_attempt(seq, Outcome.OK)
            else:
                self._await_banner(seq, connection, self.banner)

        connection = open_connection(self.spec, self.endpoint, self.runner, on_connect, on_failure)
        if connection is not None:
            self.connections[seq] = connection

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Close the connection of an attempt."""
        connection = self.connections.pop(seq, None)
        if connection is not None:
            connection.close()
        return None

    def close(self) -> None:
        """Close all connections."""
        for seq in list(self.connections):
            self.abandon(seq)

    def _end_attempt(self, seq: int, outcome: Outcome, detail: Optional[Detail] = None) -> None:
        self.abandon(seq)
        self.runner.report_outcome(seq, outcome, detail)

    def _await_banner(self, seq: int, connection: Connection, banner: re.Pattern[bytes]) -> None:
        received = bytearray()

        def on_readable(_mask: int) -> None:
            try:
                chunk = connection.sock.recv(BANNER_LIMIT)
            except BlockingIOError:
                return
            except OSError as error:
                self._end_attempt(seq, classify_errno(error.errno))
                return
            received.extend(chunk)
            if banner.search(received):
                self._end_attempt(seq, Outcome.OK)
            elif not chunk or len(received) >= BANNER_LIMIT:
                excerpt = bytes(received[:60]).decode("utf-8", "replace")
                self._end_attempt(seq, Outcome.WRONG, {"why": f"banner {excerpt!r}"})

        self.runner.watch(connection.sock, selectors.EVENT_READ, on_readable)
