# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds a network that answers ARP in place of the peers. It would do so also for one that is off."""

from __future__ import annotations

import contextlib
import ipaddress
import socket
import time
from collections.abc import Iterator

from ....daemon.config.model import Configuration, Ucast
from ....daemon.host.net.duplicates import parse_arp_reply
from ....daemon.host.net.frames import build_arp_probe
from ....host.network import Interfaces

_ETH_P_ARP = 0x0806
#: A locally administered address that no card has. A machine drops such a frame, so only the network can answer.
_NOBODY = bytes.fromhex("02737465616e")
_BROADCAST = b"\xff" * 6
_WAIT_S = 0.1
_QUESTIONS = 8


def find_answered_peers(configuration: Configuration, interfaces: Interfaces) -> list[str]:
    """Return the addresses of peers for which the network answers, if the daemon would take that for a sign of life."""
    settings = configuration.settings
    if settings.network_answers_arp or settings.fences or not any(group.services() for group in configuration.groups):
        return []
    answered = []
    for device, peer, local_address in _list_peers(configuration, interfaces):
        with contextlib.suppress(OSError):
            # The daemon ignores a proxy that also answers for this node.
            if (macs := _ask_repeatedly(device, peer)) and macs - _ask(device, local_address, _BROADCAST):
                answered.append(peer)
    return answered


def _list_peers(configuration: Configuration, interfaces: Interfaces) -> Iterator[tuple[str, str, str]]:
    """Yield the device, the IPv4 address of a peer, and that of this node. Such networks have no multicast."""
    for medium in configuration.settings.media:
        addresses = [entry["address"] for entry in interfaces.get(medium.device, ()) if "." in entry["address"]]
        if isinstance(medium, Ucast) and addresses and medium.address not in addresses and _is_ipv4(medium.address):
            yield medium.device, medium.address, addresses[0]


def _is_ipv4(text: str) -> bool:
    try:
        return ipaddress.ip_address(text).version == 4
    except ValueError:
        return False


def _ask_repeatedly(device: str, peer: str) -> set[str]:
    """Return the MAC addresses that answer each question. A single answer may be the peer's, to the daemon's probe."""
    macs = _ask(device, peer, _NOBODY)
    for _question in range(_QUESTIONS - 1):
        if macs:
            macs &= _ask(device, peer, _NOBODY)
    return macs


def _ask(device: str, address: str, destination: bytes) -> set[str]:
    """Send one ARP probe to a MAC address, and return the MAC addresses in the answers. Raises OSError."""
    macs = set()
    with socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0) as card, contextlib.suppress(socket.timeout):
        card.bind((device, _ETH_P_ARP))
        card.send(destination + build_arp_probe(address, card.getsockname()[4])[len(destination) :])
        deadline = time.monotonic() + _WAIT_S
        while (remaining := deadline - time.monotonic()) > 0:
            card.settimeout(remaining)
            reply = parse_arp_reply(card.recv(2048))
            if reply and reply[0] == address:
                macs.add(reply[1])
    return macs
