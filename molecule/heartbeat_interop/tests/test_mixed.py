# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's C daemon on one node and ours on the other. Each test runs with either of them as the preferred node."""

from __future__ import annotations

import re
import socket

import pytest
from interop_pair import KEY, NODES, OURS, PEER, C, Pair
from probing import socket_in

pytestmark = [
    pytest.mark.full_list,
    pytest.mark.parametrize("daemons", [(C, OURS), (OURS, C)], ids=["c-ours", "ours-c"]),
]
Daemons = tuple[str, str]


@pytest.fixture(scope="module", autouse=True)
def _install_daemon(pair: Pair) -> None:
    if not all(pair.sh(node, "command -v hbctl; true") for node in NODES):
        pair.start_fresh(C, C)
        pair.run_playbook("heartbeat_migrate")


def wait_for_node_state(pair: Pair, node: str, other: str, state: str) -> None:
    line = f"cl_status nodestatus {other}; true"
    pair.wait_until_ok(lambda: [] if pair.sh(node, line) == state else [f"{node} does not see {other} as {state}"])


def capture_sequence(pair: Pair, node: str) -> int:
    """Return the sequence number of the next message of this node that arrives at its peer."""
    namespace = f"/proc/{pair.lab.state.nodes[PEER[node]].pid}/ns/net"
    with socket_in(namespace, socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_UDP) as wire:
        wire.settimeout(30)
        packets = (wire.recv(65535) for _packet in range(1000))
        numbers = (re.search(rb"\bseq=(\w+)", data) for data in packets if f"src={node}".encode() in data)
        return next(int(match[1], 16) for match in numbers if match)


@pytest.mark.parametrize("first", NODES)
def test_start_one_after_the_other(pair: Pair, daemons: Daemons, first: str) -> None:
    pair.reset(*daemons)
    pair.start(first)
    pair.wait_for_holders(first)
    pair.start(PEER[first])
    pair.wait_for_holders("node1")


@pytest.mark.parametrize("failback", ["on", "off"])
def test_stop_crash_and_return(pair: Pair, daemons: Daemons, failback: str) -> None:
    pair.start_fresh(*daemons, failback=failback)
    for leave in (pair.stop, pair.lab.power_off):
        for node in NODES:
            leave(node)
            wait_for_node_state(pair, PEER[node], node, "dead")
            pair.wait_for_holders(PEER[node])
            pair.lab.power_on(node)
            pair.start(node)
            pair.wait_for_holders("node1" if failback == "on" else PEER[node])
    assert tuple(map(pair.detect_daemon, NODES)) == daemons


@pytest.mark.parametrize("failback", ["on", "off"])
def test_commands_from_either_side(pair: Pair, daemons: Daemons, failback: str) -> None:
    pair.start_fresh(*daemons, failback=failback)
    for there, back in (("all", "all"), ("local", "foreign")):
        pair.move_vip("node1", f"hb_standby {there}", "node2")
        pair.move_vip("node2", f"hb_standby {back}", "node1")
        pair.move_vip("node2", f"hb_takeover {back}", "node2")
        pair.move_vip("node1", f"hb_takeover {there}", "node1")


def test_partition_and_heal(pair: Pair, daemons: Daemons) -> None:
    pair.start_fresh(*daemons)
    linux_ha = NODES[daemons.index(C)]
    # now and then the C daemon does not survive its own restart
    generation = "systemctl start heartbeat; cat /var/lib/heartbeat/hb_generation"
    before = pair.sh(linux_ha, generation)
    pair.lab.partition(["node1"], ["node2"])
    # Without a ping node or a fence device, each node must declare the other dead.
    pair.wait_until_ok(lambda: [] if pair.client.find_holders(pair.vips[0]) == set(NODES) else ["no takeover"])
    wait_for_node_state(pair, "node1", "node2", "dead")
    pair.lab.heal()
    pair.wait_until_ok(
        lambda: [] if pair.sh(linux_ha, generation) != before else ["the C daemon does not restart itself"]
    )
    pair.wait_for_holders("node1")


def test_wrong_key_and_correction(pair: Pair, daemons: Daemons) -> None:
    ours = NODES[daemons.index(OURS)]
    pair.reset(*daemons)
    pair.start(PEER[ours])
    pair.wait_for_holders(PEER[ours])
    pair.write_key(ours, KEY[::-1])
    pair.start(ours)
    pair.wait_until_ok(
        lambda: [] if pair.read_status(ours).get("uptime_ms", 0) > 15000 else ["initdead has not passed"]
    )
    assert pair.client.find_holders(pair.vips[0]) == {PEER[ours]}
    pair.write_key(ours, KEY)
    pair.sh(ours, "hbctl reload")
    pair.wait_for_holders("node1")


def test_over_a_thousand_messages(pair: Pair, daemons: Daemons) -> None:
    """The C daemon keeps 500 messages, and stops its clients when they are not acknowledged."""
    pair.start_fresh(*daemons, interval="30ms")
    first = {node: capture_sequence(pair, node) for node in NODES}
    pair.lab.loss("node1", "cluster", 2)
    for node in NODES:
        end = first[node] + 1001
        pair.wait_until_ok(
            lambda node=node, end=end: [] if capture_sequence(pair, node) > end else [f"{node} is slow"], 180
        )
    pair.lab.heal()
    pair.wait_for_holders("node1")
    pair.move_vip("node1", "hb_standby", "node2")
    pair.move_vip("node2", "hb_standby", "node1")
    log = pair.sh(NODES[daemons.index(C)], "cat /var/log/ha-log")
    assert "lost packet" in log
    for error in ("hist queue is filling up", "Irretrievably lost", "replay", "Cannot rexmit", "is dead"):
        assert error not in log


def test_ipfail(pair: Pair, daemons: Daemons) -> None:
    router = pair.network["router"]
    extra = f"ping {router}\ndeadping 3\nrespawn hacluster /usr/libexec/heartbeat/ipfail\n"
    pair.start_fresh(*daemons, failback="off", extra=extra)
    for node in NODES:
        pair.lab.partition([node], ["router"])
        pair.wait_for_holders(PEER[node])
        pair.lab.heal()
        wait_for_node_state(pair, node, router, "ping")
        pair.wait_for_holders(PEER[node])
