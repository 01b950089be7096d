# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the measurements of the drills, in addition to their budgets."""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path
from typing import Any

import pytest
from steadfast_runs import Drills, get_measure

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "plugins"))
from module_utils.systems.pacemaker.config.corosync import timers

FAULTS = {
    "Clean stop of the serving node": "service_stop",
    "Start of the stopped node": "service_start",
    "Power loss of the serving node": "power_off",
    "Return of the lost node": "power_on",
    "Partition, the serving node alone": "power_off",
    "Return of the fenced node": "power_on",
}
#: the scenario's timers
TOTEM = {"token": 1500, "token_coefficient": 500}


@pytest.fixture(scope="module")
def fencings(proof: Path, drills: Drills) -> list[int]:
    """How long each fencing took, in milliseconds, from the cluster's request to the answer that the node is off."""
    assert drills
    starts = []
    ends = []
    for path in sorted(proof.glob("fencing-*.jsonl")):
        for line in filter(None, path.read_text().splitlines()):
            entry = json.loads(line)
            moment = int(entry["__REALTIME_TIMESTAMP"])
            text = str(entry["MESSAGE"])
            if "Requesting peer fencing" in text:
                starts.append(moment)
            elif ": OK" in text:
                ends.append(moment)
    durations = [min((end - start for end in ends if end >= start), default=None) for start in sorted(starts)]
    return [span // 1000 for span in durations if span is not None]


def test_every_kind_of_failure_was_measured(drills: Drills) -> None:
    assert {run["verdict"] for run in drills.values()} == {"pass"}
    assert {title: run["fault"]["kind"] for title, run in drills.items()} == FAULTS


def test_a_lost_node_and_a_cut_off_one_were_fenced(fencings: list[int]) -> None:
    assert len(fencings) == 2


def test_the_outage_of_a_power_loss_follows_from_timers_and_fencing(drills: Drills, fencings: list[int]) -> None:
    """The bound is token + consensus + fencing + 1.5 s. A busy machine may take three times that."""
    bound = timers.compute_detection_time(TOTEM, node_count=3) + max(fencings) + 1500
    outage = get_measure(drills["Power loss of the serving node"], "page", "outage_us") / 1000
    assert outage <= 3 * bound
    # The other nodes must have waited for the token timeout.
    assert outage >= timers.compute_token_timeout(TOTEM, node_count=3) / 2


def test_a_returning_node_moves_nothing(drills: Drills) -> None:
    for title in ("Start of the stopped node", "Return of the lost node", "Return of the fenced node"):
        assert get_measure(drills[title], "page", "moves") == 0, title


def find_first_event_us(run: dict[str, Any], pattern: str) -> int:
    """Return the time of the first matching journal entry, in microseconds after the fault."""
    return min(int(event["at_us"]) for event in run["events"] if re.search(pattern, event["text"]))


def test_the_vip_was_never_on_two_nodes(drills: Drills) -> None:
    """The isolated node was fenced before another node started the VIP. All lab nodes share one clock."""
    run = drills["Partition, the serving node alone"]
    assert get_measure(run, "page", "moves") == 1
    off = find_first_event_us(run, rf"Operation 'off' targeting {run['fault']['target']} by .*: OK")
    assert off < find_first_event_us(run, r"start operation (for web-vip|web-vip_start_0) ")
