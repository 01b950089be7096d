# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The probe for MariaDB and MySQL. It never breaks a login off, because the server would block the client for that."""

from __future__ import annotations

import contextlib
import selectors
import socket
from typing import Optional

from ...host.client import complete_login
from ...host.mysql import Login
from ..model import Detail, Outcome
from .prober import AttemptResult, Prober, classify_errno, resolve_target
from .tcp import Connection, open_connection

#: for a login that is under way when the run ends
_LAST_LOGIN_S = 0.5


class MysqlProber(Prober):
    """Each attempt is a login, which the server may refuse. While one is overdue, no other begins."""

    def open(self) -> None:
        """Resolve the target."""
        self.endpoint = resolve_target(self.spec, socket.SOCK_STREAM)
        self.connecting: dict[int, Connection] = {}
        self.logins: dict[int, tuple[Connection, Login]] = {}
        self.overdue: set[int] = set()
        #: why no login can be completed
        self.obstacle = ""

    def send(self, seq: int) -> None:
        """Start an attempt."""
        if self.obstacle:
            self.runner.report_outcome(seq, Outcome.WRONG, {"why": self.obstacle})
            return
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
        """Close all connections, each after its login."""
        for connection in self.connecting.values():
            connection.close()
        for connection, login in self.logins.values():
            connection.sock.settimeout(_LAST_LOGIN_S)
            with contextlib.suppress(OSError):
                complete_login(connection.sock, login)
            connection.close()

    def _log_in(self, seq: int, connection: Connection) -> None:
        self.connecting.pop(seq, None)
        login = Login()
        self.logins[seq] = connection, login
        sock = connection.sock
        # A frozen server keeps the connection. One whose machine or VIP is gone must not.
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option, value in ((socket.TCP_KEEPIDLE, 1), (socket.TCP_KEEPINTVL, 1), (socket.TCP_USER_TIMEOUT, 1000)):
            sock.setsockopt(socket.IPPROTO_TCP, option, value)

        def exchange(_mask: int) -> None:
            try:
                if reply := login.receive(sock.recv(4096)):
                    sock.send(reply)
            except BlockingIOError:
                return
            except OSError as error:
                self._end_attempt(seq, classify_errno(error.errno), None)
                return
            if login.error:
                self.obstacle = login.error if login.is_broken else self.obstacle
                self._end_attempt(seq, Outcome.WRONG, {"why": login.error})
            elif login.error is not None:
                self._end_attempt(seq, Outcome.OK, None)

        self.runner.watch(sock, selectors.EVENT_READ, exchange)

    def _end_attempt(self, seq: int, outcome: Outcome, detail: Optional[Detail]) -> None:
        self.connecting.pop(seq, None)
        if seq in self.logins:
            self.logins.pop(seq)[0].close()
        if seq in self.overdue:
            self.overdue.remove(seq)
        else:
            self.runner.report_outcome(seq, outcome, detail)
