# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of Elasticsearch. The playbooks have checks of their own."""

from __future__ import annotations

from typing import Any

import pytest
from steadfast_lists import Cluster, Part
from steadfast_runs import get_measure

pytestmark = pytest.mark.logged

PLAY = "Elasticsearch cluster"
#: request of files/try_logins.py -> HTTP status; 0 is no answer
STATUSES = {
    "no TLS": 0,
    "no login": 401,
    "wrong password": 401,
    "elastic": 200,
    "kibana": 200,
    "own index": 201,
    "search": 200,
    "other index": 403,
    "users": 403,
}


def count_answers(drill: dict[str, Any], probe: str) -> int:
    (count,) = [entry["ok"] for entry in drill["probes"] if entry["name"] == probe]
    return int(count)


def assert_no_loss_and_never_red(drill: dict[str, Any]) -> None:
    for probe in ("documents", "writes"):
        assert get_measure(drill, probe, "lost_writes") == 0, (drill["title"], probe)
    assert get_measure(drill, "health", "wrong") == 0, drill["title"]
    assert count_answers(drill, "health") > 0, drill["title"]


def assert_no_password_is_saved(cluster: Cluster) -> None:
    """Search the reports, the records and the output."""
    files = [path for path in cluster.proof.rglob("*") if path.is_file()]
    assert files
    assert [path for path in (*files, cluster.log) if b"hidden-" in path.read_bytes()] == []


def assert_nodes_are_secured(record: dict[str, Any]) -> None:
    """Users have the rights of their roles, and only with TLS. Each transport port wants a certificate."""
    assert list(record["logins"].values()) == [STATUSES] * 3
    assert record["problems"] == []
    assert len(record["handshakes"]) == 3
    for output in record["handshakes"]:
        assert "Acceptable client certificate CA names" in output
        assert "SSL alert number" in output


def assert_secured_upgrade(cluster: Cluster, part: Part, title: str) -> None:
    """Check an upgrade to the next major version, and the power loss of the master after it."""
    before = cluster.read_record("before-upgrade")
    after = cluster.read_record("after-upgrade")
    assert_nodes_are_secured(before)
    assert_nodes_are_secured(after)
    former_major = int(before["versions"][0].partition(".")[0])
    assert [int(version.partition(".")[0]) for version in after["versions"]] == [former_major + 1] * 3

    assert set(part.drills) == {title, "Power loss", "Return"}
    assert_no_loss_and_never_red(part.drills[title])
    assert count_answers(part.drills[title], "documents") > 100
    assert count_answers(part.drills["Power loss"], "documents") > 0
    assert get_measure(part.drills["Power loss"], "documents", "lost_writes") == 0
    assert_no_password_is_saved(cluster)


def test_invalid_variables_are_refused_and_change_nothing(cluster: Cluster) -> None:
    cluster.play("refusals.yml")


def test_a_run_fails_on_a_green_cluster_that_refuses_writes(cluster: Cluster) -> None:
    cluster.play("blocked.yml")


def test_a_missing_replica_is_a_fault_unless_nodes_are_drained(cluster: Cluster) -> None:
    cluster.play("pinned.yml")


def test_a_restore_drill_finds_all_documents_and_leaves_no_index(cluster: Cluster) -> None:
    cluster.play("snapshot.yml")
    restore = cluster.read_record("restore")
    assert restore["documents"]["logs-scenario"] == {"restored": 100, "living": 100}
    # The index template sets three shards and one replica.
    assert ["logs-scenario", "3", "1"] in [line.split() for line in restore["indices"].splitlines()]
    assert "restore-drill" not in restore["indices"]


def test_a_cloned_node_loses_its_data_only_with_consent(cluster: Cluster) -> None:
    cluster.play("clone.yml")


def test_a_failed_change_is_rolled_back_and_a_stopped_cluster_starts(cluster: Cluster) -> None:
    cluster.play("rollback.yml")


def test_manual_changes_of_nodes_and_settings_are_kept(cluster: Cluster) -> None:
    cluster.play("by_hand.yml")


def test_a_lost_process_costs_one_election_and_the_cluster_is_never_red(cluster: Cluster) -> None:
    part = cluster.play("process_faults.yml")
    # Four faults, and the end of the freeze.
    assert len(part.drills) == 5
    for drill in part.drills.values():
        assert_no_loss_and_never_red(drill)
    for title in ("The elected master killed", "The elected master stopped in order"):
        assert get_measure(part.drills[title], "master", "moves") == 1, title


def test_a_rolling_restart_takes_every_node_once(cluster: Cluster) -> None:
    part = cluster.play("restart.yml")
    assert_no_loss_and_never_red(part.drills["A rolling restart"])
    (play,) = part.runs.side_effects("Restart the Elasticsearch cluster, one node at a time")
    restarted = [host for host, task in play.changed if task.endswith(": Restart the node")]
    assert sorted(restarted) == ["node1", "node2", "node3"]


def test_settings_and_members_change_while_a_client_writes(cluster: Cluster) -> None:
    part = cluster.play("scale.yml", accept=["removes-node"])
    for title in ("A change of settings", "From three nodes to four and back", "From three votes to two and back"):
        assert_no_loss_and_never_red(part.drills[title])


def test_the_parts_leave_a_healthy_cluster(cluster: Cluster) -> None:
    cluster.run_molecule("verify")


@pytest.mark.spoils_cluster
def test_a_cluster_is_renamed_secured_and_shrunk_to_one_node(cluster: Cluster) -> None:
    cluster.play("secured.yml", accept=["split-during-change", "removes-node"])
    assert_no_password_is_saved(cluster)


@pytest.mark.spoils_cluster
def test_a_cluster_with_pem_files_is_upgraded_from_an_archive(cluster: Cluster) -> None:
    part = cluster.play("upgrade.yml")
    assert_secured_upgrade(cluster, part, "An upgrade")
    assert part.runs.behind("Check the upgraded cluster", PLAY).changed == ()


@pytest.mark.spoils_cluster
def test_a_cluster_with_pkcs12_files_is_installed_and_upgraded_by_apt(cluster: Cluster) -> None:
    part = cluster.play("repository.yml")
    assert_secured_upgrade(cluster, part, "An upgrade by apt")
    assert part.runs.behind("Check the packaged nodes", PLAY).changed == ()
