# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The measures of a probe, and the budgets that limit them.

Measures are integers: microseconds for durations, and counts otherwise. Operators write budgets in milliseconds, so
the duration ``outage_us`` has the budget key ``outage_ms``.
"""

from __future__ import annotations

import difflib
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Union

from .timeline import ProbeAnalysis
from .writes import WriteSummary

BLIND_MS = 100.0
#: An outage is exact to one interval of its probe. Up to this interval, no verdict minds that.
COARSE_MS = 200
EVERY_PROBE = "*"
#: As operators write them: name or kind of a probe, or ``*`` -> the outage in milliseconds, or measure -> limit.
Budgets = Mapping[str, Union[float, Mapping[str, float]]]


@dataclass(frozen=True)
class Measure:
    """One measurable thing."""

    name: str
    budget_key: str
    label: str
    is_duration: bool
    is_exact: bool = False
    """Blind time cannot change this measure: a write that was not sent is not lost, and a lost session shows at the
    next request."""
    why_untested: str = "this probe does not measure that"

    def format_value(self, value: int) -> str:
        """Return the value with its unit, for people."""
        return format_duration(value) if self.is_duration else f"{value:,}".replace(",", "\u202f")

    def convert_budget(self, value: float) -> int:
        """Return a budget as the operator wrote it, in the measure's own unit."""
        return round(value * 1000) if self.is_duration else round(value)


def format_duration(value: int) -> str:
    """Format microseconds with a suitable unit: 0 ms, 0.4 ms, 12 ms, 1 234 ms, 12.3 s."""
    if value == 0:
        return "0 ms"
    sign, size = ("−", -value) if value < 0 else ("", value)
    if size < 10_000:
        return f"{sign}{size / 1000:.1f} ms".replace(".0 ms", " ms")
    if size < 10_000_000:
        return f"{sign}{round(size / 1000):,} ms".replace(",", "\u202f")
    return f"{sign}{size / 1_000_000:.1f} s"


#: whether the cluster has recovered. It has no value and no budget, and is reported only if it fails.
HEALTH = Measure("health", "", "health", False)
_NO_SESSION = "the page gave the probe no session. Ask a page that does"
_NO_WRITE = "the probe has no write that it can read back"
_NO_COPY = "no replica has confirmed a write of the probe"
_ROWS = (
    HEALTH,
    Measure("outage_us", "outage_ms", "outage", True),
    Measure("longest_outage_us", "longest_outage_ms", "longest outage", True),
    Measure("errors", "errors", "attempts lost", False),
    Measure("wrong", "wrong", "wrong answers", False),
    Measure(
        "lost_sessions",
        "lost_sessions",
        "sessions lost (ids, not values)",
        False,
        is_exact=True,
        why_untested=_NO_SESSION,
    ),
    Measure("lost_writes", "lost_writes", "acknowledged writes lost", False, is_exact=True, why_untested=_NO_WRITE),
    Measure(
        "lost_protected_writes",
        "lost_protected_writes",
        "protected writes lost",
        False,
        is_exact=True,
        why_untested=_NO_COPY,
    ),
    Measure("duplicates", "duplicates", "writes that are there twice", False, is_exact=True, why_untested=_NO_WRITE),
    Measure(
        "unpromised_writes",
        "unpromised_writes",
        "writes kept without acknowledgement",
        False,
        is_exact=True,
        why_untested=_NO_WRITE,
    ),
    Measure("two_holders_us", "two_holders_ms", "time with two holders", True),
    Measure("stale_us", "stale_ms", "time with a stale neighbour entry", True),
    Measure("moves", "moves", "moves", False),
    Measure("latency_p99_us", "latency_p99_ms", "latency, 99th percentile", True),
    Measure("silence_us", "silence_ms", "longest time between two answers", True),
)

MEASURES: Mapping[str, Measure] = {measure.name: measure for measure in _ROWS}


def collect_write_measures(writes: WriteSummary) -> dict[str, int]:
    """Return the measures of a probe whose writes have been read back."""
    if not writes.acknowledged:
        return {}
    protected = {"lost_protected_writes": len(writes.lost_protected)} if writes.protected else {}
    return {
        **protected,
        "lost_writes": len(writes.lost),
        "duplicates": len(writes.duplicates),
        "unpromised_writes": len(writes.unacknowledged),
    }


def collect_measures(analysis: ProbeAnalysis, kind: str = "") -> dict[str, int]:
    """Return the measures that follow from the samples of a probe of this kind."""
    measures = {
        "outage_us": analysis.outage_us,
        "longest_outage_us": analysis.longest_outage_us,
        "errors": analysis.lost,
        "wrong": analysis.outcomes.get("wrong", 0),
        "latency_p99_us": analysis.latency["p99"],
        "silence_us": analysis.longest_silence_us,
    }
    if analysis.holder_periods:
        measures["moves"] = analysis.moves
        measures["two_holders_us"] = analysis.two_holders_us
    if analysis.has_session or analysis.lost_sessions:
        measures["lost_sessions"] = analysis.lost_sessions
    if kind == "neighbour":
        measures["stale_us"] = analysis.stale_us
    return measures


class BudgetError(ValueError):
    """A budget is invalid. ``errors`` lists all errors."""

    def __init__(self, errors: list[str]) -> None:
        super().__init__("; ".join(errors))
        self.errors = errors


@dataclass(frozen=True)
class Budget:
    """Limits for one probe, in the measures' own units."""

    limits: Mapping[str, int] = field(default_factory=dict)
    blind_us: int = round(BLIND_MS * 1000)
    """The tolerated blind time. If there is more, and it could hide an outage that exceeds a limit,
    the verdict is inconclusive."""


def parse_budgets(raw: Budgets) -> dict[str, Budget]:
    """Parse the budgets of the operator. Keys: a probe's name, a kind of probe, or ``*``.

    Values: a number, the outage in ms; or ``{outage_ms: …, errors: …, blind_ms: …}``.
    Raises BudgetError naming every mistake.
    """
    keys = {measure.budget_key: measure for measure in MEASURES.values() if measure.budget_key}
    errors: list[str] = []
    budgets: dict[str, Budget] = {}
    for probe, value in raw.items():
        raw_limits = value if isinstance(value, Mapping) else {"outage_ms": value}
        limits: dict[str, int] = {}
        blind_us = round(BLIND_MS * 1000)
        for key, limit in raw_limits.items():
            try:
                number = float(limit)
            except (TypeError, ValueError):
                errors.append(f"budget of {probe}: {key} must be a number, not {limit!r}")
                continue
            if number < 0:
                errors.append(f"budget of {probe}: {key} is negative")
            elif key == "blind_ms":
                blind_us = round(number * 1000)
            elif key in keys:
                limits[keys[key].name] = keys[key].convert_budget(number)
            else:
                matches = difflib.get_close_matches(str(key), [*keys, "blind_ms"], n=1)
                hint = f"did you mean {matches[0]!r}?" if matches else f"known: {', '.join([*keys, 'blind_ms'])}"
                errors.append(f"budget of {probe}: unknown measure {key!r} - {hint}")
        budgets[str(probe)] = Budget(limits, blind_us)
    if errors:
        raise BudgetError(errors)
    return budgets


def get_budget(budgets: Mapping[str, Budget], name: str, kind: str) -> Budget:
    """Return the budget of a probe: by its name, else by its kind, else the one for every probe."""
    for key in (name, kind, EVERY_PROBE):
        if key in budgets:
            return budgets[key]
    return Budget()
