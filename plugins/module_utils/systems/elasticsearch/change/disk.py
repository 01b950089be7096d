# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves or removes the data in data directories."""

from __future__ import annotations

import contextlib
import os
import shutil
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from ....host.accounts import ROOT, Account, acting_as
from ....host.deletion import check_mount_points, remove_tree
from ....host.paths import make_directories
from ....pipeline.errors import ValidationError
from ..read.identity import glob_data_dir, read_identities

#: what Elasticsearch keeps in a data directory. Nothing else is moved or removed
_DATA_ENTRIES = ("nodes", "_state", "indices", "snapshot_cache", "node.lock")
#: a copy that is not complete yet, or an original that is no longer needed
_PART = ".steadfast-part"


def _list_data_entries(directory: str) -> list[str]:
    """Return the files and directories in a data directory that belong to Elasticsearch."""
    return [f"{directory}/{name}" for name in _DATA_ENTRIES if os.path.lexists(f"{directory}/{name}")]


def _is_same_dir(directory: str, others: Iterable[str]) -> bool:
    return os.path.exists(directory) and any(
        os.path.exists(item) and os.path.samefile(directory, item) for item in others
    )


def plan_moves(current_dirs: Sequence[str], desired_dirs: Sequence[str]) -> tuple[dict[str, str], list[str]]:
    """Return old directory -> new directory, and the directories whose data is left behind. Raises ValidationError.

    Data is left behind only if the new directories have data of their own.
    """
    old_data = read_identities(current_dirs)
    dropped_dirs = [directory for directory in old_data if not _is_same_dir(directory, desired_dirs)]
    added_dirs = [directory for directory in desired_dirs if not _is_same_dir(directory, current_dirs)]
    new_data = read_identities(added_dirs)
    for (directory, new_identity), (old_dir, old_identity) in (
        (item, other) for item in new_data.items() for other in old_data.items()
    ):
        is_same_node = new_identity["node_id"] == old_identity["node_id"]
        # nothing tells whether a copy is complete and current
        if is_same_node == (old_dir in dropped_dirs):
            foreign_data = f"a copy of {old_dir}, maybe an older one" if is_same_node else "the data of another node"
            raise ValidationError(
                f"elasticsearch_data_dir: {directory} has {foreign_data}. Empty it: the role moves the data itself"
            )
    if new_data:
        return {}, dropped_dirs
    targets = added_dirs or desired_dirs
    return {directory: targets[index % len(targets)] for index, directory in enumerate(dropped_dirs)}, []


def check_moves(moves: Mapping[str, str], run: Callable[..., tuple[int, str, str]]) -> list[str]:
    """Return why the data cannot be moved like this."""
    errors = [
        f"elasticsearch_data_dir: {target} is inside {entry}, which has to move. Choose another directory"
        for source, target in moves.items()
        for entry in _list_data_entries(source)
        if Path(target).is_relative_to(entry)
    ]
    errors += [error for source in moves for error in check_mount_points(_list_data_entries(source))]
    for target in sorted(set(moves.values())):
        sources = [directory for directory in moves if moves[directory] == target]
        parent = next(path for path in (Path(target), *Path(target).parents) if path.exists())
        to_copy = [
            entry
            for item in sources
            if os.stat(item).st_dev != parent.stat().st_dev
            for entry in _list_data_entries(item)
        ]
        needed_mib = int(run(["du", "-scm", *to_copy])[1].split()[-2]) if to_copy else 0
        free = shutil.disk_usage(parent).free // 2**20
        if needed_mib > free:
            errors.append(
                f"elasticsearch_data_dir: {target} has {free} MiB free, but the data needs {needed_mib} MiB. "
                "Free some space"
            )
        shard_paths = [
            path[len(item) :] for item in (target, *sources) for path in glob_data_dir(item, "indices/*/[0-9]*")
        ]
        if duplicates := sorted(path for path, count in Counter(shard_paths).items() if count > 1):
            errors.append(
                f"elasticsearch_data_dir: two of {', '.join(sources)} and {target} have the same shard: "
                f"{', '.join(duplicates)}. If a move was interrupted, remove these from {target}"
            )
    return errors


@contextlib.contextmanager
def move_data(moves: Mapping[str, str], run_checked: Callable[..., str], account: Account) -> Iterator[None]:
    """Move the data of a stopped node. The body writes the configuration; until then the old data is untouched.

    The account owns these directories, and may have named them. So only its rights are used.
    """
    parts = {source: f"{target}/{_PART}/{index}" for index, (source, target) in enumerate(moves.items())}
    try:
        for source, part in parts.items():
            try:
                run_checked(
                    "cp", "-a", "--link", *_list_data_entries(source), make_empty_dir(part, account), account=account
                )
            except ValidationError:
                # another file system
                run_checked("cp", "-a", *_list_data_entries(source), make_empty_dir(part, account), account=account)
            run_checked("sync", "--file-system", part, account=account)
        with acting_as(account):
            for source, part in parts.items():
                _merge_directories(part, moves[source])
    finally:
        for target in moves.values():
            remove_tree(f"{target}/{_PART}")
    yield
    for source in moves:
        wipe_data(source, account)


def _merge_directories(source: str, target: str) -> None:
    """Move all entries of the directory ``source`` that ``target`` lacks into ``target``.

    A shard is in one data directory only, but each directory has the same ``_state``.
    """
    for name in os.listdir(source):
        if not os.path.lexists(f"{target}/{name}"):
            os.rename(f"{source}/{name}", f"{target}/{name}")
        elif os.path.isdir(f"{source}/{name}") and name not in ("_state", "snapshot_cache"):
            _merge_directories(f"{source}/{name}", f"{target}/{name}")


def wipe_data(directory: str, account: Account) -> None:
    """Remove the data. It is renamed first, so that an interruption does not leave half of it in place."""
    if errors := check_mount_points(_list_data_entries(directory)):
        raise ValidationError(*errors)
    part = make_empty_dir(f"{directory}/{_PART}", account)
    with acting_as(account):
        for entry in _list_data_entries(directory):
            os.rename(entry, f"{part}/{os.path.basename(entry)}")
    remove_tree(part)


def make_empty_dir(directory: str, account: Account = ROOT) -> str:
    """Make an empty directory with the rights of an account, and return it. Raises OSError."""
    remove_tree(directory)
    with acting_as(account):
        make_directories(directory)
    return directory
