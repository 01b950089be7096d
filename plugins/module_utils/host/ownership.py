# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes owners and modes through descriptors. No other code changes an owner by path."""

from __future__ import annotations

import grp
import os
import pwd
import stat
from collections.abc import Collection
from typing import Optional, Union

from .mounts import read_mount_id
from .paths import UnsafePathError, open_directory, open_parent

#: the name or number of a user or group; None leaves it as it is
Id = Union[str, int, None]
#: No server nests its files deeper. An account can, and those keep their owner.
_MAX_DEPTH = 64


def look_up_ids(owner: Id, group: Id) -> tuple[int, int]:
    """Return the numbers for ``os.fchown``. Raises LookupError."""
    if isinstance(owner, str):
        owner = pwd.getpwnam(owner).pw_uid if owner else None
    if isinstance(group, str):
        group = grp.getgrnam(group).gr_gid if group else None
    return -1 if owner is None else owner, -1 if group is None else group


def set_owner(path: str, owner: Id = None, group: Id = None, mode: Optional[int] = None) -> None:
    """Change a directory or a file, but no file behind a link. Raises LookupError, and as ``open_directory``."""
    ids = look_up_ids(owner, group)
    if os.path.isdir(path):
        with open_directory(path) as directory:
            _change(directory, ids, mode)
        return
    with open_parent(path) as (parent, name):
        entry = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=parent)
        try:
            if not _is_plain_file(entry, parent):
                raise UnsafePathError(f"{path} is a link or a special file. Replace it with a regular file")
            _change(entry, ids, mode)
        finally:
            os.close(entry)


def set_link_owner(directory: int, name: str, uid: int, gid: int) -> None:
    """Change a symbolic link itself, and nothing that has taken its name. Raises OSError."""
    entry = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=directory)
    try:
        if stat.S_ISLNK(os.fstat(entry).st_mode):
            _change(entry, (uid, gid), None)
    finally:
        os.close(entry)


def give_tree(path: str, owner: Id, group: Id = None, foreign: Collection[str] = ()) -> None:
    """Give a directory and its content to an account. Links and mounts stay as they are. Raises as ``set_owner``.

    So do the ``foreign`` names in it, and then the directory itself.
    """
    with open_directory(path) as directory:
        _give_directory(directory, look_up_ids(owner, group), foreign)


def _give_directory(directory: int, ids: tuple[int, int], foreign: Collection[str] = (), depth: int = 0) -> None:
    for name in set(os.listdir(f"/proc/self/fd/{directory}")).difference(foreign):
        try:
            entry = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=directory)
        except FileNotFoundError:
            continue  # A server that runs has just renamed it.
        try:
            if read_mount_id(entry) != read_mount_id(directory):
                continue
            if stat.S_ISDIR(os.fstat(entry).st_mode) and depth < _MAX_DEPTH:
                _give_directory(entry, ids, depth=depth + 1)
            elif _is_plain_file(entry, directory):
                _change(entry, ids, None)
        finally:
            os.close(entry)
    if not foreign:
        _change(directory, ids, None)


def _is_plain_file(entry: int, parent: int) -> bool:
    """A second name of another user's file may be a hard link that was made to get that file."""
    status = os.fstat(entry)
    directory = os.fstat(parent)
    is_owners = status.st_uid == directory.st_uid and not directory.st_mode & (stat.S_IWGRP | stat.S_IWOTH)
    return stat.S_ISREG(status.st_mode) and (status.st_nlink == 1 or is_owners)


def _change(descriptor: int, ids: tuple[int, int], mode: Optional[int]) -> None:
    # fchown and fchmod refuse a descriptor that was opened with O_PATH.
    os.chown(f"/proc/self/fd/{descriptor}", *ids)
    if mode is not None:
        os.chmod(f"/proc/self/fd/{descriptor}", mode)
