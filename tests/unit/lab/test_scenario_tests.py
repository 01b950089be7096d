# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of scenarios cannot be passed over: a missing record fails, and only the full list may be left out."""

from __future__ import annotations

import ast
import json
from typing import TYPE_CHECKING

import pytest
import yaml

if TYPE_CHECKING:
    from pathlib import Path

pytest_plugins = ["pytester"]

#: Tests as scenarios have them, of what the side effects have left.
TESTS = """
import pytest

def test_runs(runs):
    assert runs.side_effects("Cluster")

def test_drills(drills):
    assert drills

@pytest.mark.full_list
def test_long(drills):
    assert drills
"""


@pytest.fixture
def scenario(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> pytest.Pytester:
    """Return a scenario whose sequence is through, without any record."""
    pytester.makepyfile(TESTS)
    monkeypatch.setenv("STEADFAST_PROOF", str(pytester.path / "proof"))
    monkeypatch.delenv("STEADFAST_FULL", raising=False)
    return pytester


def run_tests(scenario: pytest.Pytester) -> pytest.RunResult:
    return scenario.runpytest_inprocess("-p", "steadfast_testing", "-p", "no:cacheprovider", "-rs")


def write_records(scenario: pytest.Pytester) -> None:
    """Write the records that side_effect.yml would write."""
    proof = scenario.path / "proof"
    (proof / "runs").mkdir(parents=True)
    (proof / "runs" / "001-side_effect.json").write_text(json.dumps([{"play": "Cluster", "changed": []}]))
    (proof / "report.json").write_text(json.dumps({"runs": [{"title": "Power loss"}]}))


def test_a_missing_record_fails_and_names_the_playbook(scenario: pytest.Pytester) -> None:
    result = run_tests(scenario)
    result.assert_outcomes(failed=1, errors=1, skipped=1)
    result.stdout.fnmatch_lines(
        [
            "*report.json is missing: the drills of side_effect.yml have to write it",
            "*side_effect.yml has left no record of its run. On record: nothing",
            "SKIPPED*only in the full list: STEADFAST_FULL=1",
        ]
    )


def test_a_test_of_the_full_list_runs_on_request(scenario: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    write_records(scenario)
    run_tests(scenario).assert_outcomes(passed=2, skipped=1)
    monkeypatch.setenv("STEADFAST_FULL", "True")
    run_tests(scenario).assert_outcomes(passed=3)


def test_a_report_without_drills_is_an_error(scenario: pytest.Pytester) -> None:
    write_records(scenario)
    (scenario.path / "proof" / "report.json").write_text('{"runs": []}')
    run_tests(scenario).assert_outcomes(passed=1, errors=1, skipped=1)


def test_without_the_place_of_the_records_nothing_passes(
    scenario: pytest.Pytester, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("STEADFAST_PROOF")
    result = run_tests(scenario)
    result.assert_outcomes(errors=2, skipped=1)
    result.stdout.fnmatch_lines(["*set the directory of the scenario's records*"])


def list_scenarios(project: Path) -> list[Path]:
    directories = sorted(path.parent for path in (project / "molecule").glob("*/molecule.yml"))
    assert directories
    return directories


def test_what_the_side_effects_have_left_is_looked_at_after_them(project: Path) -> None:
    config = yaml.safe_load((project / ".config" / "molecule" / "config.yml").read_text())
    sequence = [step.split() for step in config["scenario"]["test_sequence"]]
    tests = [step for step in sequence if step[0] in ("side_effect", "verify")]
    assert [step[0] for step in tests] == ["side_effect", "verify"]
    assert tests[1] == ["verify", "../lab/tests", "tests", "tests_after"]
    assert config["verifier"]["directory"] == "tests"
    for scenario in list_scenarios(project):
        scenario_config = yaml.safe_load((scenario / "molecule.yml").read_text()) or {}
        if (scenario / "side_effect.yml").exists():
            assert not scenario_config.keys() & {"scenario", "verifier"}, scenario
            directories = ["../lab/tests", "tests", "tests_after"]
        else:  # its tests break the cluster themselves
            assert "verify" in scenario_config["scenario"]["test_sequence"], scenario
            assert not (scenario / "tests_after").exists(), scenario
            directories = ["tests"]
        for directory in directories:
            # Molecule passes over a directory that is not there
            assert list((scenario / directory).glob("test_*.py")), scenario / directory


def test_no_test_of_a_scenario_skips_itself(project: Path) -> None:
    """`@pytest.mark.full_list` is the one way, as a record that is missing looks like a reason to skip."""
    words = {"skip", "skipif", "importorskip", "xfail"}
    for scenario in list_scenarios(project):
        for path in scenario.rglob("test_*.py"):
            tree = ast.parse(path.read_text())
            used = {node.attr for node in ast.walk(tree) if isinstance(node, ast.Attribute)}
            used |= {alias.name for node in ast.walk(tree) if isinstance(node, ast.ImportFrom) for alias in node.names}
            assert not used & words, path


def test_a_scenario_with_a_long_list_has_all_its_long_tests_there(project: Path) -> None:
    """Its core never runs with STEADFAST_FULL, so a test with the mark would always be skipped."""
    lists = list(project.glob("molecule/*/test_long_list.py"))
    assert lists
    for long_list in lists:
        assert "\npytestmark = pytest.mark.logged\n" in long_list.read_text(), long_list
        assert [path for path in long_list.parent.rglob("test_*.py") if "full_list" in path.read_text()] == []


def list_named_playbooks(path: Path) -> set[str]:
    """Return the strings of a Python or YAML file that end in `.yml`. A comment does not count."""
    if path.suffix == ".py":
        values = [node.value for node in ast.walk(ast.parse(path.read_text())) if isinstance(node, ast.Constant)]
    else:
        events = yaml.parse(path.read_text(), Loader=yaml.CSafeLoader)
        values = [event.value for event in events if isinstance(event, yaml.ScalarEvent)]
    return {value for value in values if isinstance(value, str) and value.endswith(".yml")}


def find_unused_playbooks(scenario: Path) -> set[str]:
    """Return the playbooks that neither Molecule nor a test runs, itself or through other playbooks."""
    unused = {path.name for path in scenario.glob("*.yml")}
    used = {"molecule.yml", "lab.yml", "converge.yml", "side_effect.yml"}
    if (scenario / "test_long_list.py").exists():
        used.add("baseline.yml")
    for path in scenario.rglob("*.py"):
        used |= list_named_playbooks(path)
    while reached := used & unused:
        unused -= reached
        for name in reached:
            used |= list_named_playbooks(scenario / name)
    return unused


def test_a_playbook_that_only_a_comment_or_an_unused_playbook_names_is_unused(tmp_path: Path) -> None:
    files = {
        "test_long_list.py": 'cluster.play("drain.yml")  # dropped.yml',
        "drain.yml": "- import_playbook: record.yml  # dropped.yml",
        "record.yml": "[]",
        "dropped.yml": "- import_playbook: steps.yml",
        "steps.yml": "[]",
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    assert find_unused_playbooks(tmp_path) == {"dropped.yml", "steps.yml"}


def test_each_playbook_of_a_scenario_is_used(project: Path) -> None:
    scenarios = list_scenarios(project)
    assert [f"{scenario.name}/{name}" for scenario in scenarios for name in find_unused_playbooks(scenario)] == []
