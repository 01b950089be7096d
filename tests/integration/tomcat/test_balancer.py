# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What users get from a real Apache in front of real Tomcats."""

from __future__ import annotations

import re
import signal
import socket
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.host.accounts import Account
from module_utils.host.process import poll
from module_utils.systems.tomcat.change.catalina.sandbox import try_instance
from module_utils.systems.tomcat.read import sessions, status

pytestmark = pytest.mark.needs_root

DOCS = Path(__file__).resolve().parents[3] / "docs/systems/mod_jk.md"


def get(site: Any, query: str = "", route: str = "app1") -> tuple[int, str]:
    """Return the status of a page, and the route of the Tomcat that has answered."""
    response = sessions.fetch(f"{site.url}/shop/?{query}", "", f"JSESSIONID=begin.{route}")
    return response.status, sessions.parse_session_id(sessions.get_session_id(response, "JSESSIONID", "")).route


def read_activations(site: Any) -> dict[str, str]:
    return {member.name: member.activation for member in status.read_members(site.status_url)}


@pytest.mark.parametrize("start", ["?cmd=update", "?cmd=list&cmd=update", "?%63md=update", ";a?cmd=update"])
def test_only_root_changes_a_worker(site: Any, start: str) -> None:
    url = f"{site.status_url}{start}&w=loadbalancer&sw=app1&vwa=2"
    assert sessions.fetch(url, "", "").status == 403
    assert set(read_activations(site).values()) == {"active"}


def test_a_page_that_exceeds_reply_timeout_runs_once_and_puts_no_tomcat_out(site: Any, tmp_path: Path) -> None:
    site.apply(site.plan(mod_jk_worker_options={"reply_timeout": 10000}))
    starts = tmp_path / "starts"
    starts.touch()
    try:
        assert get(site, f"hold={starts}")[0] == 504
        assert starts.read_text() == "started\n"
        assert [member.errors for member in status.read_members(site.status_url)] == [0, 0, 0]
    finally:
        starts.unlink()
        site.apply(site.plan(mod_jk_worker_options={}))


@pytest.mark.slow
def test_with_the_defaults_a_page_of_70_seconds_runs_once_and_is_delivered(site: Any, tmp_path: Path) -> None:
    starts = tmp_path / "starts"
    starts.touch()
    with socket.create_connection((site.address, 18080), 70) as connection:
        connection.sendall(f"GET /shop/?hold={starts} HTTP/1.0\r\n\r\n".encode())
        with pytest.raises(socket.timeout):
            connection.recv(1)
        assert starts.read_text() == "started\n"
        starts.unlink()
        assert connection.recv(12) == b"HTTP/1.1 200"


def test_users_leave_a_frozen_tomcat_while_it_holds_a_slow_page(site: Any, tmp_path: Path) -> None:
    starts = tmp_path / "starts"
    starts.touch()
    with ThreadPoolExecutor(1) as pool:
        slow = pool.submit(get, site, f"hold={starts}")
        assert poll(starts.read_text, bool, 30, 0.05)
        holder = next(member.name for member in status.read_members(site.status_url) if member.busy)
        site.tomcats[holder].send(signal.SIGSTOP)
        try:
            # Without a session, so that no Tomcat waits for the frozen one.
            response = sessions.fetch(f"{site.url}/none", "", f"JSESSIONID=begin.{holder}")
            assert response.status == 404
            assert starts.read_text() == "started\n"
        finally:
            site.tomcats[holder].send(signal.SIGCONT)
            starts.unlink()
        assert slow.result() == (200, holder)


def test_a_websocket_works_with_the_lines_of_the_docs(site: Any) -> None:
    def shake_hands() -> bytes:
        with socket.create_connection((site.address, 18080), 30) as connection:
            connection.sendall(
                b"GET /shop/socket/echo HTTP/1.1\r\nHost: shop\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                b"Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r\nSec-WebSocket-Version: 13\r\n\r\n"
            )
            return connection.recv(12)

    assert shake_hands() == b"HTTP/1.1 500"
    example = DOCS.read_text().partition("## Pass WebSockets")[2].partition("```yaml")[2].partition("```")[0]
    example = re.sub(r"app(\d):8080", lambda match: f"{site.address}:{18179 + int(match[1])}", example)
    variables = yaml.safe_load(example)
    [entry] = variables["mod_jk_sites"]
    site.apply(
        site.plan({key: entry[key] for key in ("unmounts", "extra")}, mod_jk_modules=variables["mod_jk_modules"])
    )
    assert poll(shake_hands, lambda answer: answer == b"HTTP/1.1 101", 30, 0.1) == b"HTTP/1.1 101"
    site.apply(site.plan({"unmounts": [], "extra": ""}))


def test_what_an_operator_has_drained_or_stopped_stays_so(site: Any) -> None:
    member = next(member for member in status.read_members(site.status_url) if member.name == "app2")
    status.set_activation(site.status_url, member, "disabled")
    assert not site.plan().is_rolling
    assert "worker app2 is disabled, by hand" in str(site.wait_until_healthy())

    app3 = site.tomcats["app3"]
    app3.stop()
    assert "it was stopped by hand" in str(site.read_states()["app3"]["problems"])
    (app3.base / "conf/logging.properties").write_text("")
    plan = site.plan(mod_jk_log_level="warn")
    actions = ["write files, leave stopped", "reload Apache", "save what health checks expect"]
    assert [step.action for step in plan.rows] == actions
    site.apply(plan)
    assert (app3.pid, read_activations(site)["app2"]) == (0, "disabled")
    assert (app3.base / "conf/logging.properties").read_text()
    warnings = site.wait_until_healthy(plan.expected["lb"]["absent"])
    assert "member-stopped:app3:main" in str(warnings)

    # No turn may begin now, because app1 does not list app3.
    peers = {"peers": {"main": app3.expected["peers"][1:]}}
    problem = "instance main: it does not list app3/main as a member"
    assert problem in site.run_task("wait_members", "app1", peers, timeout_s=0)
    assert problem in str(site.read_states()["app1"]["problems"])
    app3.start()
    assert site.run_task("wait_members", "app1", peers) == ""
    status.set_activation(site.status_url, member, "active")


def test_an_apache_that_an_operator_has_stopped_stays_so(site: Any) -> None:
    site.nodes["lb"].stop()
    try:
        plan = site.plan(mod_jk_log_level="error")
        assert not plan.is_rolling
        assert "lb:apache was stopped by hand, and stays stopped" in plan.warnings
        assert "no-balancer-serves" in [finding.rule for finding in site.verify(plan.expected["lb"]["absent"]).errors]
    finally:
        site.nodes["lb"].start()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "is_about_files"), [({"directory": "/proc/logs"}, True), ({"directry": "a"}, False)]
)
def test_the_private_tomcat_tells_a_missing_directory_from_a_wrong_setting(
    site: Any, options: dict[str, str], is_about_files: bool
) -> None:
    site.plan(valves=[{"class": "AccessLogValve", "options": options}])
    config = site.cluster.nodes["app1"].config["tomcat"]
    failure = try_instance(config["instances"]["main"], config["installation"]["home"], Account(0, 0))
    assert failure
    assert failure.is_about_files == is_about_files
