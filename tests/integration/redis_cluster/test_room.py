# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No keys move to masters that would evict others for them. Real servers."""

from __future__ import annotations

import contextlib
import getpass
import os
from typing import Any
from unittest import mock

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.instance.snapshot import serve_files
from module_utils.systems.redis_cluster.change.topology import migrate, room
from module_utils.systems.redis_cluster.change.topology.execute import ExecutionError
from module_utils.systems.redis_cluster.change.topology.reconcile import preview_changes
from module_utils.systems.redis_cluster.change.transfer import TargetCluster, TransferError
from module_utils.systems.redis_cluster.read.free_space import read_free_space

pytestmark = pytest.mark.slow


def list_writes(prefix: str, count: int) -> list[list[Any]]:
    return [["SET", f"{prefix}{number}", os.urandom(50_000), "EX", 999] for number in range(count)]


def fill(servers: Any, letters: str) -> None:
    """Each master gets about 7 of its 8.5 MB."""
    desired = servers.declare(letters, replicas=0)
    options = "--maxmemory 8500kb --maxmemory-policy volatile-lru".split()
    servers.start(*(instance.address for instance in desired.instances), more=options)
    servers.operate(desired)
    for command in list_writes("live", 95 * len(letters)):
        servers.route_when_up(desired.instances[0].address, *command)


def ask_all(servers: Any, *words: str) -> list[Any]:
    return [servers.ask(address, *words) for address in servers.processes]


def test_a_restore_evicts_no_live_key(servers: Any) -> None:
    fill(servers, "abc")
    with (
        contextlib.closing(TargetCluster(list(servers.processes), servers.credentials)) as target,
        serve_files(str(servers.binary), getpass.getuser(), str) as source,
    ):
        source.pipeline(list_writes("live", 285) + list_writes("old", 45))
        reserved = target.check_room(source, {})
        with pytest.raises(TransferError, match="do not fit"):
            target.check_room(source, reserved)
        assert target.copy(source).copied == 45
        assert sum(ask_all(servers, "DBSIZE")) == 330
        source.pipeline(list_writes("old", 285))
        with pytest.raises(TransferError, match="has evicted"):
            target.copy(source)
        assert target.copy(source, may_evict=True).copied


def test_keys_have_to_fit_on_the_disks_of_masters_and_replicas(six: Any) -> None:
    servers, desired = six
    servers.operate(desired)
    for command in list_writes("first", 30):
        servers.route_when_up(desired.instances[0].address, *command)
    servers.wait_until(lambda: all(len(row) == 4 for rows in ask_all(servers, "CLUSTER", "SLOTS") for row in rows))
    pids = {address: process.pid for address, process in servers.processes.items()}
    free = read_free_space(f"{servers.directory}/new", pids, 1 << 30)
    assert 0 < free["memory_bytes"] < 1 << 30
    (disk,) = free["disks"]
    with (
        contextlib.closing(TargetCluster(list(servers.processes), servers.credentials)) as target,
        serve_files(str(servers.binary), getpass.getuser(), str) as source,
    ):
        source.pipeline(list_writes("old", 200))
        with pytest.raises(TransferError, match="15 MB free"):
            target.check_room(source, {}, [{**disk, "free_bytes": 15 << 20}])
        target.check_room(source, {}, [disk])
        target.copy(source)
    growth = preview_changes(servers.declare("aabbccdd"), servers.credentials, 30)["growth"]
    assert 2 << 20 < max(growth["d0"], growth["d1"]) < 9 << 20


def test_a_shard_leaves_only_if_the_others_have_room(servers: Any) -> None:
    fill(servers, "abcd")
    before = ask_all(servers, "DBSIZE")
    fewer = servers.declare("abc", replicas=0)
    with pytest.raises(ValidationError, match="target-lacks-memory"):
        servers.operate(fewer)
    assert ask_all(servers, "DBSIZE") == before
    with mock.patch.object(room, "measure_moves", return_value={}), pytest.raises(ExecutionError, match="has evicted"):
        servers.operate(fewer)
    remaining = sum(ask_all(servers, "DBSIZE"))
    assert remaining > sum(before) - 10
    ask_all(servers, "CONFIG", "SET", "maxmemory", "10mb")
    servers.operate(fewer)
    assert sum(ask_all(servers, "DBSIZE")) == remaining


def test_a_move_waits_for_a_replica_that_a_large_key_has_cut_off(six: Any) -> None:
    servers, desired = six
    servers.operate(desired)
    topology = servers.topology(desired)
    slot = servers.ask(desired.instances[0].address, "CLUSTER", "KEYSLOT", "large")
    source, target, _other = sorted(topology.list_serving_masters(), key=lambda master: slot not in master.slots)
    servers.route_when_up(source.address, "SET", "large", os.urandom(5_000_000))
    limits = ("client-output-buffer-limit", "replica 2mb 0 0", "repl-diskless-sync-delay", 6)
    servers.ask(target.address, "CONFIG", "SET", *limits)
    with (
        servers.client(source.address) as sender,
        servers.client(target.address) as receiver,
        servers.client(topology.list_replicas(target.id)[0].address) as replica,
        mock.patch.object(migrate, "MIGRATE_SECONDS", 3),
    ):
        ends = (migrate.MoveEndpoint(source.id, sender), migrate.MoveEndpoint(target.id, receiver, [replica]))
        migrate.move_slot(slot, *ends, migrate.Pace(), migrate.Progress(), keep_dir=str(servers.keep_dir))
        assert "sync_full:2" in receiver.call("INFO", "stats")
        assert replica.call("DBSIZE") == 1
