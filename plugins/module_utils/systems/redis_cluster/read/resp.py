# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client for one instance: RESP2 over TCP, TLS or a Unix socket. Standard library only.

Source: the Redis serialization protocol specification (RESP2).
"""

from __future__ import annotations

import contextlib
import math
import os
import socket
import ssl
import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from types import TracebackType
from typing import IO, Any, Optional, Union

from ....host.accounts import ROOT, Account, acting_as
from ....host.copies import pin_file
from ....host.peers import check_local_peer

Word = Union[str, bytes, int, float]
MAX_LINE_BYTES = 64 * 1024
#: For one reply, so that a server cannot answer for ever. The time counts from its first bytes.
MAX_REPLY_BYTES = 64 << 20
MAX_REPLY_SECONDS = 60


class Unreachable(OSError):
    """The instance did not reply. ``is_refused`` means that nothing listens at its address."""

    def __init__(self, reason: str, address: str = "", *, is_refused: bool = False) -> None:
        super().__init__(f"{address}: {reason}" if address else reason)
        self.reason = reason
        self.is_refused = is_refused


class CommandError(RuntimeError):
    """The instance replied with an error. ``text`` is the message, ``code`` its first word."""

    def __init__(self, text: str) -> None:
        super().__init__(text)
        self.text = text
        self.code = text.split(" ", 1)[0]


@dataclass(frozen=True)
class Credentials:
    """Login, TLS files (PEM) and timeout (seconds) of a connection."""

    username: str = "default"
    password: str = ""
    uses_tls: bool = False
    ca_file: str = ""
    cert_file: str = ""
    key_file: str = ""
    verifies_certificate: bool = True
    timeout: float = 5.0
    renamed: Mapping[str, str] = field(default_factory=dict)
    """Command -> its name by ``rename-command``; empty if it is disabled."""
    account: Account = ROOT
    """Who has named the TLS files and the Unix socket. They are opened with these rights."""
    server_uids: Collection[int] = ()
    """Who gets the password at a port of this node, beside root and the user of this process."""
    suspects: Collection[str] = ()
    """host:port that get no password: the member is down, so any user of its machine can take the port."""

    def create_tls_context(self) -> Optional[ssl.SSLContext]:
        """Return the TLS context, or None for plain TCP. Raises OSError if a file cannot be read."""
        if not self.uses_tls:
            return None
        with contextlib.ExitStack() as stack:
            ca_file, cert_file, key_file = (
                stack.enter_context(pin_file(path, self.account)) if path else None
                for path in (self.ca_file, self.cert_file, self.key_file)
            )
            context = ssl.create_default_context(cafile=ca_file)
            if cert_file:
                # Without a password, OpenSSL would ask for one on the terminal.
                context.load_cert_chain(cert_file, key_file, password="")
        # Instances are addressed by IP; the chain of trust is checked, the name is not.
        context.check_hostname = False
        if not self.verifies_certificate:
            context.verify_mode = ssl.CERT_NONE
        return context


class Client:
    """One connection. Use it in a ``with`` statement, or call ``close``."""

    def __init__(
        self,
        host: str = "",
        port: int = 0,
        credentials: Optional[Credentials] = None,
        *,
        path: str = "",
        defers_login: bool = False,
    ) -> None:
        """Connect and log in. ``path``: of a Unix socket, instead of host and port.

        With ``defers_login``, the login is sent together with the first commands.
        Raises Unreachable, or CommandError when the password is not accepted.
        """
        self.credentials = credentials or Credentials()
        self.address = path or f"{host}:{port}"
        self._buffer = bytearray()
        self._login: list[Sequence[Word]] = []
        self._bytes_left = math.inf
        self._deadline = math.inf
        try:
            self._socket = self._open_socket(host, port, path)
        except ConnectionRefusedError:
            raise Unreachable("connection refused", self.address, is_refused=True) from None
        except FileNotFoundError:
            raise Unreachable("there is no such socket or file", self.address, is_refused=bool(path)) from None
        except OSError as error:
            raise Unreachable(str(error), self.address) from None
        try:
            if self.credentials.password:
                # Instances without named users understand only the short form.
                named = [] if self.credentials.username in ("", "default") else [self.credentials.username]
                login = ["AUTH", *named, self.credentials.password]
                if defers_login:
                    self._login = [login]
                else:
                    self.call(*login)
        except BaseException:
            self.close()
            raise

    def _open_socket(self, host: str, port: int, path: str) -> socket.socket:
        context = None if path else self.credentials.create_tls_context()
        connection = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) if path else None
        try:
            if connection is None:
                connection = socket.create_connection((host, port), self.credentials.timeout)
                self._check_peer(connection)
            else:
                connection.settimeout(self.credentials.timeout)
                with acting_as(self.credentials.account):
                    connection.connect(path)
            return context.wrap_socket(connection, server_hostname=host) if context else connection
        except BaseException:
            if connection is not None:
                connection.close()
            raise

    def _check_peer(self, connection: socket.socket) -> None:
        if not self.credentials.password:
            return
        check_local_peer(connection, [os.getuid(), *self.credentials.server_uids])
        if self.address in self.credentials.suspects:
            raise OSError("the port is open, but the cluster bus has no link to this member, so it gets no password")

    def __enter__(self) -> Client:
        return self

    def __exit__(
        self, kind: Optional[type[BaseException]], error: Optional[BaseException], trace: Optional[TracebackType]
    ) -> None:
        self.close()

    def close(self) -> None:
        """Close the connection."""
        self._socket.close()

    def call(self, *words: Word) -> Any:
        """Send a command and return its reply: str, bytes, int, None or a list. Raises CommandError, Unreachable."""
        reply = self.pipeline([words])[0]
        if isinstance(reply, CommandError):
            raise reply
        return reply

    def pipeline(self, commands: Sequence[Sequence[Word]]) -> list[Any]:
        """Send several commands at once. An error is returned as a CommandError in the list. Raises Unreachable."""
        skipped = len(self._login)
        commands = [*self._login, *commands]
        self._login = []
        named = [[self.credentials.renamed.get(str(command)) or command, *rest] for command, *rest in commands]
        try:
            self._socket.sendall(b"".join(_encode_command(words) for words in named))
            return [self._read_bounded_reply(words[0]) for words in commands][skipped:]
        except (ValueError, RecursionError):
            raise Unreachable("does not speak the Redis protocol. Check the port", self.address) from None
        except OSError as error:
            if isinstance(error, Unreachable):
                raise
            raise Unreachable(str(error), self.address) from None

    def download_snapshot(self, file: IO[bytes]) -> None:
        """Receive the keys as a replica does. Close the connection afterwards. Raises CommandError, OSError."""
        # Before version 6.2, the second is refused.
        self.pipeline([["REPLCONF", "capa", "eof"], ["REPLCONF", "rdb-only", 1]])
        disk = os.fstatvfs(file.fileno())
        self._bytes_left = disk.f_bavail * disk.f_frsize
        self._deadline = math.inf
        self._socket.sendall(_encode_command([self.credentials.renamed.get("SYNC") or "SYNC"]))
        header = self._read_line().lstrip("\n")
        if not header.startswith("$"):
            raise CommandError(header[1:])
        # Either the size is known, or a random mark follows the data.
        mark = header.partition("EOF:")[2].encode()
        while True:
            end = self._buffer.find(mark) if mark else int(header[1:]) - file.tell()
            if 0 <= end <= len(self._buffer):
                file.write(self._buffer[:end])
                return
            count = max(0, len(self._buffer) - len(mark))
            file.write(self._buffer[:count])
            del self._buffer[:count]
            self._fill_buffer()

    def set_timeout(self, seconds: float) -> None:
        """Set the timeout for each of the following replies."""
        self._socket.settimeout(seconds)

    def _fill_buffer(self) -> None:
        chunk = self._socket.recv(65536)
        if not chunk:
            raise Unreachable("the connection was closed by the Redis server", self.address)
        self._bytes_left -= len(chunk)
        if self._bytes_left < 0 or time.monotonic() > self._deadline:
            raise Unreachable("its reply is too long. Check which program has this port", self.address)
        self._buffer += chunk

    def _read_bounded_reply(self, command: Word) -> Any:
        # A value can have any size. Only members that the role manages are asked for one.
        is_value = command == "DUMP"
        self._bytes_left = math.inf if is_value else MAX_REPLY_BYTES
        self._deadline = math.inf
        if not self._buffer:
            self._fill_buffer()
        if not is_value:
            self._deadline = time.monotonic() + MAX_REPLY_SECONDS
        return self._read_reply(is_binary=is_value)

    def _read_line(self) -> str:
        while (end := self._buffer.find(b"\r\n", 0, MAX_LINE_BYTES)) < 0:
            if len(self._buffer) > MAX_LINE_BYTES:
                raise Unreachable(
                    "does not speak the Redis protocol. Check the port and the TLS settings", self.address
                )
            self._fill_buffer()
        line = bytes(self._buffer[:end])
        del self._buffer[: end + 2]
        return line.decode("utf-8", "surrogateescape")

    def _read_reply(self, *, is_binary: bool = False) -> Any:
        line = self._read_line()
        kind = line[:1]
        rest = line[1:]
        if kind == "+":
            return rest
        if kind == "-":
            return CommandError(rest)
        if kind == ":":
            return int(rest)
        if kind == "$":
            data = self._read_bulk(int(rest))
            # As text, the reply to DUMP would take four times the memory.
            return data if is_binary or data is None else data.decode("utf-8", "surrogateescape")
        if kind == "*":
            return None if int(rest) < 0 else [self._read_reply() for _item in range(int(rest))]
        raise Unreachable("does not speak the Redis protocol. Check the port and the TLS settings", self.address)

    def _read_bulk(self, length: int) -> Optional[bytes]:
        """Read a RESP bulk string of this many bytes. A negative length means null."""
        if length < 0:
            return None
        while len(self._buffer) < length + 2:
            self._fill_buffer()
        data = bytes(self._buffer[:length])
        del self._buffer[: length + 2]
        return data


def _encode_command(words: Sequence[Word]) -> bytes:
    """Return a command as a RESP array of bulk strings."""
    parts = [f"*{len(words)}\r\n".encode()]
    for word in words:
        data = word if isinstance(word, bytes) else str(word).encode("utf-8", "surrogateescape")
        parts += [f"${len(data)}\r\n".encode(), data, b"\r\n"]
    return b"".join(parts)
