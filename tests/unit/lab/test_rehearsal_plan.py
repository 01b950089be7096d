# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a twin follows from an inventory and the optional file."""

from __future__ import annotations

import ipaddress
import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from steadfast_examples import ROOT

from plugins.plugin_utils.lab import LabError
from plugins.plugin_utils.lab.topology import NODE_NAME
from plugins.plugin_utils.rehearsal import boards, limits, playbooks, survey, twin
from plugins.plugin_utils.rehearsal.settings import Settings, parse_settings
from plugins.plugin_utils.rehearsal.survey import Host, Stack, Survey

DEVICES = [
    {"name": f"board-{name}", "agent": "fence_ipmilan", "nodes": [name], "parameters": {"ip": ip, "username": "fence"}}
    for name, ip in (("a", "203.0.113.11"), ("b", "192.0.2.254"))
]
FENCING = {
    "pacemaker_fence_devices": DEVICES,
    "pacemaker_secrets": {f"board-{name}": {"password": "old"} for name in "ab"},
}
PAIR = {"a": "192.0.2.11", "b": "192.0.2.12"}


def make_survey(targets: dict[str, str], role: str = "keepalived", **variables: Any) -> Survey:
    hosts = [Host(name, [role], [role], target, "ssh", [22], [""], variables, []) for name, target in targets.items()]
    return Survey(hosts, [Stack(role, role, list(targets))], "")


def plan(inventory: Survey, **settings: Any) -> twin.TwinPlan:
    return twin.plan_twin(inventory, parse_settings(settings, Path()))


def list_cables(twin_plan: twin.TwinPlan, host: str) -> list[tuple[str, str]]:
    return [(cable.interface, cable.ipv4) for cable in twin_plan.layout.machines[host].cables]


@pytest.mark.parametrize(
    "targets",
    [
        PAIR,
        {"a": "192.0.2.1", "b": "192.0.2.254"},
        {"a": "192.0.2.11", "b": "198.51.100.11"},
        {"a": "2001:db8::11", "b": "2001:db8::12"},
        {"Web_1.Example.org": "192.0.2.11", "web-1.example.org": "192.0.2.12", "controller": "192.0.2.13"},
        {"192.0.2.11": "192.0.2.11", "router": "192.0.2.12"},
    ],
)
def test_each_host_has_its_address_and_nothing_else_has_that_or_a_vip(targets: dict[str, str]) -> None:
    vips = ["192.0.2.253", "2001:db8::fe"]
    layout = plan(make_survey(targets, keepalived_instances=[{"addresses": vips}])).layout
    nodes = [*layout.machines.values(), layout.controller]
    for host, address in targets.items():
        assert address in (layout.machines[host].cables[0].ipv4, layout.machines[host].cables[0].ipv6)
    addresses = [address for node in nodes for cable in node.cables for address in (cable.ipv4, cable.ipv6)]
    addresses += [address for network in layout.networks for address in (network.router, network.router6)]
    assert len({*addresses, *vips}) == len(addresses) + len(vips)
    assert len({node.name for node in nodes if NODE_NAME.fullmatch(node.name)}) == len(nodes)
    assert len(layout.controller.cables) == len(layout.networks)


def test_the_vips_give_the_size_of_the_network_and_its_ipv6() -> None:
    instances = [{"addresses": ["198.18.1.10/23 dev eth0", {"ip": "2001:db8::10/64"}], "interface": None}]
    inventory = make_survey({"a": "198.18.0.11", "b": "198.18.1.12"}, keepalived_instances=instances)
    [network] = plan(inventory).layout.networks
    assert (network.ipv4, network.ipv6, network.router) == ("198.18.0.0/23", "2001:db8::/64", "198.18.0.1")


def test_the_file_names_interfaces_and_adds_networks() -> None:
    networks = [
        {"subnet": "198.51.100.0/29", "addresses": {"a": "198.51.100.1"}},
        {"subnet": "192.0.2.0/25", "interface": "ens192", "gateway": "192.0.2.126"},
        {"subnet": "203.0.113.0/24", "interface": "sync0"},
    ]
    twin_plan = plan(
        make_survey({"a": "a.example.org", "b": "192.0.2.12"}),
        networks=networks,
        addresses={"a.example.org": "192.0.2.11"},
    )
    assert list_cables(twin_plan, "a")[:2] == [("ens192", "192.0.2.11"), ("eth1", "198.51.100.1")]
    assert [name for name, _address in list_cables(twin_plan, "b")] == ["ens192", "sync0"]
    assert twin_plan.layout.networks[1].router == "192.0.2.126"


def test_the_router_answers_for_what_heartbeat_pings() -> None:
    inventory = make_survey(PAIR, heartbeat_pings=["192.0.2.1", "192.0.2.254", "198.51.100.7"])
    assert plan(inventory).pinged == ["192.0.2.254", "198.51.100.7"]


def test_a_board_has_the_login_of_its_device_unless_the_file_knows_better() -> None:
    twin_plan = plan(make_survey(PAIR, **FENCING), boards={"b": {"password": "real"}})
    assert [(board.host, board.address, board.password) for board in twin_plan.boards] == [
        ("a", "203.0.113.11", "old"),
        ("b", "192.0.2.254", "real"),
    ]
    assert twin_plan.layout.controller.cables[0].ipv4 != "192.0.2.254"
    assert "real" not in repr(twin_plan.boards)


def test_heartbeat_has_the_login_of_a_board_in_a_line() -> None:
    devices = [
        {"type": "external/ipmi", "node": "a", "parameters": "b 203.0.113.12 admin second lanplus"},
        {"type": "fence_ipmilan", "node": "b", "parameters": "ip=203.0.113.11 login=admin passwd=first"},
    ]
    twin_plan = plan(make_survey(PAIR, "heartbeat", heartbeat_fence_devices=devices))
    assert {board.host: (board.address, board.password) for board in twin_plan.boards} == {
        "a": ("203.0.113.11", "first"),
        "b": ("203.0.113.12", "second"),
    }


def test_a_change_of_the_files_does_not_change_a_board() -> None:
    secrets = {name: {"password": "new"} for name in FENCING["pacemaker_secrets"]}
    present = make_survey({**PAIR, "c": "192.0.2.13"}, **{**FENCING, "pacemaker_secrets": secrets})
    twin_plan = plan(survey.add_former(present, make_survey(PAIR, **FENCING)))
    assert ({board.password for board in twin_plan.boards}, list(twin_plan.layout.machines)) == (
        {"old"},
        ["a", "b", "c"],
    )


@pytest.mark.parametrize(
    ("targets", "variables", "settings", "message"),
    [
        ({"a": "192.0.2.11", "b": "192.0.2.11"}, {}, {}, "one address for each host"),
        ({"a": "127.0.0.1"}, {}, {}, "one address for each host"),
        (PAIR, {}, {"networks": [{"subnet": "192.0.2.128/25"}]}, "overlap"),
        ({"a": "192.0.2.1", "b": "192.0.2.2"}, {}, {"networks": [{"subnet": "192.0.2.0/30"}]}, "no room"),
        (PAIR, {}, {"networks": [{"subnet": "198.51.100.0/24", "interface": "eth0"}]}, "two interfaces"),
        (PAIR, {}, {"networks": [{"subnet": "198.51.100.0/24", "addresses": {"c": "198.51.100.1"}}]}, "no host c"),
        (PAIR, {"pacemaker_sbd_enabled": "yes"}, {}, "pacemaker_sbd_enabled: false"),
        (PAIR, {"node_shared_disks": [{"name": "data"}]}, {}, "node_shared_disks: []"),
        (PAIR, {"pacemaker_fence_devices": DEVICES}, {}, "the board of a has no password"),
        (PAIR, FENCING, {"boards": {"b": {"address": "203.0.113.11"}}}, "a and b have one board"),
        (PAIR, {"heartbeat_fence_devices": [{"type": "fence_ipmilan", "file": "/a"}]}, {}, "boards: {a:"),
        (PAIR, {"heartbeat_fence_devices": [{"type": "external/ssh"}]}, {}, "cannot simulate"),
    ],
)
def test_what_no_twin_can_have_is_refused(targets: Any, variables: Any, settings: Any, message: str) -> None:
    with pytest.raises(LabError, match=re.escape(message)):
        plan(make_survey(targets, **variables), **settings)


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ([], None),
        (["a"], "the file must be a dictionary"),
        ({"adresses": {}}, "Did you mean addresses"),
        ({"addresses": {"a": "b"}}, "b is not an IP address"),
        ({"networks": [{"subnet": "192.0.2.1/24"}]}, "needs a subnet"),
        ({"networks": [{"subnet": "192.0.2.0/24", "gateway": "198.51.100.1"}]}, "not in this subnet"),
        ({"leave_out": "a"}, "leave_out must be a list"),
        ({"files": {"shop.war": "."}}, "absolute path"),
        ({"prepare": "missing.yml"}, "does not exist"),
    ],
)
def test_a_mistake_in_the_file_is_named(settings: object, message: str | None, tmp_path: Path) -> None:
    if message is None:
        assert parse_settings(settings, tmp_path).networks == []
        return
    with pytest.raises(ValueError, match=message):
        parse_settings(settings, tmp_path)


def test_the_files_of_the_page_and_the_examples_are_valid(tmp_path: Path) -> None:
    texts = re.findall(r"(?s)```yaml\n(.*?)```", (ROOT / "docs/rehearse.md").read_text())
    texts += [path.read_text() for path in ROOT.glob("examples/rehearsals/*.yml")]
    (tmp_path / "target").mkdir()
    for name in ("base.yml", "shop.war", "target/shop.war"):
        (tmp_path / name).touch()
    assert all(parse_settings(yaml.safe_load(text), tmp_path) != Settings() for text in texts)


def test_a_cluster_is_left_out_as_a_whole() -> None:
    web = make_survey(PAIR)
    cache = make_survey({"c": "192.0.2.13"}, "redis_cluster")
    both = Survey([*web.hosts, *cache.hosts], [*web.stacks, *cache.stacks], "")
    selected = survey.select_hosts(both, ["redis_cluster"])
    assert (selected.hosts, selected.stacks, selected.left_out) == (web.hosts, web.stacks, ["c"])
    assert (limits.list_replacements(selected), bool(limits.list_replacements(both))) == ({}, True)
    for names, message in (
        (["a"], "all members, or none"),
        (["d"], "no host or group d"),
        (["a", "b", "c"], "no cluster"),
    ):
        with pytest.raises(LabError, match=message):
            survey.select_hosts(both, names)


def test_heaps_count_for_the_memory() -> None:
    def estimate(role: str, **variables: object) -> int:
        return limits.estimate_memory(make_survey(PAIR, role, **variables), 16384)

    assert estimate("elasticsearch") > 16384
    assert (
        estimate("elasticsearch", elasticsearch_heap="2g") - estimate("elasticsearch", elasticsearch_heap="512m")
        == 3072
    )
    assert estimate("tomcat", tomcat_java_options="-Xms8g -Xmx1G") - estimate("tomcat") == 1024


def test_each_simulated_agent_gets_ipmitool_from_the_role() -> None:
    variables = yaml.safe_load((ROOT / "roles/pacemaker/vars/Debian.yml").read_text())
    patterns = variables["__pacemaker_agent_programs"]["ipmitool"]
    assert [agent for agent in boards.IPMI_AGENTS if not any(Path(agent).match(text) for text in patterns)] == []


def test_the_examples_use_only_addresses_for_documentation() -> None:
    ranges = [
        ipaddress.ip_network(text) for text in ("192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24", "127.0.0.0/8")
    ]
    paths = [*ROOT.glob("examples/rehearsals/*.yml"), *ROOT.glob("tests/rehearsal/*.py")]
    addresses = {text for path in paths for text in re.findall(r"\b\d+\.\d+\.\d+\.\d+\b", path.read_text())}
    assert [text for text in addresses if not any(ipaddress.ip_address(text) in entry for entry in ranges)] == []


def test_the_cause_of_a_failed_verify_is_found_in_its_output() -> None:
    output = "ok: [a]\n\n=== Failed: tomcat (a, b) ====\nNo page\n  answers.\n\n=== Result: verify ====\nFAILED\n\n"
    assert playbooks.describe_failed_clusters(output) == "tomcat (a, b): No page answers."


def test_a_twin_gets_the_shared_directory_of_the_file() -> None:
    assert plan(make_survey(PAIR), shared="/srv/shared/").shared == "/srv/shared"
    assert plan(make_survey(PAIR)).shared == ""


@pytest.mark.parametrize("path", ["srv/shared", "/", "/srv/a:ro", "/srv/a,b", "/srv/../etc", ["/srv/shared"]])
def test_a_shared_directory_is_one_plain_path(path: object) -> None:
    with pytest.raises(ValueError, match=r"^shared"):
        parse_settings({"shared": path}, Path())
