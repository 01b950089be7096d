# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""rtnetlink messages as bytes, and back: addresses, devices, routes.

Pure encoding and decoding (rtnetlink(7), include/uapi/linux/{netlink,rtnetlink,if_addr,if_link}.h); the
socket is in ``netlink.py``. All integers are in host byte order, as the kernel has them.
"""

from __future__ import annotations

import ipaddress
import socket
import struct
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ....parsing.text import encode_text

if TYPE_CHECKING:
    from collections.abc import Iterator

NLMSG_ERROR = 2
NLMSG_DONE = 3
NLM_F_REQUEST = 0x1
NLM_F_ACK = 0x4
NLM_F_DUMP = 0x300
NLM_F_DUMP_INTR = 0x10
NLM_F_EXCL = 0x200
NLM_F_CREATE = 0x400
RTM_NEWLINK = 16
RTM_DELLINK = 17
RTM_GETLINK = 18
RTM_SETLINK = 19
RTM_NEWADDR = 20
RTM_DELADDR = 21
RTM_GETADDR = 22
RTM_NEWROUTE = 24
RTM_GETROUTE = 26
IFA_ADDRESS = 1
IFA_LOCAL = 2
IFA_LABEL = 3
IFA_BROADCAST = 4
IFA_FLAGS = 8
IFA_PROTO = 11
IFA_CACHEINFO = 6
IFA_F_NODAD = 0x02
IFA_F_TENTATIVE = 0x40
IFA_F_PERMANENT = 0x80
IFLA_ADDRESS = 1
IFLA_IFNAME = 3
RTA_DST = 1
RTA_OIF = 4
RTA_GATEWAY = 5
RTA_PRIORITY = 6
RTA_TABLE = 15
RTN_UNICAST = 1
RTN_LOCAL = 2
RT_TABLE_MAIN = 254
IFF_UP = 0x1
IFF_LOOPBACK = 0x8
IFF_NOARP = 0x80
IFF_LOWER_UP = 0x10000
ARPHRD_ETHER = 1

#: Marks addresses that this daemon put on a device (kernel 5.18 and newer keep it, older ones ignore it): only those
#: may ever be removed. 0..3 are the kernel's own values.
OUR_PROTOCOL = 0x48

#: Interface index, address, prefix length.
AddressId = tuple[int, str, int]

_HEADER = struct.Struct("=IHHII")
_IFADDR = struct.Struct("=BBBBI")
_IFINFO = struct.Struct("=BxHiII")
_RTMSG = struct.Struct("=BBBBBBBBI")
_ATTR = struct.Struct("=HH")
#: struct ifa_cacheinfo: a preferred lifetime of 0, and valid for ever
_NEVER_PREFERRED = struct.pack("=IIII", 0, 0xFFFFFFFF, 0, 0)


@dataclass(frozen=True)
class KernelAddress:
    """An address on a device. ``ip`` is in the kernel's own spelling (lower case, compressed)."""

    index: int
    ip: str
    prefix: int
    label: str = ""
    flags: int = 0
    protocol: int = 0

    @property
    def address_id(self) -> AddressId:
        """The key that identifies the address on this machine."""
        return self.index, self.ip, self.prefix


@dataclass(frozen=True)
class Device:
    """A network device.

    ``carrier``: the device and its lower layer are up. ``hidden``: neighbours cannot find an address there, as on
    lo. Direct routing puts VIPs on such devices.
    """

    index: int
    name: str
    mac: bytes
    kind: int  # ARPHRD_*
    carrier: bool
    hidden: bool = False


@dataclass(frozen=True)
class Route:
    """A unicast route of the main table; ``gateway`` false means: directly connected."""

    network: str  # "10.0.0.0/24", "0.0.0.0/0"
    index: int
    gateway: bool
    metric: int = 0


def get_family(ip: str) -> int:
    """Return AF_INET or AF_INET6 for an address."""
    return socket.AF_INET6 if ":" in ip else socket.AF_INET


def pack_message(kind: int, flags: int, body: bytes, seq: int = 0) -> bytes:
    """Build a complete netlink message, padded to four bytes."""
    length = _HEADER.size + len(body)
    return _HEADER.pack(length, kind, flags, seq, 0) + body + bytes(-length % 4)


def pack_attribute(kind: int, value: bytes) -> bytes:
    """Pack one attribute, padded to four bytes; ``value`` may be attributes again."""
    length = _ATTR.size + len(value)
    return _ATTR.pack(length, kind) + value + bytes(-length % 4)


def build_address_body(
    index: int, ip: str, prefix: int, broadcast: str | None = None, label: str = "", *, marked: bool = True
) -> bytes:
    """Build the body of RTM_NEWADDR / RTM_DELADDR. IPv6 addresses skip duplicate detection, which would cost a
    second. For IPv4 that flag has no effect. It marks our addresses on old kernels, which do not store
    OUR_PROTOCOL.

    An IPv6 address is not preferred, so the machine's own connections do not come from it and survive a move.
    """
    family = get_family(ip)
    packed = socket.inet_pton(family, ip)
    flags = IFA_F_PERMANENT | IFA_F_NODAD
    body = _IFADDR.pack(family, prefix, flags & 0xFF, 0, index)
    body += pack_attribute(IFA_LOCAL, packed) + pack_attribute(IFA_ADDRESS, packed)
    if family == socket.AF_INET and broadcast:
        body += pack_attribute(IFA_BROADCAST, socket.inet_pton(family, broadcast))
    if family == socket.AF_INET and label:
        body += pack_attribute(IFA_LABEL, encode_text(label) + b"\0")
    if family == socket.AF_INET6:
        body += pack_attribute(IFA_CACHEINFO, _NEVER_PREFERRED)
    body += pack_attribute(IFA_FLAGS, struct.pack("=I", flags))
    if marked:
        body += bytes(pack_attribute(IFA_PROTO, bytes([OUR_PROTOCOL])))
    return body


def build_add_request(index: int, ip: str, prefix: int, broadcast: str | None = None, label: str = "") -> bytes:
    """Build an RTM_NEWADDR request. It fails with EEXIST if the address is already there."""
    flags = NLM_F_REQUEST | NLM_F_ACK | NLM_F_CREATE | NLM_F_EXCL
    return pack_message(RTM_NEWADDR, flags, build_address_body(index, ip, prefix, broadcast, label))


def build_delete_request(index: int, ip: str, prefix: int) -> bytes:
    """Build an RTM_DELADDR request. It fails with EADDRNOTAVAIL if the address is not there."""
    return pack_message(RTM_DELADDR, NLM_F_REQUEST | NLM_F_ACK, build_address_body(index, ip, prefix, marked=False))


def build_dump_request(kind: int) -> bytes:
    """Build the request for a dump of all devices (RTM_GETLINK), addresses (RTM_GETADDR) or routes (RTM_GETROUTE)."""
    body = {RTM_GETLINK: _IFINFO.pack(0, 0, 0, 0, 0), RTM_GETADDR: _IFADDR.pack(0, 0, 0, 0, 0)}.get(
        kind, _RTMSG.pack(0, 0, 0, 0, 0, 0, 0, 0, 0)
    )
    return pack_message(kind, NLM_F_REQUEST | NLM_F_DUMP, body)


def build_device_request(index: int) -> bytes:
    """Build the request for the description of one device."""
    return pack_message(RTM_GETLINK, NLM_F_REQUEST, _IFINFO.pack(0, 0, index, 0, 0))


def build_setlink_request(index: int, changes: bytes) -> bytes:
    """Build an RTM_SETLINK request that changes these attributes of a device."""
    return pack_message(RTM_SETLINK, NLM_F_REQUEST | NLM_F_ACK, _IFINFO.pack(0, 0, index, 0, 0) + changes)


def read_device_attributes(body: bytes) -> dict[int, bytes]:
    """Return the attributes of a device's description."""
    return read_attributes(body, _IFINFO.size)


def build_route_request(ip: str, index: int = 0) -> bytes:
    """Build the request for the route to an address. ``index``: the interface of a link-local address."""
    family = get_family(ip)
    packed = socket.inet_pton(family, ip)
    body = _RTMSG.pack(family, len(packed) * 8, 0, 0, 0, 0, 0, 0, 0) + pack_attribute(RTA_DST, packed)
    if index:
        body += pack_attribute(RTA_OIF, struct.pack("=I", index))
    return pack_message(RTM_GETROUTE, NLM_F_REQUEST, body)


def is_local_route(body: bytes) -> bool:
    """Return whether the reply to a route request shows that the address is on this machine."""
    return len(body) >= _RTMSG.size and body[7] == RTN_LOCAL


def with_seq(prebuilt: bytes, seq: int) -> bytes:
    """Return the same message with another sequence number."""
    return prebuilt[:8] + struct.pack("=I", seq) + prebuilt[12:]


def split_messages(data: bytes) -> Iterator[tuple[int, int, int, bytes]]:
    """Yield (type, flags, seq, body) of each message in one read; a truncated tail is dropped."""
    offset = 0
    while offset + _HEADER.size <= len(data):
        length, kind, flags, seq, _pid = _HEADER.unpack_from(data, offset)
        if length < _HEADER.size or offset + length > len(data):
            return
        yield kind, flags, seq, data[offset + _HEADER.size : offset + length]
        offset += (length + 3) & ~3


def parse_errno(body: bytes) -> int:
    """Return the errno of an NLMSG_ERROR body; 0 is success."""
    return -int(struct.unpack_from("=i", body)[0])


def read_attributes(body: bytes, offset: int = 0) -> dict[int, bytes]:
    """Return the attributes from ``offset`` on, by type. A truncated attribute is skipped."""
    attributes: dict[int, bytes] = {}
    while offset + _ATTR.size <= len(body):
        length, kind = _ATTR.unpack_from(body, offset)
        if length < _ATTR.size or offset + length > len(body):
            break
        attributes[kind & 0x3FFF] = body[offset + _ATTR.size : offset + length]
        offset += (length + 3) & ~3
    return attributes


def parse_address(body: bytes) -> KernelAddress | None:
    """Parse the body of RTM_NEWADDR / RTM_DELADDR; None for other families or cut messages."""
    if len(body) < _IFADDR.size:
        return None
    family, prefix, flags, _scope, index = _IFADDR.unpack_from(body)
    attributes = read_attributes(body, _IFADDR.size)
    packed = attributes.get(IFA_LOCAL, attributes.get(IFA_ADDRESS, b""))
    if (family, len(packed)) not in ((socket.AF_INET, 4), (socket.AF_INET6, 16)):
        return None
    long_flags = attributes.get(IFA_FLAGS, b"")
    return KernelAddress(
        index=index,
        ip=socket.inet_ntop(family, packed),
        prefix=prefix,
        label=attributes.get(IFA_LABEL, b"").rstrip(b"\0").decode("ascii", "replace"),
        flags=struct.unpack("=I", long_flags)[0] if len(long_flags) == 4 else flags,
        protocol=(attributes.get(IFA_PROTO) or b"\0")[0],
    )


def parse_device(body: bytes) -> Device | None:
    """Parse the body of RTM_NEWLINK / RTM_DELLINK."""
    if len(body) < _IFINFO.size:
        return None
    _family, kind, index, flags, _change = _IFINFO.unpack_from(body)
    attributes = read_attributes(body, _IFINFO.size)
    return Device(
        index=index,
        name=attributes.get(IFLA_IFNAME, b"").rstrip(b"\0").decode("utf-8", "surrogateescape"),
        mac=attributes.get(IFLA_ADDRESS, b""),
        kind=kind,
        carrier=bool(flags & IFF_UP) and bool(flags & IFF_LOWER_UP),
        hidden=bool(flags & (IFF_LOOPBACK | IFF_NOARP)),
    )


def parse_route(body: bytes) -> Route | None:
    """Parse the body of RTM_NEWROUTE; None for anything but unicast routes of the main table with one device."""
    if len(body) < _RTMSG.size:
        return None
    family, dst_len, _src, _tos, table, _proto, _scope, kind, _flags = _RTMSG.unpack_from(body)
    attributes = read_attributes(body, _RTMSG.size)
    if RTA_TABLE in attributes:
        table = struct.unpack("=I", attributes[RTA_TABLE])[0]
    if kind != RTN_UNICAST or table != RT_TABLE_MAIN or RTA_OIF not in attributes:
        return None
    if family not in (socket.AF_INET, socket.AF_INET6):
        return None
    blank = bytes(16 if family == socket.AF_INET6 else 4)
    network = ipaddress.ip_network((attributes.get(RTA_DST, blank), dst_len), strict=False)
    metric = struct.unpack("=I", attributes[RTA_PRIORITY])[0] if RTA_PRIORITY in attributes else 0
    index = struct.unpack("=I", attributes[RTA_OIF])[0]
    return Route(str(network), index, RTA_GATEWAY in attributes, metric)
