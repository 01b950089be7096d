# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exactly one node has the VIP: with files that differ, with cables that come and go, and through an upgrade."""

from __future__ import annotations

import time
from pathlib import Path

import pytest
from netns import PLUGINS, VIP, Cluster, Node, wait_for

LINE = f"n1 IPaddr::{VIP}/24/eth0\n"


def active(cluster: Cluster) -> None:
    for node in cluster.nodes:
        wait_for(node.active, f"{node.node_name} active", 20, cluster.logs)


def assert_one_holder_for(cluster: Cluster, seconds: float) -> list[str]:
    """Watch for a while: never two, and the same one at the end."""
    wait_for(lambda: len(cluster.holders()) == 1, "one holder", logs=cluster.logs)
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        assert len(cluster.holders()) == 1, cluster.logs()
        time.sleep(0.02)
    return cluster.holders()


# --- files that differ ------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "second",
    [
        f"n2 IPaddr::{VIP}/24/eth0\n",
        f"n1 {VIP}/24/eth0\n",
        f"n1 {VIP}\n",
        f"n1 IPaddr::{VIP}/25/eth0\n",
        f"n2 IPaddr::10.77.0.101/24/eth0 {VIP}\n",
        f"n1 IPaddr::{VIP}/24\n",
    ],
    ids=["other preferred node", "without IPaddr", "address only", "other mask", "one more in front", "no interface"],
)
def test_files_that_differ_give_no_second_holder(cluster: Cluster, second: str) -> None:
    cluster.configure(LINE)
    (cluster.n2.config / "haresources").write_text(second)
    cluster.boot()
    assert_one_holder_for(cluster, 3.5)  # a node that does not understand its peer waits for 2 s or a little more


def test_the_same_addresses_in_another_order_have_one_holder(cluster: Cluster) -> None:
    cluster.configure(f"n1 {VIP} 10.77.0.101\n")
    (cluster.n2.config / "haresources").write_text(f"n1 10.77.0.101 {VIP}\n")
    cluster.boot()
    assert assert_one_holder_for(cluster, 3.5) == cluster.holders("10.77.0.101")
    for node in cluster.nodes:
        assert "the order is" in node.hbctl("status").stdout


def test_the_nodes_say_what_differs(cluster: Cluster) -> None:
    cluster.configure(LINE)
    (cluster.n2.config / "haresources").write_text(f"n2 IPaddr::{VIP}/25/eth0\n")
    cluster.boot()
    assert_one_holder_for(cluster, 0.5)
    shown = cluster.n1.hbctl("status")
    assert shown.returncode == 1
    assert f"the mask of {VIP} is 24 here and 25 on n2" in shown.stdout
    assert "the preferred node is n2 here and n1 on n1" in cluster.n2.hbctl("status").stdout
    for node in cluster.nodes:
        wait_for(lambda node=node: len(node.events("files-differ")) == 2, "each reported once", logs=cluster.logs)
    (cluster.n2.config / "haresources").write_text(LINE)
    cluster.n2.hbctl("reload")
    for node in cluster.nodes:
        wait_for(lambda node=node: node.hbctl("status").returncode == 0, "all is well", logs=cluster.logs)


def test_a_mask_corrected_on_one_node_after_the_other_moves_nothing(cluster: Cluster) -> None:
    cluster.configure(f"n1 IPaddr::{VIP}/25/eth0\n")
    cluster.start()
    for node in cluster.nodes:
        (node.config / "haresources").write_text(LINE)
    with cluster.probe() as probe:
        for node in reversed(cluster.nodes):
            assert node.hbctl("reload").returncode == 0
            assert assert_one_holder_for(cluster, 3.5) == ["n1"]
    assert f"{VIP}/24" in cluster.n1.ip("-o", "address", "show")
    assert f"{VIP}/25" not in cluster.n1.ip("-o", "address", "show")
    assert probe.lost() == [], cluster.logs()


def test_a_third_node_takes_nothing_that_a_member_knows_to_be_held(cluster: Cluster) -> None:
    """Seen when a node was added: it was started before the holder knew it."""
    cluster.configure()
    cluster.start()
    third = Node(cluster.prefix, "n3", cluster.directory)
    try:
        cluster.plug(third, 3)
        files = {name: (cluster.n2.config / name).read_text() for name in ("ha.cf", "haresources")}
        wider = files["ha.cf"].replace("node n1 n2", "node n1 n2 n3\nucast eth0 10.77.0.3")
        (cluster.n2.config / "ha.cf").write_text(wider)
        assert cluster.n2.hbctl("reload").returncode == 0
        third.configure(wider, files["haresources"])
        third.start()
        wait_for(third.active, "n3 active", 20, third.log)
        time.sleep(3)
        assert not third.has(VIP), third.log()
        assert cluster.holders() == ["n1"]
        (cluster.n1.config / "ha.cf").write_text(wider)
        assert cluster.n1.hbctl("reload").returncode == 0
        wait_for(lambda: third.sees("n1", "active"), "n3 hears n1", logs=third.log)
        time.sleep(1)
        assert not third.has(VIP)
        assert cluster.holders() == ["n1"]
    finally:
        third.close()


# --- firewalls --------------------------------------------------------------------------------------------


@pytest.mark.fault(
    "A firewall drops the heartbeats of one direction, or of both",
    "One direction: one node holds. Both, without a second network: each holds, until they hear each other again",
)
@pytest.mark.parametrize("hooks", [["input"], ["output"], ["input", "output"]], ids=" ".join)
def test_a_firewall_on_one_node_drops_heartbeats(cluster: Cluster, hooks: list[str]) -> None:
    cluster.configure()
    cluster.start()
    chains = (f"chain {hook} {{ type filter hook {hook} priority 0; udp dport 6694 drop; }}" for hook in hooks)
    cluster.n1.nft("\n".join(chains))
    if len(hooks) == 2:
        wait_for(lambda: cluster.holders() == ["n1", "n2"], "each thinks it is alone", logs=cluster.logs)
        for node in cluster.nodes:
            wait_for(lambda node=node: node.hbctl("status").returncode == 4, "each sees the other's", logs=cluster.logs)
    else:
        deaf, heard = cluster.nodes if hooks == ["input"] else reversed(cluster.nodes)
        wait_for(lambda: deaf.sees(heard.node_name, "dead"), "one hears nothing", logs=cluster.logs)
        assert_one_holder_for(cluster, 1)
        expected_warning = f"{deaf.node_name} is heard, but does not hear this node"
        wait_for(lambda: expected_warning in heard.hbctl("status").stdout, "reported", logs=cluster.logs)
    cluster.n1.nft("")
    assert_one_holder_for(cluster, 1)


# --- own addresses that are late -------------------------------------------------------------------------


@pytest.mark.fault(
    "The daemon starts before the node has an address of its own",
    "The node takes nothing until its peers can hear it, and `hbctl status` says why",
)
@pytest.mark.parametrize("media", ["bcast eth0", "mcast eth0 225.0.0.1 6694 1 0"])
def test_a_node_whose_own_address_is_late_takes_nothing(cluster: Cluster, media: str) -> None:
    """With the VIP the node would have an address in the network, and send from it: its peer would hear nothing."""
    cluster.configure(media=media, initdead="1")
    cluster.n2.ip("address", "flush", "dev", "eth0", "scope", "global")
    cluster.n1.start()
    wait_for(lambda: cluster.n1.has(VIP), "n1 serves", 20, cluster.logs)
    cluster.n2.start()
    wait_for(cluster.n2.active, "n2 active", 20, cluster.logs)
    assert assert_one_holder_for(cluster, 1) == ["n1"]
    assert "Add its own address" in cluster.n2.hbctl("status").stdout
    cluster.n2.ip("address", "add", "10.77.0.2/24", "dev", "eth0")
    wait_for(lambda: cluster.n1.sees("n2", "active"), "n1 hears n2", logs=cluster.logs)
    assert assert_one_holder_for(cluster, 1) == ["n1"]


#: Python loads this at its start: a machine that is busy for 3 s while the daemon opens its sockets.
BUSY_START = """
import time
from module_utils.daemon.control.server import ControlServer
opened = ControlServer.open
ControlServer.open = lambda *arguments: (opened(*arguments), time.sleep(3))
"""


@pytest.mark.fault(
    "A machine is so busy that the start of the daemon takes longer than `initdead`",
    "It listens before it decides, and takes nothing that a peer holds",
)
def test_a_start_that_takes_longer_than_initdead_has_one_holder(cluster: Cluster, tmp_path: Path) -> None:
    (tmp_path / "sitecustomize.py").write_text(BUSY_START)
    cluster.configure()
    cluster.n2.start()
    wait_for(lambda: cluster.n2.has(VIP), "n2 serves", logs=cluster.logs)
    cluster.n1.start({"PYTHONPATH": f"{tmp_path}:{PLUGINS}"})
    wait_for(cluster.n1.active, "n1 active", logs=cluster.logs)
    wait_for(lambda: cluster.n1.sees("n2", "active"), "n1 hears n2", logs=cluster.logs)
    assert cluster.n1.events("addresses-up") == [], cluster.logs()
    assert cluster.holders() == ["n2"]


# --- cables -----------------------------------------------------------------------------------------------


@pytest.mark.parametrize("seconds", [1.2, 3])
def test_the_standby_without_its_cable_takes_nothing(cluster: Cluster, seconds: float) -> None:
    cluster.configure()
    cluster.start()
    with cluster.probe() as probe:
        cluster.cable(cluster.n2, "down")
        wait_for(lambda: cluster.n2.events("carrier-down"), "carrier lost", logs=cluster.logs)
        time.sleep(seconds)
        assert cluster.holders() == ["n1"]
        cluster.cable(cluster.n2, "up")
        wait_for(lambda: cluster.n2.sees("n1", "active"), "together again", logs=cluster.logs)
        assert assert_one_holder_for(cluster, 1.5) == ["n1"]
    assert probe.lost() == [], cluster.logs()


@pytest.mark.fault(
    "The holder's cable is out for a moment or for a day, and is put back", "The node that has taken the VIP keeps it"
)
@pytest.mark.parametrize("forgotten", [False, True], ids=["a moment", "a day"])
def test_a_holder_whose_cable_is_put_back_causes_no_outage(cluster: Cluster, forgotten: bool) -> None:
    """In a day the nodes forget each other's hardware address, and have to ask for it before they can send."""
    forget_soon = ("base_reachable_time_ms=500", "delay_first_probe_time=1", "ucast_solicit=1")
    for node in cluster.nodes:
        node.run("sysctl", "-qw", *(f"net.ipv4.neigh.eth0.{setting}" for setting in forget_soon), check=True)
    cluster.configure()
    cluster.start()
    cluster.cable(cluster.n1, "down")
    wait_for(lambda: cluster.n2.has(VIP), "n2 takes over", logs=cluster.logs)
    if forgotten:
        known = ("neighbour", "show", "10.77.0.1", "dev", "eth0")
        wait_for(lambda: "lladdr" not in cluster.n2.ip(*known), "n1 is forgotten", logs=cluster.logs)
    with cluster.probe() as probe:
        wait_for(lambda: probe.answered, "n2 answers", logs=cluster.logs)
        before = len(probe.lost())
        cluster.cable(cluster.n1, "up")
        wait_for(lambda: cluster.holders() == ["n2"], "n1 lets go", logs=cluster.logs)
        time.sleep(1.5)
    first = min(probe.answered)
    assert [number for number in probe.lost() if number > first] == [], (before, cluster.logs())


def test_a_cable_that_flaps_moves_the_vip_once(cluster: Cluster) -> None:
    """The heartbeat has a second link that is whole, and n1 is the preferred node."""
    cluster.second_network()
    media = "bcast eth0\nucast eth1 10.78.0.1\nucast eth1 10.78.0.2"
    cluster.configure(media=media, failback="on")
    cluster.start()
    for _ in range(6):
        cluster.cable(cluster.n1, "down")
        time.sleep(0.5)
        cluster.cable(cluster.n1, "up")
        time.sleep(0.5)
    wait_for(lambda: cluster.n1.events("carrier-lost"), "moved away", logs=cluster.logs)
    assert assert_one_holder_for(cluster, 1) == ["n2"]
    assert len(cluster.n1.events("carrier-lost")) == 1
    assert cluster.n2.events("failback") == []


@pytest.mark.fault(
    "The heartbeat has a cable of its own, and that is out",
    "Nothing moves: the nodes also hear each other through the interface of the VIP",
)
def test_the_cable_of_the_heartbeat_is_out_and_one_node_holds(cluster: Cluster) -> None:
    cluster.second_network()
    cluster.configure(media="ucast eth1 10.78.0.1\nucast eth1 10.78.0.2")
    cluster.start()
    cluster.switch.ip("link", "set", "q1", "down")
    wait_for(lambda: cluster.n2.events("link-dead"), "n2 hears nothing on eth1", logs=cluster.logs)
    assert assert_one_holder_for(cluster, 1.5) == ["n1"]
    assert cluster.n2.sees("n1", "active")


def test_a_lone_node_serves_again_when_its_cable_is_back(cluster: Cluster) -> None:
    cluster.configure()
    cluster.n1.start()
    wait_for(lambda: cluster.n1.has(VIP), "n1 serves alone", 20, cluster.logs)
    cluster.cable(cluster.n1, "down")
    time.sleep(1.5)
    cluster.cable(cluster.n1, "up")
    with cluster.probe() as probe:
        wait_for(lambda: probe.answered, "n1 answers", logs=cluster.logs)
    wait_for(lambda: cluster.n1.events("back-holding"), "announced again", logs=cluster.logs)
