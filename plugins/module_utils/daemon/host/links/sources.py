# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From which address heartbeats are sent: always one of the machine's own, never a VIP.

Left to itself the kernel takes the first address of a network, and that is the VIP where the own address came later. A
node that has the same VIP drops such heartbeats as its own: two holders that never hear of each other.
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
Origin = tuple[tuple[int, int, bytes], ...]


@dataclass(frozen=True)
class Own:
    """``addresses``: all of this machine but those that the daemon has added. ``vips``: what groups have. ``serving``:
    interfaces (by index) on which VIPs belong."""

    addresses: Sequence[KernelAddress] = ()
    vips: AbstractSet[str] = frozenset()
    serving: AbstractSet[int] = frozenset()

    def source(self, target: str, index: int, usual: str = "") -> str | None:
        """The address to send from through an interface; ``usual``: what the kernel would take. None: there is none.

        An interface without an address of its own borrows one, as the kernel does. Not where VIPs belong: there the
        own address is only late, and until it comes this machine cannot hear its peers."""
        fit = [item for item in self.addresses if _fits(item, target)]
        here = [item for item in fit if item.index == index]
        # an own address that haresources has by mistake is better than none
        found = [item for item in here if item.ip not in self.vips] or here
        if not found and index not in self.serving:
            found = [item for item in fit if item.ip not in self.vips and not item.ip.startswith(("127.", "::1"))]
        near = [item for item in found if ipaddress.ip_address(target) in _network(item)]
        return next((item.ip for item in found if item.ip == usual), (near or found)[0].ip if found else None)


def origin(source: str, index: int) -> Origin:
    """What makes a datagram leave with this source. The kernel refuses it once the address is gone."""
    if ":" in source:
        packed = socket.inet_pton(socket.AF_INET6, source) + struct.pack("=I", index)
        return ((socket.IPPROTO_IPV6, socket.IPV6_PKTINFO, packed),)
    return ((socket.IPPROTO_IP, _IP_PKTINFO, struct.pack("=i4s4s", 0, socket.inet_aton(source), bytes(4))),)


def _fits(item: KernelAddress, target: str) -> bool:
    six = ":" in target
    if (":" in item.ip) is not six or item.flags & IFA_F_TENTATIVE:
        return False
    goal = ipaddress.ip_address(target)
    return not six or goal.is_multicast or item.ip.startswith("fe80:") is goal.is_link_local


def _network(item: KernelAddress) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    return ipaddress.ip_network((item.ip, item.prefix), strict=False)
