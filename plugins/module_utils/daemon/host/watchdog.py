# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The watchdog device of ha.cf. It resets the machine if it is not fed in time (Linux, watchdog-api.rst).

Only the main loop feeds it. If the loop hangs, or the daemon dies and is not restarted, the machine is reset. So no
resource stays on it when a peer takes over. The daemon disarms the device (with the letter V) only when it exits and
has stopped all groups.
"""

from __future__ import annotations

import errno
import fcntl
import os
import struct

from ..protocol.clock import SECOND

_SET_TIMEOUT = 0xC0045706  # WDIOC_SETTIMEOUT
_GET_TIMEOUT = 0x80045707  # WDIOC_GETTIMEOUT
#: A crashed daemon is restarted within this time, so a crash does not reset the machine.
MIN_TIMEOUT_S = 2
_STOP = b"V"


class Watchdog:
    """At most one open watchdog device. ``due_ns``: when it must be fed next; None without a device."""

    def __init__(self) -> None:
        self._path = ""
        self._device: int | None = None
        self._interval_ns = 0
        self.due_ns: int | None = None
        self.timeout_s = 0

    def configure(self, path: str, deadtime_ms: int, now: int) -> str:
        """Open the device at ``path``, or use none if ``path`` is empty.

        Return an error message, or an empty string. After an error, nothing has changed.
        """
        if path != self._path:
            descriptor = None
            if path:
                try:
                    descriptor = os.open(path, os.O_WRONLY | os.O_CLOEXEC | os.O_NONBLOCK)
                except OSError as error:
                    return f"watchdog {path}: {_describe_open_error(error)}"
            self.release()
            self._path = path
            self._device = descriptor
        if self._device is not None:
            self.timeout_s = _set_timeout(self._device, max(MIN_TIMEOUT_S, deadtime_ms // 1000 + 1))
            self._interval_ns = self.timeout_s * SECOND // 4
            self.due_ns = now
        return ""

    def feed(self, now: int) -> None:
        """Feed the watchdog if that is due. Raises OSError if the write fails."""
        if self._device is not None and self.due_ns is not None and now >= self.due_ns:
            self.due_ns = now + self._interval_ns
            os.write(self._device, b"\0")

    def release(self) -> None:
        """Disarm and close the device. Call this when no group is left here, or when another device replaces it."""
        if self._device is not None:
            try:
                os.write(self._device, _STOP)
            except OSError:
                pass  # then it resets the machine, which is what it is there for
            os.close(self._device)
        self._path = ""
        self._device = None
        self.due_ns = None


def _set_timeout(device: int, seconds: int) -> int:
    """Set the watchdog's timeout and return the effective one in seconds. A device may not support every value."""
    for request in (_SET_TIMEOUT, _GET_TIMEOUT):
        try:
            return max(1, int(struct.unpack("=i", fcntl.ioctl(device, request, struct.pack("=i", seconds)))[0]))
        except OSError:
            continue
    return seconds


def _describe_open_error(error: OSError) -> str:
    if error.errno == errno.EBUSY:
        return (
            "another program uses the device, for example systemd (RuntimeWatchdogSec in /etc/systemd/system.conf) or"
            " the package watchdog. Stop that, or remove the line from ha.cf"
        )
    if error.errno in (errno.ENOENT, errno.ENXIO, errno.ENODEV):
        return "there is no such device. Load its driver (without hardware: modprobe softdog), or remove the line"
    return f"the device cannot be opened: {error.strerror}"
