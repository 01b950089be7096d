# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses stages for `make test-changed`, `make gate` and `make rotation`, lists them, and lets make run them."""

from __future__ import annotations

import argparse
import contextlib
import json
import re
import shlex
import subprocess
import sys
from collections.abc import Sequence
from fnmatch import fnmatchcase

from changes import list_changed_files, list_needed_stages, read_groups
from gate import Gate
from results import CODE, Result, add_result, find_commit, name_variant, read_results, read_version, run_git

#: what the rotation allows for a stage that has never passed
_UNKNOWN_SECONDS = 3600


def estimate_seconds(stage: str, results: Sequence[Result]) -> int | None:
    """Return the longest of the last three passes: a run that goes on after a failure is shorter than a whole one."""
    passes = [result for result in results if result.verdict == "passed"]
    seconds = [result.seconds for result in passes if _strip_versions(result.test) == _strip_versions(stage)]
    return max(seconds[-3:], default=None)


def _strip_versions(test: str) -> str:
    """Return one name for a core scenario on all versions, since they take about as long."""
    return re.sub("^(oldest|newest)-", "core-", test.partition(" (")[0])


def format_plan(stages: Sequence[str], results: Sequence[Result]) -> str:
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
    """Run what a release waits for, and the stages that have failed. Go on after a failure."""
    commit = find_commit()
    if commit is None:
        sys.exit("The checkout has changes that are not committed, so no result would count. Commit them first.")
    if name_variant(""):
        sys.exit("The gate chooses its own versions. Leave out ANSIBLE, RELEASE and IMAGE.")
    gate = Gate(read_results())
    if arguments.anew or gate.candidate is None:
        gate.candidate = commit
        if not arguments.list:
            add_result(commit, f"release {read_version()}", "begun")
    failed = [failure.test for failure in gate.list_open_failures() if failure.test in read_groups()["ALL"]]
    stages = list(dict.fromkeys([*gate.list_open_stages(), *failed]))
    if stages:
        run_stages(stages, arguments.list, "STEADFAST_KEEP_GOING=1", "STEADFAST_RESUME=1")
    if arguments.list and arguments.anew:
        return 0
    code = report_status(arguments)
    return 0 if arguments.list else code


def report_status(_arguments: argparse.Namespace) -> int:
    """Print what blocks a release, and return 0 if nothing does."""
    gate = Gate(read_results())
    stages = gate.list_open_stages()
    failures = gate.list_open_failures()
    if gate.candidate and (fixes := run_git("log", "--format=  %h %s", f"{gate.candidate}..HEAD", *CODE)):
        print(f"Late fixes, for which no long list runs again. If they are more than that: make gate ANEW=1\n  {fixes}")
    for failure in failures:
        print(format_advice(failure))
    if stages:
        print(f"A release waits for {len(stages)} of the stages. `make gate` runs them.")
    if not stages and not failures:
        print("The tests allow a release.")
    return 1 if stages or failures else 0


def format_advice(failure: Result) -> str:
    """Return what ends the block by a failure."""
    test, _, variant = failure.test.partition(" (")
    command = f"sudo .venv/bin/pytest {shlex.quote(test)}" if "::" in test else f"make stages STAGES={test}"
    lines = [
        f"{failure.test} failed on {failure.commit}.",
        f"  It has to pass: {command}",
        f'  Without a fix, it also needs a cause, once: make explain TEST={shlex.quote(failure.test)} CAUSE="..."',
    ]
    if variant:
        lines.append("  Add the same RELEASE, IMAGE or ANSIBLE. If that is not supported, add REMOVED=1 to the cause.")
    return "\n".join(lines)


def choose_oldest(results: Sequence[Result], hours: float) -> list[str]:
    """Return the stages of the rotation that ran longest ago, until their times add up to ``hours``."""
    last_runs = {result.test: result.time for result in results if result.verdict in ("passed", "failed")}
    chosen = []
    seconds = 0
    for stage in sorted(read_groups()["ROTATION"], key=lambda name: last_runs.get(name, "")):
        chosen.append(stage)
        seconds += estimate_seconds(stage, results) or _UNKNOWN_SECONDS
        if seconds >= 3600 * hours:
            break
    return chosen


def run_rotation(arguments: argparse.Namespace) -> int:
    """Run the oldest stages, or print them for the jobs of a workflow."""
    stages = choose_oldest(read_results(), arguments.hours)
    if arguments.json:
        print(json.dumps(stages))
        return 0
    return run_stages(stages, arguments.list, "STEADFAST_KEEP_GOING=1")


def explain_failure(arguments: argparse.Namespace) -> int:
    """Add the cause of a failure to the log."""
    failures = {failure.test: failure for failure in Gate(read_results()).list_open_failures()}
    if arguments.test not in failures:
        sys.exit("\n  ".join([f"TEST={arguments.test} has no open failure. These have:", *(failures or ["none"])]))
    if not arguments.cause.strip(". "):
        sys.exit('Say why the test has failed: CAUSE="the disk was full"')
    if arguments.removed and _exists(arguments.test):
        sys.exit(f"{arguments.test} still exists, so it has to pass. Leave out REMOVED.")
    verdict = "removed" if arguments.removed else "explained"
    add_result(failures[arguments.test].commit, arguments.test, verdict, cause=arguments.cause)
    return 0


def _exists(test: str) -> bool:
    """Return whether a name is a stage, or a test that pytest finds. A run on a chosen image or version is neither."""
    if "::" not in test:
        return test in read_groups()["ALL"]
    command = [sys.executable, "-m", "pytest", "--collect-only", test]
    return subprocess.run(command, capture_output=True, check=False).returncode == 0


def main(words: Sequence[str]) -> int:
    """Run one command."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--list", action="store_true", help="run nothing")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("changed").add_argument("--since")
    commands.add_parser("gate").add_argument("--anew", action="store_true")
    commands.add_parser("status")
    rotation = commands.add_parser("rotation")
    rotation.add_argument("--hours", type=float, default=4)
    rotation.add_argument("--json", action="store_true")
    explain = commands.add_parser("explain")
    explain.add_argument("--removed", action="store_true", help="the test is gone, so it cannot pass")
    explain.add_argument("test")
    explain.add_argument("cause")
    arguments = parser.parse_args(words)
    functions = {
        "changed": run_changed,
        "gate": run_gate,
        "status": report_status,
        "rotation": run_rotation,
        "explain": explain_failure,
    }
    try:
        return functions[arguments.command](arguments)
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
