# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads to which real servers the kernel sends the clients of each virtual server."""

from __future__ import annotations

import ipaddress
import socket
from collections.abc import Mapping, Sequence

from ....host.files import read_text
from ..config.parser import Document, find_last, walk_statements
from ..config.virtual_servers import VirtualServer, format_endpoint, read_virtual_servers
from ..types import State, VirtualService

_CONNECT_TIMEOUT_S = 2


def add_virtual_services(state: State, document: Document) -> None:
    """Complete the state of a running daemon."""
    servers = read_virtual_servers(document)
    if servers and find_last(walk_statements(document.statements), "net_namespace_ipvs"):
        state["not_checked"].append("the virtual servers are in another network namespace")
    elif servers:
        table = parse_table(read_text(f"/proc/{state['pid']}/net/ip_vs"))
        state["virtual_services"] = [describe_service(server, table) for server in servers]


def parse_table(text: str) -> dict[str, list[tuple[str, int]]]:
    """Return name -> address and port of each real server with a weight. Source: ip_vs_info_seq_show in Linux."""
    table: dict[str, list[tuple[str, int]]] = {}
    name = ""
    for words in map(str.split, text.splitlines()[3:]):
        if words[0] == "FWM":
            name = f"FWM {int(words[1], 16)}"
        elif words[0] != "->":
            name = f"{words[0]} {format_endpoint(*_parse_endpoint(words[1]))}"
        real_servers = table.setdefault(name, [])
        if words[0] == "->" and words[3] != "0":
            real_servers.append(_parse_endpoint(words[1]))
    return table


def describe_service(server: VirtualServer, table: Mapping[str, Sequence[tuple[str, int]]]) -> VirtualService:
    """A sorry server does not count. Nor does a real server without a check that accepts no connection."""
    entries = table.get(server["name"], ())
    serving = []
    for real in server["real_servers"]:
        # Only NAT can change the port.
        keeps_port = real["method"] != "NAT" or not real["port"]
        if not any(address == real["address"] and (keeps_port or port == real["port"]) for address, port in entries):
            continue
        port = server["port"] if keeps_port else real["port"]
        is_asked = not real["has_check"] and server["name"].startswith("TCP") and port
        if not is_asked or _accepts_connection(real["address"], port):
            serving.append(real)
    return VirtualService(server=server, is_loaded=server["name"] in table, serving=serving)


def _parse_endpoint(text: str) -> tuple[str, int]:
    host, _colon, port = text.rpartition(":")
    address = ipaddress.IPv6Address(host.strip("[]")) if ":" in host else ipaddress.IPv4Address(int(host, 16))
    return str(address), int(port, 16)


def _accepts_connection(address: str, port: int) -> bool:
    try:
        socket.create_connection((address, port), _CONNECT_TIMEOUT_S).close()
    except OSError:
        return False
    return True
