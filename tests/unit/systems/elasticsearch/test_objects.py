# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares templates, repositories, policies, roles and users with the responses of the server."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.systems.elasticsearch.change.objects import diff_object, find_object, get_path, normalize_body
from module_utils.systems.elasticsearch.config.declared import check_users, list_objects

TEMPLATE = {
    "index_patterns": ["logs-*"],
    "priority": 200,
    "template": {
        "settings": {"number_of_shards": 3, "index.number_of_replicas": 1, "index": {"codec": "best_compression"}},
        "mappings": {"properties": {"at": {"type": "date"}, "ok": {"type": "boolean", "index": False}}},
    },
}
TEMPLATE_RESPONSE = {
    "index_templates": [
        {
            "name": "logs",
            "index_template": {
                "index_patterns": ["logs-*"],
                "template": {
                    "settings": {
                        "index": {"codec": "best_compression", "number_of_shards": "3", "number_of_replicas": "1"}
                    },
                    "mappings": {"properties": {"at": {"type": "date"}, "ok": {"type": "boolean", "index": False}}},
                },
                "composed_of": [],
                "priority": 200,
            },
        }
    ]
}

ROLE = {
    "cluster": ["monitor", "manage_ilm"],
    "indices": [{"names": "logs-*", "privileges": ["write", "create_index"]}],
}
ROLE_RESPONSE = {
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


def test_a_template_in_the_form_of_the_server_is_equal() -> None:
    assert diff_object(TEMPLATE, find_object("index_template", "logs", TEMPLATE_RESPONSE)) == {}


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"priority": 300}, {"priority": ("200", "300")}),
        ({"index_patterns": ["logs-*", "old-*"]}, {"index_patterns": ("logs-*", "logs-*, old-*")}),
        ({"composed_of": ["base"]}, {"composed_of": ("", "base")}),
    ],
)
def test_differences_are_listed_by_key(change: dict[str, Any], expected: dict[str, tuple[str, str]]) -> None:
    assert diff_object({**TEMPLATE, **change}, find_object("index_template", "logs", TEMPLATE_RESPONSE)) == expected


def test_a_removed_key_is_a_difference() -> None:
    without_priority = {key: value for key, value in TEMPLATE.items() if key != "priority"}
    assert diff_object(without_priority, find_object("index_template", "logs", TEMPLATE_RESPONSE)) == {
        "priority": ("200", "")
    }


def test_an_empty_data_stream_equals_its_defaults() -> None:
    live_template = {"index_patterns": ["a"], "data_stream": {"hidden": False, "allow_custom_routing": False}}
    assert diff_object({"index_patterns": ["a"], "data_stream": {}}, live_template) == {}
    assert diff_object({"index_patterns": ["a"]}, live_template) != {}


def test_a_repository_and_a_policy_are_found_by_name() -> None:
    answer = {"disk": {"type": "fs", "uuid": "x", "settings": {"location": "/srv", "compress": "true"}}}
    body = {"type": "fs", "settings": {"location": "/srv", "compress": True}}
    assert diff_object(body, find_object("snapshot_repository", "disk", answer)) == {}
    policy = {"schedule": "0 30 1 * * ?", "name": "<n-{now/d}>", "repository": "disk", "retention": {"min_count": 5}}
    response = {"nightly": {"version": 1, "policy": policy, "next_execution_millis": 1}}
    assert diff_object(policy, find_object("snapshot_policy", "nightly", response)) == {}
    assert find_object("snapshot_policy", "other", response) is None
    assert get_path("snapshot_policy", "nightly") == "/_slm/policy/nightly"


def test_objects_are_written_after_their_dependencies_and_removed_before_them() -> None:
    rows = list_objects(
        {
            "index_templates": {"logs": {"index_patterns": ["l"]}, "old": {}},
            "component_templates": {"base": {"template": {}}, "older": {}},
            "snapshot_policies": {"nightly": {"repository": "disk"}},
            "snapshot_repositories": {"disk": {"type": "fs"}},
        }
    )
    assert [(row["name"], bool(row["body"])) for row in rows] == [
        ("base", True),
        ("logs", True),
        ("disk", True),
        ("nightly", True),
        ("old", False),
        ("older", False),
    ]


def diff_role(body: dict[str, Any]) -> dict[str, tuple[str, str]]:
    return diff_object(normalize_body("security_role", body), find_object("security_role", "log_writer", ROLE_RESPONSE))


def test_a_role_in_the_form_of_the_server_is_equal() -> None:
    assert diff_role(ROLE) == {}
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
def test_a_role_with_other_privileges_differs(change: dict[str, Any]) -> None:
    assert diff_role({**ROLE, **change}) != {}


def test_templates_are_written_before_roles() -> None:
    rows = list_objects(
        {"security_roles": {"log_writer": ROLE}, "index_templates": {"logs": {"index_patterns": ["l"]}}}
    )
    assert [row["kind"] for row in rows] == ["index_template", "security_role"]


@pytest.mark.parametrize(
    ("users", "expected"),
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
def test_errors_in_users_do_not_show_a_password(users: dict[str, Any], expected: str) -> None:
    errors = check_users(users, "elastic")
    assert any(expected in error for error in errors), errors
    assert "hunte" not in " ".join(errors)


def test_valid_users_are_accepted() -> None:
    users = {"shipper": {"password": "hunter2", **USER}, "kibana_system": {"password": "hunter2"}, "gone": {}}
    assert check_users(users, "elastic") == []
