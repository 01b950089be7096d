# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who listens, as the kernel tells it, and what of that is in the way."""

from __future__ import annotations

import os
import socket
from pathlib import Path

import pytest
from module_utils.systems.tomcat.catalina.parser import parse_server
from module_utils.systems.tomcat.ports import Listener, Socket, find_conflicts, parse_sockets
from tomcat_cluster import get_instance, render_cluster

HEAD = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n"
TAIL = " 00000000:00000000 00:00000000 00000000     0        0 {} 1 0000000000000000 100 0 0 10 0\n"
FOUR = (
    HEAD
    + "   0: 0100007F:1F90 00000000:0000 0A"
    + TAIL.format(41)
    + "   1: 0100007F:1F90 0100007F:9999 01"
    + TAIL.format(42)
)
SIX = (
    HEAD
    + "   0: 00000000000000000000000000000000:1F49 00000000000000000000000000000000:0000 0A"
    + TAIL.format(51)
    + "   1: 0000000000000000FFFF00000C0200C0:0FA0 00000000000000000000000000000000:0000 0A"
    + TAIL.format(52)
)


def test_only_those_who_listen_are_found_with_their_addresses() -> None:
    assert parse_sockets(FOUR, SIX) == [
        Socket("127.0.0.1", 8080, "41"),
        Socket("", 8009, "51"),
        Socket("192.0.2.12", 4000, "52"),
    ]


@pytest.mark.parametrize(
    ("address", "port", "own", "count"),
    [
        ("127.0.0.1", 8080, [], 1),
        ("127.0.0.1", 8080, ["41"], 0),
        ("192.0.2.12", 8080, [], 0),
        # who listens on all addresses is in everybody's way, and everybody in that of who wants all
        ("192.0.2.12", 8009, [], 1),
        ("", 4000, [], 1),
        ("0.0.0.0", 4000, [], 1),
        ("::", 4000, [], 1),
        ("192.0.2.12", 4001, [], 0),
    ],
)
def test_what_is_in_the_way(address: str, port: int, own: list[str], count: int) -> None:
    wanted = [Listener("ajp", address, port)]
    found = find_conflicts(wanted, parse_sockets(FOUR, SIX), own)
    assert found == [f"the ajp port {port} is used by another program. Stop it, or choose another port"] * count


@pytest.mark.skipif(not os.path.exists("/proc/net/tcp"), reason="needs Linux")
def test_the_kernel_is_read_as_it_speaks() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        inode = os.readlink(f"/proc/self/fd/{server.fileno()}")[len("socket:[") : -1]
        found = parse_sockets(*(Path(f"/proc/net/{name}").read_text() for name in ("tcp", "tcp6")))
        assert Socket("127.0.0.1", port, inode) in found


def test_an_instance_listens_where_its_connectors_are() -> None:
    def list_listeners(**variables: object) -> list[Listener]:
        host = {"address": "192.0.2.1", "cluster_address": "198.51.100.1", "ports": {"shutdown": 8005}}
        text = get_instance(render_cluster({"app1": host}, **variables))["server_xml"]["text"]
        return [listener for listener, _line in parse_server(text).listeners]

    assert list_listeners() == [
        Listener("http", "127.0.0.1", 8080),
        Listener("ajp", "192.0.2.1", 8009),
        Listener("cluster", "198.51.100.1", 4000),
        Listener("shutdown", "127.0.0.1", 8005),
    ]
    assert [listener.kind for listener in list_listeners(cluster_enabled=False)] == ["http", "ajp", "shutdown"]
