# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes snapshots, and restores one under other names to test it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Optional, TypedDict

from .api import ApiError, Client
from .types import Snapshot

#: of the names under which a drill restores; nothing else has names that begin so
PREFIX = "steadfast-restore-drill-"


class RequestBody(TypedDict, total=False):
    """The body of a request for a snapshot or a restore."""

    indices: str
    include_global_state: bool
    include_aliases: bool
    rename_pattern: str
    rename_replacement: str
    index_settings: dict[str, int]


def read_snapshots(client: Client, repository: str) -> dict[str, list[Snapshot]]:
    """Return all repositories, with the snapshots of the named or the only one. Raises Unreachable, ApiError."""
    snapshots: dict[str, list[Snapshot]] = {name: [] for name in client.get("/_snapshot")}
    for name in snapshots:
        if name == repository or len(snapshots) == 1:
            snapshots[name] = client.call("GET", f"/_snapshot/{name}/_all", extra_timeout_s=60)["snapshots"]
    return snapshots


def build_snapshot_request(indices: Sequence[str]) -> RequestBody:
    """Return the body for a snapshot of indices only: templates and settings come from the inventory."""
    return {"indices": ",".join(indices), "include_global_state": False}


def choose_snapshot(snapshots: Sequence[Snapshot], name: str) -> Optional[Snapshot]:
    """Return the complete snapshot of that name, or the newest complete one."""
    complete_snapshots = [
        row for row in snapshots if row.get("state") == "SUCCESS" and name in ("", row.get("snapshot"))
    ]
    return max(complete_snapshots, key=lambda row: int(row.get("start_time_in_millis") or 0), default=None)


def build_restore_request(indices: Sequence[str], prefix: str) -> RequestBody:
    """Return the body that restores beside the live indices: other names, no aliases, no replicas."""
    return {
        "indices": ",".join(indices),
        "rename_pattern": "(.+)",
        "rename_replacement": f"{prefix}$1",
        "include_global_state": False,
        "include_aliases": False,
        "index_settings": {"index.number_of_replicas": 0},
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


def count_documents(client: Client, index: str) -> Optional[int]:
    """Return the number of documents, or None if the index does not exist. Raises Unreachable, ApiError."""
    try:
        client.call("POST", f"/{index}/_refresh", extra_timeout_s=60)
        return int(client.call("GET", f"/{index}/_count", extra_timeout_s=60)["count"])
    except ApiError as error:
        if error.status == 404:
            return None
        raise


def remove_restored_indices(client: Client) -> None:
    """Remove what a restore drill has restored, this one or one that was interrupted. Raises Unreachable, ApiError."""
    try:
        streams = client.call("GET", f"/_data_stream/{PREFIX}*", query={"expand_wildcards": "all"}) or {}
    except ApiError:
        # a server that knows no data streams
        streams = {}
    for stream in streams.get("data_streams") or []:
        client.call("DELETE", f"/_data_stream/{stream['name']}", extra_timeout_s=60)
    rows = client.call("GET", "/_cat/indices", query={"format": "json", "h": "index", "expand_wildcards": "all"}) or []
    for index in sorted(str(row["index"]) for row in rows if str(row["index"]).startswith(PREFIX)):
        client.call("DELETE", f"/{index}", extra_timeout_s=60)
