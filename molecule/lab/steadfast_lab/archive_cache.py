# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Archives that are made with Maven once and kept in the user's cache."""

from __future__ import annotations

import fcntl
import hashlib
import shutil
from collections.abc import Callable
from pathlib import Path

from plugins.plugin_utils.lab.errors import LabError
from plugins.plugin_utils.lab.identity import get_cache_directory


def ensure_cached_archive(
    system: str, version: str, build_id: str, write_archive: Callable[[Path], None]
) -> dict[str, str]:
    """Return path, checksum and version of a cached archive. Call `write_archive` to write it if it is missing.

    An archive with a new `build_id` replaces the old one of the same version. Raises LabError if Maven is missing.
    """
    target = get_cache_directory() / system / f"{system}-{version}-{build_id[:12]}.tar.gz"
    target.parent.mkdir(parents=True, exist_ok=True)
    with open(target.parent / "lock", "w", encoding="utf-8") as lock:
        # Scenarios of several checkouts may ask at the same time.
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not target.exists():
            if shutil.which("mvn") is None:
                raise LabError("the archive is made with Maven, which is not installed; run: apt-get install maven")
            for old in target.parent.glob(f"{system}-{version}-*.tar.gz"):
                old.unlink()
            write_archive(target)
    checksum = hashlib.sha256(target.read_bytes()).hexdigest()
    return {"path": str(target), "checksum": f"sha256:{checksum}", "version": version}
