# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each rule that keeps sessions and failover safe finds its fault, and only that."""

from __future__ import annotations

import io
import zipfile
from pathlib import Path
from typing import Any

import pytest
from checkup_world import judge_states, list_findings
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.planning.assessment import collect_planned_facts
from module_utils.systems.tomcat.change.catalina.check import check_start_order, parse_instance
from module_utils.systems.tomcat.config.catalina import war
from module_utils.systems.tomcat.system import TOMCAT
from tomcat_cluster import TWO, get_instance, list_warnings, make_application, render_cluster
from tomcat_nodes import Nodes

WATCHER = '<Deployer className="a.FarmWarDeployer" watchEnabled="true"/></Cluster>'
#: rule -> a change of both server.xml, and whether it is an error
SERVER_FAULTS = [
    ("asynchronous-replication", 'channelSendOptions="6"', 'channelSendOptions="8"', False),
    ("asynchronous-replication", 'channelSendOptions="6"', 'channelSendOptions="async"', False),
    ("replication-loses-sessions", 'expireSessionsOnShutdown="false"', 'expireSessionsOnShutdown="true"', True),
    ("replication-loses-sessions", 'stateTimestampDrop="false"', 'stateTransferTimeout="0"', True),
    ("replication-loses-sessions", "ReplicationValve", "OtherValve", True),
    ("no-route-binder", "JvmRouteBinderValve", "OtherValve", False),
    ("replication-loses-sessions", 'filter=""', 'filter=".*"', True),
    ("replication-loses-sessions", 'filter=""', r'filter=".*\.css|.*\.jsp"', True),
    ("receiver-on-loopback", 'address="192.0.2.1" port="4000"', 'address="localhost" port="4000"', True),
    ("receiver-without-address", 'address="192.0.2.1" port="4000"', 'address="auto" port="4000"', False),
    ("default-multicast-group", "StaticMembershipService", "McastService", False),
    ("replication-differs", "<Receiver", '<Interceptor className="a.GzipInterceptor"/><Receiver', True),
    ("several-farm-watchers", "</Cluster>", WATCHER, False),
]
WORKERS_FAULTS = [
    ("no-probing", "worker.app1.ping_mode=C"),
    ("no-probing", "worker.app1.socket_connect_timeout=0"),
    ("slow-page-fails-over", "worker.app1.reply_timeout=60000\nworker.app1.recovery_options=19"),
    (
        "slow-page-fails-over",
        "worker.app1.reply_timeout=60000\nworker.app1.recovery_options=3\nworker.loadbalancer.max_reply_timeouts=0",
    ),
    ("forced-stickiness", "worker.loadbalancer.sticky_session_force=true"),
]


def find_in_files(cluster: Any) -> dict[str, bool]:
    """Return each rule that finds something -> whether it is high."""
    findings = list_findings(TOMCAT.rules, collect_planned_facts(TOMCAT, cluster))
    return {finding.rule: finding.level == "high" for finding in findings if finding.rule != "one-balancer"}


@pytest.mark.parametrize(("name", "old", "new", "is_error"), SERVER_FAULTS)
def test_a_fault_in_server_xml_is_found(name: str, old: str, new: str, is_error: bool) -> None:
    cluster = render_cluster()
    for host in ["app2"] if name == "replication-differs" else TWO:
        file = get_instance(cluster, host)["server_xml"]
        file["text"] = file["text"].replace(old, new)
    assert find_in_files(cluster) == {name: is_error}


def test_a_filter_of_other_pages_is_not_checked() -> None:
    [warning] = list_warnings(replication_filter="/shop/cart")
    assert "not checked" in warning


def test_the_context_that_orders_the_start_is_missed() -> None:
    cluster = render_cluster()
    config = get_instance(cluster)
    instance = cluster.nodes["lb"].values["instances"][0]
    assert check_start_order(parse_instance(instance, config)) == []
    config["server_xml"]["text"] = config["server_xml"]["text"].replace('path="/.steadfast"', 'path="/other"')
    assert check_start_order(parse_instance(instance, config))


@pytest.mark.parametrize(("name", "lines"), WORKERS_FAULTS)
def test_a_fault_in_workers_properties_is_found(name: str, lines: str) -> None:
    cluster = render_cluster()
    cluster.nodes["lb"].config["balancer"]["steps"][0]["workers"]["text"] += lines
    assert list(find_in_files(cluster).keys() - {"line-without-effect"}) == [name]


def test_rules_that_compare_hosts() -> None:
    not_sticky = {"mod_jk_balancer_options": {"sticky_session": False}}
    with pytest.raises(ValidationError, match="a click can overtake the copy"):
        render_cluster(send_options=8, **not_sticky)
    with pytest.raises(ValidationError, match="without a cluster, users lose their sessions"):
        render_cluster(cluster_enabled=False, **not_sticky)
    other = {**TWO["app2"], "applications": [make_application("shop", checksum="sha256:" + "1" * 64)]}
    assert "members-differ:shop.war" in str(list_warnings({**TWO, "app2": other}))


@pytest.mark.parametrize(
    ("web_xml", "fragment", "context", "count"),
    [
        ("", "", "", 1),
        ("", "<distributable/>", "", 0),
        ("<absolute-ordering/>", "", "", 0),
        ("<absolute-ordering><name>a</name></absolute-ordering>", "<name>a</name>", "", 1),
        ("", "<distributable/>", '<Manager pathname=""/>', 1),
        ("", "<distributable/>", '<Manager className="org.example.RedisManager"/>', 0),
    ],
)
def test_what_switches_replication_off_in_an_archive(
    tmp_path: Path, web_xml: str, fragment: str, context: str, count: int
) -> None:
    library = io.BytesIO()
    with zipfile.ZipFile(library, "w") as jar:
        jar.writestr("META-INF/web-fragment.xml", f"<web-fragment>{fragment}</web-fragment>")
    with zipfile.ZipFile(tmp_path / "a.war", "w") as archive:
        archive.writestr("WEB-INF/web.xml", f"<web-app><distributable/>{web_xml}</web-app>")
        archive.writestr("META-INF/context.xml", f"<Context>{context}</Context>")
        archive.writestr("WEB-INF/lib/a.jar", library.getvalue())
    assert len(war.inspect_archive(f"{tmp_path}/a.war").replication_errors) == count


def list_names(findings: Any) -> list[str]:
    return sorted({finding.name for finding in findings})


@pytest.mark.parametrize(
    ("text", "absent", "errors", "warnings"),
    [
        ("pid {}\nmember 192.0.2.12 4000\n", [], [], []),
        ("pid {}\n", [], ["peer-not-member:app2/main"], []),
        ("pid {}\n", ["app2/main"], [], ["no-spare-tomcat:/shop"]),
        ("pid 6\nmember 192.0.2.12 4000\n", [], ["members-not-reported"], []),
        (
            "pid {}\nmember 192.0.2.12 4000\nmember 2001:db8:0:0:0:0:0:1 4000\n",
            [],
            [],
            ["foreign-member:[2001:db8::1]:4000"],
        ),
    ],
)
def test_verify_compares_the_members_with_the_inventory(
    tmp_path: Path, text: str, absent: list[str], errors: list[str], warnings: list[str]
) -> None:
    nodes = Nodes(tmp_path)
    nodes.write_members("app1", text)
    nodes.absent = absent
    if absent:
        nodes.stopped_by_hand = {"app2"}
        warnings = ["member-stopped:app2:main", *warnings]
    verdict = judge_states(TOMCAT, nodes.read_states())
    assert (list_names(verdict.errors), list_names(verdict.warnings)) == (errors, warnings)


def test_what_the_role_builds_by_default_has_no_finding(tmp_path: Path) -> None:
    assert judge_states(TOMCAT, Nodes(tmp_path).read_states()).findings == []


def test_verify_warns_of_given_up_redundancy_and_fails_without_service(tmp_path: Path) -> None:
    nodes = Nodes(tmp_path)
    nodes.stopped_by_hand = {"app2", "lb2"}
    verdict = judge_states(TOMCAT, nodes.read_states())
    assert verdict.errors == []
    critical = {finding.rule: finding.critical_hosts for finding in verdict.warnings if finding.critical_hosts}
    assert critical == {"no-spare-tomcat": ["app1"], "no-spare-balancer": ["lb1"]}
    nodes.stopped_by_hand.add("app1")
    assert "no-tomcat-serves:/shop" in list_names(judge_states(TOMCAT, nodes.read_states()).errors)


@pytest.mark.parametrize(("holder", "is_error"), [("", True), ("lb2", True), ("lb1", False)])
def test_a_stopped_apache_is_only_a_warning_if_another_one_has_the_vip(
    tmp_path: Path, holder: str, is_error: bool
) -> None:
    nodes = Nodes(tmp_path)
    nodes.stopped_by_hand = {"lb2"}
    nodes.holder = holder
    expected = ["clients-at-stopped-balancer:lb2"] if is_error else []
    assert list_names(judge_states(TOMCAT, nodes.read_states()).errors) == expected
