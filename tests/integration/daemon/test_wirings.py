# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of the network that concern one node or one link: clients stay served, or the status says why not."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

import pytest
from netns import CLIENT_ADDRESS, VIP, Cluster, wait_for

if TYPE_CHECKING:
    from pathlib import Path

BOTH_LINKS = "ucast eth0 10.77.0.1\nucast eth0 10.77.0.2\nucast eth1 10.78.0.1\nucast eth1 10.78.0.2"
ONLY_SSH = (
    "chain i { type filter hook input priority 0; policy drop;"
    " ct state established,related accept; iif lo accept; tcp dport 22 accept; }"
)


@pytest.mark.fault(
    "A firewall on a standby drops all input", "The VIP stays with its holder. `hbctl status` names the firewall"
)
@pytest.mark.parametrize("size", [2, 3])
def test_a_firewall_on_a_standby_costs_clients_nothing(tmp_path: Path, size: int) -> None:
    cluster = Cluster(tmp_path, size=size)
    try:
        media = "\n".join(f"ucast eth0 10.77.0.{number + 1}" for number in range(size))
        cluster.configure(media=media, extra="node n3" if size == 3 else "")
        cluster.boot()
        wait_for(lambda: all(node.hbctl("status").returncode == 0 for node in cluster.nodes), "all is well")
        holders = cluster.holders()
        standby = next(node for node in reversed(cluster.nodes) if not node.has(VIP))
        standby.nft(ONLY_SSH)
        wait_for(lambda: standby.events("heartbeats-dropped"), "the standby leaves the VIP alone", logs=cluster.logs)
        assert "its firewall drops them" in standby.hbctl("status").stdout
        assert [node.hbctl("status").returncode for node in cluster.nodes] == [1] * size
        assert cluster.holders() == holders
    finally:
        cluster.close()


@pytest.mark.fault(
    "A firewall on the holder drops all input, and there is a ping node",
    "The holder releases the VIP, and its peer takes it. If only heartbeats are dropped, the VIP stays",
)
def test_a_holder_that_receives_nothing_gives_way(cluster: Cluster) -> None:
    cluster.configure(extra=f"ping {CLIENT_ADDRESS}")
    cluster.start()
    cluster.n1.nft("chain i { type filter hook input priority 0; meta l4proto udp drop; }")
    wait_for(lambda: "its firewall drops them" in cluster.n1.hbctl("status").stdout, "n1 notices", logs=cluster.logs)
    assert not cluster.n1.events("input-dropped")
    cluster.n1.nft("chain i { type filter hook input priority 0; policy drop; }")
    wait_for(lambda: cluster.n2.has(VIP) and not cluster.n1.has(VIP), "n2 takes over", logs=cluster.logs)
    cluster.n1.wait_for_events("input-dropped")


@pytest.mark.fault(
    "The switch forwards nothing on the network of the VIP, a second link works, and there is no ping node",
    "Two nodes cannot tell which is cut off. `hbctl status` exits 1 on both, and advises ping nodes",
)
def test_a_dead_link_on_the_network_of_the_vip_is_not_healthy(cluster: Cluster) -> None:
    cluster.second_network()
    cluster.configure(media=BOTH_LINKS)
    cluster.start()
    cluster.cable(cluster.n1, "nomaster")
    wait_for(lambda: all("ping nodes" in node.hbctl("status").stdout for node in cluster.nodes), "both report it")
    assert [node.hbctl("status").returncode for node in cluster.nodes] == [1, 1]


@pytest.mark.fault(
    "The holder loses its power, and the group has an address on the direct cable between the nodes",
    "The peer takes the group, although that cable has no carrier",
)
def test_an_address_on_the_direct_cable_does_not_prevent_the_takeover(cluster: Cluster) -> None:
    cluster.n1.ip("link", "add", "eth1", "type", "veth", "peer", "name", "eth1", "netns", cluster.n2.name)
    for number, node in enumerate(cluster.nodes, start=1):
        node.ip("address", "add", f"10.78.0.{number}/24", "dev", "eth1")
        node.ip("link", "set", "eth1", "up")
    cluster.configure(
        f"n1 IPaddr::{VIP}/24/eth0 IPaddr::10.78.0.100/24/eth1\n", media=BOTH_LINKS, deadtime="2", initdead="4"
    )
    cluster.start()
    cluster.n1.kill()
    for device in ("eth0", "eth1"):
        cluster.n1.ip("link", "set", device, "down")
    wait_for(lambda: cluster.n2.has(VIP), "n2 takes the VIP", logs=cluster.logs)


@pytest.mark.slow
@pytest.mark.fault(
    "The only link is a direct cable, and the interface of the VIP has no other address",
    "A power loss moves the VIP. If only the cable is out, the VIP stays",
)
def test_the_loss_of_the_peer_is_no_fault_of_the_direct_cable(cluster: Cluster) -> None:
    cluster.n1.ip("link", "add", "eth1", "type", "veth", "peer", "name", "eth1", "netns", cluster.n2.name)
    for number, node in enumerate(cluster.nodes, start=1):
        node.ip("address", "flush", "dev", "eth0")
        node.ip("address", "add", f"10.78.0.{number}/24", "dev", "eth1")
        node.ip("link", "set", "eth1", "up")
    cluster.configure(f"n1 IPaddr::{VIP}/24/eth0\n", media="bcast eth1", deadtime="2", initdead="10")
    cluster.start()
    cluster.n1.ip("link", "set", "eth1", "down")
    cluster.n2.wait_for_events("machine-unlinked")
    assert cluster.holders() == ["n1"]
    cluster.n1.kill()
    cluster.n1.ip("link", "set", "eth0", "down")
    wait_for(lambda: cluster.n2.has(VIP), "n2 takes the VIP", 6, cluster.logs)


@pytest.mark.slow
@pytest.mark.fault(
    "The ping node is away for all nodes, and answers the standby first when it returns", "Nothing moves"
)
def test_the_return_of_the_router_moves_nothing(cluster: Cluster) -> None:
    cluster.configure(
        extra=f"ping {CLIENT_ADDRESS}\nrespawn root /usr/lib/heartbeat/ipfail",
        keepalive="200ms",
        deadtime="2",
        initdead="10",
    )
    cluster.start()
    cluster.client.nft("chain i { type filter hook input priority 0; policy drop; }")
    for node in cluster.nodes:
        node.wait_for_events("ping-dead")
    time.sleep(1)
    cluster.client.nft("chain i { type filter hook input priority 0; ip saddr 10.77.0.1 drop; }")
    time.sleep(1)
    cluster.client.nft("")
    wait_for(lambda: len(cluster.n1.events("ping-up")) == 2, "the ping node is back", logs=cluster.logs)
    assert not cluster.n1.events("ping-better")
