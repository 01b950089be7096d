# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One line per decision or observation: ``event=code key=value … why="sentence"``. Never blocks, never raises.

Lines go to the worker process, which writes them; when its queue is full they are dropped and counted.
"""

from __future__ import annotations

import json
import re
from dataclasses import replace
from typing import TYPE_CHECKING, Callable

from ...config.model import Logging
from ...protocol.clock import SECOND
from ...protocol.effects import Level
from .logwriter import encode_configuration, encode_line

if TYPE_CHECKING:
    import socket
    from collections.abc import Mapping

_PRIORITY = {
    Level.CRITICAL: 2,
    Level.ERROR: 3,
    Level.WARNING: 4,
    Level.NOTICE: 5,
    Level.INFO: 6,
    Level.DEBUG: 7,
}
_PLAIN = re.compile(r"[^\s\"=\x00-\x1f]+\Z")
_THROTTLE_NS = 10 * SECOND


def format_line(code: str, facts: Mapping[str, str], why: str) -> str:
    """Return the text of a log line; values with blanks, quotes or control characters are quoted as in JSON."""
    parts = [f"event={code}"]
    for name, value in list(facts.items()) + ([("why", why)] if why else []):
        if (name, value) == ("peer", "?"):
            continue
        quoted = name == "why" or not _PLAIN.match(value)
        parts.append(f"{name}={json.dumps(value, ensure_ascii=False) if quoted else value}")
    return " ".join(parts)


class Log:
    """The daemon's log."""

    def __init__(
        self,
        get_socket: Callable[[], socket.socket],
        clock: Callable[[], int],
        describe: Callable[[str, Mapping[str, str]], str],
    ) -> None:
        """Store the callbacks.

        ``get_socket()`` returns the worker's current log socket. ``describe(code, facts)`` returns an entry's
        sentence.
        """
        self._get_socket = get_socket
        self._clock = clock
        self._describe = describe
        self._settings = Logging()
        self._pid = 0
        self._throttled: dict[tuple[str, str], tuple[int, int]] = {}  # (code, subject) -> (silent until, suppressed)
        self.dropped = 0
        self._unreported_drops = 0
        self._configured_for: socket.socket | None = None
        #: called for every entry, with its sentence; must not block
        self.listener: Callable[[Level, str, Mapping[str, str], str], None] | None = None

    def configure(self, settings: Logging, pid: int) -> None:
        """Use these files and this facility from now on."""
        self._settings = settings
        self._pid = pid
        self._configured_for = None

    def change_debug_level(self, step: int) -> None:
        """Change the debug level, as SIGUSR1 and SIGUSR2 do."""
        self._settings = replace(self._settings, debug=max(0, self._settings.debug + step))

    def emit(self, level: Level, code: str, facts: Mapping[str, str] | None = None, why: str = "") -> None:
        """Write one line. ``why`` overrides the catalogue's sentence."""
        if level is Level.DEBUG and not self._settings.debug:
            return
        facts = facts or {}
        why = why or self._describe(code, facts)
        self._send_line(_PRIORITY[level], format_line(code, facts, why))
        if self.listener is not None:
            self.listener(level, code, facts, why)

    def emit_throttled(self, level: Level, code: str, subject: str, facts: Mapping[str, str], why: str = "") -> None:
        """Write at most one line per 10 s for each (code, subject). The key ``more`` counts the suppressed lines."""
        now = self._clock()
        until, suppressed = self._throttled.get((code, subject), (0, 0))
        if now < until:
            self._throttled[(code, subject)] = (until, suppressed + 1)
            return
        self._throttled[(code, subject)] = (now + _THROTTLE_NS, 0)
        extra_facts = {"more": str(suppressed)} if suppressed else {}
        self.emit(level, code, {**facts, **extra_facts}, why)

    def _send_line(self, priority: int, text: str) -> None:
        """Send a line to the worker process. Count it as dropped if that fails."""
        target = self._get_socket()
        try:
            if self._configured_for is not target:
                target.send(encode_configuration(self._settings, self._pid))
                self._configured_for = target
            if self._unreported_drops:
                target.send(
                    encode_line(4, f'event=log-dropped lines={self._unreported_drops} why="the log could not keep up"')
                )
                self._unreported_drops = 0
            target.send(encode_line(priority, text))
        except OSError:
            self.dropped += 1
            self._unreported_drops += 1
