# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes a snapshot, restores it, or restores it under other names to test it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Optional, TypedDict

from ....pipeline.errors import ValidationError
from ..change.room import ShardCopy, require_room
from ..config.selection import (
    PREFIX,
    format_names,
    get_stream_or_index,
    is_selected,
    list_missing,
    select_live,
    select_saved,
)
from ..config.view import LiveIndex, Snapshot
from ..read.api import ApiError, Client, format_path
from ..read.repositories import read_indices
from ..read.storage import verify_repository

_WAIT = {"wait_for_completion": "true"}
#: With these, a lifecycle policy would work on the copies of a drill, or the drill could not count or delete them.
_NOT_FOR_DRILL = ["index.lifecycle.name", "index.blocks.read", "index.blocks.read_only", "index.blocks.metadata"]
#: index or data stream -> ``restored`` and ``living``, its numbers of documents
Documents = dict[str, dict[str, Optional[int]]]


class RequestBody(TypedDict, total=False):
    """The body of a request for a snapshot or a restore."""

    indices: str
    expand_wildcards: str
    feature_states: list[str]
    include_global_state: bool
    include_aliases: bool
    rename_pattern: str
    rename_replacement: str
    index_settings: dict[str, int]
    ignore_index_settings: list[str]


def take_snapshot(client: Client, repository: str, name: str, patterns: Sequence[str], wait_s: float) -> Snapshot:
    """Take a snapshot, and return it. Raises ValidationError unless it has all that matches; Unreachable, ApiError."""
    # A node that lacks the shared mount would write its shards to its own disk, and report success.
    if error := verify_repository(client, repository):
        raise ValidationError(f"not all nodes can use the repository {repository}: {error}")
    before = read_indices(client)
    body = build_snapshot_request(before, patterns)
    response = client.call("PUT", format_path("_snapshot", repository, name), body, _WAIT, wait_s)
    snapshot: Snapshot = response["snapshot"]
    problems = list_failures(response)
    remaining = {name: index for name, index in read_indices(client).items() if name in before}
    if not problems and (missing := list_missing(snapshot, remaining, patterns)):
        problems.append(f"it lacks {format_names(missing)}")
    if problems:
        raise ValidationError(f"snapshot {name} is incomplete: {'; '.join(problems)}")
    return snapshot


def build_snapshot_request(indices: Mapping[str, LiveIndex], patterns: Sequence[str]) -> RequestBody:
    """Return the body for a snapshot. The global state has the templates and policies that data streams need."""
    streams = {index["stream"] for index in select_live(indices, patterns).values()} - {""}
    # In version 7, a wildcard also matches the indices of the system.
    of_system = [
        f"-{name}"
        for name, index in indices.items()
        if index["is_system"] and is_selected(name, patterns) and name not in patterns
    ]
    return {
        "indices": ",".join([*patterns, *of_system, *sorted(streams)]),
        # Version 7 leaves closed indices out by default. Before 7.7 there are no hidden ones.
        "expand_wildcards": "all",
        "include_global_state": True,
        "feature_states": ["none"],
    }


def check_room(client: Client, path: str, indices: Sequence[str], prefix: str, wait_s: float) -> None:
    """Raise ValidationError unless the primaries of these indices have room. One that is replaced has its place."""
    existing = read_indices(client)
    wanted = {index for index in indices if prefix + index not in existing}
    status = client.call("GET", f"{path}/_status", extra_timeout_s=wait_s)["snapshots"][0]
    copies = [
        ShardCopy(shard["stats"]["total"]["size_in_bytes"], f"{index}[{number}]")
        for index, entry in status["indices"].items()
        if index in wanted
        for number, shard in entry["shards"].items()
    ]
    require_room(client, copies)


def restore_snapshot(client: Client, path: str, snapshot: Snapshot, indices: Sequence[str], wait_s: float) -> None:
    """Restore indices with their aliases, and those of their data streams that do not exist.

    Raises ValidationError if a shard is not restored; Unreachable, ApiError.
    """
    missing = set(snapshot.get("data_streams", ())) - {index["stream"] for index in read_indices(client).values()}
    names = {stream if (stream := get_stream_or_index(index)) in missing else index for index in indices}
    body: RequestBody = {"indices": ",".join(sorted(names)), "include_global_state": False}
    if problems := list_failures(client.call("POST", f"{path}/_restore", body, _WAIT, wait_s)):
        raise ValidationError(f"snapshot {snapshot['snapshot']} was restored only in part: {'; '.join(problems)}")


def prove_snapshot(
    client: Client, path: str, snapshot: Snapshot, patterns: Sequence[str], wait_s: float
) -> tuple[Documents, list[str]]:
    """Restore a snapshot beside the live indices, count its documents, and remove it. Return these, and the problems.

    Backing indices come back as plain ones, so that no template and no lifecycle has an effect on them.
    """
    live = read_indices(client)
    indices = select_saved(snapshot, live, patterns)
    problems = []
    if missing := list_missing(snapshot, live, patterns):
        problems.append(
            f"it lacks {format_names(missing)}, which existed when it was taken. Take a new backup. "
            "If that is on purpose, leave them out of elasticsearch_snapshot_indices"
        )
    if not indices:
        return {}, problems or ["it has no index that elasticsearch_snapshot_indices matches"]
    streams = set(snapshot.get("data_streams", ()))
    restored: dict[str, int] = {}
    try:
        response = client.call("POST", f"{path}/_restore", build_restore_request(indices, PREFIX), _WAIT, wait_s)
        if failures := list_failures(response):
            return {}, problems + failures
        for index in indices:
            name = stream if (stream := get_stream_or_index(index)) in streams else index
            restored[name] = restored.get(name, 0) + _count_documents(client, PREFIX + index)
    finally:
        remove_restored_indices(client)
    documents: Documents = {
        name: {"restored": count, "living": _count_live_documents(client, name)} for name, count in restored.items()
    }
    return documents, problems + check_document_counts(documents)


def build_restore_request(indices: Sequence[str], prefix: str) -> RequestBody:
    """Return the body that restores beside the live indices: other names, no aliases, no replicas."""
    return {
        "indices": ",".join(indices),
        "rename_pattern": "(.+)",
        "rename_replacement": f"{prefix}$1",
        "include_global_state": False,
        "include_aliases": False,
        "index_settings": {"index.number_of_replicas": 0},
        "ignore_index_settings": _NOT_FOR_DRILL,
    }


def list_failures(response: Mapping[str, Snapshot]) -> list[str]:
    """Return the failed shards from the response to a snapshot or a restore."""
    snapshot = response.get("snapshot") or Snapshot()
    problems = [
        f"{row.get('index')}[{row.get('shard_id')}]: {row.get('reason')}" for row in snapshot.get("failures") or []
    ]
    failed = int((snapshot.get("shards") or {}).get("failed") or 0)
    if failed and not problems:
        problems.append(f"{failed} of {(snapshot.get('shards') or {}).get('total')} shards failed")
    if snapshot.get("state") not in (None, "SUCCESS") and not problems:
        problems.append(f"the snapshot has the state {snapshot['state']}")
    return problems


def check_document_counts(documents: Mapping[str, Mapping[str, Optional[int]]]) -> list[str]:
    """Return an error for each index that was restored empty, although the live one has documents."""
    return [
        f"{index} was restored without a document, but the live index has {counts['living']}"
        for index, counts in sorted(documents.items())
        if not counts["restored"] and counts["living"]
    ]


def _count_documents(client: Client, name: str) -> int:
    client.call("POST", format_path(name, "_refresh"), extra_timeout_s=60)
    return int(client.call("GET", format_path(name, "_count"), extra_timeout_s=60)["count"])


def _count_live_documents(client: Client, name: str) -> Optional[int]:
    """Return None for one that is gone, closed, blocked or red. That says nothing about the snapshot."""
    try:
        return _count_documents(client, name)
    except ApiError:
        return None


def remove_restored_indices(client: Client) -> None:
    """Remove what a restore drill has restored, this one or one that was interrupted. Raises Unreachable, ApiError."""
    indices = read_indices(client)
    # A drill of version 3.0.0 has restored whole data streams.
    for stream in sorted({index["stream"] for index in indices.values() if index["stream"].startswith(PREFIX)}):
        client.call("DELETE", format_path("_data_stream", stream), extra_timeout_s=60)
    for name in sorted(name for name in indices if name.startswith(PREFIX)):
        client.call("DELETE", format_path(name), extra_timeout_s=60)
