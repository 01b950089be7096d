# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts our scripts at the paths of the C package's tools, and takes them away again.

``dpkg-divert`` makes dpkg install, upgrade and remove the package's files in another folder. So ours stay, whatever
happens to the package. No path is empty at any moment, and an interrupted run is finished by the next one.
"""

from __future__ import annotations

import contextlib
import glob
import os
from collections.abc import Mapping
from typing import Any

from ..common.files import text_of
from ..common.network import Run
from . import tool_files
from .tool_files import CL_STATUS, DIVERTED, FILLED_IN, INIT_SCRIPT, LIBEXEC, ORIGINALS, SHARE, original
from .units import MARK


class Tools:
    """The tools on one node. ``wanted``: the arguments of the module heartbeat_tools. ``root``: as for dpkg."""

    def __init__(self, run: Run, wanted: Mapping[str, Any], root: str = "") -> None:
        self._run, self._wanted, self._root = run, wanted, root
        lines = text_of(f"{root}/var/lib/dpkg/diversions").splitlines()
        self._diversions = dict(zip(lines[::3], lines[1::3]))
        self._has_dpkg = os.path.isdir(f"{root}/var/lib/dpkg")
        # after "apt remove", only the package's files in /etc are left
        were_there = any(os.path.exists(root + path) for path in (CL_STATUS, "/etc/ha.d/harc"))
        self._is_present = were_there if wanted["state"] == "auto" else wanted["state"] == "present"

    def pending(self) -> list[str]:
        """Return the paths that have to be changed."""
        differs = self._is_missing if self._is_present else self._is_left
        return [path for path in (*DIVERTED, *FILLED_IN) if not self._is_foreign(path) and differs(path)]

    def apply(self) -> None:
        """Change them. Raises OSError."""
        for path in self.pending():
            (self._install if self._is_present else self._remove)(path)
        for folder in () if self._is_present else (ORIGINALS, SHARE, LIBEXEC):
            with contextlib.suppress(OSError):  # only if it is empty
                os.rmdir(self._root + folder)

    def _is_ours(self, path: str) -> bool:
        return MARK in text_of(self._root + path)

    def _is_foreign(self, path: str) -> bool:
        """Another diversion stays, and so does a file that we may not move, or that has replaced ours."""
        if self._diversions.get(path, original(path)) != original(path):
            return True
        here, kept = self._root + path, self._root + original(path)
        if not os.path.lexists(here) or self._is_ours(path):
            return False
        return path in FILLED_IN or (os.path.lexists(kept) and not os.path.samestat(os.lstat(here), os.lstat(kept)))

    def _text(self, path: str) -> str:
        return tool_files.text(path, self._wanted["program"], self._wanted["config_dir"])

    def _is_missing(self, path: str) -> bool:
        """The exact mode does not count: the package sets that of cl_status with each upgrade."""
        is_written = text_of(self._root + path) == self._text(path) and os.access(self._root + path, os.X_OK)
        return not is_written or (self._has_dpkg and path in DIVERTED and path not in self._diversions)

    def _is_left(self, path: str) -> bool:
        return self._is_ours(path) or path in self._diversions

    def _install(self, path: str) -> None:
        here, kept = self._root + path, self._root + original(path)
        for folder in (os.path.dirname(here), os.path.dirname(kept)):
            os.makedirs(folder, exist_ok=True)
        if path in DIVERTED:
            self._divert("--add", path)
            if os.path.lexists(here) and not self._is_ours(path) and not os.path.lexists(kept):
                os.link(here, kept, follow_symlinks=False)
        with open(f"{here}.steadfast-new", "w", encoding="utf-8") as file:
            file.write(self._text(path))
        os.chmod(file.name, 0o755)
        os.replace(file.name, here)

    def _remove(self, path: str) -> None:
        here, kept = self._root + path, self._root + original(path)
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
            options = ["--admindir", f"{self._root}/var/lib/dpkg", "--local", "--no-rename", "--divert", original(path)]
            code, *said = self._run(["dpkg-divert", *options, verb, path])
            if code:
                raise OSError(f"dpkg-divert {verb} {path} failed: {' '.join(said).strip()}")
