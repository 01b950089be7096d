# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the files that a redis.conf includes, on the node."""

from __future__ import annotations

import glob
import re
from pathlib import Path

from ..parser import Config, parse_config


def read_include(pattern: str) -> list[tuple[str, str]]:
    """Return (path, text) of each file that ``include`` names. Raises OSError.

    As in the server, a pattern may match no file, but a plain path has to exist.
    """
    paths = sorted(glob.glob(pattern)) if re.search(r"[*?\[]", pattern) else [pattern]
    return [(path, Path(path).read_bytes().decode("utf-8", "surrogateescape")) for path in paths]


def parse_with_includes(text: str, path: str) -> Config:
    """Parse a redis.conf with the files of this node that it includes."""
    return parse_config(text, path, read_include)
