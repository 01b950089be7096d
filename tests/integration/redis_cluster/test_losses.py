# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No step of a run, and no advice that it prints, loses a key without consent. Real servers."""

from __future__ import annotations

import functools
import getpass
import re
import shutil
import signal
import socket
import struct
from dataclasses import replace
from typing import Any
from unittest import mock

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.instance.snapshot import serve_snapshot
from module_utils.systems.redis_cluster.change.topology.builder import TopologyPlan
from module_utils.systems.redis_cluster.change.topology.execute import ExecutionError
from module_utils.systems.redis_cluster.change.topology.planner import plan_failover, plan_present, plan_spread
from module_utils.systems.redis_cluster.change.topology.reconcile import preview_changes, reconcile
from module_utils.systems.redis_cluster.change.topology.steps import BackUp
from module_utils.systems.redis_cluster.change.topology.takeover import take_over
from module_utils.systems.redis_cluster.config.slots import compute_slot
from module_utils.systems.redis_cluster.read.report import build_report, check_writes, find_key_in_slots
from module_utils.systems.redis_cluster.read.resp import Client

from .filled_cluster import KEYS, Cluster

slow = pytest.mark.slow


@pytest.fixture
def cluster(servers: Any) -> Cluster:
    return Cluster(servers)


def stop_all(cluster: Cluster) -> None:
    """Freeze all first, so that no replica is elected in between."""
    for address in cluster.addresses:
        cluster.servers.send(address, signal.SIGSTOP)
    for address in cluster.addresses:
        cluster.servers.kill(address)


def list_keys(cluster: Cluster, shard: int) -> list[str]:
    return [key for key in KEYS if compute_slot(key) in cluster.masters[shard].slots]


def read_copy(servers: Any, text: str) -> dict[str, str]:
    """Return the keys in the file that a step or an error names."""
    (path,) = re.findall(r"keys in (/\S+\.rdb)", text)
    with serve_snapshot(str(servers.binary), getpass.getuser(), path) as client:
        return {key: client.call("GET", key) for key in client.call("KEYS", "*")}


def swap_machines(cluster: Cluster) -> list[str]:
    """Stop all, and let a and b swap their addresses. Return the names of the instances of b."""
    stop_all(cluster)
    a0, a1, b0, b1, *rest = cluster.desired.instances
    swapped = []
    for first, second in ((a0, b0), (a1, b1)):
        cluster.servers.swap(first.address, second.address)
        swapped += [replace(first, host=second.host), replace(second, host=first.host)]
    cluster.desired = replace(cluster.desired, instances=(*swapped, *rest))
    return ["b0", "b1"]


@pytest.mark.parametrize("is_given_up", [False, pytest.param(True, marks=slow)])
def test_a_replica_that_has_copied_another_master_is_not_promoted(
    servers: Any, cluster: Cluster, is_given_up: bool
) -> None:
    """A and b swap addresses. a boots, and b is late."""
    shard = next(index for index, master in enumerate(cluster.masters) if master.machine == "b")
    other = next(index for index, master in enumerate(cluster.masters) if master.machine == "a")
    late = swap_machines(cluster)
    replica = cluster.replicas[shard]
    servers.start(*(instance.address for instance in cluster.desired.instances if instance.name not in late))
    servers.wait_until(lambda: "master_link_status:up" in servers.ask(replica.address, "INFO", "replication"))
    assert set(servers.ask(replica.address, "KEYS", "*")) == set(list_keys(cluster, other))
    with pytest.raises(ValidationError, match=f"{replica.name} has copied another master.*Bring b0, b1 back") as caught:
        servers.run_role(cluster.desired, "takeover", absent=late)
    assert "[takeover]" not in str(caught.value)
    if is_given_up:
        servers.run_role(cluster.desired, "lose_data", absent=late)
        with pytest.raises(ValidationError, match=f"b0 has {len(list_keys(cluster, shard))} keys that"):
            servers.run_role(cluster.desired)
    servers.follow_advice(cluster.desired)
    cluster.has_everything()


@slow
def test_the_run_starts_no_replica_at_the_address_of_another_master(servers: Any, cluster: Cluster) -> None:
    late = swap_machines(cluster)
    servers.follow_advice(cluster.desired, absent=late)
    assert [cluster.send("GET", key) for key in KEYS] == KEYS
    servers.follow_advice(cluster.desired)
    cluster.has_everything()


@pytest.mark.parametrize(
    ("fault", "is_replica_up"),
    [
        ("damaged", True),
        *(pytest.param(fault, True, marks=slow) for fault in ("cut", "empty", "new")),
        *(pytest.param(fault, False, marks=slow) for fault in ("damaged", "cut", "new")),
    ],
)
def test_a_master_with_less_data_than_its_replica_is_not_started(
    servers: Any, cluster: Cluster, fault: str, is_replica_up: bool
) -> None:
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    count = len(list_keys(cluster, 0))
    stop_all(cluster)
    if fault in ("damaged", "cut"):
        servers.damage_aof(master.address)
    else:
        shutil.rmtree(servers.get_data_dir(master.address) / ("appendonlydir" if fault == "empty" else ""))
    if fault == "cut":
        servers.cut_aof(master.address)
    if is_replica_up:
        servers.start(*(address for address in cluster.addresses if address != master.address))
    with pytest.raises(ValidationError, match=rf"(?=.*{replica.name} .* {count} keys).*\[takeover\]") as caught:
        servers.run_role(cluster.desired)
    assert "check-aof" not in str(caught.value)
    servers.run_role(cluster.desired, "takeover")
    cluster.has_everything()
    assert bool(list(servers.keep_dir.glob(f"{master.name}-*/*/*.aof"))) == (fault in ("damaged", "cut"))


@slow
@pytest.mark.parametrize("word", ["takeover", "lose_data"])
def test_a_replica_is_not_connected_to_a_master_that_has_lost_keys(servers: Any, cluster: Cluster, word: str) -> None:
    """All boot at new addresses, one with a cut AOF. They find each other only through the run."""
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    keys = list_keys(cluster, 0)
    stop_all(cluster)
    servers.damage_aof(master.address)
    servers.cut_aof(master.address)
    moved = [replace(entry, host=entry.host.replace("127.0.0.", "127.0.9.")) for entry in cluster.desired.instances]
    for old, new in zip(cluster.desired.instances, moved):
        servers.get_data_dir(old.address).rename(servers.get_data_dir(new.address))
    cluster.desired = replace(cluster.desired, instances=tuple(moved))
    servers.start(*(instance.address for instance in moved))
    with pytest.raises(ValidationError, match=rf"{replica.name} has \d+ keys that its master {master.name} lacks"):
        cluster.run()
    done = cluster.run(word).done
    if word == "takeover":
        cluster.has_everything()
    else:
        lost = sum(cluster.send("GET", key) is None for key in keys)
        assert done[0].startswith(f"discard {lost} keys of {replica.name}")
        assert read_copy(servers, done[0]) == {key: key for key in keys}


def test_a_takeover_gets_a_higher_epoch_than_the_former_master(servers: Any, cluster: Cluster) -> None:
    """The hard case: the replica is alone, has the address of another member, and its master has the highest epoch."""
    replica = cluster.replicas[0]
    servers.ask(cluster.masters[0].address, "CLUSTER", "BUMPEPOCH")
    epoch = servers.topology(cluster.desired).members[replica.master].view.myself.epoch
    servers.wait_until(lambda: f"cluster_my_epoch:{epoch}\r" in servers.ask(replica.address, "CLUSTER", "INFO"))
    stop_all(cluster)
    address = cluster.replicas[1].address
    servers.swap(replica.address, address)
    servers.start(address)
    servers.wait_until(lambda: "noaddr" in servers.ask(address, "CLUSTER", "NODES"))
    with servers.client(address) as client:
        take_over(client)
    promoted = servers.topology(cluster.desired).members[replica.id]
    assert promoted.serves_slots
    assert promoted.view.myself.epoch > epoch


@slow
def test_a_replica_that_was_only_stopped_starts_without_consent(servers: Any, cluster: Cluster) -> None:
    replica = cluster.replicas[0]
    key = list_keys(cluster, 0)[0]
    servers.kill(replica.address)
    cluster.send("DEL", key)
    # Its master has run since before its last write. Both times are known to a second.
    for path in servers.get_data_dir(replica.address).glob("*/*"):
        path.touch()
    assert servers.run_role(cluster.desired) == []
    assert cluster.send("GET", key) is None


@slow
@pytest.mark.parametrize("has_own_key", [False, True])
def test_an_old_copy_on_a_master_is_not_taken_for_a_move(servers: Any, cluster: Cluster, has_own_key: bool) -> None:
    """After a failover, Redis can leave the old master with its keys and without slots; see the next test."""
    old = cluster.masters[0]
    new = cluster.replicas[0]
    key = list_keys(cluster, 0)[0]
    servers.kill(old.address)
    servers.wait_until(lambda: servers.ask(new.address, "ROLE")[0] == "master")
    path = servers.get_data_dir(old.address) / "nodes.conf"
    ranges = f" {min(old.slots)}-{max(old.slots)}"
    text = re.sub(
        rf"(?m)^({new.id} \S+) slave \S+(.*)$", rf"\1 master -\2{ranges}", path.read_text().replace(ranges, "")
    )
    path.write_text(text)
    if has_own_key:
        cluster.send("DEL", key)
    servers.start(old.address)
    if has_own_key:
        with pytest.raises(ValidationError, match=r"lack 1 of these keys.*merge_keys.*lose_data"):
            cluster.run()
    outcome = cluster.run(*["lose_data"] * has_own_key)
    assert (outcome.moved_slots, [text for text in outcome.unfinished if "half done" in text]) == (0, [])
    if has_own_key:
        assert read_copy(servers, outcome.done[0])[key] == key
        cluster.send("SET", key, key)
    cluster.has_everything()


@slow
def test_a_replica_that_takes_itself_for_a_master_is_attached_again(servers: Any, cluster: Cluster) -> None:
    """After a failover, the new replica can get a late UPDATE about itself. Its format is in src/cluster.h."""
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    epoch = int(master.view.cluster["cluster_current_epoch"]) + 1
    header = struct.pack(">4sIHHHH24x40s", b"RCmb", 2256 + 2096, 1, 0, 7, 0, master.id.encode()).ljust(2256, b"\0")
    with socket.create_connection((replica.address.partition(":")[0], replica.bus_port)) as bus:
        bus.sendall(header + struct.pack(">Q40s2048x", epoch, replica.id.encode()))
        servers.wait_until(lambda: "myself,master" in servers.ask(replica.address, "CLUSTER", "NODES"))
    assert cluster.run().moved_slots == 0
    cluster.has_everything()
    assert servers.ask(replica.address, "DBSIZE") == len(list_keys(cluster, 0))


@slow
def test_keys_on_their_way_are_kept_if_the_target_of_a_move_dies(servers: Any, cluster: Cluster) -> None:
    source = cluster.masters[0]
    target = cluster.masters[1]
    key = list_keys(cluster, 0)[0]
    cluster.send("EXPIRE", key, 9000)
    servers.ask(source.address, "CLUSTER", "SETSLOT", compute_slot(key), "MIGRATING", target.id)
    call = Client.call

    def kill_after_migrate(client: Client, *words: Any) -> Any:
        reply = call(client, *words)
        if words[0] == "MIGRATE":
            servers.kill(target.address)
        return reply

    with mock.patch.object(Client, "call", kill_after_migrate), pytest.raises(ExecutionError) as caught:
        cluster.run()
    assert read_copy(servers, str(caught.value))[key] == key


@pytest.mark.parametrize("does_target_die", [True, False])
def test_keys_on_their_way_survive_a_run_that_is_killed(servers: Any, cluster: Cluster, does_target_die: bool) -> None:
    source = cluster.masters[0]
    target = cluster.masters[1]
    key = list_keys(cluster, 0)[0]
    servers.ask(source.address, "CLUSTER", "SETSLOT", compute_slot(key), "MIGRATING", target.id)
    call = Client.call

    def end_after_migrate(client: Client, *words: Any) -> Any:
        reply = call(client, *words)
        if words[0] == "MIGRATE":
            raise KeyboardInterrupt
        return reply

    with mock.patch.object(Client, "call", end_after_migrate), pytest.raises(KeyboardInterrupt):
        cluster.run()
    if does_target_die:
        servers.kill(target.address)
        servers.start(target.address)
    warnings = [warning for warning in cluster.run().warnings if "keys may be missing" in warning]
    assert [read_copy(servers, warning)[key] for warning in warnings] == [key] * does_target_die
    assert len(list(servers.keep_dir.glob("*.rdb"))) == does_target_die


@slow
def test_a_cut_off_nodes_conf_is_set_aside(servers: Any, cluster: Cluster) -> None:
    """The server does not start with it. Reported in https://github.com/redis/redis/issues/13353."""
    stop_all(cluster)
    for member in (cluster.masters[0], cluster.replicas[1]):
        path = servers.get_data_dir(member.address) / "nodes.conf"
        path.write_text(path.read_text().partition("vars ")[0] + "va")
    servers.follow_advice(cluster.desired)
    cluster.has_everything()
    assert sum(path.read_text().endswith("va") for path in servers.keep_dir.glob("*/nodes.conf")) == 2


@slow
def test_the_test_write_goes_to_the_announced_address(servers: Any, cluster: Cluster) -> None:
    """Clients are sent to a port without a server. Like https://github.com/redis/redis/issues/11208."""
    master = cluster.masters[0]
    servers.ask(master.address, "CONFIG", "SET", "cluster-announce-port", 9)
    servers.wait_until(lambda: all(":9@" in servers.ask(address, "CLUSTER", "NODES") for address in cluster.addresses))
    (error,) = check_writes(servers.topology(cluster.desired), servers.credentials)
    assert error.text.startswith(f"clients cannot reach {master.name} at the address that it announces")


@slow
def test_a_replica_that_an_operator_holds_back_is_not_promoted(servers: Any, cluster: Cluster) -> None:
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    servers.operate(cluster.desired, lambda desired, now: plan_failover(desired, now, [master.name], to_master=False))
    servers.ask(master.address, "CONFIG", "SET", "cluster-replica-no-failover", "yes")
    assert f"no replica would take over from {replica.name}" in str(
        build_report(cluster.desired, servers.credentials)[0]
    )
    servers.wait_until(lambda: len(servers.problems(cluster.desired)) == 1)
    servers.operate(cluster.desired, plan_spread)
    assert servers.ask(master.address, "ROLE")[0] == "slave"
    with pytest.raises(ValidationError, match="cluster-replica-no-failover is on"):
        plan_failover(cluster.desired, servers.topology(cluster.desired), [replica.name], to_master=False)


@slow
def test_a_former_master_that_boots_late_leaves_a_copy_of_its_keys(servers: Any, cluster: Cluster) -> None:
    """Its replica missed a write and took over. No run is there to compare them, so the server deletes that key."""
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    servers.kill(replica.address)
    cluster.send("SET", key := find_key_in_slots(master.slots, "late"), "x")
    servers.kill(master.address)
    servers.run_role(cluster.desired, "takeover", "lose_data", absent=[master.name])
    servers.boot(master.address)
    servers.wait_until(lambda: not list(servers.get_data_dir(master.address).glob("appendonlydir/*.1.incr.aof")))
    assert cluster.send("GET", key) is None
    (copy,) = servers.get_data_dir(master.address).glob("before-start/*")
    assert key in servers.read_saved_keys(copy)


@slow
def test_the_takeover_by_a_replica_that_was_stopped_needs_consent_to_the_loss(servers: Any, cluster: Cluster) -> None:
    master = cluster.masters[0]
    replica = cluster.replicas[0]
    servers.kill(replica.address)
    cluster.send("SET", find_key_in_slots(master.slots, "late"), "x")
    servers.kill(master.address)
    servers.start(replica.address)
    with pytest.raises(ValidationError, match=f"LOSES ALL WRITES .* Bring {master.machine} back instead"):
        servers.run_role(cluster.desired, "takeover", absent=[master.name])
    steps = servers.run_role(cluster.desired, "takeover", "lose_data", absent=[master.name])
    assert steps[0].startswith(f"go on without the keys that only {master.name} has")


def test_lose_data_covers_no_loss_that_the_plan_has_not_shown(servers: Any, cluster: Cluster) -> None:
    desired = servers.declare("aabbccd", masters=3, allowed_repairs=["lose_data"])
    new = desired.instances[-1].address
    servers.start(new)
    shown = preview_changes(desired, servers.credentials, 10)["losses"]
    servers.ask(new, "CLUSTER", "ADDSLOTSRANGE", 0, 16383)
    servers.route_when_up(new, "SET", "late", "x")

    def run(planned_losses: list[str]) -> list[str]:
        planner = functools.partial(plan_present, desired)
        executor = servers.executor(desired)
        return reconcile(desired, executor, planner, is_check=False, planned_losses=planned_losses).done

    with pytest.raises(ValidationError, match="not in the plan, and loses data: discard 1 keys of d0"):
        run(shown)
    assert servers.ask(new, "GET", "late") == "x"
    assert run(preview_changes(desired, servers.credentials, 10)["losses"])[0].startswith("discard 1 keys of d0")


def test_keys_in_the_slots_of_a_dead_shard_are_counted(servers: Any, cluster: Cluster) -> None:
    holder, dead = cluster.masters[:2]
    for slot in sorted(dead.slots)[:3]:
        servers.ask(holder.address, "CLUSTER", "SETSLOT", slot, "IMPORTING", dead.id)
        with servers.client(holder.address) as client:
            client.call("ASKING")
            client.call("SET", find_key_in_slots({slot}, "stray"), "x")
        servers.ask(holder.address, "CLUSTER", "SETSLOT", slot, "STABLE")
    for member in (cluster.replicas[1], dead):
        servers.kill(member.address)
    with pytest.raises(ValidationError, match="lack 3 of these keys"):
        cluster.run()


@slow
def test_keys_that_cannot_be_copied_are_not_discarded(servers: Any, cluster: Cluster) -> None:
    """A replica has copied another master. It answers reads of these keys with MOVED."""
    shard = next(index for index, master in enumerate(cluster.masters) if master.machine == "b")
    late = swap_machines(cluster)
    replica = cluster.replicas[shard]
    servers.start(*(instance.address for instance in cluster.desired.instances if instance.name not in late))
    servers.wait_until(lambda: "master_link_status:up" in servers.ask(replica.address, "INFO", "replication"))
    plan = TopologyPlan((BackUp(replica.id, 1),), {replica.id: replica.name})
    with pytest.raises(ValidationError, match=f"cannot copy all keys of {replica.name}.*send SAVE"):
        servers.executor(cluster.desired).run(plan, servers.topology(cluster.desired))
