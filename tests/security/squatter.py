# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A local user who takes each abstract socket name that is in use now, and locks files, as soon as they are free.

Usage: squatter.py PATH... It returns when it is ready, and goes on in the background.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import os
import re
import socket
import sys
import time
from pathlib import Path


def main() -> None:
    names = re.findall(rb"(?m) @(.*)$", Path("/proc/net/unix").read_bytes())
    # That file cannot show each byte of the name that version 2.0.0 of heartbeat had.
    names.append(b"heartbeat " + hashlib.sha256(os.uname().nodename.encode()).digest())
    sockets = {name: socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) for name in names}
    files = []
    for path in sys.argv[1:]:
        with contextlib.suppress(OSError):
            files.append(os.open(path, os.O_RDONLY))
    if os.fork():
        return
    while True:
        for name, holder in sockets.items():
            with contextlib.suppress(OSError):
                holder.bind(b"\0" + name)
        for file in files:
            for lock in (fcntl.flock, fcntl.lockf):
                with contextlib.suppress(OSError):
                    lock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        time.sleep(0.01)


if __name__ == "__main__":
    main()
