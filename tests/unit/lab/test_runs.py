# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of playbook runs, and the comparison of a run in check mode with the real one."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import pytest
from steadfast_runs import Play, Runs, differences

if TYPE_CHECKING:
    from pathlib import Path


def make_plays(*changed: tuple[str, str]) -> tuple[Play, ...]:
    return (Play("Cluster", changed),)


def test_the_same_changes_in_another_order_are_no_difference() -> None:
    assert differences(make_plays(("a", "x"), ("b", "x")), make_plays(("b", "x"), ("a", "x"))) == []


def test_a_change_that_check_mode_missed_is_reported() -> None:
    (message,) = differences(make_plays(("a", "x")), make_plays(("a", "x"), ("b", "x")))
    assert message == "b: 'x' changes 1 time(s), check mode predicted 0"


def test_a_change_only_in_check_mode_is_reported() -> None:
    (message,) = differences(make_plays(("a", "x"), ("a", "x")), make_plays(("a", "x")))
    assert message == "a: 'x' changes 1 time(s), check mode predicted 2"


def test_a_role_that_plans_says_once_that_a_host_changes() -> None:
    role = "steadfast.ha.keepalived"
    done = make_plays(("a", f"{role} : Install"), ("a", f"{role} : Start"), ("a", "x"))
    assert differences(make_plays(("a", f"{role} : Compare"), ("a", "x")), done) == []
    assert differences(make_plays(("a", "x")), done) == ["a: 'the plan' changes 1 time(s), check mode predicted 0"]


def test_the_first_run_of_a_name_counts(tmp_path: Path) -> None:
    for name, task in (("01-converge-check", "c"), ("02-converge", "x"), ("03-converge", "y")):
        (tmp_path / f"{name}.json").write_text(json.dumps([{"play": "Cluster", "changed": [["a", task]]}]))
    runs = Runs.read(tmp_path)
    assert runs.first("converge") == make_plays(("a", "x"))
    assert runs.first("converge-check") == make_plays(("a", "c"))
    with pytest.raises(LookupError, match=r"side_effect.yml has left no record"):
        runs.first("side_effect")


def record_runs(directory: Path, *plays: tuple[str, str, str]) -> Runs:
    """Write and read back runs of one play each: (record, play, task)."""
    for record, name, task in plays:
        (directory / f"{record}.json").write_text(json.dumps([{"play": name, "changed": [["a", task]]}]))
    return Runs.read(directory)


def test_the_side_effects_are_the_plays_of_one_playbook(tmp_path: Path) -> None:
    plays = [("01-converge", "Cluster", "c"), ("02-side_effect", "Cluster", "x"), ("03-drain", "Other", "y")]
    runs = record_runs(tmp_path, *plays)
    assert runs.side_effects() == (Play("Cluster", (("a", "x"),)),)
    assert Runs(runs.runs, "drain").side_effects("Other", "Another") == (Play("Other", (("a", "y"),)),)
    with pytest.raises(LookupError, match=r"no play Other in side_effect.yml"):
        runs.side_effects("Other")


def test_the_error_for_a_missing_record_names_the_playbook(tmp_path: Path) -> None:
    runs = record_runs(tmp_path, ("01-converge", "Cluster", "c"), ("02-side_effect", "Cluster", "x"))
    with pytest.raises(
        LookupError, match=r"^drain.yml has left no record of its run. On record: converge, side_effect$"
    ):
        Runs(runs.runs, "drain").side_effects()
    with pytest.raises(LookupError, match=r"^converge.yml in check mode has left no record"):
        runs.first("converge-check")
    with pytest.raises(LookupError, match=r"^side_effect.yml has left no record of its run. On record: nothing$"):
        Runs.read(tmp_path / "nowhere").side_effects()


def test_a_play_is_found_by_the_one_before_it(tmp_path: Path) -> None:
    plays = [("Cluster", "x"), ("Look", "y"), ("Other", "z"), ("Cluster", "w"), ("Cluster", "v")]
    text = json.dumps([{"play": name, "changed": [["a", task]]} for name, task in plays])
    (tmp_path / "01-side_effect.json").write_text(text)
    runs = Runs.read(tmp_path)
    assert runs.behind("Look", "Cluster") == Play("Cluster", (("a", "w"),))
    for mark, name in (("Look", "Missing"), ("Missing", "Cluster")):
        with pytest.raises(LookupError, match="no play"):
            runs.behind(mark, name)
