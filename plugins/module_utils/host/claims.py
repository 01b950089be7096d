# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the paths that a server has named, before an adoption makes them variables. Root trusts variables."""

from __future__ import annotations

import os
import re
import stat
from collections.abc import Iterable
from pathlib import Path

from .accounts import Account, acting_as
from .process import HostError

#: In a unit, a line break or " ; " begins another command, and "+" before a command runs it as root.
_PLAIN_PATH = re.compile(r"/[\w./@+:,=~-]*")
#: Where these lead depends on a process.
_OF_KERNEL = re.compile(r"/+(proc/|dev/(fd|std))")


def check_plain_paths(paths: Iterable[str]) -> None:
    """Raise HostError for a path that would be more than a path in a systemd unit."""
    for path in paths:
        if not _PLAIN_PATH.fullmatch(path) or _OF_KERNEL.match(os.path.normpath(path)):
            raise HostError(f"{path!a} cannot be written into a unit. Use a plain, absolute path on a disk")


def check_writable_directories(paths: Iterable[str], account: Account) -> None:
    """Raise HostError for a directory that an account would gain if root created it, or made that account its owner."""
    for path in (Path(os.path.normpath(path)) for path in paths):
        with acting_as(account):
            existing = next(part for part in (path, *path.parents) if os.path.exists(part))
            status = existing.stat()
            is_common = existing == path and status.st_uid != account.uid and status.st_mode & stat.S_ISVTX
            may_write = status.st_uid == account.uid or os.access(existing, os.W_OK, effective_ids=True)
        if is_common or not may_write:
            raise HostError(
                f"its configuration names {path}, which is not a directory of the user {account.name}. "
                "If that is right, create it for this user. Otherwise remove it from the configuration"
            )
