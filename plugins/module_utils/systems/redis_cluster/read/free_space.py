# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads how much memory and disk space is left for the instances of this node. Source: proc(5)."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Mapping
from pathlib import Path

from ....host.files import read_text
from ..config.memory import FreeSpace, Space


def read_free_space(data_dir: str, pids: Mapping[str, int], memory_limit: int) -> FreeSpace:
    """``pids``: port -> its process, or 0. The directory of a new instance does not exist yet. Raises OSError."""
    disks: dict[int, Space] = {}
    for port in pids:
        directory = Path(data_dir, port)
        path = next(filter(os.path.exists, (directory, *directory.parents)))
        disk = Space(name=str(path), free_bytes=shutil.disk_usage(path).free, instances=[])
        disks.setdefault(path.stat().st_dev, disk)["instances"].append(port)
    resident = {port: _read_size(f"/proc/{pid}/status", "VmRSS") for port, pid in pids.items()}
    # In a container, MemAvailable is that of its host.
    memory = min(_read_size("/proc/meminfo", "MemAvailable") or memory_limit, memory_limit - sum(resident.values()))
    return FreeSpace(memory_bytes=memory, resident_bytes=resident, disks=list(disks.values()))


def _read_size(path: str, field: str) -> int:
    try:
        match = re.search(rf"(?m)^{field}:\s+(\d+) kB", read_text(path))
    except ProcessLookupError:
        return 0
    return int(match[1]) * 1024 if match else 0
