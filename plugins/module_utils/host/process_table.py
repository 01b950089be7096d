# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The processes of this node, with what the kernel proves about them: their account, and their system unit.

Any user can choose the name, arguments, environment and directory of a process, and the name of a user unit. With a
setuid program, the user also gets the uid 0 into /proc/PID. Source: proc(5).
"""

from __future__ import annotations

import os
import struct
from dataclasses import dataclass
from pathlib import Path
from typing import Optional

from .accounts import ROOT, Account
from .process import read_arguments

#: of the units that ``process_unit`` writes. They count as no unit.
BY_HAND_PREFIX = "steadfast-by-hand-"
#: getauxval(3): the ids at the start of the program
_AT_UID = 11
_AT_EUID = 12
_AT_GID = 13
_AT_EGID = 14


@dataclass(frozen=True)
class Process:
    """A process. Its arguments may have secrets."""

    pid: int
    parent: int
    #: as ``ps -o comm`` prints it
    name: str
    arguments: list[str]
    #: The system service that it runs in, with its suffix; or ''. That may be cron: see ``peers.is_unit_process``.
    unit: str
    #: whether it runs in a container of this host, and so has other files
    is_in_container: bool
    #: Who controls its name and arguments. What they name is read and run with these rights.
    account: Account
    #: whether it is a setuid or setgid program. No server is one.
    is_setuid: bool = False

    @property
    def is_root(self) -> bool:
        """Whether root has started it, and it still runs as root."""
        return self.account.uid == 0 and not self.is_setuid


def describe_stopped_unit(unit: str, account: Account = ROOT) -> Process:
    """Return what stands for the process of a unit that does not run."""
    return Process(0, 0, "", [], unit, False, account)


def read_processes() -> list[Process]:
    """Return all processes but those of the kernel. Needs root."""
    pids = sorted(int(name) for name in os.listdir("/proc") if name.isdecimal())
    return [process for process in map(read_process, pids) if process]


def read_process(pid: int) -> Optional[Process]:
    """Return a process, or None if it has ended, or has started another program while it was read."""
    try:
        # It has random addresses, so it is different after each exec.
        vector = Path(f"/proc/{pid}/auxv").read_bytes()
        name, _bracket, rest = _read_entry(pid, "stat").partition("(")[2].rpartition(")")
        arguments = read_arguments(pid)
        status = _read_entry(pid, "status")
        unit = read_unit_name(str(pid))
        is_in_container = os.readlink(f"/proc/{pid}/ns/pid") != os.readlink("/proc/self/ns/pid")
        if not arguments or vector != Path(f"/proc/{pid}/auxv").read_bytes():
            return None
    except OSError:
        return None
    account, is_setuid = parse_account(status, vector)
    parent = int(rest.split()[1])
    return Process(pid, parent, name, arguments, unit and f"{unit}.service", is_in_container, account, is_setuid)


def read_program(pid: int) -> str:
    """Return the path that a process was started from, or ''. See ``trust`` before root runs it."""
    try:
        return os.readlink(f"/proc/{pid}/exe").removesuffix(" (deleted)")
    except OSError:
        return ""


def is_root_process(pid: int) -> bool:
    """Return ``Process.is_root`` for the number in a pid file, which may be stale and belong to any user by now."""
    process = read_process(pid)
    return process is not None and process.is_root


def parse_account(status: str, vector: bytes) -> tuple[Account, bool]:
    """Return ``Process.account`` and ``Process.is_setuid`` from /proc/PID/status and /proc/PID/auxv."""

    def list_ids(name: str) -> list[int]:
        return [int(word) for word in status.rpartition(f"\n{name}:")[2].partition("\n")[0].split()]

    account = Account(list_ids("Uid")[0], list_ids("Gid")[0], tuple(list_ids("Groups")))
    for layout in ("QQ", "II"):  # a program with 64 or 32 bits
        start = dict(struct.iter_unpack(layout, vector[: len(vector) // 16 * 16]))
        if start.keys() >= {_AT_UID, _AT_EUID, _AT_GID, _AT_EGID}:
            has_gained = start[_AT_UID] != start[_AT_EUID] or start[_AT_GID] != start[_AT_EGID]
            # A program can overwrite its vector, but then it has no setuid bit and keeps the uid of its user.
            if account.uid == 0 and start[_AT_UID] != 0:
                return Account(start[_AT_UID], start[_AT_GID]), True
            return account, has_gained
    return account, True


def read_unit_name(pid: str) -> str:
    """Return the system service that a process runs in, without its suffix; or ''."""
    try:
        return parse_unit_name(_read_entry(int(pid), "cgroup"), _read_entry(1, "cgroup"))
    except OSError:
        return ""


def parse_unit_name(groups: str, init_groups: str) -> str:
    """Return ``read_unit_name`` from /proc/PID/cgroup of the process, and that of process 1.

    Only the first name below the slices counts. A service such as user@ chooses the names below its own.
    """
    root = _get_systemd_group(init_groups).removesuffix("/init.scope").rstrip("/")
    names = _get_systemd_group(groups).removeprefix(root).split("/")
    unit = next((name for name in names if name and not name.endswith(".slice")), "")
    if not unit.endswith(".service") or unit.startswith(("user@", BY_HAND_PREFIX)):
        return ""
    return unit.removesuffix(".service")


def _get_systemd_group(groups: str) -> str:
    paths = dict(line.split(":", 2)[1:] for line in groups.split("\n") if line)
    return paths.get("name=systemd", paths.get("", ""))


def _read_entry(pid: int, name: str) -> str:
    """Keep a carriage return as it is: in a name that a user has chosen, it must not begin a line."""
    return Path(f"/proc/{pid}/{name}").read_bytes().decode(errors="replace")
