# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rehearsal with a planted mistake ends red, and names the cause."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest
import yaml

if TYPE_CHECKING:
    from tests.rehearsal.conftest import Site

pytestmark = pytest.mark.logged

CLUSTER = {"import_playbook": "steadfast.ha.heartbeat"}
CHANGE = "Change, while a client watches"


def test_a_wrong_fence_password(site: Site) -> None:
    site.write_example("pacemaker")
    settings = yaml.safe_load((site.directory / "rehearsal.yml").read_text())
    site.write("rehearsal.yml", {**settings, "boards": {"web2": {"password": "the-real-one"}}})
    assert site.rehearse() == 1
    title, cause = site.find_failure()
    assert (title, "board-web2" in cause, "board-web1" in cause) == ("First run", True, False)
    assert "password" in cause
    texts = [path.read_text() for path in site.report_directory.rglob("*.*")]
    assert not [text for text in texts if "the-real-one" in text or "stand-in-1" in text]


def test_a_health_check_on_the_wrong_port(site: Site) -> None:
    site.write_example("keepalived")
    path = site.directory / "group_vars/keepalived.yml"
    path.write_text(path.read_text().replace("http://127.0.0.1/", "http://127.0.0.1:8080/"))
    assert site.rehearse() == 1
    title, cause = site.find_failure()
    assert (title, "8080" in cause) == ("First run", True)


def test_a_task_that_is_not_idempotent(site: Site) -> None:
    site.write_example("readme")
    task = {"name": "Note the deployment", "shell": "date >>deployments"}
    site.write("site.yml", [CLUSTER, {"hosts": "web2", "tasks": [task]}])
    assert site.rehearse() == 1
    title, cause = site.find_failure()
    assert title == "Second run"
    assert cause.endswith("not idempotent: 'Note the deployment' on web2.")
    assert "Note the deployment" in (site.report_directory / "report.xml").read_text()


def test_a_change_that_stops_the_service_on_all_nodes(site: Site) -> None:
    site.write_example("readme")
    site.write("site.yml", [CLUSTER])
    site.commit()
    # Afterwards all is well again. Only a client that has watched knows better.
    task = {"name": "Stop it", "systemd_service": {"name": "heartbeat", "state": "stopped"}}
    start = {"systemd_service": {"name": "heartbeat", "state": "started"}}
    site.write("site.yml", [{"hosts": "heartbeat", "become": True, "tasks": [task, {"pause": {"seconds": 5}}, start]}])
    assert site.rehearse("--from=HEAD") == 1
    title, cause = site.find_failure()
    assert (title, "budget" in cause) == (CHANGE, True)
    assert "It began after 'Stop it'." in cause
    [run] = site.read_report()["runs"]
    assert max(probe["measures"]["outage_us"] for probe in run["probes"]) > 5_000_000


def test_a_harmless_change_passes_with_its_outage(site: Site) -> None:
    site.write_example("redis_cluster")
    site.commit()
    site.write("group_vars/all.yml", {"redis_cluster_config": {"databases": 1, "tcp-backlog": 400}})
    assert site.rehearse("--from=HEAD", "--only-runs") == 0
    [run] = site.read_report()["runs"]
    assert ("lost_protected_writes", 0) in [(row["measure"], row["value"]) for row in run["verdicts"]]
    assert "restart" in (site.report_directory / "logs/change.log").read_text()
