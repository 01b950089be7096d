# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The media: UDP sockets for ucast, bcast and mcast lines (IPv6 ones, too), bound to their devices.

Socket options follow Linux-HA heartbeat 3.0.6 as measured: low-delay TOS, SO_BINDTODEVICE on both sides, an
ephemeral source port, receivers on the wildcard address with SO_REUSEADDR and SO_REUSEPORT. All lines that
share device, port and family share one receiver; a link is named after its device. A medium that fails (cable,
device down or gone) is only counted and logged, with a rate limit.
"""

from __future__ import annotations

import ipaddress
import socket
import struct
from collections import deque
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Callable, Union

from ....parsing.text import encode_text
from ...config.model import Bcast, Mcast, Medium, Method, Ucast
from ..net.rtnl import ARPHRD_ETHER
from .receiver import Receiver, TokenPredictor
from .sources import LocalAddresses, build_pktinfo

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence
    from collections.abc import Set as AbstractSet

    from ...config.model import Configuration
    from ..loop import Loop
    from ..net.rtnl import Device
    from .sources import PacketInfo

_LOW_DELAY = 0x10
_SEND_BUFFER = 1 << 18
_RECENT_DATAGRAMS = 8  # to recognise our own broadcasts when they come back
_RECEIVE_BUFFER = 1 << 20
#: This also reaches nodes with another netmask, and nodes that have no address yet.
_LIMITED_BROADCAST = "255.255.255.255"

SocketAddress = Union[tuple[str, int], tuple[str, int, int, int]]


class LinkError(OSError):
    """A medium cannot be opened; the text names the directive and the reason."""


def format_medium(medium: Medium) -> str:
    """Return the medium as its ha.cf line."""
    if isinstance(medium, Ucast):
        return f"ucast{_get_ipv6_suffix(medium.address)} {medium.device} {medium.address}"
    if isinstance(medium, Bcast):
        return f"bcast {medium.device}"
    group = medium.group
    return f"mcast{_get_ipv6_suffix(group)} {medium.device} {group} {medium.port} {medium.ttl} {int(medium.loop)}"


def _get_ipv6_suffix(address: str) -> str:
    return "6" if ":" in address else ""


def list_implicit_media(
    configuration: Configuration, vip_interfaces: AbstractSet[str], devices: Mapping[str, Device]
) -> tuple[Medium, ...]:
    """Return a broadcast medium for each interface that has VIPs but no link in ha.cf.

    So two nodes that could both show a VIP on a network also hear each other there, even if the heartbeat cable is
    out. There are none with the method crc, which is safe only on private networks.
    """
    settings = configuration.settings
    if configuration.keyring.signing_key().method is Method.CRC:
        return ()
    missing = vip_interfaces - {medium.device for medium in settings.media}
    candidates = [devices[name] for name in sorted(missing) if name in devices]
    return tuple(
        Bcast(device.name, settings.udpport)
        for device in candidates
        if device.kind == ARPHRD_ETHER and not device.hidden
    )


def build_socket_address(host: str, port: int, device: str, names: Mapping[str, str]) -> tuple[int, SocketAddress]:
    """Return (family, socket address). Host names must be in ``names``: no resolver is called. Raises OSError."""
    host = names.get(host, host)
    try:
        scope = f"%{device}" if ":" in host and "%" not in host and ipaddress.ip_address(host).is_link_local else ""
    except ValueError:
        scope = ""
    kind = socket.SOCK_DGRAM
    flags = socket.AI_NUMERICHOST
    try:
        results = socket.getaddrinfo(host + scope, port, type=kind, proto=socket.IPPROTO_UDP, flags=flags)
    except socket.gaierror:
        raise LinkError(0, f"{host} cannot be resolved") from None
    family, _kind, _proto, _name, address = results[0]
    return int(family), address  # type: ignore[return-value]


@dataclass
class _Sender:
    medium: Medium
    udp: socket.socket | None = None
    target: SocketAddress = ("", 0)
    family: int = int(socket.AF_INET)
    pktinfo: PacketInfo = ()  # empty: this machine has no address to send from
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
        predict_tokens: TokenPredictor = lambda _peer, _count: (),
    ) -> None:
        """Store the callbacks.

        ``on_datagram(data, link, source address)`` returns the peer if the datagram is a peer's newest message.
        ``on_error(medium as text, reason)`` is called for every failed open or send, without a rate limit.
        """
        self._loop = loop
        self._on_datagram = on_datagram
        self._on_error = on_error
        self._predict_tokens = predict_tokens
        self._names: Mapping[str, str] = {}
        self._local_addresses = LocalAddresses()
        self._implicit: frozenset[Medium] = frozenset()
        self._own_ips: frozenset[str] = frozenset()
        self._recently_sent: deque[bytes] = deque(maxlen=_RECENT_DATAGRAMS)
        self._senders: dict[Medium, _Sender] = {}
        self._receivers: dict[_ReceiverKey, Receiver] = {}
        self._index: dict[str, int] = {}
        self._unplugged: set[str] = set()

    def open(
        self,
        media: Sequence[Medium],
        devices: Mapping[str, Device],
        names: Mapping[str, str],
        local_addresses: LocalAddresses,
        implicit: Collection[Medium] = (),
    ) -> list[str]:
        """Open these media and close all others. Media that stay open are not touched. Return error messages.

        A ucast line for an address of this machine only receives: all nodes usually have the same ha.cf.
        ``implicit``: media that are not in ha.cf. Their errors are not reported.
        """
        self._names = dict(names)
        self._implicit = frozenset(implicit)
        media = (*media, *implicit)
        problems: list[str] = []
        self._index = {name: device.index for name, device in devices.items()}
        self._unplugged = {name for name, device in devices.items() if not device.carrier}
        self.set_local_addresses(local_addresses)
        wanted: dict[_ReceiverKey, Medium] = {}
        for removed in [medium for medium in self._senders if medium not in media]:
            _close_socket(self._senders.pop(removed).udp)
        for medium in media:
            sender = self._senders.setdefault(medium, _Sender(medium))
            try:
                if medium.device not in devices:
                    available = ", ".join(sorted(devices)) or "none"
                    raise LinkError(
                        0, f"interface {medium.device} does not exist on this machine (it has: {available})"
                    )
                if sender.udp is None:
                    self._open_sender(sender)
                wanted[_build_receiver_key(medium, sender)] = medium
            except OSError as error:
                problems += self._describe_open_error(medium, error)
        for key in [key for key in self._receivers if key not in wanted]:
            self._receivers.pop(key).close()
        for key, medium in wanted.items():
            if key in self._receivers:
                self._receivers[key].set_peer_addresses(self._list_peer_addresses(key))
                continue
            try:
                self._open_receiver(key, medium)
            except OSError as error:
                problems += self._describe_open_error(medium, error)
        return problems

    def send(self, datagram: bytes) -> None:
        """Send a datagram on every medium. Never blocks and never raises.

        Interfaces without carrier are skipped. The kernel would ask for the peer's hardware address in vain, and
        then wait a second before it asks again, even if the cable is back.
        """
        self._recently_sent.append(datagram)
        for sender in self._senders.values():
            if sender.target[0] in self._own_ips or sender.medium.device in self._unplugged:
                continue
            if sender.udp is None:
                sender.errors += 1
                continue
            if not sender.pktinfo:
                self._record_send_error(sender, f"{sender.medium.device} has no address but VIPs")
                continue
            try:
                sender.udp.sendmsg([datagram], sender.pktinfo, 0, sender.target)
                sender.sent += 1
            except OSError as error:  # device down or gone, no route, buffer full: the next keepalive tries again
                self._record_send_error(sender, error.strerror or str(error))

    def _record_send_error(self, sender: _Sender, reason: str) -> None:
        sender.errors += 1
        if sender.medium not in self._implicit:
            self._on_error(format_medium(sender.medium), reason)

    def _describe_open_error(self, medium: Medium, error: OSError) -> list[str]:
        return [] if medium in self._implicit else [f"{format_medium(medium)}: {error.strerror or error}"]

    def set_local_addresses(self, local_addresses: LocalAddresses) -> None:
        """Update the machine's own addresses, and choose the source address of each medium again."""
        self._local_addresses = local_addresses
        self._own_ips = frozenset(item.ip for item in local_addresses.addresses if item.ip not in local_addresses.vips)
        for sender in self._senders.values():
            if sender.udp is not None:
                self._choose_source(sender)

    def has_no_source_address(self, interfaces_up: AbstractSet[str]) -> bool:
        """Return whether all links on these interfaces lack an address to send from.

        Implicit links alone do not count: a direct cable has no carrier while the peer is off.
        """
        senders = [
            sender
            for sender in self._senders.values()
            if sender.medium.device in interfaces_up and sender.target[0] not in self._own_ips
        ]
        has_configured_link = any(sender.medium not in self._implicit for sender in senders)
        return has_configured_link and not any(sender.pktinfo for sender in senders)

    def on_device_change(self, device: Device, removed: bool) -> None:
        """Track the carrier, and reopen the sockets of a device that has a new index.

        Sockets that are bound to the old index receive nothing. A failed open is repeated at the next change.
        """
        (self._unplugged.discard if device.carrier else self._unplugged.add)(device.name)
        if removed:
            self._index.pop(device.name, None)
            return
        if self._index.get(device.name) == device.index:
            return
        self._index[device.name] = device.index
        for sender in self._senders.values():
            if sender.medium.device == device.name:
                self._reopen(sender)

    def _reopen(self, sender: _Sender) -> None:
        _close_socket(sender.udp)
        sender.udp = None
        try:
            self._open_sender(sender)
            key = _build_receiver_key(sender.medium, sender)
            if key in self._receivers:
                self._receivers.pop(key).close()
            self._open_receiver(key, sender.medium)
        except OSError as error:
            self._index.pop(sender.medium.device, None)
            self._on_error(format_medium(sender.medium), error.strerror or str(error))

    def get_counters(self) -> dict[str, dict[str, int]]:
        """Return the numbers of sent and failed datagrams for each medium."""
        return {
            format_medium(sender.medium): {"sent": sender.sent, "errors": sender.errors}
            for sender in self._senders.values()
        }

    def close(self) -> None:
        """Close every socket."""
        for sender in self._senders.values():
            _close_socket(sender.udp)
        for receiver in self._receivers.values():
            receiver.close()
        self._senders.clear()
        self._receivers.clear()

    def _open_sender(self, sender: _Sender) -> None:
        medium = sender.medium
        if isinstance(medium, Bcast):
            family = int(socket.AF_INET)
            sender.target = (_LIMITED_BROADCAST, medium.port)
        else:
            host = medium.address if isinstance(medium, Ucast) else medium.group
            family, sender.target = build_socket_address(host, medium.port, medium.device, self._names)
        udp = _create_udp_socket(family, medium.device)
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
                _configure_multicast_sender(udp, family, medium)
        except OSError:
            udp.close()
            raise
        sender.udp = udp
        sender.family = int(family)
        self._choose_source(sender)

    def _choose_source(self, sender: _Sender) -> None:
        device = sender.medium.device
        index = self._index.get(device, 0)
        source = self._local_addresses.choose_source(str(sender.target[0]), index, _find_default_source(sender))
        sender.pktinfo = build_pktinfo(source, index) if source else ()

    def _open_receiver(self, key: _ReceiverKey, medium: Medium) -> None:
        device, port, family, group = key

        def create_socket() -> socket.socket:
            udp = _create_udp_socket(family, device)
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _RECEIVE_BUFFER)
            if family == socket.AF_INET6:
                udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
            return udp

        def bind(udp: socket.socket) -> None:
            udp.bind((group or ("::" if family == socket.AF_INET6 else "0.0.0.0"), port))  # noqa: S104 - broadcasts arrive only there
            if isinstance(medium, Mcast):
                _join_multicast_group(udp, family, medium)

        self._receivers[key] = Receiver(
            self._loop,
            create_socket,
            bind,
            self._list_peer_addresses(key),
            on_datagram=partial(self._handle_datagram, device),
            predict_tokens=self._predict_tokens,
            on_error=lambda reason: self._on_error(f"receive {device}", reason),
            ipv6=family == socket.AF_INET6,
        )

    def _handle_datagram(self, device: str, data: bytes, source: str) -> str | None:
        if data in self._recently_sent:  # broadcasts come back to their sender: not worth decoding
            return None
        return self._on_datagram(data, device, source)

    def _list_peer_addresses(self, key: _ReceiverKey) -> list[str]:
        """Return the addresses that the ucast lines of a receiver name, without our own."""
        senders = (
            sender
            for sender in self._senders.values()
            if isinstance(sender.medium, Ucast) and sender.medium.device == key[0]
        )
        return [
            sender.target[0] for sender in senders if sender.udp is not None and sender.target[0] not in self._own_ips
        ]


def _build_receiver_key(medium: Medium, sender: _Sender) -> _ReceiverKey:
    group = str(sender.target[0]) if isinstance(medium, Mcast) else ""
    return medium.device, medium.port, sender.family, group


def _create_udp_socket(family: int, device: str) -> socket.socket:
    udp = socket.socket(family, socket.SOCK_DGRAM | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK)
    try:
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, encode_text(device) + b"\0")
    except OSError:
        udp.close()
        raise
    return udp


def _configure_multicast_sender(udp: socket.socket, family: int, medium: Mcast) -> None:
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


def _join_multicast_group(udp: socket.socket, family: int, medium: Mcast) -> None:
    index = socket.if_nametoindex(medium.device)
    if family == socket.AF_INET6:
        group = socket.inet_pton(socket.AF_INET6, medium.group)
        udp.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, group + struct.pack("=I", index))
        return
    group = socket.inet_pton(socket.AF_INET, medium.group)
    udp.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, struct.pack("=4s4si", group, bytes(4), index))


def _find_default_source(sender: _Sender) -> str:
    """Return the address from which the kernel would send; empty when it knows none, or the interface is gone."""
    try:
        with _create_udp_socket(sender.family, sender.medium.device) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            probe.connect(sender.target)
            return str(probe.getsockname()[0])
    except OSError:
        return ""


def _close_socket(udp: socket.socket | None) -> None:
    if udp is not None:
        udp.close()
