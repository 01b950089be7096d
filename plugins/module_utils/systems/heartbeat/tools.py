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

from ...host.files import read_text, write_atomically
from ...host.process import Run, run_checked
from . import tool_files
from .config import MARK
from .tool_files import CL_STATUS, DIVERTED, FILLED_IN, INIT_SCRIPT, LIBEXEC, ORIGINALS, SHARE, get_original_path
from .types import ToolsConfig


class Tools:
    """The tools on one node. ``root``: as for dpkg."""

    def __init__(self, run: Run, config: ToolsConfig, root: str = "") -> None:
        self._run, self._config, self._root = run, config, root
        lines = read_text(f"{root}/var/lib/dpkg/diversions").splitlines()
        self._diversions = dict(zip(lines[::3], lines[1::3]))
        self._has_dpkg = os.path.isdir(f"{root}/var/lib/dpkg")
        # after "apt remove", only the package's files in /etc are left
        is_installed = any(os.path.exists(root + path) for path in (CL_STATUS, "/etc/ha.d/harc"))
        self._is_present = is_installed if config["state"] == "auto" else config["state"] == "present"

    def list_pending(self) -> list[str]:
        """Return the paths that have to be changed."""
        differs = self._is_missing if self._is_present else self._is_left
        return [path for path in (*DIVERTED, *FILLED_IN) if not self._is_foreign(path) and differs(path)]

    def apply(self) -> None:
        """Change them. Raises OSError or HostError."""
        for path in self.list_pending():
            (self._install if self._is_present else self._remove)(path)
        for directory in () if self._is_present else (ORIGINALS, SHARE, LIBEXEC):
            with contextlib.suppress(OSError):  # only if it is empty
                os.rmdir(self._root + directory)

    def _is_ours(self, path: str) -> bool:
        return MARK in read_text(self._root + path)

    def _is_foreign(self, path: str) -> bool:
        """Another diversion stays, and so does a file that we may not move, or that has replaced ours."""
        if self._diversions.get(path, get_original_path(path)) != get_original_path(path):
            return True
        here, kept = self._root + path, self._root + get_original_path(path)
        if not os.path.lexists(here) or self._is_ours(path):
            return False
        return path in FILLED_IN or (os.path.lexists(kept) and not os.path.samestat(os.lstat(here), os.lstat(kept)))

    def _format(self, path: str) -> str:
        return tool_files.format_script(path, self._config)

    def _is_missing(self, path: str) -> bool:
        """The exact mode does not count: the package sets that of cl_status with each upgrade."""
        is_written = read_text(self._root + path) == self._format(path) and os.access(self._root + path, os.X_OK)
        return not is_written or (self._has_dpkg and path in DIVERTED and path not in self._diversions)

    def _is_left(self, path: str) -> bool:
        return self._is_ours(path) or path in self._diversions

    def _install(self, path: str) -> None:
        here, kept = self._root + path, self._root + get_original_path(path)
        for directory in (os.path.dirname(here), os.path.dirname(kept)):
            os.makedirs(directory, exist_ok=True)
        if path in DIVERTED:
            self._divert("--add", path)
            if os.path.lexists(here) and not self._is_ours(path) and not os.path.lexists(kept):
                os.link(here, kept, follow_symlinks=False)
        write_atomically(here, self._format(path).encode(), mode=0o755)

    def _remove(self, path: str) -> None:
        here, kept = self._root + path, self._root + get_original_path(path)
        if path in DIVERTED and os.path.lexists(kept):
            if path == CL_STATUS and os.path.exists(here) and os.stat(here).st_mode & 0o2000:
                # an upgrade of the package has given the original's group and mode to our script
                ours = os.stat(here)
                os.chown(kept, -1, ours.st_gid)
                os.chmod(kept, ours.st_mode)
            os.replace(kept, here)
            with contextlib.suppress(FileNotFoundError):  # still there if both were one file
                os.unlink(kept)
        elif self._is_ours(path):
            os.unlink(here)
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
