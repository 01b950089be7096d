# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads processes from /proc. A process is identified by its pid and its start time, because pids are reused."""

from __future__ import annotations

import os
from collections.abc import Iterator
from typing import Optional

from .types import Process

START_TIME_FIELD = 19  # field 22 of /proc/PID/stat, counted from the state, which follows the name in brackets


def _read_stat_fields(pid: int) -> list[str]:
    try:
        with open(f"/proc/{pid}/stat", encoding="utf-8", errors="replace") as stream:
            # The name may hold spaces and brackets; the last bracket ends it.
            return stream.read().rpartition(")")[2].split()
    except OSError:
        return []


def read_process(pid: int) -> Optional[Process]:
    """Return pid, start time and command line of a running process, or None."""
    fields = _read_stat_fields(pid)
    if len(fields) <= START_TIME_FIELD or fields[0] in "ZX":
        return None
    return {"pid": pid, "started": int(fields[START_TIME_FIELD]), "command": read_command_line(pid)}


def read_state(pid: int, started: int) -> str:
    """Return the state letter of a process. Return ``-`` if it has ended, is a zombie, or its pid was reused."""
    fields = _read_stat_fields(pid)
    if len(fields) <= START_TIME_FIELD or int(fields[START_TIME_FIELD]) != started or fields[0] in "ZX":
        return "-"
    return fields[0]


def read_command_line(pid: int) -> str:
    """Return the command line with spaces between its words; empty for a thread of the kernel."""
    try:
        with open(f"/proc/{pid}/cmdline", "rb") as stream:
            return stream.read().replace(b"\0", b" ").decode("utf-8", "replace").strip()
    except OSError:
        return ""


def list_pids() -> Iterator[int]:
    """Return the ids of all processes."""
    return (int(name) for name in os.listdir("/proc") if name.isdigit())


def list_ancestors(pid: int) -> list[int]:
    """Return the pid, that of its parent, and so on up to 1."""
    pids = [pid]
    while pid > 1 and len(pids) < 64:
        fields = _read_stat_fields(pid)
        pid = int(fields[1]) if len(fields) > 1 else 0
        pids.append(pid)
    return pids


def read_variable(pid: int, name: str) -> str:
    """Return an environment variable that a process was started with, or '' if it is not set or not readable."""
    try:
        with open(f"/proc/{pid}/environ", "rb") as stream:
            for pair in stream.read().split(b"\0"):
                key, _equals, value = pair.partition(b"=")
                if key == name.encode():
                    return value.decode("utf-8", "replace")
    except OSError:
        pass
    return ""
