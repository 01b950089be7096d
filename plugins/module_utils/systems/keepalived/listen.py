# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Listens for VRRP on the segments that a node is going to join."""

from __future__ import annotations

import ctypes
import select
import socket
import struct
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack

from .adverts import PROTOCOL, Advert, describe_conflicts, list_new_routers, parse_advert
from .routers import Router

_ETHERTYPES = {4: 0x0800, 6: 0x86DD}
#: where the IP header has the number of the protocol
_PROTOCOL_OFFSETS = {4: 9, 6: 6}
# from linux/if_packet.h and asm/socket.h
_SOL_PACKET = 263
_PACKET_ADD_MEMBERSHIP = 1
_PACKET_MR_ALLMULTI = 2
_SO_ATTACH_FILTER = 26


def find_id_conflicts(
    wanted: Sequence[Router], present: Sequence[Router], member_addresses: Sequence[str], seconds: float
) -> list[str]:
    """Listen for ``seconds``, and return an error for each new id that a machine outside of the group uses."""
    interfaces = [name for _index, name in socket.if_nameindex()]
    routers = [router for router in list_new_routers(wanted, present) if router["interface"] in interfaces]
    if seconds <= 0 or not routers:
        return []
    try:
        with ExitStack() as stack:
            listeners = {}
            for interface, family in sorted({(router["interface"], router["family"]) for router in routers}):
                listener = stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, 0))
                _bind(listener, interface, family)
                listeners[listener] = interface
            return describe_conflicts(routers, _collect_adverts(listeners, seconds), member_addresses)
    except OSError as error:
        return [f"cannot listen for VRRP: {error}. To go on without this check, set keepalived_listen_seconds=0"]


def _bind(listener: socket.socket, interface: str, family: int) -> None:
    """Let the socket receive VRRP only: a busy node must not copy all of its traffic."""
    instructions = (
        (0x30, 0, 0, _PROTOCOL_OFFSETS[family]),  # load the protocol number
        (0x15, 0, 1, PROTOCOL),  # is it VRRP?
        (0x06, 0, 0, 0xFFFF),  # accept
        (0x06, 0, 0, 0),  # drop
    )
    program = ctypes.create_string_buffer(b"".join(struct.pack("=HBBI", *entry) for entry in instructions))
    listener.setsockopt(socket.SOL_SOCKET, _SO_ATTACH_FILTER, struct.pack("HL", 4, ctypes.addressof(program)))
    listener.bind((interface, _ETHERTYPES[family]))
    membership = struct.pack("IHH8s", socket.if_nametoindex(interface), _PACKET_MR_ALLMULTI, 0, b"")
    listener.setsockopt(_SOL_PACKET, _PACKET_ADD_MEMBERSHIP, membership)


def _collect_adverts(listeners: Mapping[socket.socket, str], seconds: float) -> dict[str, set[Advert]]:
    adverts: dict[str, set[Advert]] = {interface: set() for interface in listeners.values()}
    deadline = time.monotonic() + seconds
    while (remaining := deadline - time.monotonic()) > 0:
        for listener in select.select(list(listeners), [], [], remaining)[0]:
            packet, sender = listener.recvfrom(512)
            # The socket also sees what this node sends.
            if (advert := parse_advert(packet)) and sender[2] != socket.PACKET_OUTGOING:
                adverts[listeners[listener]].add(advert)
    return adverts
