# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares and writes the keys of Pacemaker Remote and of fence_xvm on a node. All raise HostError and OSError."""

from __future__ import annotations

import base64
import os
import pwd
import stat
from collections.abc import Sequence

from ....host.accounts import has_account
from ....host.files import read_bytes, write_atomically
from ....host.paths import make_directories
from ..config.layout import FENCE_XVM_KEY_PATH, Layout
from ..types import SharedKey
from .apply import make_dated_copies

KEY_CHANGES = "the key changes"


def list_outdated_keys(keys: Sequence[SharedKey], layout: Layout) -> dict[str, str]:
    """Return path -> why that key has to be written."""
    return {key["path"]: reason for key in keys if (reason := _compare_key(key, layout))}


def _compare_key(key: SharedKey, layout: Layout) -> str:
    if not os.path.exists(key["path"]):
        return "the key is missing"
    if read_bytes(key["path"]) != base64.b64decode(key["content"]):
        return KEY_CHANGES
    status = os.stat(key["path"])
    if status.st_mode & stat.S_IRWXO:
        return "other users can read the key"
    if key["path"] == FENCE_XVM_KEY_PATH or not has_account(pwd.getpwnam, layout["user"]):
        return ""
    # pcs gives the file to the user, and Pacemaker's manual to the group.
    user = pwd.getpwnam(layout["user"])
    can_read = status.st_uid == user.pw_uid or (status.st_gid == user.pw_gid and status.st_mode & stat.S_IRGRP)
    return "" if can_read else f"{layout['user']} cannot read the key"


def write_keys(keys: Sequence[SharedKey], layout: Layout) -> tuple[bool, list[str]]:
    """Write the keys that are outdated. Return whether there was one, and the dated copies."""
    outdated = [key for key in keys if _compare_key(key, layout)]
    copies = []
    for key in outdated:
        path = key["path"]
        content = base64.b64decode(key["content"])
        if os.path.exists(path) and read_bytes(path) != content:
            copies += make_dated_copies(path)
        make_directories(os.path.dirname(path))
        # Fence agents run as root.
        if path == FENCE_XVM_KEY_PATH:
            write_atomically(path, content, 0o400, "root", "root")
        else:
            write_atomically(path, content, 0o640, "root", layout["user_group"])
    return bool(outdated), copies
