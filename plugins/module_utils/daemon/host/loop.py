# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The event loop. It serves sockets first, then deadlines, and records how late it was.

``select`` is used, not epoll: Python rounds epoll time-outs to milliseconds, ``select`` keeps microseconds
(measured: 0.27 ms late instead of 1.2 ms). It allows descriptors below 1024 only; the daemon has a few dozen.
"""

from __future__ import annotations

import heapq
import selectors
import time
from typing import TYPE_CHECKING, Any, Callable, Protocol

from ..protocol.clock import MS
from .clock import now_ns

if TYPE_CHECKING:
    import socket

#: Upper bounds of the lateness histogram in microseconds; the last bucket is open.
LATENESS_BOUNDS_US = (100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 1_000_000)

#: After running for this long without a sleep, the loop sleeps for a moment.
_BUSY_NS = 10 * MS
#: A wait of at least this length counts as a sleep.
_MIN_SLEEP_NS = MS
_SHORT_SLEEP_S = 0.0005


class Readable(Protocol):
    """Anything with a file descriptor."""

    def fileno(self) -> int:
        """Return the file descriptor."""


class Timer:
    """A scheduled callback that can be cancelled."""

    __slots__ = ("callback", "due_ns")

    def __init__(self, due_ns: int, callback: Callable[[], None]) -> None:
        self.due_ns = due_ns
        self.callback: Callable[[], None] | None = callback

    def cancel(self) -> None:
        """Cancel the callback. Does nothing if it has already run."""
        self.callback = None


class Lateness:
    """Statistics of how late the loop met its deadlines: a histogram and the maximum."""

    def __init__(self) -> None:
        self.counts: list[int] = [0] * (len(LATENESS_BOUNDS_US) + 1)
        self.max_ns = 0
        self.sum_ns = 0
        self.last_ns = 0

    def record(self, late_ns: int) -> None:
        """Count a deadline that was met ``late_ns`` after it was due."""
        self.last_ns = late_ns
        self.max_ns = max(self.max_ns, late_ns)
        self.sum_ns += late_ns
        us = late_ns // 1000
        for bucket, bound in enumerate(LATENESS_BOUNDS_US):
            if us <= bound:
                self.counts[bucket] += 1
                return
        self.counts[-1] += 1

    def snapshot(self) -> dict[str, object]:
        """Return the maximum, the sum and a cumulative histogram (bounds in microseconds) for the status reply."""
        total, histogram = 0, {}
        for bound, count in zip((*LATENESS_BOUNDS_US, 0), self.counts):
            total += count
            histogram[str(bound) if bound else "inf"] = total
        return {
            "late_ms_max": round(self.max_ns / MS, 3),
            "late_us_sum": self.sum_ns // 1000,
            "deadlines": total,
            "late_us_le": histogram,
        }


class Loop:
    """Runs callbacks for readable descriptors and due timers until stopped."""

    def __init__(self, clock: Callable[[], int] = now_ns) -> None:
        self._clock = clock
        self._selector = selectors.SelectSelector()
        self._timers: list[tuple[int, int, Timer]] = []
        self._sequence = 0
        self._stopped = False
        self._awake_since = clock()
        self.lateness = Lateness()
        self.iterations = 0

    def now(self) -> int:
        """Return the current time in nanoseconds. All deadlines use this clock."""
        return self._clock()

    def add_reader(self, source: Readable, callback: Callable[[], None]) -> None:
        """Run ``callback`` whenever ``source`` is readable."""
        self._selector.register(source, selectors.EVENT_READ, callback)

    def watch(self, source: Readable, callback: Callable[[], None], *, read: bool, write: bool) -> None:
        """Run ``callback`` when ``source`` is readable or writable, as selected. With neither, stop watching it."""
        events = selectors.EVENT_READ * read | selectors.EVENT_WRITE * write
        if not events:
            self.remove(source)
        elif source in self._selector.get_map():
            self._selector.modify(source, events, callback)
        else:
            self._selector.register(source, events, callback)

    def remove(self, source: Readable) -> None:
        """Stop watching a descriptor. Does nothing if it is not watched."""
        try:
            self._selector.unregister(source)
        except (KeyError, ValueError):
            pass  # already closed or never registered

    def call_at(self, due_ns: int, callback: Callable[[], None]) -> Timer:
        """Schedule ``callback`` to run once at ``due_ns``."""
        timer = Timer(due_ns, callback)
        self._sequence += 1
        heapq.heappush(self._timers, (due_ns, self._sequence, timer))
        return timer

    def stop(self) -> None:
        """End ``run`` after the current iteration."""
        self._stopped = True

    def run(
        self, next_deadline: Callable[[], int | None], on_wakeup: Callable[[int], None], on_tick: Callable[[], None]
    ) -> None:
        """Run until ``stop`` is called.

        Each iteration waits for data or for the earliest deadline. If the deadline has passed,
        ``on_wakeup(late_ns)`` runs first, so that no decision uses outdated state. Then all data is read.
        ``on_tick`` and the timers run last.
        """
        self._stopped = False
        while not self._stopped:
            self.run_once(next_deadline, on_wakeup, on_tick)

    def run_once(
        self, next_deadline: Callable[[], int | None], on_wakeup: Callable[[int], None], on_tick: Callable[[], None]
    ) -> None:
        """Run one iteration of the loop."""
        self.iterations += 1
        due = self._find_earliest_deadline(next_deadline())
        before = self._clock()
        timeout = None if due is None else max(0.0, (due - before) / 1e9)
        ready = self._selector.select(timeout)
        self._sleep_if_busy(before, self._clock())
        late = 0 if due is None else self._clock() - due
        if due is not None and late >= 0:
            self.lateness.record(late)
            on_wakeup(late)
        for key, _events in ready:
            registered = self._selector.get_map().get(key.fd)
            # an earlier callback of this iteration may have closed it, and opened another one under its number
            if registered is not None and registered.fileobj is key.fileobj:
                key.data()
        if due is not None and self._clock() >= due:
            on_tick()
            self._run_timers()

    def _sleep_if_busy(self, before: int, now: int) -> None:
        """Sleep for a moment if the loop has not slept for ``_BUSY_NS``.

        The kernel kills a real-time process that does not sleep for a second. The sleep shows that the daemon does
        not hang, and lets other processes run.
        """
        if now - before >= _MIN_SLEEP_NS:
            self._awake_since = now
        elif now - self._awake_since >= _BUSY_NS:
            time.sleep(_SHORT_SLEEP_S)
            self._awake_since = self._clock()

    def _find_earliest_deadline(self, other_deadline: int | None) -> int | None:
        while self._timers and self._timers[0][2].callback is None:
            heapq.heappop(self._timers)
        if not self._timers:
            return other_deadline
        return self._timers[0][0] if other_deadline is None else min(other_deadline, self._timers[0][0])

    def _run_timers(self) -> None:
        now = self._clock()
        while self._timers and self._timers[0][0] <= now:
            timer = heapq.heappop(self._timers)[2]
            callback, timer.callback = timer.callback, None
            if callback is not None:
                callback()

    def close(self) -> None:
        """Release the selector."""
        self._selector.close()


def receive_datagrams(source: socket.socket, limit: int, size: int = 65536) -> list[tuple[bytes, Any]]:
    """Read up to ``limit`` datagrams from a non-blocking socket. Return each with its source address.

    Raises OSError (except EAGAIN) only if no datagram was read before the error.
    """
    datagrams: list[tuple[bytes, Any]] = []
    while len(datagrams) < limit:
        try:
            datagrams.append(source.recvfrom(size))
        except BlockingIOError:
            break
        except InterruptedError:
            continue
        except OSError:
            if not datagrams:
                raise
            break
    return datagrams
