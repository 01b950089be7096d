# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells where file systems are mounted. Source: /proc/mounts and /proc/PID/fdinfo in proc(5)."""

from __future__ import annotations

import os
import re
from pathlib import Path

_TABLE = Path("/proc/mounts")
_IN_MEMORY = ("tmpfs", "ramfs", "devtmpfs")


def read_mounts() -> dict[Path, str]:
    """Return mount point -> the type of its file system. Of two mounts at one place, the later one hides the other."""
    try:
        table = _TABLE.read_bytes()
    except FileNotFoundError:  # A controller need not run Linux.
        return {}
    mounts = {}
    for line in table.rstrip(b"\n").split(b"\n"):
        fields = line.split(b" ")
        path = re.sub(rb"\\([0-7]{3})", lambda escape: bytes([int(escape[1], 8)]), fields[1])
        mounts[Path(os.fsdecode(path))] = os.fsdecode(fields[2])
    return mounts


def list_mount_points(path: str) -> list[str]:
    """Return the mount points at a path and below it, sorted. A link has none."""
    if os.path.islink(path.rstrip("/")):
        return []
    real_path = os.path.realpath(path)
    return sorted(str(point) for point in read_mounts() if point.is_relative_to(real_path))


def read_mount_id(descriptor: int) -> int:
    """Return the mount that an open file is on. The number of the device would not show a bind mount."""
    try:
        text = Path(f"/proc/self/fdinfo/{descriptor}").read_text(encoding="ascii")
    except FileNotFoundError:
        return os.fstat(descriptor).st_dev
    return int(text.partition("mnt_id:")[2].split()[0])


def is_in_memory(directory: str) -> bool:
    """Return whether a directory is, or will be, on a file system in RAM."""
    path = Path(directory).resolve()
    types = read_mounts()
    return next((types[parent] for parent in (path, *path.parents) if parent in types), "") in _IN_MEMORY


def describe_memory_dir(variable: str, directory: str) -> str:
    """Return what is wrong with a data directory in RAM, and what to do."""
    return f"{variable}: {directory} is in RAM (tmpfs), so a power loss deletes all data. Choose a directory on a disk"
