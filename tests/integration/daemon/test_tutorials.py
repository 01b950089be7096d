# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pairs that run the files of the classic tutorials, with their names, addresses, times and comments.

Only paths are changed, to stand-ins, and the typos that each test names. A unit test of the role shows
that inventories/heartbeat_tutorials writes the same settings.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from devices import Cable, Device
from netns import Cluster, Node, wait_for

FIXTURES = Path(__file__).parents[2] / "unit" / "daemon" / "config" / "fixtures"
SERVICE = 'case $1 in start) touch "$0.runs";; stop) rm -f "$0.runs";; *) [ -e "$0.runs" ] && echo running;; esac'


def prepare(node: Node, machine: str, tutorial: str, haresources: str, changes: Mapping[str, str]) -> None:
    """``machine``: its name and its address."""
    node.node_name, address = machine.split()
    node.ip("address", "flush", "dev", "eth0")
    node.ip("address", "add", address, "broadcast", "+", "dev", "eth0")
    ha_cf = (FIXTURES / tutorial / "ha.cf").read_text()
    for old, new in {"/var/log": str(node.state), **changes}.items():
        assert old in ha_cf
        ha_cf = ha_cf.replace(old, new)
    keys = FIXTURES / ("master" if tutorial == "parameters" else tutorial) / "authkeys"
    node.configure(ha_cf, f"{haresources}\n", keys.read_text())
    node.script(f"resource.d/{haresources.rsplit(maxsplit=1)[-1]}", SERVICE)


def serves(cluster: Cluster, node: Node, vip: str) -> bool:
    running = [other for other in cluster.nodes if any(other.config.glob("resource.d/*.runs"))]
    return running == [node] and cluster.holders(vip) == [node.node_name]


def start(cluster: Cluster, vip: str, within: Sequence[str] = ()) -> None:
    for node in cluster.nodes:
        node.start(within=within)
    wait_for(lambda: any(serves(cluster, node, vip) for node in cluster.nodes), "one node serves", 90, cluster.logs)
    for node in cluster.nodes:
        wait_for(node.active, "active", logs=cluster.logs)
        wait_for(lambda node=node: node.status()["pings"][0]["state"] == "ping", "the ping node answers")
        assert [text for text in node.status()["warnings"] if "has no effect" in text] == []
    if not serves(cluster, cluster.n1, vip):  # without failback, the node that was quicker may keep it
        cluster.n1.hbctl("takeover")
    wait_for(lambda: serves(cluster, cluster.n1, vip), "the first node serves", logs=cluster.logs)
    wait_for(lambda: cluster.n1.sees(cluster.n2.node_name, "active"), "it knows its successor", logs=cluster.logs)


def hand_over(cluster: Cluster, vip: str) -> None:
    """The tutorials' own test: stop heartbeat on the first node."""
    assert cluster.n1.stop() == 0
    wait_for(lambda: serves(cluster, cluster.n2, vip), "the second node serves", logs=cluster.logs)
    assert "event=addresses-up" in (cluster.n1.state / "ha-log").read_text()


def test_master_and_slave(cluster: Cluster) -> None:
    """The slave's file has the names of another pair; no heartbeat starts with them."""
    resources = "master IPaddr::192.168.0.30 nginx"
    prepare(cluster.n1, "master 192.168.0.21/24", "master", resources, {})
    prepare(cluster.n2, "slave 192.168.0.22/24", "slave", resources, {"lizheng": "master", "mysql1": "slave"})
    cluster.client.ip("address", "add", "192.168.0.250/24", "dev", "eth0")
    start(cluster, "192.168.0.30")
    hand_over(cluster, "192.168.0.30")
    assert "event=started" in (cluster.n1.state / "ha-debug").read_text()


@pytest.mark.parametrize(
    ("resource", "vip"),
    [
        pytest.param("172.16.249.188", "172.16.249.188", marks=pytest.mark.slow),
        ("IPaddr::192.168.249.188/24/eth0", "192.168.249.188"),
    ],
)
def test_multicast_with_full_names(cluster: Cluster, resource: str, vip: str) -> None:
    for number, node in enumerate(cluster.nodes, start=1):
        machine = f"node{number}.hoo.com 172.16.1.1{number}/16"
        prepare(node, machine, "annotated", f"node1.hoo.com {resource} httpd", {})
    cluster.client.ip("address", "add", "172.16.0.1/16", "dev", "eth0")
    start(cluster, vip)
    hand_over(cluster, vip)


def test_every_directive_of_the_list_of_parameters(cluster: Cluster, tmp_path: Path) -> None:
    """Also those that the list has as comments. The daemons see a /usr/sbin with a stand-in for stonith."""
    (tmp_path / "sbin").mkdir()
    (tmp_path / "sbin" / "stonith").touch(0o755)
    within = ("unshare", "--mount", "sh", "-c", 'mount --bind "$0" /usr/sbin && exec "$@"', str(tmp_path / "sbin"))
    cluster.client.ip("address", "add", "10.10.10.254/24", "dev", "eth0")
    with ExitStack() as stack:
        cable = stack.enter_context(closing(Cable()))
        watchdogs = [stack.enter_context(closing(Device(node.state / "watchdog"))) for node in cluster.nodes]
        for index, node in enumerate(cluster.nodes):
            changes = {f"#{name}": name for name in ("debugfile", "logfacility", "bcast", "mcast")} | {
                "/dev/watchdog": str(watchdogs[index].path),
                "/dev/ttyS0": cable.ends[index],
                "/etc/ha.d/conf": str(node.config),
                "userid /path/name/to/run": f"root {node.config}/client",
                "172.30.31.68": f"172.30.31.{68 - index}",
            }
            machine = f"heartbeat{index + 1} 172.30.31.{67 + index}/24"
            prepare(node, machine, "parameters", "heartbeat1 172.30.31.100 nginx", changes)
            node.ip("address", "add", f"10.10.10.{index + 1}/24", "dev", "eth0")
            node.script("client", 'touch "$0.ran"; exit 100')
            (node.config / "stonith.baytech").touch(0o600)
            (node.config / "stonith.baytech").write_text("10.10.10.253 admin secret\n")
        start(cluster, "172.30.31.100", within)
        wait_for(watchdogs[0].was_fed, "the watchdog is fed")
        wait_for((cluster.n1.config / "client.ran").exists, "the client is started")
        wait_for(
            lambda: cluster.n1.tool("cl_status", "hblinkstatus", "heartbeat2", cable.ends[0]).returncode == 0, "serial"
        )
        hand_over(cluster, "172.30.31.100")
