# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types that probes, analysis and reports share.

Times are integers. Clocks are read in nanoseconds (``_ns``). Samples and their results use microseconds (``_us``).
The times of samples count from the epoch of the run. That is an instant on CLOCK_MONOTONIC; the header of the
samples file has its wall-clock time.
"""

from __future__ import annotations

from enum import Enum
from typing import NamedTuple, Optional, TypedDict


class Outcome(str, Enum):
    """How one attempt of a probe ended, as the client saw it."""

    OK = "ok"
    TIMEOUT = "timeout"
    REFUSED = "refused"
    RESET = "reset"
    UNREACHABLE = "unreachable"
    WRONG = "wrong"
    """An answer came, but not the expected one: HTTP status, body, banner, identity."""
    LOCAL = "local"
    """The client host could not send (no descriptors, no buffers). The state of the service is unknown."""
    PENDING = "pending"
    """The run was stopped before the answer or the timeout. The state of the service is unknown."""

    def __str__(self) -> str:
        return self.value


BLIND_OUTCOMES = frozenset({Outcome.LOCAL, Outcome.PENDING})


class Detail(TypedDict, total=False):
    """What else a probe has learnt in one attempt."""

    #: the cause of a bad outcome
    why: str
    #: the holder that has answered, others that have answered too, and the one that the client's kernel knows
    who: str
    also: list[str]
    entry: str
    announced: list[str]
    #: of HTTP, or the colour of Elasticsearch
    status: object
    #: the node that has taken a write, and whether a replica has it
    by: str
    protected: bool
    #: whether the user has a session that the server gave out, and whether another one has just begun
    has_session: bool
    lost_session: bool
    #: the earlier attempt whose answer is still due
    waits_for: int


class Sample(NamedTuple):
    """One attempt.

    seq: the number of its time slot. Skipped slots leave gaps in the numbers.
    sent_us: when it was sent, since the run's epoch.
    late_us: how much later than its slot that was. The client causes this delay, not the service.
    latency_us: from sending to the end of the attempt, whatever the outcome.
    """

    seq: int
    sent_us: int
    late_us: int
    outcome: Outcome
    latency_us: int
    detail: Optional[Detail] = None


def is_blind(sample: Sample) -> bool:
    """Return whether the attempt failed on the client itself or was unfinished, so the state of the service is
    unknown.
    """
    return sample.outcome in BLIND_OUTCOMES


def is_lost(sample: Sample) -> bool:
    """Return whether the attempt was sent and did not get the expected answer."""
    return sample.outcome is not Outcome.OK and sample.outcome not in BLIND_OUTCOMES
