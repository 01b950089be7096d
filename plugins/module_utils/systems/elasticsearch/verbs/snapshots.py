# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes snapshots, and restores one under other names to test it."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Optional, TypedDict

from ..change.room import ShardCopy
from ..read.api import ApiError, Client
from ..types import Snapshot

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


def is_selected(index: str, patterns: Sequence[str]) -> bool:
    """Match as the server does: the last matching pattern decides, and a leading minus excludes."""
    matches = [pattern for pattern in patterns if fnmatchcase(index, pattern.removeprefix("-"))]
    return bool(matches) and not matches[-1].startswith("-")


def get_stream_or_index(index: str) -> str:
    """Return the name that clients use. The indices of a data stream are called .ds-STREAM-DATE-NUMBER."""
    return re.sub(r"^\.ds-(.+?)(-[\d.]{10})?-\d{6}$", r"\1", index)


def list_restored_copies(
    client: Client, snapshot: str, patterns: Sequence[str], prefix: str, wait_s: float
) -> list[ShardCopy]:
    """Return the primaries that a restore of REPOSITORY/NAME adds. An index that it replaces has its place."""
    existing = {row["index"] for row in client.call("GET", "/_cat/shards", query={"format": "json", "h": "index"})}
    status = client.call("GET", f"/_snapshot/{snapshot}/_status", extra_timeout_s=wait_s)["snapshots"][0]
    return [
        ShardCopy(shard["stats"]["total"]["size_in_bytes"], f"{index}[{number}]")
        for index, entry in status["indices"].items()
        if is_selected(get_stream_or_index(index), patterns) and prefix + index not in existing
        for number, shard in entry["shards"].items()
    ]


def build_snapshot_request(indices: Sequence[str]) -> RequestBody:
    """Return the body for a snapshot of indices only: templates and settings come from the inventory."""
    return {"indices": ",".join(indices), "include_global_state": False}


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
