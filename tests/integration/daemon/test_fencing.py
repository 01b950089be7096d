# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real daemons and a fence agent that cuts the power of a namespace: its link goes down and its daemon is killed."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest
from netns import VIP, Cluster, Node, wait_for

if TYPE_CHECKING:
    from pathlib import Path

#: Reads its options as fence agents do. With a file ``broken`` beside it the switch does not answer.
AGENT = """#!/bin/sh
while IFS== read -r name value; do
    case $name in plug) plug=$value;; action) action=$value;; passwd) passwd=$value;; esac
done
cd "${0%/*}" || exit 1
echo "$action $plug $passwd" >> asked
[ -e broken ] && { echo "Failed: the switch refuses $passwd"; exit 1; }
ip -n "$plug" link set eth0 down
kill -9 "$(cat "$plug.pid")"
ip -n "$plug" address flush dev eth0 scope global
echo "Success: Rebooted"
"""


@pytest.fixture
def switch(tmp_path: Path) -> Path:
    """The agent, in a directory with what it was asked."""
    directory = tmp_path / "switch"
    directory.mkdir()
    (directory / "fence_switch").write_text(AGENT)
    (directory / "fence_switch").chmod(0o755)
    return directory


def start_cluster(cluster: Cluster, switch: Path) -> None:
    # a busy machine must not look like a dead node: here that would be its end
    cluster.configure(deadtime="2", initdead="60")
    for node in cluster.nodes:
        other = cluster.other(node.node_name)
        device = switch / f"to-{other.node_name}"
        device.write_text(f"plug={other.name}\npasswd=s3cret\nhostlist={other.node_name}\n")
        device.chmod(0o600)
        with (node.config / "ha.cf").open("a") as ha_cf:
            ha_cf.write(f"stonith {switch}/fence_switch {device}\n")
    cluster.start()
    for node in cluster.nodes:
        note_pid(node, switch)
    assert not (switch / "asked").exists(), cluster.logs()


def note_pid(node: Node, switch: Path) -> None:
    """Write the pid that the fence agent must kill."""
    assert node.process is not None
    (switch / f"{node.name}.pid").write_text(str(node.process.pid))


def list_requests(switch: Path) -> list[str]:
    path = switch / "asked"
    return path.read_text().splitlines() if path.exists() else []


def silence(node: Node) -> None:
    """Block a node's heartbeats. It still runs and serves."""
    node.nft("chain out { type filter hook output priority 0; udp dport 6694 drop; }")


@pytest.mark.fault(
    "The holder still serves, but is no longer heard, and there is a fence device",
    "It is reset before its peer takes the VIP: at no moment two machines have it",
)
def test_a_holder_that_is_not_heard_is_reset_before_its_vip_is_taken(cluster: Cluster, switch: Path) -> None:
    start_cluster(cluster, switch)
    silence(cluster.n1)
    wait_for(lambda: cluster.n2.has(VIP), "n2 takes", logs=cluster.logs)
    assert not cluster.n1.has(VIP), cluster.logs()  # asked after n2, and n1 does not get it back
    assert list_requests(switch) == [f"reboot {cluster.n1.name} s3cret"]
    cluster.n2.wait_for_events("fenced")


@pytest.mark.fault(
    "The fence device does not answer",
    "Nothing is taken, and `hbctl status` says so. If the node is off, run `hbctl confirm-off`",
)
def test_while_the_switch_does_not_answer_nothing_is_taken(cluster: Cluster, switch: Path) -> None:
    start_cluster(cluster, switch)
    (switch / "broken").touch()
    cluster.n1.ip("link", "set", "eth0", "down")
    cluster.n1.kill()
    wait_for(lambda: cluster.n2.events("fencing-failed"), "the log says so", logs=cluster.logs)
    shown = cluster.n2.hbctl("status")
    assert shown.returncode == 1
    assert "hbctl confirm-off n1" in shown.stdout
    assert not cluster.n2.has(VIP)
    assert cluster.n2.hbctl("confirm-off", "n2").returncode == 1  # not itself
    confirmed = cluster.n2.hbctl("confirm-off", "N1")
    assert confirmed.returncode == 0, confirmed.stderr
    wait_for(lambda: cluster.n2.has(VIP), "n2 takes", logs=cluster.logs)
    everything = cluster.logs() + shown.stdout + str(cluster.n2.status())
    assert "s3cret" not in everything


def test_a_clean_stop_asks_no_switch(cluster: Cluster, switch: Path) -> None:
    start_cluster(cluster, switch)
    with cluster.probe() as probe:
        assert cluster.n1.stop() == 0
        wait_for(lambda: cluster.holders() == ["n2"], "n2 holds", logs=cluster.logs)
        wait_for(lambda: cluster.n2.sees("n1", "dead"), "n1 is silent by now", logs=cluster.logs)
    assert probe.lost() == [], cluster.logs()
    assert list_requests(switch) == []


@pytest.mark.fault(
    "A node with a fence device starts behind a firewall, and does not hear the holder",
    "The holder is not reset while the VIP answers",
)
def test_a_node_that_starts_behind_a_firewall_does_not_reset_the_one_that_serves(
    cluster: Cluster, switch: Path
) -> None:
    start_cluster(cluster, switch)
    assert cluster.n2.stop() == 0
    ha_cf = cluster.n2.config / "ha.cf"
    ha_cf.write_text(ha_cf.read_text().replace("initdead 60", "initdead 3"))
    cluster.n2.nft("chain in { type filter hook input priority 0; udp dport 6694 drop; }")
    cluster.n2.start()
    wait_for(lambda: cluster.n2.events("peer-never-heard"), "it hears no peer", logs=cluster.logs)
    wait_for(lambda: cluster.n2.status().get("duplicates"), "it sees that the VIP is served", logs=cluster.logs)
    wait_for(lambda: cluster.n2.status()["state"] == "active", "it has decided", logs=cluster.logs)
    assert cluster.n2.status()["fencing"] == list_requests(switch) == [], cluster.logs()
    assert cluster.holders() == ["n1"]
    cluster.cable(cluster.n1, "down")
    wait_for(lambda: cluster.holders() == ["n2"], "a takeover when the VIP no longer answers", logs=cluster.logs)
    assert len(list_requests(switch)) == 1
