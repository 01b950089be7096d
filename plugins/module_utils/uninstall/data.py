# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sorts the content of a system's data directories. Changes nothing."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import dataclass

from ..host.directories import is_named
from ..host.mounts import list_mount_points
from .record import Entry, expand, is_inside, list_children
from .types import Footprint


@dataclass(frozen=True)
class DataDirectory:
    """One of ``Footprint.data``. All paths are absolute."""

    path: str
    #: what the system has written directly in it, and what others have
    entries: list[str]
    foreign: list[str]
    #: Those below it. The directory itself may be one.
    mount_points: list[str]


def read_data_directories(entry: Entry, others: Sequence[Footprint]) -> list[DataDirectory]:
    """Return the directories that ``ha_delete_data`` concerns, inner ones first. Raises OSError."""
    footprint = entry.footprint
    skipped = [*expand(footprint.backups), *entry.links]
    declared = expand(path for each in (footprint, *others) for path in (*each.data, *each.backups))
    of_role = expand([*footprint.paths, *footprint.secrets])
    directories = []
    for path in reversed(expand(footprint.data)):
        if path in skipped:
            continue
        children = [child for child in list_children(path) if not any(is_inside(inner, child) for inner in declared)]
        patterns = [name for parent, name in map(os.path.split, footprint.data_entries) if path in expand([parent])]
        entries = [child for child in children if is_named(os.path.basename(child), patterns)]
        foreign = [
            child
            for child in children
            if child not in entries and not any(is_inside(inner, child) for inner in of_role)
        ]
        mount_points = [point for child in children for point in list_mount_points(child)]
        directories.append(DataDirectory(path, entries, foreign, mount_points))
    return directories
