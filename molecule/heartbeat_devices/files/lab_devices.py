#!/usr/bin/python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two pseudo-terminals that stand in for hardware: ``lab_devices.py THIS_NODE OTHER_NODE``.

* /dev/lab-serial is a cable to the other node. It is cut while the file /srv/shared/cut exists.
* /dev/lab-watchdog reboots the node when it was fed once and then no more. The letter V stops it.
"""

from __future__ import annotations

import contextlib
import os
import select
import socket
import subprocess
import sys
import time
import tty
from pathlib import Path

SHARED = Path("/srv/shared")
TIMEOUT_S = 10


def create_terminal(path: str) -> int:
    """Create a pseudo-terminal at `path`. Return the file descriptor of its master side."""
    master_fd, device_fd = os.openpty()
    tty.setraw(device_fd)
    os.set_blocking(master_fd, False)
    os.symlink(os.ttyname(device_fd), path)
    return master_fd


def main(this_node: str, other_node: str) -> None:
    """Serve until the watchdog is not fed."""
    serial = create_terminal("/dev/lab-serial")
    watchdog = create_terminal("/dev/lab-watchdog")
    (SHARED / this_node).unlink(missing_ok=True)
    deadline = float("inf")
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as cable:
        cable.bind(str(SHARED / this_node))
        cable.sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])
        cable.setblocking(False)
        while time.monotonic() < deadline:
            for ready in select.select([serial, watchdog, cable.fileno()], [], [], 1)[0]:
                with contextlib.suppress(OSError):  # the other end does not listen
                    data = os.read(ready, 4096)
                    if ready == watchdog:
                        deadline = float("inf") if data.endswith(b"V") else time.monotonic() + TIMEOUT_S
                    elif ready != serial:
                        os.write(serial, data)
                    elif not (SHARED / "cut").exists():
                        cable.sendto(data, str(SHARED / other_node))
    subprocess.run(["systemctl", "reboot", "--force", "--force"], check=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
