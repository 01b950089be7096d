# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan names each service that a change of haresources stops."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest
from module_utils.daemon.config.haresources import parse_haresources
from module_utils.daemon.protocol.labels import make_service_id
from module_utils.systems.heartbeat.change.changes import (
    changes_interface,
    find_ending_services,
    find_removed_addresses,
    find_restarted_services,
    find_starting_services,
)

SERVICES = [
    {"name": label.partition("::")[0], "id": make_service_id(label), "state": "running"} for label in ("web", "db::old")
]
STATUS: Any = {
    "node": "n1",
    "groups": [
        {"key": "192.0.2.1", "state": "held", "addresses": ["192.0.2.1/24"], "services": SERVICES},
        {"key": "192.0.2.2", "state": "held", "addresses": ["192.0.2.2/24"], "services": []},
        {"key": "192.0.2.3", "state": "idle", "addresses": ["192.0.2.3/24"], "services": []},
    ],
}


def parse(text: str) -> Any:
    return SimpleNamespace(groups=parse_haresources(text, ("n1",)).groups, settings=SimpleNamespace(nodes=["n1"]))


@pytest.mark.parametrize(
    ("text", "is_restart", "ending", "restarted"),
    [
        ("n1 192.0.2.1 web db::old", False, [], []),
        ("n1 192.0.2.1 web db::old", True, [], ["web", "db"]),
        ("n1 192.0.2.1 db::old", False, ["web"], []),
        ("n1 192.0.2.1 db::old", True, ["web"], ["db"]),
        ("n1 192.0.2.1 systemd:web db::old", False, [], ["web"]),
        ("n1 192.0.2.1 web db::new", False, [], ["db"]),
        ("n1 192.0.2.9 192.0.2.1 web db::old", False, [], []),
        ("n1 192.0.2.9 web db::old", False, [], ["web", "db"]),
        ("n1 192.0.2.1 db::old\nn1 192.0.2.2 web", False, [], []),
        ("n1 192.0.2.1 db::old\nn1 192.0.2.3 web", False, [], ["web"]),
    ],
)
def test_what_a_new_file_does(text: str, is_restart: bool, ending: list[str], restarted: list[str]) -> None:
    new = parse(text)
    assert find_ending_services(new, STATUS) == ending
    assert find_restarted_services(new, STATUS, is_restart=is_restart) == restarted


@pytest.mark.parametrize(
    ("text", "expected"),
    [("n1 192.0.2.1 app web", ["app"]), ("n1 192.0.2.2 web db::new", []), ("n1 192.0.2.3 app", [])],
)
def test_a_service_that_is_new_in_a_group_of_this_node_starts(text: str, expected: list[str]) -> None:
    new = parse(text)
    assert find_starting_services(new, STATUS) == expected


def test_what_a_former_member_holds_can_end_too() -> None:
    status: Any = {**STATUS, "groups": [{**STATUS["groups"][0], "state": "idle", "holder": "n2"}]}
    assert find_removed_addresses(parse("n1 192.0.2.9 web"), status) == ["192.0.2.1"]
    assert find_ending_services(parse("n1 192.0.2.9 web"), status) == ["db"]


def test_one_of_two_services_with_the_same_script_ends() -> None:
    services = [{"name": "db", "id": make_service_id(label)} for label in ("db::a", "db::b")]
    status: Any = {**STATUS, "groups": [{**STATUS["groups"][0], "services": services}]}
    assert find_ending_services(parse("n1 192.0.2.1 db::a"), status) == ["db"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [("n1 192.0.2.1/24/eth1", True), ("n1 192.0.2.1/24", True), ("n1 192.0.2.1/25/eth0 192.0.2.2/24/eth1", False)],
)
def test_an_address_that_stays_can_get_another_interface(text: str, expected: bool) -> None:
    assert changes_interface(parse("n1 192.0.2.1/24/eth0"), parse(text)) == expected
