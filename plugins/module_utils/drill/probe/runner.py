# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs all probes of a run in one thread, with one selector, one timer and bounded memory.

Each iteration reads answers, then ends the attempts that have timed out, and then sends new ones. In this order, an
answer that waits in a socket buffer never counts as a timeout.
"""

from __future__ import annotations

import gc
import platform
import selectors
import signal
import socket
import time
from collections.abc import Callable
from typing import BinaryIO, Optional

from .. import __version__
from ..model import Sample
from .samples import FORMAT, SampleWriter
from .schedule import ProbeSchedule
from .spec import RunSpec
from .timing import MonotonicTimer, open_timer

FLUSH_NS = 200_000_000
CLOCK_NS = 10_000_000_000
DRAIN_NS = 2_000_000_000
"""After the stop, answers still on their way get this long."""
STALL_NS = 5_000_000
"""If the loop wakes up this much later than planned, the process was stalled."""
FIRST_SLOT_NS = 20_000_000


def read_clock_pair() -> tuple[int, int]:
    """Return the monotonic and the wall clock at one instant, in nanoseconds.

    The process may be interrupted between the two clocks, so the fastest of several readings is used.
    """
    readings = []
    for _round in range(5):
        before = time.monotonic_ns()
        wall = time.time_ns()
        after = time.monotonic_ns()
        readings.append((after - before, (before + after) // 2, wall))
    _width, monotonic, wall = min(readings)
    return monotonic, wall


class Runner:
    """Runs a RunSpec to its end: the deadline, ``stop()``, or a full file."""

    def __init__(
        self, spec: RunSpec, stream: BinaryIO, on_start: Callable[[], None] = lambda: None, scheduling: str = "normal"
    ) -> None:
        self.spec = spec
        self._scheduling = scheduling
        self._writer = SampleWriter(stream, spec.max_bytes)
        self._on_start = on_start
        self._selector = selectors.DefaultSelector()
        self._timer: Optional[MonotonicTimer] = open_timer()
        self._wake_read, self._wake_write = socket.socketpair()
        self._reason: Optional[str] = None
        self._schedules = [
            ProbeSchedule(probe, self._selector, time.monotonic_ns, self._build_recorder(index), spec.run_id)
            for index, probe in enumerate(spec.probes)
        ]

    def stop(self, reason: str = "stopped") -> None:
        """End the run soon; safe to call from a signal handler."""
        self._reason = self._reason or reason

    def install_signal_handlers(self) -> None:
        """Let SIGTERM and SIGINT end the run cleanly, with a footer in the samples file."""
        self._wake_write.setblocking(False)
        signal.set_wakeup_fd(self._wake_write.fileno(), warn_on_full_buffer=False)
        for number in (signal.SIGTERM, signal.SIGINT):
            signal.signal(number, lambda *_ignored: self.stop())

    def run(self) -> str:
        """Probe until the end; returns why it ended. Raises OSError when a probe cannot start."""
        self._open_probers()
        epoch_ns, wall_ns = read_clock_pair()
        self._write_header(epoch_ns, wall_ns)
        end_ns = epoch_ns + int(self.spec.max_seconds * 1e9)
        for index, schedule in enumerate(self._schedules):
            # Spread over the interval, so that the probes do not all fire in one instant.
            shift_ns = schedule.spec.interval_us * 1000 * index // len(self._schedules)
            schedule.start(epoch_ns, epoch_ns + FIRST_SLOT_NS + shift_ns)
        self._writer.flush()
        self._on_start()
        self._run_until(end_ns)
        self._drain_attempts()
        for schedule in self._schedules:
            schedule.close()
        monotonic_ns, wall_ns = read_clock_pair()
        reason = self._reason or "deadline"
        self._writer.write_footer(reason=reason, mono_us=(monotonic_ns - epoch_ns) // 1000, wall_ns=wall_ns)
        self._close_descriptors()
        return reason

    def _open_probers(self) -> None:
        self._wake_read.setblocking(False)
        self._selector.register(self._wake_read, selectors.EVENT_READ, self._on_wakeup)
        if self._timer is not None:
            timer = self._timer
            self._selector.register(timer, selectors.EVENT_READ, lambda _mask: timer.clear())
        for schedule in self._schedules:
            schedule.prober.open()
        gc.freeze()

    def _write_header(self, epoch_ns: int, wall_ns: int) -> None:
        self._writer.write_metadata(
            "header",
            format=FORMAT,
            version=__version__,
            run_id=self.spec.run_id,
            mono_ns=epoch_ns,
            wall_ns=wall_ns,
            boot_id=_read_boot_id(),
            host=platform.node(),
            kernel=platform.release(),
            python=platform.python_version(),
            fine_timer=self._timer is not None,
            scheduling=self._scheduling,
            probes=[probe.as_public_dict() for probe in self.spec.probes],
        )
        self._epoch_ns = epoch_ns

    def _run_until(self, end_ns: int) -> None:
        next_flush_ns = time.monotonic_ns() + FLUSH_NS
        next_clock_ns = next_flush_ns + CLOCK_NS
        while self._reason is None:
            wake_ns = min(
                end_ns, next_flush_ns, *(schedule.get_wakeup_ns(sending=True) for schedule in self._schedules)
            )
            now_ns = self._poll(wake_ns)
            for schedule in self._schedules:
                schedule.send_due_attempt(now_ns)
            if now_ns >= next_flush_ns:
                next_flush_ns = now_ns + FLUSH_NS
                if now_ns >= next_clock_ns:
                    next_clock_ns = now_ns + CLOCK_NS
                    monotonic_ns, wall_ns = read_clock_pair()
                    self._writer.write_metadata(
                        "clock", mono_us=(monotonic_ns - self._epoch_ns) // 1000, wall_ns=wall_ns
                    )
                self._writer.flush()
            if now_ns >= end_ns:
                self.stop("deadline")

    def _drain_attempts(self) -> None:
        """Wait a limited time for the answers that are still due. Send nothing new."""
        end_ns = time.monotonic_ns() + DRAIN_NS
        while any(schedule.in_flight for schedule in self._schedules) and time.monotonic_ns() < end_ns:
            self._poll(min(end_ns, *(schedule.get_wakeup_ns(sending=False) for schedule in self._schedules)))

    def _poll(self, wake_ns: int) -> int:
        """Wait for answers until ``wake_ns``, handle them, and end attempts that have timed out. Return the time."""
        if self._timer is not None:
            self._timer.arm(wake_ns)
            ready = self._selector.select()
        else:
            ready = self._selector.select(max(0.0, (wake_ns - time.monotonic_ns()) / 1e9))
        late_ns = time.monotonic_ns() - wake_ns
        if late_ns > STALL_NS:
            for schedule in self._schedules:
                schedule.extend_deadlines(late_ns)
        for key, mask in ready:
            # An earlier callback of this iteration may have closed this socket.
            if self._selector.get_map().get(key.fileobj) is key:
                key.data(mask)
        now_ns = time.monotonic_ns()
        for schedule in self._schedules:
            schedule.expire_attempts(now_ns)
        return now_ns

    def _build_recorder(self, index: int) -> Callable[[Sample], None]:
        def record(sample: Sample) -> None:
            if not self._writer.write_sample(index, sample):
                self.stop("file full")

        return record

    def _on_wakeup(self, _mask: int) -> None:
        try:
            self._wake_read.recv(64)
        except BlockingIOError:
            pass

    def _close_descriptors(self) -> None:
        if self._timer is not None:
            self._selector.unregister(self._timer)
            self._timer.close()
        self._selector.close()
        self._wake_read.close()
        self._wake_write.close()


def _read_boot_id() -> str:
    try:
        with open("/proc/sys/kernel/random/boot_id", encoding="ascii") as stream:
            return stream.read().strip()
    except OSError:
        return ""
