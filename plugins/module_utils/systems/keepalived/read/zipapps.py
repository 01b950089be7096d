# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the zipapps of steadfast-run on a node. During an upgrade there are two."""

from __future__ import annotations

import glob
from collections.abc import Sequence

from ..config.calls import RUNNER, ZIPAPP_SUFFIX


def list_zipapps(runner: str) -> list[str]:
    """Return the zipapp of this version for the program at this path, and the others that lie beside it."""
    return sorted({runner + ZIPAPP_SUFFIX, *glob.glob(f"{glob.escape(runner)}.*pyz")})


def find_leftovers(role_files: Sequence[str]) -> list[str]:
    """Return the zipapps that no program needs once the role has written these files."""
    runners = [path for path in role_files if path.endswith(f"/{RUNNER}")]
    return [path for runner in runners for path in list_zipapps(runner) if path not in role_files]
