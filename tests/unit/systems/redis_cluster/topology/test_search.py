# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each kind of fault, a search through its members on the cluster of dictionaries."""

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
from module_utils.systems.redis_cluster.topology.checks import find_problems
from module_utils.systems.redis_cluster.topology.desired import REPAIRS
from module_utils.systems.redis_cluster.topology.discovery import build_topology
from module_utils.systems.redis_cluster.topology.planner import plan_failover, plan_present
from module_utils.systems.redis_cluster.topology.slots import SLOTS
from module_utils.systems.redis_cluster.topology.steps import BackUp, CopyFunctions, Meet, Move, Replicate, Reset

SHARDS = [(0, 3), (2, 5), (4, 1)]
SUBSETS = [
    {shard[at] for shard, hit in zip(SHARDS, hits) for at in hit}
    for hits in itertools.combinations_with_replacement([(), (0,), (1,), (0, 1)], 3)
][1:]
"""Of each shard: none, its master, its replica, or both. The shards are alike, so their order is left out."""


@pytest.fixture
def healthy(worlds: Any, desired: Any) -> Any:
    def make() -> Any:
        world, desired_topology = worlds(follows_last_slot=False), desired("aabbcc")
        world.populate(desired_topology)
        nodes = list(world.nodes.values())
        world.build(*([nodes[at].address for at in shard] for shard in SHARDS))
        world.was_whole = False
        return world, desired_topology, nodes

    return make


def follow_advice(world: Any, desired: Any) -> set[str]:
    """Run, and allow the first word that each refusal names, until the cluster serves. Returns these words."""
    for _run in range(8):
        try:
            plan = plan_present(desired, world.topology(desired))
        except ValidationError as refused:
            words = {re.findall(r"allowed_repairs: \[(\w+)\]", reason)[0] for reason in refused.messages}
            desired = replace(desired, allowed_repairs=desired.allowed_repairs | words)
            continue
        if not plan.steps:
            assert sum(len(node.slots) for node in world.nodes.values() if node.alive) == SLOTS
            return set(desired.allowed_repairs)
        world.run(plan, may_lose=True)
    raise AssertionError("the gate does not open")


def count_served_keys(world: Any) -> int:
    return sum(n for node in world.nodes.values() if node.alive for slot, n in node.keys.items() if slot in node.slots)


def declare_down(desired: Any, indices: set[int]) -> Any:
    return replace(
        desired,
        instances=tuple(
            replace(instance, is_down=index in indices) for index, instance in enumerate(desired.instances)
        ),
    )


@pytest.mark.parametrize("how", ["absent", "same address", "other address"])
def test_for_any_dead_members_the_refusal_names_a_repair_that_works(healthy: Any, how: str) -> None:
    for dead in SUBSETS[:-1]:
        world, desired, nodes = healthy()
        instances = list(desired.instances)
        for at in dead:
            nodes[at].alive, nodes[at].suspected = False, True
            instances[at] = replace(instances[at], port=instances[at].port + 10 * (how == "other address"))
            if how != "absent":
                world.add(instances[at].host, instances[at].port)
        desired = declare_down(desired, dead) if how == "absent" else replace(desired, instances=tuple(instances))
        lost = sum(set(shard) <= dead for shard in SHARDS)
        assert ("lose_data" in follow_advice(world, desired)) == bool(lost), dead
        assert count_served_keys(world) == 50 * (3 - lost), dead


def test_after_any_loss_of_nodes_conf_every_key_is_served_again(healthy: Any) -> None:
    for some in SUBSETS:
        world, desired, nodes = healthy()
        for at in some:
            nodes[at].alive = False
            new = world.add(desired.instances[at].host, desired.instances[at].port)
            new.keys, new.slots = dict(nodes[at].keys), set(nodes[at].keys)
        assert "lose_data" not in follow_advice(world, desired), some
        assert count_served_keys(world) == 150, some


@settings(max_examples=30, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(
    st.lists(
        st.tuples(st.sampled_from(["keys", "importing", "migrating", "unowned"]), *[st.integers(0, 5)] * 2),
        min_size=1,
        max_size=6,
    )
)
def test_after_any_interrupted_move_every_key_is_served_again(healthy: Any, remains: Any) -> None:
    world, desired, nodes = healthy()
    for what, first, other in remains:
        master, slot = nodes[2 + first % 2 * 2], first // 4
        if what == "keys":
            master.keys[slot] = 1
        elif what == "importing":
            master.importing[slot] = nodes[other].id
        elif what == "migrating":
            nodes[0].migrating[slot] = nodes[other].id
        else:
            nodes[0].slots.discard(slot)
    keys = world.count_keys()
    assert find_problems(desired, world.topology(desired), [])
    assert plan_present(replace(desired, allowed_repairs=frozenset(REPAIRS)), world.topology(desired)).unfinished
    assert "lose_data" not in follow_advice(world, desired)
    assert count_served_keys(world) == keys
    assert find_problems(desired, world.topology(desired), []) == []


@pytest.mark.parametrize(
    "changes", [{"host": "10.9.9.9"}, {"bus_port": 9}, {"host": "", "bus_port": 0}, None, {}], ids=str
)
def test_members_that_have_lost_each_other_are_connected_or_named(healthy: Any, changes: Any) -> None:
    world, desired, nodes = healthy()
    for index, other in itertools.permutations(range(6), 2):
        views = world.views(desired)
        lines = {line.id: line for line in views[index].nodes}
        line = lines.pop(nodes[other].id)
        if changes is not None:
            lines[line.id] = replace(line, flags=line.flags | {"fail?"}, **changes)
        views[index] = replace(views[index], nodes=tuple(lines.values()))
        first, steps = (
            find_problems(desired, build_topology(views), views)[0],
            plan_present(desired, build_topology(views)).steps,
        )
        if changes == {}:
            assert first.startswith(f"{views[index].name} cannot reach {views[other].name} on port 1700")
        else:
            assert first.startswith(f"{views[other].name} is not known")
            assert [(type(step), step.nodes) for step in steps] == [(Meet, (line.id,))]


def test_a_replica_that_uses_an_old_address_of_its_master_is_redirected(healthy: Any) -> None:
    world, desired, nodes = healthy()
    for host, port, count in (("10.9.9.9", "7000", 1), ("10.0.0.1", "9", 1), ("10.0.0.1", "7000", 0)):
        views = world.views(desired)
        views[3] = replace(views[3], info={"master_link_status": "down", "master_host": host, "master_port": port})
        assert plan_present(desired, build_topology(views)).steps == (Replicate(nodes[3].id, nodes[0].id),) * count


def test_an_absent_member_stays_with_any_announced_ports(healthy: Any) -> None:
    for at, port, bus in itertools.product((1, 3, 5), (7001, 9), (17001, 19)):
        world, desired, nodes = healthy()
        dead = world.kill(nodes[at].address).id
        desired = replace(declare_down(desired, {at}), allowed_repairs=frozenset(REPAIRS))
        views = [
            replace(
                view,
                nodes=tuple(replace(line, port=port, bus_port=bus) if line.id == dead else line for line in view.nodes),
            )
            for view in world.views(desired)
        ]
        assert (
            plan_present(desired, build_topology(views)).steps,
            find_problems(desired, build_topology(views), views),
        ) == ((), [])


def test_only_the_clone_of_a_member_is_reset(healthy: Any, desired: Any) -> None:
    world, six, nodes = healthy()
    desired_topology = desired("aabbccd")
    new, views = (
        desired_topology.instances[6],
        [replace(view, info={"uptime_in_seconds": "9"}) for view in world.views(six)],
    )
    for at, keys, order in itertools.product(range(6), (0, 99), (1, -1)):
        copy = replace(views[at], name="d0", address=new.address, instance=new, keys=keys, info={})
        topology = build_topology([*views, copy][::order])
        with pytest.raises(ValidationError, match=f"d0 has the same id as {views[at].name}.*reset_copy") as caught:
            plan_present(desired_topology, topology)
        assert ("lose_data" in str(caught.value)) == bool(keys and nodes[at].slots)
        assert plan_present(replace(desired_topology, allowed_repairs=frozenset(REPAIRS)), topology).steps == (
            *([BackUp(new.address, keys)] if keys else []),
            Reset(new.address, True, True),
        )


def test_masters_get_all_function_libraries_before_they_get_keys(healthy: Any, desired: Any) -> None:
    world, _six, _nodes = healthy()
    world.add("10.0.0.4", 7000), world.add("10.0.0.5", 7000)
    desired_topology = desired("aabbccde", allow_data_move=True)
    for sets in itertools.product(("", "x", "xy"), repeat=3):
        views = world.views(desired_topology)
        for at, names in zip((0, 2, 4), sets):
            views[at] = replace(views[at], libraries=dict.fromkeys(names, "code"))
        assert ("lacks the function" in str(find_problems(desired_topology, build_topology(views), views))) == (
            len(set(sets)) > 1
        )
        has = {view.myself.id: set(view.libraries) for view in views}
        for step in plan_present(desired_topology, build_topology(views)).steps:
            if isinstance(step, CopyFunctions):
                has[step.target] |= set(step.libraries) & has[step.source]
            elif isinstance(step, Move):
                assert has[step.source] == has[step.target] == set("".join(sets))


def test_the_next_run_reports_an_interrupted_growth(healthy: Any, desired: Any) -> None:
    desired_topology = desired("aabbccde", allow_data_move=True)
    for count in range(6):
        world, _six, _nodes = healthy()
        world.add("10.0.0.4", 7000), world.add("10.0.0.5", 7000)
        steps = plan_present(desired_topology, world.topology(desired_topology)).steps
        for step in steps[:count]:
            world.apply(step)
        assert bool(plan_present(desired_topology, world.topology(desired_topology)).unfinished) == (
            0 < count < len(steps)
        )


def test_a_forgotten_master_does_not_win_its_slots_back(healthy: Any, desired: Any) -> None:
    world, _six, nodes = healthy()
    old, desired_topology = world.add("10.0.0.4", 7000), desired("aabbccd")
    old.slots, old.epoch, old.knows = set(nodes[0].slots), 99, {node.id for node in nodes}
    with pytest.raises(ValidationError, match=r"d0 claims 5461 slots.*deletes the keys of a0"):
        plan_present(desired_topology, world.topology(desired_topology))


def test_a_master_in_the_middle_of_a_move_is_not_handed_over(healthy: Any) -> None:
    world, desired, nodes = healthy()
    nodes[0].migrating[0] = nodes[2].id
    with pytest.raises(ValidationError, match="middle of the move of slot 0"):
        plan_failover(desired, world.topology(desired), ["a0"], to_master=False)
    assert plan_failover(desired, world.topology(desired), ["c0"], to_master=False).steps


@pytest.mark.parametrize("word", REPAIRS)
def test_every_repair_is_documented(word: str) -> None:
    page = (Path(__file__).parents[5] / "docs/systems/redis-cluster-repair.md").read_text()
    assert f"`{word}`" in page.partition("## Resolve a refusal")[2]
