# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""steadfast-arp-check INTERFACE ROUTER_ID ADVERT_SECONDS VIP VIP_INTERFACE [PEER...]: a check for keepalived.

It fails if this node hears no advert although a living machine has the VIP. Only the adverts of the master are lost
then, and this node must not become a second master. Only the adverts of the peers count.

An answer to ARP does not prove life: some networks answer in place of a machine, also of a dead one. So the holder
also has to answer a ping at the VIP, or to send the notice that this check broadcasts on each holder.
"""

from __future__ import annotations

import fcntl
import functools
import gc
import os
import select
import socket
import struct
import sys
import time
from collections.abc import Callable

VRRP = 112
AH = 51
AH_BYTES = 24
IPV4 = 0x0800
ARP = 0x0806
ARP_REPLY = 2
ECHO_REQUEST = 8
ECHO_REPLY = 0
#: An EtherType for local use (IEEE 802). No IP firewall drops it, and no network sends it for a dead machine.
NOTICE = 0x88B5
NOTICE_TEXT = b"steadfast holds "
BROADCAST = b"\xff" * 6
SIOCGIFADDR = 0x8915
ANSWER_SECONDS = 0.2
#: The check judges so many intervals after its start, which is at most one after the last advert. That is before
#: keepalived becomes master, and after systemd has restarted a killed keepalived, which then removes its VIP.
INTERVALS = 2.1


def find_packet(listeners: list[socket.socket], seconds: float, is_wanted: Callable[[bytes], bool]) -> bytes:
    """Return the first wanted packet, or nothing."""
    deadline = time.monotonic() + seconds
    while (remaining := deadline - time.monotonic()) > 0:
        for listener in select.select(listeners, [], [], remaining)[0]:
            if is_wanted(packet := listener.recv(2048)):
                return packet
    return b""


def open_advert_sockets(interface: str) -> list[socket.socket]:
    """Return sockets that get, like those of keepalived, only what the firewall lets through."""
    listeners = [socket.socket(socket.AF_INET, socket.SOCK_RAW, protocol) for protocol in (VRRP, AH)]
    for listener in listeners:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, os.fsencode(interface))
    return listeners


def hears_advert(listeners: list[socket.socket], router_id: int, peers: list[str], seconds: float) -> bool:
    """Return whether an advert arrives. A user's template may name no peers. Then each sender counts."""

    def is_advert(ip: bytes) -> bool:
        is_from_peer = not peers or socket.inet_ntoa(ip[12:16]) in peers
        start = 4 * (ip[0] & 15) + (AH_BYTES if ip[9] == AH else 0)
        return is_from_peer and ip[start + 1 :][:1] == bytes([router_id])

    return bool(find_packet(listeners, seconds, is_advert))


def open_card(interface: str, ether_type: int) -> socket.socket:
    """Return a socket for the frames of one type. It gets them before the firewall does."""
    card = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, 0)
    card.bind((interface, ether_type))
    return card


def send_frame(card: socket.socket, mac: bytes, payload: bytes) -> None:
    """Send a frame of the socket's type."""
    interface, ether_type = card.getsockname()[:2]
    card.sendto(payload, (interface, ether_type, 0, 0, mac))


def ask_for(interface: str, vip: bytes) -> bytes:
    """Return the MAC that answers ARP for the VIP, or nothing."""
    card = open_card(interface, ARP)
    # A probe without a sender address (RFC 5227) changes no neighbour table. This node does not answer its own.
    send_frame(card, BROADCAST, struct.pack("!HHBBH6s4s6s4s", 1, IPV4, 6, 4, 1, card.getsockname()[4], b"", b"", vip))
    return find_packet([card], ANSWER_SECONDS, lambda arp: arp[7] == ARP_REPLY and arp[14:18] == vip)[8:14]


def compute_checksum(data: bytes) -> bytes:
    """Return the checksum of RFC 1071 for an even number of bytes."""
    return struct.pack("!H", -int.from_bytes(data, "big") % 0xFFFF)


def ping(card: socket.socket, mac: bytes, vip: bytes, token: bytes) -> None:
    """Send a ping for the VIP to this MAC, if the interface has an address for the answer."""
    try:
        source = fcntl.ioctl(card, SIOCGIFADDR, struct.pack("40s", os.fsencode(card.getsockname()[0])))[20:24]
    except OSError:
        return
    kind = bytes([ECHO_REQUEST, 0])
    echo = kind + compute_checksum(kind + token) + token
    header = struct.pack("!BxH4xBB", 0x45, 20 + len(echo), 64, socket.IPPROTO_ICMP)
    send_frame(card, mac, header + compute_checksum(header + source + vip) + source + vip + echo)


def is_holder_alive(interface: str, vip: bytes, notices: socket.socket) -> bool:
    """Return whether another machine has the VIP now, and shows that it runs."""
    mac = ask_for(interface, vip)
    if not mac:
        return False
    token = os.urandom(16)

    def is_sign_of_life(packet: bytes) -> bool:
        is_reply = packet[12:16] == vip and packet[20:21] == bytes([ECHO_REPLY]) and packet[24:].startswith(token)
        return is_reply or packet.startswith(NOTICE_TEXT + vip)

    card = open_card(interface, IPV4)
    ping(card, mac, vip, token)
    return bool(find_packet([card, notices], ANSWER_SECONDS, is_sign_of_life))


def is_master_hidden(hears: Callable[[float], bool], interval: float, interface: str, vip: bytes) -> bool:
    """Return whether a master lives whose adverts do not arrive. ``hears`` waits some seconds for an advert."""
    deadline = time.monotonic() + INTERVALS * interval
    if hears(interval):
        return False
    # An earlier notice may be the last one of a master that has died since.
    notices = open_card(interface, NOTICE)
    if not ask_for(interface, vip) or hears(deadline - time.monotonic()):
        return False
    # A peer may become master while this node asks.
    return is_holder_alive(interface, vip, notices) and not hears(0.01)


def has_vip(vip: str) -> bool:
    """Return whether this node has the VIP."""
    with open("/proc/net/fib_trie", encoding="ascii") as routes:
        entries = routes.read().split("|-- ")
    return any(entry.startswith(vip + "\n") and "/32 host LOCAL" in entry for entry in entries)


def main(arguments: list[str]) -> int:
    """Return 1 if this node must not become master."""
    interface, router_id, advert_seconds, vip, vip_interface, *peers = arguments
    try:
        if has_vip(vip):
            send_frame(open_card(vip_interface, NOTICE), BROADCAST, NOTICE_TEXT + socket.inet_aton(vip))
            return 0
        hears = functools.partial(hears_advert, open_advert_sockets(interface), int(router_id), peers)
        is_hidden = is_master_hidden(hears, float(advert_seconds), vip_interface, socket.inet_aton(vip))
        # The master must not give way, also if it has become the master while this check waited.
        return int(is_hidden and not has_vip(vip))
    except OSError as error:
        # A check that cannot run must not prevent a failover.
        sys.stderr.write(f"steadfast-arp-check: {interface}: {error}\n")
        return 0


if __name__ == "__main__":
    gc.freeze()  # Otherwise Python searches all modules for garbage when it ends.
    sys.exit(main(sys.argv[1:]))
