# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The event loop. It serves sockets first, then deadlines, and records how late it was.

``select`` is used, not epoll: Python rounds epoll time-outs to milliseconds, ``select`` keeps microseconds
(measured: 0.27 ms late instead of 1.2 ms). It allows descriptors below 1024 only; the daemon has a few dozen.
"""

from __future__ import annotations

import heapq
import time
from bisect import bisect_left
from select import select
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
        self.counts[bisect_left(LATENESS_BOUNDS_US, late_ns // 1000)] += 1

    def snapshot(self) -> dict[str, object]:
        """Return the maximum, the sum and a cumulative histogram (bounds in microseconds) for the status reply."""
        total = 0
        histogram = {}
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
        #: Returns the current time in nanoseconds. All deadlines use this clock.
        self.now = clock
        # Each change makes a new dictionary, so that an iteration can compare it with the one that it began with.
        self._watched: dict[int, tuple[Readable, Callable[[], None]]] = {}
        self._readers: list[int] = []
        self._writers: list[int] = []
        self._timers: list[tuple[int, int, Timer]] = []
        self._sequence = 0
        self._stopped = False
        self._awake_since = clock()
        self.lateness = Lateness()
        self.iterations = 0

    def add_reader(self, source: Readable, callback: Callable[[], None]) -> None:
        """Run ``callback`` whenever ``source`` is readable."""
        self.watch(source, callback, read=True, write=False)

    def watch(self, source: Readable, callback: Callable[[], None], *, read: bool, write: bool) -> None:
        """Run ``callback`` when ``source`` is readable or writable, as selected. With neither, stop watching it."""
        self.remove(source)
        if read or write:
            self._watched[source.fileno()] = source, callback
            self._readers += [source.fileno()] * read
            self._writers += [source.fileno()] * write

    def remove(self, source: Readable) -> None:
        """Stop watching a descriptor, which may be closed already. Does nothing if it is not watched."""
        self._watched = {number: entry for number, entry in self._watched.items() if entry[0] is not source}
        self._readers = [number for number in self._readers if number in self._watched]
        self._writers = [number for number in self._writers if number in self._watched]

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
        before = self.now()
        timeout = None if due is None else max(0.0, (due - before) / 1e9)
        readable, writable, _errors = select(self._readers, self._writers, (), timeout)
        watched = self._watched
        now = self.now()
        if now - before >= _MIN_SLEEP_NS:
            self._awake_since = now
        elif now - self._awake_since >= _BUSY_NS:
            now = self._sleep_briefly()
        if due is not None and now >= due:
            self.lateness.record(now - due)
            on_wakeup(now - due)
        for number in {*readable, *writable} if writable else readable:
            # an earlier callback of this iteration may have closed it, and opened another one under its number
            if number in self._watched and self._watched[number][0] is watched[number][0]:
                watched[number][1]()
        if due is not None and self.now() >= due:
            on_tick()
            self._run_timers()

    def _sleep_briefly(self) -> int:
        """Sleep for a moment, and return the time.

        The kernel kills a real-time process that does not sleep for a second. The sleep shows that the daemon does
        not hang, and lets other processes run.
        """
        time.sleep(_SHORT_SLEEP_S)
        self._awake_since = self.now()
        return self._awake_since

    def _find_earliest_deadline(self, other_deadline: int | None) -> int | None:
        while self._timers and self._timers[0][2].callback is None:
            heapq.heappop(self._timers)
        if not self._timers:
            return other_deadline
        return self._timers[0][0] if other_deadline is None else min(other_deadline, self._timers[0][0])

    def _run_timers(self) -> None:
        now = self.now()
        while self._timers and self._timers[0][0] <= now:
            timer = heapq.heappop(self._timers)[2]
            callback = timer.callback
            timer.callback = None
            if callback is not None:
                callback()

    def close(self) -> None:
        """Stop watching all descriptors."""
        self._watched = {}
        self._readers = []
        self._writers = []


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
