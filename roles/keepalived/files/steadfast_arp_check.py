# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""steadfast-arp-check INTERFACE ROUTER_ID ADVERT_SECONDS VIP VIP_INTERFACE [PEER...]: a check for keepalived.

It fails if this node hears no advert although another machine answers for the VIP. The master is alive then, and
only its adverts are lost. This node must not become a second master. Only the adverts of the peers count.
"""

from __future__ import annotations

import fcntl
import gc
import os
import socket
import struct
import sys
import time
from collections.abc import Callable

VRRP = 112
ARP = 0x0806
ARP_REPLY = 2
SIOCGIFADDR = 0x8915


def find_packet(listener: socket.socket, seconds: float, is_wanted: Callable[[bytes], bool]) -> bytes:
    """Return the first wanted packet, or nothing."""
    deadline = time.monotonic() + seconds
    while (remaining := deadline - time.monotonic()) > 0:
        listener.settimeout(remaining)
        try:
            if is_wanted(packet := listener.recv(2048)):
                return packet
        except socket.timeout:
            break
    return b""


def hears_advert(interface: str, router_id: int, seconds: float, peers: list[str]) -> bool:
    """Return whether an advert arrives. A user's template may name no peers. Then each sender counts."""

    def is_advert(ip: bytes) -> bool:
        is_from_peer = not peers or socket.inet_ntoa(ip[12:16]) in peers
        return is_from_peer and ip[4 * (ip[0] & 15) + 1 :][:1] == bytes([router_id])

    # Like keepalived, this socket gets only what the firewall lets through.
    listener = socket.socket(socket.AF_INET, socket.SOCK_RAW, VRRP)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, os.fsencode(interface))
    return bool(find_packet(listener, seconds, is_advert))


def ask_for(listener: socket.socket, address: bytes, mac: bytes = b"\xff" * 6, seconds: float = 0.2) -> bytes:
    """Return the MAC that answers for an address, or nothing."""
    # A probe without a sender address (RFC 5227) changes no neighbour table. This node does not answer its own.
    probe = struct.pack("!HHBBH6s4s6s4s", 1, 0x0800, 6, 4, 1, listener.getsockname()[4], b"", b"", address)
    listener.sendto(probe, (listener.getsockname()[0], ARP, 0, 0, mac))
    return find_packet(listener, seconds, lambda arp: arp[7] == ARP_REPLY and arp[14:18] == address)[8:14]


def is_vip_answered(vip: bytes, vip_interface: str) -> bool:
    """Return whether another machine has the VIP."""
    listener = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ARP))
    listener.bind((vip_interface, ARP))
    # Some networks answer in place of a machine, also of a dead one. Of those, some answer only broadcasts.
    mac = ask_for(listener, vip)
    if not mac or not ask_for(listener, vip, mac):
        return False
    try:
        local_address = fcntl.ioctl(listener, SIOCGIFADDR, struct.pack("40s", os.fsencode(vip_interface)))[20:24]
    except OSError:  # The interface has no address.
        return True
    # Others answer even for this node.
    return not ask_for(listener, local_address, seconds=0.05)


def has_vip(vip: str) -> bool:
    """Return whether this node has the VIP."""
    with open("/proc/net/fib_trie", encoding="ascii") as routes:
        entries = routes.read().split("|-- ")
    return any(entry.startswith(vip + "\n") and "/32 host LOCAL" in entry for entry in entries)


def main(arguments: list[str]) -> int:
    """Return 1 if this node must not become master."""
    interface, router_id, advert_seconds, vip, vip_interface, *peers = arguments
    try:
        if has_vip(vip) or hears_advert(interface, int(router_id), 1.2 * float(advert_seconds), peers):
            return 0
        # The master must not give way, also if it has become the master while this check waited.
        return int(is_vip_answered(socket.inet_aton(vip), vip_interface) and not has_vip(vip))
    except OSError as error:
        # A check that cannot run must not prevent a failover.
        sys.stderr.write(f"steadfast-arp-check: {interface}: {error}\n")
        return 0


if __name__ == "__main__":
    gc.freeze()  # Otherwise Python searches all modules for garbage when it ends.
    sys.exit(main(sys.argv[1:]))
