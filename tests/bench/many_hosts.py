# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how the controller's processor time and memory grow with the number of hosts.

The real roles run with ``--check``, on stand-ins. No time for connections or modules hides what the controller does.
"""

from __future__ import annotations

import argparse
import json
import re
import shutil
import sys

import node_platforms
import stand_in_hosts
from compare_runs import BIN, ROOT, check_out, run_command

#: role -> its hosts, and what a complete run prints
ROLES = {
    "checkup": (stand_in_hosts.build_estate, "report.html"),
    "redis_cluster": (stand_in_hosts.build_redis, "fail over, restart, fail back"),
    "elasticsearch": (stand_in_hosts.build_elasticsearch, "To carry out this plan"),
}
_FACTS = {"os_family": "Debian", "distribution": "Debian", "distribution_major_version": "12", "interfaces": []}
_NODE = {**node_platforms.build_state("Debian 12"), "files": {}, "is_container": True, "is_nft_refused": True}
_COMMON_RESULTS = {"setup": {"ansible_facts": _FACTS}, "node_info": _NODE}
#: Linear growth: a host costs no more in a large run than in a smaller one. The fifth is for noise.
LIMIT = 1.2
#: the highest share of the processor time that the revision needs
GOAL = 0.3
#: In a process of its own, because the peak of memory is that of all earlier children.
_MEASURE = """import os, sys
_pid, status, usage = os.wait4(os.spawnv(os.P_NOWAIT, sys.argv[1], sys.argv[1:]), 0)
print(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)
sys.exit(bool(status))"""


def measure_role(role: str, count: int) -> tuple[float, float]:
    """Return the processor seconds of a run, and the MiB of its largest process. Exits if the run fails."""
    directory = ROOT / "build" / "many-hosts" / role
    hosts = stand_in_hosts.list_hosts(count)
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    inventory = {}
    (build_hosts, expected) = ROLES[role]
    for host, (variables, results) in zip(hosts, build_hosts(hosts)):
        inventory[host] = {f"{role}_{name}": value for name, value in variables.items()}
        # The answers are fixed, so a setting would never be in force.
        inventory[host]["node_ignored_systems"] = [role]
        (directory / f"{host}.json").write_text(json.dumps({**results, **_COMMON_RESULTS}))
    play = {"hosts": "all", "gather_facts": False, "connection": "local", "roles": [f"steadfast.ha.{role}"]}
    (directory / "play.json").write_text(json.dumps([{**play, "vars": {"checkup_fail_on": "never"}}]))
    (directory / "inventory.json").write_text(json.dumps({role: {"hosts": inventory}}))
    output = run_command(
        directory,
        *(sys.executable, "-c", _MEASURE, BIN / "ansible-playbook", "--check", "-i", "inventory.json", "play.json"),
        STAND_INS=str(directory),
        ANSIBLE_CALLBACK_PLUGINS=str(ROOT / "tests" / "unit" / "callback"),
        ANSIBLE_COLLECTIONS_PATH=str(ROOT / "collection"),
        ANSIBLE_LOG_PATH=str(directory / "log"),
        # Otherwise the time for polling depends on the load of the machine.
        ANSIBLE_CONFIG=str(ROOT / "ansible.cfg"),
        PYTHONPATH="",
    )
    if expected not in output or "does not understand" in output:
        sys.exit(f"{role} has not done all its work. See {directory / 'log'}")
    seconds, memory = map(float, output.split()[-2:])
    return seconds, memory


def measure_revision(revision: str, role: str, count: int) -> tuple[float, float]:
    """Return the same for another revision, by its own copy of this program and its own stand-ins."""
    tree = check_out(revision)
    link = tree / "collection/ansible_collections/steadfast/ha"
    if not link.exists():
        link.parent.mkdir(parents=True)
        link.symlink_to(tree)
    command = (BIN / "python", "tests/bench/many_hosts.py", "--role", role, "--hosts", str(count))
    output = run_command(tree, *command, PYTHONPATH="collection/tools:.:plugins:molecule/lab:tests/unit")
    seconds, _for_each_host, memory = re.findall(r"([\d.]+) (?:s|MiB) \|", output)
    return float(seconds), float(memory)


def main() -> int:
    """Print a row for each run. Return 1 if a cost grows faster than the number of hosts, or misses its goal."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--role", action="append", choices=ROLES)
    parser.add_argument("--hosts", type=int, nargs="+", default=[10, 50, 200])
    parser.add_argument("--revision", help="compare the largest run with this git revision")
    arguments = parser.parse_args()
    is_met = True
    print("| role | hosts | processor time | for each host | memory |\n| --- | --- | --- | --- | --- |")
    for role in arguments.role or ROLES:
        shares: list[float] = []
        for count in arguments.hosts:
            seconds, memory = measure_role(role, count)
            print(f"| {role} | {count} | {seconds:.0f} s | {seconds / count:.2f} s | {memory:.0f} MiB |", flush=True)
            is_met &= all(cost / count <= LIMIT * share for cost, share in zip((seconds, memory), shares))
            shares = [seconds / count, memory / count]
        if arguments.revision:
            old_seconds, old_memory = measure_revision(arguments.revision, role, count)
            cells = f"{seconds / old_seconds:.2f} | | {memory / old_memory:.2f}"
            print(f"| {role}, as a share of {arguments.revision} | {count} | {cells} |", flush=True)
            is_met &= seconds <= GOAL * old_seconds and memory <= old_memory
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
