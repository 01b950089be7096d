# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One step of a rehearsal, and how a run of Ansible decides it."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from typing import Literal

from ...module_utils.drill.report.formatting import is_playbook
from ...module_utils.drill.report.schema import check_report
from ...module_utils.drill.report.types import ChangedTask, Run, Section
from .playbooks import PlaybookRun
from .sandbox import EXCHANGE, Sandbox


@dataclass
class Step:
    """One step, and how it has ended."""

    title: str
    verdict: Literal["pass", "fail", "untested"] = "pass"
    detail: str = ""
    seconds: float = 0
    #: what clients have seen, and what the drills say about themselves
    runs: list[Run] = field(default_factory=list)
    about: dict[str, str] = field(default_factory=dict)
    #: only of a change
    plans: list[Section] = field(default_factory=list)
    tasks: list[ChangedTask] = field(default_factory=list)
    is_taken_back: bool = False

    @property
    def has_drills(self) -> bool:
        """Whether it has played a drill."""
        return not all(map(is_playbook, self.runs))

    @property
    def is_in_force(self) -> bool:
        """Whether a change has run, and has stayed."""
        return not self.is_taken_back and (self.verdict == "pass" or bool(self.tasks))

    def fail(self, cause: str) -> None:
        """Record a failure."""
        self.verdict = "fail"
        self.detail = cause

    def finish(self, run: PlaybookRun, *, shows_output: bool = False) -> bool:
        """Wait for a run, record its result, and return whether it has succeeded."""
        if not run.wait(shows_output=shows_output):
            self.fail(f"{run.describe_failure()} (see {run.log.name})")
            return False
        count = len(run.list_changes())
        self.detail = f"{count or 'No'} task{'s' * (count > 1)} changed {'something' if count else 'anything'}."
        return True

    def add_drills(self, sandbox: Sandbox, name: str, label: str = "") -> None:
        """Take over the drills that the run ``name`` has played, if any. ``label`` comes before their titles."""
        # A game day has a directory of its own.
        paths = [*sandbox.exchange.glob(f"{name}/report.json"), *sandbox.exchange.glob(f"{name}/*/report.json")]
        for path in paths:
            relative = path.relative_to(sandbox.exchange)
            if not (text := sandbox.read_file(str(relative))):
                continue
            report = check_report(json.loads(text))
            self.about.update(report["about"])
            for run in report["runs"]:
                title = ": ".join(filter(None, [label, run["title"]]))
                self.runs.append({**run, "id": f"{name}-{run['id']}", "title": title})
            self.detail = self.detail.replace(f"See {EXCHANGE / relative.parent}/report.html.", "See the faults below.")
