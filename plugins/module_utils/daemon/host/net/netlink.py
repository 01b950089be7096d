# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rtnetlink sockets: one for queries and changes, and one for the kernel's notifications.

Requests are answered by the kernel inside ``send``, so waiting for the acknowledgement does not block;
many changes go in one write. Measured here: one address 45-110 microseconds.
"""

from __future__ import annotations

import errno
import os
import socket
import struct
from typing import TYPE_CHECKING, Callable

from . import rtnl

if TYPE_CHECKING:
    from collections.abc import Sequence

_SOL_NETLINK = 270
_NETLINK_CAP_ACK = 10
_GROUPS = 0x1 | 0x10 | 0x100  # RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR
_BATCH = 64  # messages per write: their acknowledgements (36 bytes each) fit any receive buffer
_TIMEOUT_S = 1.0
_HEADER = struct.Struct("=IH6xI")  # of struct nlmsghdr: length, type and port


class NetlinkError(OSError):
    """The kernel refused a request as a whole, or its answer could not be read."""


class Netlink:
    """Queries the kernel and changes addresses. Not thread-safe; one per daemon."""

    def __init__(self) -> None:
        self._socket = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_CLOEXEC, socket.NETLINK_ROUTE)
        self._socket.bind((0, 0))
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 20)
        self._socket.setsockopt(_SOL_NETLINK, _NETLINK_CAP_ACK, 1)
        self._socket.settimeout(_TIMEOUT_S)
        self._seq = 0
        #: The kernel names it in the notifications that our requests cause.
        self.port: int = self._socket.getsockname()[0]

    def close(self) -> None:
        """Close the socket."""
        self._socket.close()

    def execute(self, requests: Sequence[bytes]) -> list[int]:
        """Execute requests in order and return the errno of each (0: done). Raises NetlinkError without an answer."""
        results: list[int] = []
        for start in range(0, len(requests), _BATCH):
            results += self._execute_batch(requests[start : start + _BATCH])
        return results

    def _execute_batch(self, requests: Sequence[bytes]) -> list[int]:
        first = self._seq + 1
        self._seq += len(requests)
        data = b"".join(rtnl.with_seq(request, first + number) for number, request in enumerate(requests))
        results = dict.fromkeys(range(first, first + len(requests)), -1)
        try:
            self._socket.send(data)
            while results[self._seq] < 0:  # the kernel answers in order
                for kind, _flags, seq, body in rtnl.split_messages(self._socket.recv(1 << 17)):
                    if kind == rtnl.NLMSG_ERROR and seq in results:
                        results[seq] = rtnl.parse_errno(body)
        except OSError as error:
            raise NetlinkError(error.errno or errno.EIO, f"rtnetlink: {error.strerror or error}") from error
        return list(results.values())

    def _dump_table(self, kind: int, reply_type: int) -> list[bytes]:
        """Request a netlink dump of devices, addresses or routes, and return the message bodies."""
        bodies: list[bytes] = []
        for _attempt in range(5):  # the kernel marks a dump that a change interrupted: ask again
            self._seq += 1
            bodies = []
            interrupted = done = False
            try:
                self._socket.send(rtnl.with_seq(rtnl.build_dump_request(kind), self._seq))
                while not done:
                    for message_type, flags, seq, body in rtnl.split_messages(self._socket.recv(1 << 17)):
                        if seq != self._seq:
                            continue
                        interrupted |= bool(flags & rtnl.NLM_F_DUMP_INTR)
                        if message_type == reply_type:
                            bodies.append(body)
                        elif message_type == rtnl.NLMSG_ERROR:
                            number = rtnl.parse_errno(body)
                            raise NetlinkError(number, f"rtnetlink: {os.strerror(number)}")
                        done |= message_type == rtnl.NLMSG_DONE
            except OSError as error:
                raise NetlinkError(error.errno or errno.EIO, f"rtnetlink: {error.strerror or error}") from error
            if not interrupted:
                break
        return bodies

    def _query(self, request: bytes) -> tuple[int, bytes]:
        """Send a request and return the type and body of its reply. Raises OSError if there is none."""
        self._seq += 1
        self._socket.send(rtnl.with_seq(request, self._seq))
        while True:
            for kind, _flags, seq, body in rtnl.split_messages(self._socket.recv(1 << 16)):
                if seq == self._seq:
                    return kind, body

    def is_local_address(self, ip: str, index: int = 0) -> bool:
        """Return whether this machine accepts packets for ``ip`` now. False if the query fails.

        ``index``: the interface, for a link-local address.
        """
        try:
            kind, body = self._query(rtnl.build_route_request(ip, index))
        except OSError:
            return False
        return kind == rtnl.RTM_NEWROUTE and rtnl.is_local_route(body)

    def find_route_interface(self, ip: str) -> int | None:
        """Return the index of the interface through which packets for ``ip`` leave; None when there is none."""
        try:
            kind, body = self._query(rtnl.build_route_request(ip))
        except OSError:
            return None
        route = rtnl.parse_route(body) if kind == rtnl.RTM_NEWROUTE else None
        return None if route is None else route.index

    def query_device(self, index: int) -> bytes:
        """Return the kernel's description of a device. It is empty if the device is gone or the query fails."""
        try:
            kind, body = self._query(rtnl.build_device_request(index))
        except OSError:
            return b""
        return body if kind == rtnl.RTM_NEWLINK else b""

    def list_devices(self) -> dict[str, rtnl.Device]:
        """Return all network devices by name."""
        devices = (rtnl.parse_device(body) for body in self._dump_table(rtnl.RTM_GETLINK, rtnl.RTM_NEWLINK))
        return {device.name: device for device in devices if device is not None}

    def list_addresses(self) -> list[rtnl.KernelAddress]:
        """Return all addresses of this network namespace."""
        addresses = (rtnl.parse_address(body) for body in self._dump_table(rtnl.RTM_GETADDR, rtnl.RTM_NEWADDR))
        return [address for address in addresses if address is not None]

    def list_routes(self) -> list[rtnl.Route]:
        """Return the unicast routes of the main table, both families."""
        routes = (rtnl.parse_route(body) for body in self._dump_table(rtnl.RTM_GETROUTE, rtnl.RTM_NEWROUTE))
        return [route for route in routes if route is not None]


class Monitor:
    """Receives the kernel's notifications about devices and addresses."""

    def __init__(
        self,
        on_device: Callable[[rtnl.Device, bool], None],
        on_address: Callable[[rtnl.KernelAddress, bool], None],
        on_overrun: Callable[[], None],
        own_port: int,
    ) -> None:
        """Subscribe to the notifications.

        The callbacks are ``on_device(device, removed)`` and ``on_address(address, removed)``. ``on_overrun()`` means
        that notifications were lost, so the caller must read everything again.
        Addresses that ``own_port`` has added are left out: to parse them would double the time of a large takeover.
        """
        self._on_device = on_device
        self._on_address = on_address
        self._on_overrun = on_overrun
        self._own_port = own_port
        flags = socket.SOCK_RAW | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK
        self.socket = socket.socket(socket.AF_NETLINK, flags, socket.NETLINK_ROUTE)
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 20)
        self.socket.bind((0, _GROUPS))

    def close(self) -> None:
        """Close the socket."""
        self.socket.close()

    def read_notifications(self) -> None:
        """Read all pending notifications and run their callbacks."""
        while True:
            try:
                data = self.socket.recv(1 << 16)
            except BlockingIOError:
                return
            except OSError as error:
                if error.errno == errno.ENOBUFS:
                    self._on_overrun()
                    continue
                raise
            if _HEADER.unpack_from(data) == (len(data), rtnl.RTM_NEWADDR, self._own_port):
                continue
            for kind, body in _extract_notifications(data):
                self._dispatch_notification(kind, body)

    def _dispatch_notification(self, kind: int, body: bytes) -> None:
        if kind in (rtnl.RTM_NEWADDR, rtnl.RTM_DELADDR):
            address = rtnl.parse_address(body)
            if address is not None:
                self._on_address(address, kind == rtnl.RTM_DELADDR)
            return
        device = rtnl.parse_device(body)
        # AF_BRIDGE notices (a port leaving its bridge) look like a DELLINK of the port; only AF_UNSPEC is the device
        if device is not None and body[0] == socket.AF_UNSPEC:
            self._on_device(device, kind == rtnl.RTM_DELLINK)


def _extract_notifications(data: bytes) -> list[tuple[int, bytes]]:
    wanted = (rtnl.RTM_NEWLINK, rtnl.RTM_DELLINK, rtnl.RTM_NEWADDR, rtnl.RTM_DELADDR)
    try:
        return [(kind, body) for kind, _flags, _seq, body in rtnl.split_messages(data) if kind in wanted]
    except struct.error:
        return []
