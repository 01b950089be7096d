# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters of the role node.

Ansible loads all filter files of the collection in each task. So each filter imports its code when it is called.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any


def list_own_addresses(*arguments: Any) -> list[str]:
    """See the function of the same name in ``node/addresses.py``."""
    from ..module_utils.node import addresses

    return addresses.list_own_addresses(*arguments)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., object]]:
        """Return each filter by its name."""
        return {"node_own_addresses": list_own_addresses}
