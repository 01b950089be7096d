# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the keys and backups that we write on the controller out of the user's repository."""

from __future__ import annotations

from pathlib import Path


def is_ignored_by_git(directory: str, pattern: str) -> bool:
    """Return whether the .gitignore of a directory has a pattern. Raises OSError."""
    path = Path(directory, ".gitignore")
    return path.exists() and pattern.encode() in path.read_bytes().splitlines()


def ignore_in_git(directory: str, pattern: str) -> None:
    """Add a pattern to the .gitignore of a directory. Call it before the first secret is written. Raises OSError."""
    if is_ignored_by_git(directory, pattern):
        return
    with Path(directory, ".gitignore").open("a", encoding="utf-8") as file:
        # The last line of the user's own file may lack its end.
        file.write(f"\n# steadfast.ha keeps secrets here.\n{pattern}\n")
