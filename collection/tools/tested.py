# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes docs/tested.md from the committed log of results: what this version has run on."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Sequence
from pathlib import Path

import jinja2
from changes import name_systems
from results import Result, read_release_results, read_version

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs" / "tested.md"
TEMPLATE = Path(__file__).with_name("tested.md.j2")
#: a row of the first table -> the kinds of stages that count for it. The page names the first kind as its command.
ROWS = {
    "first example": ("example",),
    "core scenario": ("core", "oldest", "newest"),
    "long list": ("long", "other-debian"),
    "verbs": ("verbs",),
    "fault matrix": ("matrix",),
    "harmful changes": ("harm",),
    "adoption": ("estates",),
    "upgrade from the last release": ("upgrade",),
    "stand-in for EL 9": ("el9",),
    "stand-in for Ubuntu": ("ubuntu",),
}
#: how the name of a single test begins -> its row. The first that fits counts.
PART_ROWS = {
    "tests/examples/test_verbs": "verbs",
    "tests/examples/": "first example",
    "molecule/": "long list",
    "tests/matrix/": "fault matrix",
    "tests/harm/": "harmful changes",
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
class Run:
    """A scenario that has passed, with full version numbers."""

    system: str
    distribution: str
    version: str
    ansible_core: str


def list_ansible_lines() -> list[str]:
    """Return the lines of ansible-core that the tests can run on, oldest first: 2.16, 2.17 and so on."""
    rows = (ROOT / "collection" / "ansible-versions.txt").read_text(encoding="utf-8").splitlines()
    return [row.split()[0].rpartition(".")[0] for row in rows if row[:1].isdigit()]


def list_runs(results: Sequence[Result]) -> list[Run]:
    """Return the scenarios that have passed, with the versions that they have found."""
    runs = set()
    for result in results:
        details = result.details
        if result.verdict == "passed" and "system" in details:
            name, _, number = details["release"].partition("-")
            distribution = f"{DISTRIBUTIONS.get(name, name.capitalize())} {number}".strip()
            runs.add(Run(details["system"], distribution, details["version"], details["ansible_core"]))
    return sorted(runs)


def _find_cells_with_failed_parts(results: Sequence[Result]) -> set[tuple[str, str]]:
    """Return the system and the row of each single test that has failed."""
    cells: set[tuple[str, str]] = set()
    for result in results:
        titles = [title for prefix, title in PART_ROWS.items() if result.test.startswith(prefix)]
        if result.verdict == "failed" and titles:
            file_and_parameters = name_systems(re.sub(r"::\w+", "", result.test))
            systems = [system for system in SYSTEMS if system.removesuffix("_cluster") in file_and_parameters]
            cells.update((system, titles[0]) for system in systems)
    return cells


def format_overview(results: Sequence[Result]) -> str:
    """Return a table with the result of each kind of test, for each system."""
    failed_cells = _find_cells_with_failed_parts(results)
    rows = []
    for title, kinds in ROWS.items():
        row = [title, f"`{kinds[0]}-SYSTEM`"]
        for system in SYSTEMS:
            stages = {f"{kind}-{system}" for kind in kinds}
            verdicts = {
                result.verdict for result in results if result.test.split()[0].removesuffix("_mod_jk") in stages
            }
            if (system, title) in failed_cells or "failed" in verdicts:
                row.append("**failed**")
            else:
                row.append("passed" if verdicts else "not run")
        rows.append(row)
    return _format_table(["test", "stage", *SYSTEMS.values()], rows)


def _format_table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    return "".join(f"| {' | '.join(row)} |\n" for row in (header, ["---"] * len(header), *rows))


def render_page(results: Sequence[Result], version: str) -> str:
    """Return the page for one version of the collection."""
    results = [result for result in results if result.details["collection"] == version]
    rows = [(SYSTEMS[run.system], run.version, run.distribution, run.ansible_core) for run in list_runs(results)]
    runs = _format_table(["system", "its version", "distribution", "ansible-core"], rows) if rows else ""
    template = jinja2.Template(TEMPLATE.read_text(encoding="utf-8"), trim_blocks=True, undefined=jinja2.StrictUndefined)
    return str(template.render(version=version, overview=format_overview(results), runs=runs))


if __name__ == "__main__":
    PAGE.write_text(render_page(read_release_results(), read_version()), encoding="utf-8")
