# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses and checks the replies of instances. The texts were taken from Redis 7.0 and Valkey 8."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.systems.redis_cluster.config.replies import parse_fields, parse_nodes
from module_utils.systems.redis_cluster.config.slots import (
    SLOTS,
    divide_slots,
    format_ranges,
    group_ranges,
    parse_ranges,
)
from module_utils.systems.redis_cluster.read.report import find_key_in_slots
from module_utils.systems.redis_cluster.read.resp import Client, CommandError, Credentials, Unreachable
from module_utils.systems.redis_cluster.rules.checks import (
    describe_majority,
    find_majority_machine,
    find_problems,
    find_warnings,
    list_shards,
    order_restarts,
)
from module_utils.systems.redis_cluster.rules.merge import build_topology

ONE = "07c37dfeb235213a872192d90877d0cd55635b91"
TWO = "67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1"
THREE = "e" * 40

REDIS_7 = f"""\
{ONE} 127.0.0.1:30004@31004,hostname4 slave {TWO} 0 1426238317239 4 connected
{TWO} 127.0.0.1:30002@31002,hostname2 myself,master - 0 0 2 connected 5461-10922 16000 [93->-{ONE}] [77-<-{THREE}]
{THREE} :0@0 master,fail,noaddr - 1426238316232 1426238315232 5 disconnected
"""
SHARD = "shard-id=69bc080733d1355567173199cff4a6a039a2f024"
VALKEY_8 = f"""\
{ONE} 2001:db8::4:7000@17000,,tls-port=0,{SHARD} myself,slave {TWO} 0 0 1 connected
{TWO} 10.0.0.2:7001@17001,node2.example,{SHARD} master,fail? - 1 1 7 connected 0-16383
"""


def test_nodes_of_redis_7() -> None:
    replica, myself, failed_node = parse_nodes(REDIS_7)
    assert (replica.is_replica, replica.master, replica.address) == (True, TWO, "127.0.0.1:30004")
    assert myself.is_myself
    assert (myself.bus_port, myself.epoch, myself.master) == (31002, 2, "")
    assert len(myself.slots) == 5463
    assert (myself.migrating, myself.importing) == (((93, ONE),), ((77, THREE),))
    assert (failed_node.host, failed_node.is_failing, failed_node.is_connected) == ("", True, False)


def test_nodes_of_valkey_8() -> None:
    myself, master = parse_nodes(VALKEY_8)
    assert (myself.host, myself.port, myself.bus_port) == ("2001:db8::4", 7000, 17000)
    assert (master.address, master.is_failing, len(master.slots)) == ("10.0.0.2:7001", True, SLOTS)


def test_an_invalid_line_is_shown_in_the_error() -> None:
    with pytest.raises(ValueError, match="invalid line of CLUSTER NODES: 'nonsense"):
        parse_nodes("nonsense here\n")


def test_fields_are_read_and_headings_left_out() -> None:
    assert parse_fields("# Server\r\nredis_version:7.0.15\r\n\r\nos:Linux: x\r\n") == {
        "redis_version": "7.0.15",
        "os": "Linux: x",
    }


@given(st.sets(st.integers(0, SLOTS - 1), max_size=200))
def test_ranges_are_formatted_and_parsed(slots: set[int]) -> None:
    assert parse_ranges(format_ranges(slots)) == slots
    ranges = group_ranges(slots)
    assert all(low[1] + 1 < high[0] for low, high in zip(ranges, ranges[1:]))


def test_an_invalid_range_is_refused() -> None:
    for text in ("16384", "5-3", "-1"):
        with pytest.raises(ValueError, match=r"invalid slot range|invalid literal"):
            parse_ranges(text)


@given(st.lists(st.floats(0.1, 10), min_size=1, max_size=12))
def test_all_slots_are_divided_by_weight(weights: list[float]) -> None:
    counts = divide_slots(weights, {})
    assert sum(counts) == SLOTS
    for weight, share in zip(weights, counts):
        assert abs(share - SLOTS * weight / sum(weights)) < 1
    # A shard that has its share keeps it.
    assert divide_slots(weights, dict(enumerate(counts))) == counts


def test_rounding_moves_nothing() -> None:
    assert divide_slots([1, 1, 1], {}) == [5462, 5461, 5461]
    assert divide_slots([1, 1, 1], {0: 5461, 1: 5462, 2: 5461}) == [5461, 5462, 5461]


@given(st.sets(st.integers(0, SLOTS - 1), min_size=1, max_size=3))
def test_a_key_for_a_slot_is_found(slots: set[int]) -> None:
    import binascii

    assert binascii.crc_hqx(find_key_in_slots(slots, "x").encode(), 0) % SLOTS in slots


REPLIES = [
    (b"+OK\r\n", "OK"),
    (b":-7\r\n", -7),
    (b"$5\r\nhe\r\no\r\n", "he\r\no"),
    (b"$-1\r\n", None),
    (b"*2\r\n$1\r\na\r\n*1\r\n:1\r\n", ["a", [1]]),
    (b"*-1\r\n", None),
    (b"$0\r\n\r\n", ""),
]


@pytest.fixture
def fake_server() -> Iterator[Any]:
    """Start a server that sends these bytes to its client, a few at a time."""
    listener = socket.create_server(("127.0.0.1", 0))
    threads = []

    def start_server(data: bytes) -> int:
        def serve() -> None:
            connection, _peer = listener.accept()
            with connection:
                connection.recv(4096)
                for index in range(0, len(data), 3):
                    connection.sendall(data[index : index + 3])

        thread = threading.Thread(target=serve)
        thread.start()
        threads.append(thread)
        port: int = listener.getsockname()[1]
        return port

    yield start_server
    for thread in threads:
        thread.join(5)
    listener.close()


@pytest.mark.parametrize(("data", "expected"), REPLIES)
def test_replies_that_arrive_in_small_pieces_are_parsed(fake_server: Any, data: bytes, expected: Any) -> None:
    with Client("127.0.0.1", fake_server(data)) as client:
        assert client.call("ANY") == expected


def test_error_replies_and_closed_connections(fake_server: Any) -> None:
    with Client("127.0.0.1", fake_server(b"-MOVED 1 10.0.0.1:7000\r\n")) as client:
        with pytest.raises(CommandError) as error_info:
            client.call("GET", "x")
        assert error_info.value.code == "MOVED"
    with Client("127.0.0.1", fake_server(b"$10\r\nabc")) as client, pytest.raises(Unreachable, match="was closed"):
        client.call("GET", "x")
    with Client("127.0.0.1", fake_server(b"HTTP/1.1 400\r\n")) as client, pytest.raises(Unreachable, match="protocol"):
        client.call("GET", "x")


def test_a_refused_connection_is_recognized(fake_server: Any) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
    with pytest.raises(Unreachable) as error_info:
        Client("127.0.0.1", port, Credentials(timeout=1))
    assert error_info.value.is_refused
    with pytest.raises(Unreachable) as error_info:
        Client(path="/nonexistent/redis.sock")
    assert error_info.value.is_refused


def build_cluster(cluster: Any, declare_topology: Any, letters: str = "aabbcc") -> Any:
    desired = declare_topology(letters)
    for instance in desired.instances:
        cluster.add(instance.host, instance.port, instance.machine)
    names = {instance.name: instance.address for instance in desired.instances}
    cluster.build(*([names[name] for name in shard] for shard in (["a0", "b1"], ["b0", "c1"], ["c0", "a1"])))
    return desired


def list_problems(cluster: Any, desired: Any) -> list[str]:
    views = cluster.read_views(desired)
    problems: list[str] = find_problems(desired, build_topology(views), views)
    return problems


def test_a_healthy_cluster_has_no_problems(cluster: Any, declare_topology: Any) -> None:
    desired = build_cluster(cluster, declare_topology)
    assert list_problems(cluster, desired) == []
    assert find_warnings(desired, cluster.read_topology(desired)) == []
    assert order_restarts(cluster.read_topology(desired)) == ["a1", "b1", "c1", "a0", "b0", "c0"]
    assert [(shard["master"], shard["replicas"]) for shard in list_shards(cluster.read_topology(desired))] == [
        ("a0", ["b1"]),
        ("b0", ["c1"]),
        ("c0", ["a1"]),
    ]


def test_two_members_that_announce_one_address_are_a_problem(cluster: Any, declare_topology: Any) -> None:
    desired = build_cluster(cluster, declare_topology)
    views = [
        replace(view, nodes=tuple(replace(line, port=7000) if line.is_myself else line for line in view.nodes))
        for view in cluster.read_views(desired)
    ]
    assert (
        "a0 and a1 announce the same address 10.0.0.1:7000" in find_problems(desired, build_topology(views), views)[0]
    )


def test_each_problem_is_named(cluster: Any, declare_topology: Any) -> None:
    desired = build_cluster(cluster, declare_topology)
    a0 = cluster.get_node("10.0.0.1:7000")
    b1 = cluster.get_node("10.0.0.2:7001")
    b1.link = "down"
    assert list_problems(cluster, desired) == [
        "b1 is not in sync with its master a0",
        "a0 has 0 replica(s) on other machines, 1 are declared",
    ]
    b1.link = "up"
    a0.slots.discard(0)
    del a0.keys[0]
    assert list_problems(cluster, desired) == ["no master serves slot 0"]
    a0.slots.add(0)
    a0.migrating[5] = b1.id
    assert list_problems(cluster, desired) == ["the move of slot 5 is half done"]
    a0.migrating.clear()
    cluster.kill("10.0.0.1:7001")
    problems = list_problems(cluster, desired)
    assert "a1 (10.0.0.1:7001): connection refused" not in problems
    assert "connection refused" in problems
    assert "c0 has 0 replica(s) on other machines, 1 are declared" in problems


def test_a_member_that_is_declared_as_down_is_no_problem(cluster: Any, declare_topology: Any) -> None:
    desired = build_cluster(cluster, declare_topology)
    cluster.kill("10.0.0.1:7001")
    instances = tuple(
        replace(instance, is_down=True) if instance.name == "a1" else instance for instance in desired.instances
    )
    with_member_down = replace(desired, instances=instances)
    assert list_problems(cluster, with_member_down) == []
    assert "a1 is declared as down" in find_warnings(with_member_down, cluster.read_topology(with_member_down))
    cluster.get_node("10.0.0.2:7001").master = cluster.get_node("10.0.0.2:7000").id
    assert "a0, c0 lack more replicas than the absence of a1 explains" in "".join(
        list_problems(cluster, with_member_down)
    )


def test_a_machine_with_half_of_the_masters_is_named_where_others_could_take_one(
    cluster: Any, declare_topology: Any
) -> None:
    """Two of four masters are no majority, so they could not elect the replicas of the other two."""
    desired = declare_topology("aabbccdd")
    cluster.populate(desired)
    cluster.reconcile(desired)
    assert not describe_majority(desired, cluster.read_topology(desired))
    master = next(node for node in cluster.nodes.values() if node.slots)
    cluster.hand_over(master, next(node for node in cluster.nodes.values() if node.master == master.id))
    risk = describe_majority(desired, cluster.read_topology(desired))
    assert "holds 2 of 4 masters: its loss would stop the cluster" in risk


def test_a_machine_with_no_more_than_its_share_of_masters_is_not_named(cluster: Any, declare_topology: Any) -> None:
    desired = declare_topology("aaabbbcc")
    cluster.populate(desired)
    cluster.reconcile(desired)
    assert max(cluster.read_topology(desired).count_masters_by_machine().values()) == 2
    assert not describe_majority(desired, cluster.read_topology(desired))


def test_a_machine_with_the_majority_of_masters_is_named(cluster: Any, declare_topology: Any) -> None:
    desired = build_cluster(cluster, declare_topology)
    cluster.hand_over(cluster.get_node("10.0.0.1:7000"), cluster.get_node("10.0.0.2:7001"))
    assert find_majority_machine(desired, cluster.read_topology(desired)) == "b"
    assert list_problems(cluster, desired) == []
    assert (
        describe_majority(desired, cluster.read_topology(desired))
        == "b holds 2 of 3 masters: its loss would stop the cluster"
    )
