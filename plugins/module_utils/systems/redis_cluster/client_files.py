# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the files with which a client logs in."""

from __future__ import annotations

from pathlib import Path

from .parser import parse_config


def read_client_file(path: str) -> str:
    """Return the text of a file; for ``FILE#requirepass`` or ``FILE#masterauth``, that value. Raises OSError."""
    file, _mark, name = path.rpartition("#")
    if file and name in ("requirepass", "masterauth"):
        return parse_config(Path(file).read_text(encoding="utf-8", errors="replace")).get(name)
    return Path(path).read_text(encoding="utf-8")
