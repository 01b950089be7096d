# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts our scripts at the paths of the C package's tools, and takes them away again.

``dpkg-divert`` makes dpkg install, upgrade and remove the package's files in another directory. So ours stay, whatever
happens to the package. No path is empty at any moment, and an interrupted run is finished by the next one.
"""

from __future__ import annotations

import contextlib
import glob
import os

from ....host.files import read_text, write_atomically
from ....host.ownership import set_owner
from ....host.process import Run, run_checked
from ..config import tool_files
from ..config.tool_files import (
    CL_STATUS,
    DIVERTED,
    FILLED_IN,
    INIT_SCRIPT,
    LIBEXEC,
    ORIGINALS,
    SHARE,
    get_original_path,
)
from ..types import MARK, ToolsConfig


class Tools:
    """The tools on one node. ``root``: as for dpkg."""

    def __init__(self, run: Run, config: ToolsConfig, root: str = "") -> None:
        self._run = run
        self._config = config
        self._root = root
        lines = read_text(f"{root}/var/lib/dpkg/diversions").splitlines()
        self._diversions = dict(zip(lines[::3], lines[1::3]))
        self._has_dpkg = os.path.isdir(f"{root}/var/lib/dpkg")
        # after "apt remove", only the package's files in /etc are left
        is_installed = any(os.path.exists(root + path) for path in (CL_STATUS, "/etc/ha.d/harc"))
        self._is_present = is_installed if config["state"] == "auto" else config["state"] == "present"

    def list_pending(self) -> list[str]:
        """Return the paths that have to be changed."""
        differs = self._is_missing if self._is_present else self._needs_removal
        return [path for path in (*DIVERTED, *FILLED_IN) if not self._is_foreign(path) and differs(path)]

    def apply(self) -> None:
        """Install or remove the scripts. Raises OSError or HostError."""
        for path in self.list_pending():
            (self._install if self._is_present else self._remove)(path)
        if not self._is_present:
            for directory in (ORIGINALS, SHARE, LIBEXEC):
                with contextlib.suppress(OSError):  # only if it is empty
                    os.rmdir(self._root + directory)

    def _is_ours(self, path: str) -> bool:
        return MARK in read_text(self._root + path)

    def _is_foreign(self, path: str) -> bool:
        """Return whether a path must stay: it has another diversion, may not be moved, or has replaced our script."""
        if self._diversions.get(path, get_original_path(path)) != get_original_path(path):
            return True
        full_path = self._root + path
        original_path = self._root + get_original_path(path)
        if not os.path.lexists(full_path) or self._is_ours(path):
            return False
        return path in FILLED_IN or (
            os.path.lexists(original_path) and not os.path.samestat(os.lstat(full_path), os.lstat(original_path))
        )

    def _format(self, path: str) -> str:
        return tool_files.format_script(path, self._config)

    def _is_missing(self, path: str) -> bool:
        """Return whether our script needs installing. The exact mode is ignored: upgrades reset that of cl_status."""
        is_written = read_text(self._root + path) == self._format(path) and os.access(self._root + path, os.X_OK)
        return not is_written or (self._has_dpkg and path in DIVERTED and path not in self._diversions)

    def _needs_removal(self, path: str) -> bool:
        return self._is_ours(path) or path in self._diversions

    def _install(self, path: str) -> None:
        full_path = self._root + path
        original_path = self._root + get_original_path(path)
        for directory in (os.path.dirname(full_path), os.path.dirname(original_path)):
            os.makedirs(directory, exist_ok=True)
        if path in DIVERTED:
            self._divert("--add", path)
            if os.path.lexists(full_path) and not self._is_ours(path) and not os.path.lexists(original_path):
                os.link(full_path, original_path, follow_symlinks=False)
        write_atomically(full_path, self._format(path).encode(), mode=0o755)

    def _remove(self, path: str) -> None:
        full_path = self._root + path
        original_path = self._root + get_original_path(path)
        if path in DIVERTED and os.path.lexists(original_path):
            if path == CL_STATUS and os.path.exists(full_path) and os.stat(full_path).st_mode & 0o2000:
                # an upgrade of the package has given the original's group and mode to our script
                script_stat = os.stat(full_path)
                set_owner(original_path, group=script_stat.st_gid, mode=script_stat.st_mode)
            os.replace(original_path, full_path)
            with contextlib.suppress(FileNotFoundError):  # still there if both were one file
                os.unlink(original_path)
        elif self._is_ours(path):
            os.unlink(full_path)
        if path == INIT_SCRIPT:
            for link in glob.glob(f"{self._root}/etc/rc?.d/[SK]??heartbeat"):  # made by "systemctl enable"
                os.unlink(link)
        if path in self._diversions:
            self._divert("--remove", path)

    def _divert(self, verb: str, path: str) -> None:
        if self._has_dpkg:
            options = [
                "--admindir",
                f"{self._root}/var/lib/dpkg",
                "--local",
                "--no-rename",
                "--divert",
                get_original_path(path),
            ]
            run_checked(self._run, ["dpkg-divert", *options, verb, path])
