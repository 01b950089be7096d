# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks MariaDB or MySQL whether it serves, without an account. This file has the protocol, and no socket.

The server blocks a host after ``max_connect_errors`` connections that break off before the login has ended. A login
that it refuses does not count. So this client logs in, as a user that does not exist. It uses TLS where
the server offers it: MariaDB counts a login without TLS as broken off if it requires that.

Source: https://mariadb.com/docs/server/reference/clientserver-protocol/1-connecting/connection
"""

from __future__ import annotations

import contextlib
import ssl
import struct
from typing import Optional

PORT = 3306
#: Galera, its transfers, and the X protocol of MySQL. These are not for the usual clients.
OTHER_PORTS = (4444, 4567, 4568, 33060, 33061)
PROGRAMS = frozenset(("mariadbd", "mysqld"))
USER = "steadfast-probe"

#: long password, protocol 4.1, secure connection, plugin auth
_CAPABILITIES = 0x1 | 0x200 | 0x8000 | 0x80000
_TLS = 0x800
_UTF8 = 33
_NO_PASSWORD = f"{USER}\0\0mysql_native_password\0".encode()
_GREETING = 10
_OK = 0x00
_ERROR = 0xFF
_QUIT = b"\x01"
#: "Host is not allowed to connect": the server works, and has no account for this host.
_UNKNOWN_HOST = 1130
_SIGNATURE_BYTES = 64


def _frame(payload: bytes, number: int) -> bytes:
    return len(payload).to_bytes(3, "little") + bytes([number % 256]) + payload


def _format_options(capabilities: int) -> bytes:
    return struct.pack("<IIB23x", capabilities, 1 << 24, _UTF8)


def is_greeting(data: bytes) -> bool:
    """Return whether these first bytes of a server are the first packet of MariaDB or MySQL."""
    return data[2:4] == bytes(2) and data[4:5] in (bytes([_GREETING]), bytes([_ERROR]))


class Login:
    """One connection."""

    def __init__(self) -> None:
        self._buffer = b""
        self._is_greeted = False
        self._tls: Optional[ssl.SSLObject] = None
        self._encrypted_in = ssl.MemoryBIO()
        self._encrypted_out = ssl.MemoryBIO()
        #: what waits for the end of the TLS handshake
        self._unsent = b""
        #: None until the login has ended. Then why the server does not serve, or ''.
        self.error: Optional[str] = None
        #: whether the server counts this login as broken off, and so would each further one
        self.is_broken = False

    def receive(self, data: bytes) -> bytes:
        """Take what the server has sent, or b'' if it has closed the connection. Return what to send."""
        if not data:
            self.error = "" if self._is_greeted else "the connection was closed without a greeting of MySQL"
            return b""
        try:
            self._buffer += self._decrypt(data)
            plain = b""
            if not self._is_greeted and len(self._buffer) > 4 and not is_greeting(self._buffer):
                self.error = "the answer is not that of MariaDB or MySQL"
            while self.error is None and (packet := self._take_packet()):
                if self._is_greeted:
                    self._unsent += self._answer(packet[4:], packet[3])
                else:
                    plain = self._answer_greeting(packet[4:])
            return plain + self._encrypt()
        except ssl.SSLError as error:
            self.error = f"TLS has failed: {error.reason}"
            self.is_broken = True
            return b""

    def give_up(self) -> bytes:
        """Return what to send to a server that has not greeted. If it goes on later, it finds a whole login."""
        return b"" if self._is_greeted else _frame(_format_options(_CAPABILITIES) + _NO_PASSWORD, 1)

    def _take_packet(self) -> bytes:
        end = 4 + int.from_bytes(self._buffer[:3], "little")
        if not 4 < end <= len(self._buffer):
            return b""
        packet = self._buffer[:end]
        self._buffer = self._buffer[end:]
        return packet

    def _answer_greeting(self, packet: bytes) -> bytes:
        """Return what is sent before TLS begins."""
        if packet[0] == _ERROR:
            code = int.from_bytes(packet[1:3], "little")
            self.error = "" if code == _UNKNOWN_HOST else f"error {code}: {packet[3:200].decode(errors='replace')}"
            return b""
        self._is_greeted = True
        # After the version come the id of the connection, eight bytes of salt, and a zero.
        capabilities = int.from_bytes(packet.partition(b"\0")[2][13:15], "little")
        if not capabilities & _TLS:
            return _frame(_format_options(_CAPABILITIES) + _NO_PASSWORD, 1)
        # The question is whether it serves, and no secret is sent. So any certificate will do.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        self._tls = context.wrap_bio(self._encrypted_in, self._encrypted_out)
        options = _format_options(_CAPABILITIES | _TLS)
        self._unsent = _frame(options + _NO_PASSWORD, 2)
        return _frame(options, 1)

    def _answer(self, packet: bytes, number: int) -> bytes:
        if packet[0] in (_OK, _ERROR):
            self.error = ""
            return _frame(_QUIT, 0) if packet[0] == _OK else b""
        # The server wants another method. For ed25519, a signature of the wrong length is a broken login.
        return _frame(bytes(_SIGNATURE_BYTES) if b"ed25519" in packet else b"", number + 1)

    def _decrypt(self, data: bytes) -> bytes:
        if self._tls is None:
            return data
        self._encrypted_in.write(data)
        plain = b""
        with contextlib.suppress(ssl.SSLWantReadError):
            while part := self._tls.read():
                plain += part
        return plain

    def _encrypt(self) -> bytes:
        unsent = self._unsent
        if self._tls is None:
            self._unsent = b""
            return unsent
        with contextlib.suppress(ssl.SSLWantReadError):
            if unsent:
                self._tls.write(unsent)
            self._unsent = b""
        return self._encrypted_out.read()
