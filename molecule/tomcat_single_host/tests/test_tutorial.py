# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the ports, settings and sessions of the tutorial's Apache and two Tomcats."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from testinfra.host import Host

INSTANCES = ("tomcat1", "tomcat2")
#: One user who reloads a page six times: prints the sessions, with their routes.
RELOAD = """
import http.cookiejar, sys, urllib.request
jar = http.cookiejar.CookieJar()
user = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(jar))
for _ in range(6):
    user.open(sys.argv[1], timeout=30).read()
    print(next(cookie.value for cookie in jar if cookie.name == "JSESSIONID"))
"""


def reload_page(node: Host, path: str) -> list[tuple[str, str]]:
    """Reload a page through Apache. Return (session, route) for each request."""
    rows = node.check_output("python3 -c %s %s", RELOAD, f"http://127.0.0.1{path}").splitlines()
    return [(row.split(".")[0], row.split(".")[1]) for row in rows]


@pytest.mark.parametrize("name", INSTANCES)
def test_both_tomcats_run(node: Host, name: str) -> None:
    assert node.service(f"steadfast-tomcat@{name}").is_running
    assert node.service(f"steadfast-tomcat@{name}").is_enabled


@pytest.mark.parametrize(
    ("name", "ports"), [("tomcat1", {8005, 8009, 8080, 4000}), ("tomcat2", {8105, 8109, 8180, 4100})]
)
def test_their_ports_are_those_of_the_tutorial_and_on_loopback_only(node: Host, name: str, ports: set[int]) -> None:
    pid = node.check_output("systemctl show --property=MainPID --value %s", f"steadfast-tomcat@{name}.service")
    rows = [row.split() for row in node.check_output("ss --tcp --listening --numeric --processes").splitlines()]
    listeners = [row[3] for row in rows if f"pid={pid}," in row[-1]]
    assert {int(listener.rsplit(":", 1)[1]) for listener in listeners} == ports
    assert all("127.0.0.1" in listener for listener in listeners)


def test_the_tutorials_settings_are_translated_to_current_names(node: Host) -> None:
    fetch = "import sys, urllib.request; print(urllib.request.urlopen(sys.argv[1]).read().decode())"
    # As mod_jk has read them, with what they inherit.
    workers = node.check_output("python3 -c %s %s", fetch, "http://127.0.0.1:8019/jk-status?cmd=dump&mime=prop").split()
    for line in (
        "worker.worker1.port=8009",
        "worker.worker2.port=8109",
        "worker.worker1.lbfactor=100",
        "worker.loadbalancer.type=lb",
        "worker.loadbalancer.balance_workers=worker1,worker2",
        "worker.loadbalancer.sticky_session=false",
        "worker.loadbalancer.sticky_session_force=false",
    ):
        assert line in workers
    site = node.check_output("cat /etc/apache2/sites-enabled/steadfast-default.conf")
    assert "JkMount /*.jsp loadbalancer" in site
    assert "JkMount /helloapp/* loadbalancer" in site
    assert "JkLogLevel debug" in node.check_output("cat /etc/apache2/mods-enabled/jk.conf")
    server = node.check_output("cat /var/lib/steadfast-tomcat/instances/tomcat1/conf/server.xml")
    assert 'jvmRoute="worker1"' in server
    assert "McastService" in server
    assert "MessageDispatch15Interceptor" not in server


def test_with_a_cluster_the_session_stays_from_hop_to_hop(node: Host) -> None:
    sessions = reload_page(node, "/demo/test.jsp")
    assert {route for _session, route in sessions} == {"worker1", "worker2"}
    assert len({session for session, _route in sessions}) == 1


def test_without_distributable_the_session_changes_from_hop_to_hop(node: Host) -> None:
    sessions = reload_page(node, "/local/test.jsp")
    assert {route for _session, route in sessions} == {"worker1", "worker2"}
    assert len({session for session, _route in sessions}) > 1


def test_each_call_is_a_line_on_one_console(node: Host) -> None:
    def count_log_lines() -> int:
        node.check_output("journalctl --sync")
        text = node.check_output("journalctl --unit 'steadfast-tomcat@*' --output cat --no-pager")
        return len(re.findall(r"^call test\.jsp$", text, re.MULTILINE))

    before = count_log_lines()
    assert len(reload_page(node, "/demo/test.jsp")) == 6
    assert count_log_lines() - before == 6


def test_jsp_pages_and_the_hello_application_are_mounted(node: Host) -> None:
    assert reload_page(node, "/helloapp/index.jsp")
    assert reload_page(node, "/local/test.jsp")
    # Apache handles an unmounted path itself and has no such file. Tomcat would serve it.
    fetch = "import sys, urllib.request; print(urllib.request.urlopen(sys.argv[1]).read().decode())"
    assert "HTTP Error 404" in node.run("python3 -c %s http://127.0.0.1/local/count", fetch).stderr
    assert "served by" in node.check_output("python3 -c %s http://127.0.0.1:8080/local/count", fetch)
