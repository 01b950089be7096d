# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds other machines that have our VIPs, with ARP probes (RFC 5227) and neighbour solicitations (RFC 4861).

A probe changes no neighbour's cache, and only this machine gets the answer. The first round is sent at the start,
long before a group is taken. Later rounds probe a few addresses each, so a takeover never waits for an answer. A
machine that also answers for our own address is an ARP proxy and is ignored.

An answer is dropped after three unanswered probes in a row. An address that two machines have is probed more often,
so that the end of a conflict shows within a second.

The addresses of peers are probed too, on every network. This finds the MAC addresses of peers that do not send them
(the C daemon).
"""

from __future__ import annotations

import array
import socket
import struct
from collections import Counter
from typing import TYPE_CHECKING, Callable

from ....parsing.text import encode_text
from ...protocol.clock import MS, SECOND
from .frames import build_arp_probe, build_solicitation
from .rtnl import ARPHRD_ETHER, Device

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from collections.abc import Set as AbstractSet

    from ..loop import Loop, Timer

PAUSE_NS = 2 * SECOND
BATCH = 20
#: The time for an answer, and how many probes in a row may get none.
ANSWER_NS = 200 * MS
MAX_UNANSWERED = 3
#: The pause between two batches of ``probe_again``.
URGENT_NS = 5 * MS
#: A peer's source address is forgotten when it was not used for this long.
PEER_SOURCE_TTL_NS = 10 * SECOND
_ETH_P_ARP = 0x0806
_SO_ATTACH_FILTER = 26
_ICMPV6_FILTER = 1
_NEIGHBOUR_ADVERTISEMENT = 136
_SOLICITED = 0x40
#: Classic BPF: load the operation of the ARP packet; take the whole packet if it is a reply, else nothing.
_ONLY_REPLIES = ((0x28, 0, 0, 20), (0x15, 0, 1, 2), (0x06, 0, 0, 0xFFFF), (0x06, 0, 0, 0))

Target = tuple[str, str]  # address, interface
Answer = tuple[str, str, str]  # address, hardware address, interface


class DuplicateDetector:
    """Probes the VIPs periodically.

    ``answers``: (address, MAC address) of all recent answers. ``peers``: (peer, MAC address) of the peers that
    answer on every network.
    """

    def __init__(self, loop: Loop, on_change: Callable[[], None]) -> None:
        self._loop = loop
        self._on_change = on_change
        self._devices: dict[str, Device] = {}
        self._targets: list[Target] = []
        self._names: dict[Target, str] = {}  # -> what the configuration calls the address
        #: Returns whether this machine has an address on an interface now.
        self.is_held: Callable[[str, str], bool] = lambda _ip, _name: False
        self._unanswered: dict[Answer, int] = {}  # -> how many probes since that answer
        self._urgent: list[Target] = []
        self._check_timer: Timer | None = None
        self._urgent_timer: Timer | None = None
        self._own: dict[tuple[str, bool], str] = {}
        self._sockets: dict[tuple[str, bool], socket.socket] = {}
        self._answer_times: dict[Answer, int] = {}
        self._peer_sources: dict[str, tuple[str, int]] = {}  # source address -> peer, time of last use
        self._proxies: set[str] = set()
        #: Called for each answer that is not from a proxy: address, hardware address, interface.
        self.on_answer: Callable[[str, str, str], None] = lambda _ip, _mac, _name: None
        self._next_index = 0
        self._timer: Timer | None = None
        self.answers: frozenset[tuple[str, str]] = frozenset()
        self.peers: frozenset[tuple[str, str]] = frozenset()

    def prepare(
        self, targets: Iterable[Target], local_targets: Iterable[Target], devices: Mapping[str, Device]
    ) -> None:
        """Set the addresses to probe. ``local_targets``: this machine's own addresses.

        A target may be written ``fe80::1%eth1``; ``answers`` then has it in that form.
        """
        self._devices = {name: device for name, device in devices.items() if device.kind == ARPHRD_ETHER}
        self._names = {(ip.partition("%")[0], name): ip for ip, name in targets if name in self._devices}
        self._targets = list(self._names)
        self._own = {(name, ":" in ip): ip for ip, name in local_targets}
        self._close_sockets()

    def start(self) -> None:
        """Send the first round of probes."""
        self._run_round()

    def get_name(self, ip: str, device: str) -> str:
        """Return what the configuration calls an address on an interface."""
        return self._names.get((ip, device), ip)

    def schedule_check(self) -> None:
        """Check the answers again after ``ANSWER_NS``. Call this when this machine may have taken an address."""
        if self._check_timer is None and self._answer_times:
            self._check_timer = self._loop.call_at(self._loop.now() + ANSWER_NS, self._check_answers)

    def record_peer_source(self, peer: str, ip: str) -> None:
        """Record that a peer has sent from this address, and probe the address if it is new."""
        known = self._peer_sources.get(ip)
        self._peer_sources[ip] = peer, self._loop.now()
        if known is None or known[0] != peer:
            self._probe_on_all_interfaces(ip)

    def probe_again(self, macs: AbstractSet[str]) -> None:
        """Forget the answers from these MAC addresses, and probe the same IP addresses again.

        One batch goes out before this returns, and another one every ``URGENT_NS``.
        """
        if self._timer is None:
            return
        self._timer.cancel()
        outdated = [(ip, name) for ip, mac, name in self._answer_times if mac in macs and (ip, name) in self._names]
        self._answer_times = {
            answer: time_ns for answer, time_ns in self._answer_times.items() if answer[1] not in macs
        }
        if len(self._targets) > BATCH:  # otherwise each round asks for all
            self._urgent = list(dict.fromkeys([*self._urgent, *outdated]))
            self._probe_urgent_batch()
        self._run_round()

    def on_device_change(self, device: Device) -> None:
        """Update a device and close the sockets, which may be bound to its old index. The next probe reopens them."""
        if device.name in self._devices:
            self._devices[device.name] = device
            self._close_sockets()

    def close(self) -> None:
        """Stop probing and close the sockets."""
        for timer in filter(None, (self._timer, self._check_timer, self._urgent_timer)):
            timer.cancel()
        self._close_sockets()

    def _probe_urgent_batch(self) -> None:
        if self._urgent_timer is not None:
            self._urgent_timer.cancel()
        batch = self._urgent[:BATCH]
        self._urgent = self._urgent[BATCH:]
        for target in batch:
            self.send_probe(*target)
        if self._urgent:
            self._urgent_timer = self._loop.call_at(self._loop.now() + URGENT_NS, self._probe_urgent_batch)

    def _probe_and_count(self, targets: Sequence[Target]) -> None:
        probed = set(targets)
        for answer in self._answer_times:
            if (answer[0], answer[2]) in probed:
                self._unanswered[answer] = self._unanswered.get(answer, 0) + 1
        for target in targets:
            self.send_probe(*target)
        self.schedule_check()

    def _check_answers(self) -> None:
        """Drop expired answers. Probe again where an answer is missing or where there is a conflict."""
        self._check_timer = None
        self._answer_times = {
            answer: time_ns
            for answer, time_ns in self._answer_times.items()
            if self._unanswered.get(answer, 0) < MAX_UNANSWERED
        }
        self._unanswered = {answer: count for answer, count in self._unanswered.items() if answer in self._answer_times}
        machines = Counter((ip, name) for ip, mac, name in self._answer_times if mac not in self._proxies)
        conflicts = [key for key in machines if key in self._names and (machines[key] > 1 or self.is_held(*key))]
        targets = list(dict.fromkeys([*((ip, name) for ip, _mac, name in self._unanswered), *conflicts]))
        if targets:
            self._probe_and_count(targets[:BATCH])
        self._update_results()

    def _run_round(self) -> None:
        """Probe the next batch of VIPs and all peers, drop old answers, and schedule the next round."""
        count = len(self._targets)
        batch = [self._targets[(self._next_index + step) % count] for step in range(min(BATCH, count))]
        self._next_index = (self._next_index + len(batch)) % max(1, count)
        for name, ipv6 in dict.fromkeys((name, ":" in ip) for ip, name in batch):
            if (name, ipv6) in self._own:
                self.send_probe(self._own[name, ipv6], name)
        self._probe_and_count(batch)
        max_age_ns = PAUSE_NS * (2 * (count // BATCH + 1) + 1)
        now = self._loop.now()
        self._peer_sources = {
            ip: source for ip, source in self._peer_sources.items() if now - source[1] < PEER_SOURCE_TTL_NS
        }
        for ip in self._peer_sources:
            self._probe_on_all_interfaces(ip)
        self._answer_times = {
            answer: time_ns for answer, time_ns in self._answer_times.items() if now - time_ns < max_age_ns
        }
        self._update_results()
        self._timer = self._loop.call_at(now + PAUSE_NS, self._run_round)

    def _probe_on_all_interfaces(self, ip: str) -> None:
        """Probe a peer's address on every interface with VIPs. By default, Linux answers for it on all interfaces."""
        if ip not in (target for target, _name in self._targets):
            for name in self._list_interfaces():
                self.send_probe(ip, name)

    def _list_interfaces(self) -> frozenset[str]:
        return frozenset(name for _ip, name in self._targets)

    def send_probe(self, ip: str, name: str) -> None:
        """Send an ARP probe or a neighbour solicitation for ``ip`` on an interface."""
        if name not in self._devices:
            return
        ipv6 = ":" in ip
        try:
            if (name, ipv6) not in self._sockets:
                self._open_socket(name, ipv6)
            if ipv6:
                group = f"ff02::1:ff{pack_ipv6(ip)[13]:02x}:{int.from_bytes(pack_ipv6(ip)[14:], 'big'):x}"
                packet = build_solicitation(ip, self._devices[name].mac)
                self._sockets[name, ipv6].sendto(packet, (group, 0, 0, self._devices[name].index))
            else:
                self._sockets[name, ipv6].send(build_arp_probe(ip, self._devices[name].mac))
        except OSError:
            pass  # the interface is down, or has no IPv6: the next round asks again

    def _open_socket(self, name: str, ipv6: bool) -> None:
        sock = _open_icmp6(name, self._devices[name].index) if ipv6 else _open_arp(name)
        self._sockets[name, ipv6] = sock
        self._loop.add_reader(sock, lambda: self._read_answers(sock, name, ipv6))

    def _read_answers(self, source: socket.socket, name: str, ipv6: bool) -> None:
        answers = []
        while True:
            try:
                data, sender = source.recvfrom(2048)
            except OSError:
                break  # nothing more, or the interface went down
            answer = (
                parse_advertisement(data)
                if ipv6
                else parse_arp_reply(data)
                if sender[2] == socket.PACKET_HOST
                else None
            )
            if answer is not None:
                answers.append(answer)
        self._record_answers(answers, name)

    def _record_answers(self, answers: Iterable[tuple[str, str]], name: str) -> None:
        for ip, mac in answers:
            self._answer_times[ip, mac, name] = self._loop.now()
            self._unanswered.pop((ip, mac, name), None)
            if mac not in self._proxies:
                self.on_answer(ip, mac, name)
        self.schedule_check()
        self._update_results()

    def _update_results(self) -> None:
        """Compute ``answers`` and ``peers`` without ARP proxies, and call ``on_change`` if they have changed."""
        local_ips = set(self._own.values())
        wanted = {ip for ip, _name in self._targets}
        self._proxies = {mac for ip, mac, _name in self._answer_times if ip in local_ips}
        replies = [answer for answer in self._answer_times if answer[1] not in self._proxies]
        answers = frozenset((self.get_name(ip, name), mac) for ip, mac, name in replies if ip in wanted)
        peers = self._find_peer_macs([answer for answer in replies if answer[0] not in wanted])
        if (answers, peers) != (self.answers, self.peers):
            self.answers = answers
            self.peers = peers
            self._on_change()

    def _find_peer_macs(self, replies: Iterable[Answer]) -> frozenset[tuple[str, str]]:
        """Return (peer, MAC address) for the peers that have answered on every network."""
        macs_by_peer: dict[str, set[tuple[str, str]]] = {}  # peer -> (hardware address, network)
        for ip, mac, name in replies:
            if ip in self._peer_sources:
                macs_by_peer.setdefault(self._peer_sources[ip][0], set()).add((mac, name))
        networks = self._list_interfaces()
        complete = {peer: macs for peer, macs in macs_by_peer.items() if networks <= {name for _mac, name in macs}}
        return frozenset((peer, mac) for peer, macs in complete.items() for mac, _name in macs)

    def _close_sockets(self) -> None:
        for sock in self._sockets.values():
            self._loop.remove(sock)
            sock.close()
        self._sockets.clear()


def pack_ipv6(ip: str) -> bytes:
    """Return an IPv6 address in network order."""
    return socket.inet_pton(socket.AF_INET6, ip)


def parse_arp_reply(frame: bytes) -> tuple[str, str] | None:
    """Return the address and hardware address of an ARP reply; None for anything else."""
    if len(frame) < 42 or frame[12:22] != struct.pack("!HHHBBH", _ETH_P_ARP, 1, 0x0800, 6, 4, 2):
        return None
    return socket.inet_ntoa(frame[28:32]), frame[22:28].hex(":")


def parse_advertisement(message: bytes) -> tuple[str, str] | None:
    """Return the address and hardware address of an answer to a neighbour solicitation; None for anything else."""
    if len(message) < 32 or message[0] != _NEIGHBOUR_ADVERTISEMENT or not message[4] & _SOLICITED:
        return None
    if message[24:26] != b"\x02\x01":  # the target's link-layer address
        return None
    return socket.inet_ntop(socket.AF_INET6, message[8:24]), message[26:32].hex(":")


def _open_arp(name: str) -> socket.socket:
    """Open a socket that receives only ARP replies, so that a busy network does not wake the daemon."""
    sock = socket.socket(socket.AF_PACKET, socket.SOCK_RAW | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK, 0)
    try:
        program = array.array("B", b"".join(struct.pack("=HBBI", *step) for step in _ONLY_REPLIES))
        pointer = struct.pack("HL", len(_ONLY_REPLIES), program.buffer_info()[0])
        sock.setsockopt(socket.SOL_SOCKET, _SO_ATTACH_FILTER, pointer)
        sock.bind((name, _ETH_P_ARP))
    except OSError:
        sock.close()
        raise
    return sock


def _open_icmp6(name: str, index: int) -> socket.socket:
    """Open a socket that receives only neighbour advertisements."""
    kind = socket.SOCK_RAW | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK
    sock = socket.socket(socket.AF_INET6, kind, socket.IPPROTO_ICMPV6)
    try:
        blocked = [0xFFFFFFFF] * 8
        blocked[_NEIGHBOUR_ADVERTISEMENT >> 5] &= ~(1 << (_NEIGHBOUR_ADVERTISEMENT & 31))
        sock.setsockopt(socket.IPPROTO_ICMPV6, _ICMPV6_FILTER, struct.pack("=8I", *blocked))
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, encode_text(name) + b"\0")
        sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_IF, index)
        sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)  # anything lower is dropped
        sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_LOOP, 0)
    except OSError:
        sock.close()
        raise
    return sock
