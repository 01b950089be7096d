# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the kernel's addresses with the desired ones, to find missing, leftover and unmanaged VIPs.

These are pure functions. The daemon may delete only addresses that it has added, see :func:`is_managed`.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import TYPE_CHECKING

from . import rtnl

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence
    from collections.abc import Set as AbstractSet

    from .placement import Placement


def kernel_keeps_marks(release: str) -> bool:
    """Return whether this kernel release stores IFA_PROTO, the mark on our addresses (Linux 5.18 and later)."""
    try:
        major, minor = (int(part) for part in release.split(".")[:2])
    except ValueError:
        return False
    return (major, minor) >= (5, 18)


MARKS = kernel_keeps_marks(os.uname().release)


def is_managed(address: rtnl.KernelAddress, marks: bool = MARKS) -> bool:
    """Return whether this daemon, or an earlier run of it, has added the address.

    An address that has got a lifetime since then also belongs to a DHCP client, and must stay. Older kernels drop
    our mark. There IFA_F_NODAD is used: it has no meaning on IPv4, so no other program sets it.
    """
    if not address.flags & rtnl.IFA_F_PERMANENT:
        return False
    return address.protocol == rtnl.OUR_PROTOCOL if marks else bool(address.flags & rtnl.IFA_F_NODAD)


@dataclass(frozen=True)
class AddressAudit:
    """The result of an audit.

    ``missing``: (group, placement) that should be here. ``leftover``: added by the daemon and no longer needed.
    ``unmanaged``: VIPs that another program has added.
    """

    missing: tuple[tuple[str, Placement], ...]
    leftover: tuple[rtnl.KernelAddress, ...]
    unmanaged: tuple[rtnl.KernelAddress, ...]


def audit_addresses(
    present: Sequence[rtnl.KernelAddress],
    vips: AbstractSet[str],
    wanted: Iterable[tuple[str, Placement, rtnl.AddressId | None]],
    undecided: AbstractSet[rtnl.AddressId],
) -> AddressAudit:
    """Find the missing, leftover and unmanaged VIPs on this machine.

    ``wanted``: the VIPs that should be here; the id is None if the interface is gone. ``undecided``: addresses left
    by a crash, which stay until the cluster has decided.
    """
    wanted = tuple(wanted)
    address_ids = {address.address_id for address in present}
    # an interface has an IPv6 address only once, whatever the prefix
    address_ids |= {(address.index, address.ip, -1) for address in present if ":" in address.ip}
    needed = {address_id for _key, _placement, address_id in wanted} | undecided
    return AddressAudit(
        missing=tuple(
            (key, placement)
            for key, placement, address_id in wanted
            if address_id is None or not _is_present(address_id, address_ids)
        ),
        leftover=tuple(
            address
            for address in present
            if is_managed(address) and address.address_id not in needed and (MARKS or address.ip in vips)
        ),
        unmanaged=tuple(address for address in present if address.ip in vips and not is_managed(address)),
    )


def is_needed_by_machine(
    address: rtnl.KernelAddress,
    present: Iterable[rtnl.KernelAddress],
    vips: AbstractSet[str],
    uplinks: AbstractSet[tuple[int, bool]],
) -> bool:
    """Return whether the machine needs this VIP as its own address.

    It does if the interface has no other address of that IP version, and carries heartbeats or a route to a gateway.
    ``uplinks`` lists such interfaces as (index, is IPv6).
    """
    ipv6 = ":" in address.ip
    others = (
        item
        for item in present
        if item.index == address.index and (":" in item.ip) is ipv6 and item.ip not in vips and item.ip[:4] != "fe80"
    )
    return (address.index, ipv6) in uplinks and not any(others)


def _is_present(address_id: rtnl.AddressId, address_ids: AbstractSet[rtnl.AddressId]) -> bool:
    return address_id in address_ids or (address_id[0], address_id[1], -1) in address_ids
