# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Raises the CPU weight of the lab's machines.

With control groups v1 and without systemd, the engine puts all containers into one group. That group has the weight
of a single process. Beside four Ansible forks, all machines together get a fifth of a processor. Then their checks
time out, which spoils drills. Other hosts need no change.
"""

from __future__ import annotations

from pathlib import Path

from .realtime import ROOT, find_cpu_group

SHARES_FILE = "cpu.shares"
DEFAULT_WEIGHT = 1024
"""The default weight of a group, and of a single process."""
LAB_WEIGHT = 8 * DEFAULT_WEIGHT + 17
"""An unusual value, so that the lab recognises its own setting when it undoes it."""


def raise_weight(pid: int, root: Path = ROOT, proc: Path = Path("/proc")) -> None:
    """Give the group that the container of `pid` shares with others the weight of several machines. Never fails."""
    group = find_cpu_group((proc / str(pid) / "cgroup").read_text(encoding="ascii"), root)
    if group is None or group.parent.parent == root:
        return
    shares_file = group.parent / SHARES_FILE
    try:
        if int(shares_file.read_text(encoding="ascii")) == DEFAULT_WEIGHT:
            shares_file.write_text(str(LAB_WEIGHT), encoding="ascii")
    except OSError:
        return


def restore_weight(root: Path = ROOT) -> None:
    """Restore the default weight of groups in which no machine runs any more."""
    for path in root.glob(f"cpu*/*/{SHARES_FILE}"):
        try:
            # An engine leaves empty groups of its own behind.
            is_empty = not any(
                tasks.read_text(encoding="ascii").strip() for tasks in path.parent.glob("*/cgroup.procs")
            )
            if is_empty and int(path.read_text(encoding="ascii")) == LAB_WEIGHT:
                path.write_text(str(DEFAULT_WEIGHT), encoding="ascii")
        except OSError:
            continue
