# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.redis_cluster.config.desired import build_desired_topology, find_design_warnings
from module_utils.systems.redis_cluster.config.placement import (
    Place,
    assign_replicas,
    choose_masters,
    distribute_instances,
)


def read_refusal(rows: list[dict[str, Any]], **options: Any) -> str:
    with pytest.raises(ValidationError) as error_info:
        build_desired_topology(rows, **options)
    return "\n".join(error_info.value.messages)


def make_nodes(*machines: str) -> list[dict[str, Any]]:
    return [{"host": "192.0.2.1", "port": 7000 + index, "machine": machine} for index, machine in enumerate(machines)]


def test_fewer_than_three_masters_are_refused() -> None:
    assert "make 2 master(s); a cluster needs at least 3" in read_refusal(make_nodes("a", "b", "c", "d"))
    assert "at least 3" in read_refusal(make_nodes("a", "b", "c", "d", "e"), masters=2)
    assert "at least 3" in read_refusal([])


def test_an_even_number_of_masters_gets_a_warning() -> None:
    topology = build_desired_topology(make_nodes(*"aabbccdd"))
    assert find_design_warnings(topology) == ["4 masters tolerate no more failures than 3. Use an odd number"]
    assert find_design_warnings(build_desired_topology(make_nodes(*"aabbcc"))) == []


def test_one_machine_is_refused_if_anti_affinity_is_required() -> None:
    assert "cannot be kept on different machines (a: 6)" in read_refusal(make_nodes(*"aaaaaa"))
    topology = build_desired_topology(make_nodes(*"aaaaaa"), needs_anti_affinity=False)
    assert [text.split(":")[0] for text in find_design_warnings(topology)] == [
        "1 machine(s) cannot keep a majority of masters when the wrong one is lost",
        "3 masters and their 1 replica(s) each cannot be kept on different machines",
    ]


def test_more_instances_on_a_machine_than_shards_do_not_help() -> None:
    assert "cannot be kept" in read_refusal(make_nodes(*"aaaabb"))
    assert build_desired_topology(make_nodes(*"aaabbb")).masters == 3


def test_every_mistake_is_named_at_once() -> None:
    rows = [
        {"host": "node1.example", "port": 7000},
        {"host": "192.0.2.1", "port": 60000},
        {"host": "192.0.2.1", "port": 7000, "weight": 0},
        {"host": "192.0.2.2", "port": 7000, "name": "x"},
        {"host": "192.0.2.2", "port": 7000, "name": "x"},
    ]
    text = read_refusal(rows)
    assert "nodes[0]: host must be an IP address, not 'node1.example'" in text
    assert "nodes[1]: port 60000 leaves no room for the bus port" in text
    assert "nodes[2]: weight must be above 0, not 0" in text
    assert "two instances are named x" in text
    assert "two instances have the address 192.0.2.2:7000" in text


def test_too_few_instances_and_too_few_possible_masters_are_refused() -> None:
    assert "3 masters with 2 replica(s) each need 9 instances, 6 are declared" in read_refusal(
        make_nodes(*"aabbcc"), masters=3, replicas=2
    )
    rows = make_nodes(*"aabbcc")
    for row in rows[:4]:
        row["role"] = "replica"
    assert "3 masters are declared, but only 2 instances may be one" in read_refusal(rows)


def test_an_instance_cannot_be_declared_and_leaving() -> None:
    assert "192.0.2.1:7000 is declared as a node and as leaving" in read_refusal(
        make_nodes(*"aabbcc"), leaving=["192.0.2.1:7000"]
    )


def test_the_instances_of_a_shard_are_on_different_machines() -> None:
    places = [Place(str(index), machine) for index, machine in enumerate("aaabbbcccd")]
    shards = distribute_instances(places, 3)
    assert sorted(place.id for shard in shards for place in shard) == sorted(place.id for place in places)
    assert [len({place.machine for place in shard}) for shard in shards] == [4, 3, 3]


def test_masters_stay_if_they_are_spread_evenly() -> None:
    shards = [[Place("a0", "a"), Place("b1", "b")], [Place("b0", "b"), Place("a1", "a")]]
    assert choose_masters(shards, ["b1", "a1"]) == ["b1", "a1"]
    assert sorted(choose_masters(shards, ["a0", "a1"])) in (["a0", "b0"], ["a1", "b1"])


def test_replicas_are_exchanged_only_as_far_as_needed() -> None:
    masters = {"a0": "a", "b0": "b", "c0": "c"}
    places = [Place("a1", "a"), Place("b1", "b"), Place("c1", "c")]
    # a1 is on the machine of its master. One exchange corrects that, and the third replica stays.
    assignment, lacking_masters = assign_replicas(
        masters, places, {"a1": "a0", "b1": "c0", "c1": "b0"}, 1, is_strict=True
    )
    assert lacking_masters == []
    assert sum(assignment[node] != old_master for node, old_master in {"a1": "a0", "b1": "c0", "c1": "b0"}.items()) == 2


def test_a_master_without_a_possible_replica_is_named() -> None:
    _assignment, lacking_masters = assign_replicas(
        {"a0": "a", "a1": "a"}, [Place("a2", "a"), Place("b0", "b")], {}, 1, is_strict=True
    )
    assert len(lacking_masters) == 1
