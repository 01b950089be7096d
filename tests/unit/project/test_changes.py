# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of what a change needs."""

from __future__ import annotations

import re
from fnmatch import filter as filter_names
from pathlib import Path

import pytest
from changes import ROOT, SYSTEMS, expand_stages, list_needed_stages, name_systems, read_groups, read_table
from steadfast_examples import EXAMPLES


def test_each_pattern_of_the_table_matches_a_file_or_a_stage(own_files: list[Path]) -> None:
    paths = [name_systems(str(path)) for path in own_files]
    assert len(read_table()) > 10
    for patterns, words in read_table():
        for pattern in patterns:
            assert any(filter_names(paths, pattern.replace("SYSTEM", system)) for system in SYSTEMS), pattern
        for word in words:
            assert any(expand_stages(word, system) for system in SYSTEMS), word


@pytest.mark.parametrize("system", SYSTEMS)
def test_a_change_in_one_system_needs_no_other_system(own_files: list[Path], system: str) -> None:
    paths = [str(path) for path in own_files]
    system_paths = [
        path for path in paths if [name for name in SYSTEMS if f"/{name}" in name_systems(path)] == [system]
    ]
    product = [
        path for path in system_paths if path.startswith(("roles/", "plugins/", "playbooks/", "docs/", "molecule/"))
    ]
    # These belong to both heartbeat and Pacemaker.
    product = [path for path in product if not re.search("/daemon/migrate/|heartbeat_to_pacemaker", path)]
    assert len(product) > 50
    others = set(SYSTEMS) - {system}
    for path in product:
        assert [stage for stage in list_needed_stages([path]) if any(name in stage for name in others)] == [], path
    assert any(stage.startswith(f"long-{system}") for stage in list_needed_stages(product))


@pytest.mark.parametrize(
    "path", ["roles/cluster/tasks/main.yml", "plugins/module_utils/host/files.py", "plugins/new/x"]
)
def test_shared_code_needs_the_gate_and_the_list_of_keepalived(path: str) -> None:
    assert list_needed_stages([path]) == [*read_groups()["GATE"], "long-keepalived"]


@pytest.mark.parametrize("example", EXAMPLES)
def test_a_page_whose_example_is_tested_counts_as_code(example: str) -> None:
    assert f"example-{example}" in list_needed_stages([EXAMPLES[example][0]])


def test_a_playbook_that_only_scenarios_of_other_systems_run_needs_one_of_them(own_files: list[Path]) -> None:
    scenarios: dict[str, set[str]] = {}
    for path in own_files:
        if path.parts[0] == "molecule" and path.suffix == ".yml" and path.parts[1].startswith(SYSTEMS):
            for name in re.findall(r"playbook: (?:steadfast\.ha\.)?(\w+)", (ROOT / path).read_text(encoding="utf-8")):
                scenarios.setdefault(f"playbooks/{name}.yml", set()).add(path.parts[1])
    playbooks = [path for path in scenarios if (ROOT / path).exists() and Path(path).name.startswith(SYSTEMS)]
    assert len(playbooks) > 15
    for playbook in playbooks:
        assert scenarios[playbook] & {stage.partition("-")[2] for stage in list_needed_stages([playbook])}, playbook


def test_a_slow_unit_test_runs_when_its_file_changes(own_files: list[Path]) -> None:
    tests = [path for path in own_files if path.is_relative_to("tests/unit") and path.suffix == ".py"]
    slow = [path for path in tests if re.search(r"pytest\.mark\.slow", (ROOT / path).read_text(encoding="utf-8"))]
    assert slow
    assert [path for path in slow if "slow-unit" not in list_needed_stages([str(path)])] == []


@pytest.mark.parametrize("path", [".gitignore", "LICENSE", "CONTRIBUTING.md", "tests/unit/host/test_files.py"])
def test_what_no_cluster_sees_needs_only_the_quick_checks(path: str) -> None:
    assert list_needed_stages([path]) == ["lint", "unit"]
