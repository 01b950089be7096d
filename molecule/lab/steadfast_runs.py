# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of a scenario: what its playbook runs changed, by the callback `steadfast_runs`, and its drills."""

from __future__ import annotations

import json
from collections import Counter
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping
    from pathlib import Path

#: (host, task as Ansible names it: "role : task")
Change = tuple[str, str]
#: title -> the drill, as the report tells it
Drills = dict[str, dict[str, Any]]
#: Roles that end check mode after their plan, in which each host says once whether it would change.
PLANNED = (
    "steadfast.ha.node",
    "steadfast.ha.cluster",
    "steadfast.ha.elasticsearch",
    "steadfast.ha.heartbeat",
    "steadfast.ha.keepalived",
    "steadfast.ha.redis_cluster",
    "steadfast.ha.tomcat",
    "steadfast.ha.pacemaker",
)


@dataclass(frozen=True)
class Play:
    """A play's name and its changes, in their order."""

    name: str
    changed: tuple[Change, ...]


@dataclass(frozen=True)
class Runs:
    """The runs of a scenario, the oldest first: (playbook, or playbook-check) and plays.

    `playbooks`: those of its side effects, without `.yml`, in their order.
    """

    runs: tuple[tuple[str, tuple[Play, ...]], ...]
    playbooks: tuple[str, ...]

    @classmethod
    def read(cls, directory: Path, playbooks: tuple[str, ...] = ("side_effect",)) -> Runs:
        """Read the records in `directory`. A playbook without a record is missed by whoever asks for it."""
        found = []
        for path in sorted(directory.glob("*.json")):
            plays = (
                Play(play["play"], tuple((host, task) for host, task in play["changed"]))
                for play in json.loads(path.read_text())
            )
            found.append((path.stem.split("-", 1)[1], tuple(plays)))
        return cls(tuple(found), playbooks)

    def first(self, name: str) -> tuple[Play, ...]:
        """Return the plays of the first run of this name. Raises LookupError if there is none."""
        for found, plays in self.runs:
            if found == name:
                return plays
        playbook = name.removesuffix("-check") + ".yml" + (" in check mode" if name.endswith("-check") else "")
        found = ", ".join(found for found, _ in self.runs) or "nothing"
        raise LookupError(f"{playbook} has left no record of its run. On record: {found}")

    def side_effects(self, *names: str) -> tuple[Play, ...]:
        """Return the plays that have changed and broken the scenario, or of them only those of these names.

        Raises LookupError if a playbook has left no record, or if there is no such play.
        """
        plays = tuple(play for playbook in self.playbooks for play in self.first(playbook))
        found = tuple(play for play in plays if not names or play.name in names)
        if not found:
            raise LookupError(f"no play {' or '.join(names) or 'at all'} in {'.yml, '.join(self.playbooks)}.yml")
        return found

    def behind(self, mark: str, name: str) -> Play:
        """Return the first play of a name that follows a play called `mark`, among the side effects.

        Raises LookupError if there is none.
        """
        plays = self.side_effects()
        places = [place for place, play in enumerate(plays) if play.name == mark]
        for play in plays[places[0] :] if places else ():
            if play.name == name:
                return play
        raise LookupError(f"no play {name!r} behind {mark!r}")


def drills_of(report: Path, playbook: str) -> Drills:
    """Return the drills of a report. Raises LookupError if `playbook` has not written it, or no drill into it."""
    if not report.exists():
        raise LookupError(f"{report} is missing: the drills of {playbook} have to write it")
    drills = {run["title"]: run for run in json.loads(report.read_text())["runs"]}
    if not drills:
        raise LookupError(f"{report} tells of no drill: {playbook} has to run some")
    return drills


def _counted(plays: tuple[Play, ...]) -> Counter[Change]:
    """How often each task changed a host. A role that plans counts as one task, which says that the host changes."""
    planned = {
        (host, "the plan") for play in plays for host, task in play.changed if task.partition(" : ")[0] in PLANNED
    }
    others = (one for play in plays for one in play.changed if one[1].partition(" : ")[0] not in PLANNED)
    return Counter([*planned, *others])


def differences(foretold: tuple[Play, ...], done: tuple[Play, ...], exceptions: Mapping[str, str]) -> list[str]:
    """Return a sentence per task that check mode did not foretell, or foretold in vain, on a host.

    `exceptions` maps a task to the reason why it may differ. One that does not differ any more is told as well, so that
    the list cannot grow old.
    """
    before, after = _counted(foretold), _counted(done)
    found = []
    excused = set()
    for host, task in sorted(before.keys() | after.keys()):
        times = before[host, task], after[host, task]
        if times[0] == times[1]:
            continue
        if task in exceptions:
            excused.add(task)
            continue
        found.append(f"{host}: {task!r} changes {times[1]} time(s), check mode said {times[0]}")
    return found + [f"{task!r} is no exception any more" for task in sorted(exceptions.keys() - excused)]
