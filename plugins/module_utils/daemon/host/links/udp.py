# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The media: UDP sockets for ucast, bcast and mcast lines (IPv6 ones, too), bound to their devices.

Socket options follow Linux-HA heartbeat 3.0.6 as measured: low-delay TOS, SO_BINDTODEVICE on both sides, an
ephemeral source port, receivers on the wildcard address with SO_REUSEADDR and SO_REUSEPORT. All lines that
share device, port and family share one receiver; a link is named after its device. A medium that fails (cable,
device down or gone) costs a counter and a rate-limited log line, never more.
"""

from __future__ import annotations

import ipaddress
import socket
import struct
from collections import deque
from dataclasses import dataclass
from typing import TYPE_CHECKING, Callable, Union

from ...config.model import Bcast, Mcast, Medium, Method, Ucast
from ..net.rtnl import ARPHRD_ETHER
from .receiver import Foretell, Receiver
from .sources import Own, origin

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence
    from collections.abc import Set as AbstractSet

    from ...config.model import Configuration
    from ..loop import Loop
    from ..net.rtnl import Device
    from .sources import Origin

_LOW_DELAY = 0x10
_SEND_BUFFER = 1 << 18
_REMEMBERED = 8  # own datagrams, to know them when they come back
_RECEIVE_BUFFER = 1 << 20
#: Also nodes with another mask hear it, and those that have no address yet.
_EVERYBODY = "255.255.255.255"

SocketAddress = Union[tuple[str, int], tuple[str, int, int, int]]


class LinkError(OSError):
    """A medium cannot be opened; the text names the directive and the reason."""


def describe(medium: Medium) -> str:
    """The medium as its ha.cf line."""
    if isinstance(medium, Ucast):
        return f"ucast{_six(medium.address)} {medium.device} {medium.address}"
    if isinstance(medium, Bcast):
        return f"bcast {medium.device}"
    group = medium.group
    return f"mcast{_six(group)} {medium.device} {group} {medium.port} {medium.ttl} {int(medium.loop)}"


def _six(address: str) -> str:
    return "6" if ":" in address else ""


def spare_media(
    configuration: Configuration, serving: AbstractSet[str], devices: Mapping[str, Device]
) -> tuple[Medium, ...]:
    """Heartbeats go through the interfaces of VIPs, too (``serving``), whatever ha.cf says: where two nodes could both
    be seen with a VIP, they hear each other, also when the cable of the heartbeat is out.

    Not without a key: authkeys with crc is for networks that nobody else can reach."""
    settings = configuration.settings
    if configuration.keyring.signing_key().method is Method.CRC:
        return ()
    missing = serving - {medium.device for medium in settings.media}
    found = [devices[name] for name in sorted(missing) if name in devices]
    return tuple(Bcast(d.name, settings.udpport) for d in found if d.kind == ARPHRD_ETHER and not d.hidden)


def resolve(host: str, port: int, device: str, names: Mapping[str, str]) -> tuple[int, SocketAddress]:
    """(family, socket address). Names must have been looked up before, into ``names``: nothing here asks a resolver.

    Raises OSError."""
    host = names.get(host, host)
    try:
        scope = f"%{device}" if ":" in host and "%" not in host and ipaddress.ip_address(host).is_link_local else ""
    except ValueError:
        scope = ""
    kind, flags = socket.SOCK_DGRAM, socket.AI_NUMERICHOST
    try:
        found = socket.getaddrinfo(host + scope, port, type=kind, proto=socket.IPPROTO_UDP, flags=flags)
    except socket.gaierror:
        raise LinkError(0, f"{host} cannot be resolved") from None
    family, _kind, _proto, _name, address = found[0]
    return int(family), address  # type: ignore[return-value]


@dataclass
class _Sender:
    medium: Medium
    udp: socket.socket | None = None
    target: SocketAddress = ("", 0)
    family: int = int(socket.AF_INET)
    origin: Origin = ()  # empty: this machine has no address to send from
    sent: int = 0
    errors: int = 0


_ReceiverKey = tuple[str, int, int, str]  # device, port, family, group


class Links:
    """All media of a configuration."""

    def __init__(
        self,
        loop: Loop,
        on_datagram: Callable[[bytes, str, str], str | None],
        on_error: Callable[[str, str], None],
        foretell: Foretell = lambda _peer: (),
    ) -> None:
        """``on_datagram(data, link, source address)`` gets what arrives, and returns the peer whose newest message it
        was, if it was one. ``on_error(medium as text, reason)`` hears of every failed open or send; limit the rate
        there."""
        self._loop, self._on_datagram, self._on_error = loop, on_datagram, on_error
        self._foretell = foretell
        self._names: Mapping[str, str] = {}
        self._own = Own()
        self._spare: frozenset[Medium] = frozenset()
        self._mine: frozenset[str] = frozenset()
        self._said: deque[bytes] = deque(maxlen=_REMEMBERED)
        self.looped_back = 0
        self._senders: dict[Medium, _Sender] = {}
        self._receivers: dict[_ReceiverKey, Receiver] = {}
        self._index: dict[str, int] = {}
        self._unplugged: set[str] = set()

    def open(
        self,
        media: Sequence[Medium],
        devices: Mapping[str, Device],
        names: Mapping[str, str],
        own: Own,
        spare: Collection[Medium] = (),
    ) -> list[str]:
        """Make the open media equal to ``media``; what stays open is not touched. Returns what went wrong, as text.

        A ucast line for an address of this machine (the same ha.cf on all nodes is customary) only listens, since
        nobody needs what we would tell ourselves. ``spare``: media beside those of ha.cf; nobody asked for them, so
        nothing is said about them if they do not work."""
        self._names, self._spare = dict(names), frozenset(spare)
        media = (*media, *spare)
        problems: list[str] = []
        self._index = {name: device.index for name, device in devices.items()}
        self._unplugged = {name for name, device in devices.items() if not device.carrier}
        self.speak_as(own)
        wanted: dict[_ReceiverKey, Medium] = {}
        for gone in [medium for medium in self._senders if medium not in media]:
            _close(self._senders.pop(gone).udp)
        for medium in media:
            sender = self._senders.setdefault(medium, _Sender(medium))
            try:
                if medium.device not in devices:
                    have = ", ".join(sorted(devices)) or "none"
                    raise LinkError(0, f"interface {medium.device} does not exist on this machine (it has: {have})")
                if sender.udp is None:
                    self._open_sender(sender)
                wanted[_receiver_key(medium, sender)] = medium
            except OSError as error:
                problems += self._problem(medium, error)
        for key in [key for key in self._receivers if key not in wanted]:
            self._receivers.pop(key).close()
        for key, medium in wanted.items():
            if key in self._receivers:
                self._receivers[key].expect(self._peers(key))
                continue
            try:
                self._open_receiver(key, medium)
            except OSError as error:
                problems += self._problem(medium, error)
        return problems

    def send(self, datagram: bytes) -> None:
        """To every medium, as every heartbeat message goes; never blocks, never raises.

        Not through an interface without carrier: the kernel would ask for the peer's hardware address, get no answer,
        and ask again only after a second, however soon the cable is back."""
        self._said.append(datagram)
        for sender in self._senders.values():
            if sender.target[0] in self._mine or sender.medium.device in self._unplugged:
                continue
            if sender.udp is None:
                sender.errors += 1
                continue
            if not sender.origin:
                self._failed(sender, f"{sender.medium.device} has no address but VIPs")
                continue
            try:
                sender.udp.sendmsg([datagram], sender.origin, 0, sender.target)
                sender.sent += 1
            except OSError as error:  # device down or gone, no route, buffer full: the next keepalive tries again
                self._failed(sender, error.strerror or str(error))

    def _failed(self, sender: _Sender, why: str) -> None:
        sender.errors += 1
        if sender.medium not in self._spare:
            self._on_error(describe(sender.medium), why)

    def _problem(self, medium: Medium, error: OSError) -> list[str]:
        return [] if medium in self._spare else [f"{describe(medium)}: {error.strerror or error}"]

    def speak_as(self, own: Own) -> None:
        """The machine's own addresses are these now."""
        self._own, self._mine = own, frozenset(item.ip for item in own.addresses if item.ip not in own.vips)
        for sender in self._senders.values():
            if sender.udp is not None:
                self._choose_source(sender)

    def mute(self, carrier: AbstractSet[str]) -> bool:
        """Does this machine lack an address to send from on every interface that works? ``carrier``: those that do."""
        others = [s for s in self._senders.values() if s.medium.device in carrier and s.target[0] not in self._mine]
        return bool(others) and not any(sender.origin for sender in others)

    def device_changed(self, device: Device, gone: bool) -> None:
        """A device that came back under its name has a new index, and sockets bound to the old one are deaf: reopen.

        What cannot be opened yet is tried again with the next news of the device."""
        (self._unplugged.discard if device.carrier else self._unplugged.add)(device.name)
        if gone:
            self._index.pop(device.name, None)
            return
        if self._index.get(device.name) == device.index:
            return
        self._index[device.name] = device.index
        for sender in self._senders.values():
            if sender.medium.device == device.name:
                self._reopen(sender)

    def _reopen(self, sender: _Sender) -> None:
        _close(sender.udp)
        sender.udp = None
        try:
            self._open_sender(sender)
            key = _receiver_key(sender.medium, sender)
            if key in self._receivers:
                self._receivers.pop(key).close()
            self._open_receiver(key, sender.medium)
        except OSError as error:
            self._index.pop(sender.medium.device, None)
            self._on_error(describe(sender.medium), error.strerror or str(error))

    def counters(self) -> dict[str, dict[str, int]]:
        """Per medium: datagrams sent and failed."""
        return {describe(s.medium): {"sent": s.sent, "errors": s.errors} for s in self._senders.values()}

    def close(self) -> None:
        """Close every socket."""
        for sender in self._senders.values():
            _close(sender.udp)
        for receiver in self._receivers.values():
            receiver.close()
        self._senders.clear()
        self._receivers.clear()

    def _open_sender(self, sender: _Sender) -> None:
        medium = sender.medium
        if isinstance(medium, Bcast):
            family, sender.target = int(socket.AF_INET), (_EVERYBODY, medium.port)
        else:
            host = medium.address if isinstance(medium, Ucast) else medium.group
            family, sender.target = resolve(host, medium.port, medium.device, self._names)
        udp = _udp(family, medium.device)
        try:
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, _SEND_BUFFER)
            if family == socket.AF_INET6:
                udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_TCLASS, _LOW_DELAY)
            else:
                udp.setsockopt(socket.IPPROTO_IP, socket.IP_TOS, _LOW_DELAY)
            if isinstance(medium, Bcast):
                udp.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
                udp.setsockopt(socket.SOL_SOCKET, socket.SO_DONTROUTE, 1)
            if isinstance(medium, Mcast):
                _multicast_out(udp, family, medium)
        except OSError:
            udp.close()
            raise
        sender.udp, sender.family = udp, int(family)
        self._choose_source(sender)

    def _choose_source(self, sender: _Sender) -> None:
        device = sender.medium.device
        index = self._index.get(device, 0)
        source = self._own.source(str(sender.target[0]), index, _usual_source(sender))
        sender.origin = origin(source, index) if source else ()

    def _open_receiver(self, key: _ReceiverKey, medium: Medium) -> None:
        device, port, family, group = key

        def make() -> socket.socket:
            udp = _udp(family, device)
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _RECEIVE_BUFFER)
            if family == socket.AF_INET6:
                udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
            return udp

        def bind(udp: socket.socket) -> None:
            udp.bind((group or ("::" if family == socket.AF_INET6 else "0.0.0.0"), port))
            if isinstance(medium, Mcast):
                _join(udp, family, medium)

        self._receivers[key] = Receiver(
            self._loop,
            make,
            bind,
            self._peers(key),
            take=lambda data, source: self._take(data, device, source),
            foretell=self._foretell,
            on_error=lambda why: self._on_error(f"receive {device}", why),
            six=family == socket.AF_INET6,
        )

    def _take(self, data: bytes, device: str, source: str) -> str | None:
        if data in self._said:  # broadcasts come back to their sender: not worth decoding
            self.looped_back += 1
            return None
        return self._on_datagram(data, device, source)

    def _peers(self, key: _ReceiverKey) -> list[str]:
        """The addresses that the ucast lines of a receiver name, without our own."""
        senders = (s for s in self._senders.values() if isinstance(s.medium, Ucast) and s.medium.device == key[0])
        return [s.target[0] for s in senders if s.udp is not None and s.target[0] not in self._mine]


def _receiver_key(medium: Medium, sender: _Sender) -> _ReceiverKey:
    group = str(sender.target[0]) if isinstance(medium, Mcast) else ""
    return medium.device, medium.port, sender.family, group


def _udp(family: int, device: str) -> socket.socket:
    udp = socket.socket(family, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK)
    try:
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, device.encode() + b"\0")
    except OSError:
        udp.close()
        raise
    return udp


def _multicast_out(udp: socket.socket, family: int, medium: Mcast) -> None:
    index = socket.if_nametoindex(medium.device)
    if family == socket.AF_INET6:
        udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_IF, index)
        udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, medium.ttl)
        udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_LOOP, int(medium.loop))
        return
    # struct ip_mreqn: group, local address (any), interface index
    udp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, struct.pack("=4s4si", bytes(4), bytes(4), index))
    udp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL, medium.ttl)
    udp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_LOOP, int(medium.loop))


def _join(udp: socket.socket, family: int, medium: Mcast) -> None:
    index = socket.if_nametoindex(medium.device)
    if family == socket.AF_INET6:
        group = socket.inet_pton(socket.AF_INET6, medium.group)
        udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, group + struct.pack("=I", index))
        return
    group = socket.inet_pton(socket.AF_INET, medium.group)
    udp.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, struct.pack("=4s4si", group, bytes(4), index))


def _usual_source(sender: _Sender) -> str:
    """The address from which the kernel would send; empty when it knows none, or the interface is gone."""
    try:
        with _udp(sender.family, sender.medium.device) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            probe.connect(sender.target)
            return str(probe.getsockname()[0])
    except OSError:
        return ""


def _close(udp: socket.socket | None) -> None:
    if udp is not None:
        udp.close()
