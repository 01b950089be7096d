# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes one AOF that loads from the readable parts of a damaged one.

redis-check-aof drops all commands behind the damage. Those are the newest, and a stale replica lacks just them.
"""

from __future__ import annotations

import mmap
import os
import re
import shutil
from collections.abc import Iterator, Sequence
from typing import IO, Optional

#: the number of words of a command, and its name
_COMMAND = re.compile(rb"\*(\d{1,9})\r\n(?=\$\d+\r\n([!-~]+)\r\n)")
_WORD = re.compile(rb"\$(\d{1,12})\r\n")
#: A transaction whose end is damaged would hide all later commands.
_TRANSACTION = (b"MULTI", b"EXEC")
_FILE_NAME = re.compile(r"\.(\d+)\.(base|incr)\.(?:rdb|aof)$")


def write_readable_parts(paths: Sequence[str], target: IO[bytes], *, has_base: bool) -> None:
    """Write the base file, if ``has_base``, and all whole commands. ``paths``: the data files. Raises OSError."""
    files = sorted((int(match[1]), match[2], path) for path in paths if (match := _FILE_NAME.search(path)))
    bases = [path for _number, kind, path in files if kind == "base" and has_base]
    for path in [*bases[-1:], *(path for _number, kind, path in files if kind == "incr")]:
        with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW), "rb") as file:
            if path.endswith(".rdb"):
                shutil.copyfileobj(file, target)
            elif os.path.getsize(path):
                with mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as content:
                    target.writelines(_list_commands(content))


def _list_commands(content: mmap.mmap) -> Iterator[bytes]:
    position = 0
    while command := _COMMAND.search(content, position):
        end = _skip_words(content, command.end(), int(command[1]))
        if end and command[2].upper() not in _TRANSACTION:
            yield content[command.start() : end]
        position = end or command.end()


def _skip_words(content: mmap.mmap, position: int, count: int) -> Optional[int]:
    """Return the position behind ``count`` words, or None if one is damaged."""
    for _index in range(count):
        word = _WORD.match(content, position)
        if word is None:
            return None
        position = word.end() + int(word[1]) + 2
        if content[position - 2 : position] != b"\r\n":
            return None
    return position
