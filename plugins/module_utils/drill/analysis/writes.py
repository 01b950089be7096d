# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the writes of a probe with what was read back afterwards.

Each attempt writes its own number. An acknowledged write must be stored. Any other write may be stored or not.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Optional

from ..model import Outcome, Sample


@dataclass(frozen=True)
class WriteSummary:
    """What became of the writes of one probe."""

    acknowledged: int
    lost: Sequence[int]
    """Acknowledged, but not stored."""
    duplicates: Sequence[int]
    """Stored more than once."""
    unacknowledged: Sequence[int]
    """Stored, but not acknowledged. That is allowed, but a client that repeats such a write writes twice."""
    foreign: Sequence[int]
    """Stored, but never written in this run: the store was not empty, or mixes runs up."""
    protected: Optional[int] = None
    """How many writes were replicated before they were acknowledged. None if the probe did not ask for that."""
    lost_protected: Sequence[int] = ()
    """Replicated, acknowledged, but not stored."""


def compare_writes(samples: Iterable[Sample], stored: Iterable[int]) -> WriteSummary:
    """Compare the attempts with what was read back, in any order and with repetitions."""
    written: set[int] = set()
    acknowledged: set[int] = set()
    protected: dict[int, bool] = {}
    for sample in samples:
        written.add(sample.seq)
        if sample.outcome is Outcome.OK:
            acknowledged.add(sample.seq)
            if sample.detail and "protected" in sample.detail:
                protected[sample.seq] = bool(sample.detail["protected"])
    counts = Counter(stored)
    return WriteSummary(
        acknowledged=len(acknowledged),
        lost=sorted(acknowledged - set(counts)),
        duplicates=sorted(number for number, count in counts.items() if count > 1),
        unacknowledged=sorted((set(counts) & written) - acknowledged),
        foreign=sorted(set(counts) - written),
        protected=sum(protected.values()) if protected else None,
        lost_protected=sorted(
            number for number, is_protected in protected.items() if is_protected and number not in counts
        ),
    )
