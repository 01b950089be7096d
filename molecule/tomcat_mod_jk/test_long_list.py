# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The long list of three Tomcats behind two balancers. The playbooks have checks of their own."""

from __future__ import annotations

import re
from typing import Any

import pytest
from steadfast_lists import Cluster
from steadfast_runs import drills_of, get_measure

pytestmark = pytest.mark.logged

PLAY = "Tomcats and balancers"
USERS = ("user", "other")


def assert_nothing_is_lost(drill: dict[str, Any]) -> None:
    for user in USERS:
        for name in ("lost_writes", "lost_sessions", "wrong"):
            assert get_measure(drill, user, name) == 0, (user, name)


def assert_users_are_served(drill: dict[str, Any]) -> None:
    """A request that is due while the previous one is in progress is allowed. A 503 is not."""
    assert_nothing_is_lost(drill)
    outcomes = {probe["name"]: set(probe["outcomes"]) for probe in drill["probes"]}
    for user in USERS:
        assert outcomes[user] <= {"ok", "timeout"}, user


def test_invalid_variables_are_refused_and_change_nothing(cluster: Cluster) -> None:
    cluster.play("refusals.yml")


def test_verify_fails_only_when_clients_are_not_served(cluster: Cluster) -> None:
    cluster.play("clients.yml")


def test_a_drain_by_the_module_is_predicted_and_idempotent(cluster: Cluster) -> None:
    part = cluster.play("drain.yml")
    assert_users_are_served(part.drills["A worker drained and taken back"])
    results = cluster.read_record("drain")
    assert len(results["first"]) == 2
    for prediction, first, second in zip(results["check_mode"], results["first"], results["second"]):
        assert (prediction["changed"], first["changed"], second["changed"]) == (True, True, False)
        assert prediction["workers"]["app1"]["before"] == "active"
        assert first["workers"]["app1"] == {"before": "active", "after": "stopped", "busy": 0}


def test_sessions_are_as_sticky_as_configured_and_leave_a_frozen_worker(cluster: Cluster) -> None:
    cluster.play("sticky.yml")
    # Without stickiness, one session visits all workers. Each balancer has a result.
    visits = cluster.read_record("round_robin")
    assert [len(set(visit["routes"])) for visit in visits] == [3, 3]
    assert [len(set(visit["sessions"])) for visit in visits] == [1, 1]
    responses = cluster.read_record("frozen_worker")
    assert [response["status"] for response in responses] == [200, 200]
    for response in responses:
        assert "served by app1/" not in response["content"]


def test_a_new_version_goes_through_the_workers_in_turn(cluster: Cluster) -> None:
    part = cluster.play("deploy.yml")
    assert_users_are_served(part.drills["Rolling deploy of a new version"])
    play = part.runs.behind("Start watching: deploy", PLAY)
    assert [host for host, task in play.changed if "Start Tomcat" in task] == ["app1", "app2", "app3"]


def test_a_change_of_the_secret_that_fails_half_way_costs_no_answer(cluster: Cluster) -> None:
    part = cluster.play("secret.yml")
    assert_users_are_served(part.drills["A new AJP secret, in two runs"])
    # The first run is taken back, also on the first worker and the balancers.
    exit_codes = cluster.read_record("secret_search")
    assert {host for host, code in exit_codes.items() if code != 0} == {"app1", "app2", "app3", "lb1", "lb2"}


def test_other_kinds_of_replication_survive_a_killed_tomcat(cluster: Cluster) -> None:
    # Asynchronous copies lack attributes already before the drill.
    part = cluster.play(
        "replication.yml", accept=["replication-changes", "drill-destroys-data", "not-distributable:/local"]
    )
    (asynchronous,) = drills_of(cluster.proof / "asynchronous" / "report.json", "replication.yml").values()
    assert asynchronous["verdict"] == "measured"
    (with_backup_manager,) = part.drills.values()
    assert_nothing_is_lost(with_backup_manager)


def test_the_farm_deployer_reaches_all_workers(cluster: Cluster) -> None:
    cluster.play("farm.yml", accept=["replication-changes", "not-distributable:/local"])


def test_only_the_interrupted_and_the_upgraded_tomcat_are_restarted(cluster: Cluster) -> None:
    cluster.play("interrupted.yml")
    pids = cluster.read_record("interrupted")
    assert [host for host, pid in pids["before"].items() if pid == "0"] == ["app2"]
    assert "0" not in pids["after"].values()
    assert [host for host, pid in pids["before"].items() if pid == pids["after"][host]] == ["app1"]


def test_new_workers_start_before_the_serving_one_restarts(cluster: Cluster) -> None:
    # The one Tomcat that stays at first has to restart.
    cluster.play("scale_out.yml", accept=["restart-without-spare:app1/main", "not-distributable:/local"])
    times = cluster.read_record("start_times")
    assert int(times["app1"]) > max(int(times["app2"]), int(times["app3"]))


def test_a_worker_leaves_and_joins_while_users_write(cluster: Cluster) -> None:
    part = cluster.play("grow.yml")
    assert_users_are_served(part.drills["A worker taken out of the inventory"])
    assert_users_are_served(part.drills["A third worker beside two"])


def test_the_parts_leave_a_healthy_cluster(cluster: Cluster) -> None:
    cluster.run_molecule("verify")


# After a cut between the Tomcats, a rolling change needs consent.
@pytest.mark.spoils_cluster
def test_sessions_survive_faults_and_the_next_run_changes_nothing(cluster: Cluster) -> None:
    part = cluster.play("faults.yml")
    # Six faults, and the ends of all but the kill.
    assert len(part.drills) == 11
    for name in (PLAY, "Keepalived group"):
        assert part.runs.behind("Read the process ids before the run", name).changed == ()
    units = cluster.read_record("rerun")
    assert len(units["before"]) == 5
    for host, before in units["before"].items():
        assert re.search("MainPID=[1-9]", before), host
        # systemd lists the units in any order.
        assert sorted(units["after"][host].split("\n\n")) == sorted(before.split("\n\n")), host
    cluster.run_molecule("verify")
