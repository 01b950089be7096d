# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading a configuration file, whatever it is."""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import Union

from .diagnostics import Diagnostic, Severity
from .text import decode

#: More than any real file; keeps a wrong path (a device, a disk image) from filling memory.
MAX_FILE_BYTES = 4 << 20


@dataclass(frozen=True)
class File:
    """``mode``: as of stat(2)."""

    text: str
    mode: int


def read_file(path: str) -> Union[File, Diagnostic]:
    """Read a configuration file. Return a diagnostic if it is unreadable or too large."""
    try:
        with open(path, "rb") as file:
            mode = os.fstat(file.fileno()).st_mode
            data = file.read(MAX_FILE_BYTES + 1)
    except OSError as problem:
        return Diagnostic(Severity.ERROR, path, 1, 1, f"cannot be read: {problem.strerror or problem}")
    if len(data) > MAX_FILE_BYTES:
        return Diagnostic(Severity.ERROR, path, 1, 1, f"is larger than {MAX_FILE_BYTES >> 20} MiB")
    return File(decode(data), mode)
