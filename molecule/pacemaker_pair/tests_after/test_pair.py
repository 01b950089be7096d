# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the playbook runs and the drills of the side effects."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import pytest
from steadfast_runs import Drills, Runs, differences

if TYPE_CHECKING:
    from pathlib import Path

#: the plays of the playbook
PLAYS = ("Set up qnetd", "Pacemaker cluster", "Open the firewall of qnetd for the members")


def test_a_run_after_a_failover_changes_nothing(runs: Runs) -> None:
    assert [play.changed for play in runs.side_effects(*PLAYS)[: len(PLAYS)]] == [(), (), ()]


@pytest.mark.full_list
def test_check_mode_predicts_another_setting_of_the_device(runs: Runs, proof: Path) -> None:
    predicted = [play for play in Runs.read(proof / "predicted").first("pacemaker-check") if play.name == PLAYS[1]]
    real_run = runs.behind("Check that check mode has changed nothing", PLAYS[1])
    assert differences(tuple(predicted), (real_run,)) == []
    restarted = [host for host, task in real_run.changed if "Stop the daemons of this node" in task]
    assert sorted(restarted) == ["node1", "node2"]
    assert runs.behind("Check that corosync-qdevice has the new timeout", PLAYS[1]).changed == ()


def test_every_kind_of_failure_was_measured(drills: Drills, is_full: bool) -> None:
    expected = {
        "Clean stop of the serving node",
        "Start of the stopped node",
        "Power loss of the serving node",
        "Return of the lost node",
        "Partition, the serving node alone",
        "Return of the fenced node",
    }
    if is_full:
        expected |= {
            "The quorum device is removed and added",
            "The serving host is renamed",
            "Loss of qnetd",
            "Another timeout of the quorum device",
            "Power loss of the node that exports",
            "Return of the node that exported",
            "A heartbeat pair becomes a pacemaker cluster",
            "The pacemaker cluster becomes a heartbeat pair again",
        }
    assert {drill["verdict"] for drill in drills.values()} == {"pass"}
    assert drills.keys() == expected


@pytest.mark.full_list
def test_only_the_nfs_resources_were_removed(proof: Path) -> None:
    states = json.loads((proof / "nfs_removed.record.json").read_text())
    assert len(states) == 2
    for state in states:
        assert [name for name in state["resources"] if name.startswith("share")] == []
        assert state["resources"]["web-vip"]["active"]
        assert state["problems"] == []


@pytest.mark.full_list
def test_after_the_switch_pacemaker_serves_and_heartbeat_is_disabled(proof: Path) -> None:
    record = json.loads((proof / "migration.record.json").read_text())
    assert len(record["states"]) == len(record["heartbeat_units"]) == 2
    for state, heartbeat in zip(record["states"], record["heartbeat_units"]):
        assert state["problems"] == []
        assert state["resources"]["nginx"]["active"]
        assert heartbeat["state"] != "running"
        assert heartbeat["status"] == "disabled"
