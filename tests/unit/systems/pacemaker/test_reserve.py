# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verify fails without a standby, whoever has taken it away. It only warns of a limit that the inventory declares."""

from __future__ import annotations

from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.rule import apply_rules
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.planning.policy import judge_health
from module_utils.systems.pacemaker.change.patch import CibPatcher
from module_utils.systems.pacemaker.config.cib.elements import to_text
from module_utils.systems.pacemaker.config.cib.merge import Scope
from module_utils.systems.pacemaker.config.template_record import parse_record
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.read.failover import simulate_failover
from module_utils.systems.pacemaker.read.status import parse_status
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_simulator import Simulator
from rule_examples import pacemaker as examples

APP = {"name": "app", "agent": "ocf:pacemaker:Dummy"}
OTHER = {**APP, "name": "other"}
BAN = {"resource": "app", "node": "db2", "score": "-INFINITY"}
OPT_IN = {"properties": {"symmetric-cluster": False}}
ON_BOTH = [{"resource": "app", "node": node, "score": "10"} for node in ("db1", "db2")]
TEMPLATE = (
    '<configuration><constraints><rsc_location id="a" rsc="app" node="db2" score="-INFINITY"/></constraints>'
    "</configuration>"
)
FOLLOWS_PRIMARY = {
    "groups": [
        {"name": "vips", "members": ["app"], "health_checks": [{"url": "http://127.0.0.1/", "primary_only": True}]}
    ]
}
#: the variables, and the resources that only get a warning while db2 is sound
INVENTORIES: dict[str, tuple[dict[str, Any], list[str]]] = {
    "plain": ({}, []),
    "with fencing": ({"without_fencing": "", "fence_devices": [{"name": "power", "agent": "fence_apc"}]}, []),
    "ban": ({"locations": [BAN]}, ["app"]),
    "ban in the template": ({"cib_xml": TEMPLATE}, ["app"]),
    "ban of one of two": ({"resources": [APP, OTHER], "locations": [BAN]}, ["app"]),
    "colocated with a ban": (
        {"resources": [APP, OTHER], "locations": [BAN], "colocations": [{"resource": "other", "with": "app"}]},
        ["app", "other"],
    ),
    "rule": (
        {
            "node_attributes": {"db2": {"site": "b"}},
            "locations": [
                {
                    "resource": "app",
                    "rule": {"score": "-INFINITY", "expressions": [{"attribute": "site", "value": "b"}]},
                }
            ],
            "tags": [{"name": "all", "members": ["app"]}],
        },
        ["app"],
    ),
    "opt-in for one": ({**OPT_IN, "locations": ON_BOTH[:1]}, ["app"]),
    "opt-in for both": ({**OPT_IN, "locations": ON_BOTH}, []),
    "clone": ({"clones": [{"name": "apps", "resource": "app"}]}, []),
    "clone with a ban": (
        {"clones": [{"name": "apps", "resource": "app"}], "locations": [{**BAN, "resource": "apps"}]},
        ["app"],
    ),
}


def set_attribute(cib: Element, name: str, value: str) -> None:
    node = cib.find("configuration/nodes/node[@id='2']")
    SubElement(SubElement(node, "instance_attributes", id=f"set-{name}"), "nvpair", id=name, name=name, value=value)


@pytest.fixture
def simulate(new_cib: Element, programs: Cli, settle: Any, pacemaker_programs: None, tmp_path: Path) -> Any:
    """Return a function that gives the stranded and the limited resources of db1, after a change of db2."""

    def run(variables: dict[str, Any], change: str) -> tuple[list[str], list[str]]:
        for node in new_cib.iter("node"):
            node.set("uname", f"db{node.get('id')}")
        variables = {"without_fencing": examples.WITHOUT_FENCING, "resources": [APP], **variables}
        cluster = Simulator(2, **variables).check()
        config = cluster.nodes["db1"].config
        patcher = CibPatcher(
            programs, config["configuration"], {}, Scope.ADDITIVE, ["db1", "db2"], xml=config["cib_xml"]
        )
        cib = settle(settle(patcher.merge(new_cib).cib, "--node-up=db1"), "--node-up=db2")
        if "groups" in variables:
            set_attribute(cib, "steadfast-check-vips-1-down", "1")
        if change in ("standby", "maintenance"):
            set_attribute(cib, change, "on")
        elif change == "ban":
            for top in cib.findall("configuration/resources/*"):
                ban = {"id": f"hand-{top.get('id')}", "rsc": top.get("id"), "node": "db2", "score": "-INFINITY"}
                SubElement(cib.find("configuration/constraints"), "rsc_location", ban)
        cib = settle(cib, *(["--node-fail=db2"] if change == "stop" else []))
        (tmp_path / "live.xml").write_text(to_text(cib))
        output = programs.check_output("env", f"CIB_file={tmp_path}/live.xml", "crm_mon", "-1", "--output-as=xml")
        state = {**cluster.states["db1"], **parse_status(output), "quorate": True}
        state["expectation"]["declared"] = cluster.nodes["db1"].params["declared"]
        state["template_record"] = parse_record(config["record_files"][-1]["content"] if config["record_files"] else "")
        failover = simulate_failover(programs, state, cib)
        assert failover["error"] == ""
        return failover["stranded"], failover["limited"]

    return run


@pytest.mark.parametrize("change", ["", "standby", "stop", "ban"])
@pytest.mark.parametrize("name", INVENTORIES)
def test_only_the_inventory_may_leave_a_resource_without_a_standby(name: str, change: str, simulate: Any) -> None:
    variables, limited = INVENTORIES[name]
    names = [resource["name"] for resource in variables.get("resources", [APP])]
    stranded = [name for name in names if change and name not in limited]
    assert simulate(variables, change) == (stranded, limited)


@pytest.mark.parametrize(
    ("change", "expected"), [("", ([], ["app"])), ("standby", (["app"], [])), ("stop", (["app"], []))]
)
def test_a_group_that_follows_a_primary_needs_a_replica(change: str, expected: Any, simulate: Any) -> None:
    variables = {**FOLLOWS_PRIMARY, "resources": [{"name": "app", "vip": {"address": "192.0.2.9/24"}}]}
    checks = examples.make_run(**variables).parse_params("node1")["configuration"]["groups"]
    assert simulate({**variables, "groups": checks}, change) == expected


def verify(cluster: Any) -> tuple[list[str], list[str]]:
    """Return the rules on which verify fails, and those of which it warns."""
    for host, state in cluster.states.items():
        params = cluster.nodes[host].params
        state["expectation"].update(declared=params["declared"], tolerates=params["tolerates"])
    results = apply_rules(PACEMAKER.rules, collect_facts(PACEMAKER, cluster.states, missing={}))
    verdict = judge_health(results, Acceptance(), allows_intended=False)
    return sorted({finding.rule for finding in verdict.errors}), sorted({finding.rule for finding in verdict.warnings})


@pytest.mark.parametrize(("key", "expected"), [("stranded", (["no-takeover"], [])), ("limited", ([], ["no-takeover"]))])
def test_the_verdict_without_a_standby(key: str, expected: Any, tmp_path: Path) -> None:
    cluster = examples.build_cluster(tmp_path)
    cluster.states["node1"]["slow"]["failover"].update({key: ["web-vip"], "is_intended": True})
    assert verify(cluster) == expected


@pytest.mark.parametrize(
    ("variables", "change", "rule"),
    [
        (
            {"properties": {"maintenance-mode": True}},
            lambda state: state.update(maintenance_mode=True),
            "maintenance-left-on",
        ),
        ({"properties": {"enable-startup-probes": False}}, examples.put("cib", has_probes=False), "startup-probes-off"),
        (
            {"web_servers": [{**examples.WEB, "meta": {"is-managed": False}}]},
            examples.put("resources/web-vip", managed=False),
            "maintenance-left-on",
        ),
    ],
)
def test_what_is_set_aside_fails_verify_unless_it_is_declared(
    variables: Any, change: Any, rule: str, tmp_path: Path
) -> None:
    assert verify(examples.build_cluster(tmp_path, on_all=change))[0] == [rule]
    errors, warnings = verify(examples.build_cluster(tmp_path, on_all=change, **variables))
    assert (errors, rule in warnings) == ([], True)
