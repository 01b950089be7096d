# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a check-up reads and concludes. An adoption changes no setting."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Optional
from unittest.mock import Mock
from xml.etree.ElementTree import fromstring

import pytest
from checkup_world import judge_states
from module_utils.catalogue.rule import apply_rules
from module_utils.checkup.reserve import judge_reserve
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.types import Cluster, build_nodes
from module_utils.systems.pacemaker.adopt.variables import adopt_cluster
from module_utils.systems.pacemaker.config import former_files, values
from module_utils.systems.pacemaker.config.cib.export import Export
from module_utils.systems.pacemaker.config.corosync.changes import compare_keys
from module_utils.systems.pacemaker.config.corosync.parser import parse_config
from module_utils.systems.pacemaker.config.layout import DEFAULT_LAYOUT
from module_utils.systems.pacemaker.read.failover import find_missing_files
from module_utils.systems.pacemaker.read.reader import list_export_notes
from module_utils.systems.pacemaker.system import PACEMAKER
from module_utils.systems.pacemaker.verbs import uninstall
from pacemaker_variables import NOTHING_PENDING, make_run, render_text
from pipeline_run import PipelineRun
from rule_examples import pacemaker as examples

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


FENCING = 'name="stonith-enabled" value="true"'


def build_states(text: str = CONF, other_text: str = "") -> dict[str, Any]:
    """Return a pair that somebody else has built. Its second node may have another corosync.conf."""
    texts = {"node1": text, "node2": other_text or text}
    return {host: examples.build_state(int(host[-1]), entry, fromstring(CIB)) for host, entry in texts.items()}


def judge_loss(cluster: Any) -> tuple[list[str], Sequence[str]]:
    """Return the rules on which verify fails, and the hosts that must not fail."""
    facts = collect_facts(PACEMAKER, cluster.states)
    errors = judge_states(PACEMAKER, cluster.states).errors
    return [finding.rule for finding in errors], judge_reserve(facts, apply_rules(PACEMAKER.rules, facts)).must_not_fail


def test_a_sound_pair_has_no_finding_and_shows_no_secret() -> None:
    states = build_states(f"# password: Zq7x\n{CONF}".replace("token:", "key: Zq7x\ntoken:"))
    for state in states.values():
        del state["corosync"]["loaded"]["totem.key"]
    assert judge_states(PACEMAKER, states).findings == []
    assert "Zq7x" not in repr(states)


@pytest.mark.parametrize(("count", "critical"), [(2, ["node1"]), (3, ["node1", "node3"]), (5, [])])
@pytest.mark.parametrize("manual_stop", ["", "stopped by hand"])
def test_the_verdict_with_a_stopped_member(count: int, critical: list[str], manual_stop: str, tmp_path: Path) -> None:
    cluster = examples.build_cluster(
        tmp_path,
        count=count,
        fence_devices=[{"name": "power", "agent": "fence_apc"}],
        on_all=examples.combine(examples.LOST, examples.BOTH_LINKS),
        on_second=examples.stop_node(manual_stop=manual_stop),
    )
    errors, must_not_fail = judge_loss(cluster)
    assert must_not_fail == critical
    assert bool(errors) != bool(manual_stop)


def test_the_verdict_with_a_drained_member(tmp_path: Path) -> None:
    cluster = examples.build_cluster(tmp_path, on_all=examples.put("nodes/node2", standby=True))
    cluster.states["node1"]["slow"]["failover"].update(stranded=["web-vip"], is_intended=True)
    assert judge_loss(cluster) == ([], ["node1"])


def test_a_difference_has_its_values_and_its_line() -> None:
    states = build_states(other_text=CONF.replace("3000", "4000"))
    (finding,) = judge_states(PACEMAKER, states).errors
    assert finding.name == "members-differ:totem.token"
    assert [(entry["value"], entry["location"]) for entry in finding.values] == [
        (value, "/etc/corosync/corosync.conf:7") for value in ("3000", "4000")
    ]


def test_a_node_that_lacks_the_unit_is_no_standby(tmp_path: Path) -> None:
    assert "no-takeover" in judge_loss(examples.EXAMPLES["resource-cannot-start"](tmp_path).cluster)[0]


@pytest.mark.parametrize(("name", "is_needed"), [("identity_file", True), ("debug_file", False), ("password", False)])
def test_a_fence_device_needs_its_files_on_each_node(name: str, is_needed: bool) -> None:
    cib = fromstring(CIB.replace('"password" value="Zq7x"', f'"{name}" value="/gone"').replace("_apc", "_gone"))
    missing = find_missing_files(Mock(return_value=(0, "", "")), build_states()["node1"], cib)
    files = [f"the {name} /gone"] if is_needed else []
    assert missing == {"power": [*files, "the agent fence_gone"]}


def adopt(text: str = CONF, other_text: str = "", change: Optional[examples.Change] = None) -> Any:
    states = build_states(text, other_text)
    if change:
        for state in states.values():
            change(state)
    variables = Export(fromstring(CIB), is_exact=True).to_variables()
    export = {"corosync_conf": text, "packages": [], "variables": variables, "notes": [], "refusal": ""}
    return adopt_cluster(collect_facts(PACEMAKER, states), {"node1": export, "node2": export})


def test_members_that_differ_in_harmless_ways_pass_the_role() -> None:
    other_text = "# by hand\n" + CONF.replace("to_logfile: no", "to_logfile: no\n debug: on")
    adoption = adopt(CONF, other_text)
    states = build_states(CONF, other_text)
    hosts = {host: {**adoption.variables, **adoption.host_variables[host]} for host in states}
    run = PipelineRun(
        PACEMAKER, hosts, states, node_files={host: {"/etc/corosync/authkey": b"k" * 256} for host in states}
    )
    cib = states["node1"]["files"]["cib"]
    decision = run.plan({host: {**NOTHING_PENDING, "cib": cib} for host in states})
    assert {step.action for step in decision.plan.rows} == {"write corosync.conf", "reload corosync on all nodes"}
    assert decision.health.errors == []
    assert "pacemaker_link_monitor_enabled" in adoption.comments
    assert adoption.variables["pacemaker_fence_devices"][0]["parameters"]["pcmk_delay_max"] == 9
    with pytest.raises(ValidationError, match=r"totem\.token differs"):
        adopt(CONF, CONF.replace("3000", "4000"))


@pytest.mark.parametrize("scores", [("10", "1"), ("INFINITY", "10"), ("0", "-1")])
def test_of_two_sets_the_one_with_the_higher_score_is_exported(scores: tuple[str, str]) -> None:
    sets = [
        f'<instance_attributes id="s{value}" score="{score}"><nvpair id="v{value}" name="a" value="{value}"/>'
        "</instance_attributes>"
        for score, value in zip(scores, ("right", "wrong"))
    ]
    for ordered in (sets, sets[::-1]):
        export = Export(fromstring(CIB.replace("<operations>", f"{''.join(ordered)}<operations>")))
        assert export.configuration["resources"][0]["parameters"] == {"a": "right"}


@pytest.mark.parametrize("tag", ["instance_attributes", "meta_attributes", "utilization"])
def test_a_resource_whose_value_depends_on_the_version_is_left_out(tag: str) -> None:
    def export(*values: str) -> Export:
        sets = [
            f'<{tag} id="s{n}"><nvpair id="v{n}" name="priority" value="{v}"/></{tag}>' for n, v in enumerate(values)
        ]
        return Export(fromstring(CIB.replace("<operations>", f"{''.join(sets)}<operations>")))

    assert export("1", "1").configuration["resources"]
    assert "resources" not in export("1", "2").configuration
    assert "give priority different values" in export("1", "2").not_expressible[0]


def test_adopted_variables_render_the_same_settings() -> None:
    adoption = adopt()
    by_host = {
        host: {
            name.removeprefix("pacemaker_"): value
            for name, value in {**adoption.variables, **host_variables}.items()
            if name.startswith("pacemaker_")
        }
        for host, host_variables in adoption.host_variables.items()
    }
    assert compare_keys(parse_config(CONF).keys, parse_config(render_text(by_host=by_host)).keys) == {}
    assert not adoption.files
    assert "Zq7x" not in repr(adoption)


def test_a_file_that_variables_cannot_say_becomes_the_template() -> None:
    edit = ("transport: knet", "secauth: on")
    assert adopt(CONF.replace(*edit)).files == {"templates/corosync.conf.j2": CONF.replace(*edit)}


@pytest.mark.parametrize(
    "change", [examples.put("", quorate=False), examples.put("corosync/loaded", **{"totem.token": "4000"})]
)
def test_a_cluster_that_a_run_would_change_is_not_adopted(change: examples.Change) -> None:
    with pytest.raises(ValidationError):
        adopt(change=change)


@pytest.mark.parametrize(
    "operation", ['"P10S"', '"10s"/><op id="n" name="monitor" interval="10"', '"10s" record-pending="true"']
)
def test_only_the_resource_that_cannot_be_declared_is_left_alone(operation: str) -> None:
    export = Export(fromstring(CIB.replace('"10s"', operation)), is_exact=True)
    assert [entry.partition(",")[0] for entry in export.not_expressible] == ["resource web"]
    assert {"fence_devices", "resources"} & set(export.configuration) == {"fence_devices"}


def test_the_uninstall_of_an_adopted_cluster_stops_nothing() -> None:
    footprint = uninstall.describe_footprint({}, make_run(adopted=True).parse_params("node1"), None)
    assert [*footprint.units, *footprint.last_units, *footprint.package_paths] == []


@pytest.mark.parametrize(("token", "units", "is_refused"), [(3000, [], False), (4000, [], True), (3000, ["a"], True)])
def test_the_former_file_comes_back_only_if_it_still_fits(token: int, units: list[str], is_refused: bool) -> None:
    run = make_run(totem={"token": token}, adopted=True)
    footprint = {**vars(uninstall.describe_footprint({}, run.parse_params("node1"), None)), "units": units}
    files = {
        "/etc/corosync/corosync.conf": run.check().nodes["node1"].config["corosync_conf"]["content"],
        f"{former_files.RECORD_DIR}/record.json": json.dumps({"systems": {"pacemaker": {"footprint": footprint}}}),
    }
    errors = former_files.check_former_files(DEFAULT_LAYOUT, lambda path: files.get(path, CONF).encode())
    assert bool(list(errors)) == is_refused


def test_a_webhook_stays_in_the_cib_and_an_added_property_is_not_called_left_alone() -> None:
    alert = (
        '<alerts><alert id="a" path="/a"><recipient id="r" value="https://hooks.example.com/Zq7x"/></alert></alerts>'
    )
    cib = CIB.replace("<constraints/>", f"<constraints/>{alert}").replace(FENCING, 'name="batch-limit" value="1"')
    export = Export(fromstring(cib), is_exact=True)
    assert "Zq7x" not in repr((export.to_variables(), export.not_expressible))
    assert "The first run adds property stonith-enabled = true" in list_export_notes(export)


@pytest.mark.parametrize(
    ("key", "is_old", "is_online", "is_loaded"),
    [("a", True, True, True), ("b", True, True, False), ("a", False, True, False), ("a", True, False, False)],
)
def test_a_peer_proves_that_a_newer_key_file_is_loaded(
    key: str, is_old: bool, is_online: bool, is_loaded: bool
) -> None:
    states = build_states()
    states["node2"]["corosync"]["is_key_loaded"] = False
    states["node1"]["corosync"]["is_key_loaded"] = is_old
    states["node1"]["nodes"]["node2"]["online"] = is_online
    params = {"node1": {"current_authkey": "a"}, "node2": {"current_authkey": key}}
    cluster: Any = Cluster(list(params), build_nodes(params, states))
    assert values.is_key_loaded(cluster, "node2") == is_loaded


def test_adopt_announces_the_restart_for_a_key_that_may_be_new() -> None:
    assert "restarts corosync on all" in str(adopt(change=examples.put("corosync", is_key_loaded=False)).notes)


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
    state = build_states()["node1"]
    missing = find_missing_files(Mock(return_value=(0, text, "")), state, fromstring(cib))
    assert (len(missing.get("web", ())), missing["a"]) == (count, ["the program /gone"])
    assert "Zq7x" not in str(missing)
