# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Heartbeats over serial lines: each message in its text form, between ``>>>`` and ``<<<``.

Terminal settings and form are those of Linux-HA heartbeat 3.0.6: eight bits, no parity, hardware flow control. A line
is slow, and without a cable it takes nothing: of what waits only the newest messages are kept.
"""

from __future__ import annotations

import os
import termios
from collections import deque
from typing import TYPE_CHECKING, Callable

from ...protocol.clock import SECOND

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ...config.model import Serial
    from ..loop import Loop, Timer

_START, _END = b">>>\n", b"\n<<<\n"
_WAITING = 8
_LONGEST = 1 << 16
#: An adapter that was pulled out may be put in again.
_REOPEN_NS = 5 * SECOND


class SerialLines:
    """All ``serial`` lines of ha.cf."""

    def __init__(
        self, loop: Loop, on_message: Callable[[bytes, str], object], on_error: Callable[[str, str], None]
    ) -> None:
        """``on_message(text, device)``; ``on_error(device, reason)`` hears of every failure, limit the rate there."""
        self._loop, self._on_message, self._on_error = loop, on_message, on_error
        self._lines: dict[Serial, _Line] = {}

    def __bool__(self) -> bool:
        return bool(self._lines)

    def open(self, wanted: Sequence[Serial]) -> list[str]:
        """Make the open lines equal to these; what stays open is not touched. Returns what went wrong, as text."""
        problems = []
        for gone in [line for line in self._lines if line not in wanted]:
            self._lines.pop(gone).close()
        for serial in wanted:
            if serial not in self._lines:
                line = _Line(self._loop, serial, self._on_message, self._on_error)
                try:
                    line.open()
                except (OSError, termios.error) as error:
                    problems.append(f"serial {serial.device}: {_reason(error)}")
                else:
                    self._lines[serial] = line
        return problems

    def send(self, text: bytes) -> None:
        """Through every line; never blocks, never raises."""
        for line in self._lines.values():
            line.send(text)

    def close(self) -> None:
        """Close every line."""
        self.open(())


class _Line:
    def __init__(
        self,
        loop: Loop,
        serial: Serial,
        on_message: Callable[[bytes, str], object],
        on_error: Callable[[str, str], None],
    ) -> None:
        self._loop, self._serial, self._on_message, self._on_error = loop, serial, on_message, on_error
        self._descriptor = -1
        self._timer: Timer | None = None
        self._heard = bytearray()
        self._begun = b""  # the rest of a message of which a part is out
        self._waiting: deque[bytes] = deque(maxlen=_WAITING)

    def fileno(self) -> int:
        """For the loop."""
        return self._descriptor

    def open(self) -> None:
        """Raises OSError or termios.error."""
        flags = os.O_RDWR | os.O_NOCTTY | os.O_NONBLOCK | os.O_CLOEXEC
        self._descriptor = os.open(self._serial.device, flags)
        try:
            _prepare(self._descriptor, self._serial.baud)
        except (OSError, termios.error):
            os.close(self._descriptor)
            raise
        self._heard.clear()
        self._begun = b""
        self._watch()

    def close(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if self._descriptor >= 0:
            self._loop.remove(self)
            os.close(self._descriptor)
            self._descriptor = -1

    def send(self, text: bytes) -> None:
        self._waiting.append(text)
        if self._descriptor >= 0:
            self._write()

    def _watch(self) -> None:
        self._loop.watch(self, self._ready, read=True, write=bool(self._begun or self._waiting))

    def _ready(self) -> None:
        try:
            self._heard += os.read(self._descriptor, 4096) or _nobody()
        except BlockingIOError:
            pass
        except OSError as error:
            self._failed(error)
            return
        for message in _complete(self._heard):
            self._on_message(message, self._serial.device)
        if self._descriptor >= 0:
            self._write()

    def _write(self) -> None:
        try:
            while self._begun or self._waiting:
                self._begun = self._begun or self._waiting.popleft()
                self._begun = self._begun[os.write(self._descriptor, self._begun) :]
        except BlockingIOError:
            pass
        except OSError as error:
            self._failed(error)
            return
        self._watch()

    def _failed(self, error: OSError) -> None:
        self._on_error(f"serial {self._serial.device}", _reason(error))
        self.close()
        self._timer = self._loop.call_at(self._loop.now() + _REOPEN_NS, self._again)

    def _again(self) -> None:
        try:
            self.open()
        except (OSError, termios.error):
            self._descriptor = -1
            self._timer = self._loop.call_at(self._loop.now() + _REOPEN_NS, self._again)


def _complete(heard: bytearray) -> list[bytes]:
    """Take the complete messages out of what was heard, and throw away what can't become one."""
    found = []
    while (end := heard.find(_END)) >= 0:
        begin = heard.rfind(_START, 0, end + 1)
        if begin >= 0:
            found.append(bytes(heard[begin : end + len(_END)]))
        del heard[: end + len(_END)]
    if len(heard) > _LONGEST:
        heard.clear()
    return found


def _nobody() -> bytes:
    raise OSError(0, "the other end is gone")


def _prepare(descriptor: int, baud: int) -> None:
    iflag, oflag, cflag, lflag, _ispeed, _ospeed, characters = termios.tcgetattr(descriptor)
    iflag &= ~(termios.IGNBRK | termios.IXANY | termios.IXOFF | termios.IXON | termios.ICRNL | termios.INLCR)
    iflag = (iflag & ~(termios.PARMRK | termios.ISTRIP | termios.BRKINT)) | termios.IGNCR
    cflag = (cflag & ~(termios.CSIZE | termios.PARENB)) | termios.CS8 | termios.CREAD | termios.CLOCAL | termios.CRTSCTS
    lflag &= ~(termios.ICANON | termios.ECHO | termios.ISIG | termios.IEXTEN)
    characters[termios.VMIN], characters[termios.VTIME] = 1, 0
    speed = getattr(termios, f"B{baud}")
    settings = [iflag, oflag & ~termios.OPOST, cflag, lflag, speed, speed, characters]
    termios.tcsetattr(descriptor, termios.TCSANOW, settings)
    termios.tcflush(descriptor, termios.TCIOFLUSH)


def _reason(error: Exception) -> str:
    return str(error.args[1]) if len(error.args) > 1 else str(error)
