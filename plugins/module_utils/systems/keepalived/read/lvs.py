# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads to which real servers the kernel sends the clients of each virtual server."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Optional

from ....host.files import read_text
from ....host.process import Run
from ..config.parser import Document, find_last, walk_statements
from ..config.virtual_servers import RealServer, VirtualServer, format_endpoint, read_virtual_servers
from ..types import State, VirtualService
from .real_servers import Reply, ask_at_vip, connect, has_return_route, is_local


def add_virtual_services(run: Run, state: State, document: Document) -> None:
    """Complete the state of a running daemon."""
    servers = read_virtual_servers(document)
    if servers and find_last(walk_statements(document.statements), "net_namespace_ipvs"):
        state["not_checked"].append("the virtual servers are in another network namespace")
    elif servers:
        table = parse_table(read_text(f"/proc/{state['pid']}/net/ip_vs"))
        state["virtual_services"] = [describe_service(run, server, table) for server in servers]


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


def describe_service(run: Run, server: VirtualServer, table: Mapping[str, Sequence[tuple[str, int]]]) -> VirtualService:
    """A sorry server does not count. The kernel keeps a real server without a check for ever, so that one is asked."""
    entries = table.get(server["name"], ())
    service = VirtualService(server=server, is_loaded=server["name"] in table, serving=[], unknown=[], paths={})
    for real in server["real_servers"]:
        if not any(
            address == real["address"] and (_keeps_port(real) or port == real["port"]) for address, port in entries
        ):
            continue
        is_serving = real["has_check"] or _ask_unchecked(run, server, real)
        if is_serving is None:
            service["unknown"].append(real)
        elif is_serving:
            service["serving"].append(real)
    return service


def add_paths(run: Run, state: State) -> None:
    """Try the way of a client to each real server and back, if clients come to this node."""
    for service in state["virtual_services"]:
        server = service["server"]
        is_master = state["held_here"] or not state["instances"]
        held = [address for name in state["held_here"] for address in state["instances"][name]["addresses"]]
        if server["address"] in held or (is_master and server["address"] not in state["vips"]):
            service["paths"] = {real["address"]: try_path(run, server, real) for real in service["serving"]}


def try_path(run: Run, server: VirtualServer, real: RealServer) -> Optional[bool]:
    """Return whether a client would get the answers of a real server; None if that cannot be told."""
    port = _get_port(server, real)
    if is_local(run, real["address"]):
        return True
    if real["method"] == "NAT":
        can_try = port and server["address"] and is_local(run, server["address"])
        return has_return_route(run, server["address"], real["address"], port) if can_try else None
    reply = _ask_directly(run, server, real)
    if server["name"].startswith("TCP"):
        return None if reply is None else reply is Reply.ACCEPTED
    # Any answer shows that it has the VIP. Its firewall need not admit TCP.
    return True if reply in (Reply.ACCEPTED, Reply.REFUSED) else None


def _ask_unchecked(run: Run, server: VirtualServer, real: RealServer) -> Optional[bool]:
    port = _get_port(server, real)
    if not (port and server["name"].startswith("TCP")):
        return None
    reply = connect(real["address"], port)
    if reply is Reply.ACCEPTED or real["method"] == "NAT":
        return reply is Reply.ACCEPTED
    # It may listen only at the VIP.
    at_vip = _ask_directly(run, server, real)
    return None if at_vip is None else at_vip is Reply.ACCEPTED


def _ask_directly(run: Run, server: VirtualServer, real: RealServer) -> Optional[Reply]:
    if real["method"] != "DR" or not server["port"]:
        return None
    reply = ask_at_vip(run, server["address"], real["address"], server["port"])
    # If the balancers are real servers too, the other one may send the request back to this one.
    if reply is Reply.NONE and any(is_local(run, entry["address"]) for entry in server["real_servers"]):
        return None
    return reply


def _keeps_port(real: RealServer) -> bool:
    """Only NAT can change the port."""
    return real["method"] != "NAT" or not real["port"]


def _get_port(server: VirtualServer, real: RealServer) -> int:
    return server["port"] if _keeps_port(real) else real["port"]


def _parse_endpoint(text: str) -> tuple[str, int]:
    host, _colon, port = text.rpartition(":")
    address = ipaddress.IPv6Address(host.strip("[]")) if ":" in host else ipaddress.IPv4Address(int(host, 16))
    return str(address), int(port, 16)
