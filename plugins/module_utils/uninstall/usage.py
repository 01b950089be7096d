# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds what the other programs and units of this node use now. A user who pretends a use only keeps a package."""

from __future__ import annotations

import contextlib
import os
import re
import shutil
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from ..host import systemd
from ..host.directories import is_named
from ..host.process import Run
from ..host.process_table import read_processes
from ..trust.commands import PATH
from .record import expand

_UNIT_KINDS = ("service", "socket", "timer", "path")


@dataclass
class Usage:
    """What is in use."""

    #: path, without a leading /usr -> the process or unit that uses it
    files: dict[str, str] = field(default_factory=dict)
    user_ids: set[int] = field(default_factory=set)
    #: the names of the users of units
    users: set[str] = field(default_factory=set)

    def add_files(self, paths: Iterable[str], user: str) -> None:
        """Note that a process or unit uses these files. Directories belong to many packages."""
        for path in paths:
            if path.removeprefix("/usr") not in self.files and os.path.isfile(path):
                for name in (path, os.path.realpath(path)):
                    self.files[name.removeprefix("/usr")] = user

    def describe_use(self, paths: Iterable[str]) -> str:
        """Return who uses one of these files, or ''. A package may list /usr/lib as /lib."""
        for path in paths:
            if user := self.files.get(path.removeprefix("/usr")):
                return f"{user} uses {path}"
        return ""


def read_usage(run: Run, units: Sequence[str], staying_units: Sequence[str], idle_units: Sequence[str]) -> Usage:
    """Return what is in use outside of ``units``. Those that stay count, but not with what they have loaded."""
    usage = Usage()
    patterns = [*units, *(f"{unit}.service" for unit in units)]
    for process in read_processes():
        if process.is_in_container or process.pid == os.getpid() or is_named(process.unit, patterns):
            continue
        usage.user_ids.add(process.account.uid)
        # The link by which it was started may be in another package than the program.
        link = shutil.which(os.path.basename(process.name), path=PATH) or ""
        usage.add_files([link, *_list_open_files(process.pid)], process.unit or "a process")
    for name, unit in _read_wanted_units(run).items():
        if name in staying_units or not is_named(name, [*patterns, *idle_units]):
            programs = re.findall(r"/[^\s;:'\"]+", unit.get("ExecStart", ""))
            usage.add_files([unit.get("FragmentPath", ""), unit.get("SourcePath", ""), *programs], name)
            usage.users.add(unit.get("User", ""))
    return usage


def _list_open_files(pid: int) -> set[str]:
    """Return the program, its libraries, and archives such as those of Java."""
    paths = []
    with contextlib.suppress(OSError):  # It has ended.
        paths += re.findall(r"(?m) (/.*)$", os.fsdecode(Path(f"/proc/{pid}/maps").read_bytes()))
        for name in os.listdir(f"/proc/{pid}/fd"):
            with contextlib.suppress(OSError):
                paths.append(os.readlink(f"/proc/{pid}/fd/{name}"))
    # Files elsewhere may be on a share that does not answer.
    return {path.removesuffix(" (deleted)") for path in set(paths) if path.startswith(("/usr/", "/opt/"))}


def _read_wanted_units(run: Run) -> dict[str, systemd.Unit]:
    """Return the units that run or are enabled, and those that they trigger."""
    patterns = [f"*.{kind}" for kind in _UNIT_KINDS]
    links = expand(f"{systemd.ADMIN_DIR}/*.{kind}/{pattern}" for kind in ("wants", "requires") for pattern in patterns)
    wanted = {os.path.basename(link) for link in links if "@." not in os.path.basename(link)}
    properties = ("ActiveState", "Triggers", "FragmentPath", "SourcePath", "ExecStart", "User")
    units = systemd.read_units(run, ["--all", *patterns, *sorted(wanted)], *properties)
    wanted.update(name for name, unit in units.items() if unit.get("ActiveState") not in ("inactive", "failed"))
    triggered = [name for trigger in wanted for name in units.get(trigger, {}).get("Triggers", "").split()]
    return {name: unit for name, unit in units.items() if name in wanted or name in triggered}
