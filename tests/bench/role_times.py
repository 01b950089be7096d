# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Times the role keepalived against a git revision: a first run, a run with nothing to do, and a changed check.

Two new Debian 12 nodes for each first run, SSH with sudo and pipelining, time on the clock. The caches that speed up
the scenarios are off, because users do not have them. Needs root, and an idle machine.
"""

from __future__ import annotations

import argparse
import json
import shutil
import statistics
import time
from pathlib import Path

import yaml
from compare_runs import BIN, ROOT, check_out, run_command
from steadfast_examples import Example

#: run -> the interval of the check, in seconds
RUNS = {"first run": 2, "nothing to do": 2, "changed check": 3}


def measure_run(example: Example, tree: Path, run: str) -> float:
    """Return the seconds of one run. Exits if it fails. The log in build/log has the time of each task."""
    lab = yaml.safe_load((ROOT / "build" / "lab" / example.lab_name / "inventory.yml").read_text(encoding="utf-8"))
    address = {"ip": lab["all"]["vars"]["lab_networks"]["service"]["vips"][0], "prefix": 24}
    variables = {
        "keepalived_group": "heartbeat",
        "keepalived_scripts": [{"name": "nginx", "service": "nginx.service", "interval": RUNS[run]}],
        "keepalived_instances": [
            {"name": "web", "virtual_router_id": 51, "addresses": [address], "track_scripts": ["nginx"]}
        ],
    }
    play = {"name": run, "hosts": "heartbeat", "become": True, "vars": variables, "roles": ["steadfast.ha.keepalived"]}
    (example.directory / "play.json").write_text(json.dumps([play]), encoding="utf-8")
    # Not the one of the checkout.
    (example.directory / "defaults.cfg").write_text("[connection]\npipelining = true\n", encoding="utf-8")
    started = time.monotonic()
    run_command(
        tree,
        *("nsenter", "--net", f"--target={example.lab.state.nodes['client'].pid}", BIN / "ansible-playbook"),
        *(f"--inventory={example.directory / name}" for name in ("inventory.yml", "lab-inventory.yml")),
        example.directory / "play.json",
        ANSIBLE_CONFIG=str(example.directory / "defaults.cfg"),
        ANSIBLE_LOG_PATH=str(ROOT / "build" / "log" / f"role-times-{tree.name}.log"),
        ANSIBLE_SSH_CONTROL_PATH_DIR=f"/tmp/steadfast-ssh-{example.lab.state.nodes['client'].pid}",
        PYTHONPATH="",
    )
    return time.monotonic() - started


def measure_tree(tree: Path) -> dict[str, float]:
    """Return run -> seconds, on new nodes."""
    example = Example("readme", "times")
    try:
        example.boot()
        for node in example.nodes:
            run_command(ROOT, "molecule/lab/lab", "exec", "--lab", example.lab_name, node, "--", "apt-get", "update")
        # Ansible would prefer a collection beside the playbook.
        shutil.rmtree(example.directory / "collections")
        seconds = {run: measure_run(example, tree, run) for run in RUNS}
    finally:
        example.remove()
    print(f"{tree.name}:", ", ".join(f"{run} {value:.1f} s" for run, value in seconds.items()), flush=True)
    return seconds


def main() -> None:
    """Print the medians."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("revision")
    parser.add_argument("--rounds", type=int, default=3)
    arguments = parser.parse_args()
    trees = [check_out(arguments.revision), ROOT]
    rounds = [[measure_tree(tree) for tree in trees] for _round in range(arguments.rounds)]
    print(f"{'run':15}{arguments.revision:>12}{'working tree':>14}{'ratio':>7}")
    for run in RUNS:
        before, now = (statistics.median(seconds[run] for seconds in side) for side in zip(*rounds))
        print(f"{run:15}{before:10.1f} s{now:12.1f} s{now / before:7.2f}")


if __name__ == "__main__":
    main()
