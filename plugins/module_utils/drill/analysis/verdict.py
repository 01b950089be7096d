# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares each measure with its budget, and gives a verdict with a reason."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import Enum
from typing import Optional, TypedDict

from .measures import COARSE_MS, MEASURES, Budget, Measure, format_duration


class Result(str, Enum):
    """The result of a comparison with a budget."""

    PASS = "pass"  # noqa: S105 - a name or text, no secret
    FAIL = "fail"
    INCONCLUSIVE = "inconclusive"
    """Within budget as far as it was seen, but too much was not seen."""
    UNTESTED = "untested"
    """The probe had nothing to prove a measure with: no session, no write, no replica."""
    MEASURED = "measured"
    """No budget was set."""

    def __str__(self) -> str:
        return self.value


@dataclass(frozen=True)
class Evidence:
    """What is known of one probe's run."""

    measures: Mapping[str, int]
    sent: int
    ok: int
    recovered: bool
    interval_us: int
    hidden_us: int
    """How much outage may be hidden in blind time."""
    untested: Mapping[str, str] = field(default_factory=dict)
    """Measure -> why the cluster has nothing that it could prove."""
    is_unread: bool = False
    """Writes were made, and could not be read back afterwards. They may be lost."""


class Verdict(TypedDict):
    """A ``Row`` in a report. Durations are microseconds."""

    probe: str
    measure: str
    value: Optional[int]
    budget: Optional[int]
    result: str
    reason: str


@dataclass(frozen=True)
class Row:
    """One line of the verdict."""

    probe: str
    measure: str
    value: Optional[int]
    budget: Optional[int]
    result: Result
    reason: str

    def as_dict(self) -> Verdict:
        """Return the row as plain data."""
        return {
            "probe": self.probe,
            "measure": self.measure,
            "value": self.value,
            "budget": self.budget,
            "result": self.result.value,
            "reason": self.reason,
        }


def judge_probe(probe: str, evidence: Evidence, budget: Budget) -> list[Row]:
    """Return the verdicts of a probe: first for its outage, then for each other measure that has a budget."""
    limits = dict(budget.limits)
    rows = [_judge_outage(probe, evidence, limits.pop("outage_us", None), budget)]
    for name, limit in limits.items():
        row = _judge_measure(probe, MEASURES[name], limit, evidence, budget)
        if name not in evidence.untested or row.result in (Result.FAIL, Result.INCONCLUSIVE):
            rows.append(row)
    judged = {row.measure for row in rows}
    for name, cause in evidence.untested.items():
        if name not in judged:
            rows.append(_build_untested(probe, MEASURES[name], limits.get(name), cause))
    return rows


def judge_unasked(service: str, cause: str) -> Row:
    """Return the verdict for a service that no probe has asked."""
    return _build_untested(service, MEASURES["outage_us"], None, cause)


def combine_results(results: Iterable[Result]) -> Result:
    """Return the worst of the results. It is "measured" only if none of them had a budget."""
    distinct = set(results)
    for result in (Result.FAIL, Result.INCONCLUSIVE, Result.UNTESTED, Result.PASS):
        if result in distinct:
            return result
    return Result.MEASURED


def _build_untested(probe: str, measure: Measure, limit: Optional[int], cause: str) -> Row:
    return Row(probe, measure.name, None, limit, Result.UNTESTED, f"{measure.label}: not tested: {cause}")


def _judge_outage(probe: str, evidence: Evidence, limit: Optional[int], budget: Budget) -> Row:
    measure = MEASURES["outage_us"]
    value = evidence.measures.get("outage_us", 0)
    if not evidence.sent:
        return Row(probe, measure.name, None, limit, Result.INCONCLUSIVE, "not one attempt was made: nothing is known")
    if not evidence.ok:
        return Row(probe, measure.name, value, limit, Result.FAIL, "the service never answered during this run")
    if not evidence.recovered:
        reason = f"the service was away for {format_duration(value)} and had not come back when the run ended"
        return Row(probe, measure.name, value, limit, Result.FAIL, reason)
    # A budget of 0 asks only that no attempt is lost.
    if limit and evidence.interval_us > max(1000 * COARSE_MS, abs(value - limit)):
        reason = (
            f"one probe every {format_duration(evidence.interval_us)} cannot tell an outage of "
            f"{format_duration(value)} from the budget of {format_duration(limit)}. Ask more often"
        )
        return Row(probe, measure.name, value, limit, Result.INCONCLUSIVE, reason)
    return _judge_measure(probe, measure, limit, evidence, budget)


def _judge_measure(probe: str, measure: Measure, limit: Optional[int], evidence: Evidence, budget: Budget) -> Row:
    value = evidence.measures.get(measure.name)
    if value is None and evidence.is_unread:
        reason = f"{measure.label}: not tested: the writes could not be read back, and may be lost"
        return Row(probe, measure.name, None, limit, Result.INCONCLUSIVE, reason)
    if value is None:
        return _build_untested(probe, measure, limit, measure.why_untested)
    value_text = measure.format_value(value)
    if limit is None:
        return Row(probe, measure.name, value, None, Result.MEASURED, f"{measure.label} {value_text}, no budget set")
    if value > limit:
        reason = (
            f"{measure.label} {value_text}, "
            f"{measure.format_value(value - limit)} over the budget of {measure.format_value(limit)}"
        )
        return Row(probe, measure.name, value, limit, Result.FAIL, reason)
    if evidence.hidden_us > budget.blind_us and _can_hide_breach(measure, value, limit, evidence):
        reason = (
            f"the client is too busy for one probe every {format_duration(evidence.interval_us)}: "
            "it did not measure for "
            f"{format_duration(evidence.hidden_us)}. With {measure.label} {value_text}, "
            "that could hide more than the budget of "
            f"{measure.format_value(limit)}"
        )
        return Row(probe, measure.name, value, limit, Result.INCONCLUSIVE, reason)
    return Row(probe, measure.name, value, limit, Result.PASS, _describe_pass(measure, value, limit, evidence))


def _can_hide_breach(measure: Measure, value: int, limit: int, evidence: Evidence) -> bool:
    """Return whether the value could exceed its limit if clients had an outage while the probe did not measure."""
    if measure.is_exact:
        return False
    hidden = evidence.hidden_us if measure.is_duration else evidence.hidden_us // max(1, evidence.interval_us)
    return value + hidden > limit


def _describe_pass(measure: Measure, value: int, limit: int, evidence: Evidence) -> str:
    if measure.name == "outage_us" and value == 0:
        return (
            f"no attempt was lost (one every {format_duration(evidence.interval_us)}); "
            f"budget {measure.format_value(limit)}"
        )
    if value == limit:
        return f"{measure.label} {measure.format_value(value)}, exactly the budget"
    below = measure.format_value(limit - value)
    return f"{measure.label} {measure.format_value(value)}, {below} below the budget of {measure.format_value(limit)}"
