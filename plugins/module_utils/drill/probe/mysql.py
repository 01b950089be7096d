# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The probe for MariaDB and MySQL. It never breaks a login off, because the server would block the client for that."""

from __future__ import annotations

import selectors
import socket
from typing import Optional

from ...host.mysql import LOGIN, Login
from ..model import Detail, Outcome
from .prober import AttemptResult, Prober, classify_errno, resolve_target
from .tcp import Connection, open_connection


class MysqlProber(Prober):
    """Each attempt is a login, which the server may refuse. While one is overdue, no other begins."""

    def open(self) -> None:
        """Resolve the target."""
        self.endpoint = resolve_target(self.spec, socket.SOCK_STREAM)
        self.connecting: dict[int, Connection] = {}
        self.logins: dict[int, Connection] = {}
        self.overdue: set[int] = set()

    def send(self, seq: int) -> None:
        """Start an attempt."""
        if self.overdue:
            self.runner.report_outcome(seq, Outcome.TIMEOUT, {"why": "the server has not answered an earlier login"})
            return
        connection = open_connection(
            self.spec,
            self.endpoint,
            self.runner,
            lambda connection: self._log_in(seq, connection),
            lambda outcome, reason: self._end_attempt(seq, outcome, {"why": reason}),
        )
        if connection is not None:
            self.connecting[seq] = connection

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Give up connecting. A login goes on."""
        if seq in self.logins:
            self.overdue.add(seq)
        elif seq in self.connecting:
            self.connecting.pop(seq).close()
        return None

    def close(self) -> None:
        """Close all connections."""
        for connection in (*self.connecting.values(), *self.logins.values()):
            connection.close()

    def _log_in(self, seq: int, connection: Connection) -> None:
        self.connecting.pop(seq, None)
        self.logins[seq] = connection
        login = Login()
        sock = connection.sock
        # A frozen server keeps the connection. One whose machine or VIP is gone must not.
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option, value in ((socket.TCP_KEEPIDLE, 1), (socket.TCP_KEEPINTVL, 1), (socket.TCP_USER_TIMEOUT, 1000)):
            sock.setsockopt(socket.IPPROTO_TCP, option, value)

        def exchange(mask: int) -> None:
            try:
                reply = login.receive(sock.recv(4096)) if mask & selectors.EVENT_READ else LOGIN
                if reply:
                    sock.send(reply)
            except BlockingIOError:
                return
            except OSError as error:
                self._end_attempt(seq, classify_errno(error.errno), None)
                return
            if login.error:
                self._end_attempt(seq, Outcome.WRONG, {"why": login.error})
            elif login.error is not None:
                self._end_attempt(seq, Outcome.OK, None)

        self.runner.watch(sock, selectors.EVENT_READ, exchange)
        exchange(selectors.EVENT_WRITE)

    def _end_attempt(self, seq: int, outcome: Outcome, detail: Optional[Detail]) -> None:
        self.connecting.pop(seq, None)
        if seq in self.logins:
            self.logins.pop(seq).close()
        if seq in self.overdue:
            self.overdue.remove(seq)
        else:
            self.runner.report_outcome(seq, outcome, detail)
