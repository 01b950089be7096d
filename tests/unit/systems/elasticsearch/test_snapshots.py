# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The snapshot that a restore drill takes, and the errors that it finds."""

from __future__ import annotations

from module_utils.systems.elasticsearch.read.repositories import choose_snapshot
from module_utils.systems.elasticsearch.verbs.snapshots import (
    build_restore_request,
    check_document_counts,
    list_failures,
)

ROWS = [
    {"snapshot": "monday", "state": "SUCCESS", "start_time_in_millis": 100},
    {"snapshot": "tuesday", "state": "SUCCESS", "start_time_in_millis": 200},
    {"snapshot": "wednesday", "state": "PARTIAL", "start_time_in_millis": 300},
]


def test_the_newest_complete_snapshot_is_taken() -> None:
    assert choose_snapshot(ROWS, "") == ROWS[1]
    assert choose_snapshot(ROWS, "monday") == ROWS[0]


def test_a_partial_snapshot_is_not_taken() -> None:
    assert choose_snapshot(ROWS, "wednesday") is None
    assert choose_snapshot([], "") is None


def test_nothing_is_restored_over_a_live_index() -> None:
    body = build_restore_request(["*", "-.*"], "drill-7-")
    assert body["rename_replacement"] == "drill-7-$1"
    assert body["include_aliases"] is False
    assert body["include_global_state"] is False


def test_failed_shards_are_reported() -> None:
    assert list_failures({"snapshot": {"state": "SUCCESS", "shards": {"total": 3, "failed": 0}}}) == []
    # the answer of a restore has no state
    assert list_failures({"snapshot": {"shards": {"total": 3, "failed": 1}}}) == ["1 of 3 shards failed"]
    response = {"snapshot": {"state": "PARTIAL", "failures": [{"index": "logs", "shard_id": 2, "reason": "no disk"}]}}
    assert list_failures(response) == ["logs[2]: no disk"]
    assert list_failures({"snapshot": {"state": "FAILED"}}) == ["the snapshot has the state FAILED"]


def test_an_empty_restored_index_is_an_error_and_a_smaller_one_is_not() -> None:
    counts: dict[str, dict[str, int | None]] = {
        "a": {"restored": 0, "living": 5},
        "b": {"restored": 3, "living": 5},
        "c": {"restored": 0, "living": 0},
        "gone": {"restored": 0, "living": None},
    }
    assert check_document_counts(counts) == ["a was restored without a document, but the live index has 5"]
