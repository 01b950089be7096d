# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data directories of a node: whose data they have, and how it gets into other directories.

From version 7.7 on, each Lucene commit in ``_state`` names its node and the last cluster state that the node accepted,
as strings with their length before them. So a former member, and a copied machine, are known before anything starts.
"""

from __future__ import annotations

import contextlib
import glob
import os
import re
import shutil
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from ...pipeline.errors import ValidationError
from .types import Identity

#: what Elasticsearch keeps in a data directory. Nothing else is moved or removed
_OWN = ("nodes", "_state", "indices", "snapshot_cache", "node.lock")
#: a copy that is not complete yet, or an original that is no longer needed
_PART = ".steadfast-part"
UNKNOWN = "unknown"


def read_commit(data: bytes) -> Identity:
    """Return ``node_id``, ``accepted`` (0: never in a cluster, -1: unknown) and ``version`` of a file segments_N."""

    def read_text(key: str) -> str:
        rest = data.partition(bytes([len(key)]) + key.encode())[2]
        return rest[1 : 1 + rest[0]].decode("ascii", "replace") if rest else ""

    accepted, version = (
        read_text("last_accepted_version"),
        re.fullmatch(r"(\d)(\d\d)(\d\d)99", read_text("node_version")),
    )
    return {
        "node_id": read_text("node_id") or UNKNOWN,
        "accepted": int(accepted) if accepted.isdigit() else -1,
        "version": ".".join(str(int(part)) for part in version.groups()) if version else "",
    }


def _list_entries(directory: str) -> list[str]:
    return [f"{directory}/{name}" for name in _OWN if os.path.lexists(f"{directory}/{name}")]


def _find_below(directory: str, pattern: str) -> list[str]:
    """Before version 8 everything is in nodes/0."""
    return glob.glob(f"{directory}/{pattern}") + glob.glob(f"{directory}/nodes/0/{pattern}")


def read_identities(directories: Iterable[str]) -> dict[str, Identity]:
    """Return directory -> its newest commit, for those that have data."""
    by_directory = {}
    for directory in (item for item in directories if _find_below(item, "_state/*") or _find_below(item, "indices/*")):
        commits = [read_commit(b"")]
        for path in _find_below(directory, "_state/segments_*"):
            # a running node may just have replaced it
            with contextlib.suppress(FileNotFoundError):
                commits.append(read_commit(Path(path).read_bytes()))
        by_directory[directory] = max(commits, key=lambda commit: int(commit["accepted"]))
    return by_directory


def _is_same_dir(directory: str, others: Iterable[str]) -> bool:
    return os.path.exists(directory) and any(
        os.path.exists(item) and os.path.samefile(directory, item) for item in others
    )


def plan_moves(present: Sequence[str], wanted: Sequence[str]) -> tuple[dict[str, str], list[str]]:
    """Return old directory -> new directory, and the directories whose data is left behind. Raises ValidationError.

    Data is left behind only if the new directories have data of their own.
    """
    old_data = read_identities(present)
    gone = [directory for directory in old_data if not _is_same_dir(directory, wanted)]
    new = [directory for directory in wanted if not _is_same_dir(directory, present)]
    new_data = read_identities(new)
    for (directory, theirs), (used, ours) in ((item, other) for item in new_data.items() for other in old_data.items()):
        is_ours = theirs["node_id"] == ours["node_id"]
        # nothing tells whether a copy is complete and current
        if is_ours == (used in gone):
            what = f"a copy of {used}, maybe an older one" if is_ours else "the data of another node"
            raise ValidationError(
                f"elasticsearch_data_dir: {directory} has {what}. Empty it: the role moves the data itself"
            )
    if new_data:
        return {}, gone
    targets = new or wanted
    return {directory: targets[place % len(targets)] for place, directory in enumerate(gone)}, []


def check_moves(planned: Mapping[str, str], run: Callable[..., tuple[int, str, str]]) -> list[str]:
    """Return why the data cannot be moved like this."""
    errors = [
        f"elasticsearch_data_dir: {target} is inside {entry}, which has to move. Choose another directory"
        for source, target in planned.items()
        for entry in _list_entries(source)
        if Path(target).is_relative_to(entry)
    ]
    for target in sorted(set(planned.values())):
        sources = [directory for directory in planned if planned[directory] == target]
        parent = next(path for path in (Path(target), *Path(target).parents) if path.exists())
        to_copy = [
            entry for item in sources if os.stat(item).st_dev != parent.stat().st_dev for entry in _list_entries(item)
        ]
        needed = int(run(["du", "-scm", *to_copy])[1].split()[-2]) if to_copy else 0
        free = shutil.disk_usage(parent).free // 2**20
        if needed > free:
            errors.append(f"elasticsearch_data_dir: {target} has {free} MiB free, but the data needs {needed} MiB")
        held = [path[len(item) :] for item in (target, *sources) for path in _find_below(item, "indices/*/[0-9]*")]
        if duplicates := sorted(path for path, count in Counter(held).items() if count > 1):
            errors.append(
                f"elasticsearch_data_dir: two of {', '.join(sources)} and {target} have the same shard: "
                f"{', '.join(duplicates)}. If a move was interrupted, remove these from {target}"
            )
    return errors


@contextlib.contextmanager
def move_data(planned: Mapping[str, str], run_checked: Callable[..., str]) -> Iterator[None]:
    """Move the data of a stopped node. The body writes the configuration; until then the old data is untouched."""
    parts = {source: f"{target}/{_PART}/{place}" for place, (source, target) in enumerate(planned.items())}
    try:
        for source, part in parts.items():
            try:
                run_checked("cp", "-a", "--link", *_list_entries(source), make_empty_dir(part))
            except ValidationError:
                # another file system
                run_checked("cp", "-a", *_list_entries(source), make_empty_dir(part))
            run_checked("sync", "--file-system", part)
        for source, part in parts.items():
            _merge(part, planned[source])
    finally:
        for target in planned.values():
            shutil.rmtree(f"{target}/{_PART}", ignore_errors=True)
    yield
    for source in planned:
        wipe(source)


def _merge(source: str, target: str) -> None:
    """A shard is in one data directory only, but each directory has the same ``_state``."""
    for name in os.listdir(source):
        if not os.path.lexists(f"{target}/{name}"):
            os.rename(f"{source}/{name}", f"{target}/{name}")
        elif os.path.isdir(f"{source}/{name}") and name not in ("_state", "snapshot_cache"):
            _merge(f"{source}/{name}", f"{target}/{name}")


def wipe(directory: str) -> None:
    """Remove the data. It is renamed first, so that an interruption does not leave half of it in place."""
    part = make_empty_dir(f"{directory}/{_PART}")
    for entry in _list_entries(directory):
        shutil.move(entry, part)
    shutil.rmtree(part)


def make_empty_dir(directory: str) -> str:
    """Make an empty directory, and return it."""
    shutil.rmtree(directory, ignore_errors=True)
    os.makedirs(directory)
    return directory
