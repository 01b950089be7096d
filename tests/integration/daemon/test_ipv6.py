# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""IPv6 VIPs, also link-local ones, and heartbeat links over IPv6."""

from __future__ import annotations

import time

import pytest
from netns import VIP, VIP6, Cluster, Node, wait_for

ROUTER = "fe80::1"


def list_links(node: Node) -> list[str]:
    """Return the interfaces that have the router's address."""
    return [line.split()[1] for line in node.ip("-o", "address", "show", "to", ROUTER).splitlines()]


def wait_for_links(cluster: Cluster, on_n1: list[str], on_n2: list[str]) -> None:
    wait_for(lambda: list(map(list_links, cluster.nodes)) == [on_n1, on_n2], f"{on_n1}, {on_n2}", logs=cluster.logs)
    wait_for(lambda: all(node.hbctl("status").returncode == 0 for node in cluster.nodes), "health", logs=cluster.logs)


@pytest.mark.parametrize("forwarding", ["0", "1"])
def test_an_announcement_shows_whether_the_holder_is_a_router(cluster: Cluster, forwarding: str) -> None:
    """Clients delete their default route when its router says that it is none. The setting may change at any time."""
    cluster.configure(f"n1 IPaddr::{ROUTER}/64/eth0\n")
    cluster.boot()
    wait_for_links(cluster, ["eth0"], [])
    cluster.n2.run("sysctl", "-w", f"net.ipv6.conf.all.forwarding={forwarding}", check=True)
    cluster.client.ip("neighbour", "replace", ROUTER, "dev", "eth0", "lladdr", cluster.mac(cluster.n1), "nud", "stale")
    cluster.n1.hbctl("standby")
    wait_for(lambda: cluster.mac(cluster.n2) in cluster.client.ip("neighbour", "show", ROUTER), "the announcement")
    assert ("router" in cluster.client.ip("neighbour", "show", ROUTER)) == (forwarding == "1")


def test_the_connections_of_the_holder_do_not_come_from_the_vip(cluster: Cluster) -> None:
    cluster.configure(f"n1 IPaddr::{VIP6}/64/eth0\n")
    cluster.boot()
    wait_for(lambda: cluster.holders(VIP6) == ["n1"], "n1 holds", logs=cluster.logs)
    wait_for(lambda: cluster.client.run("ping", "-c1", "-W1", VIP6).returncode == 0, "the VIP answers")
    assert " src fd77::1 " in cluster.n1.ip("route", "get", "fd77::9")
    assert cluster.n1.stop() == 0
    assert not cluster.n1.has(VIP6)


def test_one_group_has_a_link_local_address_on_two_links(cluster: Cluster) -> None:
    cluster.second_network()
    cluster.configure(f"n1 IPaddr::{ROUTER}/64/eth0 IPaddr::{ROUTER}/64/eth1\n")
    cluster.boot()
    wait_for_links(cluster, ["eth0", "eth1"], [])
    assert cluster.n1.hbctl("standby").returncode == 0
    wait_for_links(cluster, [], ["eth0", "eth1"])


def test_two_groups_have_a_link_local_address_on_two_links(cluster: Cluster) -> None:
    cluster.second_network()
    cluster.configure(f"n1 IPaddr::{ROUTER}/64/eth0\nn2 IPaddr::{ROUTER}/64/eth1\n", failback="on")
    cluster.boot()
    wait_for_links(cluster, ["eth0"], ["eth1"])
    cluster.n1.ip("address", "add", f"{ROUTER}/64", "dev", "eth1", "nodad")
    wait_for(lambda: cluster.n2.hbctl("status").returncode == 4, "a conflict on eth1", logs=cluster.logs)
    assert {entry["address"] for entry in cluster.n2.status()["duplicates"]} == {f"{ROUTER}%eth1"}
    cluster.n1.ip("address", "del", f"{ROUTER}/64", "dev", "eth1")
    assert cluster.n2.stop() == 0
    wait_for(lambda: list_links(cluster.n1) == ["eth0", "eth1"], "n1 has both", logs=cluster.logs)
    cluster.n2.start()
    wait_for_links(cluster, ["eth0"], ["eth1"])


def test_the_same_link_local_address_on_another_link_is_not_a_duplicate(cluster: Cluster) -> None:
    cluster.second_network()
    cluster.n2.ip("address", "add", f"{ROUTER}/64", "dev", "eth1", "nodad")
    cluster.configure(f"n1 IPaddr::{ROUTER}/64/eth0\n")
    cluster.boot()
    wait_for_links(cluster, ["eth0"], ["eth1"])
    assert cluster.n1.hbctl("standby").returncode == 0
    wait_for_links(cluster, [], ["eth0", "eth1"])


@pytest.mark.fault("A reload changes the prefix length of an IPv6 VIP", "The holder has it with the new length")
def test_a_reload_changes_the_prefix_length(cluster: Cluster) -> None:
    cluster.configure(f"n1 IPaddr::{VIP}/24/eth0 IPaddr::{VIP6}/64/eth0\n")
    cluster.start()
    (cluster.n1.config / "haresources").write_text(f"n1 IPaddr::{VIP}/24/eth0 IPaddr::{VIP6}/63/eth0\n")
    assert cluster.n1.hbctl("reload").returncode == 0
    wait_for(lambda: f"{VIP6}/63" in cluster.n1.ip("address", "show"), "the new length", seconds=5, logs=cluster.logs)
    assert not cluster.n1.events("group-address-lost"), cluster.logs()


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
