# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out which daemons of Pacemaker run on this node.

pacemakerd restarts a daemon that exits. If it cannot reach corosync at that moment, it never does. A node without
pacemaker-attrd looks healthy and serves, but hangs at its next orderly stop.
"""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator

#: what pacemakerd starts, see pacemakerd(8)
DAEMONS = (
    "pacemaker-based",
    "pacemaker-fenced",
    "pacemaker-execd",
    "pacemaker-attrd",
    "pacemaker-schedulerd",
    "pacemaker-controld",
)
#: systemd restarts pacemakerd, which adopts the running daemons and starts the missing ones
RESTART_COMMAND = "systemctl kill --kill-whom=main --signal=KILL pacemaker.service"


def find_missing_daemons(programs: Iterable[str]) -> list[str]:
    """Return the daemons that are not among these programs."""
    names = set(map(os.path.basename, programs))
    return [name for name in DAEMONS if name not in names]


def list_programs(proc_dir: str = "/proc") -> Iterator[str]:
    """Yield the program of each process, as its command line names it."""
    for pid in filter(str.isdigit, os.listdir(proc_dir)):
        try:
            with open(f"{proc_dir}/{pid}/cmdline", "rb") as file:
                program = file.read().partition(b"\0")[0]
        except OSError:
            # the process has ended
            continue
        if program:
            yield program.decode(errors="replace")
