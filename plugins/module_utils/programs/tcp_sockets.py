# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the kernel for the TCP sockets of this node, with their counters. That needs no privilege.

Source: sock_diag(7), include/uapi/linux/inet_diag.h, and struct tcp_info in include/uapi/linux/tcp.h.
"""

from __future__ import annotations

import socket
import struct
from typing import NamedTuple

from .sock_diag import list_messages, parse_attributes

ESTABLISHED = 1
FIN_WAIT_1 = 4
FIN_WAIT_2 = 5
CLOSE_WAIT = 8
LISTEN = 10

_STATES = sum(1 << state for state in (ESTABLISHED, FIN_WAIT_1, FIN_WAIT_2, CLOSE_WAIT, LISTEN))
_INET_DIAG_INFO = 2
_INET_DIAG_CGROUP_ID = 21
_REQUEST = struct.Struct("=BBBxI48x")
#: family, state, both ports, both addresses, cookie, both queues
_SOCKET = struct.Struct("=BB2x2s2s16s16s4xQ4xII8x")
#: last_data_sent, last_data_recv, last_ack_recv, bytes_acked, bytes_received, data_segs_in, data_segs_out
_TCP_INFO = struct.Struct("=44xI4xII60xQQ16xII")


class TcpSocket(NamedTuple):
    """One socket. The counters are 0 if its process has closed it."""

    state: int
    address: str
    port: int
    peer: tuple[str, int]
    #: stays the same for as long as the socket exists
    cookie: int
    #: the inode of the control group that has opened it, or its listener; 0 before Linux 5.8
    cgroup: int
    #: bytes that have arrived and that the program has not read; bytes that the peer has not acknowledged
    unread: int
    unacknowledged: int
    #: milliseconds since it has sent data, received data, and received an acknowledgement
    sent_ms_ago: int
    received_ms_ago: int
    acknowledged_ms_ago: int
    #: bytes so far
    acknowledged: int
    received: int
    #: segments with data so far
    segments_in: int
    segments_out: int


def list_tcp_sockets() -> list[TcpSocket]:
    """Return the listeners, and the connections that have not ended on both sides. Raises OSError."""
    families = (socket.AF_INET, socket.AF_INET6)
    requests = [_REQUEST.pack(family, socket.IPPROTO_TCP, 1 << (_INET_DIAG_INFO - 1), _STATES) for family in families]
    return [_parse_socket(message) for message in list_messages(requests)]


def _parse_socket(message: bytes) -> TcpSocket:
    family, state, port, peer_port, address, peer_address, cookie, unread, unacknowledged = _SOCKET.unpack_from(message)
    attributes = parse_attributes(message, _SOCKET.size)
    size = 4 if family == socket.AF_INET else 16
    return TcpSocket(
        state,
        socket.inet_ntop(family, address[:size]).removeprefix("::ffff:"),
        int.from_bytes(port, "big"),
        (socket.inet_ntop(family, peer_address[:size]), int.from_bytes(peer_port, "big")),
        cookie,
        struct.unpack("=Q", attributes.get(_INET_DIAG_CGROUP_ID, bytes(8)))[0],
        unread,
        unacknowledged,
        *_TCP_INFO.unpack_from(attributes.get(_INET_DIAG_INFO, b"").ljust(_TCP_INFO.size, b"\0")),
    )
