# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No Tomcat is stopped while the sessions have no copies."""

from __future__ import annotations

import contextlib
import signal
from collections.abc import Iterator
from typing import Any

import pytest
from module_utils.host.process import poll
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.read import sessions
from module_utils.systems.tomcat.read.instances import END_SESSION
from tomcat_model import collect_turns

pytestmark = pytest.mark.needs_root


@contextlib.contextmanager
def open_session(site: Any, route: str, query: str) -> Iterator[str]:
    response = sessions.fetch(f"{site.url}/shop/?{query}", "", f"JSESSIONID=begin.{route}")
    cookie = f"JSESSIONID={sessions.get_session_id(response, 'JSESSIONID', '')}"
    try:
        yield cookie
    finally:
        sessions.fetch(f"{site.url}/shop/?logout", "", cookie)


def test_an_object_that_cannot_be_copied_after_the_plan_stops_the_next_turn(site: Any) -> None:
    turn = collect_turns(site.plan(environment={"GATE": "yes"}), "wait_members")[0]
    with open_session(site, "app1", "unserializable"):
        for host, reason in (("app1", "java.lang.Object is not serializable"), ("app2", "lacks attributes in 1")):
            refusal = site.run_task("wait_members", host, turn[host], timeout_s=0)
            assert reason in refusal
            assert refusal.endswith("-e ha_accept=session-attributes-not-copied:/shop")
    assert site.run_task("wait_members", "app1", turn["app1"]) == ""


@pytest.mark.slow
def test_a_version_is_removed_only_after_its_sessions_have_ended(site: Any) -> None:
    first, second = ({"name": name, "file": f"{site.place}/shop.war"} for name in ("shop", "shop##2"))
    site.apply(site.plan(applications=[first, second]))
    site.wait_until_healthy()
    with (
        open_session(site, "app1", "write=0"),
        pytest.raises(ValidationError, match="shop##2 would be removed, but it has sessions"),
    ):
        site.plan(applications=[first])
    site.apply(site.plan(applications=[first]))


@pytest.mark.slow
def test_a_version_that_cannot_read_the_sessions_gets_no_users(site: Any) -> None:
    with open_session(site, "app1", "bits") as cookie:
        plan = site.plan(environment={"JAVA_OPTS": "-Djdk.serialFilter=!java.util.BitSet"})
        restart = collect_turns(plan, "restart")[0]
        failure = site.run_task("restart", "app1", restart["app1"])
        assert not site.tomcats["app1"].pid
        assert failure.endswith("-e ha_accept=sessions-not-copied:/shop")
        site.apply(site.plan())
        site.wait_until_healthy()
        assert b"bits" in sessions.fetch(f"{site.url}/shop/", "", cookie).body


@pytest.mark.slow
def test_the_backup_manager_passes_the_gate_unless_a_session_cannot_be_copied(site: Any) -> None:
    before = site.variables
    with pytest.raises(ValidationError, match="ha_accept=replication-changes"):
        site.plan(manager="backup")
    site.apply(site.plan(manager="backup", accept=["replication-changes"]))
    site.wait_until_healthy()
    with open_session(site, "app1", "write=0") as cookie:
        site.apply(site.plan(environment={"BACKUP": "yes"}))
        assert "sessions-not-copied" not in str(site.wait_until_healthy())
        assert sessions.fetch(f"{site.url}/shop/", "", cookie).body.split() == [b"0"]
    with open_session(site, "app1", "unserializable"), pytest.raises(ValidationError, match="not serializable"):
        site.plan(environment={})
    site.variables = before
    site.apply(site.plan(accept=["replication-changes"]))


@pytest.mark.slow
def test_tomcats_that_start_at_once_lack_no_session_of_the_role(site: Any) -> None:
    """app3 asks only app1 for the sessions. That one has not yet started the application, and app2 has."""
    for node in site.tomcats.values():
        node.stop(signal.SIGKILL)
        node.process = None
    (turn,) = collect_turns(site.plan(), "restart")
    for host in site.tomcats:
        site.cluster.nodes[host].config["tomcat"]["instances"]["main"]["pages"] = {"/shop": ["/shop/cart.jsp"]}
    slow = site.tomcats["app1"]
    paths = [slow.base / "conf/Catalina/localhost/shop.xml", slow.base / "webapps/shop"]
    hidden = {path.rename(slow.place / path.name): path for path in paths}
    slow.start()
    assert poll(lambda: "Server startup in" in slow.read_log(), bool, 120, 0.2)
    for path, origin in hidden.items():
        path.rename(origin)
    for host in ("app2", "app3"):
        assert site.run_task("restart", host, turn[host]) == ""
    gaps = site.read_states()["app3"]["instances"]["main"]["copies"]["gaps"]
    assert site.run_task("restart", "app1", turn["app1"]) == ""
    assert gaps == []


@pytest.mark.slow
def test_the_sessions_of_the_role_stop_no_change_with_asynchronous_copies(site: Any) -> None:
    """Asynchronous messages overtake each other. A session's end or its first attribute may arrive before its begin."""
    before = site.variables
    site.apply(site.plan(send_options=8))
    site.wait_until_healthy()
    for _request in range(200):
        sessions.fetch(f"{site.url}/shop/cart.jsp", "", END_SESSION)
        sessions.fetch(f"{site.url}/shop/cart.jsp")
    site.variables = before
    site.apply(site.plan())
    assert "not-copied" not in str(site.wait_until_healthy())
