# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of Redis on three machines. The playbooks have checks of their own."""

from __future__ import annotations

import pytest
from steadfast_lists import Cluster, Part
from steadfast_runs import get_measure

pytestmark = pytest.mark.logged


def assert_no_write_is_lost(part: Part, title: str) -> None:
    for name in ("lost_writes", "lost_protected_writes"):
        assert get_measure(part.drills[title], "keys", name) == 0, name


def test_invalid_variables_are_refused_and_change_nothing(cluster: Cluster) -> None:
    cluster.play("refusals.yml")


def test_verify_reports_a_machine_with_most_masters(cluster: Cluster) -> None:
    part = cluster.play("most_masters.yml")
    assert_no_write_is_lost(part, "Planned failovers")


def test_a_setting_changes_while_a_client_writes(cluster: Cluster) -> None:
    part = cluster.play("settings.yml")
    assert_no_write_is_lost(part, "A change of settings without a restart")


def test_a_rolling_restart_goes_round_the_machines_twice_and_keeps_manual_changes(cluster: Cluster) -> None:
    part = cluster.play("restart.yml")
    assert_no_write_is_lost(part, "A rolling restart")
    play = part.runs.behind("Start watching: restart", "Redis cluster")
    order = [host for host, task in play.changed if ": Restart " in task]
    # First the replicas, then the masters.
    assert sorted(order[:3]) == sorted(order[3:]) == ["node1", "node2", "node3"]


def test_a_shard_joins_and_leaves_and_its_instances_keep_their_data(cluster: Cluster) -> None:
    part = cluster.play("reshape.yml")
    assert_no_write_is_lost(part, "From three shards to four and back")
    for host in (cluster.hosts["node1"], cluster.hosts["node2"]):
        assert not host.service("steadfast-redis@7002").is_running
        assert not host.file("/etc/systemd/system/steadfast-redis@7002.service").exists
        assert host.file("/var/lib/steadfast-redis/7002/nodes.conf").exists
        host.check_output("rm -r /var/lib/steadfast-redis/7002")


def test_keys_survive_the_stop_and_the_kill_of_all_instances(cluster: Cluster) -> None:
    cluster.play("outage.yml")


def test_a_half_built_cluster_is_repaired(cluster: Cluster) -> None:
    cluster.play("halfbuilt.yml")


def test_an_instance_that_was_stopped_by_hand_stays_stopped(cluster: Cluster) -> None:
    cluster.play("by_hand.yml")


def test_an_empty_machine_replaces_a_lost_one(cluster: Cluster) -> None:
    cluster.play("replace.yml")


def test_the_password_of_the_inventory_changes_in_two_runs(cluster: Cluster) -> None:
    cluster.play("rotation.yml")


def test_a_restored_and_a_running_cluster_get_tls(cluster: Cluster) -> None:
    # The restore goes to a second cluster on the same machines. Its run takes the first one out of the firewall.
    part = cluster.play("tls.yml", accept=["second-cluster", "shuts-out-clients:7000", "shuts-out-clients:7001"])
    assert_no_write_is_lost(part, "From clear to TLS")


def test_the_role_works_with_renamed_and_disabled_commands(cluster: Cluster) -> None:
    cluster.play("renamed.yml")


def test_a_master_that_has_lost_its_aof_does_not_start_empty(cluster: Cluster) -> None:
    cluster.play("emptied.yml")


def test_a_replica_takes_over_from_a_master_with_a_damaged_aof(cluster: Cluster) -> None:
    cluster.play("damaged.yml", accept=["repair-loses-data:takeover"])


def test_the_playbooks_repair_outages_and_keep_all_keys(cluster: Cluster) -> None:
    cluster.play("repairs.yml", accept=["repair-loses-data:takeover"])


def test_the_parts_leave_a_healthy_cluster(cluster: Cluster) -> None:
    cluster.run_molecule("verify")


@pytest.mark.spoils_cluster
def test_redis_7_of_debian_12_changes_to_valkey_and_back(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    # Debian 13 has Redis 8, whose data Valkey cannot read.
    if cluster.lab.state.plan.release != "bookworm":
        monkeypatch.setenv("STEADFAST_RELEASE", "bookworm")
        cluster.build()
    part = cluster.play("valkey.yml")
    assert_no_write_is_lost(part, "From Redis to Valkey")
    cluster.run_molecule("verify")
