# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers of several kinds for test_busy.py: busy_server.py KIND SECONDS [PORT OF THE BACKEND]. It prints its port.

Each request takes SECONDS. After SIGUSR1 no request ends any more, and after SIGUSR2 each one keeps the processor busy.
"""

from __future__ import annotations

import signal
import socket
import sys
import threading
import time

WORKERS = 6
KIND = sys.argv[1]
signals: list[int] = []
places = threading.Semaphore(WORKERS)


def work() -> None:
    if sys.argv[3:]:
        with socket.create_connection(("127.0.0.1", int(sys.argv[3]))) as backend:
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
with socket.create_server(("127.0.0.1", 0), backlog=1000) as listener:
    print(listener.getsockname()[1], flush=True)
    while True:
        # pool: the others wait in the kernel. closing: they are turned away. proxy: it takes all.
        if KIND == "pool":
            places.acquire()
        client = listener.accept()[0]
        if KIND == "closing" and not places.acquire(blocking=False):
            client.close()
        else:
            threading.Thread(target=serve, args=(client,), daemon=True).start()
