# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Looks for signs of life of machines whose daemon is silent: answers to ARP, and heartbeats that a firewall drops.

A packet socket sees frames before the firewall of this machine does. If heartbeats arrive there but not at the UDP
socket, this node is deaf and the peer is alive. These sockets are open only while a peer is silent. They are read
with each probe and not by the loop, so a flood cannot keep the daemon busy.
"""

from __future__ import annotations

import socket
from typing import TYPE_CHECKING, Callable

from ...protocol.clock import SECOND
from ...protocol.events import HeartbeatsDropped, MachineAnswered
from ..links.receive_queues import Program, admit

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from ..loop import Loop, Timer
    from .duplicates import Target

#: The packet sockets are closed when no probe was asked for in this time.
IDLE_NS = 60 * SECOND
#: At most so many frames are read from a packet socket per probe.
FRAMES_PER_PROBE = 64
#: So many source addresses of one peer are kept.
SOURCES_PER_PEER = 16

_ETH_P_IP, _ETH_P_IPV6 = 0x0800, 0x86DD
_LOAD_BYTE, _LOAD_HALF, _LOAD_HEADER_LENGTH, _LOAD_HALF_BEHIND = 0x30, 0x28, 0xB1, 0x48
_JUMP_EQUAL, _RETURN, _HEADER_BYTES = 0x15, 0x06, 40


def build_filter(port: int, *, six: bool) -> Program:
    """Classic BPF for a datagram packet socket: the IP header of each UDP datagram to this port."""
    load_port = ((_LOAD_HALF, 0, 0, 42),) if six else ((_LOAD_HEADER_LENGTH, 0, 0, 0), (_LOAD_HALF_BEHIND, 0, 0, 2))
    return (
        (_LOAD_BYTE, 0, 0, 6 if six else 9),
        (_JUMP_EQUAL, 0, len(load_port) + 2, socket.IPPROTO_UDP),
        *load_port,
        (_JUMP_EQUAL, 0, 1, port),
        (_RETURN, 0, 0, _HEADER_BYTES),
        (_RETURN, 0, 0, 0),
    )


class Probes:
    """``ask(address, interface)`` asks the network who has an address; ``feed`` takes the events for the core."""

    def __init__(
        self, loop: Loop, ask: Callable[[str, str], None], feed: Callable[[MachineAnswered | HeartbeatsDropped], None]
    ) -> None:
        self._loop, self._ask, self._feed = loop, ask, feed
        self._ports: dict[str, int] = {}
        self._ucast_addresses: frozenset[str] = frozenset()
        self._sources: dict[str, frozenset[str]] = {}  # peer -> the addresses that it has sent from
        self._former_sources: Mapping[str, frozenset[str]] = {}  # the same before this daemon started
        self._received: set[str] = set()  # source addresses that reached the UDP sockets since the last probe
        self._taps: dict[tuple[str, bool], socket.socket] = {}
        self._timer: Timer | None = None

    def configure(self, ports: Mapping[str, int], ucast_addresses: Iterable[str]) -> None:
        """Heartbeats arrive on these interfaces, at these UDP ports. Peers that were never heard may have these
        addresses."""
        self._ports, self._ucast_addresses = dict(ports), frozenset(ucast_addresses)
        self.close()

    def remember(self, sources: Mapping[str, frozenset[str]]) -> None:
        """Until a peer is heard, ask for the addresses that it sent from earlier."""
        self._former_sources = sources

    def list_sources(self) -> dict[str, frozenset[str]]:
        """Peer -> the addresses that it sends from, or did before this daemon started."""
        return {**self._former_sources, **self._sources}

    def note_datagram(self, peer: str | None, source: str) -> None:
        """A datagram has reached a UDP socket. ``peer``: its sender, if it was authentic."""
        source = source.partition("%")[0]
        if self._taps and (peer is not None or len(self._received) < FRAMES_PER_PROBE):
            self._received.add(source)
        if peer is not None and source not in self._sources.get(peer, ()):
            self._sources[peer] = frozenset([source, *self._sources.get(peer, ())][:SOURCES_PER_PEER])

    def note_answer(self, ip: str, mac: str, device: str) -> None:
        """A machine has answered for an address, on this interface of ours."""
        if self._timer is not None:
            self._feed(MachineAnswered(mac, ip, device))

    def probe(self, peers: Iterable[str], vips: Sequence[Target]) -> None:
        """ProbeMachines: ask for these VIPs, and for the addresses of these peers on every interface in use."""
        if self._timer is not None:
            self._timer.cancel()
        self._timer = self._loop.call_at(self._loop.now() + IDLE_NS, self.close)
        addresses = {
            ip
            for peer in peers
            for ip in self._sources.get(peer) or self._ucast_addresses.union(self._former_sources.get(peer, ()))
        }
        devices = sorted({*self._ports, *(device for _ip, device in vips)})
        for ip, device in (*vips, *((ip, device) for ip in sorted(addresses) for device in devices)):
            self._ask(ip, device)
        received, self._received = self._received, set()
        frames = {frame for device in self._ports for six in (False, True) for frame in self._read_tap(device, six)}
        for mac in sorted({mac for mac, _ip in frames} - {mac for mac, ip in frames if ip in received}):
            self._feed(HeartbeatsDropped(mac))

    def close(self) -> None:
        """Close the packet sockets; the next probe opens them again."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        for tap in self._taps.values():
            tap.close()
        self._taps.clear()

    def _read_tap(self, device: str, six: bool) -> set[tuple[str, str]]:
        """(hardware address, source address) of the heartbeats that have arrived since the last call."""
        frames: set[tuple[str, str]] = set()
        try:
            if (device, six) not in self._taps:
                self._taps[device, six] = _open_tap(device, self._ports[device], six)
            for _frame in range(FRAMES_PER_PROBE):
                header, sender = self._taps[device, six].recvfrom(_HEADER_BYTES)
                family, source = (socket.AF_INET6, header[8:24]) if six else (socket.AF_INET, header[12:16])
                if sender[2] not in (socket.PACKET_OUTGOING, socket.PACKET_OTHERHOST):
                    frames.add((sender[4].hex(":"), socket.inet_ntop(family, source)))
        except BlockingIOError:
            return frames
        except (OSError, ValueError):
            pass  # the interface is down or gone
        # More frames wait, or the socket is broken. Old frames must not count as new ones: begin with a new socket.
        tap = self._taps.pop((device, six), None)
        if tap is not None:
            tap.close()
        return frames


def _open_tap(device: str, port: int, six: bool) -> socket.socket:
    tap = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK, 0)
    try:
        admit(tap, build_filter(port, six=six))
        tap.bind((device, _ETH_P_IPV6 if six else _ETH_P_IP))
    except OSError:
        tap.close()
        raise
    return tap
