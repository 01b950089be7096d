#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Times the playbooks and commands, on the first example of a system and on an inventory that is ten times as large.

The machines and the connection are those of ``compare_runs.py``. An adoption needs a cluster that was built by hand,
and takes that of ``tests/estates``, which has one size. Beside each time stands its floor: a playbook with one module
call on each node, plus the waits that the run cannot shorten. Needs root, and a quiet machine.
"""

from __future__ import annotations

import argparse
import itertools
import json
import re
import shutil
import statistics
import sys
import time
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

import yaml
from compare_runs import FIRST_WAITS_S, SETTINGS, print_machine, run_command, sum_watches_s
from steadfast_elasticsearch import call, prepare_client
from steadfast_estates import Estate
from steadfast_examples import HERE, ROOT, Example, read_example
from steadfast_user import UserExample

#: where the time of each playbook goes
PROFILE = ROOT / "build" / "log" / "time-calls-profile.txt"
_CHECK = {"url": "http://127.0.0.1/"}
_VIPS = [f"{{{{ lab_networks.service.vips[{number}] }}}}/24" for number in range(10)]
#: system -> ten times what its first example declares. For more hosts, see ``make many-hosts``.
LARGE: Mapping[str, Mapping[str, object]] = {
    "heartbeat": {
        "heartbeat_vip_groups": [
            {"node": "web1", "addresses": _VIPS[:1], "services": ["nginx"], "health_checks": [_CHECK]},
            *({"node": "web1", "addresses": [vip]} for vip in _VIPS[1:]),
        ]
    },
    "keepalived": {
        "keepalived_instances": [
            {"name": "web", "virtual_router_id": 51, "addresses": _VIPS[:1], "health_checks": [_CHECK]},
            # Ten health checks on each of two nodes would take all processor time of the lab.
            *({"name": f"vip{at}", "virtual_router_id": 51 + at, "addresses": [_VIPS[at]]} for at in range(1, 10)),
        ]
    },
    "pacemaker": {
        "pacemaker_resources": [{"name": f"vip{number}", "vip": {"address": _VIPS[number]}} for number in range(1, 10)]
    },
    "redis_cluster": {"redis_cluster_instances": [{"port": 7000 + number} for number in range(20)]},
    "elasticsearch": {
        "elasticsearch_index_templates": {f"logs{number}": {"index_patterns": [f"l{number}-*"]} for number in range(10)}
    },
    "tomcat": {
        "tomcat_applications": [
            {"name": name, "file": "{{ example_dir }}/demo-1.war", "pages": ["/", "/test.jsp"]}
            for name in ("shop", *(f"shop{number}" for number in range(1, 10)))
        ]
    },
}
_ONE_CALL = [{"hosts": "all", "become": True, "gather_facts": False, "tasks": [{"ansible.builtin.ping": {}}]}]
_INDICES = [f"l{number}-events" for number in range(10)]
_SNAPSHOTS = "/srv/shared/snapshots"
_REPOSITORY = {
    "elasticsearch_repository_paths": [_SNAPSHOTS],
    "elasticsearch_snapshot_repositories": {"backup": {"type": "fs", "settings": {"location": _SNAPSHOTS}}},
}
#: The floor of a command on a node.
_START_OF_PYTHON = "python3 -I -c pass"
#: To know that keepalived does not hang, steadfast-health waits for its next advert.
_ADVERT_S = 1.0
#: repl-diskless-sync-delay: a master of Redis waits so long before it sends its data to a new or restarted replica
_SYNC_DELAY_S = 5.0
#: dc-deadtime: a new Pacemaker cluster waits so long before it elects its coordinator
_DC_DEADTIME_S = 20.0
_FIRST_WAITS_S = {"keepalived": FIRST_WAITS_S, "pacemaker": _DC_DEADTIME_S, "redis_cluster": _SYNC_DELAY_S}


class Timing(NamedTuple):
    """One call, in seconds."""

    name: str
    seconds: float
    floor_s: float


class Timer:
    """Times the calls on one cluster. Each method raises RuntimeError if the call fails."""

    def __init__(self, example: Example) -> None:
        self._example = example
        (example.directory / "one-call.json").write_text(json.dumps(_ONE_CALL), encoding="utf-8")
        self._one_call_s = statistics.median(self._run_playbook("one-call.json")[0] for _ in range(3))

    def time_playbook(self, name: str, playbook: str, *options: str, waits_s: float = 0) -> Timing:
        """Run a playbook of the collection. The watches of its plan count as waits."""
        seconds, output = self._run_playbook(f"steadfast.ha.{playbook}", *options)
        watches_s = 0 if "--check" in options else sum_watches_s(output)
        return Timing(name, seconds, self._one_call_s + waits_s + watches_s)

    def time_verb(self, verb: str, **variables: object) -> Timing:
        """Run the playbook SYSTEM_VERB."""
        return self.time_playbook(verb, f"{self._example.system}_{verb}", "-e", json.dumps(variables))

    def time_drill(self) -> Timing:
        """The time in which the client has to be watched counts as a wait."""
        timing = self.time_playbook("drill", "drill", "-e", f"drill_confirm=yes ha_system={self._example.system}")
        return timing._replace(floor_s=timing.floor_s + sum_drills_s(self._example.directory / "build/drill"))

    def time_rehearsal(self, variables: Mapping[str, object]) -> Timing:
        """Rehearse the page of keepalived with more variables. The twin has machines of its own."""
        site = self._example.directory / "rehearsal"
        site.mkdir()
        shutil.copyfile(ROOT / "examples/rehearsals/keepalived.yml", site / "rehearsal.yml")
        text = json.dumps({**yaml.safe_load(read_example("keepalived")), **variables})
        for number, vip in enumerate(_VIPS):
            text = text.replace(vip, f"192.0.2.{20 + number}/24")
        group = {"hosts": dict.fromkeys(self._example.nodes), "vars": json.loads(text)}
        (site / "inventory.yml").write_text(yaml.safe_dump({"keepalived": group}), encoding="utf-8")
        report = self._example.directory / "rehearsal-report"
        start = time.monotonic()
        run_command(site, HERE / "rehearse", "--inventory=inventory.yml", f"--report-dir={report}")
        return Timing("rehearsal", time.monotonic() - start, self._one_call_s + FIRST_WAITS_S + sum_drills_s(report))

    def _run_playbook(self, *arguments: str) -> tuple[float, str]:
        """Return the seconds and the output, and add the run to ``PROFILE``."""
        start = time.monotonic()
        with self._example.start_playbook(*arguments) as process:
            lines = [(time.monotonic() - start, line) for line in process.stdout or ()]
        seconds = time.monotonic() - start
        output = "".join(line for _at, line in lines)
        if process.returncode:
            raise RuntimeError(f"{arguments[0]} ended with {process.returncode}:\n{output[-6000:]}")
        with PROFILE.open("a", encoding="utf-8") as profile:
            profile.write(f"\n{' '.join(arguments)}: {seconds:.1f} s\n{format_profile(lines, seconds)}")
        return seconds, output


def format_profile(lines: Sequence[tuple[float, str]], seconds: float) -> str:
    """Return the tasks that have taken longest. ``lines``: the output of a run, each line with its time."""
    starts = [(0.0, "the start of Ansible")]
    starts += [(at, match[1]) for at, line in lines if (match := re.match(r"TASK \[(?:.*? : )?(.*)\]", line))]
    durations: dict[str, list[float]] = defaultdict(list)
    for (at, name), (end, _next) in itertools.pairwise([*starts, (seconds, "")]):
        durations[name].append(end - at)
    longest = sorted(durations, key=lambda name: -sum(durations[name]))[:12]
    rows = [f"{sum(durations[name]):7.1f} s {len(durations[name]):4} x {name}\n" for name in longest]
    return "".join([*rows, f"{len(starts) - 1} tasks in all\n"])


def sum_drills_s(directory: Path) -> float:
    """Return how long the drills of a report had to watch the client."""
    runs = json.loads((directory / "report.json").read_bytes())["runs"]
    return float(sum(run["span"]["end_us"] - run["span"]["begin_us"] for run in runs) / 1e6)


def time_command(example: UserExample, command: str, waits_s: float = 0) -> Timing:
    """Run a command five times on the first node, which takes the time itself. Raises RuntimeError."""

    def measure_median(words: str) -> float:
        script = f"for _ in 1 2 3 4 5; do at=$(date +%s%N); {words} >/dev/null; echo $(($(date +%s%N) - at)); done"
        return statistics.median(map(int, example.shell(example.nodes[0], script).split())) / 1e9

    return Timing(command, measure_median(command), measure_median(_START_OF_PYTHON) + waits_s)


def count_redis_instances(example: UserExample) -> int:
    """Return those of all nodes. Raises RuntimeError."""
    return sum(int(example.shell(node, "pgrep --count --exact redis-server || true")) for node in example.nodes)


def time_snapshots(example: UserExample, timer: Timer, indices: Sequence[str]) -> Iterator[Timing]:
    """Yield the backup of these indices, and their restore after a loss. Raises RuntimeError."""
    prepare_client(example)
    for index in indices:
        call(example, "PUT", f"{index}/_doc/1?refresh=true", {"text": "saved"})
    yield timer.time_verb("backup", ha_backup="backup")
    call(example, "DELETE", ",".join(indices))
    yield timer.time_verb("restore", ha_backup="backup")


def time_calls(example: UserExample, variables: Mapping[str, object]) -> Iterator[Timing]:
    """Yield the calls in the order of a cluster's life. Raises RuntimeError."""
    system = example.system
    example.add_variables(**variables, **(_REPOSITORY if system == "elasticsearch" else {}))
    timer = Timer(example)
    yield timer.time_playbook("first run", system, waits_s=_FIRST_WAITS_S.get(system, 0))
    yield timer.time_playbook("nothing to do", system)
    example.add_variables(**SETTINGS[system])
    yield timer.time_playbook("--check", system, "--check")
    yield timer.time_playbook("one setting", system)
    yield timer.time_verb("verify")
    yield timer.time_playbook("check-up", "checkup", "-e", "checkup_fail_on=never")
    yield time_command(example, "steadfast-health", _ADVERT_S if system == "keepalived" else 0)
    if system == "heartbeat":
        yield time_command(example, "hbctl status")
    # Before the move, which gives one machine most masters of Redis.
    yield timer.time_drill()
    first, second = example.nodes[:2]
    yield timer.time_verb("drain", ha_node=first)
    yield timer.time_verb("undrain", ha_node=first)
    if system != "tomcat":
        yield timer.time_verb("move", ha_node=first if system != "elasticsearch" else second)
    yield timer.time_playbook("restart", f"{system}_restart", waits_s=_SYNC_DELAY_S * count_redis_instances(example))
    yield timer.time_verb("rotate", ha_confirm=True)
    if system == "redis_cluster":
        yield timer.time_verb("backup", ha_backup="backup")
        yield timer.time_verb("restore", ha_backup="backup", ha_confirm=True)
    if system == "elasticsearch":
        yield from time_snapshots(example, timer, _INDICES if variables else _INDICES[:1])
    yield timer.time_verb("uninstall", ha_confirm=True)
    if system == "keepalived":
        yield timer.time_rehearsal(variables)


def measure_size(system: str, variables: Mapping[str, object]) -> list[Timing]:
    """Return all calls, on new machines. Raises RuntimeError."""
    example = UserExample(system, "time-calls")
    timings = []
    try:
        example.boot()
        for timing in time_calls(example, variables):
            print(f"{system}, {timing.name}: {timing.seconds:.2f} s, floor {timing.floor_s:.2f} s", file=sys.stderr)
            timings.append(timing)
    finally:
        example.remove()
    return timings


def measure_adoption(system: str) -> Timing:
    """Adopt a cluster that was built by hand, on new machines. Raises RuntimeError."""
    estate = Estate(system, "time-calls")
    try:
        estate.build()
        return Timer(estate).time_playbook("adoption", "adopt")
    finally:
        estate.remove()


def format_row(system: str, sizes: Sequence[Timing]) -> str:
    """Return a row of the table for one call."""
    cells = [f"{timing.seconds:.3g} | {timing.floor_s:.3g} | {timing.seconds / timing.floor_s:.1f}" for timing in sizes]
    return f"| {system} | {sizes[0].name} | {' | '.join(cells)} |"


def main() -> None:
    """Print the table. Raises RuntimeError if a call fails."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("systems", nargs="*", metavar="SYSTEM", help=f"default: {', '.join(LARGE)}")
    systems = parser.parse_args().systems or list(LARGE)
    if unknown := set(systems) - set(LARGE):
        parser.error(f"unknown system {', '.join(unknown)}: choose from {', '.join(LARGE)}")
    print_machine()
    PROFILE.write_text("", encoding="utf-8")
    print(f"The slowest tasks of each playbook are in {PROFILE.relative_to(ROOT)}.")
    print("\n| system | call | small, s | floor, s | times | large, s | floor, s | times |")
    print("| --- " * 8 + "|", flush=True)
    for system in systems:
        for sizes in zip(measure_size(system, {}), measure_size(system, LARGE[system])):
            print(format_row(system, sizes), flush=True)
        print(format_row(system, [measure_adoption(system)]), flush=True)


if __name__ == "__main__":
    main()
