# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ping nodes: ICMP echo requests that carry a signed heartbeat message, and their replies.

Linux-HA heartbeat 3.0.6, as measured: one request per member for every own ``status``; ICMP id = low 16 bits of
the process id; the payload is a signed ``NS_st`` message in the ping node's name, so that a reply counts only
when it returns what we signed. A group is alive when any member answers.
"""

from __future__ import annotations

import os
import socket
import struct
from typing import TYPE_CHECKING, Callable

from ..net.frames import compute_checksum
from .receive_queues import attach_filter, build_echo_reply_filter
from .udp import build_socket_address

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ...config.model import PingNode
    from ..loop import Loop
    from .udp import SocketAddress

_ECHO_REPLY = 0
_ECHO_REQUEST = 8
_ECHO6_REQUEST = 128
_ECHO6_REPLY = 129
# From raw(7).
_SOL_RAW = 255
_ICMP_FILTER = 1
_ICMP6_FILTER = 1  # RFC 3542 section 3.2
_MAX_PER_ITERATION = 64


class Pings:
    """Sends echo requests to all ping nodes and passes the replies on."""

    def __init__(
        self,
        loop: Loop,
        build_payload: Callable[[str], bytes],
        on_reply: Callable[[bytes, str], None],
        on_error: Callable[[str, str], None],
        has_carrier_to: Callable[[str], bool],
        *,
        id_offset: int = 0,
    ) -> None:
        """Store the callbacks.

        ``build_payload(name)`` returns the signed payload for a ping node. ``on_reply(content, address)`` must
        verify it. ``has_carrier_to(address)`` checks the outgoing interface. Without carrier nothing is sent, see
        :meth:`.udp.Links.send`. Two instances with different ``id_offset`` ignore the replies to each other.
        """
        self._loop = loop
        self._build_payload = build_payload
        self._on_reply = on_reply
        self._on_error = on_error
        self._has_carrier_to = has_carrier_to
        self._id = (os.getpid() + id_offset) & 0xFFFF
        self._seq = 0
        self._sockets: dict[int, socket.socket] = {}
        self._targets: list[tuple[PingNode, int, SocketAddress]] = []
        self._nodes: tuple[PingNode, ...] = ()

    def open(self, nodes: Sequence[PingNode], names: Mapping[str, str]) -> list[str]:
        """Set the ping nodes and open their sockets. ``names``: resolved host names. Return error messages."""
        problems: list[str] = []
        if tuple(nodes) == self._nodes:
            return problems
        targets: list[tuple[PingNode, int, SocketAddress]] = []
        for node in nodes:
            for member in node.members:
                try:
                    family, address = build_socket_address(member, 0, "", names)
                    self._open_socket(family)
                    targets.append((node, family, address))
                except OSError as error:
                    problems.append(f"{node.kind} {member}: {error.strerror or error}")
        self._targets = targets
        self._nodes = tuple(nodes)
        return problems

    def send_requests(self) -> None:
        """Send one echo request to every member of every ping node."""
        self._seq = (self._seq + 1) & 0xFFFF
        payloads: dict[str, bytes] = {}
        for node, family, address in self._targets:
            if not self._has_carrier_to(str(address[0])):
                continue
            if node.name not in payloads:
                payloads[node.name] = self._build_payload(node.name)
            try:
                self._sockets[family].sendto(
                    build_echo_request(family, self._id, self._seq, payloads[node.name]), address
                )
            except OSError as error:
                self._on_error(f"{node.kind} {address[0]}", error.strerror or str(error))

    def close(self) -> None:
        """Close the raw sockets."""
        for raw in self._sockets.values():
            self._loop.remove(raw)
            raw.close()
        self._sockets.clear()
        self._targets = []
        self._nodes = ()

    def _open_socket(self, family: int) -> None:
        if family in self._sockets:
            return
        kind = socket.SOCK_RAW | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK
        if family == socket.AF_INET6:
            raw = socket.socket(family, kind, socket.IPPROTO_ICMPV6)
            blocked = [0xFFFFFFFF] * 8
            blocked[_ECHO6_REPLY >> 5] &= ~(1 << (_ECHO6_REPLY & 31))
            raw.setsockopt(socket.IPPROTO_ICMPV6, _ICMP6_FILTER, struct.pack("=8I", *blocked))
        else:
            raw = socket.socket(family, kind, socket.IPPROTO_ICMP)
            raw.setsockopt(_SOL_RAW, _ICMP_FILTER, struct.pack("=I", ~(1 << _ECHO_REPLY) & 0xFFFFFFFF))
            try:  # a flood of unrelated replies must not displace ours
                attach_filter(raw, build_echo_reply_filter(struct.pack("=H", self._id)))
            except OSError:
                pass  # this kernel has no such filters: every packet is checked in Python
        self._sockets[family] = raw
        self._loop.add_reader(raw, lambda: self._receive(raw, family))

    def _receive(self, raw: socket.socket, family: int) -> None:
        for _packet in range(_MAX_PER_ITERATION):
            try:
                packet, sender = raw.recvfrom(65536)
            except BlockingIOError:
                return
            except OSError as error:
                self._on_error("ping", error.strerror or str(error))
                return
            content = parse_echo_reply(family, packet, self._id)
            if content is not None:
                self._on_reply(content, str(sender[0]))


def build_echo_request(family: int, echo_id: int, seq: int, payload: bytes) -> bytes:
    """Build an ICMP (RFC 792) or ICMPv6 (RFC 4443; the kernel fills in that checksum) echo request."""
    # the id is in host byte order on the wire, as the C daemon has it
    body = struct.pack("=H", echo_id) + struct.pack("!H", seq) + payload
    if family == socket.AF_INET6:
        return struct.pack("!BBH", _ECHO6_REQUEST, 0, 0) + body
    blank = struct.pack("!BBH", _ECHO_REQUEST, 0, 0) + body
    return blank[:2] + struct.pack("!H", compute_checksum(blank)) + body


def parse_echo_reply(family: int, packet: bytes, echo_id: int) -> bytes | None:
    """Return the payload if the packet is an echo reply with this id, else None. IPv4 packets include the header."""
    if family == socket.AF_INET6:
        offset = 0
        reply_type = _ECHO6_REPLY
    else:
        if not packet:
            return None
        offset = (packet[0] & 0x0F) * 4
        reply_type = _ECHO_REPLY
    if len(packet) < offset + 8 or packet[offset] != reply_type:
        return None
    if struct.unpack_from("=H", packet, offset + 4)[0] != echo_id:
        return None
    return packet[offset + 8 :]
