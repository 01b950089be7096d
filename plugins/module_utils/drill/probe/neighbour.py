# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A probe that finds the holder of an address, by ARP or neighbour discovery.

Each attempt sends one request, and collects all replies until its timeout. Two responders mean a split brain. The
probe also records announcements, and the entry in the neighbour table of the client. A stale entry keeps a client
from reaching a service that is already back.
"""

from __future__ import annotations

import fcntl
import selectors
import socket
import struct
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Optional

from ..model import Detail, Outcome
from .neighbour_table import NeighbourTable
from .neighbour_wire import (
    ETH_P_ARP,
    Claim,
    build_arp_request,
    build_neighbour_solicitation,
    compute_solicited_node_group,
    parse_advertisement,
    parse_arp,
)
from .prober import AttemptResult, Prober, classify_errno, resolve_target

ICMP6_FILTER = 1
IFA_HEX_LENGTH = 32


class NeighbourProber(Prober):
    """Asks on one interface; needs CAP_NET_RAW.

    Detail of a sample: ``who`` answered first (MAC address), ``also`` (others that answered the
    same question), ``announced`` (MAC addresses that announced themselves since the last sample),
    ``entry`` (what the neighbour table says, where that is not ``who``).
    """

    def open(self) -> None:
        """Find interface and addresses, and open the sockets."""
        self.family, self.address = resolve_target(self.spec, socket.SOCK_DGRAM)
        self.target = socket.inet_pton(self.family, self.address[0].split("%")[0])
        self.interface = self.spec.options.get("interface") or _find_interface(self.family, self.address)
        self.index = socket.if_nametoindex(self.interface)
        mac_text = Path(f"/sys/class/net/{self.interface}/address").read_text().strip()
        self.our_mac = bytes.fromhex(mac_text.replace(":", ""))
        if len(self.our_mac) != 6:
            raise OSError(f"{self.interface} has no Ethernet address. A neighbour probe needs an Ethernet interface")
        self.table = NeighbourTable(self.family, self.target, self.index)
        self.sock = self._open_arp_socket() if self.family == socket.AF_INET else self._open_icmp6_socket()
        self.sock.setblocking(False)
        self.replies: dict[int, list[tuple[str, int]]] = {}
        self.announced: list[str] = []
        self.runner.watch(self.sock, selectors.EVENT_READ, self._on_readable)

    def send(self, seq: int) -> None:
        """Send an ARP request or a neighbour solicitation."""
        self.replies[seq] = []
        try:
            if self.family == socket.AF_INET:
                self.sock.send(build_arp_request(self.our_mac, self._find_source_address(), self.target))
            else:
                group = socket.inet_ntop(socket.AF_INET6, compute_solicited_node_group(self.target))
                self.sock.sendto(build_neighbour_solicitation(self.our_mac, self.target), (group, 0, 0, self.index))
        except OSError as error:
            self.replies.pop(seq, None)
            outcome = classify_errno(error.errno)
            self.runner.report_outcome(seq, outcome, {"why": str(error)} if outcome is Outcome.LOCAL else None)

    def abandon(self, seq: int) -> Optional[AttemptResult]:
        """End an attempt at its timeout, and return which MAC addresses have replied."""
        answers = self.replies.pop(seq, [])
        detail: Detail = {}
        if self.announced:
            detail["announced"] = list(dict.fromkeys(self.announced))
            self.announced.clear()
        entry = self.table.read_mac()
        if not answers:
            if entry:
                detail["entry"] = entry
            return AttemptResult(Outcome.TIMEOUT, detail or None, self.runner.get_age_us(seq))
        holder, latency_us = answers[0]
        detail["who"] = holder
        others = [mac for mac in dict.fromkeys(mac for mac, _when in answers) if mac != holder]
        if others:
            detail["also"] = others
        if entry and entry != holder:
            detail["entry"] = entry
        return AttemptResult(Outcome.OK, detail, latency_us)

    def close(self) -> None:
        """Close the sockets."""
        self.runner.unwatch(self.sock)
        self.sock.close()
        self.table.close()

    def _on_readable(self, _mask: int) -> None:
        while True:
            try:
                data = self.sock.recv(2048)
            except OSError:
                return
            claim = (
                parse_arp(data, self.target, self.our_mac)
                if self.family == socket.AF_INET
                else parse_advertisement(data, self.target)
            )
            if claim is not None:
                self._record_claim(claim)

    def _record_claim(self, claim: Claim) -> None:
        if claim.announced:
            self.announced.append(claim.mac)
        elif self.replies:
            # The timeout is not longer than the interval, so at most one attempt is open.
            seq = next(reversed(self.replies))
            self.replies[seq].append((claim.mac, self.runner.get_age_us(seq)))

    def _open_arp_socket(self) -> socket.socket:
        sock = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ARP))
        sock.bind((self.interface, ETH_P_ARP))
        return sock

    def _open_icmp6_socket(self) -> socket.socket:
        sock = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
        blocked = [0xFFFFFFFF] * 8
        blocked[136 >> 5] &= ~(1 << (136 & 31))
        sock.setsockopt(socket.IPPROTO_ICMPV6, ICMP6_FILTER, struct.pack("8I", *blocked))
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, self.interface.encode())
        sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_IF, self.index)
        # Anything but 255 might have come from outside, and is thrown away (RFC 4861, 7.1.1).
        sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
        return sock

    def _find_source_address(self) -> bytes:
        """Return the IPv4 source address for the target, or 0.0.0.0. It is not cached, because it may move too."""
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sock:
            try:
                sock.connect((self.address[0], 9))
                return socket.inet_aton(sock.getsockname()[0])
            except OSError:
                return bytes(4)


def _find_interface(family: socket.AddressFamily, address: tuple[Any, ...]) -> str:
    """Return the interface that has the source address for a target. Raises OSError if it is not found."""
    with socket.socket(family, socket.SOCK_DGRAM) as sock:
        sock.connect((address[0], 9, *address[2:]))
        source = sock.getsockname()
    if family == socket.AF_INET6 and source[3]:
        return socket.if_indextoname(source[3])
    interface = (_read_ipv4_interfaces() if family == socket.AF_INET else _read_ipv6_interfaces()).get(source[0])
    if interface is None:
        raise OSError(f"cannot find the interface that reaches {address[0]}. Set the probe option interface")
    return interface


def _read_ipv4_interfaces() -> Mapping[str, str]:
    """Return the names of the interfaces by their primary IPv4 address (SIOCGIFADDR, netdevice(7))."""
    interfaces = {}
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sock:
        for _index, name in socket.if_nameindex():
            request = struct.pack("256s", name.encode())
            try:
                interfaces[socket.inet_ntoa(fcntl.ioctl(sock, 0x8915, request)[20:24])] = name
            except OSError:
                continue
    return interfaces


def _read_ipv6_interfaces() -> Mapping[str, str]:
    """Return the names of the interfaces by IPv6 address (/proc/net/if_inet6)."""
    interfaces = {}
    for line in Path("/proc/net/if_inet6").read_text().splitlines():
        words = line.split()
        if len(words) == 6 and len(words[0]) == IFA_HEX_LENGTH:
            interfaces[socket.inet_ntop(socket.AF_INET6, bytes.fromhex(words[0]))] = words[5]
    return interfaces
