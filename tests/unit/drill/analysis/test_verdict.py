# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.drill.analysis.measures import Budget, BudgetError, get_budget, parse_budgets
from module_utils.drill.analysis.verdict import Evidence, Result, combine_results, judge_probe


def make_evidence(outage_us: int = 0, **fields: Any) -> Evidence:
    given_: dict[str, Any] = {
        "measures": {"outage_us": outage_us, "errors": 3, "moves": 1},
        "sent": 1000,
        "ok": 900,
        "recovered": True,
        "interval_us": 5_000,
        "hidden_us": 0,
        **fields,
    }
    return Evidence(**given_)


def outage_row(probe_evidence: Evidence, budget: float) -> Any:
    return judge_probe("vip", probe_evidence, parse_budgets({"vip": budget})["vip"])[0]


def test_below_at_and_over_the_budget() -> None:
    below, at, over = (outage_row(make_evidence(value), 650) for value in (535_000, 650_000, 651_000))
    assert (below.result, at.result, over.result) == (Result.PASS, Result.PASS, Result.FAIL)
    assert below.reason == "outage 535 ms, 115 ms below the budget of 650 ms"
    assert at.reason == "outage 650 ms, exactly the budget"
    assert over.reason == "outage 651 ms, 1 ms over the budget of 650 ms"


def test_without_a_budget_it_is_only_measured() -> None:
    (row,) = judge_probe("vip", make_evidence(1_000), Budget())
    assert (row.result, row.budget) == (Result.MEASURED, None)


def test_a_probe_without_attempts_cannot_pass() -> None:
    assert outage_row(make_evidence(sent=0, ok=0), 650).result is Result.INCONCLUSIVE


def test_what_never_answered_or_never_came_back_fails_whatever_the_budget() -> None:
    assert outage_row(make_evidence(10, ok=0), 10**6).result is Result.FAIL
    row = outage_row(make_evidence(10, recovered=False), 10**6)
    assert row.result is Result.FAIL
    assert "had not come back" in row.reason


def test_much_blindness_makes_a_pass_inconclusive_but_never_a_failure_a_pass() -> None:
    assert outage_row(make_evidence(500_000, hidden_us=100_000), 550).result is Result.PASS
    assert outage_row(make_evidence(500_000, hidden_us=101_000), 550).result is Result.INCONCLUSIVE
    assert outage_row(make_evidence(500_000, hidden_us=101_000), 5000).result is Result.PASS
    assert outage_row(make_evidence(600_000, hidden_us=900_000), 550).result is Result.FAIL


def test_counts_have_budgets_too() -> None:
    rows = judge_probe("vip", make_evidence(), parse_budgets({"*": {"outage_ms": 0, "errors": 2, "moves": 1}})["*"])
    assert [(row.measure, row.result) for row in rows] == [
        ("outage_us", Result.PASS),
        ("errors", Result.FAIL),
        ("moves", Result.PASS),
    ]


def test_blind_time_hides_no_lost_write_and_no_lost_session() -> None:
    """A write that was not sent cannot be lost, and a session that is lost is missed by the next request."""
    zeros = {"lost_writes": 0, "lost_sessions": 0, "moves": 0}
    blind = make_evidence(hidden_us=900_000, measures={"outage_us": 0, **zeros})
    rows = judge_probe("vip", blind, parse_budgets({"*": {"outage_ms": 5000, **zeros}})["*"])
    assert [(row.measure, row.result) for row in rows] == [
        ("outage_us", Result.PASS),
        ("lost_writes", Result.PASS),
        ("lost_sessions", Result.PASS),
        ("moves", Result.INCONCLUSIVE),
    ]


def test_a_budget_for_what_the_probe_cannot_measure_is_not_kept() -> None:
    rows = judge_probe("vip", make_evidence(), parse_budgets({"*": {"lost_writes": 0}})["*"])
    assert rows[1].result is Result.UNTESTED


def test_budgets_by_name_then_kind_then_everything() -> None:
    budgets = parse_budgets({"vip": 1, "icmp": 2, "*": 3})
    limits = [get_budget(budgets, *key).limits["outage_us"] for key in (("vip", "icmp"), ("x", "icmp"), ("x", "tcp"))]
    assert limits == [1_000, 2_000, 3_000]
    assert get_budget({}, "x", "tcp") == Budget()


def test_every_mistake_in_budgets_is_named() -> None:
    with pytest.raises(BudgetError) as caught:
        parse_budgets({"a": {"outage": 5}, "b": "much", "c": -1})
    text = "\n".join(caught.value.errors)
    assert "did you mean 'outage_ms'?" in text
    assert "'much'" in text
    assert "negative" in text


@given(st.lists(st.sampled_from(list(Result))))
def test_the_combined_result_is_the_worst(results: list[Result]) -> None:
    combined = combine_results(results)
    if Result.FAIL in results:
        assert combined is Result.FAIL
    elif Result.INCONCLUSIVE in results:
        assert combined is Result.INCONCLUSIVE
    elif Result.UNTESTED in results:
        assert combined is Result.UNTESTED
    else:
        assert (combined is Result.PASS) == (Result.PASS in results)


@pytest.mark.parametrize(
    ("outage_ms", "budget", "result"),
    [(0, 200, "inconclusive"), (1200, 1000, "inconclusive"), (0, 800, "pass"), (1800, 1000, "fail"), (0, 0, "pass")],
)
def test_a_probe_that_asks_seldom_cannot_judge_near_the_budget(outage_ms: int, budget: int, result: str) -> None:
    assert outage_row(make_evidence(1000 * outage_ms, interval_us=600_000), budget).result.value == result
