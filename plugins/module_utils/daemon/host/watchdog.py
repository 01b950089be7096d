# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The watchdog device of ha.cf: it resets the machine when it is not fed in time (Linux, watchdog-api.rst).

Only the loop that decides feeds it. So a loop that hangs, or a daemon that has died and does not come back, costs the
machine, and nothing of a group stays on it when a peer takes over. The device is told to stop (with the letter V) only
at the end of a daemon that has left nothing here.
"""

from __future__ import annotations

import errno
import fcntl
import os
import struct

from ..protocol.clock import SECOND

_SET_TIMEOUT, _GET_TIMEOUT = 0xC0045706, 0x80045707  # WDIOC_SETTIMEOUT, WDIOC_GETTIMEOUT
#: A daemon that has crashed is back within this time: it must not cost the machine.
LEAST_S = 2
_STOP = b"V"


class Watchdog:
    """At most one open device. ``due_ns``: when it wants to be fed; None: there is none."""

    def __init__(self) -> None:
        self._path = ""
        self._device: int | None = None
        self._pause_ns = 0
        self.due_ns: int | None = None
        self.timeout_s = 0

    def configure(self, path: str, deadtime_ms: int, now: int) -> str:
        """Feed this device from now on, and none if ``path`` is empty. Returns what stands in the way, as a sentence;
        then all is as before."""
        if path != self._path:
            opened = None
            if path:
                try:
                    opened = os.open(path, os.O_WRONLY | os.O_CLOEXEC | os.O_NONBLOCK)
                except OSError as error:
                    return f"watchdog {path}: {_reason(error)}"
            self.release()
            self._path, self._device = path, opened
        if self._device is not None:
            self.timeout_s = _set_timeout(self._device, max(LEAST_S, deadtime_ms // 1000 + 1))
            self._pause_ns, self.due_ns = self.timeout_s * SECOND // 4, now
        return ""

    def feed(self, now: int) -> None:
        """The loop is alive. Raises OSError when the device does not take it."""
        if self._device is not None and self.due_ns is not None and now >= self.due_ns:
            self.due_ns = now + self._pause_ns
            os.write(self._device, b"\0")

    def release(self) -> None:
        """Nothing of a group is here, or another device watches: stop the device."""
        if self._device is not None:
            try:
                os.write(self._device, _STOP)
            except OSError:
                pass  # then it resets the machine, which is what it is there for
            os.close(self._device)
        self._path, self._device, self.due_ns = "", None, None


def _set_timeout(device: int, seconds: int) -> int:
    """Returns the time that holds: the device may know other ones only."""
    for request in (_SET_TIMEOUT, _GET_TIMEOUT):
        try:
            return max(1, int(struct.unpack("=i", fcntl.ioctl(device, request, struct.pack("=i", seconds)))[0]))
        except OSError:
            continue
    return seconds


def _reason(error: OSError) -> str:
    if error.errno == errno.EBUSY:
        return (
            "another program uses the device, for example systemd (RuntimeWatchdogSec in /etc/systemd/system.conf) or"
            " the package watchdog. Stop that, or remove the line from ha.cf"
        )
    if error.errno in (errno.ENOENT, errno.ENXIO, errno.ENODEV):
        return "there is no such device. Load its driver (without hardware: modprobe softdog), or remove the line"
    return f"the device cannot be opened: {error.strerror}"
