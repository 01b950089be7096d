# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.drill.analysis.measures import collect_measures, format_duration
from module_utils.drill.analysis.timeline import (
    analyse_samples,
    compute_percentile,
    count_moves,
    find_holder_periods,
    sum_two_holders_us,
)
from module_utils.drill.model import Outcome, Sample


@given(st.lists(st.integers(-1000, 1000), min_size=1), st.floats(0, 1))
def test_a_percentile_is_a_measured_value_that_enough_do_not_exceed(values: list[int], share: float) -> None:
    percentile = compute_percentile(values, share)
    assert percentile in values
    # The share is taken to a hundredth of a percent.
    assert sum(value <= percentile for value in values) >= (share - 0.00006) * len(values)


def test_percentiles_of_twenty() -> None:
    values = list(range(1, 21))
    assert (compute_percentile(values, 0.95), compute_percentile(values, 0.5), compute_percentile(values, 1)) == (
        19,
        10,
        20,
    )
    assert compute_percentile([], 0.5) == 0
    with pytest.raises(ValueError, match="between 0 and 1"):
        compute_percentile(values, 95)


def make_sample(seq: int, who: str | None, outcome: Outcome = Outcome.OK, **details: object) -> Sample:
    return Sample(seq, seq * 10, 0, outcome, 1, {"who": who, **details} if who else None)


def test_holders_in_order_with_their_moves() -> None:
    rows = [
        make_sample(0, "n1"),
        make_sample(1, "n1"),
        make_sample(2, None),
        make_sample(3, "n2"),
        make_sample(4, "n1"),
    ]
    periods = find_holder_periods(rows)
    assert [(h.holder, h.begin_us, h.end_us, h.answers) for h in periods] == [
        ("n1", 0, 10, 2),
        ("n2", 30, 30, 1),
        ("n1", 40, 40, 1),
    ]
    assert count_moves(periods) == 2
    assert count_moves([]) == 0


def test_a_wrong_answer_starts_no_holder_period() -> None:
    assert find_holder_periods([make_sample(0, "n1", Outcome.WRONG)]) == []


def test_two_holders_count_by_attempt() -> None:
    rows = [make_sample(0, "n1"), make_sample(1, "n1", also=["n2"]), make_sample(2, "n1", also=["n2"])]
    assert sum_two_holders_us(rows, 10) == 20


def test_time_before_the_fault_is_not_counted() -> None:
    split = {"also": ["n2"], "entry": "n2"}
    rows = [
        make_sample(0, "n1", **split),
        make_sample(1, "n1", **split),
        make_sample(2, "n1", **split),
        make_sample(3, "n1"),
    ]
    assert (analyse_samples(rows, 10).two_holders_us, analyse_samples(rows, 10).stale_us) == (30, 30)
    since = analyse_samples(rows, 10, fault_us=20)
    assert (since.two_holders_us, since.stale_us) == (10, 10)
    assert collect_measures(since)["two_holders_us"] == 10


def test_lost_sessions_are_counted_for_session_probes() -> None:
    rows = [
        make_sample(0, "n1"),
        make_sample(1, "n2", Outcome.WRONG, lost_session=True),
        make_sample(2, "n2", Outcome.WRONG),
    ]
    analysis = analyse_samples(rows, 10)
    assert {name: collect_measures(analysis, "session")[name] for name in ("wrong", "lost_sessions")} == {
        "wrong": 2,
        "lost_sessions": 1,
    }
    assert "lost_sessions" not in collect_measures(analyse_samples(rows[:1], 10), "session")


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (0, "0 ms"),
        (400, "0.4 ms"),
        (1_000, "1 ms"),
        (9_940, "9.9 ms"),
        (12_345, "12 ms"),
        (1_234_567, "1\u202f235 ms"),
        (12_340_000, "12.3 s"),
        (-5_000, "−5 ms"),
    ],
)
def test_durations_in_the_units_people_think_in(value: int, text: str) -> None:
    assert format_duration(value) == text
