# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Deletes through descriptors, and never beyond a mount point. No other code deletes recursively."""

from __future__ import annotations

import contextlib
import os
import stat
from collections.abc import Iterable

from .mounts import list_mount_points, read_mount_id
from .paths import UnsafePathError, open_parent


def remove_file(path: str) -> None:
    """Delete a file or a link, if it exists. Raises as ``open_directory``."""
    with contextlib.suppress(FileNotFoundError, NotADirectoryError), open_parent(path) as (parent, name):
        os.unlink(name, dir_fd=parent)


def remove_tree(path: str) -> None:
    """Delete a file, a link, or a directory with its content, if it exists. Raises as ``open_directory``.

    Raises UnsafePathError, and deletes nothing, if a file system is mounted there or below.
    """
    path = os.fspath(path)
    if not os.path.lexists(path):
        return
    if mount_points := list_mount_points(path):
        raise UnsafePathError(describe_mount_point(path, mount_points[0]))
    with open_parent(path) as (parent, name):
        _remove_entry(parent, name, path)


def remove_if_empty(directory: str) -> None:
    """Delete a directory, unless it has entries, is a mount point, or cannot be reached safely."""
    with contextlib.suppress(OSError), open_parent(directory) as (parent, name):
        os.rmdir(name, dir_fd=parent)


def check_mount_points(paths: Iterable[str]) -> list[str]:
    """Return why ``remove_tree`` would refuse these paths, for a plan."""
    return [describe_mount_point(path, point) for path in paths for point in list_mount_points(path)]


def describe_mount_point(path: str, mount_point: str) -> str:
    """Return why a path is not deleted, and what to do."""
    return f"{path} cannot be deleted, because a file system is mounted at {mount_point}. Unmount that first"


def _remove_entry(parent: int, name: str, path: str) -> None:
    """Without recursion, and with one descriptor: another account can nest any number of directories."""
    mount_id = read_mount_id(parent)
    current = os.dup(parent)
    # for each directory from ``parent`` down to the current one: its status, and the names that are left
    levels = [(os.fstat(parent), [name])]
    try:
        while levels[0][1]:
            names = levels[-1][1]
            if not names:
                levels.pop()
                current = _enter(current, "..")
                if not os.path.samestat(os.fstat(current), levels[-1][0]):
                    raise UnsafePathError(f"a directory in {path} was moved while it was deleted. Run again")
                os.rmdir(levels[-1][1].pop(), dir_fd=current)
            elif _unlink_unless_directory(current, names[-1]):
                names.pop()
            else:
                current = _enter(current, names[-1])
                if read_mount_id(current) != mount_id:
                    raise UnsafePathError(describe_mount_point(path, names[-1]))
                levels.append((os.fstat(current), os.listdir(current)))
    finally:
        os.close(current)


def _enter(directory: int, name: str) -> int:
    entered = os.open(name, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW, dir_fd=directory)
    os.close(directory)
    return entered


def _unlink_unless_directory(directory: int, name: str) -> bool:
    with contextlib.suppress(FileNotFoundError):  # Its program may delete it, too.
        if stat.S_ISDIR(os.lstat(name, dir_fd=directory).st_mode):
            return False
        os.unlink(name, dir_fd=directory)
    return True
