# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tries each kind of fault on every combination of members of a fake cluster."""

from __future__ import annotations

import itertools
import re
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.change.topology.planner import plan_failover, plan_present
from module_utils.systems.redis_cluster.change.topology.steps import BackUp, CopyFunctions, Meet, Move, Replicate, Reset
from module_utils.systems.redis_cluster.config.desired import REPAIRS
from module_utils.systems.redis_cluster.config.slots import SLOTS
from module_utils.systems.redis_cluster.rules.checks import find_problems
from module_utils.systems.redis_cluster.rules.merge import build_topology

SHARDS = [(0, 3), (2, 5), (4, 1)]
SUBSETS = [
    {shard[index] for shard, positions in zip(SHARDS, selection) for index in positions}
    for selection in itertools.combinations_with_replacement([(), (0,), (1,), (0, 1)], 3)
][1:]
"""Of each shard: none, its master, its replica, or both. The shards are alike, so their order is left out."""


@pytest.fixture
def make_healthy_cluster(make_cluster: Any, declare_topology: Any) -> Any:
    def make() -> Any:
        cluster = make_cluster(follows_last_slot=False)
        desired = declare_topology("aabbcc")
        cluster.populate(desired)
        nodes = list(cluster.nodes.values())
        cluster.build(*([nodes[index].address for index in shard] for shard in SHARDS))
        cluster.had_all_slots = False
        return cluster, desired, nodes

    return make


def follow_advice(cluster: Any, desired: Any) -> set[str]:
    """Run until the cluster serves, and allow the first repair that each refusal names. Return these repairs."""
    for _run in range(8):
        try:
            plan = plan_present(desired, cluster.read_topology(desired))
        except ValidationError as error:
            repairs = {re.findall(r"allowed_repairs: \[(\w+)\]", reason)[0] for reason in error.messages}
            desired = replace(desired, allowed_repairs=desired.allowed_repairs | repairs)
            continue
        if not plan.steps:
            assert sum(len(node.slots) for node in cluster.nodes.values() if node.alive) == SLOTS
            return set(desired.allowed_repairs)
        cluster.run(plan, may_lose=True)
    raise AssertionError("the advice of the refusals does not repair the cluster")


def count_served_keys(cluster: Any) -> int:
    return sum(
        n for node in cluster.nodes.values() if node.alive for slot, n in node.keys.items() if slot in node.slots
    )


def declare_down(desired: Any, indices: set[int]) -> Any:
    return replace(
        desired,
        instances=tuple(
            replace(instance, is_down=index in indices) for index, instance in enumerate(desired.instances)
        ),
    )


@pytest.mark.parametrize("replacement", ["absent", "same address", "other address"])
def test_for_any_dead_members_the_refusal_names_a_repair_that_works(
    make_healthy_cluster: Any, replacement: str
) -> None:
    for dead_indices in SUBSETS[:-1]:
        cluster, desired, nodes = make_healthy_cluster()
        instances = list(desired.instances)
        for index in dead_indices:
            nodes[index].alive = False
            nodes[index].suspected = True
            instances[index] = replace(
                instances[index], port=instances[index].port + 10 * (replacement == "other address")
            )
            if replacement != "absent":
                cluster.add(instances[index].host, instances[index].port)
        desired = (
            declare_down(desired, dead_indices)
            if replacement == "absent"
            else replace(desired, instances=tuple(instances))
        )
        lost_shards = sum(set(shard) <= dead_indices for shard in SHARDS)
        assert ("lose_data" in follow_advice(cluster, desired)) == bool(lost_shards), dead_indices
        assert count_served_keys(cluster) == 50 * (3 - lost_shards), dead_indices


def test_after_any_loss_of_nodes_conf_every_key_is_served_again(make_healthy_cluster: Any) -> None:
    for indices in SUBSETS:
        cluster, desired, nodes = make_healthy_cluster()
        for index in indices:
            nodes[index].alive = False
            new = cluster.add(desired.instances[index].host, desired.instances[index].port)
            new.keys = dict(nodes[index].keys)
            new.slots = set(nodes[index].keys)
        assert "lose_data" not in follow_advice(cluster, desired), indices
        assert count_served_keys(cluster) == 150, indices


@settings(max_examples=30, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(
    st.lists(
        st.tuples(st.sampled_from(["keys", "importing", "migrating", "unowned"]), *[st.integers(0, 5)] * 2),
        min_size=1,
        max_size=6,
    )
)
def test_after_any_interrupted_move_every_key_is_served_again(make_healthy_cluster: Any, leftovers: Any) -> None:
    cluster, desired, nodes = make_healthy_cluster()
    for kind, first, other in leftovers:
        master = nodes[2 + first % 2 * 2]
        slot = first // 4
        if kind == "keys":
            master.keys[slot] = 1
        elif kind == "importing":
            master.importing[slot] = nodes[other].id
        elif kind == "migrating":
            nodes[0].migrating[slot] = nodes[other].id
        else:
            nodes[0].slots.discard(slot)
    keys = cluster.count_keys()
    assert find_problems(desired, cluster.read_topology(desired), [])
    assert plan_present(replace(desired, allowed_repairs=frozenset(REPAIRS)), cluster.read_topology(desired)).unfinished
    assert "lose_data" not in follow_advice(cluster, desired)
    assert count_served_keys(cluster) == keys
    assert find_problems(desired, cluster.read_topology(desired), []) == []


@pytest.mark.parametrize(
    "changes", [{"host": "10.9.9.9"}, {"bus_port": 9}, {"host": "", "bus_port": 0}, None, {}], ids=str
)
def test_members_that_have_lost_each_other_are_connected_or_named(make_healthy_cluster: Any, changes: Any) -> None:
    cluster, desired, nodes = make_healthy_cluster()
    for index, other in itertools.permutations(range(6), 2):
        views = cluster.read_views(desired)
        lines = {line.id: line for line in views[index].nodes}
        line = lines.pop(nodes[other].id)
        if changes is not None:
            lines[line.id] = replace(line, flags=line.flags | {"fail?"}, **changes)
        views[index] = replace(views[index], nodes=tuple(lines.values()))
        first = find_problems(desired, build_topology(views), views)[0]
        steps = plan_present(desired, build_topology(views)).steps
        if changes == {}:
            assert first.startswith(f"{views[index].name} cannot reach {views[other].name} on port 1700")
        else:
            assert first.startswith(f"{views[other].name} is not known")
            assert [(type(step), step.nodes) for step in steps] == [(Meet, (line.id,))]


def test_a_replica_that_uses_an_old_address_of_its_master_is_redirected(make_healthy_cluster: Any) -> None:
    cluster, desired, nodes = make_healthy_cluster()
    for host, port, count in (("10.9.9.9", "7000", 1), ("10.0.0.1", "9", 1), ("10.0.0.1", "7000", 0)):
        views = cluster.read_views(desired)
        views[3] = replace(views[3], info={"master_link_status": "down", "master_host": host, "master_port": port})
        assert plan_present(desired, build_topology(views)).steps == (Replicate(nodes[3].id, nodes[0].id),) * count


def test_an_absent_member_stays_with_any_announced_ports(make_healthy_cluster: Any) -> None:
    for index, port, bus in itertools.product((1, 3, 5), (7001, 9), (17001, 19)):
        cluster, desired, nodes = make_healthy_cluster()
        dead_id = cluster.kill(nodes[index].address).id
        desired = replace(declare_down(desired, {index}), allowed_repairs=frozenset(REPAIRS))
        views = [
            replace(
                view,
                nodes=tuple(
                    replace(line, port=port, bus_port=bus) if line.id == dead_id else line for line in view.nodes
                ),
            )
            for view in cluster.read_views(desired)
        ]
        assert (
            plan_present(desired, build_topology(views)).steps,
            find_problems(desired, build_topology(views), views),
        ) == ((), [])


def test_only_the_clone_of_a_member_is_reset(make_healthy_cluster: Any, declare_topology: Any) -> None:
    cluster, old_topology, nodes = make_healthy_cluster()
    desired = declare_topology("aabbccd")
    new = desired.instances[6]
    views = [replace(view, info={"uptime_in_seconds": "9"}) for view in cluster.read_views(old_topology)]
    for index, keys, order in itertools.product(range(6), (0, 99), (1, -1)):
        copy = replace(views[index], name="d0", address=new.address, instance=new, keys=keys, info={})
        topology = build_topology([*views, copy][::order])
        with pytest.raises(
            ValidationError, match=f"d0 has the same id as {views[index].name}.*reset_copy"
        ) as error_info:
            plan_present(desired, topology)
        assert ("lose_data" in str(error_info.value)) == bool(keys and nodes[index].slots)
        assert plan_present(replace(desired, allowed_repairs=frozenset(REPAIRS)), topology).steps == (
            *([BackUp(new.address, keys)] if keys else []),
            Reset(new.address, True, True),
        )


def test_masters_get_all_function_libraries_before_they_get_keys(
    make_healthy_cluster: Any, declare_topology: Any
) -> None:
    cluster, _old_topology, _nodes = make_healthy_cluster()
    cluster.add("10.0.0.4", 7000), cluster.add("10.0.0.5", 7000)
    desired = declare_topology("aabbccde", allow_data_move=True)
    for sets in itertools.product(("", "x", "xy"), repeat=3):
        views = cluster.read_views(desired)
        for index, names in zip((0, 2, 4), sets):
            views[index] = replace(views[index], libraries=dict.fromkeys(names, "code"))
        assert ("lacks the function" in str(find_problems(desired, build_topology(views), views))) == (
            len(set(sets)) > 1
        )
        libraries_by_node = {view.myself.id: set(view.libraries) for view in views}
        for step in plan_present(desired, build_topology(views)).steps:
            if isinstance(step, CopyFunctions):
                libraries_by_node[step.target] |= set(step.libraries) & libraries_by_node[step.source]
            elif isinstance(step, Move):
                assert libraries_by_node[step.source] == libraries_by_node[step.target] == set("".join(sets))


def test_the_next_run_reports_an_interrupted_growth(make_healthy_cluster: Any, declare_topology: Any) -> None:
    desired = declare_topology("aabbccde", allow_data_move=True)
    for count in range(6):
        cluster, _old_topology, _nodes = make_healthy_cluster()
        cluster.add("10.0.0.4", 7000), cluster.add("10.0.0.5", 7000)
        steps = plan_present(desired, cluster.read_topology(desired)).steps
        for step in steps[:count]:
            cluster.apply(step)
        assert bool(plan_present(desired, cluster.read_topology(desired)).unfinished) == (0 < count < len(steps))


def test_a_forgotten_master_does_not_win_its_slots_back(make_healthy_cluster: Any, declare_topology: Any) -> None:
    cluster, _old_topology, nodes = make_healthy_cluster()
    old = cluster.add("10.0.0.4", 7000)
    desired = declare_topology("aabbccd")
    old.slots = set(nodes[0].slots)
    old.epoch = 99
    old.peer_ids = {node.id for node in nodes}
    with pytest.raises(ValidationError, match=r"d0 claims 5461 slots.*deletes the keys of a0"):
        plan_present(desired, cluster.read_topology(desired))


def test_a_master_in_the_middle_of_a_move_is_not_handed_over(make_healthy_cluster: Any) -> None:
    cluster, desired, nodes = make_healthy_cluster()
    nodes[0].migrating[0] = nodes[2].id
    with pytest.raises(ValidationError, match="middle of the move of slot 0"):
        plan_failover(desired, cluster.read_topology(desired), ["a0"], to_master=False)
    assert plan_failover(desired, cluster.read_topology(desired), ["c0"], to_master=False).steps


@pytest.mark.parametrize("repair", REPAIRS)
def test_every_repair_is_documented(repair: str) -> None:
    page = (Path(__file__).parents[5] / "docs/systems/redis-cluster-repair.md").read_text()
    assert f"`{repair}`" in page.partition("## Resolve a refusal")[2]
