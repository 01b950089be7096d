# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the kernel says, compared with what the daemon did: which addresses of groups are missing, and which are here
although the daemon did not put them here, or has no use for them any more.

Pure functions. Only an address that the daemon has added may ever be deleted; :func:`ours` tells.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import TYPE_CHECKING

from . import rtnl

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence
    from collections.abc import Set as AbstractSet

    from .placement import Place


def kernel_keeps_marks(release: str) -> bool:
    """IFA_PROTO came with Linux 5.18."""
    try:
        major, minor = (int(part) for part in release.split(".")[:2])
    except ValueError:
        return False
    return (major, minor) >= (5, 18)


MARKS = kernel_keeps_marks(os.uname().release)


def ours(address: rtnl.KernelAddress, marks: bool = MARKS) -> bool:
    """Has this daemon, or an earlier run of it, added the address?

    An address that has got a lifetime since belongs to a DHCP client as well, and stays. Older kernels drop the mark;
    there the flag tells that all our addresses carry: on IPv4 it has no meaning, and nobody else sets it."""
    if not address.flags & rtnl.IFA_F_PERMANENT:
        return False
    return address.protocol == rtnl.OUR_PROTOCOL if marks else bool(address.flags & rtnl.IFA_F_NODAD)


@dataclass(frozen=True)
class Survey:
    """``missing``: (group, place) that should be here; ``leftover``: ours, and no group needs it here; ``unmanaged``:
    an address of a group that somebody else has added."""

    missing: tuple[tuple[str, Place], ...]
    leftover: tuple[rtnl.KernelAddress, ...]
    unmanaged: tuple[rtnl.KernelAddress, ...]


def survey(
    present: Sequence[rtnl.KernelAddress],
    vips: AbstractSet[str],
    wanted: Iterable[tuple[str, Place, rtnl.Spot | None]],
    undecided: AbstractSet[rtnl.Spot],
) -> Survey:
    """``wanted``: what should be here, and where exactly (None: the interface is gone). ``undecided``: left by a crash,
    the cluster has still to decide whether it stays."""
    wanted = tuple(wanted)
    spots = {address.spot for address in present}
    # an interface has an IPv6 address only once, whatever the prefix
    spots |= {(address.index, address.ip, -1) for address in present if ":" in address.ip}
    needed = {spot for _key, _place, spot in wanted} | undecided
    return Survey(
        missing=tuple((key, place) for key, place, spot in wanted if spot is None or not _there(spot, spots)),
        leftover=tuple(
            address
            for address in present
            if ours(address) and address.spot not in needed and (MARKS or address.ip in vips)
        ),
        unmanaged=tuple(address for address in present if address.ip in vips and not ours(address)),
    )


def is_own(
    address: rtnl.KernelAddress,
    present: Iterable[rtnl.KernelAddress],
    vips: AbstractSet[str],
    speaking: AbstractSet[tuple[int, bool]],
) -> bool:
    """Does the machine need this address of a group for itself?

    It does if the interface has no other one of that family, and must have one: because the machine sends heartbeats or
    packets for gateways through it. ``speaking``: such (interface, IPv6?)."""
    six = ":" in address.ip
    others = (
        item
        for item in present
        if item.index == address.index and (":" in item.ip) is six and item.ip not in vips and item.ip[:4] != "fe80"
    )
    return (address.index, six) in speaking and not any(others)


def _there(spot: rtnl.Spot, spots: AbstractSet[rtnl.Spot]) -> bool:
    return spot in spots or (spot[0], spot[1], -1) in spots
