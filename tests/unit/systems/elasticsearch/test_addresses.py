# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules and the drills ask a node where it listens, whatever its file says."""

from __future__ import annotations

import pytest
from elasticsearch_world import make_state
from module_utils.host.listeners import Listener
from module_utils.systems.elasticsearch.read.local import choose_host
from module_utils.systems.elasticsearch.verbs import drill

#: reserved for documentation, so no address of this machine
SITE = "203.0.113.7"
ROUTER = "203.0.113.1"


@pytest.mark.parametrize(
    ("configured", "listening", "host"),
    [
        (["_site_"], [SITE], SITE),
        (["_eth0_"], ["fe80::1", "2001:db8::7", SITE], SITE),
        (["_eth0:ipv6_"], ["fe80::1", "2001:db8::7"], "2001:db8::7"),
        (["${HOST_IP}"], [SITE], SITE),
        (["_site_", "_local_"], [SITE, "127.0.0.1"], "localhost"),
        (["0.0.0.0"], ["*"], "localhost"),
        ([], ["127.0.0.1"], "localhost"),
        (["127.0.0.2"], ["127.0.0.1", "127.0.0.2"], "127.0.0.2"),
        (["127.0.0.2"], [SITE], SITE),
        # The password must not go to another machine.
        ([ROUTER], ["*"], "localhost"),
    ],
)
def test_the_client_connects_to_a_socket_of_the_node(configured: list[str], listening: list[str], host: str) -> None:
    sockets = [Listener(protocol="tcp", address=item, port=9200, owners=[], pids=[], uid=1) for item in listening]
    assert choose_host(configured, sockets) == host


@pytest.mark.parametrize("configured", ["_eth1_", "${HOST_IP}"])
def test_a_drill_asks_at_an_address_that_has_a_socket(configured: str) -> None:
    state = make_state(settings={"network.host": configured}, endpoints=[{"address": "198.51.100.1", "port": 9200}])
    for entries in state["interfaces"].values():
        entries[0]["scope"] = "global"
        del entries[1:]
    assert drill._find_address(state) == "198.51.100.1"  # type: ignore[arg-type]
