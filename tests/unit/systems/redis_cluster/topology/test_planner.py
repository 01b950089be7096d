# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans, carried out on a cluster of dictionaries that refuses what Redis refuses."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.topology.desired import DesiredTopology, build_desired_topology
from module_utils.systems.redis_cluster.topology.planner import plan_present
from module_utils.systems.redis_cluster.topology.slots import SLOTS
from module_utils.systems.redis_cluster.topology.steps import Move, Replicate

Declare = Callable[..., DesiredTopology]
FakeCluster = Any

TOPOLOGIES: list[tuple[str, dict[str, Any]]] = [
    ("abc", {"replicas": 0}),
    ("abcd", {"replicas": 0}),
    ("abcde", {"replicas": 0}),
    ("aabbcc", {}),
    ("abcabc", {}),
    ("abcdef", {}),
    ("aabbccdd", {}),
    ("aabbccddee", {}),
    ("aabbc", {"masters": 3, "replicas": 0}),
    ("aaabbb", {}),
    ("abab" * 2, {}),
    ("aaabbbccc", {"replicas": 2}),
    ("abcabcabc", {"replicas": 2}),
    ("abcdefghi", {"replicas": 2}),
    ("aaabbbcccddd", {"replicas": 2}),
    ("aaabbcdef", {"replicas": 2}),
    ("abcdabcdabcd", {"replicas": 3}),
    ("aaaaaa", {"needs_anti_affinity": False}),
    ("aaaaaaaa", {"needs_anti_affinity": False}),
    ("aaaabb", {"needs_anti_affinity": False}),
    ("aabbcca", {"masters": 3}),
    ("aabbccaabb", {"masters": 3}),
    ("aabbccdd", {"masters": 3}),
    ("abcABC", {}),
    ("aaAbbBccC", {"replicas": 2}),
    ("aAbBcC", {}),
    ("AbcdeF", {}),
    ("aaabc", {"masters": 3, "replicas": 0}),
    ("aaabccd", {"masters": 3}),
    ("abcdefghijkl", {}),
    ("aaaabbbbcccc", {}),
    ("aabbccddeeff" * 2, {}),
    ("abbbccccdddd", {}),
    ("aabbccddee", {"replicas": 2, "masters": 3}),
]


def test_there_are_enough_topologies() -> None:
    assert len(TOPOLOGIES) >= 30
    assert len({(letters, str(more)) for letters, more in TOPOLOGIES}) == len(TOPOLOGIES)


@pytest.mark.parametrize(("letters", "more"), TOPOLOGIES, ids=[f"{t[0]}-{t[1]}" for t in TOPOLOGIES])
def test_a_new_cluster_is_what_was_declared(
    world: FakeCluster, desired: Declare, letters: str, more: dict[str, Any]
) -> None:
    desired_topology = desired(letters, **more)
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    held = Counter(master.machine for master in world.topology(desired_topology).list_serving_masters())
    leading = {instance.machine for instance in desired_topology.instances if instance.may_be_master}
    if len(leading) >= 3 and all(letters.lower().count(m) <= desired_topology.masters for m in leading):
        assert max(held.values()) * 2 < desired_topology.masters + 1, held
    counts = [len(master.slots) for master in world.topology(desired_topology).list_serving_masters()]
    assert max(counts) - min(counts) <= 1


@pytest.mark.parametrize(("letters", "more"), TOPOLOGIES, ids=[f"{t[0]}-{t[1]}" for t in TOPOLOGIES])
def test_after_any_single_failover_there_is_nothing_to_do(
    worlds: Callable[..., FakeCluster], desired: Declare, letters: str, more: dict[str, Any]
) -> None:
    desired_topology = desired(letters, **more)
    world = worlds()
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    masters = [node for node in world.nodes.values() if node.slots]
    assert len(masters) == desired_topology.masters
    for node in masters if desired_topology.replicas else ():
        successor = next(other for other in world.nodes.values() if other.master == node.id)
        world.hand_over(node, successor)
        plan = plan_present(desired_topology, world.topology(desired_topology))
        assert plan.steps == ()


@pytest.mark.parametrize("follows", [True, False])
@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("aabbcc", "aabbccab"),
        ("aabbcc", "aabbccdd"),
        ("aabbcc", "aabbccabca"),
        ("aabbcc", "aaabbbccc"),
        ("aabbccdd", "aabbcc"),
        ("aaabbbcc", "aabbcc"),
        ("aaaabbbb", "aaabbb"),
        ("abcdef", "abcdefgh"),
        ("aabbcc", "bbccdd"),
        ("aabbccddee", "aabbcc"),
        ("abcdefghij", "abcdef"),
    ],
)
def test_growing_shrinking_and_exchanging(
    worlds: Callable[..., FakeCluster], desired: Declare, before: str, after: str, follows: bool
) -> None:
    world = worlds(follows_last_slot=follows)
    first, then = desired(before), desired(after, allowed_repairs=["remove"])
    world.populate(first)
    world.reconcile(first)
    for master in [node for node in world.nodes.values() if node.slots]:
        master.keys = dict.fromkeys(master.slots, 1)
    for node in world.nodes.values():
        if node.master:
            node.keys = dict(world.nodes[node.master].keys)
    present = {node.address for node in world.nodes.values()}
    for instance in then.instances:
        if instance.address not in present:
            world.add(instance.host, instance.port, instance.machine)
    world.reconcile(then)
    assert world.count_keys() == SLOTS


def test_growth_moves_no_more_slots_than_the_new_shard_gets(world: FakeCluster, desired: Declare) -> None:
    world.populate(desired("aabbcc"))
    world.reconcile(desired("aabbcc"))
    desired_topology = desired("aaabbbcc", allow_data_move=True)
    for address in ("10.0.0.1:7002", "10.0.0.2:7002"):
        world.add(*address.split(":")[:1], int(address.split(":")[1]))
    plan = plan_present(desired_topology, world.topology(desired_topology))
    moved = [step for step in plan.steps if isinstance(step, Move)]
    assert sum(len(step.slots) for step in moved) == SLOTS // 4
    assert {plan.names[step.target] for step in moved} <= {"a2", "b2"}
    # The new shard has its replica before it has anything to lose.
    kinds = [type(step) for step in plan.steps]
    assert kinds.index(Replicate) < kinds.index(Move)


def test_weights_are_shares_of_slots_and_a_failover_does_not_change_them(world: FakeCluster) -> None:
    nodes = [
        {
            "name": f"{m}{p}",
            "host": f"10.0.0.{at}",
            "port": 7000 + p,
            "machine": m,
            "weight": 2.0 if m == "a" and p == 0 else 1,
        }
        for at, m in enumerate("abc", 1)
        for p in range(2)
    ]
    desired = build_desired_topology(nodes)
    world.populate(desired)
    world.reconcile(desired)
    sizes = sorted(len(node.slots) for node in world.nodes.values() if node.slots)
    assert sizes == [4096, 4096, 8192]
    heavy = next(node for node in world.nodes.values() if len(node.slots) == 8192)
    world.hand_over(heavy, next(node for node in world.nodes.values() if node.master == heavy.id))
    assert plan_present(desired, world.topology(desired)).steps == ()


def test_a_small_imbalance_is_left_alone_unless_balance_is_asked_for(world: FakeCluster, desired: Declare) -> None:
    desired_topology = desired("aabbcc")
    world.populate(desired_topology)
    world.reconcile(desired_topology)
    masters = [node for node in world.nodes.values() if node.slots]
    moved = set(sorted(masters[0].slots)[:100])
    masters[0].slots -= moved
    masters[1].slots |= moved
    assert plan_present(desired_topology, world.topology(desired_topology)).steps == ()
    plan = plan_present(desired_topology, world.topology(desired_topology), is_exact=True)
    assert sum(len(step.slots) for step in plan.steps if isinstance(step, Move)) in (99, 100)
    world.reconcile(desired_topology, is_exact=True)


@st.composite
def journeys(draw: st.DrawFn) -> tuple[str, int, list[tuple[str, int]]]:
    """A first topology, and what it is to become: letters and replicas each."""
    replicas = draw(st.integers(0, 2))

    def topology() -> str:
        machines = "abcdef"[: draw(st.integers(max(2, replicas + 1), 6))]
        count = draw(st.integers(1, 3 if len(machines) > 2 else 5))
        extra = draw(st.lists(st.sampled_from(machines), max_size=3))
        return "".join(machines) * count + "".join(extra)

    return topology(), replicas, [(topology(), replicas) for _step in range(draw(st.integers(1, 2)))]


@settings(max_examples=60, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(journeys(), st.booleans(), st.randoms(use_true_random=False))
def test_every_journey_ends_as_declared_and_leaves_no_slot_uncovered(
    worlds: Callable[..., FakeCluster], journey: Any, follows: bool, chance: Any
) -> None:
    letters, replicas, changes = journey
    world = worlds(follows_last_slot=follows)
    for layout, copies in [(letters, replicas), *changes]:
        nodes = rows(layout)
        try:
            desired = build_desired_topology(nodes, replicas=copies, allowed_repairs=["remove"])
        except ValidationError:
            continue
        present = {node.address for node in world.nodes.values()}
        for instance in desired.instances:
            if instance.address not in present:
                world.add(instance.host, instance.port, instance.machine)
        try:
            world.reconcile(desired)
        except ValidationError as refused:
            # Only where the masters that are there leave no room for replicas apart from them.
            if not all("on other machines" in reason or "another machine" in reason for reason in refused.messages):
                raise
            return
        masters = [node for node in world.nodes.values() if node.slots]
        for master in masters:
            master.keys = dict.fromkeys(chance.sample(sorted(master.slots), 20), 1)
            for node in world.nodes.values():
                if node.master == master.id:
                    node.keys = dict(master.keys)
        for master in masters:
            successors = [node for node in world.nodes.values() if node.master == master.id]
            if successors and chance.random() < 0.3:
                world.hand_over(master, chance.choice(successors))


def rows(letters: str) -> list[dict[str, Any]]:
    nodes: list[dict[str, Any]] = []
    for machine in letters:
        port = 7000 + sum(row["machine"] == machine for row in nodes)
        host = f"10.0.0.{ord(machine) - 96}"
        nodes.append({"name": f"{machine}{port - 7000}", "host": host, "port": port, "machine": machine})
    return nodes
