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
    own = [path for path in paths if [name for name in SYSTEMS if f"/{name}" in name_systems(path)] == [system]]
    product = [path for path in own if path.startswith(("roles/", "plugins/", "playbooks/", "docs/", "molecule/"))]
    # It converts the files of heartbeat for Pacemaker.
    product = [path for path in product if "/daemon/migrate/" not in path]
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


def test_a_slow_unit_test_runs_when_its_file_changes(own_files: list[Path]) -> None:
    tests = [path for path in own_files if path.is_relative_to("tests/unit") and path.suffix == ".py"]
    slow = [path for path in tests if re.search(r"pytest\.mark\.slow", (ROOT / path).read_text(encoding="utf-8"))]
    assert slow
    assert [path for path in slow if "slow-unit" not in list_needed_stages([str(path)])] == []


@pytest.mark.parametrize("path", [".gitignore", "LICENSE", "CONTRIBUTING.md", "tests/unit/host/test_files.py"])
def test_what_no_cluster_sees_needs_only_the_quick_checks(path: str) -> None:
    assert list_needed_stages([path]) == ["lint", "unit"]
