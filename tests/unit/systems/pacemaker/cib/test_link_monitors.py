# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A VIP leaves a node without a carrier. Tests the link agent and the decisions of the scheduler."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from module_utils.systems.pacemaker.config.cib import elements
from module_utils.systems.pacemaker.config.cib.export import Export
from module_utils.systems.pacemaker.read.cli import Cli
from node_programs import read_agent

BASE = {"without_fencing": "I accept that data may be lost", "resource_defaults": {"resource-stickiness": "INFINITY"}}
VIP = {"name": "vip", "vip": {"address": "192.0.2.9", "device": "eth1"}}
APP = {"name": "app", "agent": "ocf:pacemaker:Dummy"}
WEB = {"name": "web", "address": "192.0.2.100/24", "unit": "nginx"}
WITH_MONITOR = {"link_monitor_enabled": True}
#: the variables, and the resources that have to follow the address
FORMS: dict[str, tuple[dict[str, Any], set[str]]] = {
    "web server": ({"web_servers": [WEB]}, {"web-vip", "web-server"}),
    "IPv6 without a prefix": ({"resources": [{"name": "vip", "vip": {"address": "2001:db8::9"}}]}, {"vip"}),
    "last in a group": (
        {"resources": [APP, VIP], "groups": [{"name": "both", "members": ["app", "vip"]}]},
        {"app", "vip"},
    ),
    "colocated": ({"resources": [APP, VIP], "colocations": [{"resource": "app", "with": "vip"}]}, {"app", "vip"}),
    "follower": ({"resources": [APP, VIP], "colocations": [{"resource": "vip", "with": "app"}]}, {"app", "vip"}),
    "opt-in": (
        {
            "resources": [VIP],
            "properties": {"symmetric-cluster": False},
            "locations": [{"resource": "vip", "node": node, "score": 10} for node in ("node1", "node2")],
        },
        {"vip"},
    ),
}


def list_link_ids(cib: Element) -> list[str]:
    entries = [*cib.findall("configuration/resources/*"), *cib.findall("configuration/constraints/*")]
    return [name for name in map(elements.get_id, entries) if name.startswith(elements.LINK_ID_PREFIX)]


@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize("form", FORMS)
def test_a_new_monitor_moves_nothing_until_the_carrier_is_lost(
    form: str, new_cib: Element, builder: Any, programs: Cli, settle: Any
) -> None:
    variables = {**BASE, **FORMS[form][0]}
    followers = FORMS[form][1]
    # everything runs on node1, as an earlier version of the role has built it
    cib = settle(settle(builder.merge(variables, new_cib, secrets={}).cib, "--node-up=node1"), "--node-up=node2")
    cib = builder.merge({**variables, **WITH_MONITOR}, cib, "refuse_on_drift", {}).cib
    assert programs.verify_cib(cib) == []
    moves = programs.simulate(cib)
    assert sorted((move["action"], move["target"]) for move in moves) == [("start", "node1"), ("start", "node2")]
    cib = settle(cib)
    assert builder.merge({**variables, **WITH_MONITOR}, cib, "refuse_on_drift", {}).changes == ()

    attribute = builder.find(cib, "constraints//expression[@value='1']").get("attribute")
    node_state = cib.find("status/node_state[@uname='node1']")
    attributes = SubElement(SubElement(node_state, "transient_attributes", id="t"), "instance_attributes", id="i")
    SubElement(attributes, "nvpair", id="down", name=attribute, value="1")
    assert {(move["resource"], move["target"]) for move in programs.simulate(cib)} == {
        (name, "node2") for name in followers
    }


@pytest.mark.parametrize("scope", ["additive", "full", "refuse_on_drift"])
@pytest.mark.parametrize("change", [{"web_servers": [], "absent": ["web"]}, {"link_monitor_enabled": False}])
def test_a_monitor_is_removed_with_its_last_address(
    change: dict[str, Any], scope: str, new_cib: Element, builder: Any
) -> None:
    variables = {**BASE, **WITH_MONITOR, "web_servers": [WEB]}
    cib = builder.merge(variables, new_cib, secrets={}).cib
    change = {**change, "absent": ["web", "web-vip", "web-server"]} if "absent" in change else change
    assert list_link_ids(cib)
    assert list_link_ids(builder.merge({**variables, **change}, cib, scope, {}).cib) == []


def test_an_undeclared_address_keeps_its_monitor(new_cib: Element, builder: Any) -> None:
    cib = builder.merge({**BASE, **WITH_MONITOR, "web_servers": [WEB], "resources": [VIP]}, new_cib, secrets={}).cib
    assert builder.merge({**BASE, **WITH_MONITOR, "resources": [VIP]}, cib, secrets={}).changes == ()
    export = Export(cib)
    assert export.not_expressible == []
    variables = {name.removeprefix("pacemaker_"): value for name, value in export.to_variables().items()}
    assert builder.merge({**variables, **WITH_MONITOR}, cib, "refuse_on_drift", {}).changes == ()


def test_addresses_of_one_network_share_a_monitor_that_remote_nodes_do_not_run(new_cib: Element, builder: Any) -> None:
    servers = [WEB, {**WEB, "name": "shop", "address": "192.0.2.101", "prefix": 24}]
    remote = {"name": "far", "agent": "ocf:pacemaker:remote"}
    cib = builder.merge(
        {**BASE, **WITH_MONITOR, "web_servers": servers, "resources": [remote]}, new_cib, secrets={}
    ).cib
    suffixes = ("clone", "not-remote", "for-web", "for-shop")
    assert list_link_ids(cib) == [f"steadfast-link-192.0.2.0-24-{suffix}" for suffix in suffixes]


FAKE_PROGRAMS = {
    "ip": 'case $2 in route) echo "$ROUTE" ;; link) case " $UP " in *" $5 "*) echo LOWER_UP ;; esac ;; esac',
    "attrd_updater": r"""case $* in
        *--all) [ -n "$OCF_RESKEY_CRM_meta_on_node" ] || echo "value=\"$PEER\"" ;;
        *--query) echo 'value="1"' ;;
        *) echo "$*" ;;
    esac""",
    "sleep": "",
}


@pytest.mark.parametrize(
    ("route", "up", "peer", "expected"),
    [
        ("192.0.2.9 dev eth1 src 192.0.2.1", "eth1", "1", "--delete"),
        ("192.0.2.9 dev eth1 src 192.0.2.1", "eth0", "1", "--update 1"),
        # no node has a carrier
        ("192.0.2.9 dev eth1 src 192.0.2.1", "eth0", "0", "--delete"),
        # the route has gone with the carrier
        ("192.0.2.9 via 10.0.0.1 dev eth0 src 10.0.0.2", "eth0", "1", "--update 1"),
        ("", "eth0", "1", "--update 1"),
    ],
)
def test_the_agent_bans_its_node_only_if_another_has_a_carrier(
    route: str, up: str, peer: str, expected: str, tmp_path: Path
) -> None:
    script = read_agent("link").replace("/run/", f"{tmp_path}/")
    for name, text in {
        **{name: f"#!/bin/sh\n{text}\n" for name, text in FAKE_PROGRAMS.items()},
        "link": script,
    }.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
        (tmp_path / name).chmod(0o755)

    def run(action: str, **variables: str) -> subprocess.CompletedProcess[str]:
        variables.update(PATH=f"{tmp_path}:{os.defpath}", OCF_RESOURCE_INSTANCE="link:0", OCF_RESKEY_ip="192.0.2.9")
        return subprocess.run([tmp_path / "link", action], env=variables, capture_output=True, text=True, check=False)

    assert run("monitor").returncode == 7
    assert run("start", ROUTE="192.0.2.9 dev eth1 src 192.0.2.1", UP="eth1").returncode == 0
    monitor = run("monitor", ROUTE=route, UP=up, PEER=peer, OCF_RESKEY_CRM_meta_on_node="db1")
    assert (monitor.returncode, monitor.stdout.splitlines()[-1]) == (0, f"--name link-down {expected}")
    assert run("stop").stdout.splitlines()[-1] == "--name link-down --delete"
    assert run("monitor").returncode == 7
