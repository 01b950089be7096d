# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two Tomcats without units and their Apache, on one machine. The tests build on each other."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

import pytest
from steadfast_estates import SECRET_MARK, Estate, run_checkup
from steadfast_verbs import has_changed, open_example, run_verb, watch_clients

SNAPSHOT = "find -L /etc/apache2 /opt/tomcat?/bin /opt/tomcat?/conf /opt/tomcat?/webapps -type f | sort | xargs md5sum"
USER = {
    "kind": "session",
    "target": "{{ hostvars.app1.lab_addresses.service }}",
    "port": 80,
    "path": "/demo/index.jsp?n={number}",
    "read_path": "/demo/index.jsp?list=1",
    "expect_body": "numbers",
    "interval_ms": 200,
    "timeout_ms": 20000,
}
#: that of a restart in tests/examples
BUDGET = {"longest_outage_ms": 2500, "wrong": 0, "lost_writes": 0, "lost_sessions": 0, "blind_ms": 5000}
DRILL = "ha_system=tomcat target=app1 drill_confirm=yes"


class Tutorial(Estate):
    @property
    def groups(self) -> Mapping[str, tuple[str, ...]]:
        return {"tomcat": ("app1",)}

    def build(self) -> None:
        self.boot()
        self.run_script("build_by_hand.sh")


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(Tutorial("tomcat", "by-hand")) as opened:
        yield opened


def shell(estate: Estate, command: str) -> str:
    return estate.lab.execute("app1", "sh", "-c", command, timeout=300)[1]


def read_second_hosts(estate: Estate) -> list[str]:
    return shell(
        estate, "curl -s --noproxy '*' --retry 7 --retry-connrefused -H Host:intranet '127.0.0.1:8[1-2]80'"
    ).split()


def test_it_has_only_true_findings(estate: Estate) -> None:
    assert set(run_checkup(estate)) == {
        "asynchronous-replication",
        "default-multicast-group",
        "no-probing",
        "one-machine",
        "no-start-at-boot",
        "replication-open",
    }


def test_verify_needs_no_variables_and_fails_on_what_the_checkup_calls_high(estate: Estate) -> None:
    assert "high: no-probing" in " ".join(run_verb(estate, "verify", fails=True, target="app1").split())
    assert "opt-tomcat2" in run_verb(estate, "verify", target="app1", ha_accept="no-probing")


def test_a_drill_needs_no_variables(estate: Estate) -> None:
    assert "PASS" in estate.check_playbook("steadfast.ha.drill", "-e", DRILL, "-e", "drill_fault=service_stop")


def test_the_adoption_loses_no_session_and_can_be_undone(estate: Estate) -> None:
    before = shell(estate, SNAPSHOT)
    target = estate.adopt()
    assert SECRET_MARK not in run_verb(estate, "", "--check", "--diff", target=target)
    users = [{**USER, "name": route, "cookie": f"JSESSIONID=begin.{route}"} for route in ("worker1", "worker2")]
    with watch_clients(estate, "Adopt", users, {"*": BUDGET}):
        run_verb(estate, "", target=target)
    assert not has_changed(run_verb(estate, "", target=target))
    assert read_second_hosts(estate) == ["intranet"] * 2
    command = shell(estate, "cat /proc/$(systemctl show -P MainPID steadfast-tomcat@ajp-8209)/cmdline")
    assert "catalina.home=/opt/tomcat2" in command
    assert command.count(SECRET_MARK) == command.count(f"{SECRET_MARK}2") == 1
    assert "begins at app1/ajp-8109" in estate.check_playbook("steadfast.ha.drill", "-e", DRILL, "--check")

    run_verb(estate, "uninstall", target=target, ha_confirm=True)
    estate.forget_adoption()
    assert shell(estate, SNAPSHOT) == before
    assert read_second_hosts(estate) == ["intranet"] * 2
    run_verb(estate, "verify", target="app1", ha_accept="no-probing")
