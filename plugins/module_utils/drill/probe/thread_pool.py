# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A thread pool for probes whose requests block. The results are handled in the thread of the runner."""

from __future__ import annotations

import os
import selectors
import threading
from collections import deque
from collections.abc import Callable
from queue import SimpleQueue
from typing import Generic, Optional, TypeVar

from .prober import RunnerInterface
from .timing import raise_nice

Job = TypeVar("Job")
Result = TypeVar("Result")


class ThreadPool(Generic[Job, Result]):
    """Calls ``run_job`` in a worker thread. Unless that returns None, calls ``on_result`` in the runner's thread."""

    def __init__(
        self, runner: RunnerInterface, run_job: Callable[[Job], Optional[Result]], on_result: Callable[[Result], None]
    ) -> None:
        self._runner = runner
        self._run_job = run_job
        self._on_result = on_result
        self._size = 0
        self._jobs: SimpleQueue[Optional[Job]] = SimpleQueue()
        self._results: deque[Result] = deque()
        self._wake_read, self._wake_write = os.pipe()
        os.set_blocking(self._wake_read, False)
        os.set_blocking(self._wake_write, False)

    def start(self, size: int) -> None:
        """Start ``size`` worker threads."""
        self._size = size
        self._runner.watch(self._wake_read, selectors.EVENT_READ, lambda _mask: self._deliver_results())
        # Daemon threads: a worker that hangs in a connection must not block the end of the run.
        for _number in range(size):
            threading.Thread(target=self._run_worker, daemon=True).start()

    def submit(self, job: Job) -> None:
        """Queue a job for the next free worker."""
        self._jobs.put(job)

    def close(self) -> None:
        """Let the workers end after the queued jobs."""
        for _number in range(self._size):
            self._jobs.put(None)
        self._runner.unwatch(self._wake_read)
        # The pipe stays open: a thread may be about to write to it, and the process ends soon.

    def _deliver_results(self) -> None:
        try:
            os.read(self._wake_read, 4096)
        except BlockingIOError:
            pass
        while self._results:
            self._on_result(self._results.popleft())

    def _run_worker(self) -> None:
        # A new thread does not inherit real-time priority. If it is preempted with the GIL, all probes wait.
        raise_nice()
        while (job := self._jobs.get()) is not None:
            result = self._run_job(job)
            if result is None:
                continue
            self._results.append(result)
            try:
                os.write(self._wake_write, b".")
            except BlockingIOError:
                # The pipe is full, so the runner wakes up anyway.
                pass
