# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a host tells the other members about itself."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping
from typing import Any

from ..common.refusal import Refused, flag


def request(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return name, addresses, aliases, and ``sources``, the addresses of its packets. Raises Refused."""
    name = str(variables["name"])
    if variables["host"] not in variables["members"]:
        # the firewall would shut out the others
        members = ", ".join(variables["members"]) or "empty"
        groups = ", ".join(variables.get("group_names") or ()) or "none"
        raise Refused(
            f"node_members: {variables['host']} is not one of them ({members}). Name the inventory group of your nodes "
            f"in SYSTEM_group, e.g. heartbeat_group or keepalived_group. Groups of this host: {groups}"
        )
    if flag("node_manage_hosts", variables["manage_hosts"]) and not variables["addresses"]:
        raise Refused(f"node_addresses: no address is known of {name}. Set it for this host")
    if flag("node_manage_hostname", variables["manage_hostname"]) and _is_address(name):
        raise Refused(
            f"node_name: {name} is an address, and cannot be a host name. Set node_name, or node_manage_hostname=false"
        )
    return {
        "name": name,
        "addresses": variables["addresses"],
        "aliases": variables["aliases"],
        "sources": variables["firewall_addresses"],
        # nothing here is secret
        "no_log": False,
    }


def _is_address(text: str) -> bool:
    try:
        return bool(ipaddress.ip_address(text))
    except ValueError:
        return False
