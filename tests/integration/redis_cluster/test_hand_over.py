# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hand-over and the watchers on real servers. Only the clock of the watchers is played."""

from __future__ import annotations

import contextlib
import json
import resource
import subprocess
import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from module_utils.systems.redis_cluster.change.handover.master import Instance, Master, read_lines, refuses_writes
from module_utils.systems.redis_cluster.change.handover.program import prepare_stop
from module_utils.systems.redis_cluster.change.handover.watcher import Watcher

pytestmark = pytest.mark.slow
OPENSSL = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test".split()


class Cluster:
    """Three machines with two instances each, and the files that the role gives them."""

    def __init__(self, servers: Any, stack: contextlib.ExitStack, *, uses_tls: bool) -> None:
        self.servers = servers
        self.desired = servers.declare("aabbcc")
        self.lock = servers.directory / "lock"
        self.now = 0
        self.instances: dict[str, Instance] = {}
        servers.is_durable = True
        pem = f"{servers.directory}/tls.pem"
        if uses_tls:
            subprocess.run([*OPENSSL, "-keyout", pem, "-out", pem], capture_output=True, check=True, timeout=60)
            servers.credentials = replace(servers.credentials, uses_tls=True, ca_file=pem, cert_file=pem, key_file=pem)
        for member in self.desired.instances:
            directory = servers.get_data_dir(member.address)
            options = "--unixsocket socket --cluster-node-timeout 2000"
            if uses_tls:
                options += f" --port 0 --tls-port {member.port} --tls-cluster yes --tls-replication yes"
                options += f" --tls-cert-file {pem} --tls-key-file {pem} --tls-ca-cert-file {pem}"
            servers.start(member.address, more=options.split())
            (directory / "known.conf").write_text(f"dir {directory}\nmasterauth former\n")
            (directory / "1.conf").write_text(f"masterauth {servers.credentials.password}\n")
            self.instances[member.address] = Instance(directory / "1.conf", directory)
        self.switch_failback(is_enabled=True)
        servers.operate(self.desired)
        self.clients = {name: stack.enter_context(instance.connect()) for name, instance in self.instances.items()}
        self.watchers = {name: Watcher(instance, str(self.lock)) for name, instance in self.instances.items()}
        self.home = self.list_masters()
        self.master = self.home[0]
        self.replica = Master(self.instances[self.master], self.clients[self.master]).list_successors()[0].line.address

    def switch_failback(self, *, is_enabled: bool) -> None:
        for name, instance in self.instances.items():
            settings = {"failback_enabled": is_enabled, "machine": name.partition(":")[0], "may_be_master": True}
            (instance.runtime_dir / "1.json").write_text(json.dumps(settings))

    def list_masters(self) -> list[str]:
        return [name for name, client in self.clients.items() if read_lines(client)[0].slots]

    def watch(self, seconds: int) -> list[str]:
        for _step in range(seconds // 5):
            self.now += 5
            for name, watcher in self.watchers.items():
                watcher.check(self.clients[name], self.now)
        return self.list_masters()

    def stop(self, name: str) -> None:
        prepare_stop(self.instances[name], self.servers.directory / "stop-mark")

    def wait_for_votes(self) -> None:
        master = Master(self.instances[self.replica], self.clients[self.replica])
        self.servers.wait_until(
            lambda: master.list_successors() and not master.estimate_wait_s(master.list_successors())
        )


@pytest.fixture
def cluster(servers: Any, request: pytest.FixtureRequest) -> Iterator[Cluster]:
    with contextlib.ExitStack() as stack:
        yield Cluster(servers, stack, uses_tls=getattr(request, "param", False))


@pytest.mark.parametrize("cluster", [False, True], indirect=True, ids=["plain", "tls"])
def test_failback(cluster: Cluster) -> None:
    cluster.stop(cluster.master)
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


def test_by_hand(cluster: Cluster) -> None:
    mark = cluster.instances[cluster.master].runtime_dir / "moved-here"
    mark.touch()
    cluster.watch(5)
    cluster.servers.ask(cluster.replica, "CLUSTER", "FAILOVER")
    cluster.servers.wait_until(lambda: cluster.master not in cluster.list_masters())
    time.sleep(1)
    cluster.wait_for_votes()
    assert cluster.replica in cluster.watch(150)
    assert not mark.exists()


def test_stops(cluster: Cluster, tmp_path: Path) -> None:
    (tmp_path / "stop-mark").touch()
    cluster.stop(cluster.master)
    assert cluster.list_masters() == cluster.home
    (tmp_path / "stop-mark").unlink()
    # The second and the third have to wait until the server allows another election.
    for name in (cluster.master, cluster.replica, cluster.master):
        assert name in cluster.list_masters()
        cluster.stop(name)
        assert name not in cluster.list_masters()
    started_at = time.monotonic()
    for name in cluster.instances:
        cluster.stop(name)
        cluster.servers.kill(name)
    assert time.monotonic() - started_at < 15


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
