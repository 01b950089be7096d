# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the hooks in ``notify.d``. This runs when the configuration is read, never in the loop."""

from __future__ import annotations

import os
import re
import stat
from dataclasses import dataclass

DIRECTORY = "notify.d"
#: Backups of editors and package managers; names that begin with a dot are hidden.
_IGNORED_NAME = re.compile(
    r"^\.|~$|\.(bak|old|orig|rej|swp|sample|example|rpmsave|rpmnew|rpmorig|dpkg-[a-z-]+|ucf-[a-z-]+)$"
)


@dataclass(frozen=True)
class HookScan:
    """The hooks in calling order, and a message for each program that was skipped."""

    hooks: tuple[str, ...] = ()
    problems: tuple[str, ...] = ()


def find_hooks(config_directory: str) -> HookScan:
    """Return the executable files of ``notify.d``, sorted by name.

    Hooks run with this process's rights, so a file that another user could change is skipped and reported. Files
    that are not executable, such as a README, are skipped silently.
    """
    directory = os.path.join(config_directory, DIRECTORY)
    try:
        names = sorted(os.listdir(directory))
        problem = _check_permissions(directory, os.stat(directory))
    except FileNotFoundError:
        return HookScan()
    except OSError as error:
        return HookScan(problems=(f"{directory} cannot be read: {error.strerror}",))
    if problem:
        return HookScan(problems=(f"{problem}: no hook in it is called",))
    hooks = []
    problems = []
    for name in names:
        path = os.path.join(directory, name)
        try:
            status = os.stat(path)
        except OSError as error:
            problems.append(f"{path} is not called: {error.strerror}")
            continue
        if _IGNORED_NAME.search(name) or not stat.S_ISREG(status.st_mode) or not status.st_mode & 0o111:
            continue
        problem = _check_permissions(path, status)
        if problem:
            problems.append(f"{problem}: it is not called")
        else:
            hooks.append(path)
    return HookScan(tuple(hooks), tuple(problems))


def _check_permissions(path: str, status: os.stat_result) -> str | None:
    if status.st_uid not in (0, os.geteuid()):
        return f"{path} belongs to user {status.st_uid}, not to root"
    if status.st_mode & 0o022:
        return f"{path} may be changed by others than its owner (mode {stat.S_IMODE(status.st_mode):04o})"
    return None
