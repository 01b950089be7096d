# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides which files root may run or source, or hand to a program that runs as root."""

from __future__ import annotations

import errno
import grp
import os
import pwd
import stat
import struct
from collections.abc import Collection, Iterable

#: each file, link and directory on which an answer rests -> its status at that time
Evidence = dict[str, os.stat_result]

#: as in path_resolution(7)
_MAX_LINKS = 40
#: acl(5), as the kernel stores it: a version, then entries of tag, permissions and id
_ACL_NAMED_TAGS = (0x02, 0x08)
_ACL_WRITE = 0x02
_FIRST_SERVICE_UID = 20


def find_unsafe_part(path: str, evidence: Evidence | None = None, owners: Collection[int] = (0,)) -> str:
    """Return the file, link or directory by which another user than root can change what a path leads to; or ''.

    A path that does not exist is unsafe if another user can create it. The walk ends at the first unsafe part, so no
    other user can change the way while it is read. ``owners`` are the uids that count as root. Raises OSError.
    """
    if not path:
        return ""
    evidence = {} if evidence is None else evidence
    names = (os.fspath(path) if os.path.isabs(path) else f"{os.getcwd()}/{path}").split("/")
    current = "/"
    evidence.setdefault(current, os.lstat(current))
    links = 0
    while names:
        part = os.path.normpath(os.path.join(current, names.pop(0)))
        try:
            status = evidence.setdefault(part, os.lstat(part))
        except (FileNotFoundError, NotADirectoryError):
            break
        if stat.S_ISLNK(status.st_mode):
            # A link in /proc leads wherever its process wants.
            if status.st_dev == os.stat("/proc").st_dev or (status.st_uid != 0 and _is_sticky(evidence[current])):
                return part
            links += 1
            if links > _MAX_LINKS:
                raise OSError(errno.ELOOP, os.strerror(errno.ELOOP), path)
            names = os.path.join(current, os.readlink(part)).split("/") + names
            current = "/"
        elif part == "/" or (status.st_uid in owners and (_is_sticky(status) or not _can_others_write(part, evidence))):
            current = part
        else:
            return part
    return current if _is_sticky(evidence[current]) and _can_others_write(current, evidence) else ""


def describe_unsafe_files(paths: Iterable[str]) -> str:
    """Return why root must not run these files or hand them to a program, or ''. Raises OSError."""
    if os.getuid() != 0:
        return ""
    for path in paths:
        if part := find_unsafe_part(path):
            return f"another user than root can change {part}"
    return ""


def format_refusal(action: str, reason: str) -> str:
    """Return the error of a plan. ``reason`` is from ``describe_unsafe_files`` or ``describe_unsafe_command``."""
    return (
        f"{action} as root, and {reason}. Use a copy that only root can change. "
        "If no other user needs that path, give it to root, without the right to write for group and others"
    )


def _is_sticky(status: os.stat_result) -> bool:
    """In a sticky directory such as /tmp, others can add names, but cannot replace those of root."""
    return stat.S_ISDIR(status.st_mode) and bool(status.st_mode & stat.S_ISVTX)


def _can_others_write(path: str, evidence: Evidence) -> bool:
    status = evidence[path]
    if status.st_mode & stat.S_IWOTH:
        return path != os.devnull
    # With an access control list, the bits of the group are the most that its entries grant.
    if not status.st_mode & stat.S_IWGRP:
        return False
    for accounts in ("/etc/group", "/etc/passwd"):
        evidence.setdefault(accounts, os.lstat(accounts))
    return _may_have_members(status.st_gid) or _has_writers_by_acl(path)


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
