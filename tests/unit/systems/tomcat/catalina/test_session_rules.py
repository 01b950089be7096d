# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each rule that keeps sessions and failover safe finds its fault, and only that."""

from __future__ import annotations

import io
import zipfile
from pathlib import Path
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.catalina import session_rules, war
from module_utils.systems.tomcat.catalina.membership import read_membership
from module_utils.systems.tomcat.catalina.rules import parse_instance
from module_utils.systems.tomcat.health import check_health
from module_utils.systems.tomcat.lines import split_text
from module_utils.systems.tomcat.mod_jk import failover_rules
from module_utils.systems.tomcat.mod_jk.workers_parser import parse_workers
from module_utils.systems.tomcat.state import check_membership
from tomcat_cluster import NEW_NODE, TWO, get_instance, list_warnings, make_application, render_cluster
from tomcat_model import ClusterModel, make_inventory

WATCHER = '<Deployer className="a.FarmWarDeployer" watchEnabled="true"/></Cluster>'
#: rule -> a change of both server.xml, and whether it is an error
SERVER_FAULTS = [
    ("check_send_options", 'channelSendOptions="6"', 'channelSendOptions="8"', False),
    ("check_send_options", 'channelSendOptions="6"', 'channelSendOptions="async"', False),
    ("check_expiry_on_shutdown", 'expireSessionsOnShutdown="false"', 'expireSessionsOnShutdown="true"', True),
    ("check_state_transfer", 'stateTimestampDrop="false"', 'stateTransferTimeout="0"', True),
    ("check_valves", "ReplicationValve", "OtherValve", True),
    ("check_valves", "JvmRouteBinderValve", "OtherValve", False),
    ("check_request_filter", 'filter=""', 'filter=".*"', True),
    ("check_request_filter", 'filter=""', r'filter=".*\.css|.*\.jsp"', True),
    ("check_request_filter", 'filter=""', 'filter="/shop/cart"', False),
    ("check_receiver_address", 'address="192.0.2.1" port="4000"', 'address="localhost" port="4000"', True),
    ("check_receiver_address", 'address="192.0.2.1" port="4000"', 'address="auto" port="4000"', False),
    ("check_multicast_group", "StaticMembershipService", "McastService", False),
    ("check_start_order", 'path="/.steadfast"', 'path="/other"', False),
    ("check_same_replication", "<Receiver", '<Interceptor className="a.GzipInterceptor"/><Receiver', True),
    ("check_farm_watcher", "</Cluster>", WATCHER, False),
]
WORKERS_FAULTS = [
    ("check_probing", "worker.app1.ping_mode=C"),
    ("check_probing", "worker.app1.socket_connect_timeout=0"),
    ("check_slow_pages", "worker.app1.reply_timeout=60000"),
    (
        "check_slow_pages",
        "worker.app1.reply_timeout=60000\nworker.app1.recovery_options=3\nworker.loadbalancer.max_reply_timeouts=0",
    ),
    ("check_forced_stickiness", "worker.loadbalancer.sticky_session_force=true"),
]


@pytest.fixture(scope="module")
def model() -> ClusterModel:
    return ClusterModel(make_inventory("12"))


def test_each_rule_has_a_case() -> None:
    names = {rule.__name__ for rule in (*session_rules.RULES, *failover_rules.RULES)}
    assert {case[0] for case in (*SERVER_FAULTS, *WORKERS_FAULTS)} == names


@pytest.mark.parametrize(("name", "old", "new", "is_error"), SERVER_FAULTS)
def test_a_fault_in_server_xml_is_found(model: ClusterModel, name: str, old: str, new: str, is_error: bool) -> None:
    instances = []
    for instance in model.cluster.values["lb"]["instances"]:
        config = get_instance(model.cluster, instance["host"])
        if name != "check_same_replication" or instances:
            config["server_xml"] = {**config["server_xml"], "text": config["server_xml"]["text"].replace(old, new)}
        instances.append(parse_instance(instance, config))
    results = {rule.__name__: rule(instances) for rule in session_rules.RULES}
    assert {rule: bool(result.errors) for rule, result in results.items() if result.errors or result.warnings} == {
        name: is_error
    }


@pytest.mark.parametrize(("name", "lines"), WORKERS_FAULTS)
def test_a_fault_in_workers_properties_is_found(model: ClusterModel, name: str, lines: str) -> None:
    file = parse_workers(split_text(model.files["workers"]["text"] + lines, ""))
    assert [rule.__name__ for rule in failover_rules.RULES if rule(file).warnings] == [name]


def test_rules_that_compare_hosts() -> None:
    not_sticky = {"mod_jk_balancer_options": {"sticky_session": False}}
    with pytest.raises(ValidationError, match="a click can overtake the copy"):
        render_cluster(send_options=8, **not_sticky)
    assert "without a cluster, users lose their sessions" in str(list_warnings(cluster_enabled=False, **not_sticky))
    other = {**TWO["app2"], "applications": [make_application("shop", checksum="sha256:" + "1" * 64)]}
    assert "app1 and app2 have different archives of shop" in str(list_warnings({**TWO, "app2": other}))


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


@pytest.mark.parametrize(
    ("text", "absent", "error", "warning"),
    [
        ("pid 7\nmember 192.0.2.2 4000\n", [], "", ""),
        ("pid 7\n", [], "does not list app2/main", ""),
        ("pid 7\n", ["app2"], "", ""),
        ("pid 6\nmember 192.0.2.2 4000\n", [], "not checked", ""),
        ("pid 7\nmember 192.0.2.2 4000\nmember 2001:db8:0:0:0:0:0:1 4000\n", [], "", "[2001:db8::1]:4000"),
    ],
)
def test_verify_compares_the_members_with_the_inventory(
    model: ClusterModel, tmp_path: Path, *, text: str, absent: list[str], error: str, warning: str
) -> None:
    (tmp_path / "work").mkdir()
    (tmp_path / "work/members").write_text(text)
    instance: Any = {**model.read_instance("app1/main"), "membership": read_membership(str(tmp_path), 7)}
    findings = check_membership(model.expected["app1"], {"main": instance}, absent)
    assert [error in message for message in findings.errors] == [True] * bool(error)
    assert [warning in message for message in findings.warnings] == [True] * bool(warning)


def test_verify_warns_of_given_up_redundancy_and_fails_without_service(model: ClusterModel) -> None:
    states = {host: {**NEW_NODE, **state} for host, state in model.read_states(["app1"]).items()}
    states["lb"]["balancer"]["workers"] = {}
    health = check_health(states)
    assert health.problems == []
    assert [text.partition(".")[0] for text in health.warnings] == [
        "Tomcat runs on app1 only",
        "Apache runs on lb only",
    ]
    states["app1"]["instances"]["main"].update(is_stopped_by_hand=True, answers=False, serves=[])
    assert check_health(states).problems == ["no Tomcat serves /shop/. Start one"]


@pytest.mark.parametrize(("holder", "problem"), [("", "share no VIP"), ("lb2", "has 192.0.2.10"), ("lb", "")])
def test_a_stopped_apache_is_only_a_warning_if_another_one_has_the_vip(
    model: ClusterModel, holder: str, problem: str
) -> None:
    states = {host: {**NEW_NODE, **state} for host, state in model.read_states(["app1"]).items()}
    states["lb"]["balancer"]["workers"] = {}
    states["lb2"] = {
        **states["lb"],
        "balancer": {**states["lb"]["balancer"], "running": False, "is_stopped_by_hand": True},
    }
    for host, own in (("lb", "192.0.2.1"), ("lb2", "192.0.2.2")):
        addresses = [own, *["192.0.2.10"] * (host == holder)]
        states[host]["interfaces"] = {"eth0": [{"address": address, "prefix": 24} for address in addresses]}
    assert [problem in text for text in check_health(states).problems] == [True] * bool(problem)
