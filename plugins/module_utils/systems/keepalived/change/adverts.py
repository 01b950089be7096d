# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Listens for VRRP adverts, to find machines outside of the group that use one of its virtual router ids."""

from __future__ import annotations

import ctypes
import ipaddress
import select
import socket
import struct
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Optional

from ..config.routers import Router, get_location

#: the IP protocol number of VRRP (RFC 5798, 5.1.1.4)
PROTOCOL = 112
_ADVERTISEMENT = 1
_IPV6_HEADER_BYTES = 40

_ETHERTYPES = {4: 0x0800, 6: 0x86DD}
#: where the IP header has the number of the protocol
_PROTOCOL_OFFSETS = {4: 9, 6: 6}
# from linux/if_packet.h and asm/socket.h
_SOL_PACKET = 263
_PACKET_ADD_MEMBERSHIP = 1
_PACKET_MR_ALLMULTI = 2
_SO_ATTACH_FILTER = 26


@dataclass(frozen=True)
class Advert:
    """A VRRP advertisement."""

    #: 4 or 6
    family: int
    #: the address of the sender
    source: str
    virtual_router_id: int
    priority: int


def parse_advert(packet: bytes) -> Optional[Advert]:
    """Return the advert in a packet that begins with its IP header, or None for any other packet."""
    if not packet:
        return None
    family = packet[0] >> 4
    if family == 4 and len(packet) >= 20 and packet[9] == PROTOCOL:
        source = packet[12:16]
        body = packet[(packet[0] & 15) * 4 :]
    elif family == 6 and len(packet) >= _IPV6_HEADER_BYTES and packet[6] == PROTOCOL:
        source = packet[8:24]
        body = packet[_IPV6_HEADER_BYTES:]
    else:
        return None
    if len(body) < 3 or body[0] & 15 != _ADVERTISEMENT:
        return None
    return Advert(family, str(ipaddress.ip_address(source)), body[1], body[2])


def list_new_routers(new_routers: Iterable[Router], old_routers: Iterable[Router]) -> list[Router]:
    """Return the instances whose id the node does not use on that segment yet."""
    used_ids = {(router["interface"], router["family"], router["virtual_router_id"]) for router in old_routers}
    return [
        router
        for router in new_routers
        if (router["interface"], router["family"], router["virtual_router_id"]) not in used_ids
    ]


def describe_conflicts(
    routers: Iterable[Router], adverts: Mapping[str, Iterable[Advert]], member_addresses: Sequence[str]
) -> list[str]:
    """Return an error for each id that another machine advertises. ``adverts`` are listed by interface."""
    members = {ipaddress.ip_address(address.split("%")[0]) for address in member_addresses}
    errors = [
        f"{get_location(router, 'virtual_router_id')}: {advert.source}, which is not in this group, advertises "
        f"virtual_router_id {advert.virtual_router_id} on {router['interface']} with priority {advert.priority}. "
        f"Choose another id for {router['name']}"
        for router in routers
        for advert in adverts.get(router["interface"], ())
        if (advert.family, advert.virtual_router_id) == (router["family"], router["virtual_router_id"])
        and ipaddress.ip_address(advert.source) not in members
    ]
    return list(dict.fromkeys(errors))


def find_id_conflicts(new_routers: Sequence[Router], member_addresses: Sequence[str], seconds: float) -> list[str]:
    """Listen for ``seconds``, and return an error for each new id that a machine outside of the group uses."""
    interfaces = [name for _index, name in socket.if_nameindex()]
    routers = [router for router in new_routers if router["interface"] in interfaces]
    if seconds <= 0 or not routers:
        return []
    try:
        with ExitStack() as stack:
            listeners = {}
            for interface, family in sorted({(router["interface"], router["family"]) for router in routers}):
                listener = stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, 0))
                _bind_vrrp_socket(listener, interface, family)
                listeners[listener] = interface
            return describe_conflicts(routers, _collect_adverts(listeners, seconds), member_addresses)
    except OSError as error:
        return [f"cannot listen for VRRP: {error}. To go on without this check, set keepalived_listen_seconds=0"]


def _bind_vrrp_socket(listener: socket.socket, interface: str, family: int) -> None:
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
    """Return the adverts that arrive within ``seconds``, by interface."""
    adverts: dict[str, set[Advert]] = {interface: set() for interface in listeners.values()}
    deadline = time.monotonic() + seconds
    while (remaining := deadline - time.monotonic()) > 0:
        for listener in select.select(list(listeners), [], [], remaining)[0]:
            packet, sender = listener.recvfrom(512)
            # The socket also sees what this node sends.
            if (advert := parse_advert(packet)) and sender[2] != socket.PACKET_OUTGOING:
                adverts[listeners[listener]].add(advert)
    return adverts
