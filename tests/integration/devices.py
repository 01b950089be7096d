# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stand-ins for a watchdog device and for a serial cable."""

from __future__ import annotations

import os
import select
import threading
from pathlib import Path


class Device:
    """Reads what a daemon writes to the device."""

    def __init__(self, path: Path) -> None:
        os.mkfifo(path)
        self.path = path
        self._pipe = os.open(path, os.O_RDONLY | os.O_NONBLOCK)
        self.received = b""

    def was_fed(self) -> bool:
        """Has it been fed since the last question?"""
        before = len(self.received)
        try:
            self.received += os.read(self._pipe, 65536)
        except BlockingIOError:
            pass
        return len(self.received) > before

    def close(self) -> None:
        os.close(self._pipe)


class Cable:
    """Carries what comes from one end to the other."""

    def __init__(self) -> None:
        self._pairs = [os.openpty(), os.openpty()]  # the far ends stay open here, or the near ones would hang up
        self.ends = [os.ttyname(far) for _near, far in self._pairs]
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._forward)
        self._thread.start()

    def _forward(self) -> None:
        left, right = (near for near, _far in self._pairs)
        while not self._stopped.is_set():
            for readable in select.select([left, right], [], [], 0.05)[0]:
                os.write(right if readable == left else left, os.read(readable, 4096))

    def close(self) -> None:
        self._stopped.set()
        self._thread.join()
        for descriptor in (descriptor for pair in self._pairs for descriptor in pair):
            os.close(descriptor)
