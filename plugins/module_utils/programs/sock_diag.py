# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the kernel for a list of sockets. That needs no privilege. Source: sock_diag(7)."""

from __future__ import annotations

import os
import socket
import struct
from collections.abc import Iterable, Iterator

_NETLINK_SOCK_DIAG = 4
_SOCK_DIAG_BY_FAMILY = 20
_DUMP_REQUEST = 0x301
_ERROR = 2
_DONE = 3
_HEADER = struct.Struct("=IHHII")


def list_messages(requests: Iterable[bytes]) -> list[bytes]:
    """Return one message for each socket that these requests match. Raises OSError."""
    messages: list[bytes] = []
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _NETLINK_SOCK_DIAG) as kernel:
        for request in requests:
            kernel.send(_HEADER.pack(_HEADER.size + len(request), _SOCK_DIAG_BY_FAMILY, _DUMP_REQUEST, 0, 0) + request)
            messages += _receive_dump(kernel)
    return messages


def parse_attributes(message: bytes, position: int) -> dict[int, bytes]:
    """Return kind -> value of the attributes that begin at this position."""
    attributes = {}
    while position < len(message):
        length, kind = struct.unpack_from("=HH", message, position)
        attributes[kind] = message[position + 4 : position + length]
        position += _align(length)
    return attributes


def _receive_dump(kernel: socket.socket) -> Iterator[bytes]:
    while True:
        data = kernel.recv(1 << 16)
        while data:
            length, kind, *_rest = _HEADER.unpack_from(data)
            if kind == _DONE:
                return
            if kind == _ERROR:
                code = -struct.unpack_from("=i", data, _HEADER.size)[0]
                raise OSError(code, os.strerror(code))
            yield data[_HEADER.size : length]
            data = data[_align(length) :]


def _align(length: int) -> int:
    return (length + 3) // 4 * 4
