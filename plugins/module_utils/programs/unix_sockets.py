# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the kernel at which Unix socket the connections of a service wait. Source: include/uapi/linux/unix_diag.h."""

from __future__ import annotations

import os
import socket
import struct
from collections.abc import Collection, Sequence
from typing import NamedTuple

from .sock_diag import list_messages, parse_attributes
from .tcp_sockets import ESTABLISHED, LISTEN

_NAME = 0
_FILE = 1
_WAITING = 3
_UID = 7
#: UDIAG_SHOW_NAME, _VFS, _ICONS and _UID
_SHOW = 0x01 | 0x02 | 0x08 | 0x40
_REQUEST = struct.Struct("=B3xI4xI8x")
#: state, inode
_SOCKET = struct.Struct("=2xBxI8x")


class UnixQueue(NamedTuple):
    """The Unix socket at which most connections of a service wait, as that of a busy PHP-FPM."""

    #: An abstract name begins with a zero byte.
    path: str
    waiting: int
    #: the inodes of the connections that it has accepted
    accepted: Sequence[int]


class _Socket(NamedTuple):
    state: int
    inode: int
    uid: int
    #: Its path, and the inode and device of that file. A connection that was accepted has those of its listener.
    address: tuple[bytes, bytes]
    #: of a listener: the inodes of the clients that it has not accepted yet
    waiting: Sequence[int]


def read_longest_queue(uids: Collection[int]) -> UnixQueue:
    """Count only the connections of these users. Any other user could fill a queue, and so decide a check."""
    # The listeners come second: only after its first answer does the kernel make room for a long queue.
    requests = [_REQUEST.pack(socket.AF_UNIX, 1 << state, _SHOW) for state in (ESTABLISHED, LISTEN)]
    try:
        sockets = [_parse_socket(message) for message in list_messages(requests)]
    except OSError:
        return UnixQueue("", 0, [])  # The kernel lacks the module unix_diag.
    connections = [entry for entry in sockets if entry.state == ESTABLISHED and entry.inode]
    own_inodes = {entry.inode for entry in connections if entry.uid in uids}
    queues = {entry.address: len(own_inodes.intersection(entry.waiting)) for entry in sockets if entry.state == LISTEN}
    if not any(queues.values()):
        return UnixQueue("", 0, [])
    address = max(queues, key=queues.__getitem__)
    accepted = [entry.inode for entry in connections if entry.address == address]
    return UnixQueue(os.fsdecode(address[0].rstrip(b"\0")), queues[address], accepted)


def _parse_socket(message: bytes) -> _Socket:
    state, inode = _SOCKET.unpack_from(message)
    attributes = parse_attributes(message, _SOCKET.size)
    return _Socket(
        state,
        inode,
        struct.unpack("=I", attributes[_UID])[0] if _UID in attributes else -1,
        (attributes.get(_NAME, b""), attributes.get(_FILE, b"")),
        [client for (client,) in struct.iter_unpack("=I", attributes.get(_WAITING, b""))],
    )
