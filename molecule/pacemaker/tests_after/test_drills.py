# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the drills of the scenario have measured, beyond the budgets that the drills themselves were judged by."""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path
from typing import Any

import pytest
from steadfast_runs import Drills

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "plugins" / "module_utils"))
from systems.pacemaker.corosync import timers

#: What becomes of each daemon that is killed: it is started again, or its node is fenced. pacemaker-based takes the
#: controller with it, which starts again after it: whether that is back before the coordinator plans, half a second
#: later, is a race, and both were seen.
DAEMONS = {
    "pacemaker-attrd": {"respawned"},
    "pacemaker-schedulerd": {"respawned"},
    "pacemaker-fenced": {"respawned"},
    "pacemaker-execd": {"respawned"},
    "pacemaker-based": {"respawned", "node fenced"},
    "pacemaker-controld": {"respawned"},
    "pacemakerd": {"respawned"},
    "corosync": {"node fenced"},
}
CORE = {
    "Clean stop of the serving node": "service_stop",
    "Start of the stopped node": "service_start",
    "Power loss of the serving node": "power_off",
    "Return of the lost node": "power_on",
    "Partition, the serving node alone": "power_off",
    "Return of the fenced node": "power_on",
}
FULL = {
    "A change of corosync.conf, by reload": "config_change",
    "A resource made by hand, in each scope": "config_change",
    "One of each thing a configuration may have": "config_change",
    "Standby of the serving node": "config_change",
    "End of the standby": "config_change",
    "A new key, corosync restarted on all nodes": "config_change",
    "Another name and transport, corosync restarted on all nodes": "config_change",
    "Restarts of pacemaker, one node at a time": "config_change",
    "Newer packages, one node at a time": "config_change",
    "The serving host is renamed": "config_change",
    "Other addresses and links": "config_change",
    "Machines with leftovers join": "config_change",
    "What operators and interrupted runs leave": "config_change",
    "A planned move": "config_change",
    "Nodes that come and go": "config_change",
    "A service that fails twice": "config_change",
    **dict.fromkeys((f"{daemon} killed on the serving node" for daemon in DAEMONS), "process_kill"),
}
#: the scenario's timers
TOTEM = {"token": 1500, "token_coefficient": 500}


@pytest.fixture(scope="module")
def fencings(proof: Path, drills: Drills) -> list[int]:
    """How long each fencing took, in milliseconds, from the cluster's request to the answer that the node is off."""
    assert drills
    asked, done = [], []
    for path in sorted(proof.glob("fencing-*.jsonl")):
        for line in filter(None, path.read_text().splitlines()):
            entry = json.loads(line)
            moment, text = int(entry["__REALTIME_TIMESTAMP"]), str(entry["MESSAGE"])
            if "Requesting peer fencing" in text:
                asked.append(moment)
            elif ": OK" in text:
                done.append(moment)
    taken = [min((end - start for end in done if end >= start), default=None) for start in sorted(asked)]
    return [span // 1000 for span in taken if span is not None]


def measure(run: dict[str, Any], probe: str, name: str) -> int:
    (found,) = [entry for entry in run["probes"] if entry["name"] == probe]
    value: int = found["measures"][name]
    return value


def test_every_kind_of_failure_was_measured(drills: Drills, is_full: bool) -> None:
    assert {run["verdict"] for run in drills.values()} == {"pass"}
    assert {title: run["fault"]["kind"] for title, run in drills.items()} == {**CORE, **(FULL if is_full else {})}


def test_a_lost_node_and_a_cut_off_one_were_fenced(fencings: list[int]) -> None:
    assert len(fencings) == 2


def test_the_outage_of_a_power_loss_is_what_timers_and_fencing_make_it(drills: Drills, fencings: list[int]) -> None:
    """T + consensus + fencing + 1.5 s, and three times that for a busy machine, as the drill's own budget."""
    promised = timers.compute_failover_bound(TOTEM, node_count=3, fencing_ms=max(fencings))
    outage = measure(drills["Power loss of the serving node"], "page", "outage_us") / 1000
    assert outage <= 3 * promised
    # and it is no accident that somebody else answered: the others waited for the token
    assert outage >= timers.compute_token_timeout(TOTEM, node_count=3) / 2


def test_what_comes_back_moves_nothing(drills: Drills) -> None:
    for title in ("Start of the stopped node", "Return of the lost node", "Return of the fenced node"):
        assert measure(drills[title], "page", "moves") == 0, title


def first(run: dict[str, Any], pattern: str) -> int:
    """When the journal of a node said something first, in microseconds after the fault."""
    return min(int(event["at_us"]) for event in run["events"] if re.search(pattern, event["text"]))


def test_nobody_had_the_address_twice(drills: Drills) -> None:
    """The one that was cut off was fenced before the others began to start the same. All nodes have one clock here."""
    run = drills["Partition, the serving node alone"]
    assert measure(run, "page", "moves") == 1
    off = first(run, rf"Operation 'off' targeting {run['fault']['target']} by .*: OK")
    assert off < first(run, r"start operation (for web-vip|web-vip_start_0) ")


@pytest.mark.full_list
def test_each_killed_daemon_did_what_is_written_down(drills: Drills) -> None:
    for daemon, outcomes in DAEMONS.items():
        run = drills[f"{daemon} killed on the serving node"]
        outcome = run["fault"]["text"].rpartition("; ")[2]
        assert outcome in outcomes, daemon
        assert measure(run, "page", "moves") == (outcome == "node fenced"), daemon
        # its loss ends others too, and whether pacemakerd takes corosync for lost in that moment is a race
        assert "given up" not in run["fault"]["text"] or daemon == "pacemaker-based"


@pytest.mark.full_list
def test_a_service_moves_only_when_it_has_failed_twice(drills: Drills) -> None:
    assert measure(drills["A service that fails twice"], "page", "moves") == 1


@pytest.mark.full_list
def test_the_game_day_was_complete(gameday: Drills) -> None:
    assert {run["verdict"] for run in gameday.values()} == {"pass"}
    assert len(gameday) == 9
