# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Analyses the samples of one probe: latency, holders, outages, and a condensed form for drawing."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..model import Outcome, Sample, is_blind, is_lost
from .outages import Outage, Span, find_blind_spans, find_outages


def compute_percentile(values: Sequence[int], share: float) -> int:
    """Return the nearest-rank percentile: the smallest value that ``share`` (0-1) of all do not exceed.

    Always a value that was measured, never one computed between two. 0 for no values.
    Raises ValueError for a share outside 0-1.
    """
    if not 0 <= share <= 1:
        raise ValueError(f"invalid percentile: the share {share} is not between 0 and 1")
    if not values:
        return 0
    ordered = sorted(values)
    # Ceiling division on integers: 0.95 * 20 is 19.000000000000004 in floating point.
    rank = -(-len(ordered) * round(share * 10_000) // 10_000)
    return ordered[max(0, rank - 1)]


def summarize_distribution(values: Sequence[int]) -> dict[str, int]:
    """Return the percentiles 50, 95 and 99, and the maximum."""
    return {
        "p50": compute_percentile(values, 0.5),
        "p95": compute_percentile(values, 0.95),
        "p99": compute_percentile(values, 0.99),
        "max": max(values, default=0),
    }


@dataclass(frozen=True)
class HolderPeriod:
    """A period in which one holder answered, from its first to its last answer."""

    holder: str
    begin_us: int
    end_us: int
    answers: int


def find_holder_periods(samples: Sequence[Sample]) -> list[HolderPeriod]:
    """Return the periods in which the same holder answered, sorted by time. A split brain may give many short ones."""
    periods: list[HolderPeriod] = []
    for sample in sorted(samples, key=lambda sample: sample.sent_us):
        holder = (sample.detail or {}).get("who")
        if not isinstance(holder, str) or sample.outcome is not Outcome.OK:
            continue
        if periods and periods[-1].holder == holder:
            last = periods[-1]
            periods[-1] = HolderPeriod(holder, last.begin_us, sample.sent_us, last.answers + 1)
        else:
            periods.append(HolderPeriod(holder, sample.sent_us, sample.sent_us, 1))
    return periods


def count_moves(periods: Sequence[HolderPeriod]) -> int:
    """Return how often the holder has changed."""
    return max(0, len(periods) - 1)


def sum_two_holders_us(samples: Sequence[Sample], interval_us: int) -> int:
    """Return for how long more than one holder answered. Each such attempt counts as one interval.

    Only probes that collect several replies to a request (``also`` in the detail) can see that.
    """
    return sum(interval_us for sample in samples if (sample.detail or {}).get("also"))


@dataclass(frozen=True)
class ProbeAnalysis:
    """The results of one probe. Times are microseconds on the axis of the run."""

    interval_us: int
    begin_us: int
    end_us: int
    sent: int
    ok: int
    outcomes: Mapping[str, int]
    outages: Sequence[Outage]
    blind: Sequence[Span]
    latency: Mapping[str, int]
    lateness: Mapping[str, int]
    longest_silence_us: int
    """The longest time between two good answers arriving, whatever was asked in between."""
    holder_periods: Sequence[HolderPeriod]
    moves: int
    two_holders_us: int
    has_session: bool
    """Whether a server gave out a session."""
    lost_sessions: int
    """How often a server began another session than the one it was asked for."""
    stale_us: int
    """For how long the client's own neighbour table named another host than the responder."""

    @property
    def lost(self) -> int:
        """Attempts without the expected answer."""
        return self.sent - self.ok

    @property
    def availability(self) -> float:
        """The share of attempts that were answered as expected; 0 without any attempt."""
        return self.ok / self.sent if self.sent else 0.0

    @property
    def outage_us(self) -> int:
        """All outages together."""
        return sum(outage.us for outage in self.outages)

    @property
    def longest_outage_us(self) -> int:
        """The longest outage."""
        return max((outage.us for outage in self.outages), default=0)

    @property
    def blind_us(self) -> int:
        """The total time in which the probe did not measure."""
        return sum(span.us for span in self.blind)

    @property
    def hidden_us(self) -> int:
        """How much outage the blind time could hide.

        A measured outage may extend into the blind spans next to it. One more outage may be in the longest of the
        other blind spans. An outage is contiguous, so many short blind spans cannot hide a long one.
        """
        adjacent_us = sum(outage.blind_us for outage in self.outages)
        outage_spans = [(outage.end_us - outage.at_most_us, outage.end_us) for outage in self.outages]
        others = (
            span.us
            for span in self.blind
            if not any(span.begin_us < end_us and span.end_us > begin_us for begin_us, end_us in outage_spans)
        )
        return adjacent_us + max(others, default=0)

    @property
    def recovered(self) -> bool:
        """Whether the service answered at the end."""
        return self.ok > 0 and all(outage.recovered for outage in self.outages)


def _count_with_detail(samples: Sequence[Sample], key: str) -> int:
    return sum(1 for sample in samples if (sample.detail or {}).get(key))


def analyse_samples(samples: Sequence[Sample], interval_us: int, *, fault_us: int | None = None) -> ProbeAnalysis:
    """Analyse the samples of one probe, in any order.

    With ``fault_us``, the time with two holders or a stale neighbour entry counts only from the fault. The time
    before it belongs to the previous drill.
    """
    ordered = sorted(samples, key=lambda sample: sample.sent_us)
    measured = [sample for sample in ordered if not is_blind(sample)]
    good = [sample for sample in measured if not is_lost(sample)]
    blind = find_blind_spans(ordered, interval_us)
    holder_periods = find_holder_periods(measured)
    since_fault = [sample for sample in measured if fault_us is None or sample.sent_us >= fault_us]
    arrivals = sorted(sample.sent_us + sample.latency_us for sample in good)
    return ProbeAnalysis(
        interval_us=interval_us,
        begin_us=measured[0].sent_us if measured else 0,
        end_us=measured[-1].sent_us + interval_us if measured else 0,
        sent=len(measured),
        ok=len(good),
        outcomes=dict(sorted(Counter(sample.outcome.value for sample in ordered).items())),
        outages=find_outages(ordered, interval_us, blind),
        blind=blind,
        latency=summarize_distribution([sample.latency_us for sample in good]),
        lateness=summarize_distribution([sample.late_us for sample in ordered if sample.outcome is not Outcome.LOCAL]),
        longest_silence_us=max((after - before for before, after in zip(arrivals, arrivals[1:])), default=0),
        holder_periods=holder_periods,
        moves=count_moves(holder_periods),
        two_holders_us=sum_two_holders_us(since_fault, interval_us),
        has_session=bool(_count_with_detail(ordered, "has_session")),
        lost_sessions=_count_with_detail(ordered, "lost_session"),
        stale_us=_count_with_detail([sample for sample in since_fault if not is_lost(sample)], "entry") * interval_us,
    )


def list_state_segments(
    samples: Sequence[Sample], interval_us: int, blind: Sequence[Span]
) -> list[tuple[int, int, str]]:
    """Condense samples into adjacent segments (begin_us, end_us, "ok" | "lost" | "blind"), to keep a report small."""
    marks = [(sample.sent_us, "lost" if is_lost(sample) else "ok") for sample in samples if not is_blind(sample)]
    marks += [(span.begin_us, "blind") for span in blind]
    marks.sort()
    segments: list[tuple[int, int, str]] = []
    for index, (begin_us, state) in enumerate(marks):
        end_us = marks[index + 1][0] if index + 1 < len(marks) else begin_us + interval_us
        if segments and segments[-1][2] == state:
            segments[-1] = (segments[-1][0], end_us, state)
        else:
            segments.append((begin_us, end_us, state))
    return segments


def compute_latency_bins(samples: Sequence[Sample], begin_us: int, end_us: int, count: int) -> list[int]:
    """Return the highest latency of good answers per bin, microseconds; -1 for a bin without any."""
    bins = [-1] * count
    width = max(1, end_us - begin_us)
    for sample in samples:
        if begin_us <= sample.sent_us < end_us and not is_lost(sample) and not is_blind(sample):
            index = min(count - 1, (sample.sent_us - begin_us) * count // width)
            bins[index] = max(bins[index], sample.latency_us)
    return bins
