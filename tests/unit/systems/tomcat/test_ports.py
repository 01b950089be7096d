# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Conflicts between the ports of a Tomcat and the sockets of other programs."""

from __future__ import annotations

import pytest
from module_utils.host.listeners import parse_listeners
from module_utils.systems.tomcat.change.sockets import find_conflicts
from module_utils.systems.tomcat.config.catalina.parser import parse_server
from module_utils.systems.tomcat.config.ports import Listener
from tomcat_cluster import get_instance, render_cluster

SOCKETS = """\
tcp LISTEN 0 100 127.0.0.1:8080 0.0.0.0:* users:(("java",pid=41,fd=3))
tcp LISTEN 0 100 *:8009 *:* users:(("java",pid=51,fd=3))
tcp LISTEN 0 100 [::ffff:192.0.2.12]:4000 *:* users:(("java",pid=52,fd=3))
"""


@pytest.mark.parametrize(
    ("address", "port", "own_pids", "count"),
    [
        ("127.0.0.1", 8080, [], 1),
        ("127.0.0.1", 8080, [41], 0),
        ("192.0.2.12", 8080, [], 0),
        # who listens on all addresses is in everybody's way, and everybody in that of who wants all
        ("192.0.2.12", 8009, [], 1),
        ("", 4000, [], 1),
        ("0.0.0.0", 4000, [], 1),
        ("::", 4000, [], 1),
        ("192.0.2.12", 4001, [], 0),
    ],
)
def test_a_port_of_another_program_is_a_conflict(address: str, port: int, own_pids: list[int], count: int) -> None:
    listeners = [Listener("ajp", address, port)]
    errors = find_conflicts(listeners, parse_listeners(SOCKETS, {}), own_pids)
    assert errors == [f"the ajp port {port} is used by another program. Stop it, or choose another port"] * count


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
