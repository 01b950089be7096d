# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The copies that a run keeps before starts and restarts, and the readable keys of damaged files. Real servers."""

from __future__ import annotations

import functools
import getpass
import os
import shutil
from typing import Any
from unittest import mock

import pytest
from module_utils.host.accounts import ROOT
from module_utils.host.paths import open_regular_file
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.instance.change import save_snapshot
from module_utils.systems.redis_cluster.change.instance.data import read_stopped_data
from module_utils.systems.redis_cluster.change.instance.snapshot import serve_files
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.config.slots import compute_slot

from .filled_cluster import KEYS, Cluster
from .test_losses import list_keys, stop_all

slow = pytest.mark.slow


def test_newer_values_of_a_replica_are_kept_after_a_power_failure(servers: Any) -> None:
    """The AOF of the master lacks its last write, but has the names of all keys."""
    cluster = Cluster(servers)
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    keys = [key for key in KEYS if compute_slot(key) in master.slots]
    (aof,) = servers.get_data_dir(master.address).glob("*/*.incr.aof")
    on_disk = aof.read_bytes()
    cluster.send("SET", keys[0], "newer")
    servers.wait_for_replication(cluster.desired)
    servers.ask(replica.address, "CONFIG", "SET", "cluster-replica-no-failover", "yes")
    servers.kill(master.address)
    aof.write_bytes(on_disk)
    steps = servers.start_as_role(cluster.desired)
    assert steps == [f"{replica.name}: replace the values of {len(keys)} keys, keep a copy"]
    (copy,) = servers.keep_dir.glob(f"{replica.name}-*")
    copy_files = functools.partial(shutil.copytree, copy, dirs_exist_ok=True)
    with serve_files(str(servers.binary), getpass.getuser(), copy_files, "appendonly yes") as client:
        assert client.call("GET", keys[0]) == "newer"


def test_an_instance_without_persistence_restarts_from_its_snapshot(servers: Any) -> None:
    address = f"127.0.0.1:{servers.first}"
    standalone = ["--cluster-enabled", "no"]
    servers.start(address, more=standalone)
    servers.ask(address, "SET", "key", "value")
    files = mock.Mock(config=servers.read_config(address))
    local = mock.Mock(connect=lambda: servers.client(address), started=files, written=files, port=7000)
    local.configure_mock(account=ROOT, open_file=open_regular_file)
    save_snapshot(local, str(servers.keep_dir))
    servers.kill(address)
    servers.start(address, more=standalone)
    assert servers.ask(address, "GET", "key") == "value"
    assert servers.read_saved_keys(servers.keep_dir / "7000" / "dump.rdb") == {"key"}

    snapshot = servers.keep_dir / "7000" / "dump.rdb"
    config = parse_config(f"dir {servers.keep_dir}/7000")
    read_data = functools.partial(read_stopped_data, str(servers.binary), getpass.getuser(), config)
    assert read_data()["is_rollback_snapshot"]
    taken = snapshot.stat().st_mtime
    snapshot.touch()
    assert not read_data()["is_rollback_snapshot"], "it was written again"
    snapshot.write_text("damaged")
    os.utime(snapshot, (taken, taken))
    assert not read_data()["is_rollback_snapshot"]


@pytest.mark.parametrize(
    ("pattern", "word"),
    [
        ("*.incr.aof", "merge_keys"),
        pytest.param("*.incr.aof", "lose_data", marks=slow),
        pytest.param("*.base.rdb", "merge_keys", marks=slow),
        pytest.param("*.manifest", "merge_keys", marks=slow),
    ],
)
def test_the_takeover_of_a_stale_replica_loses_no_key_without_consent(servers: Any, pattern: str, word: str) -> None:
    cluster = Cluster(servers)
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    servers.kill(replica.address)
    new_keys = [f"{{{list_keys(cluster, 0)[0]}}}:{number}" for number in range(20)]
    for key in new_keys:
        servers.ask(master.address, "SET", key, "new")
    cluster.addresses.remove(replica.address)
    stop_all(cluster)
    (path,) = servers.get_data_dir(master.address).glob(f"*/{pattern}")
    with path.open("r+b") as file:
        file.write(b"x" * 40)

    for allowed in ([], ["takeover"]):
        with pytest.raises(ValidationError, match=f"20 keys that {replica.name} lacks"):
            servers.run_role(cluster.desired, *allowed)
    servers.run_role(cluster.desired, "takeover", word)
    assert {cluster.send("GET", key) for key in new_keys} == {"new" if word == "merge_keys" else None}
    assert ("discard 20 keys" in str(servers.history)) == (word == "lose_data")
    assert [cluster.send("GET", key) for key in list_keys(cluster, 0)] == list_keys(cluster, 0)
    assert list(servers.keep_dir.glob(f"{master.name}-*/*/*.aof"))
