# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the indices of a cluster, and the snapshots in its repositories."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Optional

from ..config.view import Contents, LiveIndex, Snapshot
from .api import ApiError, Client, Unreachable, format_path

_INDEX_FILTER = (
    "metadata.indices.*.state,metadata.indices.*.system,metadata.indices.*.aliases,"
    "metadata.indices.*.settings.index.creation_date,metadata.data_stream.data_stream"
)
_TEMPLATE_FILTER = "metadata.index_template.index_template.*.index_patterns,metadata.index_template.*.*.data_stream"


def read_contents(client: Client, repository: str) -> Contents:
    """Return the indices and all repositories, with the snapshots of the named or the only one.

    Raises Unreachable and ApiError, but not for a repository that cannot be read.
    """
    snapshots: dict[str, list[Snapshot]] = {name: [] for name in client.get("/_snapshot")}
    error = ""
    for name in snapshots:
        if name == repository or len(snapshots) == 1:
            try:
                snapshots[name] = read_snapshots(client, name)
            except (ApiError, Unreachable) as cause:
                error = f"the server cannot read the repository {name}: {cause}"
    return {
        "indices": read_indices(client),
        "stream_patterns": _read_stream_patterns(client),
        "snapshots": snapshots,
        "error": error,
    }


def read_snapshots(client: Client, repository: str) -> list[Snapshot]:
    """Return the snapshots of a repository. Raises Unreachable, ApiError."""
    return list(client.call("GET", format_path("_snapshot", repository, "_all"), extra_timeout_s=60)["snapshots"])


def read_indices(client: Client) -> dict[str, LiveIndex]:
    """Return all indices, also hidden and closed ones. Raises Unreachable, ApiError."""
    response = client.call("GET", "/_cluster/state/metadata", query={"filter_path": _INDEX_FILTER}, extra_timeout_s=30)
    metadata = response.get("metadata", {})
    streams = {
        entry["index_name"]: name
        for name, stream in metadata.get("data_stream", {}).get("data_stream", {}).items()
        for entry in (*stream["indices"], *stream.get("failure_indices", ()))
    }
    return {
        name: {
            "stream": streams.get(name, ""),
            "aliases": index.get("aliases", []),
            "is_system": index.get("system", False),
            "is_closed": index["state"] == "close",
            "created_ms": int(index["settings"]["index"]["creation_date"]),
        }
        for name, index in metadata.get("indices", {}).items()
    }


def _read_stream_patterns(client: Client) -> list[str]:
    response = client.call("GET", "/_cluster/state/metadata", query={"filter_path": _TEMPLATE_FILTER})
    templates = response.get("metadata", {}).get("index_template", {}).get("index_template", {})
    return [pattern for entry in templates.values() if "data_stream" in entry for pattern in entry["index_patterns"]]


def choose_snapshot(snapshots: Sequence[Snapshot], name: str) -> Optional[Snapshot]:
    """Return the complete snapshot of that name, or the newest complete one."""
    complete_snapshots = [
        row for row in snapshots if row.get("state") == "SUCCESS" and name in ("", row.get("snapshot"))
    ]
    return max(complete_snapshots, key=lambda row: int(row.get("start_time_in_millis") or 0), default=None)
