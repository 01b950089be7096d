# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Interfaces and switches as machines have them: odd names, short failures, ports that open late, IPv6 switched off."""

from __future__ import annotations

import time

import pytest
from netns import CLIENT_ADDRESS, VIP, VIP6, Cluster, wait_for


def answers(cluster: Cluster, vip: str = VIP) -> None:
    """A client gets an answer."""
    with cluster.probe(vip) as probe:
        wait_for(lambda: probe.answered, f"{vip} answers", logs=cluster.logs)


@pytest.mark.parametrize("name", ["br-lan", "enp0s31f6.1000", "fifteen-letters"])
def test_whatever_an_interface_is_called_its_vip_moves_without_loss(cluster: Cluster, name: str) -> None:
    for node in cluster.nodes:
        node.ip("link", "set", "eth0", "down")
        node.ip("link", "set", "eth0", "name", name)
        node.ip("link", "set", name, "up")
    media = f"ucast {name} 10.77.0.1\nucast {name} 10.77.0.2"
    cluster.configure(f"n1 IPaddr::{VIP}/24/{name}\n", media=media)
    cluster.start()
    with cluster.probe() as probe:
        assert cluster.n1.hbctl("standby").returncode == 0, cluster.logs()
        wait_for(lambda: cluster.holders() == ["n2"], "moved", logs=cluster.logs)
    assert probe.lost() == [], cluster.logs()


@pytest.mark.fault(
    "The holder's interface is down for a moment, shorter or longer than the deadtime",
    "Each VIP, IPv4 and IPv6, has one holder that clients reach",
)
@pytest.mark.parametrize("seconds", [0.3, 3])
def test_an_interface_that_was_down_leaves_one_holder(cluster: Cluster, seconds: float) -> None:
    cluster.configure(f"n1 IPaddr::{VIP}/24/eth0\nn1 IPaddr::{VIP6}/64/eth0\n")
    cluster.start()
    cluster.n1.ip("link", "set", "eth0", "down")
    time.sleep(seconds)
    cluster.n1.ip("link", "set", "eth0", "up")
    cluster.n1.ip("address", "add", "fd77::1/64", "dev", "eth0", "nodad")  # the kernel has removed it
    wait_for(lambda: cluster.n1.sees("n2", "active"), "n1 sees n2", logs=cluster.logs)
    for vip in (VIP, VIP6):
        wait_for(lambda vip=vip: len(cluster.holders(vip)) == 1, f"one has {vip}", logs=cluster.logs)
        answers(cluster, vip)


@pytest.mark.fault(
    "An interface is deleted and created again, on the standby, on the holder or on both",
    "The nodes hear each other again, one has each VIP, and the next failover works",
)
@pytest.mark.parametrize("names", ["n2", "n1", "n1 n2"])
@pytest.mark.parametrize("medium", ["ucast eth0 10.77.0.1\nucast eth0 10.77.0.2", "mcast eth0 239.0.0.7 694 1 0"])
def test_an_interface_that_is_created_again_is_used(cluster: Cluster, names: str, medium: str) -> None:
    cluster.configure(f"n1 IPaddr::{VIP}/24/eth0 IPaddr::{VIP6}/64/eth0\n", media=medium)
    cluster.start()
    for name in names.split():
        cluster.node(name).ip("link", "delete", "eth0")
    time.sleep(2)
    for name in names.split():
        cluster.plug(cluster.node(name), int(name[1:]))
    wait_for(lambda: cluster.n1.sees("n2", "active") and cluster.n2.sees("n1", "active"), "met", logs=cluster.logs)
    wait_for(lambda: len(cluster.holders()) == len(cluster.holders(VIP6)) == 1, "one holder", logs=cluster.logs)
    answers(cluster)
    answers(cluster, VIP6)
    [holder] = cluster.holders()
    cluster.node(holder).kill()
    cluster.node(holder).ip("link", "delete", "eth0")
    wait_for(lambda: cluster.holders() == [cluster.other(holder).node_name], "taken over", logs=cluster.logs)
    answers(cluster)
    answers(cluster, VIP6)


@pytest.mark.fault(
    "The switch forwards nothing until long after the start, and both nodes take the VIP",
    "One keeps it, and clients find it there",
)
def test_a_switch_port_that_opens_late_ends_with_one_holder(cluster: Cluster) -> None:
    for node in cluster.nodes:
        cluster.cable(node, "nomaster")
    cluster.configure()
    cluster.boot()
    wait_for(lambda: cluster.holders() == ["n1", "n2"], "each thinks it is alone", logs=cluster.logs)
    for node in cluster.nodes:
        cluster.cable(node, "master", "br0")
    wait_for(lambda: len(cluster.holders()) == 1, "one lets go", logs=cluster.logs)
    answers(cluster)
    assert cluster.neighbour() == cluster.mac(cluster.node(cluster.holders()[0]))


def test_a_switch_port_that_flaps_for_long_moves_nothing(cluster: Cluster) -> None:
    """Each failure is much shorter than the deadtime, and heartbeats go on as soon as it is over."""
    cluster.configure(deadtime="3", initdead="6")
    cluster.start()
    for _time in range(12):
        for state in ("down", "up"):
            cluster.cable(cluster.n1, state)
            time.sleep(0.3)
    wait_for(lambda: cluster.n2.sees("n1", "active"), "n2 sees n1", logs=cluster.logs)
    answers(cluster)
    assert cluster.holders() == ["n1"]
    assert [node.events("peer-dead") for node in cluster.nodes] == [[], []], cluster.logs()


def test_while_a_cable_is_out_the_kernel_does_not_look_for_peers_and_ping_nodes(cluster: Cluster) -> None:
    """In vain, and it would look again only after a second, however soon the cable is back."""
    cluster.configure(extra=f"ping {CLIENT_ADDRESS}\nrespawn root /usr/lib/heartbeat/ipfail")
    cluster.start()
    wait_for(lambda: CLIENT_ADDRESS in cluster.n1.ip("neighbour"), "the ping node is asked", logs=cluster.logs)
    cluster.cable(cluster.n1, "down")
    wait_for(lambda: cluster.n1.events("carrier-down"), "carrier lost", logs=cluster.logs)
    cluster.n1.ip("neighbour", "flush", "dev", "eth0")  # a busy daemon may have sent something before it knew
    time.sleep(0.3)  # some keepalives
    assert cluster.n1.ip("neighbour", "show", "dev", "eth0") == "", cluster.logs()


@pytest.mark.fault(
    "The interface of the preferred node is down when the node starts", "The other node serves; failback works as usual"
)
def test_an_interface_that_is_down_at_the_start_is_used_when_it_is_up(cluster: Cluster) -> None:
    cluster.configure(failback="on")
    cluster.n1.ip("link", "set", "eth0", "down")
    cluster.boot()
    wait_for(lambda: cluster.holders() == ["n2"], "n2 serves", logs=cluster.logs)
    cluster.n1.ip("link", "set", "eth0", "up")
    with cluster.probe() as probe:
        wait_for(lambda: cluster.holders() == ["n1"], "back on n1", logs=cluster.logs)
    assert probe.lost() == [], cluster.logs()


@pytest.mark.fault(
    "IPv6 is switched off on one node, and the VIP is an IPv6 address",
    "The other node takes it; the log has the reason",
)
def test_a_node_without_ipv6_leaves_an_ipv6_vip_to_the_other(cluster: Cluster) -> None:
    cluster.n1.run("sysctl", "-qw", "net.ipv6.conf.eth0.disable_ipv6=1", check=True)
    cluster.configure(f"n1 IPaddr::{VIP6}/64/eth0\n")
    cluster.boot()
    wait_for(lambda: cluster.holders(VIP6) == ["n2"], "n2 serves", logs=cluster.logs)
    answers(cluster, VIP6)
    wait_for(lambda: cluster.n1.events("group-start-failed"), "reported", logs=cluster.logs)
    assert "Permission denied" in cluster.n1.events("group-start-failed")[0]


@pytest.mark.fault(
    "The hardware address of the holder's interface changes (a bond, a migrated virtual machine)",
    "The VIP is announced at once, and clients follow",
)
def test_clients_follow_another_hardware_address(cluster: Cluster) -> None:
    cluster.configure()
    cluster.start()
    answers(cluster)
    cluster.n1.ip("link", "set", "eth0", "address", "02:00:00:00:77:01")
    wait_for(lambda: cluster.neighbour() == "02:00:00:00:77:01", "the client knows", logs=cluster.logs)
    answers(cluster)
    assert cluster.holders() == ["n1"]
