# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shards move only to where they have room, and no node stops with their last copy."""

from __future__ import annotations

from contextlib import nullcontext
from typing import Any
from unittest import mock

import pytest
from elasticsearch_world import FakeCluster
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.change import allocation
from module_utils.systems.elasticsearch.config.settings import EXCLUDED
from module_utils.systems.elasticsearch.rules.shards import BLOCKED, STUCK
from module_utils.systems.elasticsearch.verbs.snapshots import check_room
from pipeline_run import collect_arguments

MARK = "cluster.routing.allocation.disk.watermark"

LIVE = {"state": "close", "settings": {"index": {"creation_date": "1"}}}


def make_client(holders: str, size: int, settings: dict[str, str]) -> Any:
    """Each disk has 1000 bytes. Of these, a and b have 900 free, and c has 200."""
    defaults = {f"{MARK}.low": "85%", f"{MARK}.high": "90%"}
    shard = {"index": "logs", "shard": "0", "store": str(size), "state": "STARTED", "prirep": "p"}
    saved = {"shards": {"0": {"stats": {"total": {"size_in_bytes": size}}}}}
    free = {"a": "900", "b": "900", "c": "200"}
    answers = {
        "/_cluster/settings": {"defaults": defaults, "persistent": settings, "transient": {}},
        "/_cat/allocation": [{"node": node, "disk.total": "1000", "disk.avail": free[node]} for node in free],
        "/_cat/shards": [{**shard, "node": node} for node in holders],
        "/_snapshot/r/s/_status": {
            "snapshots": [{"indices": dict.fromkeys(("logs", ".ds-a-000001", "b", ".c"), saved)}]
        },
        "/_cluster/state/metadata": {"metadata": {"indices": {"logs": LIVE}}},
        "/_cluster/allocation/explain": {"can_move_to_other_node": "no"},
    }
    return mock.Mock(call=lambda _method, path, *_rest, **_options: answers[path])


@pytest.mark.parametrize(
    ("holders", "size", "settings", "fits"),
    [
        ("ab", 90, {}, True),
        ("ab", 110, {}, False),
        ("ac", 110, {}, True),
        ("abc", 900, {}, True),
        ("a", 110, {EXCLUDED: "b"}, False),
        ("ab", 110, {EXCLUDED: "a"}, True),
        ("ab", 1, {f"{MARK}.low": "300b"}, False),
        ("ab", 110, {f"{MARK}.high.max_headroom": "50B"}, True),
        ("ab", 190, {"cluster.routing.allocation.disk.threshold_enabled": "false"}, True),
    ],
)
def test_a_drain_needs_room_on_a_node_without_a_copy(holders: str, size: int, settings: Any, fits: bool) -> None:
    with nullcontext() if fits else pytest.raises(ValidationError, match="target-lacks-disk"):
        allocation.check_drain(make_client(holders, size, settings), ["a"])


def test_a_restore_needs_room_for_all_that_it_adds() -> None:
    client = make_client("a", 500, {})
    indices = ["logs", ".ds-a-000001", "b"]
    check_room(client, "/_snapshot/r/s", indices, "", 1)
    with pytest.raises(ValidationError, match="no room"):
        check_room(client, "/_snapshot/r/s", indices, "drill-", 1)


def test_the_only_copy_may_stay_on_a_drained_node_with_consent_and_never_on_one_that_leaves() -> None:
    client = make_client("a", 1, {})
    with pytest.raises(ValidationError, match="stops-last-copy"):
        allocation.drain_nodes(client, ["a"], [], 0, is_leaving=False)
    allocation.drain_nodes(client, ["a"], [], 0, is_leaving=False, needs_copy=False)
    with pytest.raises(ValidationError, match="still on a"):
        allocation.drain_nodes(client, ["a"], [], 0, needs_copy=False)


@pytest.mark.parametrize("kind", [BLOCKED, STUCK])
def test_a_restart_without_the_declared_replica_needs_consent(kind: str) -> None:
    cluster = FakeCluster()
    shards = [{"shard": f"{host}[0]", "holders": [host], "kind": kind, "why": "a cause"} for host in cluster.hosts]
    with pytest.raises(ValidationError, match="stops-last-copy"):
        cluster.update_states(unassigned=shards).plan()
    cluster.accept = "stops-last-copy"
    turns = collect_arguments(cluster.plan(), "limit_allocation").values()
    assert [turn["gate"]["needs_copy"] for turn in turns] == [False] * 3
