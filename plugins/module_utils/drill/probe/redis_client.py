# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Redis Cluster client for probes: it keeps a map of the slots, and follows redirects.

Source: the Redis Cluster specification, and RESP2.
"""

from __future__ import annotations

import binascii
import random
import socket
import struct
import threading
import time
from collections.abc import Sequence
from typing import Optional, Union

from .http import create_tls_context
from .spec import Address, ProbeSpec, list_addresses, read_password

SLOTS = 16384
#: The map is read again at most so often, in seconds.
_REFRESH_S = 0.1

Reply = Union[None, int, str, "ReplyError", Sequence["Reply"]]
Command = Sequence[Union[str, int]]


class ReplyError(OSError):
    """The server has answered with an error."""

    @property
    def code(self) -> str:
        """The first word, such as MOVED."""
        return str(self).partition(" ")[0]


def compute_slot(key: str) -> int:
    """Return the slot of a key: CRC16 of its hash tag, or of all of it."""
    tag, brace, _rest = key.partition("{")[2].partition("}")
    return binascii.crc_hqx((tag if tag and brace else key).encode(), 0) % SLOTS


def sort_for_refresh(addresses: Sequence[Address], failed: Optional[Address]) -> list[Address]:
    """Return a random order, with the machine that has failed last: a node that is cut off has an old map."""
    shuffled = random.sample(list(addresses), len(addresses))
    return sorted(shuffled, key=lambda address: failed is not None and address.host == failed.host)


class _Connection:
    def __init__(self, sock: socket.socket) -> None:
        self._socket = sock
        self._stream = sock.makefile("rb")

    def close(self) -> None:
        self._stream.close()
        self._socket.close()

    def call(self, commands: Sequence[Command]) -> list[Reply]:
        request = b""
        for command in commands:
            words = [str(word).encode(errors="surrogateescape") for word in command]
            request += b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)
        self._socket.sendall(request)
        return [self._read_reply() for _command in commands]

    def _read_reply(self) -> Reply:
        line = self._stream.readline().decode(errors="replace")
        kind = line[:1]
        text = line[1:].rstrip("\r\n")
        if not line.endswith("\n") or kind not in "+-:$*":
            raise OSError("the server has closed the connection" if not line else f"not a Redis reply: {line[:40]!r}")
        if kind in "+-":
            return text if kind == "+" else ReplyError(text)
        if kind == ":":
            return int(text)
        if int(text) < 0:
            return None
        if kind == "$":
            return self._stream.read(int(text) + 2)[:-2].decode(errors="replace")
        return [self._read_reply() for _entry in range(int(text))]


class RedisClient:
    """Several threads may use it; each has its own connections. All methods raise OSError."""

    def __init__(self, spec: ProbeSpec, timeout_s: float) -> None:
        self._timeout_s = timeout_s
        self._is_cluster = spec.options.get("mode") != "standalone"
        self._addresses = list_addresses(spec)
        self._ranges: list[tuple[int, int, Address]] = []
        self._refreshed_at = 0.0
        self._refreshing = threading.Lock()
        self._local = threading.local()
        self._tls = create_tls_context(spec.options, checks_name=False)
        password = read_password(spec.options)
        user = spec.options.get("username")
        self._login = ["AUTH", *([user] if user else []), password] if password else []

    def find_owner(self, key: str) -> Address:
        """Return the master that has a key."""
        if not self._is_cluster:
            return self._addresses[0]
        if not self._ranges:
            self.refresh_slot_map()
        slot = compute_slot(key)
        owner = next((address for first, last, address in self._ranges if first <= slot <= last), None)
        if owner is None:
            raise OSError(f"no master has slot {slot}")
        return owner

    def call(self, address: Address, *commands: Command) -> list[Reply]:
        """Send commands in one packet, and return their replies."""
        connections: dict[Address, _Connection] = vars(self._local).setdefault("connections", {})
        connection = connections.pop(address, None) or self._connect(address)
        try:
            replies = connection.call(commands)
        except (OSError, ValueError) as error:
            connection.close()
            raise OSError(f"{address}: {error}") from None
        connections[address] = connection
        return replies

    def call_owner(self, key: str, command: Command, *further_commands: Command) -> list[Reply]:
        """Send commands to the owner of a key. Raises ReplyError if the first one is refused."""
        owner = None
        try:
            owner = self.find_owner(key)
            replies = self.call(owner, command, *further_commands)
            if isinstance(replies[0], ReplyError) and replies[0].code in ("MOVED", "ASK"):
                if replies[0].code == "MOVED":
                    self.refresh_slot_map()
                host, _colon, port = str(replies[0]).split()[2].rpartition(":")
                owner = Address(host or owner.host, int(port))
                replies = self.call(owner, ["ASKING"], command, *further_commands)[1:]
            if isinstance(replies[0], ReplyError):
                raise replies[0]
        except OSError:
            if self._ranges:
                self.refresh_slot_map(owner)
            raise
        return replies

    def refresh_slot_map(self, failed: Optional[Address] = None) -> None:
        """Read the map of slots again. Raises OSError only if there is no map yet."""
        if not self._is_cluster or not self._refreshing.acquire(blocking=not self._ranges):
            return
        try:
            if not self._ranges or time.monotonic() - self._refreshed_at > _REFRESH_S:
                self._read_slot_map(failed)
                self._refreshed_at = time.monotonic()
        finally:
            self._refreshing.release()

    def close(self) -> None:
        """Close the connections of this thread."""
        for connection in vars(self._local).pop("connections", {}).values():
            connection.close()

    def _read_slot_map(self, failed: Optional[Address]) -> None:
        problem: Optional[OSError] = None
        for address in sort_for_refresh(self._addresses, failed):
            try:
                (shards,) = self.call(address, ["CLUSTER", "SLOTS"])
            except OSError as error:
                problem = error
                continue
            if isinstance(shards, ReplyError):
                problem = shards
            elif isinstance(shards, list) and shards:
                self._ranges = [(row[0], row[1], Address(row[2][0] or address.host, row[2][1])) for row in shards]
                members = [Address(node[0] or address.host, node[1]) for row in shards for node in row[2:]]
                self._addresses = list(dict.fromkeys([*self._addresses, *members]))
                return
        if problem and not self._ranges:
            raise problem

    def _connect(self, address: Address) -> _Connection:
        try:
            sock = socket.create_connection(address, self._timeout_s)
            sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            # Otherwise the kernel repeats a write after close(). It could arrive after the drill has counted the keys.
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            connection = _Connection(self._tls.wrap_socket(sock) if self._tls else sock)
            replies = connection.call([self._login]) if self._login else []
        except OSError as error:
            raise OSError(f"{address}: {error.strerror or error}") from None
        if replies and isinstance(replies[0], ReplyError):
            connection.close()
            raise replies[0]
        return connection
