# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the hooks in ``notify.d``. This runs when the configuration is read, never in the loop."""

from __future__ import annotations

import os
import re
import stat
from dataclasses import dataclass

from ....trust.commands import describe_unsafe_command
from ....trust.files import describe_unsafe_files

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


def is_hook(path: str) -> bool:
    """Return whether a path is an executable file, and no backup."""
    return not _IGNORED_NAME.search(os.path.basename(path)) and os.path.isfile(path) and os.access(path, os.X_OK)


def find_hooks(config_directory: str) -> HookScan:
    """Return the executable files of ``notify.d``, sorted by name.

    Hooks run as root, so one that another user could change is skipped and reported. Files
    that are not executable, such as a README, are skipped silently.
    """
    directory = os.path.join(config_directory, DIRECTORY)
    try:
        names = sorted(os.listdir(directory))
        problem = _check_mode(directory) or describe_unsafe_files([directory])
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
            problem = _check_mode(path)
        except OSError as error:
            problems.append(f"{path} is not called: {error.strerror}")
            continue
        if not is_hook(path):
            continue
        problem = problem or describe_unsafe_command([path])
        if problem:
            problems.append(f"{problem}: {name} is not called. Correct that, and run 'hbctl reload'")
        else:
            hooks.append(path)
    return HookScan(tuple(hooks), tuple(problems))


def _check_mode(path: str) -> str:
    """As for the jobs of cron, not even the group root may write a hook. Raises OSError."""
    mode = stat.S_IMODE(os.stat(path).st_mode)
    return f"{path} may be changed by others than its owner (mode {mode:04o})" if mode & 0o022 else ""
