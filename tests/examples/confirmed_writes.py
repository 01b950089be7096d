# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For a lab node: count up a key of a Redis master until that ends, and print the last value that WAIT has confirmed.

confirmed_writes.py HOST PORT KEY
"""

from __future__ import annotations

import contextlib
import socket
import sys
import time
from pathlib import Path

MAX_SECONDS = 60

host, port, key = sys.argv[1:]
password = Path("/etc/steadfast-redis/password").read_text().strip()
confirmed = 0
deadline = time.monotonic() + MAX_SECONDS
with socket.create_connection((host, int(port)), 2) as connection, contextlib.suppress(OSError, ValueError):
    replies = connection.makefile("rb")
    connection.sendall(f"AUTH {password}\r\n".encode())
    replies.readline()
    while time.monotonic() < deadline:
        connection.sendall(f"INCR {key}\r\nWAIT 1 200\r\n".encode())
        value = int(replies.readline().removeprefix(b":"))
        if int(replies.readline().removeprefix(b":")):
            confirmed = value
        time.sleep(0.002)
print(confirmed)
