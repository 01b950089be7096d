# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a release waits for: the rules over the log of results. CONTRIBUTING.md explains them."""

from __future__ import annotations

import subprocess
from collections.abc import Sequence

from changes import SYSTEMS, list_changed_files, list_needed_stages, name_systems, read_groups
from results import Result, read_version, run_git


class Gate:
    """Judges the results, the oldest first, for the commit of the checkout."""

    def __init__(self, results: Sequence[Result]) -> None:
        self._results = results
        self._needs: dict[tuple[str, str], list[str] | None] = {}
        name = f"release {read_version()}"
        beginnings = [result.commit for result in results if result.test == name]
        #: the commit on which `make gate` began for this version. What came after it is a late fix.
        self.candidate = beginnings[-1] if beginnings and _is_ancestor(beginnings[-1], "HEAD") else None

    def list_open_stages(self) -> list[str]:
        """Return the stages of the gate, and the long lists, that have no pass which counts."""
        stages = [*read_groups()["GATE"], *read_groups()["LONG_LISTS"]]
        return [stage for stage in stages if not self.has_passed(stage, stage)]

    def has_passed(self, test: str, stage: str) -> bool:
        """Return whether a stage, or one of its tests, has passed last, and no change concerns the stage since.

        Late fixes concern only the stages of the gate.
        """
        runs = [result for result in self._results if result.test == test and result.verdict in ("passed", "failed")]
        if not runs or runs[-1].verdict == "failed":
            return False
        commit = runs[-1].commit
        targets = ["HEAD"]
        if self.candidate and stage not in read_groups()["GATE"]:
            if _is_ancestor(self.candidate, commit) and _is_ancestor(commit, "HEAD"):
                return True
            targets.append(self.candidate)
        needs = [self._list_needs(commit, target) for target in targets]
        return any(stages is not None and stage not in stages for stages in needs)

    def list_open_failures(self) -> list[Result]:
        """Return the last failure of each test that has not passed since, with a fix or with a written cause."""
        last_failures = {result.test: index for index, result in enumerate(self._results) if result.verdict == "failed"}
        failures = []
        for test, index in last_failures.items():
            failure = self._results[index]
            later = [result for result in self._results[index:] if result.test == test]
            verdicts = {result.verdict for result in later}
            is_fixed = any(self._has_fix(failure, result.commit) for result in later if result.verdict == "passed")
            if not (is_fixed or "removed" in verdicts or {"passed", "explained"} <= verdicts):
                failures.append(failure)
        return failures

    def _has_fix(self, failure: Result, commit: str) -> bool:
        """Return whether a commit has a change that can have mended a test: of shared code, its system or its files."""
        needs = set(self._list_needs(failure.commit, commit) or ())
        if not needs or _is_ancestor(commit, failure.commit):
            return False
        if failure.test in needs or needs >= set(read_groups()["GATE"]):
            return True
        files = list_changed_files(failure.commit, commit)
        if failure.test.startswith(("long-", "molecule/")) and all(path.endswith(".md") for path in files):
            return False
        own_file = failure.test.partition("::")[0]
        systems = [system for system in SYSTEMS if system in name_systems(failure.test)]
        if systems:
            is_own_file_changed = own_file in files
            return is_own_file_changed or any(system in name_systems(stage) for system in systems for stage in needs)
        if "::" in failure.test:
            return own_file in files
        return failure.test.removeprefix("short-") in needs

    def _list_needs(self, since: str, until: str) -> list[str] | None:
        """Return the stages that the difference of two commits needs; None if this clone lacks one of them."""
        if (since, until) not in self._needs:
            try:
                self._needs[since, until] = list_needed_stages(list_changed_files(since, until))
            except subprocess.CalledProcessError:
                self._needs[since, until] = None
        return self._needs[since, until]


def _is_ancestor(older: str, newer: str) -> bool:
    try:
        run_git("merge-base", "--is-ancestor", older, newer)
    except subprocess.CalledProcessError:
        return False
    return True
