# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the output of a run: how it has ended, and which tasks it had."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from steadfast_verbs import has_changed

_WATCHES = re.compile(r"(?i): (watch|judge)\b")
#: If a timer has undone the only change, the run has nothing left to take back.
_TAKEN_BACK = re.compile(r"(?<!NOT )TAKEN BACK.*The former state serves again|= STOPPED.*timer of the node has undone")


class Outcome(Enum):
    REFUSED = "refused"
    HARMLESS = "harmless"
    TAKEN_BACK = "taken back"
    #: red, and the change is in force
    FAILED = "failed"


@dataclass(frozen=True)
class Task:
    """One run of a task."""

    name: str
    #: 1 for the first task of this name
    count: int
    changed_hosts: tuple[str, ...]

    @property
    def watches(self) -> bool:
        """Whether it judges the effect of a step."""
        return bool(_WATCHES.search(self.name))


@dataclass(frozen=True)
class Run:
    """A run of ansible-playbook that has ended."""

    code: int
    output: str
    #: the file that has the output
    path: Path

    @property
    def last_message(self) -> str:
        """All that the last failed task has printed, on one line."""
        failed = [text for text in re.split(r"(?m)^(?=TASK \[|PLAY RECAP)", self.output) if "\nfatal: " in text]
        return " ".join((failed or [self.output[-2000:]])[-1].replace("\\n", " ").split())

    @property
    def outcome(self) -> Outcome:
        """What has become of the change."""
        if not self.code:
            return Outcome.HARMLESS
        if _TAKEN_BACK.search(self.last_message):
            return Outcome.TAKEN_BACK
        return Outcome.FAILED if has_changed(self.output) else Outcome.REFUSED

    def demand(self, is_met: bool, demand: str) -> None:
        """Raise AssertionError with the end of the run, unless the demand is met."""
        if not is_met:
            ending = self.last_message[-3000:] if self.code else "It has ended green."
            raise AssertionError(f"Expected: {demand}. See {self.path}\n{ending}")

    def demand_outcome(self, *outcomes: Outcome) -> None:
        """Raise AssertionError unless the run has ended in one of these ways."""
        names = " or ".join(outcome.value for outcome in outcomes)
        self.demand(self.outcome in outcomes, f"{names}, and not {self.outcome.value}")


def read_task_name(line: str) -> str:
    """Return the name of the task that begins with this line, or ''."""
    return line[len("TASK [") : line.rindex("]")] if line.startswith("TASK [") else ""


def list_tasks(output: str) -> list[Task]:
    """Return the tasks that have run on some host, in their order."""
    counts: Counter[str] = Counter()
    tasks = []
    for text in re.split(r"(?m)^(?=TASK \[)", output)[1:]:
        name = read_task_name(text.partition("\n")[0])
        counts[name] += 1
        if re.search(r"(?m)^(ok|changed|fatal): ", text):
            hosts = re.findall(r"(?m)^changed: \[(?:\S+ -> )?([^\]( ]+)", text)
            tasks.append(Task(name, counts[name], tuple(hosts)))
    return tasks
