# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""server.xml: what is in it, where it is, and what is refused."""

from __future__ import annotations

import re
from typing import Any
from xml.etree import ElementTree

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.change.catalina.sandbox import isolate_server
from module_utils.systems.tomcat.config.catalina.parser import ParseError, parse_server
from module_utils.systems.tomcat.config.catalina.schema import parse_send_options
from tomcat_cluster import get_instance, render_cluster

Hosts = dict[str, dict[str, Any]]


@pytest.fixture
def hosts() -> Hosts:
    return {
        f"app{number}": {"address": f"192.0.2.{number}", "cluster_address": f"198.51.100.{number}"}
        for number in (1, 2, 3)
    }


def render_server(hosts: Hosts, **variables: Any) -> str:
    return str(get_instance(render_cluster(hosts, **variables))["server_xml"]["content"])


def render_tree(hosts: Hosts, **variables: Any) -> ElementTree.Element:
    """Return the parsed server.xml of the first host."""
    return ElementTree.fromstring(render_server(hosts, **variables))


def find_only(root: ElementTree.Element, path: str) -> ElementTree.Element:
    elements = root.findall(path)
    assert len(elements) == 1, path
    return elements[0]


def test_ajp_wants_the_secret_and_listens_where_balancers_are(hosts: Hosts) -> None:
    connector = find_only(render_tree(hosts), ".//Connector[@protocol='AJP/1.3']")
    assert connector.get("address") == "192.0.2.1"
    assert connector.get("port") == "8009"
    assert connector.get("secretRequired") == "true"
    assert connector.get("secret") == "stored"


def test_where_an_instance_is_now_is_read_from_its_own_file(hosts: Hosts) -> None:
    server = parse_server(render_server(hosts))
    assert (server.address, server.port) == ("192.0.2.1", 8009)
    assert [listener.port for listener, _line in server.listeners] == [8080, 8009, 4000]
    for text in ("<Server/>", ""):
        with pytest.raises(ParseError):
            parse_server(text)


def test_balancers_are_refused_until_applications_are_there(hosts: Hosts) -> None:
    path = ".//Connector[@protocol='AJP/1.3']"
    assert find_only(render_tree(hosts), path).get("bindOnInit") == "false"
    assert find_only(render_tree(hosts, ajp_options={"bindOnInit": True}), path).get("bindOnInit") == "true"


def test_limits_that_newer_tomcats_have_are_known(hosts: Hosts) -> None:
    limits = {"maxPartCount": 20, "maxPartHeaderSize": 512, "maxCookieCount": 50, "allowBackslash": False}
    connectors = list(render_tree(hosts, http_options=limits, ajp_options=limits).iter("Connector"))
    assert len(connectors) == 2
    for connector in connectors:
        assert {name: connector.get(name) for name in limits} == {
            "maxPartCount": "20",
            "maxPartHeaderSize": "512",
            "maxCookieCount": "50",
            "allowBackslash": "false",
        }


def test_http_is_for_this_machine_only(hosts: Hosts) -> None:
    assert find_only(render_tree(hosts), ".//Connector[@protocol='HTTP/1.1']").get("address") == "127.0.0.1"


def test_a_host_may_do_without_http(hosts: Hosts) -> None:
    hosts["app1"]["ports"] = {"http": -1}
    assert [element.get("protocol") for element in render_tree(hosts).iter("Connector")] == ["AJP/1.3"]


def test_the_route_is_the_workers_name(hosts: Hosts) -> None:
    assert find_only(render_tree(hosts), "./Service/Engine").get("jvmRoute") == "app1"


def test_static_members_are_all_of_the_inventory_and_one_is_this(hosts: Hosts) -> None:
    service = find_only(render_tree(hosts), ".//Membership")
    assert (service.get("className") or "").endswith(".StaticMembershipService")
    assert [(child.tag, child.get("host"), child.get("port")) for child in service] == [
        ("LocalMember", "198.51.100.1", "4000"),
        ("Member", "198.51.100.2", "4000"),
        ("Member", "198.51.100.3", "4000"),
    ]
    assert len({child.get("uniqueId") for child in service}) == 3


def test_multicast_is_bound_to_an_address(hosts: Hosts) -> None:
    variables = {"membership": "multicast", "membership_options": {"address": "228.0.0.9", "dropTime": 2000}}
    service = find_only(render_tree(hosts, **variables), ".//Membership")
    assert (service.get("className") or "").endswith(".McastService")
    assert service.get("bind") == "198.51.100.1"
    assert (service.get("address"), service.get("port")) == ("228.0.0.9", "45564")
    assert (service.get("frequency"), service.get("dropTime")) == ("500", "2000")


def test_sessions_are_acknowledged_unless_asked_otherwise(hosts: Hosts) -> None:
    assert find_only(render_tree(hosts), ".//Cluster").get("channelSendOptions") == "6"
    assert find_only(render_tree(hosts, send_options=8), ".//Cluster").get("channelSendOptions") == "8"


def test_the_receiver_has_a_fixed_port(hosts: Hosts) -> None:
    receiver = find_only(render_tree(hosts), ".//Receiver")
    assert (receiver.get("address"), receiver.get("port"), receiver.get("autoBind")) == ("198.51.100.1", "4000", "0")


@pytest.mark.parametrize(("manager", "name"), [("delta", "DeltaManager"), ("backup", "BackupManager")])
def test_the_manager_follows_its_variable(hosts: Hosts, manager: str, name: str) -> None:
    element = find_only(render_tree(hosts, manager=manager), ".//Cluster/Manager")
    assert (element.get("className") or "").endswith(f".{name}")
    assert element.get("mapSendOptions") == ("6" if manager == "backup" else None)


def test_requests_of_a_peer_that_starts_at_the_same_time_are_not_dropped(hosts: Hosts) -> None:
    def get_timestamp_drop(**variables: Any) -> str | None:
        return find_only(render_tree(hosts, **variables), ".//Cluster/Manager").get("stateTimestampDrop")

    assert get_timestamp_drop() == "false"
    assert get_timestamp_drop(manager_options={"stateTimestampDrop": True}) == "true"
    assert get_timestamp_drop(manager="backup") is None


def test_interceptors_of_old_tutorials_have_todays_names_and_none_twice(hosts: Hosts) -> None:
    former = ["TcpFailureDetector", "MessageDispatch15Interceptor", "AsyncSocketSender"]
    variables = {"interceptors": [{"class": name} for name in former]}
    names = [
        (element.get("className") or "").rsplit(".", 1)[-1]
        for element in render_tree(hosts, **variables).iter("Interceptor")
    ]
    assert names == ["TcpPingInterceptor", "EncryptInterceptor", "TcpFailureDetector", "MessageDispatchInterceptor"]


def test_a_custom_interceptor_is_accepted(hosts: Hosts) -> None:
    package = "org.apache.catalina.tribes.group.interceptors"
    entries = [{"class": "org.example.Own", "options": {"loud": True}}, {"class": f"{package}.TcpFailureDetector"}]
    interceptors = list(render_tree(hosts, interceptors=entries).iter("Interceptor"))
    assert interceptors[0].attrib == {"className": "org.example.Own", "loud": "true"}
    # one of Tomcat's is the same by its full name, and there once
    names = [interceptor.get("className") for interceptor in interceptors[1:]]
    expected = ("TcpPingInterceptor", "EncryptInterceptor", "TcpFailureDetector", "MessageDispatchInterceptor")
    assert names == [f"{package}.{name}" for name in expected]
    assert interceptors[3].get("performReadTest") == "true"


def test_replication_and_failover_have_their_valves(hosts: Hosts) -> None:
    valves = [
        (element.get("className") or "").rsplit(".", 1)[-1]
        for element in find_only(render_tree(hosts), ".//Cluster").findall("Valve")
    ]
    assert valves == ["ReplicationValve", "JvmRouteBinderValve"]


def test_a_farm_moves_the_cluster_from_the_engine_to_the_host(hosts: Hosts) -> None:
    assert find_only(render_tree(hosts), ".//Engine/Cluster").find("Deployer") is None
    farm = {"deployDir": "/srv/deploy", "tempDir": "/srv/temp", "watchDir": "/srv/watch", "watchEnabled": False}
    root = render_tree(hosts, farm=farm)
    assert root.find(".//Engine/Cluster") is None
    deployer = find_only(root, ".//Host/Cluster/Deployer")
    assert (deployer.get("deployDir"), deployer.get("watchEnabled")) == ("/srv/deploy", "false")


def test_a_disabled_cluster_is_not_rendered(hosts: Hosts) -> None:
    assert render_tree(hosts, cluster_enabled=False).find(".//Cluster") is None


def test_a_pool_is_shared_by_the_connectors(hosts: Hosts) -> None:
    root = render_tree(hosts, executor={"maxThreads": 50})
    assert find_only(root, ".//Executor").get("maxThreads") == "50"
    assert {element.get("executor") for element in root.iter("Connector")} == {
        find_only(root, ".//Executor").get("name")
    }


def test_text_is_escaped(hosts: Hosts) -> None:
    valve = {"class": "AccessLogValve", "options": {"pattern": '%h "%r" <%s>'}}
    element = find_only(render_tree(hosts, valves=[valve]), ".//Valve[@pattern]")
    assert element.get("pattern") == '%h "%r" <%s>'


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        (
            {"http_options": {"maxThread": 5}},
            "tomcat_http_options: unknown name 'maxThread'; did you mean 'maxThreads'?",
        ),
        ({"ajp_options": {"secretrequired": "false"}}, "tomcat_ajp_options: unknown name 'secretrequired'"),
        ({"ajp_options": {"port": 1}}, "tomcat_ajp_options: port is set by the role"),
        ({"manager": "detla"}, "'detla'; did you mean 'delta'"),
        ({"manager_options": {"expireSessionOnShutdown": True}}, "did you mean 'expireSessionsOnShutdown'?"),
        ({"membership": "unicast"}, "unknown value 'unicast'"),
        ({"membership_options": {"dropTime": 1}}, "tomcat_membership_options: unknown name 'dropTime'"),
        ({"interceptors": [{"class": "TcpFailureDetektor"}]}, "did you mean 'TcpFailureDetector'?"),
        ({"valves": [{"class": "RemoteIPvalve"}]}, "did you mean 'RemoteIpValve'?"),
        ({"send_options": 12}, "12 is both synchronous (4) and asynchronous (8)"),
        ({"send_options": ["synchronized_ack", "asynchronous"]}, "12 is both synchronous (4) and asynchronous (8)"),
        ({"send_options": ["use_akc"]}, "did you mean 'use_ack'?"),
        ({"farm": {"deploydir": "/x"}}, "did you mean 'deployDir'?"),
    ],
)
def test_misspelt_words_are_refused(hosts: Hosts, variables: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError, match=re.escape(message)):
        render_tree(hosts, **variables)


def test_send_options_may_be_named() -> None:
    assert parse_send_options(["use_ack", "synchronized_ack"]) == parse_send_options("6") == 6


def test_the_sandbox_binds_no_live_port(hosts: Hosts) -> None:
    root = ElementTree.fromstring(isolate_server(render_server(hosts), 9))
    assert {element.get("port") for element in root.iter("Connector")} == {"0"}
    assert (root.get("port"), find_only(root, ".//Receiver").get("port"), root.find(".//Membership")) == (
        "-1",
        "9",
        None,
    )
