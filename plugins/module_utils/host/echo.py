# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pings from a chosen address of this node. It needs no program, but root."""

from __future__ import annotations

import contextlib
import os
import select
import socket
import struct
import time
from collections.abc import Collection
from typing import NamedTuple

#: family -> the protocol, and the types of request and reply
_ICMP = {socket.AF_INET: (socket.IPPROTO_ICMP, 8, 0), socket.AF_INET6: (socket.IPPROTO_ICMPV6, 128, 129)}
_INTERVAL_S = 0.3


class Path(NamedTuple):
    """Two addresses or names."""

    source: str
    target: str


def list_silent_paths(paths: Collection[Path], timeout_s: float) -> list[Path]:
    """Return the paths without an answer. One that cannot be tried is left out, as when this node lacks the source."""
    with contextlib.ExitStack() as stack:
        waiting: dict[socket.socket, tuple[Path, str]] = {}
        for path in paths:
            with contextlib.suppress(OSError, UnicodeError):
                family, _kind, _protocol, _name, source = socket.getaddrinfo(path.source, None)[0]
                target = str(socket.getaddrinfo(path.target, None, family)[0][4][0])
                connection = stack.enter_context(socket.socket(family, socket.SOCK_RAW, _ICMP[family][0]))
                connection.bind(source)
                waiting[connection] = (path, target)
        token = os.urandom(16)
        deadline = time.monotonic() + timeout_s
        while waiting and time.monotonic() < deadline:
            for connection, (_path, target) in waiting.items():
                # Without a route, there is no answer.
                with contextlib.suppress(OSError):
                    connection.sendto(_build_request(connection.family, token), (target, 0))
            _receive_replies(waiting, token)
        return [path for path, _target in waiting.values()]


def _build_request(family: socket.AddressFamily, token: bytes) -> bytes:
    kind = _ICMP[family][1]
    total = (kind << 8) + sum(struct.unpack("!8H", token))
    while total > 0xFFFF:
        total = (total & 0xFFFF) + (total >> 16)
    # For IPv6, the kernel replaces the checksum.
    return struct.pack("!BBHI", kind, 0, ~total & 0xFFFF, 0) + token


def _receive_replies(waiting: dict[socket.socket, tuple[Path, str]], token: bytes) -> None:
    """Remove the sockets that get their reply within one interval."""
    deadline = time.monotonic() + _INTERVAL_S
    while waiting and (left_s := deadline - time.monotonic()) > 0:
        for connection in select.select(list(waiting), [], [], left_s)[0]:
            packet, sender = connection.recvfrom(2048)
            # Only IPv4 delivers its own header, too.
            message = packet[4 * (packet[0] & 0x0F) :] if connection.family == socket.AF_INET else packet
            is_reply = message[:1] == bytes([_ICMP[connection.family][2]]) and message[8:] == token
            if is_reply and sender[0] == waiting[connection][1]:
                del waiting[connection]
