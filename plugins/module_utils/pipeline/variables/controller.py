# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a run needs on the controller, before it changes a node."""

from __future__ import annotations

import os
from collections.abc import Iterable


def check_writable(variable: str, directory: str) -> list[str]:
    """Return an error unless this user can write into a directory, or create it. Nothing is created."""
    existing = os.path.abspath(directory)
    while not os.path.lexists(existing):
        existing = os.path.dirname(existing)
    if os.path.isdir(existing) and os.access(existing, os.W_OK | os.X_OK):
        return []
    reason = "is not writable for this user" if os.path.isdir(existing) else "is not a directory"
    return [f"{variable}: {existing} on the controller {reason}. Correct that, or name another directory"]


def check_readable(variable: str, paths: Iterable[str]) -> list[str]:
    """Return an error for each file that exists, and that this user cannot read."""
    return [
        f"{variable}: {path} on the controller is not readable for this user. Correct its owner or mode"
        for path in paths
        if os.path.exists(path) and not os.access(path, os.R_OK)
    ]
