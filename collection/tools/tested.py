# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes docs/tested.md from the log of results: what has run, on which versions, and what was only rendered."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Sequence
from pathlib import Path

import jinja2
import yaml
from changes import name_systems
from results import Result, read_results

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs" / "tested.md"
RENDERED = ROOT / "tests" / "platforms" / "rendered.yml"
TEMPLATE = Path(__file__).with_name("tested.md.j2")
#: a column of the first table -> the kinds of stages that count for it
COLUMNS = {
    "first example": ("example",),
    "core scenario": ("core", "oldest", "newest"),
    "long list": ("long", "other-debian"),
    "verbs": ("verbs",),
    "fault matrix": ("matrix",),
    "adoption": ("estates",),
    "upgrade from the last release": ("upgrade",),
    "stand-in for EL 9": ("el9",),
    "stand-in for Ubuntu": ("ubuntu",),
}
#: how the name of a single test begins -> its column. The first that fits counts.
PART_COLUMNS = {
    "tests/examples/test_verbs": "verbs",
    "tests/examples/": "first example",
    "molecule/": "long list",
    "tests/matrix/": "fault matrix",
    "tests/estates/": "adoption",
    "tests/upgrade/": "upgrade from the last release",
}
SYSTEMS = {
    "heartbeat": "heartbeat",
    "keepalived": "keepalived",
    "pacemaker": "Pacemaker",
    "redis_cluster": "Redis Cluster",
    "elasticsearch": "Elasticsearch",
    "tomcat": "Tomcat with mod_jk",
}
#: The lab's names of releases, and their first words.
DISTRIBUTIONS = {"bookworm": "Debian 12", "trixie": "Debian 13", "almalinux": "Alma", "rhel": "RHEL"}


@dataclasses.dataclass(frozen=True, order=True)
class Platform:
    """A row of the page. ``version`` has as many parts as matter: "9" or "2.2"."""

    system: str
    version: str
    distribution: str


@dataclasses.dataclass(frozen=True, order=True)
class Run:
    """A scenario that has passed, with full version numbers."""

    system: str
    distribution: str
    version: str
    ansible_core: str
    stage: str
    collection: str
    date: str


def is_within(version: str, line: str) -> bool:
    """Return whether a version such as 2.2.7 belongs to a line such as "2.2" or "2 (archive)"."""
    return f"{version}.".startswith(f"{line.partition(' (')[0]}.")


def list_ansible_lines() -> list[str]:
    """Return the lines of ansible-core that the tests can run on, oldest first: 2.16, 2.17 and so on."""
    rows = (ROOT / "collection" / "ansible-versions.txt").read_text(encoding="utf-8").splitlines()
    return [row.split()[0].rpartition(".")[0] for row in rows if row[:1].isdigit()]


def list_runs(results: Sequence[Result]) -> list[Run]:
    """Return the scenarios whose last result is a pass, with the versions that they have found."""
    runs = []
    for result in _list_last_results(results):
        details = result.details
        if result.verdict == "passed" and "system" in details:
            name, _, number = details["release"].partition("-")
            distribution = f"{DISTRIBUTIONS.get(name, name.capitalize())} {number}".strip()
            versions = (details["version"], details["ansible_core"])
            runs.append(
                Run(details["system"], distribution, *versions, result.test, details["collection"], result.time[:10])
            )
    return sorted(runs)


def _list_last_results(results: Sequence[Result]) -> list[Result]:
    """Return the last result of each stage, the oldest first."""
    last = {
        result.test: result for result in results if result.verdict in ("passed", "failed") and "::" not in result.test
    }
    return sorted(last.values(), key=lambda result: result.time)


def _find_cells_with_failed_parts(results: Sequence[Result]) -> set[tuple[str, str]]:
    """Return the system and the column of each single test whose last run has failed."""
    verdicts = {result.test: result.verdict for result in results if result.verdict != "explained"}
    cells: set[tuple[str, str]] = set()
    for test, verdict in verdicts.items():
        columns = [column for prefix, column in PART_COLUMNS.items() if test.startswith(prefix)]
        if verdict == "failed" and columns:
            file_and_parameters = name_systems(re.sub(r"::\w+", "", test))
            systems = [system for system in SYSTEMS if system.removesuffix("_cluster") in file_and_parameters]
            cells.update((system, columns[0]) for system in systems)
    return cells


def format_overview(results: Sequence[Result]) -> str:
    """Return a table with the version of the collection on which each kind of test has passed last, for each system."""
    last_results = _list_last_results(results)
    failed_cells = _find_cells_with_failed_parts(results)
    rows = []
    for system, title in SYSTEMS.items():
        row = [title]
        for column, kinds in COLUMNS.items():
            stages = {f"{kind}-{system}" for kind in kinds}
            of_system = [result for result in last_results if result.test.split()[0].removesuffix("_mod_jk") in stages]
            if (system, column) in failed_cells or any(result.verdict == "failed" for result in of_system):
                row.append("**failed**")
            else:
                row.append(of_system[-1].details["collection"] if of_system else "never")
        rows.append(row)
    return _format_table(["system", *COLUMNS], rows)


def read_rendered() -> list[Platform]:
    """Return the platforms that tests/unit/distributions renders."""
    rows = yaml.safe_load(RENDERED.read_text(encoding="utf-8"))
    return [Platform(row["system"], row["version"], row["distribution"]) for row in rows]


def has_run_on(run: Run, platform: Platform) -> bool:
    """Return whether a run belongs to a row."""
    is_same_place = (run.system, run.distribution) == (platform.system, platform.distribution)
    return is_same_place and is_within(run.version, platform.version)


def format_cell(platform: Platform, line: str, runs: Sequence[Run], rendered: Sequence[Platform]) -> str:
    """Return "run" in bold, "rendered only" or "not tried", for a row and a line of ansible-core."""
    if any(has_run_on(run, platform) and is_within(run.ansible_core, line) for run in runs):
        return "**run**"
    return "rendered only" if platform in rendered else "not tried"


def format_tables(runs: Sequence[Run], rendered: Sequence[Platform], lines: Sequence[str]) -> str:
    """Return a table for each system, and the list of runs."""
    others = {
        Platform(run.system, run.version, run.distribution)
        for run in runs
        if not any(has_run_on(run, platform) for platform in rendered)
    }
    text = ""
    for system, title in SYSTEMS.items():
        platforms = sorted(
            (platform for platform in [*rendered, *others] if platform.system == system),
            key=lambda platform: (
                platform.distribution.split()[0],
                platform.distribution.split()[-1].zfill(5),
                platform,
            ),
        )
        platforms.sort(key=lambda platform: not platform.distribution.startswith(("Debian", "Ubuntu")))
        rows = [
            [platform.distribution, platform.version, *(format_cell(platform, line, runs, rendered) for line in lines)]
            for platform in platforms
        ]
        text += f"\n## {title}\n\n" + _format_table(["distribution", "version", *lines], rows)
    header = ["system", "distribution", "version", "ansible-core", "stage", "collection", "date"]
    return f"{text}\n## The runs\n\n" + _format_table(header, [dataclasses.astuple(run) for run in runs])


def _format_table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    return "".join(f"| {' | '.join(row)} |\n" for row in (header, ["---"] * len(header), *rows))


def render_page(results: Sequence[Result]) -> str:
    """Return the page."""
    template = jinja2.Template(TEMPLATE.read_text(encoding="utf-8"), trim_blocks=True, undefined=jinja2.StrictUndefined)
    tables = format_tables(list_runs(results), read_rendered(), list_ansible_lines())
    return str(template.render(overview=format_overview(results), tables=tables))


if __name__ == "__main__":
    PAGE.write_text(render_page(read_results()), encoding="utf-8")
