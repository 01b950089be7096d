# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Deletes addresses without losing other addresses of the same network.

With the primary IPv4 address of a network, Linux also deletes the secondary ones, unless the interface's
``promote_secondaries`` is 1 (Debian: 0). A VIP can be the primary one: after a restart of the network, or where a
network has nothing but VIPs. So the setting is switched on for the moment of the deletion, in the same write to the
kernel, and off again; nothing on the machine stays changed, and no route is lost.
"""

from __future__ import annotations

import socket
import struct
from collections.abc import Collection
from typing import TYPE_CHECKING, Protocol

from . import rtnl
from .netlink import Netlink

if TYPE_CHECKING:
    from collections.abc import Sequence

_IFLA_AF_SPEC = 26
_IFLA_INET_CONF = 1
_PROMOTE_SECONDARIES = 20  # IPV4_DEVCONF_PROMOTE_SECONDARIES, counted from 1
_HOST_PREFIX = 32  # a /32 is a network of its own


class Kernel(Protocol):
    """The netlink operations that a deletion needs."""

    def execute(self, requests: Sequence[bytes]) -> list[int]:
        """Execute requests in order and return the errno of each."""

    def query_device(self, index: int) -> bytes:
        """Return the kernel's description of an interface; empty when there is none."""


def delete_addresses(kernel: Kernel, address_ids: Sequence[rtnl.AddressId]) -> list[int]:
    """Delete these addresses and return the errno of each (0: deleted). Raises NetlinkError."""
    shared = {index for index, ip, prefix in address_ids if ":" not in ip and prefix < _HOST_PREFIX}
    guarded = [index for index in sorted(shared) if not has_promote_secondaries(kernel.query_device(index))]
    before = [_build_promote_request(index, True) for index in guarded]
    after = [_build_promote_request(index, False) for index in guarded]
    results = kernel.execute([*before, *(rtnl.build_delete_request(*address_id) for address_id in address_ids), *after])
    return results[len(before) : len(before) + len(address_ids)]


def has_promote_secondaries(body: bytes) -> bool:
    """Return whether ``promote_secondaries`` is on in a device description. Also true if the interface is gone."""
    families = rtnl.read_attributes(rtnl.read_device_attributes(body).get(_IFLA_AF_SPEC, b""))
    values = rtnl.read_attributes(families.get(socket.AF_INET, b"")).get(_IFLA_INET_CONF, b"")
    offset = 4 * (_PROMOTE_SECONDARIES - 1)
    return len(values) < offset + 4 or struct.unpack_from("=I", values, offset)[0] != 0


def _build_promote_request(index: int, enabled: bool) -> bytes:
    """Build the netlink request that sets ``promote_secondaries`` of an interface."""
    value = rtnl.pack_attribute(_PROMOTE_SECONDARIES, struct.pack("=I", enabled))
    family = rtnl.pack_attribute(socket.AF_INET, rtnl.pack_attribute(_IFLA_INET_CONF, value))
    return rtnl.build_setlink_request(index, rtnl.pack_attribute(_IFLA_AF_SPEC, family))


def delete_marked_addresses(keep: Collection[str] = ()) -> list[str]:
    """Delete all addresses with the daemon's mark, except ``keep``. Return the deleted ones. Raises OSError.

    This cleans up after a crash if there is no valid configuration. Kernels before 5.18 do not store the mark, so
    nothing is deleted there.
    """
    netlink = Netlink()
    try:
        marked = [
            item for item in netlink.list_addresses() if item.protocol == rtnl.OUR_PROTOCOL and item.ip not in keep
        ]
        results = delete_addresses(netlink, [item.address_id for item in marked])
    finally:
        netlink.close()
    return [f"{item.ip}/{item.prefix}" for item, result in zip(marked, results) if result == 0]
