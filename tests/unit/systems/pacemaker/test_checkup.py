# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each rule of the check-up fires for its fault and not for a sound pair. An adoption changes no setting."""

from __future__ import annotations

import json
from typing import Any
from unittest.mock import Mock
from xml.etree.ElementTree import fromstring

import pytest
from checkup_world import build_cluster, list_firing
from module_utils.host.inspection import Node
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker import uninstall, values
from module_utils.systems.pacemaker.checkup import adopt as checkup_adopt
from module_utils.systems.pacemaker.checkup.adopt import adopt_cluster
from module_utils.systems.pacemaker.checkup.read import describe_member, find_missing_files
from module_utils.systems.pacemaker.checkup.rules import RULES
from module_utils.systems.pacemaker.cib.export import Export
from module_utils.systems.pacemaker.cib.summary import summarize_cib
from module_utils.systems.pacemaker.corosync.changes import compare_keys
from module_utils.systems.pacemaker.corosync.parser import parse_config
from module_utils.systems.pacemaker.layout import DEFAULT_LAYOUT
from module_utils.systems.pacemaker.state import summarize_file
from module_utils.systems.pacemaker.status import parse_status
from pacemaker_variables import make_bare_state, make_run, render_text

CONF = render_text(totem={"token": 3000}).replace("    link_mode: passive\n", "")
CIB = """<cib><configuration><crm_config><cluster_property_set id="o">
<nvpair id="o1" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources>
<primitive id="power" class="stonith" type="fence_apc"><instance_attributes id="p">
<nvpair id="p1" name="pcmk_host_map" value="node1:1;node2:2"/><nvpair id="p2" name="pcmk_delay_max" value="9"/>
<nvpair id="p3" name="ip" value="192.0.2.1"/><nvpair id="p4" name="password" value="Zq7x"/>
</instance_attributes></primitive>
<primitive id="web" class="systemd" type="nginx"><operations><op id="m" name="monitor" interval="10s"/></operations>
</primitive></resources><constraints/></configuration><status/></cib>"""
STATUS = """<r><summary><current_dc name="node1" with_quorum="true"/><cluster_options stonith-enabled="true"/></summary>
<nodes><node name="node1" online="true"/><node name="node2" online="true"/></nodes><resources>
<resource id="power" resource_agent="stonith:fence_apc" active="true" managed="true"><node name="node1"/></resource>
<resource id="web" active="true" managed="true"><node name="node1"/></resource></resources></r>"""
LOCAL = {
    **dict.fromkeys(("address", "missing", "boot_mount", "dead_interface", "boot_triggers", "is_enabled"), ""),
    "containers": ["web"],
    "unit": "nginx.service",
    "is_active": None,
}
FENCING = 'name="stonith-enabled" value="true"'
DEVICE = "device {\nmodel: net\nvotes: 1\n}"
VIP = (
    '"ocf" provider="heartbeat" type="IPaddr2">'
    '<instance_attributes><nvpair name="ip" value="%s"/></instance_attributes>'
)
FAILED = '<status><node_state uname="node2"><nvpair name="fail-count-web#start_0" value="3"/></node_state></status>'
#: rule -> the arguments of ``build``
FAULTS: dict[str, dict[str, Any]] = {
    "fencing-off": {"cib": (FENCING, 'name="fencing-enabled" value="false"')},
    "node-without-fence-device": {"cib": (";node2:2", "")},
    "fence-device-down": {"status": ('apc" active="true"', 'apc"')},
    "fence-wrong-plug": {"cib": ("node2:2", "node2:1")},
    "fence-race": {"cib": ('"9"', '"0"')},
    "unsafe-fencing": {"cib": (FENCING, 'name="startup-fencing" value="false"')},
    "resource-conflict": {"cib": ('"systemd" type="nginx">', VIP % "10.0.1.11")},
    "maintenance-left-on": {"status": ('"node2"', '"node2" standby="true"')},
    "move-left-over": {"cib": ("<constraints/>", '<constraints><rsc_location id="cli-ban-web"/></constraints>')},
    "too-many-votes-expected": {"details": {"expected_votes": 3}},
    "two-node-quorum": {"conf": ("two_node: 1", "")},
    "quorum-device-unusable": {"conf": ("two_node: 1", DEVICE)},
    "quorum-ignored": {"conf": ("two_node: 1", DEVICE), "cib": (FENCING, 'name="no-quorum-policy" value="ignore"')},
    "no-quorum": {"status": ('with_quorum="true"', "")},
    "single-link": {"conf": ("ring1", "#")},
    "link-down": {"corosync": {"links_down": [[1, 2]]}},
    "short-token": {"conf": ("3000", "300")},
    "config-not-loaded": {"conf": ("3000", "4000"), "corosync": {"loaded": parse_config(CONF).keys}},
    "service-starts-at-boot": {"local": {"is_enabled": True}},
    "resource-without-monitor": {"cib": ('"monitor"', '"start"')},
    "address-without-link-monitor": {"cib": ('"systemd" type="nginx">', VIP % "10.0.1.99")},
    "fail-counts": {"cib": ("<status/>", FAILED)},
    "resource-unhealthy": {"local": {"is_active": True}},
    "resource-cannot-start": {"local": {"missing": "the unit is masked"}},
    "service-cannot-start": {"details": {"config_tests": {"nginx": "unknown directive"}}},
    "agent-cannot-run": {"details": {"missing_files": {"power": ["the agent fence_apc"]}}},
    "no-takeover": {"details": {"violations": {"no-takeover": [["no other node may run web", ""]]}}},
}


def build(**fault: Any) -> Any:
    """Return a pair. ``conf``, ``cib`` and ``status`` replace a text; the others update a dictionary."""
    conf, cib, status = (
        text.replace(*fault.get(name, ("", ""))) for name, text in {"conf": CONF, "cib": CIB, "status": STATUS}.items()
    )
    members = []
    for number in (1, 2):
        state = {**make_bare_state(), **parse_status(status), "cib": summarize_cib(fromstring(cib))}
        state["local"] = {"web": {**LOCAL, **fault.get("local", {})}}
        state["corosync"].update(id=number, file=summarize_file(conf, ""), loaded=parse_config(conf).keys)
        state["corosync"].update(fault.get("corosync", {}))
        member = describe_member(Node(None), state, fromstring(cib), "/etc/corosync/corosync.conf", conf)
        member.details.update({"expected_votes": 2, **fault.get("details", {})})
        member.host = f"node{number}"
        member.pid = 1
        members.append(member)
    return build_cluster("pacemaker", members)


def test_a_sound_pair_has_no_finding_and_shows_no_secret() -> None:
    (outcome,) = (outcome for rule in RULES for outcome in rule.check(build()))
    assert outcome.reason.startswith("no fence agent was run")
    assert "Zq7x" not in repr(build())


@pytest.mark.parametrize("name", [rule.name for rule in RULES])
def test_each_rule_finds_its_fault(name: str) -> None:
    assert name in list_firing(RULES, build(**FAULTS[name]))


def test_a_node_that_lacks_the_unit_is_no_standby() -> None:
    assert "no-takeover" in list_firing(RULES, build(**FAULTS["resource-cannot-start"]))


@pytest.mark.parametrize(("name", "is_needed"), [("identity_file", True), ("debug_file", False), ("password", False)])
def test_a_fence_device_needs_its_files_on_each_node(name: str, is_needed: bool) -> None:
    cib = fromstring(CIB.replace('"password" value="Zq7x"', f'"{name}" value="/gone"').replace("_apc", "_gone"))
    missing = find_missing_files(
        Mock(return_value=(0, "", "")), {**build().members[0].details["state"], "symmetric": True}, cib
    )
    assert missing == {"power": [f"the {name} /gone"] * is_needed + ["the agent fence_gone"]}


def adopt(**fault: Any) -> Any:
    conf = CONF.replace(*fault.get("conf", ("", "")))
    variables = Export(fromstring(CIB), is_exact=True).to_variables()
    export = {"corosync_conf": conf, "packages": [], "variables": variables, "notes": [], "refusal": ""}
    return adopt_cluster(build(**fault), {"node1": export, "node2": export})


def test_adopted_variables_render_the_same_settings() -> None:
    adoption = adopt()
    by_host = {
        host: {
            name.removeprefix("pacemaker_"): value
            for name, value in {**adoption.variables, **own}.items()
            if name.startswith("pacemaker_")
        }
        for host, own in adoption.host_variables.items()
    }
    assert compare_keys(parse_config(CONF).keys, parse_config(render_text(by_host=by_host)).keys) == {}
    assert not adoption.files
    assert "Zq7x" not in repr(adoption)


def test_a_file_that_variables_cannot_say_becomes_the_template() -> None:
    edit = ("transport: knet", "secauth: on")
    assert adopt(conf=edit).files == {"templates/corosync.conf.j2": CONF.replace(*edit)}


@pytest.mark.parametrize("name", ["no-quorum", "config-not-loaded"])
def test_a_cluster_that_a_run_would_change_is_not_adopted(name: str) -> None:
    with pytest.raises(ValidationError):
        adopt(**FAULTS[name])


@pytest.mark.parametrize(
    "operation", ['"P10S"', '"10s"/><op id="n" name="monitor" interval="10"', '"10s" record-pending="true"']
)
def test_only_the_resource_that_cannot_be_declared_is_left_alone(operation: str) -> None:
    export = Export(fromstring(CIB.replace('"10s"', operation)), is_exact=True)
    assert [entry.partition(",")[0] for entry in export.not_expressible] == ["resource web"]
    assert {"fence_devices", "resources"} & set(export.configuration) == {"fence_devices"}


def test_the_uninstall_of_an_adopted_cluster_stops_nothing() -> None:
    footprint = uninstall.describe_footprint({}, make_run(adopted=True).parse_params("node1"), None)
    assert [*footprint.units, *footprint.last_units, *footprint.before_stop, *footprint.package_paths] == []


@pytest.mark.parametrize(("token", "units", "is_refused"), [(3000, [], False), (4000, [], True), (3000, ["a"], True)])
def test_the_former_file_comes_back_only_if_it_still_fits(token: int, units: list[str], is_refused: bool) -> None:
    run = make_run(totem={"token": token}, adopted=True)
    footprint = {**vars(uninstall.describe_footprint({}, run.parse_params("node1"), None)), "units": units}
    files = {
        "/etc/corosync/corosync.conf": run.check().configs["node1"]["corosync_conf"]["content"],
        f"{uninstall.RECORD_DIR}/record.json": json.dumps({"systems": {"pacemaker": {"footprint": footprint}}}),
    }
    errors = uninstall.check_former_files(DEFAULT_LAYOUT, lambda path: files.get(path, CONF).encode())
    assert bool(list(errors)) == is_refused


def test_a_webhook_stays_in_the_cib_and_an_added_property_is_not_called_left_alone() -> None:
    alert = (
        '<alerts><alert id="a" path="/a"><recipient id="r" value="https://hooks.example.com/Zq7x"/></alert></alerts>'
    )
    cib = CIB.replace("<constraints/>", f"<constraints/>{alert}").replace(FENCING, 'name="batch-limit" value="1"')
    export = Export(fromstring(cib), is_exact=True)
    assert "Zq7x" not in repr((export.to_variables(), export.not_expressible))
    assert "The first run adds property stonith-enabled = true" in map(
        checkup_adopt.describe_entry, export.not_expressible
    )


@pytest.mark.parametrize(
    ("key", "is_old", "is_online", "is_loaded"),
    [("a", True, True, True), ("b", True, True, False), ("a", False, True, False), ("a", True, False, False)],
)
def test_a_peer_proves_that_a_newer_key_file_is_loaded(
    key: str, is_old: bool, is_online: bool, is_loaded: bool
) -> None:
    states = {member.host: member.details["state"] for member in build(corosync={"is_key_loaded": False}).members}
    states["node1"]["corosync"]["is_key_loaded"] = is_old
    states["node1"]["nodes"]["node2"]["online"] = is_online
    cluster = Mock(states=states, params={"node1": {"current_authkey": "a"}, "node2": {"current_authkey": key}})
    assert values.is_key_loaded(cluster, "node2") == is_loaded


def test_adopt_announces_the_restart_for_a_key_that_may_be_new() -> None:
    assert "restarts corosync on all" in str(adopt(corosync={"is_key_loaded": False}).notes)


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("ExecStart={ path=/gone ; argv[]=/gone Zq7x ; ignore_errors=no }", 1),
        ("ExecStartPre={ path=/gone ; argv[]=/gone ; ignore_errors=yes }", 0),
        ("ExecStart={ path=/bin/sh ; argv[]=/bin/sh ; ignore_errors=no }\nUser=root", 0),
        ("EnvironmentFiles=/gone (ignore_errors=no)\nWorkingDirectory=/gone\nUser=gone", 3),
        ("WorkingDirectory=/gone\nRootDirectory=/jail", 0),
        ("WorkingDirectory=/var/lib/gone\nStateDirectory=gone\nUser=gone\nDynamicUser=yes", 0),
    ],
)
def test_a_unit_needs_its_program_its_files_and_its_user(text: str, count: int) -> None:
    cib = CIB.replace("<constraints/>", '<alerts><alert id="a" path="/gone"/></alerts>')
    state = {**build().members[0].details["state"], "symmetric": True}
    missing = find_missing_files(Mock(return_value=(0, text, "")), state, fromstring(cib))
    assert (len(missing.get("web", ())), missing["the alert a"]) == (count, ["the program /gone"])
    assert "Zq7x" not in str(missing)
