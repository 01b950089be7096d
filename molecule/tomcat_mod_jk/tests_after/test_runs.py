# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbooks changed during the side effects."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
from steadfast_runs import Runs

PLAYS = ("Tomcats and balancers", pytest.param("Keepalived group", marks=pytest.mark.full_list))
RERUNS = ("drills_rerun", pytest.param("gameday_rerun", marks=pytest.mark.full_list))


def read_record(proof: Path, name: str) -> Any:
    record = json.loads((proof / f"{name}.record.json").read_text())
    assert record, name
    return record


@pytest.mark.parametrize("name", PLAYS)
@pytest.mark.parametrize("rerun", RERUNS)
def test_a_run_after_failures_changes_nothing(runs: Runs, rerun: str, name: str) -> None:
    assert runs.behind(f"Read the process ids: {rerun}", name).changed == ()


@pytest.mark.parametrize("rerun", RERUNS)
def test_a_run_after_failures_restarts_nothing(proof: Path, rerun: str) -> None:
    units = read_record(proof, rerun)
    assert len(units["before"]) == 5
    for host, before in units["before"].items():
        assert re.search("MainPID=[1-9]", before), host
        # systemd lists the units in any order.
        assert sorted(units["after"][host].split("\n\n")) == sorted(before.split("\n\n")), host


def test_a_rollback_names_the_worker_the_page_and_the_cause(proof: Path) -> None:
    errors = " -- ".join(read_record(proof, "rollback"))
    assert re.search("app1.*NoSuchClass.*runs as it did before", errors)
    assert "/demo/count answers with 404" in errors


@pytest.mark.full_list
def test_a_drain_is_predicted_and_idempotent(proof: Path) -> None:
    results = read_record(proof, "drain")
    assert len(results["first"]) == 2
    for prediction, first, second in zip(results["check_mode"], results["first"], results["second"]):
        assert (prediction["changed"], first["changed"], second["changed"]) == (True, True, False)
        assert prediction["workers"]["app1"]["before"] == "active"
        assert first["workers"]["app1"] == {"before": "active", "after": "stopped", "busy": 0}


@pytest.mark.full_list
def test_only_the_interrupted_and_the_upgraded_tomcat_are_restarted(proof: Path) -> None:
    pids = read_record(proof, "interrupted")
    assert [host for host, pid in pids["before"].items() if pid == "0"] == ["app2"]
    assert "0" not in pids["after"].values()
    assert [host for host, pid in pids["before"].items() if pid == pids["after"][host]] == ["app1"]


@pytest.mark.full_list
def test_new_workers_start_before_the_serving_one_restarts(proof: Path) -> None:
    times = read_record(proof, "start_times")
    assert int(times["app1"]) > max(int(times["app2"]), int(times["app3"]))


@pytest.mark.full_list
def test_after_half_a_change_only_the_first_worker_and_the_balancers_have_the_new_secret(proof: Path) -> None:
    exit_codes = read_record(proof, "secret_search")
    assert {host for host, code in exit_codes.items() if code == 0} == {"app1", "lb1", "lb2"}


@pytest.mark.full_list
def test_without_stickiness_one_session_visits_all_workers(proof: Path) -> None:
    for result in read_record(proof, "round_robin"):
        assert len(set(result["routes"])) == 3
        assert len(set(result["sessions"])) == 1


@pytest.mark.full_list
def test_the_ping_of_a_balancer_detects_a_frozen_worker(proof: Path) -> None:
    for response in read_record(proof, "frozen_worker"):
        assert response["status"] == 200
        assert "served by app1/" not in response["content"]


@pytest.mark.full_list
def test_a_new_version_goes_through_the_workers_in_turn(runs: Runs) -> None:
    play = runs.behind("Drain a worker", "Tomcats and balancers")
    assert [host for host, task in play.changed if "Start Tomcat" in task] == ["app1", "app2", "app3"]
