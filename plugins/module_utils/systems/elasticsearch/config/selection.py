# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which indices and data streams a backup or a restore is about. Pure.

Patterns mean the names that clients use. The server also applies them to the backing indices of a data stream, so
that ``-.*`` removes all data streams.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from fnmatch import fnmatchcase

from .view import LiveIndex, Snapshot

#: of the names under which a drill restores; nothing else has names that begin so
PREFIX = "steadfast-restore-drill-"
#: of the indices of the test writes
VERIFY_PREFIX = "steadfast-verify-"
#: The tests of the collection make such indices, and delete them again.
TEMPORARY = (PREFIX, f".ds-{PREFIX}", VERIFY_PREFIX, "steadfast-drill-")
#: .ds-STREAM-DATE-NUMBER, or .fs- for refused documents. A lifecycle policy may put a word such as shrink- in front.
_BACKING_INDEX = re.compile(r"(?:.*?-)??\.[df]s-(.+?)(?:-[\d.]{10})?-\d{6}")
_NAMES_SHOWN = 20


def is_selected(name: str, patterns: Sequence[str]) -> bool:
    """Match as the server does: the last matching pattern decides, and a leading minus excludes."""
    words = ["*" if word == "_all" else word.strip() for pattern in patterns for word in pattern.split(",")]
    matches = [word for word in words if fnmatchcase(name, word.removeprefix("-").replace("[", "[[]"))]
    return bool(matches) and not matches[-1].startswith("-")


def get_stream_or_index(index: str) -> str:
    """Return the name that clients use, judged by the name of an index. A snapshot does not tell more."""
    match = _BACKING_INDEX.fullmatch(index)
    return match[1] if match else index


def select_live(indices: Mapping[str, LiveIndex], patterns: Sequence[str]) -> dict[str, LiveIndex]:
    """Return the indices that a backup has to have."""
    return {
        name: index
        for name, index in indices.items()
        if not index["is_system"] and not name.startswith(TEMPORARY)
        if is_selected(index["stream"] or name, patterns) or not set(index["aliases"]).isdisjoint(patterns)
    }


def select_saved(snapshot: Snapshot, indices: Mapping[str, LiveIndex], patterns: Sequence[str]) -> list[str]:
    """Return the indices of a snapshot that match, with backing indices, and without those of the system."""
    of_system = {name for feature in snapshot.get("feature_states", ()) for name in feature["indices"]}
    of_system.update(name for name, index in indices.items() if index["is_system"])
    return sorted(
        name
        for name in snapshot["indices"]
        if name not in of_system and not name.startswith(TEMPORARY)
        if name in patterns or is_selected(get_stream_or_index(name), patterns)
    )


def list_missing(snapshot: Snapshot, indices: Mapping[str, LiveIndex], patterns: Sequence[str]) -> list[str]:
    """Return the selected indices and data streams that existed when a snapshot began, and that it lacks."""
    saved = {*snapshot["indices"], *snapshot.get("data_streams", ())}
    selected = select_live(indices, patterns)
    older = {
        index["stream"] or name
        for name, index in selected.items()
        if index["created_ms"] < snapshot["start_time_in_millis"]
        # A lifecycle policy gives a shrunk or mounted index a new name, and the date of the former one.
        if index["stream"] or saved.isdisjoint(index["aliases"])
    }
    return sorted(older - saved)


def describe_left_out(indices: Mapping[str, LiveIndex], patterns: Sequence[str]) -> str:
    """Return a sentence that names all that a backup leaves out."""
    selected = select_live(indices, patterns)
    others = {name: index for name, index in indices.items() if name not in selected and not name.startswith(TEMPORARY)}
    of_system = {index["stream"] or name for name, index in others.items() if index["is_system"]}
    of_users = {index["stream"] or name for name, index in others.items()} - of_system
    sentences = []
    if of_users:
        sentences.append(f"Left out by elasticsearch_snapshot_indices: {format_names(of_users)}.")
    if of_system:
        sentences.append(f"Left out, because they belong to the system: {format_names(of_system)}.")
    return " ".join(sentences) or "No index or data stream is left out."


def format_names(names: Iterable[str]) -> str:
    """Return the first names in their order, and the number of the others."""
    ordered = sorted(names)
    rest = len(ordered) - _NAMES_SHOWN
    return ", ".join(ordered[:_NAMES_SHOWN]) + (f" and {rest} more" if rest > 0 else "")
