# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans, carried out on a fake cluster that refuses what Redis refuses."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.topology.planner import plan_present
from module_utils.systems.redis_cluster.change.topology.steps import Move, Replicate
from module_utils.systems.redis_cluster.config.desired import DesiredTopology, build_desired_topology
from module_utils.systems.redis_cluster.config.slots import SLOTS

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


@pytest.mark.parametrize(("letters", "options"), TOPOLOGIES, ids=[f"{case[0]}-{case[1]}" for case in TOPOLOGIES])
def test_a_new_cluster_is_what_was_declared(
    cluster: FakeCluster, declare_topology: Declare, letters: str, options: dict[str, Any]
) -> None:
    desired = declare_topology(letters, **options)
    cluster.populate(desired)
    cluster.reconcile(desired)
    master_counts = Counter(master.machine for master in cluster.read_topology(desired).list_serving_masters())
    eligible_machines = {instance.machine for instance in desired.instances if instance.may_be_master}
    if len(eligible_machines) >= 3 and all(
        letters.lower().count(machine) <= desired.masters for machine in eligible_machines
    ):
        assert max(master_counts.values()) * 2 < desired.masters + 1, master_counts
    counts = [len(master.slots) for master in cluster.read_topology(desired).list_serving_masters()]
    assert max(counts) - min(counts) <= 1


@pytest.mark.parametrize(("letters", "options"), TOPOLOGIES, ids=[f"{case[0]}-{case[1]}" for case in TOPOLOGIES])
def test_after_any_single_failover_there_is_nothing_to_do(
    make_cluster: Callable[..., FakeCluster], declare_topology: Declare, letters: str, options: dict[str, Any]
) -> None:
    desired = declare_topology(letters, **options)
    cluster = make_cluster()
    cluster.populate(desired)
    cluster.reconcile(desired)
    masters = [node for node in cluster.nodes.values() if node.slots]
    assert len(masters) == desired.masters
    if desired.replicas:
        for node in masters:
            successor = next(other for other in cluster.nodes.values() if other.master == node.id)
            cluster.hand_over(node, successor)
            plan = plan_present(desired, cluster.read_topology(desired))
            assert plan.steps == ()


@pytest.mark.parametrize("follows_last_slot", [True, False])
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
    make_cluster: Callable[..., FakeCluster],
    declare_topology: Declare,
    before: str,
    after: str,
    follows_last_slot: bool,
) -> None:
    cluster = make_cluster(follows_last_slot=follows_last_slot)
    old_topology = declare_topology(before)
    new_topology = declare_topology(after, allowed_repairs=["remove"])
    cluster.populate(old_topology)
    cluster.reconcile(old_topology)
    for master in [node for node in cluster.nodes.values() if node.slots]:
        master.keys = dict.fromkeys(master.slots, 1)
    for node in cluster.nodes.values():
        if node.master:
            node.keys = dict(cluster.nodes[node.master].keys)
    addresses = {node.address for node in cluster.nodes.values()}
    for instance in new_topology.instances:
        if instance.address not in addresses:
            cluster.add(instance.host, instance.port, instance.machine)
    cluster.reconcile(new_topology)
    assert cluster.count_keys() == SLOTS


def test_growth_moves_no_more_slots_than_the_new_shard_gets(cluster: FakeCluster, declare_topology: Declare) -> None:
    cluster.populate(declare_topology("aabbcc"))
    cluster.reconcile(declare_topology("aabbcc"))
    desired = declare_topology("aaabbbcc", allow_data_move=True)
    for address in ("10.0.0.1:7002", "10.0.0.2:7002"):
        cluster.add(*address.split(":")[:1], int(address.split(":")[1]))
    plan = plan_present(desired, cluster.read_topology(desired))
    moves = [step for step in plan.steps if isinstance(step, Move)]
    assert sum(len(step.slots) for step in moves) == SLOTS // 4
    assert {plan.names[step.target] for step in moves} <= {"a2", "b2"}
    # The new shard has its replica before it gets keys.
    kinds = [type(step) for step in plan.steps]
    assert kinds.index(Replicate) < kinds.index(Move)


def test_weights_are_shares_of_slots_and_a_failover_does_not_change_them(cluster: FakeCluster) -> None:
    nodes = [
        {
            "name": f"{machine}{offset}",
            "host": f"10.0.0.{index}",
            "port": 7000 + offset,
            "machine": machine,
            "weight": 2.0 if machine == "a" and offset == 0 else 1,
        }
        for index, machine in enumerate("abc", 1)
        for offset in range(2)
    ]
    desired = build_desired_topology(nodes)
    cluster.populate(desired)
    cluster.reconcile(desired)
    sizes = sorted(len(node.slots) for node in cluster.nodes.values() if node.slots)
    assert sizes == [4096, 4096, 8192]
    largest_master = next(node for node in cluster.nodes.values() if len(node.slots) == 8192)
    cluster.hand_over(largest_master, next(node for node in cluster.nodes.values() if node.master == largest_master.id))
    assert plan_present(desired, cluster.read_topology(desired)).steps == ()


def test_a_small_imbalance_is_left_alone_unless_balance_is_asked_for(
    cluster: FakeCluster, declare_topology: Declare
) -> None:
    desired = declare_topology("aabbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    masters = [node for node in cluster.nodes.values() if node.slots]
    slots = set(sorted(masters[0].slots)[:100])
    masters[0].slots -= slots
    masters[1].slots |= slots
    assert plan_present(desired, cluster.read_topology(desired)).steps == ()
    plan = plan_present(desired, cluster.read_topology(desired), is_exact=True)
    assert sum(len(step.slots) for step in plan.steps if isinstance(step, Move)) in (99, 100)
    cluster.reconcile(desired, is_exact=True)


@st.composite
def draw_layouts(draw: st.DrawFn) -> tuple[str, int, list[tuple[str, int]]]:
    """Return a first layout, its number of replicas, and the later layouts with theirs."""
    replicas = draw(st.integers(0, 2))

    def draw_layout() -> str:
        machines = "abcdef"[: draw(st.integers(max(2, replicas + 1), 6))]
        count = draw(st.integers(1, 3 if len(machines) > 2 else 5))
        extra = draw(st.lists(st.sampled_from(machines), max_size=3))
        return "".join(machines) * count + "".join(extra)

    return draw_layout(), replicas, [(draw_layout(), replicas) for _step in range(draw(st.integers(1, 2)))]


@settings(max_examples=60, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(draw_layouts(), st.booleans(), st.randoms(use_true_random=False))
def test_any_sequence_of_layouts_ends_as_declared_and_leaves_no_slot_uncovered(
    make_cluster: Callable[..., FakeCluster], layouts: Any, follows_last_slot: bool, rng: Any
) -> None:
    letters, replicas, changes = layouts
    cluster = make_cluster(follows_last_slot=follows_last_slot)
    for layout, replica_count in [(letters, replicas), *changes]:
        nodes = make_nodes(layout)
        try:
            desired = build_desired_topology(nodes, replicas=replica_count, allowed_repairs=["remove"])
        except ValidationError:
            continue
        addresses = {node.address for node in cluster.nodes.values()}
        for instance in desired.instances:
            if instance.address not in addresses:
                cluster.add(instance.host, instance.port, instance.machine)
        try:
            cluster.reconcile(desired)
        except ValidationError as error:
            # A refusal is correct only if the existing masters leave no other machine for their replicas.
            if not all("on other machines" in reason or "another machine" in reason for reason in error.messages):
                raise
            return
        masters = [node for node in cluster.nodes.values() if node.slots]
        for master in masters:
            master.keys = dict.fromkeys(rng.sample(sorted(master.slots), 20), 1)
            for node in cluster.nodes.values():
                if node.master == master.id:
                    node.keys = dict(master.keys)
        for master in masters:
            successors = [node for node in cluster.nodes.values() if node.master == master.id]
            if successors and rng.random() < 0.3:
                cluster.hand_over(master, rng.choice(successors))


def make_nodes(letters: str) -> list[dict[str, Any]]:
    nodes: list[dict[str, Any]] = []
    for machine in letters:
        port = 7000 + sum(row["machine"] == machine for row in nodes)
        host = f"10.0.0.{ord(machine) - 96}"
        nodes.append({"name": f"{machine}{port - 7000}", "host": host, "port": port, "machine": machine})
    return nodes
