# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command in a private mount namespace, in which it can change no file of the machine."""

from __future__ import annotations

import ctypes
import os
import struct
import subprocess
from collections.abc import Collection, Sequence

from ..trust.commands import PATH, describe_unsafe_command
from .process import HostError

_CLONE_NEWNS = 0x20000
_MS_PRIVATE = 0x40000
_MOUNT_ATTR_RDONLY = 1
_AT_FDCWD = -100
_AT_RECURSIVE = 0x8000
#: since Linux 5.12, with this number on all usual architectures
_SYS_MOUNT_SETATTR = 442


def run_read_only(command: Sequence[str], hidden: Collection[str], timeout_s: float) -> tuple[int, str, str]:
    """Return exit code, output and error output of a command for which all file systems are read-only.

    It does not see the paths in ``hidden``, and can create them in memory. They must have no symbolic links.
    A directory with a slash at its end keeps its entries, and only its owner, mode and new entries are in memory.
    Raises TimeoutError, and HostError if the command could not be started so.
    """
    if reason := describe_unsafe_command(command):
        raise HostError(reason)
    try:
        result = subprocess.run(  # noqa: S603 - the rule has judged the command
            command,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            env={"PATH": PATH, "LC_ALL": "C"},
            cwd="/",
            timeout=timeout_s,
            check=False,
            close_fds=False,
            preexec_fn=lambda: _enter_namespace(hidden),
        )
    except subprocess.TimeoutExpired:
        raise TimeoutError(f"it took more than {timeout_s:g} s") from None
    except (subprocess.SubprocessError, OSError):
        raise HostError("it needs a private mount namespace, and Linux 5.12") from None
    return result.returncode, result.stdout, result.stderr


def _enter_namespace(hidden: Collection[str]) -> None:
    libc = ctypes.CDLL(None, use_errno=True)
    _require_success(libc.unshare(_CLONE_NEWNS))
    attributes = struct.pack("=4Q", _MOUNT_ATTR_RDONLY, 0, _MS_PRIVATE, 0)
    number, start, flags, size = map(ctypes.c_long, (_SYS_MOUNT_SETATTR, _AT_FDCWD, _AT_RECURSIVE, len(attributes)))
    _require_success(libc.syscall(number, start, b"/", flags, attributes, size))
    directories = {os.path.dirname(path) for path in hidden}
    # The deepest come first, so that the links in their parents lead to what covers them.
    for directory in sorted(filter(os.path.isdir, directories), key=len, reverse=True):
        _cover_directory(libc, directory, set(hidden) - directories)


def _cover_directory(libc: ctypes.CDLL, directory: str, hidden: Collection[str]) -> None:
    """Mount a tmpfs on a directory, with a link to each entry that is not hidden. The command inherits a descriptor."""
    original = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
    os.set_inheritable(original, True)
    _require_success(libc.mount(b"tmpfs", os.fsencode(directory), b"tmpfs", ctypes.c_ulong(0), b"mode=755,size=16m"))
    for name in os.listdir(original):
        if (path := os.path.join(directory, name)) not in hidden:
            os.symlink(f"/proc/self/fd/{original}/{name}", path)


def _require_success(result: int) -> None:
    if result:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
