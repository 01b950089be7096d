# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each variable of the role: the effect that the plan shows when it changes while the cluster serves."""

from __future__ import annotations

import base64
import re
from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
import yaml
from module_utils.catalogue import wrapping
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.output import format_findings
from module_utils.catalogue.rule import Results, apply_rules
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import format_rows
from module_utils.pipeline.planning.assessment import collect_planned_facts
from module_utils.pipeline.planning.policy import judge_plan
from module_utils.systems.pacemaker.change import validate
from module_utils.systems.pacemaker.change.endings import find_endings
from module_utils.systems.pacemaker.change.patch import CibPatcher
from module_utils.systems.pacemaker.config.cib.merge import Scope
from module_utils.systems.pacemaker.config.cib.types import CONFIGURATION_KEYS
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.read.failover import simulate_failover
from module_utils.systems.pacemaker.system import PACEMAKER
from module_utils.systems.pacemaker.verbs import operations
from pacemaker_simulator import Simulator
from pacemaker_variables import NOTHING_PENDING
from pipeline_run import ROOT, decide, list_messages

POWER = {"name": "power", "agent": "fence_ipmilan", "parameters": {"ip": "192.0.2.10"}}
WEB = {"name": "web", "address": "192.0.2.100/24", "unit": "nginx"}
APP = {"name": "app", "agent": "ocf:pacemaker:Dummy", "utilization": {"cpu": 1}}
ON_SITE_B = {"score": "-INFINITY", "expressions": [{"attribute": "site", "value": "b"}]}
#: web and app run on db1
RUNNING = {
    "fence_devices": [POWER],
    "web_servers": [WEB],
    "resources": [APP],
    "locations": [{"resource": "web", "rule": ON_SITE_B}, {"resource": "app", "node": "db2", "score": "50"}],
    "node_utilization": {"db1": {"cpu": 1}, "db2": {"cpu": 1}},
    "properties": {"placement-strategy": "utilization"},
}
NOTHING = "^$"
#: variable -> a new value, and what clients will notice or the refusal
CIB_EFFECTS: dict[str, tuple[Any, str]] = {
    "web_servers": (
        [{**WEB, "address": "192.0.2.101/24"}],
        "web-vip would restart.*web-server would restart.*192.0.2.100 ends",
    ),
    "resources": ([{**APP, "parameters": {"state": "/run/app"}}], "app would restart"),
    "secrets": ({"app": {"passwd": "correct horse"}}, "app would restart"),
    "groups": ([{"name": "apps", "members": ["app"], "meta": {"target-role": "Stopped"}}], "app would stop"),
    "clones": ([{"name": "apps", "resource": "app"}], "refused: .*location-app-db2"),
    "locations": ([{"resource": "web", "node": "db2"}], "web-vip would move from db1 to db2"),
    "colocations": ([{"resource": "app", "with": "web", "score": "-INFINITY"}], "app would move from db1 to db2"),
    "orders": ([{"first": "app", "then": "web"}], NOTHING),
    "node_attributes": ({"db1": {"site": "b"}}, "web-vip would move from db1 to db2"),
    "node_utilization": ({"db1": {"cpu": 0}}, "app would move from db1 to db2"),
    "properties": ({"stop-all-resources": True}, "web-server would stop"),
    "default_properties": ({"symmetric-cluster": False}, "web-server would stop"),
    "resource_defaults": ({"target-role": "Stopped"}, "web-server would stop"),
    "default_resource_defaults": ({"resource-stickiness": 0}, "app would move from db1 to db2"),
    "operation_defaults": ({"on-fail": "ignore"}, "refused: a failed stop of web-vip is ignored"),
    "absent": (["app"], "refused: pacemaker_absent: app is also declared"),
    "scope": ("full", "by-hand would stop"),
    "maintenance": (True, "^warning: maintenance-mode is on"),
    "without_fencing": ("I accept that data may be lost", "^warning: fencing is off"),
    "fence_devices": ([{**POWER, "parameters": {"ip": "192.0.2.11"}}], NOTHING),
    "fence_levels": ([{"node": "db1", "level": 1, "devices": ["power"]}], NOTHING),
    "fence_delay": (0, "^warning: after a split"),
    "link_monitor_enabled": (False, "^warning: web-vip stays on a node whose cable is out"),
    "alerts": ([{"name": "mail", "path": "/bin/true"}], NOTHING),
    "acl_roles": ([{"name": "reader", "permissions": [{"kind": "read", "xpath": "/cib"}]}], NOTHING),
    "acl_users": ([{"name": "alice", "roles": []}], NOTHING),
    "acl_groups": ([{"name": "staff", "roles": []}], NOTHING),
    "tags": ([{"name": "front", "members": ["web"]}], NOTHING),
}
#: Corosync or Pacemaker restarts, and the resources keep running.
IN_MAINTENANCE = "enable maintenance mode +nothing +resources keep running, without failover.*disable maintenance"
RELOAD = r"^(?!.*maintenance).*reload corosync"
#: variable -> new values, and the plan or the refusal
COROSYNC_EFFECTS: dict[str, tuple[dict[str, Any], str]] = {
    "members": ({"members": ["db1", "db2"], "inventory": {"db3": {}}}, "refused: .*no longer a member"),
    "removed_members": ({"removed_members": ["db3"]}, "refused: .*still a member"),
    "absent_members": ({"absent_members": ["db3"], "totem": {"token": 5000}}, "refused: .*db3 is online"),
    "reset_members": ({"reset_members": ["db9"]}, "refused: .*unknown member"),
    "node_name": ({"node_name": "db9"}, "refused: "),
    "node_id": ({"node_id": 9}, "refused: "),
    "addresses": ({"addresses": ["10.0.0.9"]}, "refused: "),
    "votes": ({"votes": 2}, RELOAD),
    "links": ({"links": [{"number": 0, "priority": 9}]}, RELOAD),
    "totem": ({"totem": {"token": 5000}}, RELOAD),
    "corosync_logging": ({"corosync_logging": {"debug": "on"}}, RELOAD),
    "qdevice": ({"qdevice": {"host": "10.9.9.9", "algorithm": "lms", "tls": "off"}}, RELOAD),
    "transport": ({"transport": "udpu"}, "refused: .*neither signs nor encrypts"),
    "cluster_name": ({"cluster_name": "other"}, IN_MAINTENANCE),
    "link_mode": ({"link_mode": "active"}, IN_MAINTENANCE),
    "crypto_cipher": ({"crypto_cipher": "aes128"}, IN_MAINTENANCE),
    "crypto_hash": ({"crypto_hash": "sha512"}, IN_MAINTENANCE),
    "quorum": ({"quorum": {"wait_for_all": True}}, IN_MAINTENANCE),
    "authkey": ({"authkey": base64.b64encode(b"k" * 128).decode()}, IN_MAINTENANCE),
    "enabled": ({"enabled": False}, "set up the services.*must be started by hand"),
}
#: Variables whose change the nodes find. What they report -> the variables, and the plan.
NODE_EFFECTS: dict[str, tuple[str, str]] = {
    "restart_reasons": ("environment environment_template environment_file", IN_MAINTENANCE),
    "upgrades": ("upgrade", IN_MAINTENANCE),
    "missing_packages": ("packages agent_packages repository", r"^(?!.*restart).*install"),
    "pcs_reason": (
        "manage_pcs hacluster_password user pcsd_dir",
        r"^(?!.*restart).*set up pcs, and the password of user hacluster",
    ),
    "certificate_reason": ("qnetd_ca qnetd_database_dir", "get a certificate"),
}
#: variable -> why it needs no case here
WITHOUT_CASE = {
    "group": "the default of members and cluster_name",
    "cluster_network_enabled": "the default of addresses",
    "config_template": "test_plan.py: the action follows the rendered text",
    "cib_template": "a test below",
    **dict.fromkeys(("remote_key", "fence_xvm_key"), "test_keys.py"),
    "replace_config": "test_plan.py: a precondition",
    "adopted": "test_checkup.py: a precondition, and the footprint",
    "services": "test_plan.py: a precondition",
    "firewall_openings": "test_templates.py: a closed port is refused",
    **dict.fromkeys(("config_dir", "cib_dir"), "a test below"),
    **dict.fromkeys(("operation_timeout", "settle_timeout"), "only how long a run waits"),
    **dict.fromkeys(("manage_time_sync", "manage_selinux"), "planned by the role node"),
    **dict.fromkeys(("sbd_enabled", "sbd_devices", "sbd_watchdog", "sbd_options", "sbd_template"), "test_sbd.py"),
    "user_group": "only the owner of a CIB that the role rewrites on a stopped node",
    "qnetd_packages": "only installed on the third host",
    "qnetd_service_name": "only the unit that is started on the third host",
}


def test_every_variable_has_a_case() -> None:
    specs = yaml.safe_load((ROOT / "roles/pacemaker/meta/argument_specs.yml").read_text(encoding="utf-8"))
    variables = {name.removeprefix("pacemaker_") for name in specs["argument_specs"]["variables"]["options"]}
    node_variables = [name for names, _plan in NODE_EFFECTS.values() for name in names.split()]
    assert sorted([*CIB_EFFECTS, *COROSYNC_EFFECTS, *node_variables, *WITHOUT_CASE]) == sorted(variables)
    assert set(CONFIGURATION_KEYS) <= set(CIB_EFFECTS)


def describe_plan(cluster: Simulator, **validation: Any) -> str:
    try:
        plan_input = cluster.check()
        decision = decide(
            PACEMAKER,
            plan_input.add_results(validation={host: {**NOTHING_PENDING, **validation} for host in plan_input.nodes}),
        )
    except ValidationError as error:
        return f"refused: {error}"
    steps = format_rows([*decision.plan.install_rows, *decision.plan.rows])
    return " ".join([*steps.splitlines()[1:], *list_messages(decision)])


@pytest.mark.parametrize("variable", COROSYNC_EFFECTS)
def test_a_change_of_corosync(variable: str) -> None:
    cluster = Simulator()
    cluster.variables.update(COROSYNC_EFFECTS[variable][0])
    assert re.search(COROSYNC_EFFECTS[variable][1], describe_plan(cluster), re.DOTALL)


@pytest.mark.parametrize("finding", NODE_EFFECTS)
def test_a_change_that_a_node_finds(finding: str) -> None:
    value = "why" if finding.endswith("_reason") else ["why"]
    assert re.search(NODE_EFFECTS[finding][1], describe_plan(Simulator(), **{finding: value}))


@pytest.mark.parametrize("variable", ["config_dir", "cib_dir"])
def test_a_directory_that_the_running_cluster_does_not_have_is_refused(variable: str) -> None:
    config = Simulator(1, **{"config_dir": "/", "cib_dir": "/", variable: "/nonexistent"}).check().nodes["db1"].config
    (error,) = validate.check_directories(config)
    assert error.startswith(f"pacemaker_{variable}: ")


def test_a_unit_that_starts_at_boot_or_runs_twice_is_in_the_plan() -> None:
    plan = describe_plan(Simulator(web_servers=[WEB]), enabled_units=["nginx.service"], active_resources=["web-server"])
    assert re.search("db1 +disable nginx.service at boot +nothing.*web-server is active on db1 and db2 and db3", plan)


@pytest.fixture
def running_cib(new_cib: Element, programs: Cli, settle: Any, pacemaker_programs: None) -> Element:
    """Return the CIB of a pair in which db1 runs everything."""
    for node in new_cib.iter("node"):
        node.set("uname", f"db{node.get('id')}")
    config = Simulator(2, **RUNNING).check().nodes["db1"].config
    cib = CibPatcher(programs, config["configuration"], {}, Scope.ADDITIVE, ["db1", "db2"]).merge(new_cib).cib
    manual_resource = {"id": "by-hand", "class": "ocf", "provider": "pacemaker", "type": "Dummy"}
    operations = SubElement(SubElement(cib.find("configuration/resources"), "primitive", manual_resource), "operations")
    SubElement(operations, "op", id="by-hand-monitor", name="monitor", interval="10s")
    return settle(settle(cib, "--node-up=db1"), "--node-up=db2")


def describe_effect(cli: Cli, live: Element, cluster: Simulator, **variables: Any) -> str:
    """Run the validation of the CIB as the coordinator does."""
    cluster.variables.update(variables)
    plan_input = cluster.check()
    config = plan_input.nodes["db1"].config
    validation: Any = {**NOTHING_PENDING, "errors": [], "warnings": [], "diffs": []}
    params = config["params"]
    patcher = CibPatcher(
        cli, config["configuration"], params["secrets"], Scope(params["scope"]), ["db1", "db2"], xml=config["cib_xml"]
    )
    try:
        validate.compare_cib(patcher, live, config, validation)
    except ValidationError as error:
        return f"refused: {error}"
    assert validation["cib_changes"] or config["joining_nodes"]
    endings = list_endings("; ".join(validation["cib_moves"]))
    assert [finding["subject"] for finding in validation["findings"]] == endings
    planned = plan_input.add_results(validation={"db1": validation})
    verdict = judge_plan(
        apply_rules(PACEMAKER.rules, collect_planned_facts(PACEMAKER, planned)), Results(), [], Acceptance()
    )
    return "; ".join(
        [
            *(f"refused: {error}" for error in format_findings(verdict.errors)),
            *validation["cib_moves"],
            *validation["join_moves"],
            *(f"warning: {warning}" for warning in (*validation["warnings"], *format_findings(verdict.warnings))),
        ]
    )


@pytest.mark.parametrize("variable", CIB_EFFECTS)
def test_a_change_of_the_cib(variable: str, running_cib: Element, programs: Cli) -> None:
    value, expected = CIB_EFFECTS[variable]
    effect = describe_effect(programs, running_cib, Simulator(2, **RUNNING), **{variable: value})
    assert re.search(expected, effect)
    assert bool(list_endings(effect)) == bool(re.search("would stop| ends", expected))


@pytest.mark.parametrize(
    ("xml", "expected"),
    [
        ('<constraints><rsc_ticket id="t" rsc="app" ticket="site"/></constraints>', "app would stop.*app ends"),
        (
            '<resources><primitive id="twin" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes '
            'id="s"><nvpair id="p" name="ip" value="192.0.2.100"/></instance_attributes></primitive></resources>',
            "refused: .*has the address 192.0.2.100",
        ),
    ],
)
def test_a_change_of_the_template(xml: str, expected: str, running_cib: Element, programs: Cli) -> None:
    xml = f"<configuration>{xml}</configuration>"
    assert re.search(expected, describe_effect(programs, running_cib, Simulator(2, **RUNNING), cib_xml=xml))


def list_endings(effect: str) -> list[str]:
    return re.findall(r"; (\S+) ends", effect)


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"locations": [{"resource": "app", "node": node, "score": "-INFINITY"} for node in ("db1", "db2")]}, ["app"]),
        ({"web_servers": [{**WEB, "unit": "apache2"}], "maintenance": True}, ["nginx.service"]),
        ({"web_servers": [{**WEB, "name": "www"}], "locations": [], "scope": "full"}, ["by-hand"]),
        ({"resources": [{**APP, "name": "renamed"}], "locations": [], "absent": ["app", "location-app-db2"]}, []),
    ],
)
def test_only_what_runs_nowhere_ends(variables: Any, expected: list[str], running_cib: Element, programs: Cli) -> None:
    effect = describe_effect(programs, running_cib, Simulator(2, **RUNNING), **variables)
    assert re.search("would (stop|restart)", effect)
    assert list_endings(effect) == expected


def test_a_resource_ends_with_its_only_node(running_cib: Element, programs: Cli) -> None:
    constraints = running_cib.find("configuration/constraints")
    SubElement(constraints, "rsc_location", id="ban", rsc="app", node="db2", score="-INFINITY")
    assert find_endings(programs, running_cib, running_cib, {}, ["db1"]) == ["app"]
    assert find_endings(programs, running_cib, running_cib, {}, ["db2"]) == []


@pytest.mark.parametrize(
    ("path", "name", "value"),
    [
        ("crm_config/cluster_property_set", "maintenance-mode", "true"),
        ("rsc_defaults/meta_attributes", "is-managed", "false"),
    ],
)
def test_an_effect_that_a_maintenance_delays_is_named(
    path: str, name: str, value: str, running_cib: Element, programs: Cli
) -> None:
    SubElement(running_cib.find(f"configuration/{path}"), "nvpair", id="switch", name=name, value=value)
    effect = describe_effect(programs, running_cib, Simulator(2, **RUNNING), web_servers=CIB_EFFECTS["web_servers"][0])
    assert "web-server would restart on db1 when the maintenance ends" in effect


def test_a_resource_that_moves_to_a_node_that_starts_is_named(
    running_cib: Element, programs: Cli, settle: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Each row on one line.
    monkeypatch.setattr(wrapping, "WIDTH", 1000)
    cluster = Simulator(2, **RUNNING)
    cluster.machines[1].loaded = {}
    live = settle(running_cib, "--node-fail=db2")
    effect = describe_effect(programs, live, cluster, locations=[{"resource": "web", "node": "db2"}])
    assert "web-vip would move from db1 to db2" in effect
    assert re.search(f"db2 +start +{effect}", describe_plan(cluster, join_moves=[effect]))


def test_the_address_of_another_machine_is_noticed() -> None:
    probe = {"address": "192.0.2.7", "is_local": True, "mac": "02:01", "is_gateway": False}
    assert "another machine (02:01) answers at 192.0.2.7" in describe_plan(Simulator(), new_addresses=[probe])
    assert describe_plan(Simulator(), new_addresses=[{**probe, "is_gateway": True}]).startswith("refused: ")


@pytest.mark.parametrize(
    ("cause", "is_error"),
    [("capacity", True), ("ping", True), ("ban", False), ("cli-ban-app", True), ("standby", False)],
)
def test_a_missing_failover_target_is_an_error_unless_it_is_intended(
    cause: str, is_error: bool, running_cib: Element, programs: Cli
) -> None:
    cluster = Simulator(2)
    state = cluster.read_state(cluster.machines[0])
    state["resources"]["app"] = {"nodes": ["db1"], "managed": True}
    assert simulate_failover(programs, state, running_cib)["stranded"] == []
    constraints = running_cib.find("configuration/constraints")
    db2 = running_cib.find("configuration/nodes/node[@id='2']")
    if cause == "capacity":
        db2.find("utilization/nvpair").set("value", "0")
    elif cause == "standby":
        SubElement(SubElement(db2, "instance_attributes", id="a"), "nvpair", id="b", name="standby", value="on")
        db2.insert(0, db2[-1])
        del db2[-1]
        state["nodes"]["db2"]["standby"] = True
        with pytest.raises(ValidationError, match="db1 runs app, and all other nodes are"):
            operations.plan_standby("db1", state, enable=True)
    elif cause in ("ban", "cli-ban-app"):
        SubElement(constraints, "rsc_location", id=cause, rsc="app", node="db2", score="-INFINITY")
    else:
        rule = SubElement(
            SubElement(constraints, "rsc_location", id=cause, rsc="app"), "rule", id="a", score="-INFINITY"
        )
        SubElement(rule, "expression", id="b", attribute="pingd", operation="not_defined")
    state["bans"] = [{"id": cause, "resource": "app", "node": "db2"}] if cause in ("ban", "cli-ban-app", "ping") else []
    failover = simulate_failover(programs, state, running_cib)
    assert (failover["stranded"], failover["is_intended"]) == (["app"], not is_error)
