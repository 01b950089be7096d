# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans that repair, replace, refuse and hand over."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.topology.desired import DesiredTopology
from module_utils.systems.redis_cluster.topology.planner import plan_failover, plan_present, plan_spread
from module_utils.systems.redis_cluster.topology.slots import SLOTS
from module_utils.systems.redis_cluster.topology.steps import Move, Promote, Replicate

Declare = Callable[..., DesiredTopology]
FakeCluster = Any


def test_a_dead_replica_at_the_same_address_is_replaced(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    victim = world.kill("10.0.0.2:7001")
    with pytest.raises(ValidationError, match="b1 does not answer: start it"):
        plan_present(desired_topology, world.topology(desired_topology))
    world.add("10.0.0.2", 7001, "b")
    world.reconcile(desired_topology)
    assert victim.id not in world.nodes


def test_new_replicas_are_attached_before_others_change_their_master(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("abcabc")
    world.populate(desired_topology)
    # a1 sits beside its own master a0; only an exchange puts that right.
    world.build(["10.0.0.1:7000", "10.0.0.1:7001"], ["10.0.0.2:7000", "10.0.0.3:7001"], ["10.0.0.3:7000"])
    plan = plan_present(desired_topology, world.topology(desired_topology))
    moved = [plan.names[step.node] for step in plan.steps if isinstance(step, Replicate)]
    assert moved[0] == "b1"
    world.reconcile(desired_topology)


def test_a_dead_machine_is_replaced_by_another(world: FakeCluster, desired: Declare) -> None:
    first, then = desired("aabbcc"), desired("aabbdd")
    world.populate(first)
    world.reconcile(first)
    world.kill("10.0.0.3:7000")
    world.kill("10.0.0.3:7001")
    world.add("10.0.0.4", 7000, "d")
    world.add("10.0.0.4", 7001, "d")
    with pytest.raises(ValidationError, match="dead member that is not declared"):
        plan_present(then, world.topology(then))
    world.reconcile(desired("aabbdd", allowed_repairs=["remove"]))


def test_an_unreachable_member_is_not_forgotten(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    world.kill("10.0.0.2:7001", failed=False)
    less = desired("aabccc", allowed_repairs=["remove"], masters=3)
    world.add("10.0.0.3", 7002, "c")
    with pytest.raises(ValidationError, match="other members still reach it"):
        plan_present(less, world.topology(less))


def test_lost_slots_are_given_out_empty_only_when_allowed(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    master = next(node for node in world.nodes.values() if node.slots)
    copy = next(node for node in world.nodes.values() if node.master == master.id)
    for node in (copy, master):
        world.kill(node.address)
    # Both died; the copy, whichever it was, had taken over before it died too.
    for node in (copy, master):
        world.add(*node.address.split(":")[:1], int(node.address.split(":")[1]), node.machine)
    with pytest.raises(ValidationError, match="lose_data"):
        plan_present(desired_topology, world.topology(desired_topology))
    world.reconcile(desired("aabbcc", allowed_repairs=["lose_data"]), may_lose=True)


def test_without_a_quorum_a_dead_master_is_replaced_only_if_takeover_is_allowed(
    world: FakeCluster, desired: Declare
) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    master = next(node for node in world.nodes.values() if node.slots)
    master.alive, master.failed = False, True
    world.add(*master.address.split(":")[:1], int(master.address.split(":")[1]), master.machine)
    with pytest.raises(ValidationError, match="takeover"):
        plan_present(desired_topology, world.topology(desired_topology))
    world.reconcile(desired("aabbcc", allowed_repairs=["takeover"]), may_lose=True)


@pytest.mark.parametrize("newest", [0, 1])
def test_the_replica_with_the_newest_copy_is_promoted_by_force(
    world: FakeCluster, desired: Declare, newest: int
) -> None:
    desired_topology = desired("aaabbbccc", replicas=2, allowed_repairs=["takeover"])
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    master = next(node for node in world.nodes.values() if node.slots)
    master.alive, master.failed = False, True
    replicas = [node for node in world.nodes.values() if node.master == master.id]
    for at, node in enumerate(replicas):
        node.link, node.offset = "down", 900 if at == newest else 100
    host, port = master.address.split(":")
    world.add(host, int(port), master.machine)
    plan = plan_present(desired_topology, world.topology(desired_topology))
    assert [step for step in plan.steps if isinstance(step, Promote)] == [Promote(replicas[newest].id, is_forced=True)]


@pytest.mark.parametrize("stop_after", range(8))
def test_a_half_built_cluster_is_completed(world: FakeCluster, desired: Declare, stop_after: int) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    for step in plan_present(desired_topology, world.topology(desired_topology)).steps[:stop_after]:
        world.apply(step)
    world.reconcile(desired_topology)


@pytest.mark.parametrize("stop_after", range(6))
def test_an_interrupted_growth_is_completed(world: FakeCluster, desired: Declare, stop_after: int) -> None:
    world.populate(desired("aabbcc"))
    world.reconcile(desired("aabbcc"))
    desired_topology = desired("aaabbbcc", allow_data_move=True)
    world.add("10.0.0.1", 7002, "a")
    world.add("10.0.0.2", 7002, "b")
    for step in plan_present(desired_topology, world.topology(desired_topology)).steps[:stop_after]:
        world.apply(step)
    world.reconcile(desired_topology)


def test_instances_with_slots_that_do_not_know_each_other_are_joined(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    for at, node in enumerate(list(world.nodes.values())[:3]):
        node.slots, node.epoch = set(range(SLOTS * at // 3, SLOTS * (at + 1) // 3)), at + 1
    world.reconcile(desired_topology)


def test_keys_on_an_instance_to_be_joined_are_not_thrown_away(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbccd", masters=3)
    world.add("10.0.0.4", 7000, "d").keys = {5: 1}
    small = desired("aabbcc")
    world.populate(small)
    world.reconcile(small)
    with pytest.raises(ValidationError, match="d0 holds 1 keys but does not belong"):
        plan_present(desired_topology, world.topology(desired_topology))
    world.reconcile(desired("aabbccd", masters=3, allowed_repairs=["lose_data"]), may_lose=True)


def test_members_of_another_cluster_are_not_taken_from_it(world: FakeCluster, desired: Declare) -> None:
    other = desired("dddeee")
    world.populate(other)
    world.reconcile(other)
    desired_topology = desired("aabbccd", masters=3)
    for instance in desired_topology.instances[:6]:
        world.add(instance.host, instance.port, instance.machine)
    with pytest.raises(ValidationError, match="not declared"):
        plan_present(desired_topology, world.topology(desired_topology))
    # Nor when our own cluster is the bigger one.
    world.others = {node.id for node in world.nodes.values() if node.slots or node.master}
    world.was_whole = False
    small = desired("aabbcc")
    world.reconcile(small)
    for node in world.nodes.values():
        node.keys = dict.fromkeys(list(node.slots)[:9], 1)
    for node in world.nodes.values():
        if node.address.startswith(("10.0.0.4", "10.0.0.5")):
            node.keys = {}
    with pytest.raises(ValidationError, match="d0 belongs to another cluster"):
        plan_present(desired_topology, world.topology(desired_topology))


def test_undeclared_members_are_not_drained_unless_allowed(world: FakeCluster, desired: Declare) -> None:
    world.populate(desired("aabbccdd"))
    world.reconcile(desired("aabbccdd"))
    with pytest.raises(ValidationError) as caught:
        plan_present(desired("aabbcc"), world.topology(desired("aabbcc")))
    assert len(caught.value.messages) == 2
    assert "redis_cluster_allow_data_move: true" in caught.value.messages[0]


@pytest.mark.parametrize("receiver_knows", [True, False])
def test_a_slot_left_in_the_middle_of_its_move_is_moved_on(
    world: FakeCluster, desired: Declare, receiver_knows: bool
) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    first, second = [node for node in world.nodes.values() if node.slots][:2]
    slot = min(first.slots)
    first.migrating[slot] = second.id
    if receiver_knows:
        second.importing[slot] = first.id
    first.keys, second.keys = {slot: 1}, {slot: 2}
    world.reconcile(desired_topology)
    assert slot in second.slots
    assert second.keys[slot] == 3


def test_a_move_without_a_migrating_source_is_completed_or_cancelled(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    first, second = [node for node in world.nodes.values() if node.slots][:2]
    low, high = min(first.slots), max(first.slots)
    second.importing[low] = first.id
    first.migrating[high] = first.id
    world.reconcile(desired_topology)
    assert not second.importing
    assert not first.migrating
    assert high in first.slots


def test_unassigned_slots_go_to_the_master_that_holds_their_keys(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    first, second = [node for node in world.nodes.values() if node.slots][:2]
    slot = min(first.slots)
    first.slots.discard(slot)
    second.keys[slot] = 4
    world.reconcile(desired_topology, may_lose=True)
    assert slot in second.slots
    first.keys[slot + 1] = second.keys[slot + 1] = 1
    first.slots.discard(slot + 1)
    with pytest.raises(ValidationError, match=r"both .* hold keys in slots"):
        plan_present(desired_topology, world.topology(desired_topology))


def test_spread_restores_what_a_lost_machine_has_skewed(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    assert plan_spread(desired_topology, world.topology(desired_topology)).steps == ()
    for node in [node for node in world.nodes.values() if node.machine == "a" and node.slots]:
        world.hand_over(node, next(other for other in world.nodes.values() if other.master == node.id))
    assert plan_present(desired_topology, world.topology(desired_topology)).steps == ()
    plan = plan_spread(desired_topology, world.topology(desired_topology))
    assert [type(step) for step in plan.steps] == [Promote]
    # A run promotes only new instances, and so does not undo a failover by hand.
    assert plan_spread(desired_topology, world.topology(desired_topology), ["a0", "a1"]).steps == plan.steps
    assert plan_spread(desired_topology, world.topology(desired_topology), ["new"]).steps == ()
    world.run(plan)
    assert max(world.topology(desired_topology).count_masters_by_machine().values()) == 1


def test_spread_waits_for_replicas_that_are_out_of_sync(world: FakeCluster, desired: Declare) -> None:
    """A master that gets slots must have their keys."""
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    for node in [node for node in world.nodes.values() if node.machine == "a" and node.slots]:
        world.hand_over(node, next(other for other in world.nodes.values() if other.master == node.id))
    assert plan_spread(desired_topology, world.topology(desired_topology)).steps
    for node in world.nodes.values():
        node.link = "down"
    assert plan_spread(desired_topology, world.topology(desired_topology)).steps == ()


def test_a_target_that_is_to_be_a_replica_is_not_promoted(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aaabbbccc", replicas=2)
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    topology = world.topology(desired_topology)
    master = topology.list_serving_masters()[0]
    first, second = topology.list_replicas(master.id)
    for leaving, successor in ((first, second), (second, first)):
        plan = plan_failover(desired_topology, topology, [master.name, leaving.name], to_master=False)
        assert [step.node for step in plan.steps if isinstance(step, Promote)] == [successor.id]


def test_the_masters_of_a_machine_fail_over_and_back(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    plan = plan_failover(desired_topology, world.topology(desired_topology), ["a0", "a1"], to_master=False)
    assert len(plan.steps) == 1
    world.run(plan)
    assert "a" not in world.topology(desired_topology).count_masters_by_machine()
    assert plan_failover(desired_topology, world.topology(desired_topology), ["a0", "a1"], to_master=False).steps == ()
    world.run(plan_failover(desired_topology, world.topology(desired_topology), ["a0"], to_master=True))
    assert "a" in world.topology(desired_topology).count_masters_by_machine()
    with pytest.raises(ValidationError, match="unknown instance 'a00'; did you mean 'a0'"):
        plan_failover(desired_topology, world.topology(desired_topology), ["a00"], to_master=False)
    with pytest.raises(ValidationError, match="unknown instance 'elsewhere'; known: a0, a1, b0"):
        plan_failover(desired_topology, world.topology(desired_topology), ["elsewhere"], to_master=False)


def test_a_replica_out_of_sync_does_not_take_over(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    for node in world.nodes.values():
        node.link = "down"
    master = world.topology(desired_topology).list_serving_masters()[0]
    with pytest.raises(ValidationError, match="no replica in sync"):
        plan_failover(desired_topology, world.topology(desired_topology), [master.name], to_master=False)


def test_check_mode_plans_with_instances_that_do_not_run_yet(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    plan = plan_present(desired_topology, world.topology(desired_topology))
    assert any("give 5461 slots" in sentence for sentence in plan.descriptions)
    assert sum("replica of" in sentence for sentence in plan.descriptions) == 3


def test_a_machine_that_is_known_to_be_down_is_left_where_it_is(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    for node in [node for node in world.nodes.values() if node.machine == "c"]:
        world.kill(node.address)
    with pytest.raises(ValidationError) as caught:
        plan_present(desired_topology, world.topology(desired_topology))
    assert [reason.split(" does")[0] for reason in caught.value.messages] == ["c0", "c1"]
    instances = tuple(replace(i, is_down=i.machine == "c") for i in desired_topology.instances)
    away = replace(desired_topology, instances=instances)
    plan = plan_present(away, world.topology(away))
    assert plan.steps == ()
    assert any("cannot have 1 replica(s) on other machines" in warning for warning in plan.warnings)


def test_only_members_that_are_named_as_leaving_are_drained(world: FakeCluster, desired: Declare) -> None:
    world.populate(desired("aabbccdd"))
    world.reconcile(desired("aabbccdd"))
    half = desired("aabbcc", leaving=["10.0.0.4:7000"])
    with pytest.raises(ValidationError, match=r"10\.0\.0\.4:7001 is a member but is not declared") as caught:
        plan_present(half, world.topology(half))
    assert len(caught.value.messages) == 1
    both = ["10.0.0.4:7000", "10.0.0.4:7001"]
    with pytest.raises(ValidationError, match="redis_cluster_allow_data_move"):
        world.reconcile(desired("aabbcc", leaving=both))
    world.reconcile(desired("aabbcc", leaving=both, allow_data_move=True))


@pytest.mark.parametrize(("before", "after"), [("aabbcc", "aabbccde"), ("aabbccdd", "aabbcc")])
def test_slots_move_only_with_consent(world: FakeCluster, desired: Declare, before: str, after: str) -> None:
    world.populate(desired(max(before, after, key=len)))
    world.reconcile(desired(before))
    with pytest.raises(ValidationError, match="set redis_cluster_allow_data_move: true"):
        plan_present(desired(after), world.topology(desired(after)))
    world.reconcile(desired(after, allow_data_move=True))


def test_slots_without_a_master_get_one_before_a_move_is_refused(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    first, second, third = (node for node in world.nodes.values() if node.slots)
    first.slots, second.slots, third.slots = set(range(10000)), {10000}, {10001}
    plan = plan_present(desired_topology, world.topology(desired_topology))
    assert not any(isinstance(step, Move) for step in plan.steps)
    world.was_whole = False
    world.run(plan)
    assert not world.topology(desired_topology).find_uncovered_slots()
    with pytest.raises(ValidationError, match="redis_cluster_allow_data_move"):
        plan_present(desired_topology, world.topology(desired_topology))
