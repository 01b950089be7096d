# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a directory keeps its files when the machine loses its power."""

from __future__ import annotations

from pathlib import Path

from .files import read_text

_IN_MEMORY = ("tmpfs", "ramfs", "devtmpfs")


def is_in_memory(directory: str) -> bool:
    """Return whether a directory is, or will be, on a file system in RAM. Source: /proc/mounts in proc(5)."""
    path = Path(directory).resolve()
    entries = [line.split() for line in read_text("/proc/mounts").splitlines()]
    # Of two mounts at one place, the later one hides the other.
    types = {Path(fields[1].replace("\\040", " ")): fields[2] for fields in entries}
    return next((types[parent] for parent in (path, *path.parents) if parent in types), "") in _IN_MEMORY


def describe_memory_dir(variable: str, directory: str) -> str:
    """Return what is wrong with a data directory in RAM, and what to do."""
    return f"{variable}: {directory} is in RAM (tmpfs), so a power loss deletes all data. Choose a directory on a disk"
