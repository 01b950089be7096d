# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the measurements of the drills, in addition to their budgets."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from steadfast_runs import Drills, get_verdict_at_own_address

if TYPE_CHECKING:
    from testinfra.host import Host

#: A busy CI machine may take three times as long as an idle one.
TOLERANCE = 3


def test_every_kind_of_failure_was_measured(drills: Drills) -> None:
    assert {(run["fault"]["kind"], get_verdict_at_own_address(run)) for run in drills.values()} == {
        ("config_change", "pass"),
        ("service_stop", "pass"),
        ("service_start", "pass"),
        ("power_off", "pass"),
        ("power_on", "pass"),
        ("icmp_drop", "pass"),
    }
    assert len(drills) == 8


def test_the_outage_of_a_service_is_close_to_its_stop_and_start_time(drills: Drills, hosts: dict[str, Host]) -> None:
    drill = drills["Clean stop of the holder, service inside the group"]
    holder = drill["fault"]["target"]
    (other,) = {"node1", "node2"} - {holder}
    since = drill["fault"]["at_ns"] / 1e9
    stop = measure_job_seconds(hosts[holder], since, "Stopping", "Stopped")
    start = measure_job_seconds(hosts[other], since, "Starting", "Started")
    (page,) = [probe for probe in drill["probes"] if probe["name"] == "service"]
    outage = page["measures"]["outage_us"] / 1e6
    assert 0 < outage <= TOLERANCE * (stop + start + 0.1), f"stop took {stop:.3f} s, start {start:.3f} s"


def measure_job_seconds(host: Host, since: float, begin: str, end: str) -> float:
    """Return the seconds between systemd's first messages about the service that start with `begin` and `end`."""
    text = host.check_output(
        "journalctl UNIT=steadfast-page.service --since @%s --output json --no-pager", f"{since:.6f}"
    )
    times: dict[str, float] = {}
    for line in text.splitlines():
        entry = json.loads(line)
        word = str(entry["MESSAGE"]).split()[0]
        times.setdefault(word, int(entry["__MONOTONIC_TIMESTAMP"]) / 1e6)
    assert {begin, end} <= times.keys(), text
    return times[end] - times[begin]
