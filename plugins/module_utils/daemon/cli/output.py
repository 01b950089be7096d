# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of commands: results go to standard output, errors to standard error."""

from __future__ import annotations

import sys
from typing import TextIO


def print_line(text: str, *, ok: bool = True) -> None:
    """Print and flush one line; to standard error unless ``ok``. Characters that the terminal lacks are escaped."""
    stream: TextIO = sys.stdout if ok else sys.stderr
    encoding = stream.encoding or "utf-8"
    stream.write(text.encode(encoding, "backslashreplace").decode(encoding) + "\n")
    stream.flush()
