# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backup, restore and restore drill, from their plans to a real server. Version 7 of the lab has no data streams."""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.types import AnyCluster, Cluster, Request, build_nodes
from module_utils.systems.elasticsearch.config.selection import select_saved
from module_utils.systems.elasticsearch.read.api import Client, format_path
from module_utils.systems.elasticsearch.read.repositories import (
    choose_snapshot,
    read_contents,
    read_indices,
    read_snapshots,
)
from module_utils.systems.elasticsearch.read.view import read_view
from module_utils.systems.elasticsearch.system import ELASTICSEARCH
from module_utils.systems.elasticsearch.verbs import snapshots

sys.path.insert(0, str(Path(__file__).parents[2] / "unit"))

from pipeline_run import collect_arguments

DEFAULTS = Path(__file__).resolve().parents[3] / "roles/elasticsearch/defaults/main.yml"
ALL = yaml.safe_load(DEFAULTS.read_text())["elasticsearch_snapshot_indices"]
#: the default of version 3.0.0
NO_DOTS = ["*", "-.*"]
INDICES = {"plain": 1, ".dotted": 2, "hidden": 3, "closed": 4, "%{odd}+name": 5, "frozen": 6}
STREAMS = {"events": 50, ".hidden-events": 7}
WAIT = {"wait_for_completion": "true"}


def write(client: Client, name: str, count: int) -> None:
    for number in range(count):
        client.call("POST", format_path(name, "_doc"), {"@timestamp": number}, extra_timeout_s=60)


def count(client: Client, name: str) -> int:
    client.call("POST", format_path(name, "_refresh"))
    return int(client.call("GET", format_path(name, "_count"))["count"])


def add_repository(client: Client, name: str, **settings: object) -> None:
    client.call("PUT", f"/_snapshot/{name}", {"type": "fs", "settings": {"location": name, **settings}}, None, 60)


@pytest.fixture(scope="session")
def data(client: Client, major: str) -> dict[str, int]:
    """Each kind of data that users have -> its number of documents."""
    client.call("PUT", "/plain", {"aliases": {"current": {}}}, extra_timeout_s=60)
    client.call("PUT", "/hidden", {"settings": {"index.hidden": True}}, extra_timeout_s=60)
    streams = {} if major == "7" else STREAMS
    for name in streams:
        template = {"index_patterns": [name], "data_stream": {"hidden": name.startswith(".")}}
        aliases = {"aliases": {"all-events": {}}} if name == "events" else {}
        client.call("PUT", f"/_index_template/{name}", {**template, "template": aliases})
    for name, number in {**INDICES, **streams}.items():
        write(client, name, number)
    if streams:
        client.call("POST", "/events/_rollover", extra_timeout_s=60)
    client.call("POST", "/closed/_close", extra_timeout_s=60)
    client.call("PUT", "/frozen/_settings", {"index.blocks.read_only": True})
    return {**INDICES, **streams}


@pytest.fixture
def repository(request: pytest.FixtureRequest, client: Client, data: dict[str, int]) -> Iterator[str]:
    """An empty repository of a cluster with data."""
    assert data
    name = re.sub(r"\W", "", request.node.name)
    add_repository(client, name)
    yield name
    client.call("DELETE", f"/_snapshot/{name}")


def plan(client: Client, verb: str, backup: str, snapshot_indices: list[str] = ALL) -> Plan:
    state = {
        **read_view(client),
        "unwritable_repositories": {},
        "contents": read_contents(client, backup.partition("/")[0]),
    }
    login = dict.fromkeys(("user", "password", "service_name", "service_user"), "")
    params = {**login, "snapshot_indices": snapshot_indices, "snapshot_timeout": 120}
    nodes = build_nodes({"es1": params}, {"es1": state})
    cluster: AnyCluster = Cluster(["es1"], nodes, request=Request(verb=verb, backup=backup))
    return ELASTICSEARCH.verbs[verb].plan(cluster)


def drill(client: Client, repository: str, patterns: list[str]) -> tuple[dict[str, Any], list[str]]:
    snapshot = choose_snapshot(read_snapshots(client, repository), "")
    assert snapshot
    before = set(read_indices(client))
    path = format_path("_snapshot", repository, snapshot["snapshot"])
    documents, problems = snapshots.prove_snapshot(client, path, snapshot, patterns, 120)
    assert set(read_indices(client)) == before
    return {name: counts["restored"] for name, counts in documents.items()}, problems


def restore(client: Client, backup: str, **variables: Any) -> Plan:
    result = plan(client, "restore", backup, **variables)
    (arguments,) = collect_arguments(result, "snapshot").values()
    snapshot = choose_snapshot(read_snapshots(client, arguments["repository"]), arguments["name"])
    assert snapshot
    path = format_path("_snapshot", arguments["repository"], arguments["name"])
    indices = select_saved(snapshot, read_indices(client), arguments["indices"])
    snapshots.check_room(client, path, indices, "", 120)
    snapshots.restore_snapshot(client, path, snapshot, indices, 120)
    return result


def test_a_new_cluster_gets_all_data_of_users_from_a_default_backup(
    client: Client, empty_client: Client, repository: str, data: dict[str, int]
) -> None:
    assert "because they belong to the system: .security-7." in plan(client, "backup", repository).outcome
    assert ".security-7" not in snapshots.take_snapshot(client, repository, "all", ALL, 120)["indices"]
    add_repository(empty_client, repository, readonly=True)
    result = restore(empty_client, repository)
    assert f"Restored from {repository}/all" in result.outcome
    assert {name: count(empty_client, name) for name in data} == data
    assert count(empty_client, "current") == 1
    assert not plan(empty_client, "restore", repository).rows
    if "events" in data:
        assert count(empty_client, "all-events") == 50
        (warning,) = result.warnings
        path, body = warning.partition("POST ")[2].split(" ", 1)
        empty_client.call("POST", f"/{path}", json.loads(body), WAIT, 60)
        assert empty_client.call("POST", "/events/_rollover", extra_timeout_s=60)["rolled_over"]
        assert "events" in read_contents(empty_client, "")["stream_patterns"]


def test_the_drill_counts_each_kind_of_data(client: Client, repository: str, data: dict[str, int]) -> None:
    snapshots.take_snapshot(client, repository, "all", ALL, 120)
    assert drill(client, repository, ALL) == (data, [])


def test_the_drill_takes_a_snapshot_of_a_policy_with_the_system(
    client: Client, repository: str, data: dict[str, int]
) -> None:
    client.call("PUT", f"/_snapshot/{repository}/nightly", {"indices": ["*"], "expand_wildcards": "all"}, WAIT, 120)
    assert drill(client, repository, ALL) == (data, [])


def test_a_pattern_for_names_with_a_dot_keeps_the_data_streams(
    client: Client, repository: str, data: dict[str, int]
) -> None:
    outcome = plan(client, "backup", repository, snapshot_indices=NO_DOTS).outcome
    assert "Left out by elasticsearch_snapshot_indices: .dotted" in outcome
    snapshots.take_snapshot(client, repository, "some", NO_DOTS, 120)
    assert drill(client, repository, NO_DOTS) == ({name: data[name] for name in data if name[0] != "."}, [])


def test_a_backup_of_version_3_is_found_and_its_hole_is_named(
    client: Client, repository: str, data: dict[str, int]
) -> None:
    body = {"indices": ",".join(NO_DOTS), "include_global_state": False}
    client.call("PUT", f"/_snapshot/{repository}/steadfast-20261125t230000z", body, WAIT, 120)
    documents, (problem,) = drill(client, repository, ALL)
    assert documents["plain"] == 1
    lacking = problem.removeprefix("it lacks ").partition(", which")[0].split(", ")
    assert set(lacking) == set(data) - set(documents) >= {".dotted", *set(STREAMS).intersection(data)}
    assert any("lacks .dotted" in warning for warning in plan(client, "restore", repository).warnings)


@pytest.mark.parametrize("name", ["plain", "events"])
def test_an_older_snapshot_replaces_a_closed_index_also_of_a_data_stream(
    client: Client, repository: str, data: dict[str, int], name: str
) -> None:
    name = name if name in data else "hidden"
    snapshots.take_snapshot(client, repository, "older", ALL, 120)
    write(client, name, 1)
    snapshots.take_snapshot(client, repository, "newer", ALL, 120)
    assert "/newer, of 20" in plan(client, "restore", repository).report
    for index, entry in read_indices(client).items():
        if name in (index, entry["stream"]):
            client.call("POST", format_path(index, "_close"), extra_timeout_s=60)
    assert restore(client, f"{repository}/older", snapshot_indices=[name]).consent
    assert count(client, name) == data[name]


def test_a_partial_snapshot_is_never_taken(client: Client, repository: str) -> None:
    snapshots.take_snapshot(client, repository, "good", ALL, 120)
    settings = {"index.routing.allocation.require._name": "nowhere"}
    client.call("PUT", "/red", {"settings": settings}, {"wait_for_active_shards": "0"})
    try:
        with pytest.raises((ValidationError, RuntimeError), match="red"):
            snapshots.take_snapshot(client, repository, "failed", ALL, 120)
        client.call("PUT", f"/_snapshot/{repository}/partial", {"partial": True}, WAIT, 120)
    finally:
        client.call("DELETE", "/red")
    result = plan(client, "restore_drill", repository)
    assert [arguments["name"] for arguments in collect_arguments(result, "snapshot").values()] == ["good"]
    assert "partial (PARTIAL)" in result.warnings[0]


def test_the_error_of_a_repository_without_access_names_that(
    client: Client, repository: str, repositories: Path
) -> None:
    snapshots.take_snapshot(client, repository, "good", ALL, 120)
    (repositories / repository).chmod(0)
    try:
        with pytest.raises(ValidationError, match=r"cannot read the repository .*access_denied"):
            plan(client, "backup", repository)
        with pytest.raises(ValidationError, match=r"not all nodes can use .*access_denied"):
            snapshots.take_snapshot(client, repository, "bad", ALL, 120)
    finally:
        (repositories / repository).chmod(0o755)
