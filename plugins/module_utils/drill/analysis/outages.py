# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds outages as the client saw them, and blind spans, in which the probe did not measure.

Attempts every ``interval`` can place the begin and the end of an outage only between two
attempts. So an outage has three lengths:

* ``us``, the estimate: from the sending of the first lost attempt to the sending of the first
  good one after it. On an even pace this differs from the truth by less than one interval,
  either way, plus the probe's own lateness.
* ``at_least_us``: from the first lost attempt to the last lost one; the service was away that long.
* ``at_most_us``: from the last good attempt before to the first good one after; not longer.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from ..model import Sample, is_blind, is_lost


@dataclass(frozen=True)
class Outage:
    """One outage; times on the run's axis, microseconds."""

    begin_us: int
    end_us: int
    at_least_us: int
    at_most_us: int
    lost: int
    outcomes: Mapping[str, int] = field(default_factory=dict)
    recovered: bool = True
    """False: the run ended before the service came back; ``end_us`` is then the run's end."""
    answered_before: bool = True
    """False: there was no good answer before it in this run."""
    blind_us: int = 0
    """How much of ``at_most_us`` the probe did not measure."""
    excluded_blind_us: int = 0
    """How much of that lies between ``begin_us`` and ``end_us``."""

    @property
    def us(self) -> int:
        """The estimated length. Time in which the client did not measure is not counted."""
        return self.end_us - self.begin_us - self.excluded_blind_us


@dataclass
class _OpenOutage:
    first_us: int
    last_us: int
    good_before_us: Optional[int]
    outcomes: Counter[str] = field(default_factory=Counter)


def find_outages(samples: Sequence[Sample], interval_us: int, blind: Sequence[Span] = ()) -> list[Outage]:
    """Return the outages in the samples of one probe, sorted by time. The samples may be in any order."""
    outages: list[Outage] = []
    good_before_us: Optional[int] = None
    current: Optional[_OpenOutage] = None
    ordered = sorted((sample for sample in samples if not is_blind(sample)), key=lambda sample: sample.sent_us)
    for sample in ordered:
        if is_lost(sample):
            if current is None:
                current = _OpenOutage(sample.sent_us, sample.sent_us, good_before_us)
            current.last_us = sample.sent_us
            current.outcomes[sample.outcome.value] += 1
        else:
            if current is not None:
                outages.append(_build_outage(current, sample.sent_us, True, blind))
                current = None
            good_before_us = sample.sent_us
    if current is not None:
        back_us = _find_late_answer_us(ordered)
        end_us = current.last_us + interval_us if back_us is None else back_us
        outages.append(_build_outage(current, end_us, back_us is not None, blind))
    return outages


def _find_late_answer_us(ordered: Sequence[Sample]) -> Optional[int]:
    """Return when the good answer came that the last attempt was waiting for, or None.

    If the run is stopped during that wait, no later attempt shows that the service is back.
    """
    last = ordered[-1]
    awaited_seq = (last.detail or {}).get("waits_for")
    for sample in ordered:
        if sample.seq == awaited_seq and not is_lost(sample):
            return max(sample.sent_us + sample.latency_us, last.sent_us)
    return None


def _build_outage(current: _OpenOutage, end_us: int, recovered: bool, blind: Sequence[Span]) -> Outage:
    from_us = current.first_us if current.good_before_us is None else current.good_before_us
    return Outage(
        begin_us=current.first_us,
        end_us=end_us,
        at_least_us=current.last_us - current.first_us,
        at_most_us=end_us - from_us,
        lost=sum(current.outcomes.values()),
        outcomes=dict(sorted(current.outcomes.items())),
        recovered=recovered,
        answered_before=current.good_before_us is not None,
        blind_us=sum_overlap_us(blind, from_us, end_us),
        excluded_blind_us=sum_overlap_us(blind, current.first_us, end_us),
    )


class Span(NamedTuple):
    """A stretch of time on the run's axis, microseconds, end excluded."""

    begin_us: int
    end_us: int

    @property
    def us(self) -> int:
        """Its length."""
        return self.end_us - self.begin_us


def find_blind_spans(samples: Sequence[Sample], interval_us: int) -> list[Span]:
    """Return the spans in which the probe did not measure.

    An attempt covers one interval. The time from there to the next attempt is blind, if it is more than half an
    interval. Attempts that failed on the client host itself count as not made.
    """
    spans: list[Span] = []
    send_times = sorted(sample.sent_us for sample in samples if not is_blind(sample))
    for before, after in zip(send_times, send_times[1:]):
        if after - before > interval_us * 3 // 2:
            spans.append(Span(before + interval_us, after))
    return spans


def sum_overlap_us(spans: Iterable[Span], begin_us: int, end_us: int) -> int:
    """Return how much of the time from begin to end is in the spans. They must not overlap each other."""
    return sum(max(0, min(span.end_us, end_us) - max(span.begin_us, begin_us)) for span in spans)
