# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which files root may run or source, or hand to a program that runs as root."""

from __future__ import annotations

import contextlib
import glob
import grp
import os
import pwd
import stat
import struct
from collections.abc import Iterable, Iterator

from .paths import Step, walk_path

#: acl(5), as the kernel stores it: a version, then entries of tag, permissions and id
_ACL_NAMED_TAGS = (0x02, 0x08)
_ACL_WRITE = 0x02
_FIRST_SERVICE_UID = 20


def find_unsafe_part(path: str) -> str:
    """Return the file, link or directory by which another user than root can change what a path leads to; or ''.

    A path that does not exist is unsafe if another user can create it. Raises OSError.
    """
    steps: list[Step] = []
    with contextlib.suppress(FileNotFoundError, NotADirectoryError), walk_path(os.fspath(path), steps):
        pass
    last = next((step for step in reversed(steps) if not stat.S_ISLNK(step.status.st_mode)), None)
    for step in steps:
        if stat.S_ISLNK(step.status.st_mode):
            is_unsafe = step.status.st_uid != 0 and bool(step.parent.st_mode & stat.S_ISVTX)
        else:
            # In a sticky directory such as /tmp, others can add names, but cannot replace those of root.
            is_passed = step is not last and stat.S_ISDIR(step.status.st_mode) and step.status.st_mode & stat.S_ISVTX
            is_unsafe = step.status.st_uid != 0 or (not is_passed and _can_others_write(step))
        if is_unsafe or step.process_uid:
            return step.path
    return ""


def describe_unsafe_files(paths: Iterable[str]) -> str:
    """Return why root must not run these files or hand them to a program, or ''. Raises OSError."""
    if os.getuid() != 0:
        return ""
    for path in paths:
        if part := find_unsafe_part(path):
            return f"another user than root can change {part}"
    return ""


def format_refusal(action: str, reason: str) -> str:
    """Return the error of a plan. ``reason`` is from ``describe_unsafe_files``."""
    return f"{action} as root, and {reason}. Give that to root, and take the right to write from group and others"


def expand_pattern(pattern: str) -> Iterator[str]:
    """Yield the directories in which a match of a pattern can appear, the upper ones first; then its matches."""
    if not glob.has_magic(pattern):
        yield pattern
        return
    yield from expand_pattern(os.path.dirname(pattern))
    yield from sorted(glob.glob(pattern))


def _can_others_write(step: Step) -> bool:
    mode = step.status.st_mode
    if step.path == os.devnull:
        return False
    if mode & stat.S_IWOTH:
        return True
    # With an access control list, the bits of the group are the most that its entries grant.
    return bool(mode & stat.S_IWGRP) and (_may_have_members(step.status.st_gid) or _has_writers_by_acl(step.path))


def _may_have_members(gid: int) -> bool:
    """Older Debian gives /usr/local to the group staff, which is empty. A program or unit may have other groups."""
    try:
        group = grp.getgrgid(gid)
    except KeyError:
        return True
    if group.gr_name not in ("root", "staff") or set(group.gr_mem) - {"root"}:
        return True
    # EL has users such as halt in the group root, which run nothing else.
    return any(user.pw_gid == gid and user.pw_uid >= _FIRST_SERVICE_UID for user in pwd.getpwall())


def _has_writers_by_acl(path: str) -> bool:
    try:
        entries = struct.iter_unpack("<HHI", os.getxattr(path, "system.posix_acl_access")[4:])
    except OSError:
        return False
    return any(tag in _ACL_NAMED_TAGS and rights & _ACL_WRITE and number != 0 for tag, rights, number in entries)
