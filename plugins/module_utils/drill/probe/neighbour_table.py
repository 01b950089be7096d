# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the neighbour table of the client host, through rtnetlink(7)."""

from __future__ import annotations

import socket
import struct
from typing import Optional

from .neighbour_wire import format_mac

RTM_NEWNEIGH = 28
RTM_GETNEIGH = 30
NLM_F_REQUEST = 0x1
NLM_F_DUMP = 0x300
NLMSG_ERROR = 2
NLMSG_DONE = 3
NDA_DST = 1
NDA_LLADDR = 2
# linux/neighbour.h; an entry that is being resolved or has failed has no valid MAC address.
NUD_INCOMPLETE = 0x01
NUD_FAILED = 0x20
READ_BYTES = 1 << 17


def parse_neighbours(data: bytes, address: bytes, interface: int) -> tuple[Optional[str], bool]:
    """Parse a part of a netlink dump. Return the MAC address for ``address`` or None, and whether the dump has
    ended.
    """
    mac: Optional[str] = None
    offset = 0
    while offset + 16 <= len(data):
        length, kind = struct.unpack_from("=IH", data, offset)
        if length < 16 or kind in (NLMSG_DONE, NLMSG_ERROR):
            return mac, True
        if kind == RTM_NEWNEIGH and length >= 28:
            _family, index, state = struct.unpack_from("=BxxxiH", data, offset + 16)
            attributes = _parse_attributes(data[offset + 28 : offset + length])
            is_resolved = not state & (NUD_INCOMPLETE | NUD_FAILED)
            if index == interface and is_resolved and attributes.get(NDA_DST) == address and NDA_LLADDR in attributes:
                mac = format_mac(attributes[NDA_LLADDR])
        offset += (length + 3) & ~3
    return mac, False


def _parse_attributes(data: bytes) -> dict[int, bytes]:
    attributes: dict[int, bytes] = {}
    offset = 0
    while offset + 4 <= len(data):
        length, kind = struct.unpack_from("=HH", data, offset)
        if length < 4:
            break
        attributes[kind] = data[offset + 4 : offset + length]
        offset += (length + 3) & ~3
    return attributes


class NeighbourTable:
    """Looks one address up in the kernel's table. Answers come from the kernel at once."""

    def __init__(self, family: int, address: bytes, interface: int) -> None:
        self._request = struct.pack(
            "=IHHIIBxxxiHBB", 28, RTM_GETNEIGH, NLM_F_REQUEST | NLM_F_DUMP, 1, 0, family, interface, 0, 0, 0
        )
        self._address = address
        self._interface = interface
        self._sock = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
        self._sock.setblocking(False)

    def read_mac(self) -> Optional[str]:
        """Return the MAC address of the entry, or None where there is none that is resolved."""
        mac: Optional[str] = None
        try:
            self._sock.send(self._request)
            while True:
                part, has_ended = parse_neighbours(self._sock.recv(READ_BYTES), self._address, self._interface)
                mac = part or mac
                if has_ended:
                    return mac
        except OSError:
            return mac

    def close(self) -> None:
        """Release the socket."""
        self._sock.close()
