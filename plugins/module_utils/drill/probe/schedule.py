# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The schedule of one probe: when attempts are due, and when they time out. Times are absolute, to avoid drift."""

from __future__ import annotations

import selectors
from collections.abc import Callable
from typing import NamedTuple, Optional

from ..model import Detail, Outcome, Sample
from .kinds import PROBERS
from .prober import AttemptResult, RunnerInterface, Selectable, WriteProber
from .spec import ProbeSpec

NEVER_NS = 2**62
GRACE_NS = 50_000_000
MAX_IN_FLIGHT = 1000
"""Attempts of one probe that may be unanswered at a time. Further ones are recorded as LOCAL, and not sent."""


class Slot(NamedTuple):
    """A slot that is due: its number, how late it is run, and how many before it never ran."""

    seq: int
    late_ns: int
    skipped: int


class Pacer:
    """Slot k is due at ``start_ns + k * interval_ns``.

    A late slot is run late. Slots that have passed completely are skipped. To catch up in a burst would exceed the
    configured rate, and would hide that nothing was measured in that time.
    """

    def __init__(self, start_ns: int, interval_ns: int) -> None:
        if interval_ns <= 0:
            raise ValueError("the interval of a probe must be above zero")
        self.start_ns = start_ns
        self.interval_ns = interval_ns
        self.next_seq = 0

    @property
    def due_ns(self) -> int:
        """When the next slot is due, on the clock that gave ``start_ns``."""
        return self.start_ns + self.next_seq * self.interval_ns

    def take_due_slot(self, now_ns: int) -> Optional[Slot]:
        """Return the slot to run now, or None while the next one is not due."""
        if now_ns < self.due_ns:
            return None
        newest = (now_ns - self.start_ns) // self.interval_ns
        slot = Slot(newest, now_ns - (self.start_ns + newest * self.interval_ns), newest - self.next_seq)
        self.next_seq = newest + 1
        return slot


class _Attempt:
    __slots__ = ("deadline_ns", "late_ns", "sent_ns")

    def __init__(self, sent_ns: int, late_ns: int, deadline_ns: int) -> None:
        self.sent_ns = sent_ns
        self.late_ns = late_ns
        self.deadline_ns = deadline_ns


class ProbeSchedule(RunnerInterface):
    """Starts the attempts of one probe on time, and ends those that time out. Samples go to ``record``."""

    def __init__(
        self,
        spec: ProbeSpec,
        selector: selectors.BaseSelector,
        clock: Callable[[], int],
        record: Callable[[Sample], None],
        run_id: str,
    ) -> None:
        self.spec = spec
        self._selector = selector
        self._clock = clock
        self._record = record
        self._attempts: dict[int, _Attempt] = {}
        self._pacer = Pacer(NEVER_NS, spec.interval_us * 1000)
        self._epoch_ns = 0
        self.prober = PROBERS[spec.kind](spec, self)
        if isinstance(self.prober, WriteProber):
            self.prober.run_id = run_id

    def start(self, epoch_ns: int, first_ns: int) -> None:
        """Start the schedule: slot 0 is due at ``first_ns``; samples count from ``epoch_ns``."""
        self._epoch_ns = epoch_ns
        self._pacer = Pacer(first_ns, self.spec.interval_us * 1000)

    @property
    def in_flight(self) -> int:
        """How many attempts wait for their answer."""
        return len(self._attempts)

    def get_wakeup_ns(self, sending: bool) -> int:
        """Return the time of the next slot or of the next timeout, whichever is first."""
        times_ns = [self._pacer.due_ns] if sending else []
        if self._attempts:
            times_ns.append(next(iter(self._attempts.values())).deadline_ns)
        return min(times_ns) if times_ns else NEVER_NS

    def send_due_attempt(self, now_ns: int) -> None:
        """Send the attempt that is due, if one is."""
        slot = self._pacer.take_due_slot(now_ns)
        if slot is None:
            return
        sent_ns = self._clock()
        attempt = _Attempt(sent_ns, slot.late_ns + sent_ns - now_ns, sent_ns + self.spec.timeout_us * 1000)
        is_full = len(self._attempts) >= MAX_IN_FLIGHT
        self._attempts[slot.seq] = attempt
        if is_full:
            self.report_outcome(slot.seq, Outcome.LOCAL, {"why": f"{MAX_IN_FLIGHT} attempts in flight"})
        else:
            self.prober.send(slot.seq)

    def extend_deadlines(self, stall_ns: int) -> None:
        """Give open attempts a little more time, after this process was not scheduled for ``stall_ns``."""
        grace_ns = min(stall_ns, GRACE_NS)
        for attempt in self._attempts.values():
            attempt.deadline_ns += grace_ns

    def expire_attempts(self, now_ns: int) -> None:
        """End the attempts whose time is over. All have the same timeout, so they are in order."""
        while self._attempts:
            seq, attempt = next(iter(self._attempts.items()))
            if attempt.deadline_ns > now_ns:
                return
            result = self.prober.abandon(seq) or AttemptResult(Outcome.TIMEOUT, None, self.get_age_us(seq))
            self._record_sample(seq, result)

    def close(self) -> None:
        """End everything that is still in flight as PENDING and release the sockets."""
        for seq in list(self._attempts):
            self.prober.abandon(seq)
            self.report_outcome(seq, Outcome.PENDING)
        self.prober.close()

    def watch(self, sock: Selectable, events: int, on_ready: Callable[[int], None]) -> None:
        """Watch a socket, or change how it is watched."""
        try:
            self._selector.modify(sock, events, on_ready)
        except KeyError:
            self._selector.register(sock, events, on_ready)

    def unwatch(self, sock: Selectable) -> None:
        """Stop watching a socket."""
        try:
            self._selector.unregister(sock)
        except (KeyError, ValueError):
            pass

    def report_outcome(self, seq: int, outcome: Outcome, detail: Optional[Detail] = None) -> None:
        """Turn an attempt into a sample; the first report wins."""
        get_age_us = self.get_age_us(seq)
        if outcome is Outcome.OK and get_age_us > self.spec.timeout_us:
            # The answer was not read while this process was stalled. It is unknown whether it came in time.
            outcome = Outcome.LOCAL
            detail = {"why": "the client read the answer too late"}
        self._record_sample(seq, AttemptResult(outcome, detail, get_age_us))

    def get_age_us(self, seq: int) -> int:
        """Return how long ago an attempt was sent, or 0 if it has ended."""
        attempt = self._attempts.get(seq)
        return 0 if attempt is None else (self._clock() - attempt.sent_ns) // 1000

    def _record_sample(self, seq: int, result: AttemptResult) -> None:
        attempt = self._attempts.pop(seq, None)
        if attempt is not None:
            sent_us = (attempt.sent_ns - self._epoch_ns) // 1000
            late_us = attempt.late_ns // 1000
            self._record(Sample(seq, sent_us, late_us, result.outcome, result.latency_us, result.detail))
