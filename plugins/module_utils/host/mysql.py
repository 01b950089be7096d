# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks MariaDB or MySQL whether it serves, without an account. This file has the protocol, and no socket.

The server blocks a host after ``max_connect_errors`` connections that break off before the login has ended. A login
that it refuses does not count. So this client logs in, as a user that does not exist.

Source: https://mariadb.com/docs/server/reference/clientserver-protocol/1-connecting/connection
"""

from __future__ import annotations

import struct
from typing import Optional

PORT = 3306
#: Galera, its transfers, and the X protocol of MySQL. These are not for the usual clients.
OTHER_PORTS = (4444, 4567, 4568, 33060, 33061)
PROGRAMS = frozenset(("mariadbd", "mysqld"))
USER = "steadfast-probe"

#: long password, protocol 4.1, secure connection, plugin auth
_CAPABILITIES = 0x1 | 0x200 | 0x8000 | 0x80000
_UTF8 = 33
_GREETING = 10
_OK = 0x00
_ERROR = 0xFF
_QUIT = b"\x01"
#: "Host is not allowed to connect": the server works, and has no account for this host.
_UNKNOWN_HOST = 1130
_SIGNATURE_BYTES = 64


def _frame(payload: bytes, number: int) -> bytes:
    return len(payload).to_bytes(3, "little") + bytes([number % 256]) + payload


#: It is sent before the greeting. So a server that goes on after a pause finds a whole login.
LOGIN = _frame(struct.pack("<IIB23x", _CAPABILITIES, 1 << 24, _UTF8) + f"{USER}\0\0mysql_native_password\0".encode(), 1)


class Login:
    """One connection, after ``LOGIN`` was sent."""

    def __init__(self) -> None:
        self._buffer = b""
        self._is_greeted = False
        #: None until the login has ended. Then why the server does not serve, or ''.
        self.error: Optional[str] = None

    def receive(self, data: bytes) -> bytes:
        """Take what the server has sent, or b'' if it has closed the connection. Return what to send."""
        self._buffer += data
        reply = b""
        if not data:
            self.error = "" if self._is_greeted else "the connection was closed without a greeting of MySQL"
        elif not self._is_greeted and len(self._buffer) > 4 and self._buffer[4] not in (_GREETING, _ERROR):
            self.error = "the answer is not that of MariaDB or MySQL"
        while self.error is None and len(self._buffer) >= (end := 4 + int.from_bytes(self._buffer[:3], "little")) > 4:
            reply += self._answer(self._buffer[4:end], self._buffer[3])
            self._buffer = self._buffer[end:]
        return reply

    def _answer(self, packet: bytes, number: int) -> bytes:
        if not self._is_greeted:
            self._is_greeted = packet[0] == _GREETING
            if not self._is_greeted:
                code = int.from_bytes(packet[1:3], "little")
                self.error = "" if code == _UNKNOWN_HOST else f"error {code}: {packet[3:200].decode(errors='replace')}"
            return b""
        if packet[0] in (_OK, _ERROR):
            self.error = ""
            return _frame(_QUIT, 0) if packet[0] == _OK else b""
        # The server wants another method. For ed25519, a signature of the wrong length is a broken login.
        return _frame(bytes(_SIGNATURE_BYTES) if b"ed25519" in packet else b"", number + 1)
