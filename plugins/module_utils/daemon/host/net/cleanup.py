# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Removing what a crashed daemon left, when its successor cannot start: no configuration says whose addresses they are.

The kernel does (Linux 5.18 and later): our addresses carry a mark. Older kernels tell nothing, and nothing is removed.
"""

from __future__ import annotations

from collections.abc import Collection

from . import rtnl
from .deletion import delete
from .netlink import Netlink


def sweep_marked_addresses(keep: Collection[str] = ()) -> list[str]:
    """Remove every address that a daemon of this kind has put here, but those in ``keep``.

    Returns those that are gone. Raises OSError.
    """
    netlink = Netlink()
    try:
        marked = [item for item in netlink.addresses() if item.protocol == rtnl.OUR_PROTOCOL and item.ip not in keep]
        results = delete(netlink, [item.spot for item in marked])
    finally:
        netlink.close()
    return [f"{item.ip}/{item.prefix}" for item, result in zip(marked, results) if result == 0]
