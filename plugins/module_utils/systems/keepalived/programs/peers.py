# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a health check hears from the other members, and tells them."""

from __future__ import annotations

import contextlib
import json
import select
import socket
import time

from .ip import run_ip

VRRP = 112
AH = 51
AH_BYTES = 24
# A node that is drained, or whose health check fails, tells its peers so: this, and the router id. The notice has
# VRRP's protocol number, which the firewalls admit. keepalived ignores it, because no instance has the id 0.
NOTICE = b"\0\0steadfast-check-fails"
NOTICE_SECONDS = 0.1


def open_listeners(options: dict[str, str]) -> list[socket.socket]:
    """Return sockets for adverts and notices. The firewall closes AH only if the instance uses it."""
    protocols = [(socket.AF_INET, VRRP), (socket.AF_INET6, VRRP)]
    if options.get("ah") == "true":
        protocols.append((socket.AF_INET, AH))
    listeners = []
    for family, protocol in protocols:
        with contextlib.suppress(OSError):
            listeners.append(socket.socket(family, socket.SOCK_RAW, protocol))
    return listeners


def receive(listeners: list[socket.socket], options: dict[str, str], deadline: float) -> set[tuple[str, bytes]]:
    """Return sender and content of what the peers have sent since the sockets were opened, until the deadline."""
    senders = list_addresses(f"{options['peers']},{options.get('senders', '')}")
    packets = set()
    deadline = max(deadline, time.monotonic() + 0.02)
    while True:
        for listener in select.select(listeners, [], [], 0.01)[0]:
            packet, sender = listener.recvfrom(2048)
            address = sender[0].partition("%")[0]
            if address not in senders:
                continue
            if listener.family == socket.AF_INET:
                packet = packet[4 * (packet[0] & 15) + (AH_BYTES if listener.proto == AH else 0) :]
            packets.add((address, packet))
        if time.monotonic() > deadline:
            return packets


def list_addresses(text: str) -> set[str]:
    """Return the addresses of a list with commas, written as the kernel writes them, without their interfaces."""
    addresses = set()
    for entry in filter(None, text.split(",")):
        family = socket.AF_INET6 if ":" in entry else socket.AF_INET
        addresses.add(socket.inet_ntop(family, socket.inet_pton(family, entry.partition("%")[0])))
    return addresses


def find_dead_peers(peers: set[str]) -> set[str]:
    """Return the peers that do not answer ARP or neighbour discovery. Other silence may come from a firewall."""
    if not peers:
        return set()
    try:
        table = json.loads(run_ip("-json", "neighbour"))
    except (OSError, ValueError):
        return set()
    entries = [entry for entry in table if entry["dst"] in peers]
    for entry in entries:
        # The kernel would believe an old answer for up to a minute. Now it knows within three seconds.
        if entry.get("state") in (["REACHABLE"], ["STALE"], ["DELAY"]):
            probe = ["neighbour", "change", entry["dst"], "dev", entry["dev"], "nud", "probe"]
            run_ip(*probe, *({"router"} & entry.keys()))
    alive = {entry["dst"] for entry in entries if entry.get("state") not in (["INCOMPLETE"], ["FAILED"])}
    return {entry["dst"] for entry in entries} - alive


def send_notice(options: dict[str, str]) -> None:
    """Tell each peer once that this node cannot serve."""
    for peer in filter(None, options["peers"].split(",")):
        with contextlib.suppress(OSError):
            family, *_details, address = socket.getaddrinfo(peer.encode(), 0, flags=socket.AI_NUMERICHOST)[0]
            with socket.socket(family, socket.SOCK_RAW, VRRP) as sender:
                sender.bind((options["source"], *address[1:]))
                sender.sendto(NOTICE + bytes([int(options["router_id"])]), address)
