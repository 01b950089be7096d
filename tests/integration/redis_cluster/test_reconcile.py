# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module's functions on real servers."""

from __future__ import annotations

import os
import signal
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.topology.execute import ExecutionError
from module_utils.systems.redis_cluster.change.topology.migrate import Pace
from module_utils.systems.redis_cluster.change.topology.planner import plan_failover, plan_present, plan_spread
from module_utils.systems.redis_cluster.change.topology.reconcile import read_settled_topology, reconcile
from module_utils.systems.redis_cluster.read.report import build_report, check_writes
from module_utils.systems.redis_cluster.read.resp import CommandError, Credentials

Six = Any


def find_master_on(servers: Any, desired: Any, machine: str) -> str:
    _views, topology = read_settled_topology(desired.instances, servers.credentials, 20)
    return next(master.address for master in topology.list_serving_masters() if master.machine == machine)


def test_six_new_instances_become_a_cluster_and_stay_one(six: Six) -> None:
    servers, desired = six
    outcome = servers.operate(desired)
    assert sum("replica of" in sentence for sentence in outcome.done) == 3
    assert outcome.masters_by_machine == {"a": 1, "b": 1, "c": 1}
    assert [shard["slots"] for shard in outcome.shards] == [5462, 5461, 5461]
    report, topology = build_report(desired, servers.credentials)
    assert report["problems"] == []
    assert report["restart_order"][3:] == sorted(shard["master"] for shard in outcome.shards)
    assert check_writes(topology, servers.credentials) == []
    checked = servers.check(desired.instances[0].address)
    assert checked.returncode == 0, checked.stdout
    assert "All 16384 slots covered" in checked.stdout
    again = servers.operate(desired)
    assert (again.plan, again.done) == ([], [])


@pytest.mark.parametrize(("has_keys", "waiting"), [(False, 3), (True, 1)])
def test_replicas_wait_for_their_copies_together_only_in_a_new_cluster(
    servers: Any, has_keys: bool, waiting: int
) -> None:
    desired = servers.declare("abcabc")
    servers.start(*(instance.address for instance in desired.instances), more=["--repl-diskless-sync-delay", "3600"])
    if has_keys:
        masters = servers.declare("abc", replicas=0)
        servers.operate(masters)
        servers.route_when_up(masters.instances[0].address, "SET", "key", "value")
    with pytest.raises(ExecutionError, match="a replica of"):
        servers.operate(desired, timeout=5)
    assert sum(bool(member.master) for member in servers.topology(desired).list_running()) == waiting


def test_after_a_failover_nothing_is_moved_back_but_by_spread(six: Six) -> None:
    servers, desired = six
    servers.operate(desired)
    victim = find_master_on(servers, desired, "a")
    servers.kill(victim)
    others = [instance for instance in desired.instances if instance.address != victim]
    read_settled_topology(others, servers.credentials, 20)
    servers.start(victim)
    servers.wait_until(lambda: [p for p in servers.problems(desired) if "holds 2 of 3" not in p] == [])
    assert servers.operate(desired).plan == []
    report, _topology = build_report(desired, servers.credentials)
    assert report["majority_machine"] in ("b", "c")
    assert any("its loss would stop the cluster" in problem for problem in report["problems"])
    spread = servers.operate(desired, plan_spread)
    assert spread.masters_by_machine == {"a": 1, "b": 1, "c": 1}
    assert servers.problems(desired, 10) == []


@pytest.mark.slow
def test_spread_waits_for_a_replica_that_is_not_in_sync_yet(six: Six) -> None:
    servers, desired = six
    servers.operate(desired)
    servers.operate(desired, lambda wanted, now: plan_failover(wanted, now, ["a0", "a1"], to_master=False))
    replicas = [instance.address for instance in desired.instances if instance.machine == "a"]
    for address in replicas:
        servers.ask(address, "CONFIG", "SET", "masteruser", "unknown")
        servers.ask(address, "CLIENT", "KILL", "TYPE", "master")
    with pytest.raises(ExecutionError, match=r"a. is not in sync"):
        servers.operate(desired, plan_spread, timeout=1)
    for address in replicas:
        servers.ask(address, "CONFIG", "SET", "masteruser", "")
    assert servers.operate(desired, plan_spread).masters_by_machine == {"a": 1, "b": 1, "c": 1}


def test_a_machine_hands_over_and_takes_back(six: Six) -> None:
    servers, desired = six
    servers.operate(desired)
    outcome = servers.operate(
        desired,
        lambda desired_topology, topology: plan_failover(desired_topology, topology, ["a0", "a1"], to_master=False),
    )
    assert "a" not in outcome.masters_by_machine
    outcome = servers.operate(
        desired, lambda desired_topology, topology: plan_failover(desired_topology, topology, ["a0"], to_master=True)
    )
    assert outcome.masters_by_machine["a"] == 1


@pytest.mark.parametrize("stop_after", [2, *(pytest.param(n, marks=pytest.mark.slow) for n in (1, 4, 5))])
def test_a_half_built_cluster_is_completed(six: Six, stop_after: int) -> None:
    servers, desired = six
    _views, topology = read_settled_topology(desired.instances, servers.credentials, 20)
    plan = plan_present(desired, topology)
    executor = servers.executor(desired)
    executor.run(type(plan)(plan.steps[:stop_after], plan.names), topology)
    servers.operate(desired)
    assert servers.problems(desired, 10) == []


@pytest.mark.slow
def test_growing_in_portions_and_shrinking_again(six: Six) -> None:
    servers, desired = six
    servers.operate(desired)
    more = servers.declare("aaabbbcc")
    servers.start(*(i.address for i in more.instances if i.address not in servers.processes))
    for number in range(400):
        servers.route(desired.instances[0].address, "SET", f"key:{number}", str(number))
    outcome = servers.operate(more, max_slots=1500)
    assert (outcome.moved_slots, outcome.remaining_slots) == (1500, 2596)
    outcome = servers.operate(more, max_slots=5000)
    assert (outcome.moved_slots, outcome.remaining_slots) == (2596, 0)
    assert servers.problems(more, 10) == []
    assert [shard["slots"] for shard in outcome.shards if shard["slots"] != 4096] == []
    less = servers.declare("aabbcc", leaving=[i.address for i in more.instances if i not in desired.instances])
    outcome = servers.operate(less)
    assert outcome.moved_slots == 4096
    assert servers.problems(less, 10) == []
    assert [servers.route(desired.instances[0].address, "GET", f"key:{number}") for number in range(400)] == [
        str(n) for n in range(400)
    ]
    for address in less.leaving:
        with servers.client(address) as client:
            assert client.call("DBSIZE") == 0
            assert len(client.call("CLUSTER", "NODES").splitlines()) == 1


@pytest.mark.slow
def test_a_run_that_is_killed_while_it_moves_slots_is_taken_up_again(six: Six) -> None:
    servers, desired = six
    servers.operate(desired)
    more = servers.declare("aaabbbcc")
    servers.start(*(i.address for i in more.instances if i.address not in servers.processes))
    for number in range(2000):
        servers.route(desired.instances[0].address, "SET", f"key:{number}", str(number))
    child = os.fork()
    if not child:
        try:
            executor = servers.executor(more)
            executor.pace = Pace(batch_keys=1, pause_ms=20)
            reconcile(more, executor, lambda topology: plan_present(more, topology), is_check=False)
        finally:
            os._exit(1)
    _views, topology = read_settled_topology(desired.instances, servers.credentials, 20)
    old = {master.id: len(master.slots) for master in topology.list_serving_masters()}
    servers.wait_until(lambda: count_moved_slots(servers, more, old) > 40)
    os.kill(child, signal.SIGKILL)
    os.waitpid(child, 0)
    assert 40 < count_moved_slots(servers, more, old) < 4096
    servers.operate(more)
    assert servers.problems(more, 10) == []
    assert [servers.route(desired.instances[0].address, "GET", f"key:{number}") for number in range(0, 2000, 9)] == [
        str(number) for number in range(0, 2000, 9)
    ]


def count_moved_slots(servers: Any, desired: Any, before: dict[str, int]) -> int:
    """Return how many slots have left their former masters."""
    _views, topology = read_settled_topology(desired.instances, servers.credentials, 0)
    return sum(count - len(topology.members[node].slots) for node, count in before.items())


def test_a_slot_in_the_middle_of_its_move_is_moved_on(six: Six) -> None:
    servers, desired = six
    servers.operate(desired)
    _views, topology = read_settled_topology(desired.instances, servers.credentials, 20)
    source, target = topology.list_serving_masters()[:2]
    slot = min(source.slots)
    with servers.client(source.address) as one, servers.client(target.address) as two:
        key = next(f"k{n}" for n in range(10**6) if one.call("CLUSTER", "KEYSLOT", f"k{n}") == slot)
        one.call("SET", key, "new")
        two.call("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id)
        one.call("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id)
        # The copy that a move left behind when it was interrupted; the owner's own is the later one.
        two.call("ASKING")
        two.call("SET", key, "old")
    assert any("is half done" in problem for problem in servers.problems(desired))
    outcome = servers.operate(desired)
    assert any("complete the move" in sentence for sentence in outcome.done)
    with servers.client(target.address) as two:
        assert two.call("GET", key) == "new"
    assert servers.problems(desired, 10) == []


def test_a_dead_instance_is_replaced_by_an_empty_one(six: Six, tmp_path: Any) -> None:
    servers, desired = six
    servers.operate(desired)
    victim = next(i.address for i in desired.instances if i.address != find_master_on(servers, desired, i.machine))
    servers.kill(victim)
    (servers.directory / victim.replace(":", "-") / "nodes.conf").unlink()
    with pytest.raises(ValidationError, match="connection refused"):
        servers.operate(desired)
    servers.start(victim)
    # Until the others take the old one for dead, it is not forgotten.
    servers.wait_until(
        lambda: any(
            member.is_failed
            for member in read_settled_topology(desired.instances, servers.credentials, 5)[1].members.values()
        )
    )
    servers.operate(desired)
    assert servers.problems(desired, 10) == []


@pytest.mark.slow
def test_slots_without_a_master_and_without_keys_are_given_out_again(six: Six) -> None:
    servers, desired = six
    servers.operate(desired)
    _views, topology = read_settled_topology(desired.instances, servers.credentials, 20)
    masters = topology.list_serving_masters()
    slot = min(masters[0].slots)
    for master in masters:
        with servers.client(master.address) as client:
            client.call("CLUSTER", "DELSLOTS", slot)
    assert any("no master serves slot" in problem for problem in servers.problems(desired))
    servers.operate(desired)
    assert servers.problems(desired, 10) == []


def test_refusals_come_before_any_change(six: Six) -> None:
    servers, desired = six
    wrong = Credentials(password="wrong", timeout=3)
    with pytest.raises(ValidationError, match="the password is not accepted") as caught:
        read_settled_topology(desired.instances, wrong, 5)
    assert len(caught.value.messages) == 6
    with pytest.raises(ValidationError, match="it requires a password, and none was given"):
        read_settled_topology(desired.instances, Credentials(timeout=3), 5)
    with servers.client(desired.instances[0].address) as client:
        client.call("CLUSTER", "ADDSLOTS", 0)
        key = next(f"k{n}" for n in range(10**6) if client.call("CLUSTER", "KEYSLOT", f"k{n}") == 0)
        with pytest.raises(CommandError):
            client.call("SET", key, "1")
