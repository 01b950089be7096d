# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The FIFO through which root's scripts send messages (``ha_clustermsg``): ``>>>``, lines ``name=value``, ``<<<``.

A writer hangs at a FIFO that has no reader. So the FIFO is removed when the daemon ends.
"""

from __future__ import annotations

import contextlib
import os
import re
from typing import TYPE_CHECKING, Callable

from ..protocol.clock import MS

if TYPE_CHECKING:
    from ..host.loop import Loop

FIFO_NAME = "fifo"
#: With this and the rule for fields, every message fits into a datagram.
_LONGEST = 4096
#: So much is read, then the FIFO rests: a script that writes without end must not delay heartbeats.
_PORTION, _REST_NS = 256, 50 * MS
_FIELD = re.compile(r"^([\w.-]{1,100})=([^\0\n]*)$", re.MULTILINE | re.ASCII)


def take_messages(buffer: bytearray) -> list[dict[str, str]]:
    """Take the complete messages out of the buffer. One that is too long or has no beginning has no fields."""
    *complete, rest = buffer.split(b"\n<<<\n")
    buffer[:] = rest[-_LONGEST:]
    parts = (text.rpartition(b">>>\n") for text in complete)
    return [dict(_FIELD.findall(text.decode(errors="replace"))) if begin else {} for _junk, begin, text in parts]


class Fifo:
    """Reads from its creation on. Raises OSError."""

    def __init__(self, loop: Loop, path: str, deliver: Callable[[dict[str, str]], None]) -> None:
        self._loop, self._path, self._deliver = loop, path, deliver
        self._buffer = bytearray()
        # Writers that wait at an old FIFO go on. What they write is old, too, and is not carried out.
        with contextlib.suppress(FileNotFoundError), open(os.open(path, os.O_RDONLY | os.O_NONBLOCK), "rb"):
            os.unlink(path)
        os.mkfifo(path, 0o600)
        self._descriptor = os.open(path, os.O_RDWR | os.O_NONBLOCK)  # as a writer, too: else each writer's end is EOF
        self._watch()

    def fileno(self) -> int:
        """For the loop."""
        return self._descriptor

    def close(self) -> None:
        """After the loop has ended."""
        with contextlib.suppress(OSError):
            os.unlink(self._path)
        os.close(self._descriptor)

    def _watch(self) -> None:
        self._loop.add_reader(self, self._read)

    def _read(self) -> None:
        self._loop.remove(self)
        self._loop.call_at(self._loop.now() + _REST_NS, self._watch)
        with contextlib.suppress(BlockingIOError):
            self._buffer += os.read(self._descriptor, _PORTION)
        for fields in take_messages(self._buffer):
            self._deliver(fields)
