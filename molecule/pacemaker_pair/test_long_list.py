# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of a Pacemaker pair. A playbook fails if one of its own checks does."""

from __future__ import annotations

import pytest
from steadfast_lists import Cluster
from steadfast_runs import Runs, differences

pytestmark = pytest.mark.logged

PLAY = "Pacemaker cluster"


def test_the_quorum_device_is_stopped_changed_removed_and_added_without_an_outage(cluster: Cluster) -> None:
    part = cluster.play("quorum_device.yml")
    assert list(part.drills) == [
        "Loss of qnetd",
        "Another timeout of the quorum device",
        "The quorum device is removed and added",
    ]
    predicted = [play for play in Runs.read(cluster.proof / "predicted").first("pacemaker-check") if play.name == PLAY]
    real_run = part.runs.behind("Check that check mode has changed nothing", PLAY)
    assert differences(tuple(predicted), (real_run,)) == []
    restarted = [host for host, task in real_run.changed if "Stop the daemons of this node" in task]
    assert sorted(restarted) == ["node1", "node2"]
    assert part.runs.behind("Check that corosync-qdevice has the new timeout", PLAY).changed == ()


def test_a_pair_without_a_quorum_device_survives_or_reports_the_common_faults(cluster: Cluster) -> None:
    cluster.play("common_faults.yml")


def test_a_node_that_loses_its_only_link_does_not_fence_its_peer(cluster: Cluster) -> None:
    cluster.play("one_link.yml")


def test_the_serving_host_is_renamed_without_an_outage(cluster: Cluster) -> None:
    part = cluster.play("../pacemaker/renamed.yml")
    assert list(part.drills) == ["The serving host is renamed"]


def test_an_nfs_export_loses_no_write_in_a_failover_and_is_removed_alone(cluster: Cluster) -> None:
    part = cluster.play("nfs.yml", accept=["service-ends"])
    assert list(part.drills) == ["Power loss of the node that exports", "Return of the node that exported"]
    states = cluster.read_record("nfs_removed")
    assert len(states) == 2
    for state in states:
        assert [name for name in state["resources"] if name.startswith("share")] == []
        assert state["resources"]["web-vip"]["active"]
        assert state["problems"] == []


@pytest.mark.spoils_cluster
def test_a_heartbeat_pair_is_migrated_to_pacemaker_and_back(cluster: Cluster) -> None:
    part = cluster.play("migration.yml")
    assert list(part.drills) == [
        "A heartbeat pair becomes a pacemaker cluster",
        "The pacemaker cluster becomes a heartbeat pair again",
    ]
    record = cluster.read_record("migration")
    assert len(record["states"]) == len(record["heartbeat_units"]) == 2
    for state, heartbeat in zip(record["states"], record["heartbeat_units"]):
        assert state["problems"] == []
        assert state["resources"]["nginx"]["active"]
        assert heartbeat["state"] != "running"
        assert heartbeat["status"] == "disabled"
    cluster.run_molecule("verify")
