# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Opens paths name by name, so that a link of another account cannot lead root to a file of its choice.

The rule for directories is that of Apache's SymLinksIfOwnerMatch. Without root, the kernel's own checks are enough.
"""

from __future__ import annotations

import contextlib
import errno
import glob
import os
import re
import stat
from collections.abc import Iterator
from dataclasses import dataclass
from typing import BinaryIO, Optional

from .accounts import acting_as, find_account, find_unused_account
from .process_table import read_process

#: as in path_resolution(7)
_MAX_LINKS = 40


class UnsafePathError(OSError):
    """A path is not used, because that could harm this machine. The message says why, and what to do."""


@dataclass(frozen=True)
class PathPart:
    """One name on the way to a file."""

    #: without links before the last name
    path: str
    status: os.stat_result
    #: of the directory that has the name
    parent: os.stat_result
    #: what a link leads to; None for anything else
    target: Optional[os.stat_result] = None
    #: For a link in /proc/PID, the user of that process. The owner of the link does not tell: it can be made root.
    process_uid: int = 0

    @property
    def link_authors(self) -> set[int]:
        """The users beside root who may have put this link here. Empty for anything but a link."""
        if self.target is None:
            return set()
        is_shared = self.parent.st_mode & (stat.S_IWGRP | stat.S_IWOTH)
        return {self.parent.st_uid, self.status.st_uid if is_shared else 0, self.process_uid} - {0}


class _Walk:
    """Follows one path. It keeps each descriptor open until ``stack`` is closed."""

    def __init__(self, stack: contextlib.ExitStack, steps: list[PathPart]) -> None:
        self._stack = stack
        self._steps = steps
        self._links = 0

    def open_name(self, name: str, directory: Optional[int], flags: int = os.O_NOFOLLOW) -> int:
        descriptor = os.open(name, os.O_PATH | flags, dir_fd=directory)
        self._stack.callback(os.close, descriptor)
        return descriptor

    def follow(self, path: str, current: int, location: str) -> tuple[int, str]:
        if path.startswith("/"):
            current = self.open_name("/", None)
            location = "/"
        for name in filter(None, path.split("/")):
            entry = self.open_name(name, current)
            step = PathPart(os.path.normpath(os.path.join(location, name)), os.fstat(entry), os.fstat(current))
            self._steps.append(step)
            if not stat.S_ISLNK(step.status.st_mode):
                current = entry
                location = step.path
                continue
            self._links += 1
            if self._links > _MAX_LINKS:
                raise OSError(errno.ELOOP, os.strerror(errno.ELOOP))
            process_uid = 0
            if step.status.st_dev == os.stat("/proc").st_dev:  # The text of such a link is not where it leads.
                process_uid = _read_process_uid(current)
                current = self.open_name(name, current, 0)
                location = step.path
            else:
                current, location = self.follow(os.readlink("", dir_fd=entry), current, location)
            self._steps.append(PathPart(step.path, step.status, step.parent, os.fstat(current), process_uid))
        return current, location


def _read_process_uid(directory: int) -> int:
    """Return the user of the process that a directory in /proc is about; 0 if it is about none."""
    pid = re.search(r"/(\d+)(/|$)", os.readlink(f"/proc/self/fd/{directory}"))
    if pid is None:
        return 0
    process = read_process(int(pid[1]))
    return process.account.uid if process and not process.is_setuid else find_unused_account().uid


@contextlib.contextmanager
def walk_path(path: str, steps: list[PathPart]) -> Iterator[int]:
    """Yield an O_PATH descriptor, and append the way there to ``steps``, also if it ends early. Raises OSError."""
    with contextlib.ExitStack() as stack:
        try:
            if not path:
                raise OSError(errno.ENOENT, os.strerror(errno.ENOENT))
            absolute = path if path.startswith("/") else f"{os.getcwd()}/{path}"
            descriptor, _location = _Walk(stack, steps).follow(absolute, -1, "/")
        except OSError as error:
            raise OSError(error.errno, error.strerror, path) from None
        yield descriptor


@contextlib.contextmanager
def open_directory(path: str) -> Iterator[int]:
    """Yield a descriptor for ``dir_fd``. Raises OSError.

    Raises UnsafePathError if a link that another account can set leads to a directory that is not that account's.
    """
    path = os.fspath(path)
    if os.geteuid() != 0:
        descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY)
    else:
        steps: list[PathPart] = []
        with walk_path(path, steps) as handle:
            for step in steps:
                if step.target and (authors := step.link_authors - {step.target.st_uid}):
                    raise UnsafePathError(
                        f"{step.path} is a link that the user {find_account(min(authors)).name} can set, and it leads "
                        "to a directory of another user. Remove the link, or name the real directory"
                    )
            if not stat.S_ISDIR(os.fstat(handle).st_mode):
                raise OSError(errno.ENOTDIR, os.strerror(errno.ENOTDIR), path)
            descriptor = os.open(".", os.O_RDONLY | os.O_DIRECTORY, dir_fd=handle)
    try:
        yield descriptor
    finally:
        os.close(descriptor)


@contextlib.contextmanager
def open_parent(path: str) -> Iterator[tuple[int, str]]:
    """Yield the directory of a path as ``open_directory`` does, and the last name."""
    directory, name = os.path.split(os.fspath(path).rstrip("/"))
    if name in ("", ".", ".."):
        raise UnsafePathError(f"{path!r} does not end with a name. Give the full path of the file or directory")
    with open_directory(directory or ".") as descriptor:
        yield descriptor, name


def expand_pattern(pattern: str) -> Iterator[str]:
    """Yield the directories in which a match of a pattern can appear, the upper ones first; then its matches."""
    if not glob.has_magic(pattern):
        yield pattern
        return
    yield from expand_pattern(os.path.dirname(pattern))
    yield from sorted(glob.glob(pattern))


def make_directories(path: str, mode: int = 0o755) -> None:
    """Create a directory and its missing parents. Only the last one gets ``mode``. Raises as ``open_directory``."""
    path = os.path.abspath(path)
    if not os.path.isdir(path):
        make_directories(os.path.dirname(path))
        with open_parent(path) as (parent, name), contextlib.suppress(FileExistsError):
            os.mkdir(name, mode, dir_fd=parent)
    with open_directory(path):
        pass  # It raises for a file, and for an unsafe link.


def open_regular_file(path: str) -> BinaryIO:
    """Open a file for reading. Raises OSError, and UnsafePathError for a pipe or a device other than /dev/null.

    A link that another account can set is followed only to what that account may read.
    """
    path = os.fspath(path)
    if os.geteuid() != 0:
        return _open_if_regular(path, path)
    steps: list[PathPart] = []
    with walk_path(path, steps) as handle:
        for uid in {uid for step in steps for uid in step.link_authors}:
            with acting_as(find_account(uid)), _open_if_regular(path, path) as file:
                if not os.path.sameopenfile(file.fileno(), handle):
                    raise UnsafePathError(f"{path} was replaced while it was read. Run again")
        return _open_if_regular(f"/proc/self/fd/{handle}", path)


def _open_if_regular(source: str, path: str) -> BinaryIO:
    def check_type(status: os.stat_result) -> None:
        if stat.S_ISDIR(status.st_mode):
            raise OSError(errno.EISDIR, os.strerror(errno.EISDIR), path)
        if not stat.S_ISREG(status.st_mode) and not os.path.samestat(status, os.stat(os.devnull)):
            raise UnsafePathError(f"{path} is not a regular file, so it is not read. Replace it with one")

    # Before, because opening a device can start it. After, because the name may have been replaced.
    check_type(os.stat(source))
    descriptor = os.open(source, os.O_RDONLY | os.O_NONBLOCK | os.O_NOCTTY)
    try:
        check_type(os.fstat(descriptor))
    except OSError:
        os.close(descriptor)
        raise
    return os.fdopen(descriptor, "rb")
