# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks up, adopts and gives back Debian's Tomcats behind two Apaches. The tests build on each other."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from steadfast_estates import SECRET_MARK, Estate, run_checkup
from steadfast_verbs import has_changed, open_example, run_verb, watch_clients

TRUE_FINDINGS = {
    "asynchronous-replication",
    "default-multicast-group",
    "balancers-without-vip",
    "no-ping-interceptor",
    "replication-open",
    "slow-page-fails-over",
}
#: rule -> a part of its evidence
PLANTED = {
    "not-distributable": "app3:tomcat10 /var/lib/tomcat10/webapps/shop/WEB-INF/web.xml",
    "replication-differs": "port=45565 (/etc/tomcat10/server.xml:14)",
    "forced-stickiness": "lb1",
    "worker-not-active": "worker3 is disabled",
    "ajp-mismatch": "app1",
    "route-mismatch": "app3:tomcat10 /etc/tomcat10/server.xml:8",
    "members-differ": "shop.war",
    "session-not-replicated": "/shop/",
    "no-spare-tomcat": "if app1 fails",
    "restart-pending": "app1",
    "no-start-at-boot": "lb2",
}
SNAPSHOT = """
find -L /etc/apache2 /etc/libapache2-mod-jk /etc/tomcat10 /etc/hosts /etc/systemd/system /var/lib/tomcat10/webapps \\
    -type f 2>/dev/null | sort | xargs md5sum
systemctl is-active tomcat10 apache2; dpkg-query --show | md5sum
"""
USER = {
    "kind": "session",
    "target": "{{ hostvars.lb1.lab_addresses.service }}",
    "port": 80,
    "path": "/shop/count?n={number}",
    "read_path": "/shop/numbers",
    "expect_body": "numbers",
    "interval_ms": 200,
    "timeout_ms": 20000,
}
#: that of a restart in tests/examples
BUDGET = {"longest_outage_ms": 2500, "wrong": 0, "lost_writes": 0, "lost_sessions": 0, "blind_ms": 5000}


@pytest.fixture(scope="module")
def estate() -> Iterator[Estate]:
    with open_example(Estate("tomcat")) as opened:
        yield opened


def read_nodes(estate: Estate) -> list[str]:
    return [estate.lab.execute(node, "sh", "-c", SNAPSHOT)[1] for node in estate.nodes]


def test_the_healthy_cluster_has_only_true_findings(estate: Estate) -> None:
    assert set(run_checkup(estate)) == TRUE_FINDINGS


def test_verify_needs_no_variables(estate: Estate) -> None:
    assert "app3/tomcat10.service" in run_verb(estate, "verify", target=",".join(estate.nodes))


def test_a_drill_needs_no_variables(estate: Estate) -> None:
    variables = f"ha_system=tomcat target={','.join(estate.nodes)} drill_fault=service_stop drill_confirm=yes"
    estate.check_playbook("steadfast.ha.drill", "-e", variables)


def test_the_role_names_adopt(estate: Estate) -> None:
    output = run_verb(
        estate,
        "",
        fails=True,
        target=",".join(estate.nodes),
        tomcat_members=estate.nodes[:3],
        mod_jk_members=estate.nodes[3:],
    )
    assert "steadfast.ha.adopt" in output


def test_the_adoption_loses_no_session_and_can_be_undone(estate: Estate) -> None:
    before = read_nodes(estate)
    target = estate.adopt()
    output = run_verb(estate, "", "--check", "--diff", target=target)
    assert re.search(r"it replaces(\n.*)? app1/tomcat10\.service", output)
    assert SECRET_MARK not in output
    users = [{**USER, "name": route, "cookie": f"JSESSIONID=begin.{route}"} for route in ("worker1", "worker2")]
    with watch_clients(estate, "Adopt", users, {"*": BUDGET}):
        run_verb(estate, "", target=target)
    assert not has_changed(run_verb(estate, "", target=target))
    assert "all sessions end" in " ".join(run_verb(estate, "uninstall", target=target, ha_confirm=True).split())
    estate.forget_adoption()
    assert read_nodes(estate) == before
    for node in estate.nodes[:3]:
        estate.lab.execute(node, "curl", "--retry", "6", "--retry-connrefused", "-m", "120", "127.0.0.1:8080/shop/")
    run_verb(estate, "verify", target=",".join(estate.nodes))


def test_each_planted_fault_is_found(estate: Estate) -> None:
    estate.run_script("plant.sh")
    findings = run_checkup(estate)
    assert set(findings) == TRUE_FINDINGS | set(PLANTED)
    assert {rule: findings[rule] for rule, text in PLANTED.items() if text not in findings[rule]} == {}
