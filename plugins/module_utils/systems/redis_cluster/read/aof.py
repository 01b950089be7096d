# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detects a damaged append-only file (AOF), and recovers its readable commands.

After a short write on a full disk, the server cuts the file back, but goes on writing at the former position. That
leaves a hole of zero bytes, at which the next start fails. Seen with Redis 7.0.15. While the server runs, a rewrite
repairs it.

redis-check-aof drops all commands behind the damage. Those are the newest, and a stale replica lacks just them.
"""

from __future__ import annotations

import mmap
import os
import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import BinaryIO, Optional

from ....host.copies import copy_content
from ....host.files import read_text
from ....host.paths import open_regular_file
from ..config.replies import parse_fields
from .resp import Client

_REWRITE_FIELDS = ("aof_rewrite_in_progress", "aof_rewrite_scheduled", "loading")

#: the number of words of a command, and its name
_COMMAND = re.compile(rb"\*(\d{1,9})\r\n(?=\$\d+\r\n([!-~]+)\r\n)")
_WORD = re.compile(rb"\$(\d{1,12})\r\n")
#: A transaction whose end is damaged would hide all later commands.
_TRANSACTION = (b"MULTI", b"EXEC")
_FILE_NAME = re.compile(r"\.(\d+)\.(base|incr)\.(?:rdb|aof)$")


def has_damaged_aof(client: Client, data_dir: str) -> bool:
    """Return whether the files are longer than what the server has written. Raises CommandError, Unreachable."""
    before = parse_fields(client.call("INFO", "persistence"))
    try:
        (manifest,) = Path(data_dir).glob("*/*.manifest")
        files = re.findall(r"(?m)^file ([^\s/]+) seq \d+ type ([bi])$", read_text(str(manifest)))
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


def write_readable_parts(paths: Sequence[str], target: BinaryIO, *, has_base: bool) -> None:
    """Write the base file, if ``has_base``, and all whole commands. ``paths``: the data files. Raises OSError."""
    files = sorted((int(match[1]), match[2], path) for path in paths if (match := _FILE_NAME.search(path)))
    bases = [path for _number, kind, path in files if kind == "base" and has_base]
    for path in [*bases[-1:], *(path for _number, kind, path in files if kind == "incr")]:
        with open_regular_file(path) as file:
            if path.endswith(".rdb"):
                copy_content(file, target)
            elif os.fstat(file.fileno()).st_size:
                with mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as content:
                    target.writelines(_list_commands(content))


def _list_commands(content: mmap.mmap) -> Iterator[bytes]:
    """Yield each complete command of an AOF, without MULTI and EXEC. Damaged parts are skipped."""
    position = 0
    while command := _COMMAND.search(content, position):
        end = _skip_words(content, command.end(), int(command[1]))
        if end and command[2].upper() not in _TRANSACTION:
            yield content[command.start() : end]
        position = end or command.end()


def _skip_words(content: mmap.mmap, position: int, count: int) -> Optional[int]:
    """Return the position in an AOF behind ``count`` RESP strings, or None if one is damaged."""
    for _index in range(count):
        word = _WORD.match(content, position)
        if word is None:
            return None
        position = word.end() + int(word[1]) + 2
        if content[position - 2 : position] != b"\r\n":
            return None
    return position
