# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which upgrades the server accepts. Source: the vendor's pages "Upgrade paths" and "Index compatibility"."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypedDict

from ....pipeline.errors import shorten_reasons
from .schema import parse_version

#: major version -> the last minor version. Only that one can be upgraded to the next major version.
_LAST_MINOR = {7: 17, 8: 19}


class IndexSettings(TypedDict, total=False):
    """Some of the settings below ``index``."""

    version: dict[str, str]
    verified_read_only: str


def check_upgrade_path(version: str, data_version: str) -> list[str]:
    """Return an error if data that ``data_version`` has written cannot go to ``version``."""
    new = parse_version(version)
    old = tuple(int(part) for part in (data_version or version).partition("-")[0].split("."))
    mismatch = f"elasticsearch_version is {version}, but the data is of {data_version}"
    if new < old:
        return [
            f"{mismatch}: a node cannot go back. Go on with {data_version}, or restore a snapshot into a new cluster"
        ]
    if old[0] == new[0]:
        return []
    if old[0] not in _LAST_MINOR:
        return [f"{mismatch}, which this role does not know. Upgrade the cluster to 7.17 by hand first"]
    # 9.0 was released with 8.18, before 8.19.
    if new[:2] == (9, 0) and old[:2] >= (8, 18):
        return [] if old[1] == 18 else [f"{mismatch}, which is newer than 9.0. Upgrade to 9.1 or later"]
    if old[1] < _LAST_MINOR[old[0]]:
        return [f"{mismatch}. Upgrade to {old[0]}.{_LAST_MINOR[old[0]]} first"]
    if new[0] > old[0] + 1:
        return [f"{mismatch}. Upgrade to {old[0] + 1}.{_LAST_MINOR[old[0] + 1]} first"]
    return []


def get_index_version(settings: IndexSettings) -> int:
    """Return the major version whose format an index has; 0 if that does not limit upgrades.

    Version 9 reads an index of version 7 that is verified as read-only.
    """
    if settings.get("verified_read_only") == "true":
        return 0
    versions = settings.get("version", {})
    return int(versions.get("compatibility") or versions.get("created") or 0) // 1_000_000


def check_old_indices(version: str, index_versions: Mapping[str, int]) -> list[str]:
    """Return an error if a node of ``version`` would not start, because an index is two major versions older."""
    major = parse_version(version)[0]
    names = sorted(name for name, created in index_versions.items() if 0 < created < major - 1)
    if not names:
        return []
    return [
        f"elasticsearch_version is {version}, which does not start with indices that were created before version "
        f"{major - 1}: {shorten_reasons(names)}. Reindex or delete them first. See GET _migration/deprecations"
    ]
