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


def play(*changed: tuple[str, str]) -> tuple[Play, ...]:
    return (Play("Cluster", changed),)


def test_the_same_changes_in_another_order_are_no_difference() -> None:
    assert differences(play(("a", "x"), ("b", "x")), play(("b", "x"), ("a", "x")), {}) == []


def test_what_check_mode_did_not_foretell_is_told() -> None:
    (told,) = differences(play(("a", "x")), play(("a", "x"), ("b", "x")), {})
    assert told == "b: 'x' changes 1 time(s), check mode said 0"


def test_what_check_mode_foretold_in_vain_is_told() -> None:
    (told,) = differences(play(("a", "x"), ("a", "x")), play(("a", "x")), {})
    assert told == "a: 'x' changes 1 time(s), check mode said 2"


def test_an_exception_excuses_its_task_on_every_host_and_no_other() -> None:
    found = differences(play(("a", "x"), ("b", "x"), ("a", "y")), play(), {"x": "reason"})
    assert found == ["a: 'y' changes 0 time(s), check mode said 1"]


def test_an_exception_that_is_not_needed_is_told() -> None:
    assert differences(play(("a", "x")), play(("a", "x")), {"x": "reason"}) == ["'x' is no exception any more"]


def test_a_role_that_plans_says_once_that_a_host_changes() -> None:
    role = "steadfast.ha.keepalived"
    done = play(("a", f"{role} : Install"), ("a", f"{role} : Start"), ("a", "x"))
    assert differences(play(("a", f"{role} : Compare"), ("a", "x")), done, {}) == []
    assert differences(play(("a", "x")), done, {}) == ["a: 'the plan' changes 1 time(s), check mode said 0"]


def test_the_first_run_of_a_name_counts(tmp_path: Path) -> None:
    for name, task in (("01-converge-check", "c"), ("02-converge", "x"), ("03-converge", "y")):
        (tmp_path / f"{name}.json").write_text(json.dumps([{"play": "Cluster", "changed": [["a", task]]}]))
    runs = Runs.read(tmp_path)
    assert runs.first("converge") == play(("a", "x"))
    assert runs.first("converge-check") == play(("a", "c"))
    with pytest.raises(LookupError, match=r"side_effect.yml has left no record"):
        runs.first("side_effect")


def recorded(directory: Path, *plays: tuple[str, str, str]) -> Runs:
    """What was read of runs of one play each: (record, play, task). The scenario's list is its core and `full`."""
    for record, name, task in plays:
        (directory / f"{record}.json").write_text(json.dumps([{"play": name, "changed": [["a", task]]}]))
    return Runs.read(directory, ("side_effect", "full"))


def test_the_full_list_follows_the_core(tmp_path: Path) -> None:
    plays = [("01-converge", "Cluster", "c"), ("02-side_effect", "Cluster", "x"), ("03-full", "Other", "y")]
    runs = recorded(tmp_path, *plays)
    assert runs.side_effects() == (Play("Cluster", (("a", "x"),)), Play("Other", (("a", "y"),)))
    assert runs.side_effects("Other", "Another") == (Play("Other", (("a", "y"),)),)
    with pytest.raises(LookupError, match=r"no play Nobody in side_effect.yml, full.yml"):
        runs.side_effects("Nobody")


def test_a_playbook_without_a_record_is_missed_by_name(tmp_path: Path) -> None:
    runs = recorded(tmp_path, ("01-converge", "Cluster", "c"), ("02-side_effect", "Cluster", "x"))
    with pytest.raises(
        LookupError, match=r"^full.yml has left no record of its run. On record: converge, side_effect$"
    ):
        runs.side_effects()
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
    for mark, name in (("Look", "Nobody"), ("Nobody", "Cluster")):
        with pytest.raises(LookupError, match="no play"):
            runs.behind(mark, name)
