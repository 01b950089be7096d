# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Probes that send one packet and get one back: ICMP echo (RFC 792, RFC 4443) and UDP echo (RFC 862)."""

from __future__ import annotations

import os
import selectors
import socket
import struct
from abc import abstractmethod
from typing import Any, Optional

from ..model import Outcome
from .prober import AttemptResult, Prober, classify_errno, resolve_target

TOKEN_BYTES = 8
RECEIVE_BUFFER = 1 << 20

ECHO_REQUEST = {socket.AF_INET: 8, socket.AF_INET6: 128}
ECHO_REPLY = {socket.AF_INET: 0, socket.AF_INET6: 129}
PROTOCOL = {socket.AF_INET: socket.IPPROTO_ICMP, socket.AF_INET6: socket.IPPROTO_ICMPV6}
ICMP6_FILTER = 1
MAGIC = b"sfdr"
HEADER_BYTES = len(MAGIC) + TOKEN_BYTES + 8
# ip(7), ipv6(7): deliver ICMP errors together with the datagram they are about. Python has no names for them.
RECVERR = {socket.AF_INET: (socket.IPPROTO_IP, 11), socket.AF_INET6: (socket.IPPROTO_IPV6, 25)}
MSG_ERRQUEUE = 0x2000
NAME_LIMIT = 64


class DatagramProber(Prober):
    """All attempts share one socket. A random token identifies the replies to this probe.

    The socket is not connected. A connected socket reports the error of an earlier packet when a later packet is
    sent, and does not send that one.
    """

    family: socket.AddressFamily
    address: tuple[Any, ...]

    def open(self) -> None:
        """Resolve the target and open the socket."""
        self.family, self.address = resolve_target(self.spec, socket.SOCK_DGRAM)
        self.token = os.urandom(TOKEN_BYTES)
        self.sock = self.make_socket()
        self.sock.setblocking(False)
        # A large buffer keeps the replies while this process is not scheduled.
        self.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, RECEIVE_BUFFER)
        if self.spec.source:
            self.sock.bind((self.spec.source, 0))
        self.runner.watch(self.sock, selectors.EVENT_READ, self._on_readable)

    @abstractmethod
    def make_socket(self) -> socket.socket:
        """Return the socket, for ``self.family``. May raise OSError."""

    @abstractmethod
    def build_packet(self, seq: int) -> bytes:
        """Return the packet for an attempt."""

    @abstractmethod
    def parse_reply(self, data: bytes) -> Optional[tuple[int, str]]:
        """Return the attempt number and the responder's name (or ''), or None if this is not a reply to this probe."""

    def transmit(self, data: bytes) -> None:
        """Send a packet. May raise OSError."""
        self.sock.sendto(data, self.address)

    def read_errors(self) -> None:
        """Handle the errors that the socket has queued for earlier packets. By default, these attempts time out."""

    def send(self, seq: int) -> None:
        """Send the packet of a slot."""
        try:
            self.transmit(self.build_packet(seq))
        except BlockingIOError:
            self.runner.report_outcome(seq, Outcome.LOCAL, {"why": "send buffer full"})
        except OSError as error:
            outcome = classify_errno(error.errno)
            self.runner.report_outcome(seq, outcome, {"why": str(error)} if outcome is Outcome.LOCAL else None)

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """Do nothing: the attempts share one socket."""
        return None

    def close(self) -> None:
        """Close the socket."""
        self.runner.unwatch(self.sock)
        self.sock.close()

    def _on_readable(self, _mask: int) -> None:
        while True:
            try:
                data = self.sock.recv(2048)
            except BlockingIOError:
                self.read_errors()
                return
            except OSError:  # about an earlier packet
                self.read_errors()
                continue
            reply = self.parse_reply(data)
            if reply is not None:
                seq, responder = reply
                self.runner.report_outcome(seq, Outcome.OK, {"who": responder} if responder else None)


def compute_checksum(data: bytes) -> int:
    """Return the Internet checksum (RFC 1071)."""
    if len(data) % 2:
        data += b"\0"
    total: int = sum(struct.unpack(f"!{len(data) // 2}H", data))
    while total >> 16:
        total = (total & 0xFFFF) + (total >> 16)
    return 0xFFFF - total


def build_echo_request(family: int, identifier: int, seq: int, token: bytes) -> bytes:
    """Return an echo request. ``seq`` also follows the token, because the sequence field has only 16 bits."""
    body = token + struct.pack("!Q", seq)
    head = struct.pack("!BBHHH", ECHO_REQUEST[socket.AddressFamily(family)], 0, 0, identifier, seq & 0xFFFF)
    # ICMPv6 checksums cover the addresses; the kernel fills them in (RFC 3542, 3.1).
    total = compute_checksum(head + body) if family == socket.AF_INET else 0
    return head[:2] + struct.pack("!H", total) + head[4:] + body


def parse_echo_reply(family: int, packet: bytes, token: bytes) -> Optional[int]:
    """Return the slot number of one of our own replies, or None for anything else."""
    if family == socket.AF_INET and packet and packet[0] >> 4 == 4:
        # Raw IPv4 sockets deliver the IP header too, ping sockets do not. An ICMP message
        # cannot begin with 4x: types 64-79 are unassigned.
        packet = packet[(packet[0] & 0xF) * 4 :]
    if len(packet) < 8 + TOKEN_BYTES + 8 or packet[0] != ECHO_REPLY[socket.AddressFamily(family)]:
        return None
    if packet[8 : 8 + TOKEN_BYTES] != token:
        return None
    return int(struct.unpack_from("!Q", packet, 8 + TOKEN_BYTES)[0])


def open_icmp_socket(family: socket.AddressFamily) -> socket.socket:
    """Return a ping socket if ``net.ipv4.ping_group_range`` allows it, else a raw one. Raises PermissionError."""
    try:
        return socket.socket(family, socket.SOCK_DGRAM, PROTOCOL[family])
    except PermissionError:
        sock = socket.socket(family, socket.SOCK_RAW, PROTOCOL[family])
    if family == socket.AF_INET6:
        # Block every type but the reply; a set bit blocks (RFC 3542, 3.2).
        blocked = [0xFFFFFFFF] * 8
        blocked[129 >> 5] &= ~(1 << (129 & 31))
        sock.setsockopt(socket.IPPROTO_ICMPV6, ICMP6_FILTER, struct.pack("8I", *blocked))
    return sock


class IcmpProber(DatagramProber):
    """Sends echo requests."""

    def make_socket(self) -> socket.socket:
        """Return the socket, for ``self.family``."""
        return open_icmp_socket(self.family)

    def build_packet(self, seq: int) -> bytes:
        """Return an echo request."""
        return build_echo_request(self.family, int.from_bytes(self.token[:2], "big"), seq, self.token)

    def parse_reply(self, data: bytes) -> Optional[tuple[int, str]]:
        """Return the attempt number of an echo reply and an empty name, or None for other packets."""
        seq = parse_echo_reply(self.family, data, self.token)
        return None if seq is None else (seq, "")


def build_datagram(token: bytes, seq: int) -> bytes:
    """Return the UDP payload for an attempt."""
    return MAGIC + token + struct.pack("!Q", seq)


def parse_datagram(data: bytes, token: bytes) -> Optional[tuple[int, str]]:
    """Return the attempt number and the responder's name, or None if the datagram is not from this probe."""
    if len(data) < HEADER_BYTES or not data.startswith(MAGIC + token):
        return None
    (seq,) = struct.unpack_from("!Q", data, HEADER_BYTES - 8)
    return int(seq), data[HEADER_BYTES : HEADER_BYTES + NAME_LIMIT].decode("utf-8", "replace").strip()


class UdpProber(DatagramProber):
    """Sends datagrams to an echo service. Text that the service appends is taken as its name.

    An ICMP error ends the attempt that has caused it.
    """

    def make_socket(self) -> socket.socket:
        """Return the socket, for ``self.family``."""
        sock = socket.socket(self.family, socket.SOCK_DGRAM)
        sock.setsockopt(*RECVERR[self.family], 1)
        return sock

    def build_packet(self, seq: int) -> bytes:
        """Return the datagram of a slot."""
        return build_datagram(self.token, seq)

    def parse_reply(self, data: bytes) -> Optional[tuple[int, str]]:
        """Return the attempt number and the responder's name, or None for other packets."""
        return parse_datagram(data, self.token)

    def transmit(self, data: bytes) -> None:
        """Send a datagram."""
        try:
            super().transmit(data)
        except BlockingIOError:
            raise
        except OSError:
            # The error is probably that of an earlier datagram, and is cleared now. So try once more.
            self.read_errors()
            super().transmit(data)

    def read_errors(self) -> None:
        """End the attempts that the network has refused."""
        while True:
            try:
                data, ancillary, _flags, _address = self.sock.recvmsg(2048, 512, MSG_ERRQUEUE)
            except OSError:
                return
            attempt = parse_datagram(data, self.token)
            for _level, _kind, content in ancillary:
                if attempt is not None and len(content) >= 4:
                    (error_number,) = struct.unpack_from("=I", content)
                    self.runner.report_outcome(attempt[0], classify_errno(error_number))
