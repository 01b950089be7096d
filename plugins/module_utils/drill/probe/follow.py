# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the samples of a run while it goes on, so that a drill can wait until the client is served steadily."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Optional

from ..model import Outcome, Sample, is_blind, is_lost
from .samples import Header
from .spec import ProbeOptions, format_target

POLL_SECONDS = 0.05
#: A server that is only slow at first, such as Java with a new index, gets so many times the timeout of the probe.
_WARM_UP = 10

_CAUSES = {
    Outcome.REFUSED: "connection refused at {}",
    Outcome.RESET: "connection reset by {}",
    Outcome.UNREACHABLE: "no route to {}",
    Outcome.TIMEOUT: "no answer from {}",
    Outcome.WRONG: "wrong answer from {}",
}


@dataclass
class Streak:
    """The latest good answers of one probe. Times are microseconds on the axis of the run; -1 means never."""

    probe: ProbeOptions
    good_us: int = -1
    last_lost: Optional[Sample] = None
    #: the shortest time that a good answer has taken
    fastest_us: Optional[int] = None
    #: how many attempts the client has really made, and the highest number among those that have ended
    attempts: int = 0
    newest: int = -1
    #: when attempt 0 was due
    first_us: int = 0
    #: Lower numbers that have not ended. They are under way, or the client has left them out.
    open: set[int] = field(default_factory=set)

    @property
    def interval_us(self) -> int:
        """The time between two attempts."""
        return round(self.probe["interval_ms"] * 1000)

    @property
    def lost_us(self) -> int:
        """When the newest lost attempt was sent."""
        return self.last_lost.sent_us if self.last_lost else -1

    @property
    def is_too_busy(self) -> bool:
        """Whether the client has left out more attempts than it has made."""
        self._forget_old_attempts()
        return self.attempts < self.newest + 1 - self.attempts - len(self.open)

    def add(self, sample: Sample) -> None:
        """Record an attempt that has ended."""
        self.first_us = sample.sent_us - sample.late_us - sample.seq * self.interval_us
        self.open.update(range(self.newest + 1, sample.seq))
        self.open.discard(sample.seq)
        self.newest = max(self.newest, sample.seq)
        self.attempts += not is_blind(sample)
        if sample.outcome is Outcome.OK:
            self.good_us = max(self.good_us, sample.sent_us)
            self.fastest_us = min(sample.latency_us, self.fastest_us or sample.latency_us)
        elif is_lost(sample) and sample.sent_us >= self.lost_us:
            self.last_lost = sample

    def compute_length_us(self, since_us: int) -> int:
        """Return how long no attempt was lost. An attempt that may still fail is not counted in."""
        self._forget_old_attempts()
        begin_us = max(self.lost_us, since_us)
        undecided = [at_us for seq in self.open if (at_us := self.first_us + seq * self.interval_us) > begin_us]
        if not undecided:
            return self.good_us - begin_us
        return max(min(undecided) - begin_us, self.good_us - max(undecided))

    def is_hopeless(self, waited_s: float) -> bool:
        """Return whether to give up on a probe that has had no good answer in this time."""
        if self.last_lost is None:
            return False
        return self.last_lost.outcome is not Outcome.TIMEOUT or waited_s > _WARM_UP * self.probe["timeout_ms"] / 1000

    def describe_problem(self) -> str:
        """Return why this probe is not steady, such as ``connection refused at 192.0.2.10:80``."""
        if self.is_too_busy:
            return f"the client is too busy for one probe every {self.probe['interval_ms']:g} ms"
        if self.last_lost is None:
            return f"no answer from {format_target(self.probe)} yet"
        detail = self.last_lost.detail or {}
        causes = [f"status {detail['status']}"] if "status" in detail else []
        causes += [detail["why"]] if "why" in detail else []
        message = _CAUSES[self.last_lost.outcome].format(format_target(self.probe))
        message += f" ({', '.join(causes)})" if causes else ""
        return f"intermittently: {message}" if self.good_us > self.lost_us else message

    def _forget_old_attempts(self) -> None:
        """Drop the open attempts that are older than the timeout. The client has skipped them."""
        timeout_us = self.probe["timeout_ms"] * 1000 + self.interval_us
        oldest = (max(self.good_us, self.lost_us) - timeout_us - self.first_us) / self.interval_us
        self.open = {seq for seq in self.open if seq > oldest}


@dataclass(frozen=True)
class Timeouts:
    """How long to wait, in seconds."""

    #: for a steady service
    timeout_s: float
    #: for the first good answer of each probe; None is as long as ``timeout_s``
    first_answer_s: Optional[float] = None
    #: for the first lost attempt. A fault may take effect late, for example when a node is fenced.
    first_loss_s: float = 0


class Follower:
    """Reads what is added to a samples file."""

    def __init__(self, path: str) -> None:
        self._path = path
        self._position = 0
        self._rest = b""
        self._header: Optional[Header] = None
        self.streaks: list[Streak] = []

    def update(self) -> None:
        """Read the new samples."""
        with open(self._path, "rb") as stream:
            stream.seek(self._position)
            added = stream.read()
        self._position += len(added)
        *lines, self._rest = (self._rest + added).split(b"\n")
        for row in map(json.loads, lines):
            if isinstance(row, list):
                index, seq, sent_us, late_us, outcome, *rest = row
                self.streaks[index].add(Sample(seq, sent_us, late_us, Outcome(outcome), *rest))
            elif row["t"] == "header":
                self._header = row
                self.streaks = [Streak(probe) for probe in row["probes"]]

    def list_unsteady(self, steady_us: int, since_us: int) -> list[Streak]:
        """Return the probes that have not been answered for ``steady_us`` without a loss."""
        return [streak for streak in self.streaks if streak.compute_length_us(since_us) < steady_us]

    def wait_until_steady(self, steady_us: int, timeouts: Timeouts, is_alive: Callable[[], bool]) -> dict[str, str]:
        """Wait until each probe is steady, counted from now. Return name -> cause for those that are not."""
        self.update()
        started = time.monotonic()
        since_us = (time.monotonic_ns() - self._header["mono_ns"]) // 1000 if self._header else 0
        while True:
            waited_s = time.monotonic() - started
            unsteady = self.list_unsteady(steady_us, since_us)
            has_lost = any(streak.last_lost for streak in self.streaks)
            if not unsteady and (has_lost or waited_s >= timeouts.first_loss_s):
                return {}
            if timeouts.first_answer_s is not None and waited_s > timeouts.first_answer_s:
                never_answered = [
                    streak for streak in unsteady if streak.good_us < since_us and streak.is_hopeless(waited_s)
                ]
                if never_answered:
                    return {streak.probe["name"]: streak.describe_problem() for streak in never_answered}
            if waited_s > max(timeouts.timeout_s, timeouts.first_loss_s) or not is_alive():
                return {streak.probe["name"]: streak.describe_problem() for streak in unsteady}
            time.sleep(POLL_SECONDS)
            self.update()

    def find_overloaded_probes(self) -> dict[str, str]:
        """Return name -> cause for the probes of which the client leaves out most attempts."""
        return {streak.probe["name"]: streak.describe_problem() for streak in self.streaks if streak.is_too_busy}
