# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the files with which a client logs in."""

from __future__ import annotations

from ....host.files import read_bytes
from ....parsing.text import decode_text
from ..config.parser import parse_config


def read_client_file(path: str) -> str:
    """Return the text of a file; for ``FILE#requirepass`` or ``FILE#masterauth``, that value. Raises OSError."""
    file, directive = split_path(path)
    return extract_value(directive, decode_text(read_bytes(file)).replace("\r\n", "\n"))


def split_path(path: str) -> tuple[str, str]:
    """Return the file, and the directive or ''."""
    file, _mark, name = path.rpartition("#")
    return (file, name) if file and name in ("requirepass", "masterauth") else (path, "")


def extract_value(directive: str, text: str) -> str:
    """Return the value of a directive in a redis.conf; without a directive, the whole text."""
    return parse_config(text).get(directive) if directive else text
