# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from hypothesis import given
from hypothesis import strategies as st
from module_utils.drill.analysis.measures import collect_write_measures, parse_budgets
from module_utils.drill.analysis.writes import compare_writes
from module_utils.drill.model import Outcome, Sample
from module_utils.drill.probe.samples import Recording, from_ranges, to_ranges
from module_utils.drill.report.build import Fault, RunInput, build_run

Make = Callable[..., dict[str, Any]]


def make_writes(*outcomes: Outcome) -> list[Sample]:
    return [Sample(seq, seq * 1000, 0, outcome, 10) for seq, outcome in enumerate(outcomes)]


def test_writes_are_classified_as_lost_duplicated_unacknowledged_or_foreign() -> None:
    samples = make_writes(Outcome.OK, Outcome.OK, Outcome.OK, Outcome.TIMEOUT, Outcome.TIMEOUT, Outcome.LOCAL)
    summary = compare_writes(samples, [0, 2, 2, 3, 77])
    assert (summary.acknowledged, summary.lost, summary.duplicates) == (3, [1], [2])
    assert (summary.unacknowledged, summary.foreign) == ([3], [77])


@given(st.lists(st.sampled_from([Outcome.OK, Outcome.TIMEOUT]), max_size=40), st.lists(st.integers(0, 45), max_size=60))
def test_each_acknowledged_write_is_either_stored_or_lost(outcomes: list[Outcome], stored: list[int]) -> None:
    samples = make_writes(*outcomes)
    summary = compare_writes(samples, stored)
    kept = {sample.seq for sample in samples if sample.outcome is Outcome.OK} & set(stored)
    assert len(kept) + len(summary.lost) == summary.acknowledged
    assert not set(summary.lost) & set(stored)
    assert kept | set(summary.unacknowledged) | set(summary.foreign) == set(stored)
    assert sum(stored.count(number) > 1 for number in set(stored)) == len(summary.duplicates)


@given(st.lists(st.integers(0, 200)))
def test_ranges_keep_repeated_numbers(numbers: list[int]) -> None:
    assert from_ranges(to_ranges(numbers)) == sorted(numbers)


def test_a_long_row_is_one_range() -> None:
    assert to_ranges(range(100_000)) == [[0, 99_999]]
    assert to_ranges([4, 5, 5, 6]) == [[4, 5], [5, 6]]


def test_protected_writes_are_accounted_for_apart() -> None:
    details = [{"protected": True}, {"protected": True}, {"protected": False}, {"protected": False}]
    samples = [sample._replace(detail=detail) for sample, detail in zip(make_writes(*[Outcome.OK] * 4), details)]
    summary = compare_writes(samples, [0, 2])
    assert (summary.acknowledged, summary.protected, summary.lost, summary.lost_protected) == (4, 2, [1, 3], [1])
    assert collect_write_measures(summary)["lost_protected_writes"] == 1
    # Without WAIT, protected writes are not measured, and a budget for them does not pass.
    silent = compare_writes(make_writes(Outcome.OK), [0])
    assert silent.protected is None
    assert "lost_protected_writes" not in collect_write_measures(silent)


def run_with(readback: dict[str, Any] | None) -> dict[str, Any]:
    header = {"run_id": "w", "wall_ns": 0, "probes": [{"name": "cart", "kind": "command", "target": "cart"}]}
    header.update(dict.fromkeys(("host", "kernel", "python", "version"), ""))
    header["probes"][0].update(interval_ms=1, timeout_ms=5)  # type: ignore[index]
    recording = Recording(header, [make_writes(Outcome.OK, Outcome.OK, Outcome.TIMEOUT, Outcome.OK)])
    if readback is not None:
        recording = replace(recording, readbacks={0: readback})
    budgets = parse_budgets({"*": {"outage_ms": 100, "lost_writes": 0, "duplicates": 0}})
    return build_run(RunInput("w", "Writes", Fault("none", "n", 0), recording, budgets=budgets))


def test_a_lost_write_fails_the_drill_and_is_named() -> None:
    run = run_with({"numbers": [0, 2, 3]})
    results = {row["measure"]: row["result"] for row in run["verdicts"]}
    assert results == {"outage_us": "pass", "lost_writes": "fail", "duplicates": "pass"}
    assert "cart: 3 writes were acknowledged, 1 of them are lost" in run["notes"]
    assert "cart: lost: 1" in run["notes"]
    assert run["verdict"] == "fail"


def test_writes_that_were_not_read_back_prove_nothing() -> None:
    for readback, result in ((None, "untested"), ({"error": "connection refused"}, "inconclusive")):
        run = run_with(readback)
        assert {row["measure"]: row["result"] for row in run["verdicts"]}["lost_writes"] == run["verdict"] == result
    assert run["notes"] == ["cart: the writes could not be read back: connection refused"]
