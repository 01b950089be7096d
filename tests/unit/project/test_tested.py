# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page of tested versions follows the records, and nothing else claims more."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import tested
import yaml
from results import Result, read_release_results

RUNS = tested.list_runs(read_release_results())


def read_overview(text: str) -> dict[tuple[str, str], str]:
    """Return the verdicts of the only table in a text, by test and system."""
    header, _line, *rows = (line.strip("| ").split(" | ") for line in text.splitlines() if line.startswith("|"))
    return {(row[0], system): verdict for row in rows for system, verdict in zip(header[2:], row[2:])}


def test_the_page_has_only_the_results_of_this_version() -> None:
    lines = [
        ("verbs-tomcat", "passed", "1.0.0"),
        ("long-tomcat_mod_jk", "passed", "1.1.0"),
        ("matrix-tomcat", "failed", "1.1.0"),
        ("harm-tomcat", "passed", "1.1.0"),
    ]
    results = [Result("c", test, verdict, details={"collection": ours}) for test, verdict, ours in lines]
    page = tested.render_page(results, "1.1.0")
    cells = read_overview(page)
    assert len(cells) == len(tested.ROWS) * len(tested.SYSTEMS)
    assert {cell: verdict for cell, verdict in cells.items() if verdict != "not run"} == {
        ("long list", "Tomcat with mod_jk"): "passed",
        ("fault matrix", "Tomcat with mod_jk"): "**failed**",
        ("harmful changes", "Tomcat with mod_jk"): "passed",
    }


def test_a_scenario_that_has_passed_names_its_versions() -> None:
    details = {"collection": "1.0.0", "system": "tomcat", "release": "bookworm", "ansible_core": "2.22.0"}
    results = [
        Result("c", "core-tomcat_mod_jk", "passed", details={**details, "version": "10.1.6"}),
        Result("c", "newest-tomcat_mod_jk", "failed", details={**details, "version": "11.0.2"}),
    ]
    page = tested.render_page(results, "1.0.0")
    assert "| Tomcat with mod_jk | 10.1.6 | Debian 12 | 2.22.0 |" in page
    assert "11.0.2" not in page


def test_a_role_names_only_distributions_that_have_run(project: Path) -> None:
    paths = sorted(project.glob("roles/*/meta/main.yml"))
    assert len(paths) >= len(tested.SYSTEMS)
    for path in paths:
        role = path.parents[1].name.replace("mod_jk", "tomcat")
        # The other roles take part in the scenarios of all systems.
        own_runs = [run for run in RUNS if run.system == role or role not in tested.SYSTEMS]
        platforms = yaml.safe_load(path.read_text())["galaxy_info"]["platforms"]
        assert {platform["name"] for platform in platforms} == {"Debian"}, path
        releases = {tested.DISTRIBUTIONS[version] for platform in platforms for version in platform["versions"]}
        assert releases <= {run.distribution for run in own_runs}, path


def test_each_system_has_run_on_the_oldest_and_the_newest_ansible() -> None:
    oldest, *_others, newest = tested.list_ansible_lines()
    missing = [
        (system, line)
        for system in tested.SYSTEMS
        for line in (oldest, newest)
        if not any(run.system == system and run.ansible_core.startswith(f"{line}.") for run in RUNS)
    ]
    assert missing == [], "run: make gate"


def test_a_page_that_names_another_distribution_links_to_what_was_tested(project: Path) -> None:
    pages = [project / "README.md", *project.glob("roles/*/README.md"), *project.glob("docs/systems/*.md")]
    texts = {str(page.relative_to(project)): page.read_text() for page in pages}
    naming = [name for name, text in texts.items() if re.search(r"Ubuntu|RHEL|Rocky|Enterprise Linux", text)]
    assert "README.md" in naming
    assert [name for name in naming if "tested.md" not in texts[name]] == []


def test_the_oldest_ansible_of_the_tests_is_the_one_that_is_required(project: Path) -> None:
    required = yaml.safe_load((project / "meta/runtime.yml").read_text())["requires_ansible"]
    assert required == f">={tested.list_ansible_lines()[0]}.0"


@pytest.mark.parametrize(
    ("part", "row"),
    [
        ("tests/examples/test_first_run.py::test_it[tomcat]", "first example"),
        ("molecule/tomcat_single_host/test_long_list.py::test_beside_keepalived", "long list"),
        ("tests/examples/test_verbs_maintain.py::test_beside_keepalived[tomcat]", "verbs"),
        ("tests/matrix/test_cells.py::test_it[tomcat/power/idle]", "fault matrix"),
        ("tests/harm/test_changes.py::test_it[tomcat-broken_archive]", "harmful changes"),
        ("tests/estates/test_tomcat.py::test_it", "adoption"),
    ],
)
@pytest.mark.parametrize("verdict", ["failed", "passed"])
def test_the_overview_shows_a_failed_part(part: str, row: str, verdict: str) -> None:
    overview = tested.format_overview([Result("c", part, verdict)])
    failed = [cell for cell, text in read_overview(overview).items() if text == "**failed**"]
    assert failed == ([(row, "Tomcat with mod_jk")] if verdict == "failed" else [])
