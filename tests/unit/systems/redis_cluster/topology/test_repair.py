# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans that repair, replace, refuse and hand over."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.topology.planner import plan_failover, plan_present, plan_spread
from module_utils.systems.redis_cluster.change.topology.steps import Move, Promote, Replicate
from module_utils.systems.redis_cluster.config.desired import DesiredTopology
from module_utils.systems.redis_cluster.config.slots import SLOTS

Declare = Callable[..., DesiredTopology]
FakeCluster = Any


def test_a_dead_replica_at_the_same_address_is_replaced(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    dead_replica = cluster.kill("10.0.0.2:7001")
    with pytest.raises(ValidationError, match="b1 does not answer: start it"):
        plan_present(desired, cluster.read_topology(desired))
    cluster.add("10.0.0.2", 7001, "b")
    cluster.reconcile(desired)
    assert dead_replica.id not in cluster.nodes


def test_new_replicas_are_attached_before_others_change_their_master(
    cluster: FakeCluster, declare_topology: Declare
) -> None:
    desired = declare_topology("abcabc")
    cluster.populate(desired)
    # a1 is on the machine of its master a0. Only an exchange of replicas corrects that.
    cluster.build(["10.0.0.1:7000", "10.0.0.1:7001"], ["10.0.0.2:7000", "10.0.0.3:7001"], ["10.0.0.3:7000"])
    plan = plan_present(desired, cluster.read_topology(desired))
    replica_names = [plan.names[step.node] for step in plan.steps if isinstance(step, Replicate)]
    assert replica_names[0] == "b1"
    cluster.reconcile(desired)


def test_a_dead_machine_is_replaced_by_another(cluster: FakeCluster, declare_topology: Declare) -> None:
    old_topology = declare_topology("aabbcc")
    new_topology = declare_topology("aabbdd")
    cluster.populate(old_topology)
    cluster.reconcile(old_topology)
    cluster.kill("10.0.0.3:7000")
    cluster.kill("10.0.0.3:7001")
    cluster.add("10.0.0.4", 7000, "d")
    cluster.add("10.0.0.4", 7001, "d")
    with pytest.raises(ValidationError, match="dead member that is not declared"):
        plan_present(new_topology, cluster.read_topology(new_topology))
    cluster.reconcile(declare_topology("aabbdd", allowed_repairs=["remove"]))


def test_an_unreachable_member_is_not_forgotten(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    cluster.kill("10.0.0.2:7001", failed=False)
    new_topology = declare_topology("aabccc", allowed_repairs=["remove"], masters=3)
    cluster.add("10.0.0.3", 7002, "c")
    with pytest.raises(ValidationError, match="other members still reach it"):
        plan_present(new_topology, cluster.read_topology(new_topology))


def test_lost_slots_are_assigned_empty_only_when_allowed(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    master = next(node for node in cluster.nodes.values() if node.slots)
    replica = next(node for node in cluster.nodes.values() if node.master == master.id)
    for node in (replica, master):
        cluster.kill(node.address)
    # Master and replica are dead. Empty instances start at their addresses.
    for node in (replica, master):
        cluster.add(*node.address.split(":")[:1], int(node.address.split(":")[1]), node.machine)
    with pytest.raises(ValidationError, match="lose_data"):
        plan_present(desired, cluster.read_topology(desired))
    cluster.reconcile(declare_topology("aabbcc", allowed_repairs=["lose_data"]), may_lose=True)


def test_without_a_quorum_a_dead_master_is_replaced_only_if_takeover_is_allowed(
    cluster: FakeCluster, declare_topology: Declare
) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    master = next(node for node in cluster.nodes.values() if node.slots)
    master.alive = False
    master.failed = True
    cluster.add(*master.address.split(":")[:1], int(master.address.split(":")[1]), master.machine)
    with pytest.raises(ValidationError, match="takeover"):
        plan_present(desired, cluster.read_topology(desired))
    cluster.reconcile(declare_topology("aabbcc", allowed_repairs=["takeover"]), may_lose=True)


@pytest.mark.parametrize("newest", [0, 1])
def test_the_replica_with_the_newest_copy_is_promoted_by_force(
    cluster: FakeCluster, declare_topology: Declare, newest: int
) -> None:
    desired = declare_topology("aaabbbccc", replicas=2, allowed_repairs=["takeover"])
    cluster.populate(desired)
    cluster.reconcile(desired)
    master = next(node for node in cluster.nodes.values() if node.slots)
    master.alive = False
    master.failed = True
    replicas = [node for node in cluster.nodes.values() if node.master == master.id]
    for index, node in enumerate(replicas):
        node.link = "down"
        node.offset = 900 if index == newest else 100
    host, port = master.address.split(":")
    cluster.add(host, int(port), master.machine)
    plan = plan_present(desired, cluster.read_topology(desired))
    assert [step for step in plan.steps if isinstance(step, Promote)] == [Promote(replicas[newest].id, is_forced=True)]


@pytest.mark.parametrize("stop_after", range(8))
def test_a_half_built_cluster_is_completed(cluster: FakeCluster, declare_topology: Declare, stop_after: int) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    for step in plan_present(desired, cluster.read_topology(desired)).steps[:stop_after]:
        cluster.apply(step)
    cluster.reconcile(desired)


@pytest.mark.parametrize("stop_after", range(6))
def test_an_interrupted_growth_is_completed(cluster: FakeCluster, declare_topology: Declare, stop_after: int) -> None:
    cluster.populate(declare_topology("aabbcc"))
    cluster.reconcile(declare_topology("aabbcc"))
    desired = declare_topology("aaabbbcc", allow_data_move=True)
    cluster.add("10.0.0.1", 7002, "a")
    cluster.add("10.0.0.2", 7002, "b")
    for step in plan_present(desired, cluster.read_topology(desired)).steps[:stop_after]:
        cluster.apply(step)
    cluster.reconcile(desired)


def test_instances_with_slots_that_do_not_know_each_other_are_joined(
    cluster: FakeCluster, declare_topology: Declare
) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    for index, node in enumerate(list(cluster.nodes.values())[:3]):
        node.slots = set(range(SLOTS * index // 3, SLOTS * (index + 1) // 3))
        node.epoch = index + 1
    cluster.reconcile(desired)


def test_keys_on_an_instance_to_be_joined_are_not_thrown_away(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbccd", masters=3)
    cluster.add("10.0.0.4", 7000, "d").keys = {5: 1}
    small_topology = declare_topology("aabbcc")
    cluster.populate(small_topology)
    cluster.reconcile(small_topology)
    with pytest.raises(ValidationError, match="d0 holds 1 keys but does not belong"):
        plan_present(desired, cluster.read_topology(desired))
    cluster.reconcile(declare_topology("aabbccd", masters=3, allowed_repairs=["lose_data"]), may_lose=True)


def test_members_of_another_cluster_are_not_taken_from_it(cluster: FakeCluster, declare_topology: Declare) -> None:
    other = declare_topology("dddeee")
    cluster.populate(other)
    cluster.reconcile(other)
    desired = declare_topology("aabbccd", masters=3)
    for instance in desired.instances[:6]:
        cluster.add(instance.host, instance.port, instance.machine)
    with pytest.raises(ValidationError, match="not declared"):
        plan_present(desired, cluster.read_topology(desired))
    # The plan is also refused if the declared cluster is the bigger one.
    cluster.foreign_ids = {node.id for node in cluster.nodes.values() if node.slots or node.master}
    cluster.had_all_slots = False
    small_topology = declare_topology("aabbcc")
    cluster.reconcile(small_topology)
    for node in cluster.nodes.values():
        node.keys = dict.fromkeys(list(node.slots)[:9], 1)
    for node in cluster.nodes.values():
        if node.address.startswith(("10.0.0.4", "10.0.0.5")):
            node.keys = {}
    with pytest.raises(ValidationError, match="d0 belongs to another cluster"):
        plan_present(desired, cluster.read_topology(desired))


def test_undeclared_members_are_not_drained_unless_allowed(cluster: FakeCluster, declare_topology: Declare) -> None:
    cluster.populate(declare_topology("aabbccdd"))
    cluster.reconcile(declare_topology("aabbccdd"))
    with pytest.raises(ValidationError) as error_info:
        plan_present(declare_topology("aabbcc"), cluster.read_topology(declare_topology("aabbcc")))
    assert len(error_info.value.messages) == 2
    assert "member-removal" in error_info.value.messages[0]


@pytest.mark.parametrize("receiver_knows", [True, False])
def test_an_interrupted_move_of_a_slot_is_completed(
    cluster: FakeCluster, declare_topology: Declare, receiver_knows: bool
) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    first, second = [node for node in cluster.nodes.values() if node.slots][:2]
    slot = min(first.slots)
    first.migrating[slot] = second.id
    if receiver_knows:
        second.importing[slot] = first.id
    first.keys = {slot: 1}
    second.keys = {slot: 2}
    cluster.reconcile(desired)
    assert slot in second.slots
    assert second.keys[slot] == 3


def test_a_move_without_a_migrating_source_is_completed_or_cancelled(
    cluster: FakeCluster, declare_topology: Declare
) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    first, second = [node for node in cluster.nodes.values() if node.slots][:2]
    low = min(first.slots)
    high = max(first.slots)
    second.importing[low] = first.id
    first.migrating[high] = first.id
    cluster.reconcile(desired)
    assert not second.importing
    assert not first.migrating
    assert high in first.slots


def test_unassigned_slots_go_to_the_master_that_holds_their_keys(
    cluster: FakeCluster, declare_topology: Declare
) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    first, second = [node for node in cluster.nodes.values() if node.slots][:2]
    slot = min(first.slots)
    first.slots.discard(slot)
    second.keys[slot] = 4
    cluster.reconcile(desired, may_lose=True)
    assert slot in second.slots
    first.keys[slot + 1] = second.keys[slot + 1] = 1
    first.slots.discard(slot + 1)
    with pytest.raises(ValidationError, match=r"both .* hold keys in slots"):
        plan_present(desired, cluster.read_topology(desired))


def test_spread_balances_the_masters_after_a_failover(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    assert plan_spread(desired, cluster.read_topology(desired)).steps == ()
    for node in [node for node in cluster.nodes.values() if node.machine == "a" and node.slots]:
        cluster.hand_over(node, next(other for other in cluster.nodes.values() if other.master == node.id))
    assert plan_present(desired, cluster.read_topology(desired)).steps == ()
    plan = plan_spread(desired, cluster.read_topology(desired))
    assert [type(step) for step in plan.steps] == [Promote]
    # A run promotes only new instances, and so does not undo a failover by hand.
    assert plan_spread(desired, cluster.read_topology(desired), ["a0", "a1"]).steps == plan.steps
    assert plan_spread(desired, cluster.read_topology(desired), ["new"]).steps == ()
    cluster.run(plan)
    assert max(cluster.read_topology(desired).count_masters_by_machine().values()) == 1


def test_spread_waits_for_replicas_that_are_out_of_sync(cluster: FakeCluster, declare_topology: Declare) -> None:
    """A master that gets slots must have their keys."""
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    for node in [node for node in cluster.nodes.values() if node.machine == "a" and node.slots]:
        cluster.hand_over(node, next(other for other in cluster.nodes.values() if other.master == node.id))
    assert plan_spread(desired, cluster.read_topology(desired)).steps
    for node in cluster.nodes.values():
        node.link = "down"
    assert plan_spread(desired, cluster.read_topology(desired)).steps == ()


def test_a_target_that_is_to_be_a_replica_is_not_promoted(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aaabbbccc", replicas=2)
    cluster.populate(desired)
    cluster.reconcile(desired)
    topology = cluster.read_topology(desired)
    master = topology.list_serving_masters()[0]
    first, second = topology.list_replicas(master.id)
    for leaving, successor in ((first, second), (second, first)):
        plan = plan_failover(desired, topology, [master.name, leaving.name], to_master=False)
        assert [step.node for step in plan.steps if isinstance(step, Promote)] == [successor.id]


def test_the_masters_of_a_machine_fail_over_and_back(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    plan = plan_failover(desired, cluster.read_topology(desired), ["a0", "a1"], to_master=False)
    assert len(plan.steps) == 1
    assert "will hold 2 of 3 masters" in plan.risks[0]
    cluster.run(plan)
    assert "a" not in cluster.read_topology(desired).count_masters_by_machine()
    assert plan_failover(desired, cluster.read_topology(desired), ["a0", "a1"], to_master=False).steps == ()
    cluster.run(plan_failover(desired, cluster.read_topology(desired), ["a0"], to_master=True))
    assert "a" in cluster.read_topology(desired).count_masters_by_machine()
    with pytest.raises(ValidationError, match="unknown instance 'a00'; did you mean 'a0'"):
        plan_failover(desired, cluster.read_topology(desired), ["a00"], to_master=False)
    with pytest.raises(ValidationError, match="unknown instance 'elsewhere'; known: a0, a1, b0"):
        plan_failover(desired, cluster.read_topology(desired), ["elsewhere"], to_master=False)


def test_a_replica_out_of_sync_does_not_take_over(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    for node in cluster.nodes.values():
        node.link = "down"
    master = cluster.read_topology(desired).list_serving_masters()[0]
    with pytest.raises(ValidationError, match="no replica in sync"):
        plan_failover(desired, cluster.read_topology(desired), [master.name], to_master=False)


def test_check_mode_plans_with_instances_that_do_not_run_yet(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbcc")
    plan = plan_present(desired, cluster.read_topology(desired))
    assert any("give 5461 slots" in description for description in plan.descriptions)
    assert sum("replica of" in description for description in plan.descriptions) == 3


def test_a_machine_that_is_declared_as_down_stays_a_member(cluster: FakeCluster, declare_topology: Declare) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    for node in [node for node in cluster.nodes.values() if node.machine == "c"]:
        cluster.kill(node.address)
    with pytest.raises(ValidationError) as error_info:
        plan_present(desired, cluster.read_topology(desired))
    assert [reason.split(" does")[0] for reason in error_info.value.messages] == ["c0", "c1"]
    instances = tuple(replace(i, is_down=i.machine == "c") for i in desired.instances)
    with_machine_down = replace(desired, instances=instances)
    plan = plan_present(with_machine_down, cluster.read_topology(with_machine_down))
    assert plan.steps == ()
    assert any("cannot have 1 replica(s) on other machines" in warning for warning in plan.warnings)


def test_only_members_that_are_named_as_leaving_are_drained(cluster: FakeCluster, declare_topology: Declare) -> None:
    cluster.populate(declare_topology("aabbccdd"))
    cluster.reconcile(declare_topology("aabbccdd"))
    with_one_leaving = declare_topology("aabbcc", leaving=["10.0.0.4:7000"])
    with pytest.raises(ValidationError, match=r"10\.0\.0\.4:7001 is a member but is not declared") as error_info:
        plan_present(with_one_leaving, cluster.read_topology(with_one_leaving))
    assert len(error_info.value.messages) == 1
    addresses = ["10.0.0.4:7000", "10.0.0.4:7001"]
    with pytest.raises(ValidationError, match="data-move"):
        cluster.reconcile(declare_topology("aabbcc", leaving=addresses))
    cluster.reconcile(declare_topology("aabbcc", leaving=addresses, allow_data_move=True))


@pytest.mark.parametrize(("before", "after"), [("aabbcc", "aabbccde"), ("aabbccdd", "aabbcc")])
def test_slots_move_only_with_consent(cluster: FakeCluster, declare_topology: Declare, before: str, after: str) -> None:
    cluster.populate(declare_topology(max(before, after, key=len)))
    cluster.reconcile(declare_topology(before))
    with pytest.raises(ValidationError, match="add data-move"):
        plan_present(declare_topology(after), cluster.read_topology(declare_topology(after)))
    cluster.reconcile(declare_topology(after, allow_data_move=True))


def test_slots_without_a_master_get_one_before_a_move_is_refused(
    cluster: FakeCluster, declare_topology: Declare
) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    first, second, third = (node for node in cluster.nodes.values() if node.slots)
    first.slots = set(range(10000))
    second.slots = {10000}
    third.slots = {10001}
    plan = plan_present(desired, cluster.read_topology(desired))
    assert not any(isinstance(step, Move) for step in plan.steps)
    cluster.had_all_slots = False
    cluster.run(plan)
    assert not cluster.read_topology(desired).find_uncovered_slots()
    with pytest.raises(ValidationError, match="data-move"):
        plan_present(desired, cluster.read_topology(desired))
