# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters of the role node: thin wrappers around module_utils/systems/node."""

from __future__ import annotations

from typing import Any, Callable

from ansible_collections.steadfast.ha.plugins.plugin_utils.late import Late

addresses = Late("systems.node.addresses")


class FilterModule:
    """What Ansible looks for."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name -> function."""
        return {
            "node_own_addresses": addresses.function("list_own_addresses"),
        }
