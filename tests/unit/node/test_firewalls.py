# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role node on machines whose own firewall is switched on. tests/machines runs the same on real nodes."""

from __future__ import annotations

import json
import socket
from collections.abc import Sequence
from contextlib import nullcontext
from typing import Any

import pytest
from module_utils.node import addresses, host_firewall, layout, risks
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Cluster, build_nodes
from node_plans import plan_hosts
from node_platforms import build_params, build_state

#: as nft 1.0.6 lists the rules of firewalld 1.3.3, shortened
FIREWALLD = """table inet firewalld {
\tchain filter_IN_public_allow {
\t\ttcp dport 22 accept
\t\tip6 daddr fe80::/64 udp dport 546 accept
\t\ttcp dport 9090 accept
%s\t}

\tchain filter_IN_policy_steadfast_allow {
\t\tip saddr 192.0.2.3 tcp dport 7000 accept
\t\tip saddr 192.0.2.3 meta l4proto vrrp accept
\t}
}
"""
HEARTBEAT = {"name": "heartbeat", "protocol": "udp", "port": 694, "from": ["a", "b"]}
VRRP = {"name": "keepalived", "protocol": "vrrp", "from": ["a", "b"]}
WEB = {"name": "web", "protocol": "tcp", "port": 80, "from": ["0.0.0.0/0"]}
SERVICES = {"keepalived": {"firewall": {"has_services": True}}}


def make_states(rule: str = "", name: str = "firewalld", **changes: Any) -> dict[str, Any]:
    firewall = host_firewall.parse_rules(name, FIREWALLD % f"\t\t{rule}\n")
    return {host: {**build_state("EL 9"), "host_firewall": firewall, **changes} for host in "ab"}


def make_params(**variables: Any) -> dict[str, Any]:
    variables = {"manage_hosts": False, "needs": {"heartbeat": {}}, "openings": [HEARTBEAT], **variables}
    return {host: build_params(host, **variables) for host in "ab"}


def render(states: dict[str, Any], accept: Sequence[str] = (), **variables: Any) -> Any:
    return plan_hosts(["a", "b"], make_params(**variables), states, accept)[1]["a"]


def list_probes(states: dict[str, Any], **variables: Any) -> list[str]:
    return [f"{probe['protocol']}/{probe['ports'][0]}" for probe in render(states, **variables)["probes"]]


def read_openings(change: Any) -> Any:
    return json.loads(change["files"][layout.OPENINGS])


@pytest.mark.parametrize(("name", "is_opened"), [("firewalld", True), ("ufw", True), ("nftables", False), ("", False)])
def test_by_default_the_ports_are_opened_or_tested(name: str, is_opened: bool) -> None:
    config = render(make_states(name=name))
    assert ("firewall" in config["changes"], bool(config["probes"])) == (is_opened, name == "nftables")


def test_by_default_nothing_is_closed_and_a_member_that_is_down_is_no_error() -> None:
    change = render(make_states(), openings=[{**HEARTBEAT, "from": ["a", "b", "c"]}])["changes"]["firewall"]
    assert layout.FIREWALL_UNIT_PATH not in change["files"]
    assert read_openings(change)["is_exclusive"] is False
    assert read_openings(change)["openings"][0]["sources"] == ["192.0.2.2", "192.0.2.3"]


def test_the_old_port_stays_open_until_the_end_of_the_play() -> None:
    files = render(make_states())["changes"]["firewall"]["files"]
    changes = render(make_states(files=files), openings=[{**HEARTBEAT, "port": 695}])["changes"]
    ports = [read_openings(changes[name])["openings"][0]["ports"] for name in ("firewall", "last")]
    assert ports == [["695", "694"], ["695"]]


def test_the_openings_stay_while_the_firewall_is_off() -> None:
    files = render(make_states())["changes"]["firewall"]["files"]
    assert render(make_states(name="", files=files, daemons=["heartbeat.service"]))["changes"] == {}


def test_a_firewall_that_is_left_alone_is_tested_before_a_first_start() -> None:
    assert list_probes(make_states(), manage_firewall=False) == ["udp/694"]
    assert list_probes(make_states(daemons=["heartbeat.service"]), manage_firewall=False) == []
    optional = {"heartbeat": {"firewall": {"optional_openings": ["heartbeat"]}}}
    assert list_probes(make_states(), manage_firewall=False, needs=optional) == []


@pytest.mark.parametrize(
    ("rule", "is_multicast", "blocked"),
    [
        ("", False, ["IPv4", "IPv6"]),
        ("meta l4proto vrrp accept", False, []),
        ("ip saddr 192.0.2.0/24 meta l4proto 112 accept", False, ["IPv6"]),
        ("ip6 -A ufw6-user-input -p vrrp -j ACCEPT", False, ["IPv4"]),
        ("ip daddr 224.0.0.18 meta l4proto vrrp accept", False, ["IPv4", "IPv6"]),
        ("ip daddr 224.0.0.18 meta l4proto vrrp accept", True, []),
    ],
)
def test_vrrp_needs_a_rule_for_each_ip_version(rule: str, is_multicast: bool, blocked: list[str]) -> None:
    needs = {"keepalived": {"addresses": ["2001:db8::2"], "firewall": {"multicast": is_multicast}}}
    probes = render(make_states(rule), manage_firewall=False, needs=needs, openings=[VRRP])["probes"]
    assert [probe["error"].partition(" over ")[2][:4] for probe in probes] == blocked


@pytest.mark.parametrize(
    ("rule", "variables", "probes"),
    [
        ("", {}, ["tcp/80"]),
        ("", {"firewall_openings": [WEB]}, []),
        ("", {"client_ports": []}, []),
        ("tcp dport 8080 accept", {}, []),
        ("tcp dport 8080 accept", {"client_ports": [443]}, ["tcp/443"]),
        ("tcp dport { 80, 440-450 } accept", {"client_ports": [443]}, []),
        ("ip -A ufw-user-input -p tcp -m multiport --dports 80,443 -j ACCEPT", {"client_ports": [443]}, []),
    ],
)
def test_a_service_needs_a_port_for_its_clients(rule: str, variables: dict[str, Any], probes: list[str]) -> None:
    assert list_probes(make_states(rule), needs=SERVICES, openings=[VRRP], **variables) == probes


@pytest.mark.parametrize(("sources", "warnings"), [([], 1), (["192.0.2.0/24"], 0)])
def test_a_store_that_no_client_reaches_gets_a_warning(sources: list[str], warnings: int) -> None:
    params = make_params(needs={"redis_cluster": {"firewall": {"client_ports": [7000], "client_sources": sources}}})
    findings = risks.find_risks(Cluster(["a", "b"], build_nodes(params, make_states())))
    assert len({finding.name for finding in findings if finding.rule == "no-client-sources"}) == warnings


def test_multicast_lets_the_queries_of_a_switch_in() -> None:
    change = render(make_states(), needs={"heartbeat": {"firewall": {"multicast": True}}})["changes"]["firewall"]
    assert [opening["protocol"] for opening in read_openings(change)["openings"]] == ["udp", "igmp"]


@pytest.mark.parametrize(
    ("chain", "drops"),
    [("drop;", True), ("accept;\n\t\treject", True), ("accept;\n\t\ttcp dport 23 drop", False), ("accept;", False)],
)
def test_only_a_chain_that_drops_the_unknown_is_a_firewall(chain: str, drops: bool) -> None:
    ruleset = f"table inet filter {{\n\tchain input {{\n\t\ttype filter hook input priority 0; policy {chain}\n\t}}\n}}"
    assert host_firewall.drops_by_default(ruleset) is drops


def test_a_closed_port_answers_and_a_silent_one_counts_as_blocked(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(host_firewall, "_ATTEMPT_SECONDS", 0.05)
    with socket.socket(type=socket.SOCK_DGRAM) as silent:
        silent.bind(("127.0.0.1", 0))
        probe: Any = {"protocol": "udp", "addresses": ["127.0.0.1"], "ports": [silent.getsockname()[1]], "error": "x"}
        assert host_firewall.find_blocked([probe]) == [probe]
        assert host_firewall.find_blocked([{**probe, "addresses": ["127.0.0.1", "127.0.0.2"]}]) == []


def test_ipv6_sources_are_the_same_on_the_holder_of_a_vip() -> None:
    def make_interface(device: str, *ipv6: str) -> dict[str, Any]:
        return {device: {"device": device, "ipv6": [{"address": address} for address in ipv6]}}

    interfaces = {
        **make_interface("lo", "::1"),
        **make_interface("eth0", "2001:db8::10", "2001:db8::1", "fe80::1"),
        **make_interface("veth1", "fe80::2"),
    }
    facts = {"interfaces": list(interfaces), **interfaces}
    assert addresses.list_ipv6_sources(facts, ["192.0.2.10", "2001:DB8:0::10/64"]) == ["2001:db8::1", "fe80::1"]


@pytest.mark.parametrize(
    ("rule", "opening", "is_refused"),
    [
        ("allow udp 53 0.0.0.0/0 any 0.0.0.0/0 out", HEARTBEAT, True),
        ("allow any any 198.51.100.1 any 0.0.0.0/0 out", HEARTBEAT, True),
        ("allow udp 694 0.0.0.0/0 any 0.0.0.0/0 in", HEARTBEAT, True),
        ("allow tcp 694 0.0.0.0/0 any 0.0.0.0/0 out", HEARTBEAT, True),
        ("allow udp 694 0.0.0.0/0 any 0.0.0.0/0 out", VRRP, True),
        ("allow udp 53,690:699 0.0.0.0/0 any 0.0.0.0/0 out_eth1", HEARTBEAT, False),
        ("allow any any 192.0.2.0/24 any 0.0.0.0/0 out comment=6869", VRRP, False),
        ("allow vrrp any 224.0.0.18 any 0.0.0.0/0 out", VRRP, False),
    ],
)
def test_ufw_has_to_let_the_cluster_send(rule: str, opening: Any, is_refused: bool) -> None:
    states = make_states(name="")
    outgoing_rules = host_firewall.parse_outgoing_rules(f"### tuple ### {rule}\n")
    states["b"]["host_firewall"] = {**host_firewall.parse_rules("ufw", ""), "outgoing_rules": outgoing_rules}
    with pytest.raises(ValidationError, match="b: ufw blocks outgoing") if is_refused else nullcontext():
        render(states, openings=[opening])
    render(states, openings=[opening], accept=["traffic-blocked"])
