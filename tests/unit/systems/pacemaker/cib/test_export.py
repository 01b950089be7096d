# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run with exported variables changes only the objects that the export lists as not expressible."""

from __future__ import annotations

from typing import Any
from xml.etree.ElementTree import Element, fromstring

import pytest
from module_utils.systems.pacemaker.config.cib import elements
from module_utils.systems.pacemaker.config.cib.export import Export

SCOPES = ("additive", "full", "refuse_on_drift")


@pytest.mark.parametrize("secrets", [None, {}], ids=["with", "without"])
@pytest.mark.parametrize("scope", SCOPES)
def test_an_export_declared_again_changes_nothing(scope: str, secrets: Any, live: Element, builder: Any) -> None:
    export = Export(live)
    assert export.not_expressible == []
    assert export.secrets == {"power": ["password"]}
    variables = {name[len("pacemaker_") :]: value for name, value in export.to_variables().items()}
    result = builder.merge(variables, live, scope, secrets=secrets)
    assert result.changes == ()
    assert result.kept_secrets == ({} if secrets is None else {"power": ("password",)})
    assert elements.to_text(result.cib) == elements.to_text(live)


NOT_EXPRESSIBLE = (
    ("crm_config/cluster_property_set", '<nvpair id="u1" name="hacluster-own" value="1"/>', "property hacluster-own"),
    ("rsc_defaults/meta_attributes", '<nvpair id="u2" name="priorty" value="1"/>', "resource default priorty"),
    (
        "resources//primitive[@id='app']/meta_attributes",
        '<nvpair id="u3" name="priorty" value="1"/>',
        "meta.priorty is removed",
    ),
    (
        "resources//primitive[@id='app']/operations/op[@name='monitor']",
        '<meta_attributes id="u4"><nvpair id="u5" name="timeout" value="5"/></meta_attributes>',
        "in resource app: operations.monitor.10000ms from record-pending=true",
    ),
    ("resources", '<bundle id="box"><docker image="x"/></bundle>', "resource box (bundle)"),
    (
        "resources",
        '<group id="of-template"><primitive id="x" template="base"/></group>',
        "group of-template, because of",
    ),
    ("constraints", '<rsc_location id="on-box" rsc="box" node="node1" score="1"/>', "constraint on-box (rsc_location)"),
    ("fencing-topology", '<fencing-level id="lvl" target="node2" index="9" devices="power,box"/>', "fencing level lvl"),
    ("tags", '<tag id="odd"><obj_ref id="reader"/></tag>', "tag odd"),
    ("alerts/alert", '<instance_attributes id="u6"><rule id="u7" score="1"/></instance_attributes>', "in alert mail: "),
)


@pytest.mark.parametrize("scope", ["additive", "full"])
def test_an_export_reports_inexpressible_objects_and_nothing_else_changes(
    scope: str, live: Element, builder: Any
) -> None:
    builder.find(live, "resources//op[@id='app-monitor-interval-10s']").set("record-pending", "true")
    for path, text, _message in NOT_EXPRESSIBLE:
        builder.find(live, path).append(fromstring(text))
    export = Export(live)
    for _path, _text, message in NOT_EXPRESSIBLE:
        assert [line for line in export.not_expressible if message in line], (message, export.not_expressible)
    assert "record-pending=true" in " ".join(export.not_expressible)
    variables = {key[len("pacemaker_") :]: value for key, value in export.to_variables().items()}
    result = builder.merge(variables, live, scope, secrets={})
    message = " ".join(export.not_expressible)
    assert result.changes
    for change in result.changes:
        kind, _space, rest = change.partition(" ")
        assert (rest if kind == "changes" else rest.rpartition(" ")[2]) in message, change


def test_an_export_leaves_out_what_would_be_refused(live: Element, builder: Any) -> None:
    builder.find(live, "resources").append(
        fromstring('<primitive id="a b" class="ocf" provider="pacemaker" type="Dummy"/>')
    )
    assert Export(live).not_expressible == [
        "resource a b, because it would be refused: pacemaker_resources[a b].name: invalid name 'a b'. Use a "
        "letter, then letters, digits, '-', '_' and '.'"
    ]


@pytest.mark.parametrize("name", ["pcs.xml", "crmsh.xml"])
@pytest.mark.parametrize("scope", SCOPES)
def test_a_cluster_built_with_another_tool_can_be_adopted(name: str, scope: str, builder: Any) -> None:
    live = strip_blanks(FOREIGN_CIBS[name]())
    export = Export(live)
    assert export.not_expressible == []
    variables = {key[len("pacemaker_") :]: value for key, value in export.to_variables().items()}
    result = builder.merge(variables, live, scope, secrets={})
    assert result.changes == ()
    assert elements.to_text(result.cib) == elements.to_text(live)


def strip_blanks(root: Element) -> Element:
    for element in root.iter():
        element.text = element.tail = None
    return root


def make_pcs_cib() -> Element:
    """Return a CIB as pcs 0.11 writes it: its own ids, old role names, several constraints."""
    return fromstring(
        """<cib admin_epoch="0" epoch="9" num_updates="0" validate-with="pacemaker-3.7"><configuration>
        <crm_config><cluster_property_set id="cib-bootstrap-options">
          <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
          <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
          <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
        </cluster_property_set></crm_config>
        <nodes><node id="1" uname="node1"><instance_attributes id="nodes-1">
          <nvpair id="nodes-1-standby" name="standby" value="on"/></instance_attributes></node></nodes>
        <resources>
          <clone id="db-clone"><meta_attributes id="db-clone-meta_attributes">
            <nvpair id="db-clone-meta_attributes-promotable" name="promotable" value="true"/></meta_attributes>
            <primitive class="ocf" id="db" provider="pacemaker" type="Stateful"><operations>
              <op id="db-monitor-interval-10s" interval="10s" name="monitor" role="Master" timeout="20s"/>
              <op id="db-monitor-interval-11s" interval="11s" name="monitor" role="Slave" timeout="20s"/>
            </operations></primitive></clone>
          <group id="g"><primitive class="ocf" id="ip" provider="heartbeat" type="IPaddr2">
            <instance_attributes id="ip-instance_attributes">
              <nvpair id="ip-instance_attributes-ip" name="ip" value="192.0.2.5"/></instance_attributes>
            <operations><op id="ip-monitor" interval="10" name="monitor"/></operations></primitive></group>
        </resources>
        <constraints>
          <rsc_location id="location-g-node1-50" node="node1" rsc="g" score="50"/>
          <rsc_colocation id="c" rsc="g" rsc-role="Started" score="INFINITY" with-rsc="db-clone"
            with-rsc-role="Master"/>
          <rsc_order first="db-clone" first-action="promote" id="o" then="g" then-action="start"/>
          <rsc_location id="cli-ban-g-on-node1" rsc="g" role="Started" node="node1" score="-INFINITY"/>
        </constraints>
        <rsc_defaults><meta_attributes id="build-resource-defaults">
          <nvpair id="build-resource-stickiness" name="resource-stickiness" value="1"/></meta_attributes></rsc_defaults>
        </configuration><status/></cib>"""
    )


def make_crmsh_cib() -> Element:
    """Return a CIB as crmsh writes it: other ids, a set, an empty order kind."""
    return fromstring(
        """<cib admin_epoch="0" epoch="3" num_updates="1" validate-with="pacemaker-3.7"><configuration>
        <crm_config><cluster_property_set id="cib-bootstrap-options">
          <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
          </cluster_property_set></crm_config><nodes/>
        <resources><primitive id="st" class="stonith" type="fence_ipmilan"><instance_attributes id="st-params">
            <nvpair name="pcmk_host_list" value="node1,node2" id="st-params-0"/>
            <nvpair name="ip" value="192.0.2.7" id="st-params-1"/></instance_attributes></primitive>
          <primitive id="p1" class="systemd" type="nginx"><meta_attributes id="p1-meta">
            <nvpair name="target-role" value="Started" id="p1-meta-tr"/></meta_attributes></primitive>
          <primitive id="p2" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="p2-params">
            <nvpair name="ip" value="192.0.2.8" id="p2-params-ip"/></instance_attributes></primitive></resources>
        <constraints><rsc_order id="o1" kind="Optional"><resource_set id="o1-0"><resource_ref id="p1"/>
          <resource_ref id="p2"/></resource_set></rsc_order>
          <rsc_colocation id="c1" score="+INFINITY" rsc="p1" with-rsc="p2"/></constraints>
        </configuration></cib>"""
    )


FOREIGN_CIBS = {"pcs.xml": make_pcs_cib, "crmsh.xml": make_crmsh_cib}
