# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory of a checkpoint: ``checkpoint.json``, the copies of files, and the entries of a system."""

from __future__ import annotations

import glob
import hashlib
import os
from typing import Any, Optional, TypedDict

from ..host.deletion import remove_file, remove_if_empty, remove_tree
from ..host.files import hash_file, read_bytes, write_atomically
from ..host.paths import make_directories
from ..host.process import HostError
from ..parsing.limits import MAX_ARCHIVE_BYTES
from ..programs.stored import format_stored, parse_stored
from .types import ABSENT, ANY, Change, Summary, UnitState

DIRECTORY = "/var/lib/steadfast-checkpoint"
_FORMAT = 1
_INDEX = "checkpoint.json"


class SavedFile(TypedDict):
    """A file before the change."""

    digest: str
    #: see ``Scope.files``
    allowed: list[str]
    #: its directories that did not exist, the innermost first
    new_parents: list[str]


class SavedSetting(TypedDict):
    """A kernel setting."""

    former: str
    allowed: list[str]


class Checkpoint(Change):
    """The content of ``checkpoint.json``."""

    #: by the clock of the node, in seconds since 1970
    saved_at: float
    files: dict[str, SavedFile]
    units: dict[str, UnitState]
    kernel_settings: dict[str, SavedSetting]
    log_matches: list[str]
    log_noise: list[str]
    details: dict[str, Any]
    #: the files that a way back has begun to restore. The daemon may still run those of the change.
    restored: list[str]
    #: see ``Difference``
    failures: int
    #: see ``Summary``
    is_undoing: bool
    is_kept: bool


def read_checkpoint(name: str) -> Optional[Checkpoint]:
    """Return a checkpoint, or None if there is none. Raises HostError and OSError."""
    path = f"{DIRECTORY}/{name}/{_INDEX}"
    if not os.path.exists(path):
        return None
    try:
        checkpoint: Checkpoint = parse_stored(read_bytes(path, MAX_ARCHIVE_BYTES), path, _FORMAT)
    except ValueError:
        raise HostError(f"{path} is damaged, so its change cannot be taken back. Remove its directory") from None
    return checkpoint


def write_checkpoint(name: str, checkpoint: Checkpoint) -> None:
    """Write the index. Until it exists, the other files mean nothing. Raises OSError."""
    write_atomically(f"{DIRECTORY}/{name}/{_INDEX}", format_stored(checkpoint, _FORMAT).encode(), 0o600)


def create_directory(name: str) -> None:
    """Give a checkpoint an empty directory that only root can enter. Raises OSError."""
    drop_checkpoint(name)
    make_directories(DIRECTORY, 0o700)
    for part in ("", "/files", "/entries"):
        make_directories(f"{DIRECTORY}/{name}{part}", 0o700)


def drop_checkpoint(name: str) -> None:
    """Remove a checkpoint, if there is one. Raises OSError."""
    if os.path.isdir(f"{DIRECTORY}/{name}"):
        remove_file(f"{DIRECTORY}/{name}/{_INDEX}")
        remove_tree(f"{DIRECTORY}/{name}")
        remove_if_empty(DIRECTORY)


def get_copy(name: str, path: str) -> str:
    """Return where a checkpoint has the former content of a file."""
    return f"{DIRECTORY}/{name}/files/{hashlib.sha256(os.fsencode(path)).hexdigest()}"


def get_tree(name: str, key: str) -> str:
    """For a system: return where it may copy a directory. An entry has to say when that copy is complete."""
    return f"{DIRECTORY}/{name}/files/{key}"


def compute_digest(path: str) -> str:
    """Return the SHA-256 of a file or of the text of a link, or ``ABSENT``. Raises OSError."""
    if os.path.islink(path):
        return hashlib.sha256(os.fsencode(os.readlink(path))).hexdigest()
    return hash_file(path) or ABSENT


def sort_files(checkpoint: Checkpoint) -> tuple[list[str], list[str]]:
    """Return the files that the run has changed, and those that were changed outside of it. Raises OSError."""
    changed = []
    foreign = []
    for path, saved in checkpoint["files"].items():
        digest = compute_digest(path)
        if digest != saved["digest"] and {digest, ANY}.isdisjoint(saved["allowed"]):
            foreign.append(path)
        elif digest != saved["digest"] or path in checkpoint["restored"]:
            changed.append(path)
    return changed, foreign


def save_entry(name: str, key: str, content: bytes, *, replaces: bool = False) -> None:
    """For a system: save what is not a file, such as live settings, before it changes. Raises OSError.

    The first content stays, unless this one ``replaces`` it. Without a checkpoint, nothing is saved.
    """
    path = f"{DIRECTORY}/{name}/entries/{key}"
    if name and os.path.exists(f"{DIRECTORY}/{name}/{_INDEX}") and (replaces or not os.path.exists(path)):
        write_atomically(path, content, 0o600)


def read_entry(name: str, key: str) -> Optional[bytes]:
    """Return what ``save_entry`` has saved, or None. Raises OSError."""
    path = f"{DIRECTORY}/{name}/entries/{key}"
    return read_bytes(path, MAX_ARCHIVE_BYTES) if os.path.exists(path) else None


def list_entries(name: str) -> list[str]:
    """Return the keys of the entries."""
    return sorted(map(os.path.basename, glob.glob(f"{DIRECTORY}/{name}/entries/*")))


def remove_entries(name: str) -> None:
    """Remove all entries. Raises OSError."""
    for key in list_entries(name):
        remove_file(f"{DIRECTORY}/{name}/entries/{key}")


def summarize(name: str, checkpoint: Checkpoint) -> Summary:
    """Raises OSError."""
    return Summary(
        id=checkpoint["id"],
        hosts=checkpoint["hosts"],
        since=checkpoint["since"],
        has_changes=any(sort_files(checkpoint)) or bool(list_entries(name)),
        is_undoing=checkpoint["is_undoing"],
        is_kept=checkpoint["is_kept"],
    )


def read_summaries() -> dict[str, Summary]:
    """Return the checkpoints of this node by their names. Raises HostError and OSError."""
    names = [os.path.basename(os.path.dirname(path)) for path in sorted(glob.glob(f"{DIRECTORY}/*/{_INDEX}"))]
    return {name: summarize(name, checkpoint) for name in names if (checkpoint := read_checkpoint(name))}
