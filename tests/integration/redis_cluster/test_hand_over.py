# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hand-over and the watchers on real servers. Only the clock of the watchers is played."""

from __future__ import annotations

import contextlib
import resource
import signal
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from module_utils.systems.redis_cluster.programs.handover.master import read_lines, refuses_writes
from module_utils.systems.redis_cluster.programs.handover.watcher import Watcher

from .watched_cluster import Cluster

pytestmark = pytest.mark.slow


@pytest.fixture
def cluster(servers: Any, request: pytest.FixtureRequest) -> Iterator[Cluster]:
    with contextlib.ExitStack() as stack:
        yield Cluster(servers, stack, uses_tls=getattr(request, "param", False))


@pytest.mark.parametrize("cluster", [False, True], indirect=True, ids=["plain", "tls"])
def test_failback(cluster: Cluster) -> None:
    cluster.watch(5)
    cluster.stop(cluster.master)
    cluster.watchers[cluster.master] = Watcher(cluster.instances[cluster.master], str(cluster.lock))
    crowded = cluster.list_masters()
    assert cluster.replica in crowded
    cluster.wait_for_votes()
    assert cluster.watch(55) == crowded
    cluster.lock.write_text("a run")
    assert cluster.watch(100) == crowded
    cluster.lock.unlink()
    cluster.switch_failback(is_enabled=False)
    assert cluster.watch(100) == crowded

    cluster.switch_failback(is_enabled=True)
    marks = [cluster.instances[name].runtime_dir / "moved-here" for name in crowded]
    for mark in marks:
        mark.touch()
    cluster.now += 99
    assert cluster.watch(100) == crowded
    for mark in marks:
        mark.unlink()
    cluster.now += 99
    assert cluster.watch(75) == cluster.home
    assert cluster.watch(100) == cluster.home


@pytest.mark.parametrize("option", ["", "FORCE", "TAKEOVER"])
def test_by_hand(cluster: Cluster, option: str) -> None:
    mark = cluster.instances[cluster.master].runtime_dir / "moved-here"
    mark.touch()
    cluster.watch(5)
    cluster.servers.ask(cluster.replica, "CLUSTER", "FAILOVER", *option.split())
    cluster.servers.wait_until(lambda: cluster.master not in cluster.list_masters())
    time.sleep(1)
    cluster.wait_for_votes()
    assert cluster.replica in cluster.watch(150)
    assert not mark.exists()


def test_after_failure(cluster: Cluster) -> None:
    """No watcher sees the failure, only its result."""
    cluster.watch(5)
    cluster.servers.send(cluster.master, signal.SIGSTOP)
    cluster.servers.wait_until(lambda: read_lines(cluster.clients[cluster.replica])[0].slots)
    cluster.servers.send(cluster.master, signal.SIGCONT)
    cluster.servers.wait_until(lambda: "state=online" in cluster.servers.ask(cluster.replica, "INFO"))
    cluster.wait_for_votes()
    cluster.servers.wait_until(lambda: cluster.watch(20) == cluster.home)


def test_stops(cluster: Cluster, tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    (tmp_path / "stop-mark").touch()
    cluster.stop(cluster.master)
    assert cluster.list_masters() == cluster.home
    (tmp_path / "stop-mark").unlink()
    # The second and the third have to wait until the server allows another election.
    for name in (cluster.master, cluster.replica, cluster.master):
        assert name in cluster.list_masters()
        cluster.stop(name)
        assert name not in cluster.list_masters()
    for name in cluster.instances:
        cluster.stop(name)
        cluster.servers.kill(name)
    assert "no progress" not in caplog.text
    assert "TimeoutStopSec" not in caplog.text


@pytest.mark.parametrize("has_replicas", [True, False], ids=["all", "masters"])
def test_at_once(cluster: Cluster, caplog: pytest.LogCaptureFixture, has_replicas: bool) -> None:
    """Elections at the same moment can be lost, and are repeated."""

    def stop(name: str) -> None:
        cluster.stop(name)
        cluster.servers.kill(name)

    with ThreadPoolExecutor(len(cluster.instances)) as pool:
        list(pool.map(stop, cluster.instances if has_replicas else cluster.home))
    assert "no progress" not in caplog.text
    assert "TimeoutStopSec" not in caplog.text


def test_full_disk(cluster: Cluster) -> None:
    client = cluster.clients[cluster.master]
    client.pipeline([["SET", number, "x" * 999] for number in range(99)])
    # The AOF is longer than this, and nodes.conf is not.
    resource.prlimit(cluster.servers.processes[cluster.master].pid, resource.RLIMIT_FSIZE, (9999, 9999))
    client.pipeline([["SET", number, "y"] for number in range(99)])
    assert refuses_writes(client)
    cluster.lock.write_text("a drill")
    with mock.patch("shutil.disk_usage", return_value=mock.Mock(free=0)):
        assert cluster.watch(20) == cluster.home
    for name in (cluster.replica, cluster.master):
        cluster.watchers[name].check(cluster.clients[name], cluster.now + 5)
    assert read_lines(cluster.clients[cluster.replica])[0].slots


def test_failed_save(cluster: Cluster) -> None:
    client = cluster.clients[cluster.replica]
    snapshot = cluster.instances[cluster.replica].runtime_dir / "dump.rdb"
    snapshot.unlink(missing_ok=True)
    snapshot.mkdir()
    client.pipeline([["CONFIG", "SET", "save", "3600 1"], ["BGSAVE", "SCHEDULE"]])
    cluster.servers.wait_until(lambda: refuses_writes(client))
    snapshot.rmdir()
    cluster.watch(5)
    cluster.servers.wait_until(lambda: not refuses_writes(client), 10)
    cluster.stop(cluster.master)
    assert cluster.replica in cluster.list_masters()
