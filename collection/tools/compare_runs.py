#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the wall time of each system's playbook: the working tree against a git revision, or against a public role.

Both sides build the same cluster as a user does: by SSH with pipelining, with an unpatched Ansible and without the
lab's caches. They take turns, each time on new machines, whose boot is not counted. The logs of the last round stay in
``build/compare-old`` and ``build/compare-new``. Needs root, and a quiet machine.
"""

from __future__ import annotations

import argparse
import dataclasses
import os
import platform
import re
import statistics
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from importlib.metadata import version
from pathlib import Path
from typing import NamedTuple

from keepalived_pairs import Pairs
from steadfast_examples import ARTEFACT
from steadfast_user import UserExample
from steadfast_verbs import has_changed

ROOT = Path(__file__).resolve().parents[2]
BIN = ROOT / ".venv" / "bin"
FIRST_RUN = "first run"
NOTHING_TO_DO = "nothing to do"
ONE_SETTING = "one setting"
FIVE_PAIRS = "five pairs"
#: system -> a harmless setting that needs a reload or a rolling change
SETTINGS: Mapping[str, Mapping[str, object]] = {
    "heartbeat": {"heartbeat_deadtime": "3"},
    "keepalived": {"keepalived_router_id": "{{ inventory_hostname }}-changed"},
    "pacemaker": {"pacemaker_totem": {"token": 4000}},
    "redis_cluster": {"redis_cluster_config": {"slowlog-max-len": 256}},
    "elasticsearch": {"elasticsearch_config": {"indices.recovery.max_bytes_per_sec": "60mb"}},
    "tomcat": {"tomcat_environment": {"SHOP_SETTING": "changed"}},
}
#: kind of run -> the highest share of the other side's time
GOALS = {FIRST_RUN: 0.8, NOTHING_TO_DO: 0.55, ONE_SETTING: 0.8}
PUBLIC_GOALS = {FIRST_RUN: 1.0, NOTHING_TO_DO: 0.45, ONE_SETTING: 0.9, FIVE_PAIRS: 0.5}
#: Only our role listens for other routers (3 s), and waits for the election (3.6 s at the default interval of VRRP).
FIRST_WAITS_S = 6.6
ROW = "{:15}{:15}{:>8}{:>10}{:>8}{:>10}{:>7}{:>8}{:>9}{:>6}  {}"


class Run(NamedTuple):
    """What one run of a playbook has taken."""

    seconds: float
    tasks: int
    #: those that not all hosts have skipped
    tasks_run: int
    #: the part of ``seconds`` that the goal leaves out
    waits_s: float


def run_command(tree: Path, *command: str | Path, **environment: str) -> str:
    """Run a command in a checkout, and return its output. Exits with the end of the output if it fails."""
    process = subprocess.run(
        command,
        cwd=tree,
        env={
            **os.environ,
            "PATH": f"{BIN}:{os.environ['PATH']}",
            "ANSIBLE_COLLECTIONS_PATH": str(tree / "build" / "collections"),
            **environment,
        },
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    if process.returncode:
        sys.exit(f"{process.stdout[-4000:]}\n{' '.join(map(str, command))} has failed in {tree}")
    return process.stdout


def check_out(revision: str) -> Path:
    """Return a directory with this revision and its built artefact. It uses the tools of the working tree."""
    commit = run_command(ROOT, "git", "rev-parse", "--verify", f"{revision}^{{commit}}").strip()
    tree = ROOT / "build" / "revisions" / commit[:12]
    if not (tree / "build" / "collections").exists():
        if not tree.exists():
            run_command(ROOT, "git", "clone", "--quiet", "--no-checkout", ROOT, tree)
        run_command(tree, "git", "checkout", "--quiet", commit)
        if not (tree / ".venv").exists():
            (tree / ".venv").symlink_to(BIN.parent)
        run_command(tree, BIN / "python", "collection/tools/artefact.py", "build")
    return tree


def sum_watches_s(output: str) -> float:
    """Return how long the plan in the output of a run has to watch."""
    return sum(map(int, re.findall(r"watch for (\d+) s", output)))


def measure_run(example: UserExample, kind: str) -> Run:
    """Run the playbook of the system. Raises RuntimeError if it fails, or is not of that kind."""
    start = time.monotonic()
    output = example.check_playbook(
        example.playbook if isinstance(example, Pairs) else f"steadfast.ha.{example.system}"
    )
    seconds = time.monotonic() - start
    if has_changed(output) == (kind in (NOTHING_TO_DO, FIVE_PAIRS)):
        raise RuntimeError(f"the recap does not fit the run '{kind}': see {example.directory / 'log'}")
    tasks = re.split(r"(?m)^TASK \[", output)[1:]
    tasks_run = [task for task in tasks if re.search(r"(?m)^(ok|changed|included|failed|fatal): ", task)]
    print(f"{example.lab_name}, {kind}: {seconds:.1f} s", file=sys.stderr)
    waits_s = sum_watches_s(output) if kind == ONE_SETTING else 0
    if kind == FIRST_RUN and isinstance(example, Pairs) and not example.public_role:
        waits_s = FIRST_WAITS_S
    return Run(seconds, len(tasks), len(tasks_run), waits_s)


def measure_round(example: UserExample) -> dict[str, Run]:
    """Return kind -> its run, all on the same new machines. Raises RuntimeError."""
    try:
        example.boot()
        runs = {kind: measure_run(example, kind) for kind in (FIRST_RUN, NOTHING_TO_DO)}
        example.add_variables(**(example.setting if isinstance(example, Pairs) else SETTINGS[example.system]))
        return {**runs, ONE_SETTING: measure_run(example, ONE_SETTING)}
    finally:
        example.remove()


def compute_median(runs: Sequence[Run]) -> Run:
    """Return the median of each figure."""
    return Run(
        statistics.median(run.seconds for run in runs),
        statistics.median_low(run.tasks for run in runs),
        statistics.median_low(run.tasks_run for run in runs),
        statistics.median(run.waits_s for run in runs),
    )


def measure_daily_runs(example: Pairs, count: int) -> list[Run]:
    """Build the pairs once, and return these runs with nothing to do. Raises RuntimeError."""
    try:
        example.boot()
        example.check_playbook(example.playbook)
        return [measure_run(example, FIVE_PAIRS) for _ in range(count)]
    finally:
        example.remove()


def print_row(system: str, kind: str, sides: Sequence[Sequence[Run]], goal: float) -> bool:
    """Print the medians of the old and the new runs, and return whether they meet the goal."""
    old, new = map(compute_median, sides)
    share = (new.seconds - new.waits_s) / old.seconds
    cells = [cell for run in (old, new) for cell in (f"{run.seconds:.1f}", f"{run.tasks} ({run.tasks_run})")]
    shares = [f"{new.seconds / old.seconds:.2f}", f"{new.waits_s:.1f}", f"{share:.2f}"]
    print(ROW.format(system, kind, *cells, *shares, goal, "ok" if share <= goal else "MISSED"), flush=True)
    return share <= goal


def compare_sides(sides: Sequence[UserExample], goals: Mapping[str, float], count: int) -> list[bool]:
    """Print a row for each kind of run, and return whether it meets its goal. Raises RuntimeError."""
    rounds = [[measure_round(side) for side in sides] for _ in range(count)]
    return [
        print_row(sides[0].system, kind, [[runs[kind] for runs in side] for side in zip(*rounds)], goals[kind])
        for kind in (FIRST_RUN, NOTHING_TO_DO, ONE_SETTING)
    ]


def compare_with_public_role(role: Path, count: int) -> list[bool]:
    """The same for one pair, and then for five with nothing to do. Raises RuntimeError."""
    sides = [Pairs("keepalived", "compare-old", public_role=role), Pairs("keepalived", "compare-new")]
    results = compare_sides(sides, PUBLIC_GOALS, count)
    daily_runs = [measure_daily_runs(dataclasses.replace(side, count=5), count) for side in sides]
    return [*results, print_row("keepalived", FIVE_PAIRS, daily_runs, PUBLIC_GOALS[FIVE_PAIRS])]


def print_machine() -> None:
    """Print the machine and the versions of the programs."""
    model = re.search(r"(?m)^model name\s*: (.*)", Path("/proc/cpuinfo").read_text(encoding="utf-8"))
    cores = len(os.sched_getaffinity(0))
    print(f"{model[1] if model else platform.machine()}, {cores} cores, load {os.getloadavg()[0]:.1f} at the start")
    print(f"Linux {platform.release()}, Python {platform.python_version()}, ansible-core {version('ansible-core')}")


def print_heading(revision: str, count: int) -> None:
    """Print the conditions, and the names of the columns."""
    print_machine()
    print(f"old: {revision}; new: {run_command(ROOT, 'git', 'describe', '--always', '--dirty').strip()}")
    print(f"Median of {count}. Tasks: all headings, and in brackets those that ran on some host.")
    print("The reduced share leaves out the waits: the watch that a plan prints, or listening and election.\n")
    columns = ("system", "run", "old, s", "tasks", "new, s", "tasks", "share", "waits", "reduced", "goal", "")
    print(ROW.format(*columns).rstrip(), flush=True)


def main() -> int:
    """Print the table. Return 1 if a goal is missed."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("revision")
    parser.add_argument("systems", nargs="*", metavar="SYSTEM", help=f"default: {', '.join(SETTINGS)}")
    parser.add_argument("--runs", type=int, default=3, help="rounds on each side")
    parser.add_argument("--public-role", type=Path, help="a checkout of evrardjp/ansible-keepalived, as the old side")
    arguments = parser.parse_args()
    if unknown := set(arguments.systems) - set(SETTINGS):
        parser.error(f"unknown system {', '.join(unknown)}: choose from {', '.join(SETTINGS)}")
    if arguments.runs < 1:
        parser.error("--runs must be at least 1")
    if role := arguments.public_role:
        if not (role / "tasks" / "main.yml").is_file():
            parser.error(f"{role} has no tasks/main.yml. Name a checkout of evrardjp/ansible-keepalived")
        print_heading(role.resolve().name, arguments.runs)
        return int(not all(compare_with_public_role(role.resolve(), arguments.runs)))
    old_artefact = check_out(arguments.revision) / ARTEFACT.relative_to(ROOT)
    print_heading(arguments.revision, arguments.runs)
    results = []
    for system in arguments.systems or SETTINGS:
        sides = [UserExample(system, "compare-old", artefact=old_artefact), UserExample(system, "compare-new")]
        results += compare_sides(sides, GOALS, arguments.runs)
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
