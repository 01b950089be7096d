# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Looks for signs of life of machines whose daemon is silent: answers, and heartbeats that a firewall drops.

The question is ARP, which passes each firewall. Where the network answers that by itself, it is a ping.

A packet socket sees frames before the firewall of this machine does. If heartbeats arrive there but not at the UDP
socket, the peer is alive and is blocked here. These sockets are open only while a peer is silent. They are read
with each probe and not by the loop, so a flood cannot keep the daemon busy.
"""

from __future__ import annotations

import os
import socket
from typing import TYPE_CHECKING, Callable

from ....parsing.text import encode_text
from ...config.addresses import is_link_local
from ...config.model import PingNode
from ...protocol.clock import SECOND
from ...protocol.events import HeartbeatsDropped, MachineAnswered
from .ping import Pings
from .receive_queues import Program, attach_filter

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from ..loop import Loop, Timer
    from ..net.duplicates import Target

#: The packet sockets are closed when no probe was asked for in this time.
IDLE_NS = 60 * SECOND
#: At most so many frames are read from a packet socket per probe.
FRAMES_PER_PROBE = 64
#: So many source addresses of one peer are kept.
SOURCES_PER_PEER = 16

_ETH_P_IP = 0x0800
_ETH_P_IPV6 = 0x86DD
_LOAD_BYTE = 0x30
_LOAD_HALF = 0x28
_LOAD_HEADER_LENGTH = 0xB1
_LOAD_HALF_BEHIND = 0x48
_JUMP_EQUAL = 0x15
_RETURN = 0x06
_HEADER_BYTES = 40


def build_filter(port: int, *, ipv6: bool) -> Program:
    """Build a BPF filter for a datagram packet socket. It passes the IP header of each UDP datagram to this port."""
    load_port = ((_LOAD_HALF, 0, 0, 42),) if ipv6 else ((_LOAD_HEADER_LENGTH, 0, 0, 0), (_LOAD_HALF_BEHIND, 0, 0, 2))
    return (
        (_LOAD_BYTE, 0, 0, 6 if ipv6 else 9),
        (_JUMP_EQUAL, 0, len(load_port) + 2, socket.IPPROTO_UDP),
        *load_port,
        (_JUMP_EQUAL, 0, 1, port),
        (_RETURN, 0, 0, _HEADER_BYTES),
        (_RETURN, 0, 0, 0),
    )


class Probes:
    """Probes silent peers. ``send_probe(address, interface)`` sends one probe; ``on_event`` gets the results."""

    def __init__(
        self,
        loop: Loop,
        send_probe: Callable[[str, str], None],
        on_event: Callable[[MachineAnswered | HeartbeatsDropped], None],
    ) -> None:
        self._loop = loop
        self._send_probe = send_probe
        self._on_event = on_event
        self._ports: dict[str, int] = {}
        self._ucast_addresses: frozenset[str] = frozenset()
        self._sources: dict[str, frozenset[str]] = {}  # peer -> the addresses that it has sent from
        self._former_sources: Mapping[str, frozenset[str]] = {}  # the same before this daemon started
        self._received: set[str] = set()  # source addresses that reached the UDP sockets since the last probe
        self._taps: dict[tuple[str, bool], socket.socket] = {}
        self._timer: Timer | None = None
        self._uses_ping = False
        self._nonce = os.urandom(16)
        self._pings = Pings(
            loop,
            lambda peer: self._nonce + encode_text(peer),
            self._on_ping_reply,
            lambda *_arguments: None,
            lambda _ip: True,
            id_offset=1,
        )

    def configure(self, ports: Mapping[str, int], ucast_addresses: Iterable[str], *, uses_ping: bool = False) -> None:
        """Set the UDP port of each heartbeat interface, and the possible addresses of peers that were never heard."""
        self._ports = dict(ports)
        self._uses_ping = uses_ping
        self._ucast_addresses = frozenset(ucast_addresses)
        self.close()

    def restore_sources(self, sources: Mapping[str, frozenset[str]]) -> None:
        """Set the saved source addresses of peers. They are probed until the peer is heard again."""
        self._former_sources = sources

    def list_sources(self) -> dict[str, frozenset[str]]:
        """Return peer -> the addresses that it sends from, or did before this daemon started."""
        return {**self._former_sources, **self._sources}

    def note_datagram(self, peer: str | None, source: str) -> None:
        """Record that a datagram has reached a UDP socket. ``peer``: its sender, if it was authentic."""
        source = source.partition("%")[0]
        if self._taps and (peer is not None or len(self._received) < FRAMES_PER_PROBE):
            self._received.add(source)
        if peer is not None and source not in self._sources.get(peer, ()):
            self._sources[peer] = frozenset([source, *self._sources.get(peer, ())][:SOURCES_PER_PEER])

    def note_answer(self, ip: str, mac: str, device: str) -> None:
        """Report that a machine has answered a probe on this interface. Does nothing unless probing is active."""
        if self._timer is not None:
            self._on_event(MachineAnswered(mac, ip, device))

    def probe(self, peers: Iterable[str], vips: Sequence[Target]) -> None:
        """Probe these VIPs and the addresses of these peers, and report heartbeats that the local firewall has
        dropped.
        """
        if self._timer is not None:
            self._timer.cancel()
        self._timer = self._loop.call_at(self._loop.now() + IDLE_NS, self.close)
        if self._uses_ping:
            self._pings.open([self._build_ping_node(peer) for peer in peers], {})
            self._pings.send_requests()
        else:
            addresses = {ip for peer in peers for ip in self._list_addresses(peer)}
            devices = sorted({*self._ports, *(device for _ip, device in vips)})
            for ip, device in (*vips, *((ip, device) for ip in sorted(addresses) for device in devices)):
                self._send_probe(ip, device)
        received = self._received
        self._received = set()
        frames = {frame for device in self._ports for ipv6 in (False, True) for frame in self._read_tap(device, ipv6)}
        for mac in sorted({mac for mac, _ip in frames} - {mac for mac, ip in frames if ip in received}):
            self._on_event(HeartbeatsDropped(mac))

    def close(self) -> None:
        """Close the packet sockets; the next probe opens them again."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        for tap in self._taps.values():
            tap.close()
        self._taps.clear()
        self._pings.close()

    def _list_addresses(self, peer: str) -> frozenset[str]:
        return self._sources.get(peer) or self._ucast_addresses.union(self._former_sources.get(peer, ()))

    def _build_ping_node(self, peer: str) -> PingNode:
        of_others = [sources for name, sources in self.list_sources().items() if name != peer]
        members = []
        for ip in sorted(self._list_addresses(peer).difference(*of_others)):
            members += [f"{ip}%{device}" for device in self._ports] if ":" in ip and is_link_local(ip) else [ip]
        return PingNode(peer, tuple(members), "ping")

    def _on_ping_reply(self, content: bytes, address: str) -> None:
        if content.startswith(self._nonce):
            self._on_event(MachineAnswered("", address, "", content[len(self._nonce) :].decode(errors="replace")))

    def _read_tap(self, device: str, ipv6: bool) -> set[tuple[str, str]]:
        """Return (hardware address, source address) of the heartbeats that have arrived since the last call."""
        frames: set[tuple[str, str]] = set()
        try:
            if (device, ipv6) not in self._taps:
                self._taps[device, ipv6] = _open_tap(device, self._ports[device], ipv6)
            for _frame in range(FRAMES_PER_PROBE):
                header, sender = self._taps[device, ipv6].recvfrom(_HEADER_BYTES)
                family, source = (socket.AF_INET6, header[8:24]) if ipv6 else (socket.AF_INET, header[12:16])
                if sender[2] not in (socket.PACKET_OUTGOING, socket.PACKET_OTHERHOST):
                    frames.add((sender[4].hex(":"), socket.inet_ntop(family, source)))
        except BlockingIOError:
            return frames
        except (OSError, ValueError):
            pass  # the interface is down or gone
        # More frames wait, or the socket is broken. Old frames must not count as new ones: begin with a new socket.
        tap = self._taps.pop((device, ipv6), None)
        if tap is not None:
            tap.close()
        return frames


def _open_tap(device: str, port: int, ipv6: bool) -> socket.socket:
    tap = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK, 0)
    try:
        attach_filter(tap, build_filter(port, ipv6=ipv6))
        tap.bind((device, _ETH_P_IPV6 if ipv6 else _ETH_P_IP))
    except OSError:
        tap.close()
        raise
    return tap
