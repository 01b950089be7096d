# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that operators have reported, on real servers. docs/systems/redis-cluster-repair.md has their repairs."""

from __future__ import annotations

import contextlib
import getpass
import shutil
from pathlib import Path
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.instance import snapshot
from module_utils.systems.redis_cluster.change.topology.execute import ExecutionError
from module_utils.systems.redis_cluster.change.topology.reconcile import preview_changes
from module_utils.systems.redis_cluster.change.transfer import TargetCluster, TransferError
from module_utils.systems.redis_cluster.read.discovery import FEW_KEYS
from module_utils.systems.redis_cluster.read.report import find_key_in_slots

from .filled_cluster import KEYS, LIBRARY, Cluster

slow = pytest.mark.slow


@pytest.fixture
def cluster(servers: Any) -> Cluster:
    return Cluster(servers)


@pytest.mark.parametrize("word", ["merge_keys", pytest.param("lose_data", marks=slow)])
def test_all_instances_have_lost_nodes_conf(servers: Any, cluster: Cluster, word: str) -> None:
    # Each of the two disks of a shard has a key that the other lacks.
    old, new = (find_key_in_slots(cluster.masters[0].slots, prefix) for prefix in ("old", "new"))
    cluster.send("SET", old, "1", "EX", 9000)
    servers.wait_for_replication(cluster.desired)
    servers.kill(cluster.replicas[0].address)
    cluster.send("DEL", old)
    cluster.send("SET", new, "1", "EX", 9000)
    cluster.lose_nodes_conf(*cluster.addresses)
    with pytest.raises(ValidationError, match=r"nodes.conf was lost. redis_cluster_allowed_repairs: \[merge_keys\]"):
        cluster.run()
    cluster.run(word)
    cluster.has_everything()
    assert min(cluster.send("TTL", old), cluster.send("TTL", new)) > 0
    assert {
        servers.ask(member, "CONFIG", "GET", "cluster-allow-reads-when-down")[1] for member in cluster.addresses
    } == {"no"}


@slow
@pytest.mark.parametrize(("count", "word"), [(1, "lose_data"), (2, "merge_keys")])
def test_a_replica_or_a_shard_has_lost_nodes_conf(cluster: Cluster, count: int, word: str) -> None:
    cluster.lose_nodes_conf(*[cluster.replicas[0].address, cluster.masters[0].address][:count])
    with pytest.raises(ValidationError, match=word):
        cluster.run()
    cluster.run(word)
    cluster.has_everything()


def test_two_of_three_masters_are_dead(servers: Any, cluster: Cluster) -> None:
    for member in cluster.masters[:2]:
        servers.kill(member.address)
    assert set(preview_changes(cluster.desired, servers.credentials, 0)["awaited_masters"]) == {
        member.name for member in cluster.masters[:2]
    }
    with pytest.raises(ValidationError, match=r"allowed_repairs: \[takeover\]"):
        cluster.run()
    cluster.run("takeover")
    assert preview_changes(cluster.desired, servers.credentials, 0)["awaited_masters"] == []
    cluster.has_everything()
    servers.start(*(member.address for member in cluster.masters[:2]))
    cluster.run()
    cluster.has_everything()


@slow
@pytest.mark.parametrize("is_merged", [False, True])
def test_a_whole_shard_is_dead(servers: Any, cluster: Cluster, is_merged: bool) -> None:
    dead = [cluster.replicas[0].address, cluster.masters[0].address]
    for address in dead:
        servers.kill(address)
    with pytest.raises(ValidationError, match="no replica has a copy"):
        cluster.run("takeover")
    cluster.run("lose_data")
    key = find_key_in_slots(cluster.masters[0].slots, "k")
    cluster.send("SET", key, "later")
    # It comes back after all, and must not take its slots back: that would delete the later writes.
    (cluster.lose_nodes_conf if is_merged else servers.start)(*dead)
    cluster.run("merge_keys" if is_merged else "lose_data")
    assert cluster.send("GET", key) == "later"
    if is_merged:
        cluster.has_everything()


@pytest.mark.parametrize("victim", [pytest.param(0, marks=slow), 1], ids=["source", "target"])
def test_one_end_of_a_half_done_move_fails_over(servers: Any, cluster: Cluster, victim: int) -> None:
    source, target = cluster.masters[:2]
    slot = min(source.slots)
    stays = find_key_in_slots({slot}, "a")
    moved = find_key_in_slots({slot}, "b")
    cluster.send("SET", stays, "1")
    tag = find_key_in_slots(target.slots, "many")
    cluster.send("MSET", *(f"{{{tag}}}{number}" for number in range(2 * FEW_KEYS)))
    servers.ask(target.address, "CLUSTER", "SETSLOT", slot, "IMPORTING", source.id)
    servers.ask(source.address, "CLUSTER", "SETSLOT", slot, "MIGRATING", target.id)
    cluster.send("SET", moved, "2")
    servers.wait_for_replication(cluster.desired)
    servers.kill(cluster.masters[victim].address)
    servers.wait_until(lambda: servers.ask(cluster.replicas[victim].address, "ROLE")[0] == "master")
    servers.start(cluster.masters[victim].address)
    assert f"the move of slot {slot} is half done" in cluster.run().unfinished
    assert cluster.send("MGET", stays, moved) == ["1", "2"]


@slow
def test_the_target_of_a_move_has_too_little_memory(servers: Any, cluster: Cluster) -> None:
    source, target = cluster.masters[:2]
    key = find_key_in_slots({min(source.slots)}, "big")
    cluster.send("SET", key, "x" * 27_000_000)
    servers.ask(source.address, "CLUSTER", "SETSLOT", min(source.slots), "MIGRATING", target.id)
    servers.ask(target.address, "CONFIG", "SET", "maxmemory", 1)
    with pytest.raises(ExecutionError, match="OOM"):
        cluster.run()
    servers.ask(target.address, "CONFIG", "SET", "maxmemory", 0)
    cluster.run()
    assert servers.ask(target.address, "STRLEN", key) == 27_000_000


@slow
@pytest.mark.parametrize("closed", "ac")
def test_a_closed_bus_port_is_named(servers: Any, closed: str) -> None:
    desired = servers.declare("aabbcc")
    for member in desired.instances:
        servers.start(member.address, more=["--cluster-announce-bus-port", "9"] * (member.machine == closed))
    with pytest.raises(ExecutionError, match=f"cannot reach {closed}0 on port 9 .*bus.*firewall of {closed}") as caught:
        servers.operate(desired, timeout=8)
    assert "cannot reach b" not in str(caught.value)


@slow
def test_an_absent_member_that_announced_another_port_stays(servers: Any, cluster: Cluster) -> None:
    replica = cluster.replicas[0]
    master = cluster.masters[0]
    servers.ask(replica.address, "CONFIG", "SET", "cluster-announce-port", 9)
    servers.wait_until(lambda: all(":9@" in servers.ask(member, "CLUSTER", "NODES") for member in cluster.addresses))
    assert cluster.run().plan == []
    servers.kill(replica.address)
    assert cluster.run().plan == cluster.run("remove").plan == []
    assert replica.id in servers.ask(master.address, "CLUSTER", "NODES")


def test_a_replica_cannot_log_in_or_was_reset(servers: Any, cluster: Cluster) -> None:
    address = cluster.replicas[0].address
    servers.ask(address, "CONFIG", "SET", "masterauth", "another-password")
    servers.ask(address, "CLIENT", "KILL", "TYPE", "master")
    with pytest.raises(ExecutionError, match="does not accept its login") as caught:
        cluster.run(timeout=1)
    assert "another-password" not in str(caught.value)
    servers.ask(address, "CONFIG", "SET", "masterauth", servers.credentials.password)
    servers.ask(address, "CLUSTER", "RESET", "SOFT")
    servers.ask(cluster.replicas[1].address, "CLUSTER", "RESET", "HARD")
    cluster.run()
    cluster.has_everything()


@slow
@pytest.mark.parametrize("is_master", [False, True])
def test_a_machine_is_a_copy_of_another(servers: Any, cluster: Cluster, is_master: bool) -> None:
    original = (cluster.masters if is_master else cluster.replicas)[0]
    cluster.desired = servers.declare("aabbccd")
    copy = cluster.desired.instances[6].address
    shutil.copytree(servers.get_data_dir(original.address), servers.get_data_dir(copy))
    servers.start(copy)
    assert (
        f"d0 has the same id as {original.name}"
        in preview_changes(cluster.desired, servers.credentials, 10)["errors"][0]
    )
    assert "d0 has the same id" in servers.problems(cluster.desired)[0]
    cluster.run("reset_copy", *["lose_data"] * is_master)
    assert servers.ask(original.address, "CLUSTER", "MYID") == original.id != servers.ask(copy, "CLUSTER", "MYID")
    cluster.has_everything()


def test_a_snapshot_is_restored_with_its_functions(six: Any, tmp_path: Path) -> None:
    servers, desired = six
    seeds = [member.address for member in desired.instances]
    with pytest.raises(TransferError, match="0 of 16384 slots"):
        TargetCluster(seeds, servers.credentials)
    servers.operate(desired)
    binary = tmp_path / "redis-server"
    file = tmp_path / "taken.rdb"
    binary.symlink_to("/usr/bin/redis-check-rdb")
    file.write_bytes(b"REDIS0009\xff" + bytes(8))
    with snapshot.serve_snapshot(str(binary), getpass.getuser(), str(file)) as alone:
        alone.pipeline([*(["SET", key, key] for key in KEYS), ["HSET", "hash", "a", "b"], ["EXPIRE", "hash", 600]])
        alone.pipeline([["FUNCTION", "LOAD", LIBRARY], ["SAVE"]])
        shutil.copy(Path(alone.call("CONFIG", "GET", "dir")[1]) / "dump.rdb", file)
    with (
        contextlib.closing(TargetCluster(seeds, servers.credentials)) as target,
        snapshot.serve_snapshot(str(binary), getpass.getuser(), str(file)) as source,
    ):
        for expected in ((302, 0, ["greetings"]), (0, 302, [])):
            for is_check in (True, False):
                result = target.copy(source, is_check=is_check)
                assert (result.copied, result.present, result.libraries) == expected
        source.call("MOVE", "hash", 3)
        with pytest.raises(TransferError, match="keys in db3"):
            target.copy(source)
    assert [servers.route_when_up(seeds[0], "GET", key) for key in KEYS] == KEYS
    assert {servers.route_when_up(seeds[0], "FCALL", "hello", 1, key) for key in KEYS[:30]} == {"hi"}
    assert servers.route_when_up(seeds[0], "HGET", "hash", "a") == "b"
    assert 0 < servers.route_when_up(seeds[0], "TTL", "hash") <= 600
