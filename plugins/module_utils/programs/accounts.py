# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ids with which a user's command runs."""

from __future__ import annotations

import grp
import os
import pwd


def look_up_user(user: str) -> tuple[int, int, list[int]]:
    """Return user, group and further groups of ``USER`` or ``USER:GROUP``, for ``Popen``. Raises KeyError."""
    name, _colon, group = user.partition(":")
    entry = pwd.getpwuid(int(name)) if name.isdecimal() else pwd.getpwnam(name)
    gid = grp.getgrnam(group).gr_gid if group else entry.pw_gid
    return entry.pw_uid, gid, os.getgrouplist(entry.pw_name, gid)
