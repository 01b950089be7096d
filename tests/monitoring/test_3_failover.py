# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command delays no failover."""

from __future__ import annotations

import json

from tests.monitoring.cluster import MonitoredExample, wait_for

_COUNTER = "/run/health-runs"
_LOOP = f"while sleep 1; do systemctl start steadfast-health; echo >> {_COUNTER}; done"


def test_a_drill_keeps_its_budget_while_the_command_runs_each_second(built_example: MonitoredExample) -> None:
    example = built_example
    wait_for(example.is_green, "a healthy cluster")
    for node in example.nodes:
        example.run(node, f": > {_COUNTER}; systemd-run --unit=health-loop -p RuntimeMaxSec=600 sh -c '{_LOOP}'")
    series = [{"fault": "service_stop", "target": "holder"}, {"fault": "service_start", "target": "last"}]
    variables = {"ha_system": example.system, "drill_confirm": True, "drill_series": series}
    try:
        output = example.check_playbook("steadfast.ha.drill", "-e", json.dumps(variables))
    finally:
        runs = [int(example.run(node, f"systemctl stop health-loop; wc -l < {_COUNTER}")) for node in example.nodes]
    print(runs, *(line for line in output.splitlines() if line.startswith("PASS")), sep="\n")
    assert min(runs) >= 3
