# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Beside a node that speaks the protocol of the C daemon."""

from __future__ import annotations

import pytest
from netns import AUTHKEYS, VIP, VIP6, Cluster, wait_for

#: Drops the announcements of n1, but not its answers: a C daemon does not announce what it has never released.
NO_ANNOUNCEMENTS = f"""table bridge quiet {{ chain out {{ type filter hook forward priority 0;
iifname p1eth0 ether daddr ff:ff:ff:ff:ff:ff arp saddr ip {VIP} drop
iifname p1eth0 ether daddr 33:33:00:00:00:01 drop
}}
}}
"""
NO_HEARTBEATS_TO_N2 = """table bridge deaf { chain out { type filter hook forward priority 0;
oifname p2eth0 udp dport 6694 drop
}
}
"""


@pytest.mark.fault(
    "A node heard no peer for a while, and gives the VIP back to a C node",
    "It announces the VIP for the C node, so clients go there at once",
)
def test_a_vip_that_is_given_back_is_announced(cluster: Cluster) -> None:
    def clients_go_to(name: str) -> bool:
        return {cluster.neighbour(VIP), cluster.neighbour(VIP6)} == {cluster.mac(cluster.node(name))}

    # with auto_failback legacy n1 keeps the VIPs whatever n2 does, as a C daemon would
    resources = f"n1 IPaddr::{VIP}/24/eth0 IPv6addr::{VIP6}/64/eth0\n"
    cluster.configure(resources, extra="dialect classic", failback="legacy")
    cluster.boot()
    wait_for(lambda: cluster.holders() == cluster.holders(VIP6) == ["n1"], "n1 holds", logs=cluster.logs)
    cluster.switch.run("nft", "-f", "-", input=NO_ANNOUNCEMENTS, check=True)
    for address in (VIP, VIP6):  # the client sends nothing, so only announcements change these
        cluster.client.ip("neigh", "replace", address, "lladdr", cluster.mac(cluster.n1), "nud", "stale", "dev", "eth0")
    cluster.switch.run("nft", "-f", "-", input=NO_HEARTBEATS_TO_N2, check=True)
    wait_for(lambda: clients_go_to("n2"), "n2 has taken the VIPs", logs=cluster.logs)
    cluster.switch.run("nft", "delete", "table", "bridge", "deaf", check=True)
    wait_for(lambda: cluster.holders() == ["n1"] and clients_go_to("n1"), "clients are back", logs=cluster.logs)


@pytest.mark.fault(
    "A node is restarted with a wrong key", "It leaves the VIP with its holder; `hbctl status` names the key"
)
@pytest.mark.parametrize("dialect", ["auto", "classic"])
def test_a_node_that_restarts_with_a_wrong_key_takes_nothing(cluster: Cluster, dialect: str) -> None:
    n1, n2 = cluster.nodes
    cluster.configure(extra=f"dialect {dialect}", failback="on")
    cluster.boot()
    wait_for(lambda: cluster.holders() == ["n1"], "n1 holds", logs=cluster.logs)
    kept = n2.state / "memory.json"
    wait_for(lambda: kept.exists() and cluster.mac(n1) in kept.read_text(), "n2 knows n1", logs=cluster.logs)
    n2.stop()
    taken = n2.events("group-up")
    (n2.config / "authkeys").write_text("auth 1\n1 sha1 a-different-key\n")
    n2.start()
    wait_for(lambda: n2.active() and "another key" in str(n2.status()["warnings"]), "n2 says why", logs=cluster.logs)
    (n2.config / "authkeys").write_text(AUTHKEYS)
    n2.hbctl("reload")
    wait_for(lambda: n2.status()["groups"][0]["holder"] == "n1", "n2 knows the holder", logs=cluster.logs)
    assert n2.events("group-up") == taken, cluster.logs()
