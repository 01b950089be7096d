# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Opens the paths that an operator has named. They may lead through a directory of another account."""

from __future__ import annotations

import errno
import os


def open_path(path: str, flags: int, mode: int = 0o600) -> int:
    """As ``os.open``, but follow no link in a directory that another account can write. Raises OSError."""
    names = os.path.abspath(path).split("/")[1:]
    descriptor = os.open("/", os.O_PATH)
    for position, name in enumerate(names, 1):
        parent = descriptor
        try:
            status = os.fstat(parent)
            is_shared = status.st_uid not in (0, os.geteuid()) or status.st_mode & 0o022
            access = flags if position == len(names) else os.O_PATH | os.O_DIRECTORY
            descriptor = os.open(name or ".", access | (os.O_NOFOLLOW if is_shared else 0), mode, dir_fd=parent)
        except OSError as error:
            is_link = error.errno in (errno.ELOOP, errno.ENOTDIR) and os.path.islink("/" + "/".join(names[:position]))
            reason = f"{name} is a link that another user can set; name the real path" if is_link else error.strerror
            raise OSError(error.errno, reason, path) from None
        finally:
            os.close(parent)
    return descriptor


def share_with_group(path: str, group_id: int) -> None:
    """Let a group use a socket. Raises OSError."""
    descriptor = open_path(path, os.O_PATH | os.O_NOFOLLOW)
    try:
        # fchown and fchmod refuse a descriptor that was opened with O_PATH, and a socket has no other.
        os.chown(f"/proc/self/fd/{descriptor}", -1, group_id)
        os.chmod(f"/proc/self/fd/{descriptor}", 0o660)
    finally:
        os.close(descriptor)
