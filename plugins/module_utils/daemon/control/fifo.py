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
_MAX_MESSAGE_BYTES = 4096
#: After each read of this size there is a pause, so that an endless writer cannot delay heartbeats.
_READ_BYTES = 256
_PAUSE_NS = 50 * MS
_FIELD = re.compile(r"^([\w.-]{1,100})=([^\0\n]*)$", re.MULTILINE | re.ASCII)


def extract_messages(buffer: bytearray) -> list[dict[str, str]]:
    """Remove the complete messages from the buffer and return their fields. A truncated message has no fields."""
    *complete, rest = buffer.split(b"\n<<<\n")
    buffer[:] = rest[-_MAX_MESSAGE_BYTES:]
    parts = (text.rpartition(b">>>\n") for text in complete)
    return [dict(_FIELD.findall(text.decode(errors="replace"))) if begin else {} for _junk, begin, text in parts]


class Fifo:
    """Creates the FIFO and reads messages from it. The constructor raises OSError."""

    def __init__(self, loop: Loop, path: str, deliver: Callable[[dict[str, str]], None]) -> None:
        self._loop = loop
        self._path = path
        self._deliver = deliver
        self._buffer = bytearray()
        # Unblock the writers that wait at an old FIFO. Their messages are outdated and are discarded.
        with contextlib.suppress(FileNotFoundError), open(os.open(path, os.O_RDONLY | os.O_NONBLOCK), "rb"):
            os.unlink(path)
        os.mkfifo(path, 0o600)
        self._descriptor = os.open(path, os.O_RDWR | os.O_NONBLOCK)  # as a writer, too: else each writer's end is EOF
        self._resume_reading()

    def fileno(self) -> int:
        """Return the file descriptor, for the event loop."""
        return self._descriptor

    def close(self) -> None:
        """Remove and close the FIFO. Call this after the loop has ended."""
        with contextlib.suppress(OSError):
            os.unlink(self._path)
        os.close(self._descriptor)

    def _resume_reading(self) -> None:
        self._loop.add_reader(self, self._read_messages)

    def _read_messages(self) -> None:
        self._loop.remove(self)
        self._loop.call_at(self._loop.now() + _PAUSE_NS, self._resume_reading)
        with contextlib.suppress(BlockingIOError):
            self._buffer += os.read(self._descriptor, _READ_BYTES)
        for fields in extract_messages(self._buffer):
            self._deliver(fields)
