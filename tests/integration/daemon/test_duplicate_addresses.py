# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An address of a group where it should not be: reported with what to do, and resolved where the daemon may."""

from __future__ import annotations

import os
import subprocess
import sys
import time

import pytest
from netns import PLUGINS, VIP, VIP6, Cluster, Namespace, Node, wait_for

CONFLICT = 4
DEGRADED = 1
BOTH = pytest.mark.parametrize(("vip", "prefix"), [(VIP, 24), (VIP6, 64)], ids=["IPv4", "IPv6"])
LEFTOVER = """
from module_utils.daemon.host.net import netlink, rtnl
kernel = netlink.Netlink()
index = kernel.list_devices()["eth0"].index
assert kernel.execute([rtnl.build_add_request(index, "{}", {})]) == [0]
"""


def codes(node: Node) -> set[str]:
    return {item["code"] for item in node.status().get("duplicates", ())}


def put(namespace: Namespace, address: str) -> None:
    namespace.ip("address", "add", address, "dev", "eth0", *(["nodad"] if ":" in address else []))


@pytest.mark.fault(
    "An operator adds the VIP on the node that does not hold it",
    "`hbctl status` exits 4 on both nodes and says how to remove it",
)
@BOTH
def test_a_vip_added_by_hand_on_the_other_node_is_reported_on_both_and_stays(
    cluster: Cluster, vip: str, prefix: int
) -> None:
    cluster.configure(f"n1 IPaddr::{vip}/{prefix}/eth0\n")
    cluster.boot()
    wait_for(lambda: len(cluster.holders(vip)) == 1, "one holder", logs=cluster.logs)
    holder = cluster.node(cluster.holders(vip)[0])
    other = cluster.other(holder.node_name)
    put(other, f"{vip}/{prefix}")
    wait_for(lambda: codes(other) == {"address-by-hand"}, "reported there", logs=cluster.logs)
    wait_for(lambda: codes(holder) == {"address-at-peer"}, "reported by the holder", logs=cluster.logs)
    shown = other.hbctl("status")
    assert shown.returncode == CONFLICT
    assert f"ip address del {vip}/{prefix} dev eth0" in shown.stdout
    assert holder.hbctl("status").returncode == CONFLICT
    assert len(cluster.holders(vip)) == 2
    other.ip("address", "del", f"{vip}/{prefix}", "dev", "eth0")
    wait_for(lambda: not codes(other) and not codes(holder), "over", logs=cluster.logs)
    assert other.hbctl("status").returncode == 0


@pytest.mark.fault("An earlier daemon has left the VIP on the standby", "It is removed there")
def test_a_leftover_of_ours_on_the_other_node_is_removed(cluster: Cluster) -> None:
    cluster.configure()
    cluster.start()
    environment = {**os.environ, "PYTHONPATH": str(PLUGINS)}
    cluster.n2.run(sys.executable, "-c", LEFTOVER.format(VIP, 24), env=environment, check=True)
    wait_for(lambda: cluster.n2.events("address-leftover"), "reported", logs=cluster.logs)
    wait_for(lambda: cluster.holders() == ["n1"], "removed", logs=cluster.logs)


@pytest.mark.fault(
    "A machine outside of the cluster has the VIP",
    "No node takes it. It is reported with the hardware address, and taken when it is free",
)
@BOTH
def test_the_address_of_a_foreign_host_is_left_alone_until_it_is_free(cluster: Cluster, vip: str, prefix: int) -> None:
    cluster.configure(f"n1 IPaddr::{vip}/{prefix}/eth0\n")
    put(cluster.client, f"{vip}/{prefix}")
    cluster.boot()
    for node in cluster.nodes:
        wait_for(lambda node=node: codes(node) == {"address-stranger"}, "reported", logs=cluster.logs)
    time.sleep(1.5)
    assert cluster.holders(vip) == [], cluster.logs()
    shown = cluster.n1.hbctl("status")
    assert shown.returncode == CONFLICT
    assert cluster.mac(cluster.client) in shown.stdout
    cluster.client.ip("address", "del", f"{vip}/{prefix}", "dev", "eth0")
    wait_for(lambda: len(cluster.holders(vip)) == 1, "taken", seconds=15, logs=cluster.logs)


def test_a_foreign_host_is_ignored_if_configured_so_and_never_holds_up_a_takeover(cluster: Cluster) -> None:
    cluster.configure(extra="address_in_use take")
    put(cluster.client, f"{VIP}/24")
    cluster.start()
    wait_for(lambda: codes(cluster.n2) == {"address-stranger"}, "reported", logs=cluster.logs)
    for node in cluster.nodes:  # the former holder is replaced, also where foreign hosts are refused
        path = node.config / "ha.cf"
        path.write_text(path.read_text().replace("address_in_use take", ""))
        assert node.hbctl("reload").returncode == 0
    cluster.n1.ip("link", "set", "eth0", "down")
    wait_for(lambda: "n2" in cluster.holders(), "taken over", logs=cluster.logs)


@pytest.mark.fault(
    "A node's own address is configured as a VIP",
    "It is left alone and reported; the other VIPs of the group are served",
)
def test_the_own_address_of_a_node_is_reported_and_not_taken(cluster: Cluster) -> None:
    cluster.configure(f"n1 IPaddr::10.77.0.1/24/eth0 IPaddr::{VIP}/24/eth0\n", media="bcast eth0")
    cluster.boot()
    for node in cluster.nodes:
        wait_for(lambda node=node: codes(node) == {"address-own"}, "reported", logs=cluster.logs)
        assert node.hbctl("status").returncode == DEGRADED
    wait_for(lambda: cluster.n1.has(VIP) or cluster.n2.has(VIP), "the rest is served", logs=cluster.logs)
    cluster.n1.hbctl("standby")
    wait_for(lambda: cluster.holders() == ["n2"], "the rest moves", logs=cluster.logs)
    assert cluster.holders("10.77.0.1") == ["n1"]
    cluster.n1.kill()
    wait_for(lambda: cluster.n2.sees("n1", "dead"), "n1 dead", logs=cluster.logs)
    time.sleep(0.3)
    assert cluster.holders("10.77.0.1") == ["n1"]
    environment = {**os.environ, "PYTHONPATH": str(PLUGINS)}
    command = cluster.n1.command("check", "--live", "--node-name", "n1", "--config-dir", str(cluster.n1.config))
    checked = cluster.n1.run(*command, env=environment)
    assert checked.returncode == 6
    assert "the VIP 10.77.0.1 is this machine's own address" in checked.stderr


@pytest.mark.fault("The VIP is on `lo` of every node, as LVS with direct routing needs it", "It stays there")
def test_vips_on_lo_for_direct_routing_are_not_duplicates(cluster: Cluster) -> None:
    for node in cluster.nodes:
        node.run("sysctl", "-qw", "net.ipv4.conf.all.arp_ignore=1", "net.ipv4.conf.all.arp_announce=2", check=True)
        node.ip("address", "add", f"{VIP}/32", "dev", "lo")
    cluster.configure()
    cluster.boot()

    def on_eth0() -> list[str]:
        return [node.node_name for node in cluster.nodes if VIP in node.ip("address", "show", "dev", "eth0")]

    wait_for(lambda: len(on_eth0()) == 1, "one holder", logs=cluster.logs)
    before = on_eth0()
    cluster.node(before[0]).hbctl("standby")
    wait_for(lambda: len(on_eth0()) == 1 and on_eth0() != before, "moved", logs=cluster.logs)
    assert all(VIP in node.ip("address", "show", "dev", "lo") for node in cluster.nodes)
    wait_for(lambda: cluster.n1.hbctl("status").returncode == 0, "content", logs=cluster.logs)


@pytest.mark.fault("The interface of the VIP is removed and created again on a lone node", "The VIP is back with it")
def test_a_lone_node_has_its_vip_back_with_its_interface(cluster: Cluster) -> None:
    cluster.configure(f"n1 IPaddr::10.78.0.100/24/eth1\nn1 IPaddr::{VIP}/24/eth0\n", initdead="1")

    def make() -> None:
        cluster.switch.ip("link", "add", "q1", "type", "veth", "peer", "name", "eth1", "netns", cluster.n1.name)
        cluster.switch.ip("link", "set", "q1", "up")
        cluster.n1.ip("link", "set", "eth1", "up")

    make()
    cluster.n1.start()
    wait_for(lambda: cluster.n1.has("10.78.0.100") and cluster.n1.has(VIP), "up", logs=cluster.logs)
    for _time in range(4):  # a lost interface is no program that removes addresses
        cluster.n1.ip("link", "del", "eth1")
        wait_for(lambda: cluster.n1.status()["groups"][0]["state"] == "failed", "failed", logs=cluster.logs)
        make()
        wait_for(lambda: cluster.n1.has("10.78.0.100"), "back", seconds=8, logs=cluster.logs)
    assert all("the interface is gone" in line for line in cluster.n1.wait_for_events("group-address-lost"))


def test_reasons_for_a_move_are_true(cluster: Cluster) -> None:
    cluster.configure()
    cluster.start()
    wait_for(lambda: cluster.n1.sees("n2", "active"), "n1 sees n2", logs=cluster.logs)
    for _time in range(200):
        if cluster.holders() == ["n2"]:
            break
        subprocess.run(
            ["ip", "-n", cluster.n1.name, "address", "del", f"{VIP}/24", "dev", "eth0"],
            check=False,
            capture_output=True,
        )
        time.sleep(0.05)
    wait_for(lambda: cluster.n1.events("addresses-removed"), "moved for its true reason", logs=cluster.logs)
    assert cluster.n1.events("carrier-lost") == []
    assert "another program removed it" in cluster.n1.wait_for_events("group-address-lost")[0]
