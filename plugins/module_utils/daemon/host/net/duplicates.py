# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who else answers for the addresses of the groups: ARP probes (RFC 5227) and neighbour solicitations (RFC 4861).

A probe changes no neighbour's cache, and the answer comes to this machine alone. The first round goes out at the start,
long before a first group is taken; afterwards a few addresses are asked for at a time, so that a takeover finds the
answers here and never waits for one. What answers for this machine's own address too is a proxy, and not counted.

An answer is dropped when three questions in a row get none. An address that two machines have is asked for more often,
so that the end of a conflict shows within a second.

Peers are asked for their own addresses as well, on every network: a peer that does not tell its hardware addresses (a C
daemon, or version 0.1) is known by its answers.
"""

from __future__ import annotations

import array
import socket
import struct
from collections import Counter
from typing import TYPE_CHECKING, Callable

from ...protocol.clock import MS, SECOND
from .frames import arp_probe, solicitation
from .rtnl import ARPHRD_ETHER, Device

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from collections.abc import Set as AbstractSet

    from ..loop import Loop, Timer

PAUSE_NS = 2 * SECOND
BATCH = 20
#: The time for an answer, and how many questions in a row may get none.
ANSWER_NS, QUESTIONS = 200 * MS, 3
#: The pause between two batches of ``ask_again``.
URGENT_NS = 5 * MS
#: Where a peer speaks from is forgotten when it has not done so for this long.
SPEAKER_NS = 10 * SECOND
_ETH_P_ARP = 0x0806
_SO_ATTACH_FILTER = 26
_ICMPV6_FILTER = 1
_NEIGHBOUR_ADVERTISEMENT, _SOLICITED = 136, 0x40
#: Classic BPF: load the operation of the ARP packet; take the whole packet if it is a reply, else nothing.
_ONLY_REPLIES = ((0x28, 0, 0, 20), (0x15, 0, 1, 2), (0x06, 0, 0, 0xFFFF), (0x06, 0, 0, 0))

Target = tuple[str, str]  # address, interface
Answer = tuple[str, str, str]  # address, hardware address, interface


class Duplicates:
    """Asks again and again. ``answers``: (address, hardware address) of everybody who answered lately;
    ``peers``: (peer, hardware address) of the peers that answer on every network."""

    def __init__(self, loop: Loop, on_change: Callable[[], None]) -> None:
        self._loop, self._on_change = loop, on_change
        self._devices: dict[str, Device] = {}
        self._targets: list[Target] = []
        self._names: dict[Target, str] = {}  # -> what the configuration calls the address
        #: Tells whether this machine has an address on an interface now.
        self.is_held: Callable[[str, str], bool] = lambda _ip, _name: False
        self._unanswered: dict[Answer, int] = {}  # -> how many questions since that answer
        self._urgent: list[Target] = []
        self._check_timer: Timer | None = None
        self._urgent_timer: Timer | None = None
        self._own: dict[tuple[str, bool], str] = {}
        self._sockets: dict[tuple[str, bool], socket.socket] = {}
        self._heard: dict[Answer, int] = {}
        self._speakers: dict[str, tuple[str, int]] = {}  # address -> the peer that speaks from it, and when it last did
        self._proxies: set[str] = set()
        #: Hears each answer that is not from a proxy: address, hardware address, interface.
        self.on_answer: Callable[[str, str, str], None] = lambda _ip, _mac, _name: None
        self._next = 0
        self._timer: Timer | None = None
        self.answers: frozenset[tuple[str, str]] = frozenset()
        self.peers: frozenset[tuple[str, str]] = frozenset()

    def prepare(self, targets: Iterable[Target], own: Iterable[Target], devices: Mapping[str, Device]) -> None:
        """Ask for these addresses from now on. ``own``: addresses that this machine has for itself.

        A target may be written ``fe80::1%eth1``; ``answers`` then has it in that form."""
        self._devices = {name: device for name, device in devices.items() if device.kind == ARPHRD_ETHER}
        self._names = {(ip.partition("%")[0], name): ip for ip, name in targets if name in self._devices}
        self._targets = list(self._names)
        self._own = {(name, ":" in ip): ip for ip, name in own}
        self._close_sockets()

    def start(self) -> None:
        """The first round."""
        self._round()

    def get_name(self, ip: str, device: str) -> str:
        """Return what the configuration calls an address on an interface."""
        return self._names.get((ip, device), ip)

    def plan_check(self) -> None:
        """Look at the answers again after ``ANSWER_NS``. Call this when this machine may have taken an address."""
        if self._check_timer is None and self._heard:
            self._check_timer = self._loop.call_at(self._loop.now() + ANSWER_NS, self._check)

    def spoke(self, peer: str, ip: str) -> None:
        """A peer has sent something from this address."""
        known = self._speakers.get(ip)
        self._speakers[ip] = peer, self._loop.now()
        if known is None or known[0] != peer:
            self._ask_everywhere(ip)

    def ask_again(self, macs: AbstractSet[str]) -> None:
        """What these hardware addresses have answered may be over: forget it, and ask for the same addresses again.

        One batch goes out before this returns, and another one every ``URGENT_NS``."""
        if self._timer is None:
            return
        self._timer.cancel()
        doubtful = [(ip, name) for ip, mac, name in self._heard if mac in macs and (ip, name) in self._names]
        self._heard = {answer: at for answer, at in self._heard.items() if answer[1] not in macs}
        if len(self._targets) > BATCH:  # otherwise each round asks for all
            self._urgent = list(dict.fromkeys([*self._urgent, *doubtful]))
            self._ask_urgent()
        self._round()

    def device_changed(self, device: Device) -> None:
        """Sockets that are bound to the old index are deaf."""
        if device.name in self._devices:
            self._devices[device.name] = device
            self._close_sockets()

    def close(self) -> None:
        """Stop asking."""
        for timer in filter(None, (self._timer, self._check_timer, self._urgent_timer)):
            timer.cancel()
        self._close_sockets()

    def _ask_urgent(self) -> None:
        if self._urgent_timer is not None:
            self._urgent_timer.cancel()
        batch, self._urgent = self._urgent[:BATCH], self._urgent[BATCH:]
        for target in batch:
            self.ask(*target)
        if self._urgent:
            self._urgent_timer = self._loop.call_at(self._loop.now() + URGENT_NS, self._ask_urgent)

    def _ask_and_count(self, targets: Sequence[Target]) -> None:
        asked = set(targets)
        for answer in self._heard:
            if (answer[0], answer[2]) in asked:
                self._unanswered[answer] = self._unanswered.get(answer, 0) + 1
        for target in targets:
            self.ask(*target)
        self.plan_check()

    def _check(self) -> None:
        """Drop the answers that did not come again. Repeat the questions that got none, and those about conflicts."""
        self._check_timer = None
        self._heard = {answer: at for answer, at in self._heard.items() if self._unanswered.get(answer, 0) < QUESTIONS}
        self._unanswered = {answer: count for answer, count in self._unanswered.items() if answer in self._heard}
        machines = Counter((ip, name) for ip, mac, name in self._heard if mac not in self._proxies)
        conflicts = [key for key in machines if key in self._names and (machines[key] > 1 or self.is_held(*key))]
        targets = list(dict.fromkeys([*((ip, name) for ip, _mac, name in self._unanswered), *conflicts]))
        if targets:
            self._ask_and_count(targets[:BATCH])
        self._judge()

    def _round(self) -> None:
        count = len(self._targets)
        batch = [self._targets[(self._next + step) % count] for step in range(min(BATCH, count))]
        self._next = (self._next + len(batch)) % max(1, count)
        for name, six in dict.fromkeys((name, ":" in ip) for ip, name in batch):
            if (name, six) in self._own:
                self.ask(self._own[name, six], name)
        self._ask_and_count(batch)
        patience = PAUSE_NS * (2 * (count // BATCH + 1) + 1)
        now = self._loop.now()
        self._speakers = {ip: spoke for ip, spoke in self._speakers.items() if now - spoke[1] < SPEAKER_NS}
        for ip in self._speakers:
            self._ask_everywhere(ip)
        self._heard = {answer: at for answer, at in self._heard.items() if now - at < patience}
        self._judge()
        self._timer = self._loop.call_at(now + PAUSE_NS, self._round)

    def _ask_everywhere(self, ip: str) -> None:
        """Linux answers for an address on all interfaces, unless told not to."""
        if ip not in (target for target, _name in self._targets):
            for name in self._networks():
                self.ask(ip, name)

    def _networks(self) -> frozenset[str]:
        return frozenset(name for _ip, name in self._targets)

    def ask(self, ip: str, name: str) -> None:
        """Ask on an interface who has an address."""
        if name not in self._devices:
            return
        six = ":" in ip
        try:
            if (name, six) not in self._sockets:
                self._open(name, six)
            if six:
                group = f"ff02::1:ff{ip_bytes(ip)[13]:02x}:{int.from_bytes(ip_bytes(ip)[14:], 'big'):x}"
                packet = solicitation(ip, self._devices[name].mac)
                self._sockets[name, six].sendto(packet, (group, 0, 0, self._devices[name].index))
            else:
                self._sockets[name, six].send(arp_probe(ip, self._devices[name].mac))
        except OSError:
            pass  # the interface is down, or has no IPv6: the next round asks again

    def _open(self, name: str, six: bool) -> None:
        opened = _open_icmp6(name, self._devices[name].index) if six else _open_arp(name)
        self._sockets[name, six] = opened
        self._loop.add_reader(opened, lambda: self._read(opened, name, six))

    def _read(self, source: socket.socket, name: str, six: bool) -> None:
        answers = []
        while True:
            try:
                data, sender = source.recvfrom(2048)
            except OSError:
                break  # nothing more, or the interface went down
            answer = advertised(data) if six else answered(data) if sender[2] == socket.PACKET_HOST else None
            if answer is not None:
                answers.append(answer)
        self._record(answers, name)

    def _record(self, answers: Iterable[tuple[str, str]], name: str) -> None:
        for ip, mac in answers:
            self._heard[ip, mac, name] = self._loop.now()
            self._unanswered.pop((ip, mac, name), None)
            if mac not in self._proxies:
                self.on_answer(ip, mac, name)
        self.plan_check()
        self._judge()

    def _judge(self) -> None:
        own, wanted = set(self._own.values()), {ip for ip, _name in self._targets}
        self._proxies = {mac for ip, mac, _name in self._heard if ip in own}
        heard = [answer for answer in self._heard if answer[1] not in self._proxies]
        answers = frozenset((self.get_name(ip, name), mac) for ip, mac, name in heard if ip in wanted)
        peers = self._known([answer for answer in heard if answer[0] not in wanted])
        if (answers, peers) != (self.answers, self.peers):
            self.answers, self.peers = answers, peers
            self._on_change()

    def _known(self, heard: Iterable[Answer]) -> frozenset[tuple[str, str]]:
        found: dict[str, set[tuple[str, str]]] = {}  # peer -> (hardware address, network)
        for ip, mac, name in heard:
            if ip in self._speakers:
                found.setdefault(self._speakers[ip][0], set()).add((mac, name))
        networks = self._networks()
        complete = {peer: seen for peer, seen in found.items() if networks <= {name for _mac, name in seen}}
        return frozenset((peer, mac) for peer, seen in complete.items() for mac, _name in seen)

    def _close_sockets(self) -> None:
        for opened in self._sockets.values():
            self._loop.remove(opened)
            opened.close()
        self._sockets.clear()


def ip_bytes(ip: str) -> bytes:
    """An IPv6 address in network order."""
    return socket.inet_pton(socket.AF_INET6, ip)


def answered(frame: bytes) -> tuple[str, str] | None:
    """Address and hardware address of an ARP reply; None for anything else."""
    if len(frame) < 42 or frame[12:22] != struct.pack("!HHHBBH", _ETH_P_ARP, 1, 0x0800, 6, 4, 2):
        return None
    return socket.inet_ntoa(frame[28:32]), frame[22:28].hex(":")


def advertised(message: bytes) -> tuple[str, str] | None:
    """Address and hardware address of an answer to a neighbour solicitation; None for anything else."""
    if len(message) < 32 or message[0] != _NEIGHBOUR_ADVERTISEMENT or not message[4] & _SOLICITED:
        return None
    if message[24:26] != b"\x02\x01":  # the target's link-layer address
        return None
    return socket.inet_ntop(socket.AF_INET6, message[8:24]), message[26:32].hex(":")


def _open_arp(name: str) -> socket.socket:
    """Hears ARP replies only: a busy network must not wake the daemon."""
    opened = socket.socket(socket.AF_PACKET, socket.SOCK_RAW | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK, 0)
    try:
        program = array.array("B", b"".join(struct.pack("=HBBI", *step) for step in _ONLY_REPLIES))
        pointer = struct.pack("HL", len(_ONLY_REPLIES), program.buffer_info()[0])
        opened.setsockopt(socket.SOL_SOCKET, _SO_ATTACH_FILTER, pointer)
        opened.bind((name, _ETH_P_ARP))
    except OSError:
        opened.close()
        raise
    return opened


def _open_icmp6(name: str, index: int) -> socket.socket:
    """Hears neighbour advertisements only."""
    kind = socket.SOCK_RAW | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK
    opened = socket.socket(socket.AF_INET6, kind, socket.IPPROTO_ICMPV6)
    try:
        blocked = [0xFFFFFFFF] * 8
        blocked[_NEIGHBOUR_ADVERTISEMENT >> 5] &= ~(1 << (_NEIGHBOUR_ADVERTISEMENT & 31))
        opened.setsockopt(socket.IPPROTO_ICMPV6, _ICMPV6_FILTER, struct.pack("=8I", *blocked))
        opened.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, name.encode() + b"\0")
        opened.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_IF, index)
        opened.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)  # anything lower is dropped
        opened.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_LOOP, 0)
    except OSError:
        opened.close()
        raise
    return opened
