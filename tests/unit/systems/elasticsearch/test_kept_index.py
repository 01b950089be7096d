# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The test write of steadfast-health."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.systems.elasticsearch.read.api import ApiError
from module_utils.systems.elasticsearch.read.kept_index import find_write_error
from module_utils.systems.elasticsearch.read.view import NO_VIEW

NOW = 1_800_000_000
OLD, FRESH, NEW = (f"steadfast-verify-health-{NOW - age_s}" for age_s in (86400, 60, 0))
_KINDS = {404: "index_not_found_exception"}


class FakeClient:
    def __init__(self, write_status: int = 201) -> None:
        self.write_status = write_status
        self.changes: list[str] = []

    def call(self, method: str, path: str, body: Any = None, query: Any = None, _wait_s: float = 0) -> object:
        if method == "GET":
            return {"persistent": {}, "transient": {}}
        self.changes.append(f"{method} {path[1:]}")
        if "_doc" in path and self.write_status >= 400:
            raise ApiError(path, self.write_status, {"error": {"type": _KINDS.get(self.write_status)}})
        if method == "PUT":
            assert query["require_alias"] if "_doc" in path else body["settings"]["hidden"]
        return {}

    def write(self: Any, node: str, indices: list[str], version: str = "9.1.0") -> str:
        names = ["orders", "steadfast-verify-health-of-a-user", *indices]
        view: Any = {**NO_VIEW, "name": node, "master": "es1", "index_versions": dict.fromkeys(names, 9)}
        return find_write_error(self, view, version, NOW)


@pytest.mark.parametrize(
    ("node", "indices", "changes"),
    [
        ("es1", [], [f"PUT {NEW}", f"PUT {NEW}-alias/_doc/1"]),
        ("es1", [FRESH], [f"PUT {FRESH}-alias/_doc/1"]),
        ("es1", [OLD], [f"PUT {NEW}", f"PUT {NEW}-alias/_doc/1"]),
        ("es1", [FRESH, OLD], [f"PUT {FRESH}-alias/_doc/1", f"DELETE {OLD}"]),
        ("es2", [], []),
        ("es2", [FRESH, OLD], [f"PUT {FRESH}-alias/_doc/1"]),
    ],
)
def test_only_the_master_renews_the_index(node: str, indices: list[str], changes: list[str]) -> None:
    client = FakeClient()
    assert (client.write(node, indices), client.changes) == ("", changes)


@pytest.mark.parametrize(
    ("node", "status", "is_deleted"), [("es1", 429, False), ("es1", 503, True), ("es2", 503, False)]
)
def test_a_failed_write_is_reported_and_a_lost_index_goes(node: str, status: int, is_deleted: bool) -> None:
    client = FakeClient(status)
    assert str(status) in client.write(node, [FRESH])
    assert (f"DELETE {FRESH}" in client.changes) == is_deleted


def test_a_version_that_cannot_require_an_alias_gets_no_index() -> None:
    client = FakeClient()
    assert (client.write("es1", [], "7.9.3"), client.changes) == ("", [])


def test_an_index_that_was_just_deleted_is_no_failed_write() -> None:
    assert FakeClient(404).write("es2", [FRESH]) == ""
