# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users, allocation and the restore drill, against a server that answers as the vendor's documentation describes."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from fake_http import HttpRequest, serve_http
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.change import allocation, objects
from module_utils.systems.elasticsearch.config.declared import list_objects
from module_utils.systems.elasticsearch.config.settings import ALLOCATION, EXCLUDED, LIMIT
from module_utils.systems.elasticsearch.read.api import Client, Credentials
from module_utils.systems.elasticsearch.verbs import snapshots


class FakeServer:
    def __init__(self) -> None:
        self.client = Client("127.0.0.1", 0, Credentials())
        self.settings: dict[str, str] = {}
        self.responses: dict[str, Any] = {"/_cat/shards": [], "/_cluster/state/metadata": {}}
        self.changes: list[str] = []

    def answer(self, request: HttpRequest) -> tuple[int, Any]:
        if request.path == "/_cluster/settings":
            merged = {**self.settings, **(request.body or {}).get("persistent", {})}
            self.settings = {key: value for key, value in merged.items() if value}
            return 200, {"persistent": self.settings, "transient": {}}
        if request.path == "/_security/_authenticate":
            name, password = request.user.split(":")
            return 200 if self.responses[f"/_security/user/{name}"][name]["password"] == password else 401, {}
        if request.method != "GET":
            self.changes.append(f"{request.method} {request.path}")
        if request.method in ("PUT", "DELETE"):
            self.responses[request.path] = {request.path.rpartition("/")[2]: request.body}
        return 404 if request.method == "GET" and request.path not in self.responses else 200, self.responses.get(
            request.path, {}
        )


@pytest.fixture
def server() -> Iterator[FakeServer]:
    fake_server = FakeServer()
    with serve_http(fake_server.answer) as fake_server.client.port:
        yield fake_server


def test_a_user_is_changed_only_where_it_differs(server: FakeServer) -> None:
    user = {"password": "one", "roles": ["a"]}
    steps = {
        "create": user,
        "roles": {**user, "roles": ["a", "b"]},
        "fewer rights, roles": {**user, "roles": []},
        "password": {"password": "two"},
        "remove": {},
    }
    for key, body in steps.items():
        rows = list_objects({"users": {"shop": body}})
        differences = [objects.apply_objects(server.client, rows, is_check) for is_check in (True, False, False)]
        assert differences == [[f"user shop ({key})"]] * 2 + [[]]


READS = {"names": ["orders-*"], "privileges": ["read"]}


@pytest.mark.parametrize(
    ("role", "has_fewer_rights"),
    [
        ({"indices": [{**READS, "privileges": ["read", "write"]}]}, False),
        ({"indices": [{"names": ["*"], "privileges": ["all"]}]}, False),
        ({"indices": [READS], "cluster": ["monitor"]}, False),
        ({"indices": [{**READS, "names": ["order-*"]}]}, True),
        ({"indices": [{**READS, "query": {"term": {"shop": 1}}}]}, True),
        ({"cluster": ["all"]}, True),
    ],
)
def test_a_role_that_loses_a_right_is_told_from_one_that_gains_some(
    server: FakeServer, role: Any, has_fewer_rights: bool
) -> None:
    server.responses["/_security/role/reader"] = {"reader": {"indices": [READS]}}
    (phrase,) = objects.apply_objects(server.client, list_objects({"security_roles": {"reader": role}}), True)
    assert phrase.startswith("security role reader (fewer rights, ") == has_fewer_rights


def test_of_a_built_in_user_only_the_password_is_set(server: FakeServer) -> None:
    server.responses["/_security/user/kibana"] = {"kibana": {"roles": ["x"], "password": "old"}}
    objects.apply_objects(server.client, list_objects({"users": {"kibana": {"password": "new"}}}), False)
    assert server.changes == ["PUT /_security/user/kibana/_password"]


@pytest.mark.parametrize("before", [{}, {ALLOCATION: "primaries"}])
def test_the_allocation_limit_of_an_operator_stays_and_that_of_the_role_is_removed(
    server: FakeServer, before: dict[str, str]
) -> None:
    server.settings = before
    allocation.limit_allocation(server.client)
    assert server.settings == (before or {ALLOCATION: LIMIT})
    allocation.allow_allocation(server.client)
    assert server.settings == before


def test_a_node_loses_its_shards_before_its_vote(server: FakeServer) -> None:
    server.settings = {EXCLUDED: "es9"}
    server.responses["/_cat/shards"] = [
        {"index": "a", "node": "es2 -> 192.0.2.1 AbC es1"},
        {"index": "b", "node": None},
    ]
    with pytest.raises(ValidationError, match="1 shards are still on es2"):
        allocation.drain_nodes(server.client, ["es2"], ["es2"], 0)
    assert (server.settings, server.changes) == ({EXCLUDED: "es2,es9"}, [])
    server.responses["/_cat/shards"] = []
    allocation.drain_nodes(server.client, ["es2"], ["es2"], 0)
    allocation.clear_exclusions(server.client, ["es2"], ["es2"])
    assert server.settings == {EXCLUDED: "es9"}
    assert server.changes == [f"{method} /_cluster/voting_config_exclusions" for method in ("POST", "DELETE")]


def test_a_restore_drill_removes_only_what_drills_have_restored(server: FakeServer) -> None:
    prefix = snapshots.PREFIX
    index = {"state": "open", "settings": {"index": {"creation_date": "1"}}}
    backing = f".ds-{prefix}s-000001"
    metadata = {
        "indices": dict.fromkeys(("logs", f"{prefix}old", backing), index),
        "data_stream": {"data_stream": {f"{prefix}s": {"indices": [{"index_name": backing}]}}},
    }
    server.responses["/_cluster/state/metadata"] = {"metadata": metadata}
    snapshots.remove_restored_indices(server.client)
    assert server.changes == [f"DELETE /_data_stream/{prefix}s", f"DELETE /{prefix}old"]


def test_the_exclusions_of_an_operator_outlast_the_removal_of_a_node(server: FakeServer) -> None:
    exclusions = [{"node_name": name} for name in ("es2", "es3")]
    server.responses["/_cluster/state/metadata"] = {
        "metadata": {"cluster_coordination": {"voting_config_exclusions": exclusions}}
    }
    server.settings[EXCLUDED] = "es2,es3"
    allocation.clear_exclusions(server.client, ["es3"], ["es3"])
    assert server.changes == [f"{method} /_cluster/voting_config_exclusions" for method in ("DELETE", "POST")]
    assert server.settings == {EXCLUDED: "es2"}
