# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which server reads which data. The numbers of 8.6, 8.8 and Valkey 9.1 are from snapshots of these servers."""

from __future__ import annotations

import pytest
from module_utils.systems.redis_cluster.change.instance.formats import can_read_data, get_server_format, identify_format


@pytest.mark.parametrize(
    ("server", "number"), [("redis 8.0.2", 12), ("redis 8.6.2", 13), ("redis 8.8.0", 14), ("valkey 9.1.0", 80)]
)
def test_the_format_of_a_server(server: str, number: int) -> None:
    assert get_server_format(server) == number


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("redis 7.4.1", "redis 8.8.0"),
        ("redis 8.6.2", "redis 8.8.0"),
        ("redis 8.8.0", "redis 8.10.0"),
        ("redis 8.10.0", "redis 9.0.0"),
        ("valkey 8.1.1", "valkey 9.0.3"),
        ("valkey 9.1.0", "valkey 10.0.0"),
    ],
)
def test_a_new_or_unknown_format_needs_snapshots_and_has_no_way_back(old: str, new: str) -> None:
    assert identify_format(old) != identify_format(new)
    assert can_read_data(new, old, get_server_format(old))
    assert not can_read_data(old, new, get_server_format(new))


@pytest.mark.parametrize(("old", "new"), [("redis 7.4.1", "redis 8.0.2"), ("redis 9.0.0", "redis 9.0.1")])
def test_the_same_format_goes_both_ways(old: str, new: str) -> None:
    assert identify_format(old) == identify_format(new)
    assert can_read_data(old, new, get_server_format(new))


@pytest.mark.parametrize(
    ("server", "number", "can_read"),
    [
        ("redis 7.4.1", 14, False),
        ("redis 8.8.0", 15, False),
        ("redis 9.0.0", 15, True),
        ("redis 9.0.0", 80, False),
        ("valkey", 12, False),
        ("valkey", 11, True),
        ("redis", 14, True),
    ],
)
def test_the_files_of_a_stopped_instance_decide(server: str, number: int, can_read: bool) -> None:
    assert can_read_data(server, "", number) == can_read
