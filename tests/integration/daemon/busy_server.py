# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers of several kinds for test_busy.py: busy_server.py KIND SECONDS [BACKEND]. It prints where it listens.

Each request takes SECONDS. After SIGUSR1 no request ends any more, and after SIGUSR2 each one keeps the processor busy.
"""

from __future__ import annotations

import os
import signal
import socket
import sys
import threading
import time

WORKERS = 6
KIND = sys.argv[1]
signals: list[int] = []
places = threading.Semaphore(2 if KIND == "unix" else WORKERS)


def work() -> None:
    if sys.argv[3:]:
        is_tcp = sys.argv[3].isdecimal()
        with socket.socket(socket.AF_INET if is_tcp else socket.AF_UNIX) as backend:
            backend.connect(("127.0.0.1", int(sys.argv[3])) if is_tcp else f"\0{sys.argv[3]}")
            backend.sendall(b"GET / HTTP/1.0\r\n\r\n")
            backend.recv(100)
    time.sleep(float(sys.argv[2]))
    while signals:
        time.sleep(1 if signal.SIGUSR1 in signals else 0)


def serve(connection: socket.socket) -> None:
    with connection:
        try:
            if connection.recv(1000):
                work()
                connection.sendall(b"HTTP/1.0 200 OK\r\n\r\n")
        except OSError:
            pass
        finally:
            places.release()


for number in (signal.SIGUSR1, signal.SIGUSR2):
    signal.signal(number, lambda received, _frame: signals.append(received))
with socket.socket(socket.AF_UNIX if KIND == "unix" else socket.AF_INET) as listener:
    name = f"steadfast-test-{os.getpid()}"
    listener.bind(f"\0{name}" if KIND == "unix" else ("127.0.0.1", 0))
    listener.listen(1000)
    print(name if KIND == "unix" else listener.getsockname()[1], flush=True)
    while True:
        # pool, unix: the others wait in the kernel. closing: they are turned away. proxy: it takes all.
        if KIND in ("pool", "unix"):
            places.acquire()
        client = listener.accept()[0]
        if KIND == "closing" and not places.acquire(blocking=False):
            client.close()
        else:
            threading.Thread(target=serve, args=(client,), daemon=True).start()
