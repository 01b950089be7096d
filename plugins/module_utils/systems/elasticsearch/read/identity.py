# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the node id in data directories.

From version 7.7 on, each Lucene commit in ``_state`` names its node and the last cluster state that the node accepted,
as strings with their length before them. So a former member, and a copied machine, are known before anything starts.
"""

from __future__ import annotations

import contextlib
import glob
import re
from collections.abc import Iterable

from ....host.files import read_bytes
from ..types import Identity

UNKNOWN = "unknown"
_MAX_COMMIT_BYTES = 1 << 20


def read_commit(data: bytes) -> Identity:
    """Return ``node_id``, ``accepted`` (0: never in a cluster, -1: unknown) and ``version`` of a file segments_N."""

    def read_text(key: str) -> str:
        rest = data.partition(bytes([len(key)]) + key.encode())[2]
        return rest[1 : 1 + rest[0]].decode("ascii", "replace") if rest else ""

    accepted = read_text("last_accepted_version")
    version = re.fullmatch(r"(\d)(\d\d)(\d\d)99", read_text("node_version"))
    return {
        "node_id": read_text("node_id") or UNKNOWN,
        "accepted": int(accepted) if accepted.isdigit() else -1,
        "version": ".".join(str(int(part)) for part in version.groups()) if version else "",
    }


def glob_data_dir(directory: str, pattern: str) -> list[str]:
    """Return the paths in a data directory that match a pattern. Before version 8 everything is in nodes/0."""
    return glob.glob(f"{directory}/{pattern}") + glob.glob(f"{directory}/nodes/0/{pattern}")


def read_identities(directories: Iterable[str]) -> dict[str, Identity]:
    """Return data directory -> node id and version from its newest Lucene commit, for those that have data."""
    by_directory = {}
    for directory in directories:
        if not (glob_data_dir(directory, "_state/*") or glob_data_dir(directory, "indices/*")):
            continue
        commits = [read_commit(b"")]
        for path in glob_data_dir(directory, "_state/segments_*"):
            # a running node may just have replaced it
            with contextlib.suppress(OSError):
                commits.append(read_commit(read_bytes(path, _MAX_COMMIT_BYTES)))
        by_directory[directory] = max(commits, key=lambda commit: int(commit["accepted"]))
    return by_directory
