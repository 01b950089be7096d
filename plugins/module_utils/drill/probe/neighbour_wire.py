# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds and parses the packets of ARP (RFC 826) and neighbour discovery (RFC 4861). No I/O."""

from __future__ import annotations

import socket
import struct
from typing import NamedTuple, Optional

ETH_P_ARP = 0x0806
BROADCAST = b"\xff" * 6
REQUEST = 1
REPLY = 2
SOLICITATION = 135
ADVERTISEMENT = 136
OPTION_SOURCE = 1
OPTION_TARGET = 2
SOLICITED = 0x40


class Claim(NamedTuple):
    """A packet in which a host states that it has an address."""

    mac: str
    announced: bool
    """True for an unsolicited announcement, as after a takeover. False for a reply."""


def format_mac(mac: bytes) -> str:
    """Return a MAC address as ``aa:bb:cc:dd:ee:ff``."""
    return ":".join(f"{byte:02x}" for byte in mac)


def build_arp_request(our_mac: bytes, our_address: bytes, address: bytes) -> bytes:
    """Return an Ethernet frame with an ARP request. With the sender 0.0.0.0 it changes no cache (RFC 5227)."""
    head = BROADCAST + our_mac + struct.pack("!H", ETH_P_ARP)
    return head + struct.pack("!HHBBH", 1, 0x0800, 6, 4, REQUEST) + our_mac + our_address + bytes(6) + address


def parse_arp(frame: bytes, address: bytes, our_mac: bytes) -> Optional[Claim]:
    """Return the claim in a frame, if it claims the wanted address and is not our own."""
    if len(frame) < 42 or struct.unpack_from("!H", frame, 12)[0] != ETH_P_ARP:
        return None
    if frame[14:20] != struct.pack("!HHBB", 1, 0x0800, 6, 4):
        return None
    (operation,) = struct.unpack_from("!H", frame, 20)
    sender_mac = frame[22:28]
    sender = frame[28:32]
    target = frame[38:42]
    if sender != address or sender_mac == our_mac:
        return None
    # A gratuitous request or reply names the same address twice (RFC 5227, section 3).
    announced = target == address
    if operation == REPLY or (operation == REQUEST and announced):
        return Claim(format_mac(sender_mac), announced)
    return None


def compute_solicited_node_group(address: bytes) -> bytes:
    """Return the multicast group that the holder of an IPv6 address listens to (RFC 4291, 2.7.1)."""
    return socket.inet_pton(socket.AF_INET6, "ff02::1:ff00:0")[:13] + address[13:]


def build_neighbour_solicitation(our_mac: bytes, address: bytes) -> bytes:
    """Return the ICMPv6 message that asks who has an IPv6 address; the kernel adds its checksum."""
    return struct.pack("!BBHI", SOLICITATION, 0, 0, 0) + address + struct.pack("!BB", OPTION_SOURCE, 1) + our_mac


def parse_advertisement(message: bytes, address: bytes) -> Optional[Claim]:
    """Return the claim in an ICMPv6 message, if it is an advertisement of the wanted address."""
    if len(message) < 24 or message[0] != ADVERTISEMENT or message[8:24] != address:
        return None
    offset = 24
    while offset + 8 <= len(message):
        kind = message[offset]
        words = message[offset + 1]
        if words == 0:
            return None
        if kind == OPTION_TARGET:
            return Claim(format_mac(message[offset + 2 : offset + 8]), not message[4] & SOLICITED)
        offset += words * 8
    return None
