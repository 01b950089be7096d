#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the processor time of a run with nothing to do: the working tree against a git revision.

Each of the two converges its own Molecule scenario, since variables may have been renamed. Then the system's playbook
runs on the two clusters in turn, so that the load of the machine affects both alike. The time includes the modules on
the nodes. The caches that speed up the scenarios are off, because users do not have them. Needs root.
"""

from __future__ import annotations

import argparse
import os
import re
import resource
import statistics
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BIN = ROOT / ".venv" / "bin"
#: the playbook of each system -> the smallest scenario that builds it
SCENARIOS = {
    "heartbeat": "heartbeat",
    "keepalived": "keepalived",
    "pacemaker": "pacemaker_pair",
    "redis_cluster": "redis_single_host",
    "tomcat": "tomcat_single_host",
    "elasticsearch": "elasticsearch",
}
#: The working tree may take this many times as long as the revision.
LIMIT = 1.2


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


def measure_run(tree: Path, system: str) -> tuple[float, bool]:
    """Run the playbook of a system. Return the processor time in seconds, and whether it has changed a node."""
    scenario = SCENARIOS[system]
    lab = tree / "molecule" / "lab"
    inventories = [tree / "build" / "lab" / scenario / "inventory.yml", lab / "inventory"]
    inventories.append(tree / "molecule" / scenario / "inventory")
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    output = run_command(
        tree,
        BIN / "ansible-playbook",
        *(f"--inventory={inventory}" for inventory in inventories),
        # Under this name the lab starts a new Python for each module, as SSH does, and its time is counted.
        "--extra-vars=ansible_python_interpreter=/bin/python3",
        f"steadfast.ha.{system}",
        ANSIBLE_CONNECTION_PLUGINS=str(lab / "connection"),
        MOLECULE_PROJECT_DIRECTORY=str(tree),
        MOLECULE_SCENARIO_DIRECTORY=str(tree / "molecule" / scenario),
        MOLECULE_SCENARIO_NAME=scenario,
        PYTHONPATH=str(lab),
    )
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    seconds = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    return seconds, re.search(r" changed=[1-9]", output) is not None


def compare_system(trees: list[Path], system: str, runs: int) -> list[float]:
    """Return the median processor time in each checkout. Exits if a run changes a node."""
    for tree in trees:
        if not (tree / "build" / "lab" / SCENARIOS[system] / "lab.json").exists():
            run_command(tree, BIN / "molecule", "converge", "--scenario-name", SCENARIOS[system])
        # Not counted: a scenario may have converged with other variables than those of its inventory.
        measure_run(tree, system)
    rounds = [[measure_run(tree, system) for tree in trees] for _ in range(runs)]
    if any(has_changed for results in rounds for _seconds, has_changed in results):
        sys.exit(f"{system}: a second run has changed a node, so there is nothing to compare")
    return [statistics.median(seconds for seconds, _has_changed in results) for results in zip(*rounds)]


def main() -> int:
    """Print one row for each system. Return 1 if one is above the limit."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("revision")
    parser.add_argument("systems", nargs="*", metavar="SYSTEM", help=f"default: {', '.join(SCENARIOS)}")
    parser.add_argument("--runs", type=int, default=3, help="measured runs on each side")
    parser.add_argument("--keep", action="store_true", help="leave the labs up, for the next comparison")
    arguments = parser.parse_args()
    if unknown := set(arguments.systems) - set(SCENARIOS):
        parser.error(f"unknown system {', '.join(unknown)}: choose from {', '.join(SCENARIOS)}")
    trees = [check_out(arguments.revision), ROOT]
    ratios = []
    print(f"{'system':15}{arguments.revision:>12}{'working tree':>14}{'ratio':>7}", flush=True)
    for system in arguments.systems or SCENARIOS:
        try:
            before, now = compare_system(trees, system, arguments.runs)
        finally:
            if not arguments.keep:
                for tree in trees:
                    run_command(tree, BIN / "molecule", "destroy", "--scenario-name", SCENARIOS[system])
        ratios.append(now / before)
        print(f"{system:15}{before:10.1f} s{now:12.1f} s{now / before:7.2f}", flush=True)
    return int(max(ratios) > LIMIT)


if __name__ == "__main__":
    sys.exit(main())
