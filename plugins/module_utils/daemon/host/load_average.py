# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The load of this machine, which each numbered message reports."""

from __future__ import annotations

from ..protocol.clock import SECOND

#: as often as the kernel computes it
_INTERVAL_NS = 5 * SECOND


class LoadAverage:
    """The line of /proc/loadavg."""

    def __init__(self) -> None:
        self._text = ""
        self._expires_ns = 0

    def read(self, now_ns: int) -> str:
        """Return it, at most five seconds old."""
        if now_ns >= self._expires_ns:
            with open("/proc/loadavg", "rb", buffering=0) as stream:
                self._text = stream.read(128).decode().strip()
                self._expires_ns = now_ns + _INTERVAL_NS
        return self._text
