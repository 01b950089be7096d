# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of a scenario: what its playbook runs changed, by the callback `steadfast_runs`, and its drills."""

from __future__ import annotations

import json
from collections import Counter
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from pathlib import Path

#: (host, task as Ansible names it: "role : task")
Change = tuple[str, str]
#: title -> the drill's entry in the report
Drills = dict[str, dict[str, Any]]
#: Roles that end check mode after their plan, in which each host says once whether it would change.
PLANNING_ROLES = (
    "steadfast.ha.node",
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

    `playbook`: that of the side effects, without `.yml`.
    """

    runs: tuple[tuple[str, tuple[Play, ...]], ...]
    playbook: str = "side_effect"

    @classmethod
    def read(cls, directory: Path) -> Runs:
        """Read the records in `directory`. A missing record is an error only when it is requested."""
        runs = []
        for path in sorted(directory.glob("*.json")):
            plays = (
                Play(play["play"], tuple((host, task) for host, task in play["changed"]))
                for play in json.loads(path.read_text())
            )
            runs.append((path.stem.split("-", 1)[1], tuple(plays)))
        return cls(tuple(runs))

    def first(self, name: str) -> tuple[Play, ...]:
        """Return the plays of the first run of this name. Raises LookupError if there is none."""
        for run_name, plays in self.runs:
            if run_name == name:
                return plays
        playbook = name.removesuffix("-check") + ".yml" + (" in check mode" if name.endswith("-check") else "")
        run_names = ", ".join(run_name for run_name, _ in self.runs) or "nothing"
        raise LookupError(f"{playbook} has left no record of its run. On record: {run_names}")

    def side_effects(self, *names: str) -> tuple[Play, ...]:
        """Return the plays of the side effects, or only those with these names.

        Raises LookupError if a playbook has left no record, or if there is no such play.
        """
        plays = self.first(self.playbook)
        matches = tuple(play for play in plays if not names or play.name in names)
        if not matches:
            raise LookupError(f"no play {' or '.join(names) or 'at all'} in {self.playbook}.yml")
        return matches

    def behind(self, mark: str, name: str) -> Play:
        """Return the first play of a name that follows a play called `mark`, among the side effects.

        Raises LookupError if there is none.
        """
        plays = self.side_effects()
        positions = [position for position, play in enumerate(plays) if play.name == mark]
        if positions:
            for play in plays[positions[0] :]:
                if play.name == name:
                    return play
        raise LookupError(f"no play {name!r} behind {mark!r}")


def drills_of(report: Path, playbook: str) -> Drills:
    """Return the drills of a report. Raises LookupError if `playbook` has not written it, or no drill into it."""
    if not report.exists():
        raise LookupError(f"{report} is missing: the drills of {playbook} have to write it")
    drills = {run["title"]: run for run in json.loads(report.read_text())["runs"]}
    if not drills:
        raise LookupError(f"{report} contains no drill: {playbook} has to run some")
    return drills


def get_measure(drill: dict[str, Any], probe: str, name: str) -> int:
    """Return what one probe has measured in a drill, such as `moves` or `outage_us`."""
    (result,) = [entry for entry in drill["probes"] if entry["name"] == probe]
    value: int = result["measures"][name]
    return value


def _count_changes(plays: tuple[Play, ...]) -> Counter[Change]:
    """Count how often each task changed a host. All tasks of the roles that make a plan count as one."""
    planned = {
        (host, "the plan")
        for play in plays
        for host, task in play.changed
        if task.partition(" : ")[0] in PLANNING_ROLES
    }
    others = (
        change for play in plays for change in play.changed if change[1].partition(" : ")[0] not in PLANNING_ROLES
    )
    return Counter([*planned, *others])


def differences(predicted: tuple[Play, ...], actual: tuple[Play, ...]) -> list[str]:
    """Return a message for each task and host where check mode and the real run differ."""
    before = _count_changes(predicted)
    after = _count_changes(actual)
    messages = []
    for host, task in sorted(before.keys() | after.keys()):
        times = before[host, task], after[host, task]
        if times[0] == times[1]:
            continue
        messages.append(f"{host}: {task!r} changes {times[1]} time(s), check mode predicted {times[0]}")
    return messages


def get_verdict_at_own_address(run: dict[str, Any]) -> str:
    """Return the verdict of a drill without the services at other VIPs, which its probes do not ask."""
    if run["verdict"] != "untested":
        return str(run["verdict"])
    results = {row["result"] for row in run["verdicts"] if "it is at another address" not in row["reason"]}
    return "pass" if "pass" in results and "untested" not in results else "untested"
