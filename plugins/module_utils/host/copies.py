# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies, renames and links through descriptors, for directories that another account can write."""

from __future__ import annotations

import contextlib
import errno
import hashlib
import os
import stat
from collections.abc import Iterator
from typing import BinaryIO, Optional

from ..parsing.limits import MAX_ARCHIVE_BYTES, MAX_TEXT_BYTES
from .accounts import Account, acting_as
from .deletion import remove_file
from .files import read_blocks, replacing_file
from .ownership import set_link_owner
from .paths import UnsafePathError, make_directories, open_directory, open_parent, open_regular_file

_BLOCK_BYTES = 1 << 20
_MAX_DEPTH = 64
_DIRECTORY = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW


def rename_path(source: str, target: str) -> None:
    """Rename a file, a link or a directory. Raises as ``open_directory``."""
    with open_parent(source) as (old_parent, old_name), open_parent(target) as (new_parent, new_name):
        os.replace(old_name, new_name, src_dir_fd=old_parent, dst_dir_fd=new_parent)


def make_link(text: str, path: str) -> None:
    """Create a symbolic link. Raises as ``open_directory``."""
    with open_parent(path) as (parent, name):
        os.symlink(text, name, dir_fd=parent)


@contextlib.contextmanager
def pin_file(path: str, account: Account) -> Iterator[str]:
    """Yield a name that cannot be replaced, for a library that opens a small file itself. Raises OSError."""
    with acting_as(account):
        file = open_regular_file(path)
    with file:
        if os.fstat(file.fileno()).st_size > MAX_TEXT_BYTES:
            raise UnsafePathError(f"{path} is too large, so it is not read. Check that it is the right file")
        yield f"/proc/self/fd/{file.fileno()}"


def copy_content(source: BinaryIO, target: BinaryIO) -> None:
    """Copy what a file has now. A sparse or growing one cannot fill the disk. Raises OSError."""
    left = os.fstat(source.fileno()).st_size
    disk = os.fstatvfs(target.fileno())
    if disk.f_blocks and left > disk.f_bavail * disk.f_frsize:
        directory = os.path.dirname(os.readlink(f"/proc/self/fd/{target.fileno()}"))
        raise OSError(errno.ENOSPC, f"{directory} has no room for a copy of {left} bytes. Free some space")
    while block := source.read(min(left, _BLOCK_BYTES)):
        target.write(block)
        left -= len(block)


def copy_file(source: str, target: str) -> None:
    """Copy a file with its owner and mode. Raises as ``open_regular_file`` and ``open_directory``."""
    with open_regular_file(source) as file:
        status = os.fstat(file.fileno())
        with replacing_file(target, status.st_mode & 0o777, status.st_uid, status.st_gid) as copy:
            copy_content(file, copy)


def copy_known_file(source: str, target: str, sha256: str) -> None:
    """Give root a copy that all can read, if the file has this checksum. Raises as ``read_blocks``."""
    digest = hashlib.sha256()
    with replacing_file(target) as copy:
        for block in read_blocks(source, MAX_ARCHIVE_BYTES):
            digest.update(block)
            copy.write(block)
        if digest.hexdigest() != sha256:
            raise UnsafePathError(f"{source} does not have the checksum {sha256}. Look who has changed it")


def clone_file(source: str, target: str) -> None:
    """Copy a file with its owner, mode, times and labels, or a link as a link. Skips anything else. Raises OSError."""
    make_directories(os.path.dirname(target))
    with open_parent(source) as place, _open_entry(*place, os.O_PATH | os.O_NOFOLLOW) as entry:
        status = os.fstat(entry)
        if stat.S_ISLNK(status.st_mode):
            remove_file(target)
            with open_parent(target) as (new_parent, new_name):
                _copy_entry(entry, new_parent, new_name, None)
        elif stat.S_ISREG(status.st_mode):
            attributes = (status.st_mode & 0o777, status.st_uid, status.st_gid)
            with open(f"/proc/self/fd/{entry}", "rb") as file, replacing_file(target, *attributes) as copy:
                copy_content(file, copy)
                copy.flush()
                os.utime(copy.fileno(), ns=(status.st_atime_ns, status.st_mtime_ns))
                with contextlib.suppress(OSError):  # Not every file system has them.
                    for key in os.listxattr(file.fileno()):
                        os.setxattr(copy.fileno(), key, os.getxattr(file.fileno(), key))


def copy_tree(source: str, target: str, owner: Optional[Account] = None) -> None:
    """Give the directory ``target`` those entries of ``source`` that it lacks. Raises as ``open_directory``.

    Owners, modes and links are kept. Pipes and devices are left out. With another ``owner``, links are left out, too:
    the owner of a link decides where root follows it.
    """
    make_directories(target)
    with open_directory(source) as old, open_directory(target) as new:
        try:
            _copy_entries(old, new, owner, _MAX_DEPTH)
        except OSError as error:
            raise OSError(f"cannot copy {source} to {target}: {error}") from None


def _copy_entries(source: int, target: int, owner: Optional[Account], depth: int) -> None:
    if not depth:
        raise UnsafePathError(f"it has more than {_MAX_DEPTH} levels of directories. Remove these")
    existing = set(os.listdir(target))
    for name in os.listdir(source):
        with _open_entry(source, name, os.O_PATH | os.O_NOFOLLOW) as entry:
            status = os.fstat(entry)
            if stat.S_ISDIR(status.st_mode):
                if name not in existing:
                    os.mkdir(name, 0o700, dir_fd=target)
                elif not stat.S_ISDIR(os.lstat(name, dir_fd=target).st_mode):
                    continue
                with _open_entry(entry, ".", _DIRECTORY) as old, _open_entry(target, name, _DIRECTORY) as new:
                    # Another directory may have been renamed onto the new one.
                    is_new = name not in existing and not os.listdir(new)
                    _copy_entries(old, new, owner, depth - 1)
                    if is_new:
                        _copy_status(status, new, owner)
            elif name not in existing:
                _copy_entry(entry, target, name, owner)


def _copy_entry(entry: int, target: int, name: str, owner: Optional[Account]) -> None:
    status = os.fstat(entry)
    if stat.S_ISREG(status.st_mode):
        descriptor = os.open(name, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600, dir_fd=target)
        with open(descriptor, "wb") as copy, open(f"/proc/self/fd/{entry}", "rb") as file:
            copy_content(file, copy)
            copy.flush()
            _copy_status(status, descriptor, owner)
    elif stat.S_ISLNK(status.st_mode) and owner is None:
        os.symlink(os.readlink("", dir_fd=entry), name, dir_fd=target)
        set_link_owner(target, name, status.st_uid, status.st_gid)


def _copy_status(status: os.stat_result, descriptor: int, owner: Optional[Account]) -> None:
    ids = (owner.uid, owner.gid) if owner else (status.st_uid, status.st_gid)
    os.fchown(descriptor, *ids)
    # No file becomes a setuid program.
    bits = 0o775 if owner else 0o3777 if stat.S_ISDIR(status.st_mode) else 0o777
    os.fchmod(descriptor, status.st_mode & bits)
    os.utime(descriptor, ns=(status.st_atime_ns, status.st_mtime_ns))


@contextlib.contextmanager
def _open_entry(directory: int, name: str, flags: int) -> Iterator[int]:
    descriptor = os.open(name, flags, 0o600, dir_fd=directory)
    try:
        yield descriptor
    finally:
        os.close(descriptor)
