# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure our daemon beside keepalived and the C heartbeat, and write docs/performance.md. Needs root."""

from __future__ import annotations

import argparse
import json
import os
import re
import subprocess
import sys

import measurements
from contenders import CLASSIC, KEEPALIVED, OURS, PYTHON, ROOT, Setup, prepare_contenders, read_role_timers
from performance_page import write_page
from trial import open_trial

_ALL = (OURS, KEEPALIVED, CLASSIC)
#: With haresources, the C heartbeat has two nodes only. And it runs a shell script for each address.
_SCALABLE = (OURS, KEEPALIVED)
#: experiment -> what it measures, and the setup of each contender
EXPERIMENTS = {
    "defaults": (measurements.measure_outage, read_role_timers()),
    "stop": (measurements.measure_stop, dict.fromkeys(_ALL, Setup())),
    "one": (measurements.measure_takeover, dict.fromkeys(_ALL, Setup())),
    "thousand": (measurements.measure_takeover, dict.fromkeys(_SCALABLE, Setup(address_count=1000))),
    "pair": (measurements.measure_rest, dict.fromkeys(_ALL, Setup())),
    "eight": (measurements.measure_traffic, dict.fromkeys(_SCALABLE, Setup(nodes=8))),
    "start": (measurements.measure_start, dict.fromkeys(_SCALABLE, Setup())),
    "disturbed": (measurements.measure_disturbance, read_role_timers()),
}
#: These last long, and so are a mean of many heartbeats already.
_ONCE = ("eight", "disturbed")


def read_facts(rounds: int) -> dict[str, str]:
    facts: dict[str, str] = json.loads(subprocess.check_output([sys.executable, ROOT / "collection/tools/about.py"]))
    for package in ("keepalived", "heartbeat"):
        description = subprocess.check_output(["apt-cache", "show", "--no-all-versions", package], text=True)
        facts[f"Debian's {package}"] = re.findall(r"^Version: (.*)", description, re.MULTILINE)[0]
    facts["the daemon runs on"] = subprocess.check_output([PYTHON, "--version"], text=True).strip()
    facts["rounds"] = f"{rounds}; one for 8 nodes, and for false takeovers"
    return facts


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--only", action="append", choices=EXPERIMENTS, help="print these figures, and write no page")
    arguments = parser.parse_args()
    contenders = prepare_contenders()
    facts = read_facts(arguments.rounds)
    samples: dict[str, dict[str, list[float]]] = {}
    loads = []
    for experiment in arguments.only or EXPERIMENTS:
        measure, setups = EXPERIMENTS[experiment]
        loads.append(f"{os.getloadavg()[0]:.1f}")
        for name in [*setups] * (1 if experiment in _ONCE else arguments.rounds):
            with open_trial(contenders[name], setups[name]) as trial:
                for figure, value in measure(trial).items():
                    samples.setdefault(f"{experiment}.{figure}", {}).setdefault(name, []).append(value)
                    print(f"{experiment:10} {name:25} {figure:11} {value:9.2f}", flush=True)
    facts["load before each experiment"] = ", ".join(loads)
    (ROOT / "build/bench/results.json").write_text(json.dumps({"samples": samples, "facts": facts}, indent=1))
    if not arguments.only:
        write_page(samples, facts, ROOT / "docs")


if __name__ == "__main__":
    main()
