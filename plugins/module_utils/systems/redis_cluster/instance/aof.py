# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds an AOF that the server has damaged while the disk was full.

After a short write, the server cuts the file back, but goes on writing at the former position. That leaves a hole of
zero bytes, at which the next start fails. Seen with Redis 7.0.15. The data in memory is whole, so a rewrite repairs it.
"""

from __future__ import annotations

import re
from pathlib import Path

from ..replies import parse_fields
from ..resp import Client

_REWRITE_FIELDS = ("aof_rewrite_in_progress", "aof_rewrite_scheduled", "loading")


def has_damaged_aof(client: Client, data_dir: str) -> bool:
    """Tell whether the files are longer than what the server has written. Raises CommandError, Unreachable."""
    before = parse_fields(client.call("INFO", "persistence"))
    try:
        (manifest,) = Path(data_dir).glob("*/*.manifest")
        files = re.findall(r"(?m)^file (\S+) seq \d+ type ([bi])$", manifest.read_text(encoding="utf-8"))
        sizes = [((manifest.parent / name).stat().st_size, kind) for name, kind in files]
    except (OSError, ValueError):
        return False
    after = parse_fields(client.call("INFO", "persistence"))
    is_at_rest = all(
        info["aof_enabled"] == "1" and info[name] == "0" for info in (before, after) for name in _REWRITE_FIELDS
    )
    if not is_at_rest or before.get("aof_rewrites") != after.get("aof_rewrites"):
        return False
    excess = sum(size for size, _kind in sizes) - int(after["aof_current_size"])
    # A server that has created its first files does not count the empty base file, until its first rewrite.
    uncounted = sum(size for size, kind in sizes if kind == "b" and after.get("aof_rewrites") == "0")
    return bool(excess > 0 and excess != uncounted)
