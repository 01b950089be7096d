# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Deleting an address in such a way that no other address goes with it.

With the primary IPv4 address of a network, Linux also deletes the secondary ones, unless the interface's
``promote_secondaries`` is 1 (Debian: 0). A VIP can be the primary one: after a restart of the network, or where a
network has nothing but VIPs. So the setting is switched on for the moment of the deletion, in the same write to the
kernel, and off again; nothing on the machine stays changed, and no route is lost.
"""

from __future__ import annotations

import socket
import struct
from typing import TYPE_CHECKING, Protocol

from . import rtnl

if TYPE_CHECKING:
    from collections.abc import Sequence

_IFLA_AF_SPEC, _IFLA_INET_CONF = 26, 1
_PROMOTE_SECONDARIES = 20  # IPV4_DEVCONF_PROMOTE_SECONDARIES, counted from 1
_WHOLE = 32  # a /32 is a network of its own


class Kernel(Protocol):
    """What a deletion needs of the kernel."""

    def execute(self, requests: Sequence[bytes]) -> list[int]:
        """Carry out requests in order; the errno of each."""

    def device_body(self, index: int) -> bytes:
        """The kernel's description of an interface; empty when there is none."""


def delete(kernel: Kernel, spots: Sequence[rtnl.Spot]) -> list[int]:
    """Delete these addresses; the errno of each (0: gone). Raises NetlinkError."""
    shared = {index for index, ip, prefix in spots if ":" not in ip and prefix < _WHOLE}
    guarded = [index for index in sorted(shared) if not promotes(kernel.device_body(index))]
    before = [_promote(index, True) for index in guarded]
    after = [_promote(index, False) for index in guarded]
    results = kernel.execute([*before, *(rtnl.delete_address(*spot) for spot in spots), *after])
    return results[len(before) : len(before) + len(spots)]


def promotes(body: bytes) -> bool:
    """Does this interface keep secondary addresses by itself? Also true where nobody can tell: an interface that is
    gone."""
    families = rtnl.read_attributes(rtnl.device_attributes(body).get(_IFLA_AF_SPEC, b""))
    values = rtnl.read_attributes(families.get(socket.AF_INET, b"")).get(_IFLA_INET_CONF, b"")
    offset = 4 * (_PROMOTE_SECONDARIES - 1)
    return len(values) < offset + 4 or struct.unpack_from("=I", values, offset)[0] != 0


def _promote(index: int, on: bool) -> bytes:
    value = rtnl.pack_attribute(_PROMOTE_SECONDARIES, struct.pack("=I", on))
    family = rtnl.pack_attribute(socket.AF_INET, rtnl.pack_attribute(_IFLA_INET_CONF, value))
    return rtnl.change_device(index, rtnl.pack_attribute(_IFLA_AF_SPEC, family))
