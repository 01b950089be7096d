# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Heartbeats over serial lines: each message in its text form, between ``>>>`` and ``<<<``.

Terminal settings and form are those of Linux-HA heartbeat 3.0.6: eight bits, no parity, hardware flow control. A line
is slow, and without a cable it accepts no data. So the send queue keeps only the newest messages.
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

_START = b">>>\n"
_END = b"\n<<<\n"
_MAX_QUEUED = 8
_MAX_MESSAGE_BYTES = 1 << 16
#: An adapter that was pulled out may be put in again.
_REOPEN_NS = 5 * SECOND


class SerialLines:
    """All ``serial`` lines of ha.cf."""

    def __init__(
        self, loop: Loop, on_message: Callable[[bytes, str], object], on_error: Callable[[str, str], None]
    ) -> None:
        """Store the callbacks ``on_message(text, device)`` and ``on_error(device, reason)``. Errors have no rate
        limit.
        """
        self._loop = loop
        self._on_message = on_message
        self._on_error = on_error
        self._lines: dict[Serial, _SerialLine] = {}

    def __bool__(self) -> bool:
        return bool(self._lines)

    def open(self, serials: Sequence[Serial]) -> list[str]:
        """Open these lines and close all others. Lines that stay open are not touched. Return error messages."""
        problems = []
        for obsolete in [line for line in self._lines if line not in serials]:
            self._lines.pop(obsolete).close()
        for serial in serials:
            if serial not in self._lines:
                line = _SerialLine(self._loop, serial, self._on_message, self._on_error)
                try:
                    line.open()
                except (OSError, termios.error) as error:
                    problems.append(f"serial {serial.device}: {_describe_error(error)}")
                else:
                    self._lines[serial] = line
        return problems

    def send(self, text: bytes) -> None:
        """Send a message on every line. Never blocks and never raises."""
        for line in self._lines.values():
            line.send(text)

    def close(self) -> None:
        """Close every line."""
        self.open(())


class _SerialLine:
    def __init__(
        self,
        loop: Loop,
        serial: Serial,
        on_message: Callable[[bytes, str], object],
        on_error: Callable[[str, str], None],
    ) -> None:
        self._loop = loop
        self._serial = serial
        self._on_message = on_message
        self._on_error = on_error
        self._descriptor = -1
        self._timer: Timer | None = None
        self._receive_buffer = bytearray()
        self._unsent = b""  # the rest of a partly sent message
        self._send_queue: deque[bytes] = deque(maxlen=_MAX_QUEUED)

    def fileno(self) -> int:
        """Return the file descriptor, for the event loop."""
        return self._descriptor

    def open(self) -> None:
        """Open and configure the serial device. Raises OSError or termios.error."""
        flags = os.O_RDWR | os.O_NOCTTY | os.O_NONBLOCK | os.O_CLOEXEC
        self._descriptor = os.open(self._serial.device, flags)
        try:
            _configure_terminal(self._descriptor, self._serial.baud)
        except (OSError, termios.error):
            os.close(self._descriptor)
            raise
        self._receive_buffer.clear()
        self._unsent = b""
        self._watch_device()

    def close(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if self._descriptor >= 0:
            self._loop.remove(self)
            os.close(self._descriptor)
            self._descriptor = -1

    def send(self, text: bytes) -> None:
        self._send_queue.append(text)
        if self._descriptor >= 0:
            self._write_queued()

    def _watch_device(self) -> None:
        self._loop.watch(self, self._on_ready, read=True, write=bool(self._unsent or self._send_queue))

    def _on_ready(self) -> None:
        try:
            self._receive_buffer += os.read(self._descriptor, 4096) or _raise_disconnected()
        except BlockingIOError:
            pass
        except OSError as error:
            self._close_and_retry(error)
            return
        for message in _extract_messages(self._receive_buffer):
            self._on_message(message, self._serial.device)
        if self._descriptor >= 0:
            self._write_queued()

    def _write_queued(self) -> None:
        try:
            while self._unsent or self._send_queue:
                self._unsent = self._unsent or self._send_queue.popleft()
                self._unsent = self._unsent[os.write(self._descriptor, self._unsent) :]
        except BlockingIOError:
            pass
        except OSError as error:
            self._close_and_retry(error)
            return
        self._watch_device()

    def _close_and_retry(self, error: OSError) -> None:
        self._on_error(f"serial {self._serial.device}", _describe_error(error))
        self.close()
        self._timer = self._loop.call_at(self._loop.now() + _REOPEN_NS, self._reopen)

    def _reopen(self) -> None:
        try:
            self.open()
        except (OSError, termios.error):
            self._descriptor = -1
            self._timer = self._loop.call_at(self._loop.now() + _REOPEN_NS, self._reopen)


def _extract_messages(buffer: bytearray) -> list[bytes]:
    """Remove the complete messages from the buffer and return them. Discard data that cannot become a message."""
    messages = []
    while (end := buffer.find(_END)) >= 0:
        begin = buffer.rfind(_START, 0, end + 1)
        if begin >= 0:
            messages.append(bytes(buffer[begin : end + len(_END)]))
        del buffer[: end + len(_END)]
    if len(buffer) > _MAX_MESSAGE_BYTES:
        buffer.clear()
    return messages


def _raise_disconnected() -> bytes:
    raise OSError(0, "the other end of the serial line is closed")


def _configure_terminal(descriptor: int, baud: int) -> None:
    iflag, oflag, cflag, lflag, _ispeed, _ospeed, characters = termios.tcgetattr(descriptor)
    iflag &= ~(termios.IGNBRK | termios.IXANY | termios.IXOFF | termios.IXON | termios.ICRNL | termios.INLCR)
    iflag = (iflag & ~(termios.PARMRK | termios.ISTRIP | termios.BRKINT)) | termios.IGNCR
    cflag = (cflag & ~(termios.CSIZE | termios.PARENB)) | termios.CS8 | termios.CREAD | termios.CLOCAL | termios.CRTSCTS
    lflag &= ~(termios.ICANON | termios.ECHO | termios.ISIG | termios.IEXTEN)
    characters[termios.VMIN] = 1
    characters[termios.VTIME] = 0
    speed = getattr(termios, f"B{baud}")
    settings = [iflag, oflag & ~termios.OPOST, cflag, lflag, speed, speed, characters]
    termios.tcsetattr(descriptor, termios.TCSANOW, settings)
    termios.tcflush(descriptor, termios.TCIOFLUSH)


def _describe_error(error: Exception) -> str:
    return str(error.args[1]) if len(error.args) > 1 else str(error)
