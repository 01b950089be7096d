# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the snapshots in the repositories of a cluster."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Optional

from ..types import Snapshot
from .api import Client


def read_snapshots(client: Client, repository: str) -> dict[str, list[Snapshot]]:
    """Return all repositories, with the snapshots of the named or the only one. Raises Unreachable, ApiError."""
    snapshots: dict[str, list[Snapshot]] = {name: [] for name in client.get("/_snapshot")}
    for name in snapshots:
        if name == repository or len(snapshots) == 1:
            snapshots[name] = client.call("GET", f"/_snapshot/{name}/_all", extra_timeout_s=60)["snapshots"]
    return snapshots


def choose_snapshot(snapshots: Sequence[Snapshot], name: str) -> Optional[Snapshot]:
    """Return the complete snapshot of that name, or the newest complete one."""
    complete_snapshots = [
        row for row in snapshots if row.get("state") == "SUCCESS" and name in ("", row.get("snapshot"))
    ]
    return max(complete_snapshots, key=lambda row: int(row.get("start_time_in_millis") or 0), default=None)
