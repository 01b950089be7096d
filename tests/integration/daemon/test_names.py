# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two daemons with one name: clones, other clusters with the same files, a second daemon on one machine."""

from __future__ import annotations

import shutil
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
from netns import VIP, Cluster, usable, wait_for

if TYPE_CHECKING:
    from collections.abc import Iterator


@pytest.fixture
def three(tmp_path: Path) -> Iterator[Cluster]:
    """n1, n2, and a machine that becomes a clone."""
    why_not = usable()
    if why_not:
        pytest.skip(why_not)
    instance = Cluster(tmp_path, size=3)
    yield instance
    instance.close()


@pytest.mark.fault(
    "A clone of a node is started in the same network",
    "The VIP stays with its one holder; `hbctl status` says where the clone is",
)
@pytest.mark.parametrize("original", ["n1", "n2"])
def test_a_clone_changes_nothing(three: Cluster, original: str) -> None:
    three.configure(media="bcast eth0")
    clone = three.nodes.pop()
    three.start()
    shutil.copytree(three.node(original).state, clone.state, dirs_exist_ok=True, ignore=shutil.ignore_patterns("fifo"))
    clone.node_name = original
    clone.start()
    for node in three.nodes:
        wait_for(
            lambda node=node: f"another machine is called {original}, too" in node.hbctl("status").stdout,  # type: ignore[misc]
            "the clone is reported",
            logs=three.logs,
        )
    # by then it could take its peers for recordings, because they answer the original
    wait_for(lambda: clone.status().get("uptime_ms", 0) > 3000, "the clone has made up its mind", logs=three.logs)
    assert three.holders() == ["n1"]
    assert not clone.has(VIP)
    for node in three.nodes:
        assert not node.events("peer-restarted")
        assert not node.events("conflict")


@pytest.mark.fault(
    "A second daemon is started by hand, with other directories", "The second one ends; the first keeps the VIP"
)
def test_a_second_daemon_with_other_directories_is_refused(cluster: Cluster, tmp_path: Path) -> None:
    cluster.configure()
    cluster.start()
    first = cluster.n1.process
    runtime = cluster.n1.runtime
    cluster.n1.runtime = tmp_path / "other"
    cluster.n1.start()
    assert cluster.n1.wait() == 1
    cluster.n1.process = first
    cluster.n1.runtime = runtime
    assert first is not None
    assert f"already running here, as process {first.pid}" in cluster.n1.log()
    assert cluster.holders() == ["n1"]
    assert cluster.n1.active()


@pytest.mark.fault("The common peer of a node and its clone dies", "Only one of the two has the VIP")
@pytest.mark.parametrize("original", ["n1", "n2"])
def test_a_clone_takes_nothing_when_the_peer_dies(three: Cluster, original: str) -> None:
    three.configure(media="bcast eth0")
    clone = three.nodes.pop()
    three.start()
    first = three.node(original)
    peer = three.other(original)
    shutil.copytree(first.state, clone.state, dirs_exist_ok=True, ignore=shutil.ignore_patterns("fifo"))
    clone.node_name = original
    clone.start()
    wait_for(clone.active, "the clone is active", logs=clone.log)
    three.cable(peer, "down")
    for node in (first, clone):
        wait_for(partial(node.sees, peer.node_name, "dead"), "the peer is dead", logs=node.log)
    wait_for(lambda: first.has(VIP), "the original holds", logs=three.logs)
    assert not clone.has(VIP)
    first.stop()
    wait_for(lambda: clone.has(VIP), "the last one that runs holds", logs=clone.log)
