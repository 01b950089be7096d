# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the user write each address as ``ip address`` prints it, with or without the length of its prefix."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Collection
from typing import Any

from ..errors import ValidationError

#: Variables and keys with addresses that a machine has already. The length of the prefix says nothing there.
_BARE = re.compile(
    r"(elasticsearch|redis_cluster|tomcat)_(\w*address|bind)|(node|pacemaker|heartbeat_link)_addresses"
    r"|.*\.(peer_addresses|neighbor_ip|source_ip)|keepalived_virtual_servers.*\.ip|mod_jk_.*\.address"
)


def strip_prefixes(path: str, value: Any) -> Any:
    """Return the value of a variable or a key without ``/24``, if it takes bare addresses. A network stays one."""
    if not _BARE.fullmatch(path):
        return value
    if isinstance(value, list):
        return [strip_prefixes(path, entry) for entry in value]
    if isinstance(value, dict):
        return {key: strip_prefixes(path, entry) for key, entry in value.items()}
    try:
        address = ipaddress.ip_interface(str(value))
    except ValueError:
        return value
    is_network = address.network.num_addresses > 2 and address.ip == address.network[0]
    return value if is_network else value.partition("/")[0]


def expand_address(path: str, keys: Collection[str], value: object) -> object:
    """Return an entry that needs only an address as a dictionary with these keys. Raises ValidationError."""
    key = "ip" if "ip" in keys else "address"
    if isinstance(value, str):
        try:
            ipaddress.ip_interface(value)
        except ValueError:
            raise ValidationError(
                f"{path}: {value!r} is not an IP address. Write it like 192.0.2.10 or 192.0.2.10/24, "
                f"or as a dictionary with the keys {', '.join(keys)}"
            ) from None
        value = {key: value}
    if isinstance(value, dict) and "prefix" in keys and (match := re.fullmatch(r"([^/]+)/(\d+)", str(value.get(key)))):
        return {"prefix": match[2], **value, key: match[1]}
    return value
