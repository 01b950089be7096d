# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Heartbeats and pings over IPv6 alone: the nodes find each other, fail over, and ask ping nodes."""

from __future__ import annotations

import time

import pytest
from netns import VIP, Cluster, Node, wait_for


def link_local(node: Node) -> str:
    """The address that the kernel has given to eth0 itself."""

    def read_address() -> str:
        words = node.ip("-o", "-6", "address", "show", "dev", "eth0", "scope", "link").split()
        return "" if "tentative" in words or "inet6" not in words else words[words.index("inet6") + 1].partition("/")[0]

    wait_for(read_address, "a link-local address")
    return read_address()


@pytest.mark.parametrize("medium", ["ucast6", "link-local", "mcast6"])
def test_a_pair_that_hears_itself_over_ipv6_only(cluster: Cluster, medium: str) -> None:
    addresses = [
        link_local(node) if medium == "link-local" else f"fd77::{n}" for n, node in enumerate(cluster.nodes, 1)
    ]
    lines = [f"ucast6 eth0 {address}" for address in addresses]
    cluster.configure(media="mcast6 eth0 ff12::694 6694 1 0" if medium == "mcast6" else "\n".join(lines))
    cluster.start()
    for node in cluster.nodes:
        udp = node.run("cat", "/proc/net/udp").stdout.splitlines()
        assert len(udp) == 1, "no IPv4 socket"  # the head line
    with cluster.probe() as probe:
        assert cluster.n1.stop() == 0
        wait_for(lambda: cluster.holders() == ["n2"], "n2 holds", logs=cluster.logs)
        time.sleep(0.2)
    assert probe.lost() == [], cluster.logs()  # a handshake, not a time-out
    cluster.n1.start()
    wait_for(cluster.n1.active, "n1 is back", logs=cluster.logs)
    cluster.n2.kill()
    wait_for(lambda: cluster.n1.has(VIP), "n1 takes from the dead", logs=cluster.logs)


def test_ping_nodes_over_ipv6_arbitrate(cluster: Cluster) -> None:
    """One by its global address, one by its link-local one."""
    words = cluster.client.ip("-o", "-6", "address", "show", "dev", "eth0", "scope", "link").split()
    near = words[words.index("inet6") + 1].partition("/")[0]
    cluster.configure(extra=f"ping6 fd77::9 {near}%eth0\ndeadping 500ms\nrespawn root /usr/lib/heartbeat/ipfail")
    cluster.start()

    def states(node: Node) -> list[str]:
        return [ping["state"] for ping in node.status()["pings"]]

    for node in cluster.nodes:
        wait_for(lambda node=node: states(node) == ["ping", "ping"], "both answer", logs=cluster.logs)
    cluster.n1.nft("chain out { type filter hook output priority 0; icmpv6 type echo-request drop; }")
    wait_for(lambda: cluster.holders() == ["n2"], "n2 takes", logs=cluster.logs)
    assert states(cluster.n1) == ["dead", "dead"]
