# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses stages for `make test-changed`, `make gate` and `make rotation`, lists them, and lets make run them."""

from __future__ import annotations

import argparse
import contextlib
import json
import re
import subprocess
import sys
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase

from changes import list_changed_files, list_needed_stages, read_groups
from gate import Gate
from results import Result, find_commit, name_variant, read_results, record_results, run_git

#: what the rotation allows for a stage that has never passed
_UNKNOWN_SECONDS = 3600


def estimate_seconds(stage: str, results: Mapping[str, Result]) -> int | None:
    """Return the time of the last pass, or of the slowest version of the same stage."""
    passes = [result for result in results.values() if result.verdict == "passed"]
    seconds = [result.seconds for result in passes if _strip_versions(result.test) == _strip_versions(stage)]
    return max(seconds, default=None)


def _strip_versions(test: str) -> str:
    """Return one name for a core scenario on all versions, since they take about as long."""
    return re.sub("^(oldest|newest)-", "core-", test.partition(" (")[0])


def format_plan(stages: Sequence[str], results: Mapping[str, Result]) -> str:
    """Return each stage with its minutes in the log, and the expected time of all."""
    lines = []
    alone = []
    in_pairs = []
    for stage in stages:
        seconds = estimate_seconds(stage, results)
        if seconds is None:
            lines.append(f"    ? min  {stage}")
            continue
        lines.append(f"{max(1, round(seconds / 60)):5} min  {stage}")
        if any(fnmatchcase(stage, pattern.replace("%", "*")) for pattern in read_groups()["ALONE"]):
            alone.append(seconds)
        else:
            in_pairs.append(seconds)
    minutes = (sum(alone) + max([sum(in_pairs) / 2, *in_pairs])) / 60
    unknown = len(stages) - len(alone) - len(in_pairs)
    rest = f", and {unknown} stages without a time in the log" if unknown else ""
    return "\n".join([*lines, f"Expected on two idle cores: about {minutes:.0f} minutes{rest}."])


def run_stages(stages: Sequence[str], only_lists: bool, *variables: str) -> int:
    """Print the plan, and run it with these variables of make. Return the exit code."""
    print(format_plan(stages, read_results()), flush=True)
    if find_commit() is None:
        print("The checkout has changes that are not committed, so the results are not logged.", flush=True)
    if only_lists:
        return 0
    targets = ["stages"] if set(stages) <= set(read_groups()["BUSY"]) else ["containers", "stages"]
    return subprocess.call(["make", *targets, f"STAGES={' '.join(stages)}", *variables])


def find_base() -> str:
    """Return the commit where this branch has left main, as the remote has it or else as we have it."""
    for branch in ("origin/main", "main"):
        with contextlib.suppress(subprocess.CalledProcessError):
            return run_git("merge-base", "HEAD", branch)[:12]
    return "HEAD"


def run_changed(arguments: argparse.Namespace) -> int:
    """Run what the changes since a commit need, with those that are not committed."""
    since = arguments.since or find_base()
    try:
        files = list_changed_files(since)
    except subprocess.CalledProcessError:
        sys.exit(f"SINCE={since} is not a commit of this clone. For the last commit, use SINCE=HEAD~1.")
    if not files:
        print(f"Nothing has changed since {since}. For the last commit, use SINCE=HEAD~1.")
        return 0
    print(f"Changed since {since}: {', '.join(files[:3])}{f' and {len(files) - 3} more' if files[3:] else ''}")
    stages = list_needed_stages(files)
    # verbs-NAME has all tests of example-NAME.
    included = {stage.replace("verbs-", "example-") for stage in stages if stage.startswith("verbs-")}
    return run_stages([stage for stage in stages if stage not in included], arguments.list)


def run_gate(arguments: argparse.Namespace) -> int:
    """Run what a release waits for. Go on after a failure."""
    if find_commit() is None:
        sys.exit("The checkout has changes that are not committed, so no result would count. Commit them first.")
    if name_variant(""):
        sys.exit("The gate chooses its own versions. Leave out ANSIBLE, RELEASE and IMAGE.")
    if stages := Gate(read_results()).list_open_stages():
        run_stages(stages, arguments.list, "STEADFAST_KEEP_GOING=1", "STEADFAST_RESUME=1")
    code = report_status()
    return 0 if arguments.list else code


def report_status() -> int:
    """Print what a release waits for, and return 0 if that is nothing."""
    results = read_results()
    stages = Gate(results).list_open_stages()
    if failed := [stage for stage in stages if stage in results and results[stage].verdict == "failed"]:
        print(f"These have failed: {' '.join(failed)}")
    if stages:
        print(f"A release waits for {len(stages)} of the stages. `make gate` runs them.")
        return 1
    print("The tests allow a release.")
    return 0


def record_release(_arguments: argparse.Namespace) -> int:
    """If the tests allow a release, copy their results into the log that is committed."""
    code = report_status()
    if code == 0:
        record_results()
    return code


def split_rotation(results: Mapping[str, Result], hours: float) -> list[list[str]]:
    """Return the stages of the rotation in parts of about ``hours``. Those that ran longest ago come first."""
    parts: list[list[str]] = []
    seconds = 0
    for stage in sorted(read_groups()["ROTATION"], key=lambda name: results[name].time if name in results else ""):
        if not parts or seconds >= 3600 * hours:
            parts.append([])
            seconds = 0
        parts[-1].append(stage)
        seconds += estimate_seconds(stage, results) or _UNKNOWN_SECONDS
    return parts


def run_rotation(arguments: argparse.Namespace) -> int:
    """Run one part of the rotation, or print its stages for the jobs of a workflow."""
    parts = split_rotation(read_results(), arguments.hours)
    stages = parts[arguments.part % len(parts)]
    if arguments.json:
        print(json.dumps(stages))
        return 0
    return run_stages(stages, arguments.list, "STEADFAST_KEEP_GOING=1")


def main(words: Sequence[str]) -> int:
    """Run one command."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--list", action="store_true", help="run nothing")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("changed").add_argument("--since")
    commands.add_parser("gate")
    commands.add_parser("release")
    rotation = commands.add_parser("rotation")
    rotation.add_argument("--hours", type=float, default=4)
    rotation.add_argument("--json", action="store_true")
    rotation.add_argument("--part", type=int, default=0, help="for a workflow, which keeps no log: a running number")
    arguments = parser.parse_args(words)
    functions = {"changed": run_changed, "gate": run_gate, "release": record_release, "rotation": run_rotation}
    try:
        return functions[arguments.command](arguments)
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
