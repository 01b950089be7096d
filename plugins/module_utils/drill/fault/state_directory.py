# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory in which a machine keeps the records and programs of its faults."""

from __future__ import annotations

import os
import stat
import sys
from dataclasses import dataclass

from ...trust.files import describe_unsafe_files
from .model import FaultError
from .types import StateDirectoryFacts

ROOT_DIRECTORY = "/run/steadfast-fault"


def get_default_directory() -> str:
    """Return the state directory of this user. That of root is in /run, because a reboot ends the faults."""
    return ROOT_DIRECTORY if os.geteuid() == 0 else f"/var/tmp/steadfast-fault-{os.geteuid()}"  # noqa: S108 - create checks its owner


def detect_manager() -> str:
    """Return ``systemd`` if this process can use systemd timers in its own namespaces, else ``process``."""
    if os.geteuid() != 0 or not os.path.isdir("/run/systemd/system"):
        return "process"
    try:
        # In a network namespace of its own, a timer would heal the wrong network.
        shares_namespaces = all(
            os.readlink(f"/proc/self/ns/{name}") == os.readlink(f"/proc/1/ns/{name}") for name in ("net", "pid")
        )
    except OSError:
        return "process"
    return "systemd" if shares_namespaces else "process"


@dataclass(frozen=True)
class StateDirectory:
    """The directory of the fault records. ``manager`` runs detached programs: ``systemd`` or ``process``."""

    path: str
    manager: str

    def create(self) -> None:
        """Create the directory. Raises FaultError if other users can write to it: they could replace the program."""
        os.makedirs(self.path, mode=0o700, exist_ok=True)
        status = os.lstat(self.path)
        if not stat.S_ISDIR(status.st_mode) or status.st_uid != os.geteuid() or status.st_mode & 0o022:
            raise FaultError(f"{self.path} must be a directory that only its owner, uid {os.geteuid()}, can write to.")
        if reason := describe_unsafe_files([self.path]):
            raise FaultError(f"root runs a program in {self.path}, and {reason}. Choose another directory")

    def get_program_path(self, fault_id: str) -> str:
        """Return the path of the packed program of a fault."""
        return os.path.join(self.path, f"{fault_id}.pyz")

    def get_facts(self, fault_id: str) -> StateDirectoryFacts:
        """Return what is needed to start the packed program of a fault."""
        return {
            "directory": self.path,
            "manager": self.manager,
            "python": sys.executable or "/usr/bin/python3",
            "program": self.get_program_path(fault_id),
        }
