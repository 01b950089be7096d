# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks a real server of LVS in the way in which the packets of a client reach it. Its own check does not show that."""

from __future__ import annotations

import contextlib
import enum
import json
import secrets
import select
import socket
import struct
import time
from typing import Optional, TypedDict

from ....host.files import read_text
from ....host.process import Run
from ....parsing.text import encode_text

_TIMEOUT_S = 2
_ETHERTYPE_IPV4 = 0x0800
_SOL_PACKET = 263
_PACKET_STATISTICS = 6
_SYN = 0x02
_RST = 0x04


class Reply(enum.Enum):
    """What a request for a TCP connection gets."""

    ACCEPTED = "accepted"
    REFUSED = "refused"
    NONE = "none"


class _Route(TypedDict, total=False):
    type: str
    dev: str
    gateway: str
    prefsrc: str


def connect(address: str, port: int, source: str = "", device: str = "") -> Reply:
    """Open a connection and close it. With ``device``, an answer counts only on that interface."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as client:
            client.settimeout(_TIMEOUT_S)
            if device:
                client.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, encode_text(device))
                client.bind((source, 0))
            client.connect((address, port))
    except ConnectionRefusedError:
        return Reply.REFUSED
    except OSError:
        return Reply.NONE
    return Reply.ACCEPTED


def is_local(run: Run, address: str) -> bool:
    """Return whether this node has an address."""
    return _find_route(run, address).get("type") == "local"


def has_return_route(run: Run, vip: str, address: str, port: int) -> Optional[bool]:
    """For NAT: return whether answers to the network of the VIP come through this node; None if that cannot be told."""
    # In one network with the VIP, a real server needs no route to it.
    if _list_networks(run, vip) & _list_networks(run, address):
        return None
    device = _find_route(run, address).get("dev", "")
    if device and connect(address, port, vip, device) is not Reply.NONE:
        return True
    # With this setting, a firewall rule may replace the address of the client. Then no route is needed.
    may_masquerade = read_text("/proc/sys/net/ipv4/vs/conntrack").strip() == "1"
    return None if may_masquerade or connect(address, port) is Reply.NONE else False


def ask_at_vip(run: Run, vip: str, address: str, port: int) -> Optional[Reply]:
    """For direct routing: send a request for the VIP to the card of a real server. None if that cannot be done."""
    route = _find_route(run, address)
    if ":" in vip + address or "prefsrc" not in route or "gateway" in route or route.get("type") == "local":
        return None
    if not _find_mac(run, address, route["dev"]):
        connect(address, port)
    mac = _find_mac(run, address, route["dev"])
    with contextlib.suppress(OSError):
        return _send_syn(route, mac, vip, port) if mac else Reply.NONE
    return None


def _find_route(run: Run, address: str) -> _Route:
    routes: list[_Route] = json.loads(run(["ip", "-json", "route", "get", address])[1] or "[]")
    return routes[0] if routes else {}


def _list_networks(run: Run, address: str) -> set[str]:
    """Return the networks of this node that have an address."""
    output = run(["ip", "-json", "-6" if ":" in address else "-4", "route", "show", "match", address])[1]
    return {route["dst"] for route in json.loads(output or "[]") if "gateway" not in route} - {"default"}


def _find_mac(run: Run, address: str, device: str) -> bytes:
    entries = json.loads(run(["ip", "-json", "neighbour", "show", "to", address, "dev", device])[1] or "[]")
    return bytes.fromhex(entries[0].get("lladdr", "").replace(":", "")) if entries else b""


def _send_syn(route: _Route, mac: bytes, vip: str, port: int) -> Reply:
    """The kernel would neither send this packet nor accept its answer, because this node may have the VIP itself."""
    card = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(_ETHERTYPE_IPV4))
    with card, socket.socket() as reserved:
        reserved.bind((route["prefsrc"], 0))
        addresses = socket.inet_aton(route["prefsrc"]) + socket.inet_aton(vip)
        ports = struct.pack("!HH", reserved.getsockname()[1], port)
        expected = addresses[4:] + addresses[:4] + ports[2:] + ports[:2]
        target = (route["dev"], _ETHERTYPE_IPV4, 0, 0, mac)
        sequence = secrets.randbits(31)
        for _try in range(4):
            card.sendto(_build_packet(addresses, ports, sequence, _SYN), target)
            deadline = time.monotonic() + _TIMEOUT_S / 4
            while (remaining := deadline - time.monotonic()) > 0 and select.select([card], [], [], remaining)[0]:
                packet = card.recv(40)
                if len(packet) == 40 and packet[12:24] == expected:
                    card.sendto(_build_packet(addresses, ports, sequence + 1, _RST), target)
                    return Reply.REFUSED if packet[33] & _RST else Reply.ACCEPTED
        # On a busy balancer, the answer may be among the packets that this socket had no room for. See packet(7).
        if struct.unpack("II", card.getsockopt(_SOL_PACKET, _PACKET_STATISTICS, 8))[1]:
            raise OSError("packets were dropped")
    return Reply.NONE


def _build_packet(addresses: bytes, ports: bytes, sequence: int, flags: int) -> bytes:
    """Return the headers of IPv4 (RFC 791) and TCP (RFC 9293), without options."""
    ip = struct.pack("!BxH4xBB", 0x45, 40, 64, socket.IPPROTO_TCP)
    tcp = ports + struct.pack("!I4xBBH", sequence, 0x50, flags, 1024)
    tcp_checksum = _compute_checksum(addresses + struct.pack("!HH", socket.IPPROTO_TCP, 20) + tcp)
    return ip + _compute_checksum(ip + addresses) + addresses + tcp + tcp_checksum + bytes(2)


def _compute_checksum(data: bytes) -> bytes:
    return struct.pack("!H", -int.from_bytes(data, "big") % 0xFFFF)
