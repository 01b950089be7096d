# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of the Redis probe, compared with what redis-py makes of them."""

from __future__ import annotations

import importlib

import pytest
from module_utils.drill.probe.redis_client import compute_slot, sort_for_refresh
from module_utils.drill.probe.redis_keys import format_key
from module_utils.drill.probe.spec import Address, list_addresses, parse_probe

key_slot = importlib.import_module("redis.crc").key_slot


@pytest.mark.parametrize("key", ["a", "{a}b", "x{a}{b}", "{}a", "a{b", "a}{b}", "{{a}}"])
def test_slots_are_those_of_redis(key: str) -> None:
    assert compute_slot(key) == key_slot(key.encode())


@pytest.mark.parametrize("slot", [0, 1, 8192, 16383])
def test_the_keys_of_a_probe_with_a_slot_are_all_in_it(slot: int) -> None:
    spec = parse_probe({"name": "p", "kind": "redis", "target": "192.0.2.1", "port": 7000, "slot": slot})
    assert {key_slot(format_key(spec, "run", number).encode()) for number in range(50)} == {slot}


def test_keys_without_a_slot_go_to_all_shards() -> None:
    spec = parse_probe({"name": "p", "kind": "redis", "target": "192.0.2.1", "port": 7000})
    assert {key_slot(format_key(spec, "run", number).encode()) * 3 // 16384 for number in range(300)} == {0, 1, 2}


def test_the_machine_that_has_failed_is_asked_last() -> None:
    addresses = [Address(f"10.0.0.{host}", port) for host in (1, 2, 3) for port in (1, 2)]
    for _round in range(20):
        assert set(sort_for_refresh(addresses, addresses[0])[4:]) == set(addresses[:2])


def test_seeds_may_be_ipv6() -> None:
    spec = parse_probe({"name": "p", "kind": "redis", "target": "a", "port": 1, "seeds": ["[2001:db8::1]:7000"]})
    assert list_addresses(spec) == [("a", 1), ("2001:db8::1", 7000)]
