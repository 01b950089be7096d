# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""steadfast-firewall-check PEER...: a check for keepalived's vrrp_script.

It fails if the firewall of this node drops its input: a peer's answer to a ping arrives at the network card, but no
answer of a peer or of the router gets through. Silence alone proves nothing. It never fails this check.
"""

from __future__ import annotations

import contextlib
import errno
import os
import select
import socket
import struct
import sys
import time

ALL_PROTOCOLS = 3
# address family -> the protocol, and the type of a request
ECHO = {socket.AF_INET: (1, 8), socket.AF_INET6: (58, 128)}
ECHO_REPLIES = (0, 129)
# for a firewall that drops only pings
TCP_PORTS = (9, 80, 443)
WAIT_SECONDS = 0.25


def list_routers() -> list[str]:
    """Return the default routers for IPv4."""
    with open("/proc/net/route", encoding="utf-8") as routes:
        rows = [line.split() for line in routes]
    return [socket.inet_ntoa(struct.pack("=I", int(row[2], 16))) for row in rows if row[1] == "00000000" != row[2]]


def resolve(address: str, port: int) -> tuple[socket.AddressFamily, tuple[object, ...]]:
    """Return the family and the socket address."""
    entry = socket.getaddrinfo(address.encode(), port, flags=socket.AI_NUMERICHOST)[0]
    return entry[0], entry[4]


def ping(addresses: list[str], token: bytes) -> list[socket.socket]:
    """Send one ping to each address, and return the sockets for the replies."""
    senders = []
    for address in addresses:
        with contextlib.suppress(OSError):
            family, target = resolve(address, 0)
            protocol, request = ECHO[family]
            checksum = -int.from_bytes(bytes([request, 0]) + token, "big") % 0xFFFF
            senders.append(socket.socket(family, socket.SOCK_RAW, protocol))
            senders[-1].sendto(struct.pack("!BxH", request, checksum) + token, target)
    return senders


def connect(addresses: list[str]) -> list[socket.socket]:
    """Begin a connection to each address and port."""
    clients = []
    for family, target in (resolve(address, port) for address in addresses for port in TCP_PORTS):
        client = socket.socket(family, socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        if client.connect_ex(target) == errno.EINPROGRESS:
            clients.append(client)
    return clients


def has_reply(listeners: list[socket.socket], token: bytes) -> bool:
    """Return whether a reply with this token arrives. Only those who were asked know it."""
    deadline = time.monotonic() + WAIT_SECONDS
    while (remaining := deadline - time.monotonic()) > 0:
        for listener in select.select(listeners, [], [], remaining)[0]:
            header, match, _padding = listener.recv(256).partition(token)
            if match and len(header) >= 4 and header[-4] in ECHO_REPLIES:
                return True
    return False


def is_input_dropped(peers: list[str]) -> bool:
    """Return whether replies reach the network card, and no program."""
    token = os.urandom(16)
    targets = peers + list_routers()
    if has_reply(ping(targets, token), token):
        return False
    clients = connect(targets)
    # This socket gets packets before the firewall does.
    card = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ALL_PROTOCOLS))
    token = os.urandom(16)
    senders = ping(peers, token)
    if not has_reply([card], token) or has_reply(senders, token):
        return False
    results = {client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) for client in select.select([], clients, [], 0)[1]}
    return results.isdisjoint((0, errno.ECONNREFUSED))


if __name__ == "__main__":
    try:
        sys.exit(int(is_input_dropped(sys.argv[1:])))
    except OSError as error:
        # A check that cannot run must not move the address.
        sys.stderr.write(f"steadfast-firewall-check: {error}\n")
