# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the daemon's program on a node. A running daemon has it in memory, so damage shows only at its next start."""

from __future__ import annotations

import io
import os
import zipfile
from collections.abc import Sequence

from ....host.files import read_bytes


def find_damaged_program(command: Sequence[str]) -> list[str]:
    """Return the zip file in the unit's command ``PYTHON FILE run``, if it is missing or fails its checksums."""
    if len(command) < 3 or command[2] != "run" or "python" not in os.path.basename(command[0]):
        return []
    path = command[1]
    try:
        with zipfile.ZipFile(io.BytesIO(read_bytes(path))) as archive:
            if archive.testzip() is None and "__main__.py" in archive.namelist():
                return []
    # zipfile raises all of these for damaged headers.
    except (OSError, EOFError, RuntimeError, ValueError, zipfile.BadZipFile):
        pass
    return [path]
