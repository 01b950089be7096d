# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the source address of heartbeats: always one of the machine's own addresses, never a VIP.

By default the kernel takes the first address of a network. That is the VIP if the own address was added later. A
node that has the same VIP drops such heartbeats as its own, so two holders would never hear each other.
"""

from __future__ import annotations

import ipaddress
import socket
import struct
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..net.rtnl import IFA_F_TENTATIVE

if TYPE_CHECKING:
    from collections.abc import Sequence
    from collections.abc import Set as AbstractSet

    from ..net.rtnl import KernelAddress

_IP_PKTINFO = 8  # Python names it from 3.14 on

#: Ancillary data for ``sendmsg``.
PacketInfo = tuple[tuple[int, int, bytes], ...]


@dataclass(frozen=True)
class LocalAddresses:
    """The possible source addresses.

    ``addresses``: all of this machine, except those that the daemon has added. ``vips``: the addresses of all
    groups. ``vip_interfaces``: the indexes of the interfaces for VIPs.
    """

    addresses: Sequence[KernelAddress] = ()
    vips: AbstractSet[str] = frozenset()
    vip_interfaces: AbstractSet[int] = frozenset()

    def choose_source(self, target: str, index: int, kernel_choice: str = "") -> str | None:
        """Return the source address for sending to ``target`` through an interface, or None if there is none.

        An interface without an address uses one of another interface, as the kernel does. An interface for VIPs does
        not: its own address is only late, and without it this machine cannot hear its peers.
        """
        usable = [address for address in self.addresses if _can_send_from(address, target)]
        on_interface = [address for address in usable if address.index == index]
        # an own address that haresources has by mistake is better than none
        candidates = [address for address in on_interface if address.ip not in self.vips] or on_interface
        if not candidates and index not in self.vip_interfaces:
            candidates = [
                address
                for address in usable
                if address.ip not in self.vips and not address.ip.startswith(("127.", "::1"))
            ]
        same_network = [address for address in candidates if ipaddress.ip_address(target) in _get_network(address)]
        return next(
            (address.ip for address in candidates if address.ip == kernel_choice),
            (same_network or candidates)[0].ip if candidates else None,
        )


def build_pktinfo(source: str, index: int) -> PacketInfo:
    """Build the ``sendmsg`` data that sets the source address. The kernel refuses it once the address is gone."""
    if ":" in source:
        packed = socket.inet_pton(socket.AF_INET6, source) + struct.pack("=I", index)
        return ((socket.IPPROTO_IPV6, socket.IPV6_PKTINFO, packed),)
    return ((socket.IPPROTO_IP, _IP_PKTINFO, struct.pack("=i4s4s", 0, socket.inet_aton(source), bytes(4))),)


def _can_send_from(address: KernelAddress, target: str) -> bool:
    """Return whether an address is usable and has the right IP version and scope for ``target``."""
    ipv6 = ":" in target
    if (":" in address.ip) is not ipv6 or address.flags & IFA_F_TENTATIVE:
        return False
    destination = ipaddress.ip_address(target)
    return not ipv6 or destination.is_multicast or address.ip.startswith("fe80:") is destination.is_link_local


def _get_network(address: KernelAddress) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    return ipaddress.ip_network((address.ip, address.prefix), strict=False)
