# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs functions in processes of their own, and ends them after a time limit.

No signal would end a read of a file server that does not answer. And a cluster that hangs must not hide another one.
"""

from __future__ import annotations

import contextlib
import json
import os
import selectors
import signal
import time
from collections.abc import Callable, Mapping
from typing import Any


def run_limited(jobs: Mapping[str, Callable[[], object]], limit_s: float) -> dict[str, Any]:
    """Run all jobs at the same time. Return the results, as plain data, of those that have ended well and in time."""
    deadline = time.monotonic() + limit_s
    outputs = dict.fromkeys(jobs, b"")
    pids = []
    with selectors.DefaultSelector() as selector:
        try:
            for name, job in jobs.items():
                pid, pipe = _start(job)
                pids.append(pid)
                selector.register(pipe, selectors.EVENT_READ, name)
            while selector.get_map() and (remaining_s := deadline - time.monotonic()) > 0:
                for key, _events in selector.select(remaining_s):
                    block = os.read(key.fd, 1 << 16)
                    outputs[key.data] += block
                    if not block:
                        selector.unregister(key.fd)
                        os.close(key.fd)
        finally:
            for pid in pids:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(pid, signal.SIGKILL)
                os.waitpid(pid, os.WNOHANG)
    return {name: json.loads(output) for name, output in outputs.items() if output.endswith(b"\n")}


def _start(job: Callable[[], object]) -> tuple[int, int]:
    """Return the id of the process and of its group, and the pipe from which its result is read."""
    reader, writer = os.pipe()
    pid = os.fork()
    if pid:
        os.close(writer)
        return pid, reader
    try:
        os.setsid()
        # A process that cannot be killed must not keep the caller's pipe open.
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
        os.dup2(1, 2)
        with open(writer, "w", encoding="ascii") as pipe:
            print(json.dumps(job()), file=pipe)
    finally:
        os._exit(0)
