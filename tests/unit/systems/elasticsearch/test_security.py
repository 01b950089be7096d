# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Roles and users as the server answers them, by the vendor's documentation, against what was asked for."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.systems.elasticsearch.objects import diff_object, find_object, get_path, list_objects, normalize
from module_utils.systems.elasticsearch.security import check_users

ROLE = {
    "cluster": ["monitor", "manage_ilm"],
    "indices": [{"names": "logs-*", "privileges": ["write", "create_index"]}],
}
ROLE_ANSWER = {
    "log_writer": {
        "cluster": ["manage_ilm", "monitor"],
        "indices": [
            {"names": ["logs-*"], "privileges": ["create_index", "write"], "allow_restricted_indices": False},
        ],
        "applications": [],
        "run_as": [],
        "metadata": {},
        "transient_metadata": {"enabled": True},
    }
}
USER = {"roles": ["log_writer"], "full_name": "Shipper"}


def role_difference(wanted: dict[str, Any]) -> dict[str, tuple[str, str]]:
    return diff_object(normalize("security_role", wanted), find_object("security_role", "log_writer", ROLE_ANSWER))


def test_a_role_that_the_server_words_otherwise_is_the_same() -> None:
    assert role_difference(ROLE) == {}
    assert get_path("security_role", "log_writer") == "/_security/role/log_writer"


@pytest.mark.parametrize(
    "change",
    [
        {"cluster": ["monitor"]},
        {"indices": [{"names": ["logs-*"], "privileges": ["all"]}]},
        {"indices": [{**ROLE["indices"][0], "allow_restricted_indices": True}]},  # type: ignore[dict-item]
        {"run_as": ["somebody"]},
        {"metadata": {"version": 2}},
    ],
)
def test_a_role_that_may_do_something_else_differs(change: dict[str, Any]) -> None:
    assert role_difference({**ROLE, **change}) != {}


def test_roles_come_before_those_who_have_them() -> None:
    rows = list_objects(
        {"security_roles": {"log_writer": ROLE}, "index_templates": {"logs": {"index_patterns": ["l"]}}}
    )
    assert [row["kind"] for row in rows] == ["index_template", "security_role"]


@pytest.mark.parametrize(
    ("users", "told"),
    [
        (
            {"shipper": {"password": "hunter2", "role": ["a"]}},
            "unknown key 'role'; did you mean 'roles'?",
        ),
        ({"shipper": {"password": "hunter2", "roles": "a"}}, "shipper needs roles, a list of names"),
        ({"shipper": {"roles": ["a"]}}, "shipper needs a password of 6 characters at least"),
        ({"shipper": {"password": "hunte", "roles": ["a"]}}, "needs a password of 6 characters at least"),
        ({"shipper": "hunter2"}, "shipper has to be a mapping"),
        ({"elastic": {"password": "hunter2"}}, "elastic is elasticsearch_user"),
        ({"kibana_system": {"password": "hunter2", "roles": ["a"]}}, "only the password can be set"),
        ({"kibana_system": {}}, "cannot be removed"),
    ],
)
def test_mistakes_are_named_without_a_password(users: dict[str, Any], told: str) -> None:
    found = check_users(users, "elastic")
    assert any(told in sentence for sentence in found), found
    assert "hunte" not in " ".join(found)


def test_what_can_be_is_no_mistake() -> None:
    users = {"shipper": {"password": "hunter2", **USER}, "kibana_system": {"password": "hunter2"}, "gone": {}}
    assert check_users(users, "elastic") == []
