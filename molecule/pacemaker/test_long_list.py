# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of a Pacemaker cluster of three. A playbook fails if one of its own checks does."""

from __future__ import annotations

import re
from typing import Any

import pytest
from steadfast_lists import Cluster
from steadfast_runs import Play, get_measure

pytestmark = pytest.mark.logged

PLAY = "Pacemaker cluster"
#: The allowed outcomes for each killed daemon. The controller exits and restarts with pacemaker-based. Half a second
#: later the DC schedules. Whether the controller is back by then is a race, so both outcomes occur.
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


def read_states(cluster: Cluster, record: str, node_count: int = 3) -> list[dict[str, Any]]:
    """Return the cluster as each node has seen it."""
    states = list(cluster.read_record(record))
    assert len(states) == node_count
    return states


def list_changed_tasks(play: Play) -> list[str]:
    """Return the name of the task of each change, without its role."""
    return [task.rsplit(" : ", 1)[-1] for _host, task in play.changed]


def assert_only_declared_resources(cluster: Cluster, record: str) -> None:
    for state in read_states(cluster, record):
        assert sorted(state["resources"]) == ["power", "steadfast-link-eth0", "web-server", "web-vip"]
        assert state["problems"] == []


def test_the_scope_decides_whether_an_undeclared_resource_is_kept_refused_or_removed(cluster: Cluster) -> None:
    part = cluster.play("scopes.yml", accept=["service-ends"])
    assert list(part.drills) == ["A resource made by hand, in each scope"]
    for state in read_states(cluster, "undeclared_resource"):
        assert state["resources"]["by-hand"]["active"]
    assert_only_declared_resources(cluster, "resources_removed")


def test_each_kind_of_cib_object_works_and_is_exported_and_removed(cluster: Cluster) -> None:
    part = cluster.play("cib_objects.yml", accept=["service-ends"])
    assert list(part.drills) == ["One CIB object of each kind"]
    # The second fence level is used when the first fails.
    log = cluster.read_record("fence_levels")["log"]
    assert re.search("using power-first returned (?!0)", log)
    assert "using power returned 0" in log
    assert_only_declared_resources(cluster, "objects_removed")


def test_a_patch_is_retried_and_no_change_of_another_writer_is_lost(cluster: Cluster) -> None:
    cluster.play("concurrent_writer.yml")
    record = cluster.read_record("concurrent_writer")
    assert record["change"]["attempts"] > 1
    assert record["attributes"] == ["25", "1"]


def test_a_standby_costs_one_planned_move_and_its_end_none(cluster: Cluster) -> None:
    part = cluster.play("standby.yml")
    assert list(part.drills) == ["Standby of the serving node", "End of the standby"]
    assert get_measure(part.drills["Standby of the serving node"], "page", "moves") == 1


def test_a_rotation_renews_key_tokens_and_password(cluster: Cluster) -> None:
    part = cluster.play("rotate.yml")
    assert list(part.drills) == ["A new key, corosync restarted on all nodes"]
    hashes = cluster.read_record("rotation")
    assert len(hashes["before"]) == len(hashes["after"]) == 3
    for before, after in zip(hashes["before"], hashes["after"]):
        assert set(after).isdisjoint(before)
    assert len({key for key, _tokens, _password in hashes["after"]}) == 1


def test_shared_settings_change_in_maintenance_mode(cluster: Cluster) -> None:
    part = cluster.play("restart_all.yml")
    assert list(part.drills) == ["Another name and transport, corosync restarted on all nodes"]
    # A node that was stopped by hand stays stopped.
    assert part.runs.behind("Check the new name and transport, and stop a node", PLAY).changed == ()
    tasks = list_changed_tasks(part.runs.behind("Check that the node has joined again", PLAY))
    for task in ("Stop corosync", "Start corosync", "Start corosync and Pacemaker"):
        assert tasks.count(task) == 3, task
    # The settings come first, and record the new addresses.
    assert next(task for task in tasks if task != "Configure the node").startswith("Enable maintenance mode")
    assert tasks[-1] == "Disable maintenance mode"


def test_a_new_environment_restarts_pacemaker_without_an_outage(cluster: Cluster) -> None:
    part = cluster.play("environment.yml")
    assert list(part.drills) == ["Restarts of pacemaker, one node at a time"]


def test_maintenance_mode_and_the_removal_and_replacement_of_a_node_cause_no_outage(cluster: Cluster) -> None:
    part = cluster.play("members.yml")
    assert list(part.drills) == ["A node is removed, added and replaced"]
    for state in read_states(cluster, "maintenance"):
        assert state["maintenance_mode"]
        assert not state["resources"]["web-server"]["managed"]
    for state in read_states(cluster, "node_removed", node_count=2):
        assert sorted(state["nodes"]) == ["node1", "node2"]
        assert state["problems"] == []


def test_the_serving_host_is_renamed_without_an_outage(cluster: Cluster) -> None:
    part = cluster.play("renamed.yml")
    assert list(part.drills) == ["The serving host is renamed"]


def test_addresses_and_links_change_without_an_outage(cluster: Cluster) -> None:
    part = cluster.play("addresses.yml")
    assert list(part.drills) == ["Other addresses and links"]


def test_the_leftovers_of_a_joining_machine_do_not_reach_the_cluster(cluster: Cluster) -> None:
    part = cluster.play("leftovers.yml")
    assert list(part.drills) == ["Machines with leftovers join"]


def test_the_playbooks_keep_manual_changes_and_finish_an_interrupted_run(cluster: Cluster) -> None:
    part = cluster.play("manual_changes.yml")
    assert list(part.drills) == ["Runs after manual changes and an interrupted run"]


def test_what_an_operator_has_stopped_or_banned_stays_so(cluster: Cluster) -> None:
    part = cluster.play("manual_stop.yml")
    assert list(part.drills) == ["A node that was stopped by hand, and a ban"]


def test_only_members_can_log_in_on_each_other(cluster: Cluster) -> None:
    cluster.play("ssh_trust.yml")


def test_a_failed_service_restarts_in_place_and_moves_when_it_has_failed_twice(cluster: Cluster) -> None:
    part = cluster.play("migration_threshold.yml")
    assert get_measure(part.drills["A service that fails twice"], "page", "moves") == 1
    record = cluster.read_record("migration_threshold")
    nodes = {moment: resources["web-server"]["nodes"] for moment, resources in record.items()}
    assert nodes["once"] == nodes["before"]
    assert nodes["after_expiry"] == nodes["twice"]
    assert record["after_expiry"]["web-vip"]["nodes"] == nodes["twice"]


def test_each_killed_daemon_has_the_expected_outcome(cluster: Cluster) -> None:
    part = cluster.play("daemons.yml")
    assert len(part.drills) == len(DAEMONS)
    for daemon, outcomes in DAEMONS.items():
        drill = part.drills[f"{daemon} killed on the serving node"]
        outcome = drill["fault"]["text"].rpartition("; ")[2]
        assert outcome in outcomes, daemon
        assert get_measure(drill, "page", "moves") == (outcome == "node fenced"), daemon
        # Other daemons exit with pacemaker-based. Whether pacemakerd then considers corosync lost is a race.
        assert "given up" not in drill["fault"]["text"] or daemon == "pacemaker-based"


def test_clients_notice_neither_a_link_that_is_down_nor_a_killed_idle_controller(cluster: Cluster) -> None:
    part = cluster.play("faults.yml")
    assert list(part.drills) == [
        "Cluster link of the serving node down",
        "Cluster link up again",
        "pacemaker-controld of another node killed",
    ]


def test_a_timer_change_takes_one_reload_and_is_idempotent(cluster: Cluster) -> None:
    part = cluster.play("reload.yml")
    assert list(part.drills) == ["A change of corosync.conf, by reload"]
    tasks = list_changed_tasks(part.runs.behind("Start watching: reload", PLAY))
    assert set(tasks) == {
        "Write corosync.conf and the key",
        "Reload corosync everywhere",
        "Push the changes of the CIB",
    }
    assert tasks.count("Reload corosync everywhere") == 1
    # The transition delay follows from the timers. One node pushes the CIB for all.
    assert tasks.count("Push the changes of the CIB") == 1
    assert part.runs.behind("Record the state: reload_rerun_before", PLAY).changed == ()
    for before, after in zip(read_states(cluster, "reload_rerun_before"), read_states(cluster, "reload_rerun_after")):
        assert after["resources"] == before["resources"]
        assert after["problems"] == []


@pytest.mark.spoils_cluster
def test_packages_are_upgraded_only_on_request_and_without_an_outage(cluster: Cluster) -> None:
    part = cluster.play("upgrade.yml")
    assert list(part.drills) == ["Newer packages, one node at a time"]
    cluster.run_molecule("verify")


@pytest.mark.spoils_cluster
def test_a_template_and_the_keys_are_set_up_once_and_removed(cluster: Cluster) -> None:
    part = cluster.play("template.yml", accept=["service-ends"])
    for state in read_states(cluster, "template"):
        assert state["resources"]["report"]["active"]
    assert part.runs.behind("Record the state: template", PLAY).changed == ()
    assert_only_declared_resources(cluster, "template_removed")


def test_a_removed_member_loses_its_secrets_or_the_run_names_them(cluster: Cluster) -> None:
    cluster.play("leaving.yml")


@pytest.mark.spoils_cluster
def test_an_uninstall_fences_no_node_for_a_failed_stop(cluster: Cluster) -> None:
    cluster.play("failed_stop.yml")
    assert {node["power"] for node in cluster.lab.status()["nodes"].values()} == {"on"}
