# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the virtual servers of LVS in a parsed keepalived.conf. Source: keepalived.conf(5)."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Sequence
from typing import TypedDict

from .parser import Document, Statement, find_all, find_last, get_value


class RealServer(TypedDict):
    """One ``real_server`` block."""

    address: str
    #: 0 if it is that of the request
    port: int
    #: NAT, DR or TUN
    method: str
    has_check: bool


class VirtualServer(TypedDict):
    """One address of a ``virtual_server`` block."""

    #: as in the kernel's table: ``TCP 192.0.2.10:80`` or ``FWM 7``
    name: str
    #: '' and 0 for a firewall mark
    address: str
    port: int
    location: str
    real_servers: list[RealServer]
    #: ``alpha``: a real server gets no client until its check has passed
    starts_empty: bool
    #: ``ha_suspend``: only the master runs the checks
    suspends_checks: bool


def format_endpoint(address: str, port: int) -> str:
    """Return an address with its port."""
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def read_virtual_servers(document: Document) -> list[VirtualServer]:
    """Return all virtual servers. Of a range of addresses, the first stands for all."""
    return [
        server for block in find_all(document.statements, "virtual_server") for server in _read_block(document, block)
    ]


def _read_block(document: Document, section: Statement) -> Iterator[VirtualServer]:
    selectors = [section.words[1:]]
    if section.value == "group":
        groups = find_all(document.statements, "virtual_server_group")
        selectors = [line.words for group in groups if group.words[1:2] == section.words[2:3] for line in group.block]
    protocol = get_value(section.block, "protocol", "TCP").upper()
    method = _get_method(section, "NAT")
    real_servers = [_read_real_server(entry, method) for entry in find_all(section.block, "real_server")]
    for words in selectors:
        address, number = _parse_endpoint(words)
        is_mark = address == "fwmark"
        yield VirtualServer(
            name=f"FWM {number}" if is_mark else f"{protocol} {format_endpoint(address, number)}",
            address="" if is_mark else address,
            port=0 if is_mark else number,
            location=section.location,
            real_servers=real_servers,
            starts_empty=find_last(section.block, "alpha") is not None,
            suspends_checks=find_last(section.block, "ha_suspend") is not None,
        )


def _read_real_server(section: Statement, method: str) -> RealServer:
    address, port = _parse_endpoint(section.words[1:])
    has_check = any(line.keyword.endswith(("_CHECK", "_GET")) for line in section.block)
    return RealServer(address=address, port=port, method=_get_method(section, method), has_check=has_check)


def _get_method(section: Statement, default: str) -> str:
    return get_value(section.block, "lvs_method", get_value(section.block, "lb_kind", default)).partition(" ")[0]


def _parse_endpoint(words: Sequence[str]) -> tuple[str, int]:
    text, port, *_rest = [*words, "", ""]
    try:
        address = str(ipaddress.ip_interface(text.partition("-")[0]).network.network_address)
    except ValueError:
        address = text
    return address, int(port) if port.isdecimal() else 0
