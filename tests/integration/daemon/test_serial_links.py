# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two daemons that hear each other through a serial cable only, made of two pseudo-terminals."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest
from devices import Cable
from netns import VIP, Cluster, wait_for

if TYPE_CHECKING:
    from collections.abc import Iterator


@pytest.fixture
def cable() -> Iterator[Cable]:
    instance = Cable()
    yield instance
    instance.close()


@pytest.mark.fault(
    "No network carries heartbeats any more, but a serial cable does", "The nodes still hear each other: nothing moves"
)
def test_a_pair_that_hears_itself_through_a_serial_cable_only(cluster: Cluster, cable: Cable) -> None:
    cluster.configure(media="ucast eth0 10.77.0.1\nucast eth0 10.77.0.2")
    for node, end in zip(cluster.nodes, cable.ends):
        with (node.config / "ha.cf").open("a") as ha_cf:
            ha_cf.write(f"baud 115200\nserial {end}\n")
    cluster.start()
    for node in cluster.nodes:
        node.nft("chain out { type filter hook output priority 0; udp dport 6694 drop; }")

    def links(name: str) -> dict[str, str]:
        (peer,) = cluster.node(name).status()["peers"]
        return {link["name"]: link["state"] for link in peer["links"]}

    for node, end in zip(cluster.nodes, cable.ends):
        name = node.node_name
        wait_for(lambda name=name, end=end: links(name) == {"eth0": "dead", end: "up"}, "only the cable", seconds=10)
    assert cluster.holders() == ["n1"], cluster.logs()
    with cluster.probe() as probe:
        assert cluster.n1.stop() == 0
        wait_for(lambda: cluster.holders() == ["n2"], "n2 holds", logs=cluster.logs)
    assert probe.lost() == [], cluster.logs()  # a handshake through the cable
    cluster.n1.start()
    wait_for(cluster.n1.active, "n1 is back", logs=cluster.logs)
    cluster.n2.kill()
    wait_for(lambda: cluster.n1.has(VIP), "n1 takes from the dead", logs=cluster.logs)
