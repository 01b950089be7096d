# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The merge of the declared configuration into the live CIB, in each scope."""

from __future__ import annotations

import copy
from typing import Any
from xml.etree.ElementTree import Element, SubElement, fromstring

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.config.cib import describe, elements
from module_utils.systems.pacemaker.config.cib.agents import Agent, Parameter
from module_utils.systems.pacemaker.config.cib.existing import (
    find_existing_objects,
)
from pacemaker_variables import compose_variables

SCOPES = ("additive", "full", "refuse_on_drift")
HAND_MADE = '<primitive id="hand" class="ocf" provider="pacemaker" type="Dummy"/>'


@pytest.mark.parametrize("scope", SCOPES)
def test_a_matching_cib_is_not_changed(
    scope: str, live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    result = builder.merge(full_configuration, live, scope)
    assert result.changes == ()
    assert elements.to_text(result.cib) == elements.to_text(live)


@pytest.mark.parametrize("scope", SCOPES)
def test_a_secret_stays_if_no_other_parameter_is_declared(scope: str, new_cib: Element, builder: Any) -> None:
    device = {"name": "power", "agent": "fence_apc"}
    live = builder.merge({"fence_devices": [device]}, new_cib).cib
    result = builder.merge({"fence_devices": [device]}, live, scope, secrets={})
    assert result.changes == ()
    assert elements.to_text(result.cib) == elements.to_text(live)


def test_a_secret_in_a_second_set_stays_and_the_other_pairs_are_removed(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    second = SubElement(builder.find(live, "resources/primitive[@id='power']"), "instance_attributes", {"id": "more"})
    for name in ("password", "community", "timeout"):
        SubElement(second, "nvpair", {"id": f"more-{name}", "name": name, "value": "one"})
    root = builder.merge(full_configuration, live, "full").cib
    assert [pair.get("name") for pair in builder.find(root, "resources//instance_attributes[@id='more']")] == [
        "community"
    ]


def test_a_secret_that_is_set_to_null_is_removed(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    after_removal = builder.merge(full_configuration, live, secrets={"power": {"password": None}})
    assert after_removal.changes == ("changes resource power: parameters.password is removed",)
    assert after_removal.kept_secrets == {}
    after_restore = builder.merge(full_configuration, after_removal.cib)
    assert after_restore.changes == ("changes resource power: parameters.password is set",)


def test_a_secret_that_an_agent_needs_may_stay_undeclared(new_cib: Element, builder: Any) -> None:
    agents = {"stonith:fence_x": Agent("stonith:fence_x", {"password": Parameter("string", True, ())})}
    request = {"fence_devices": [{"name": "power", "agent": "fence_x"}]}
    with pytest.raises(ValidationError, match="is required by"):
        compose_variables(request, {}, agents, find_existing_objects(new_cib))
    builder.find(new_cib, "resources").append(
        fromstring(
            '<primitive id="power" class="stonith" type="fence_x"><instance_attributes id="p">'
            '<nvpair id="p1" name="passwd" value="x"/></instance_attributes></primitive>'
        )
    )
    compose_variables(request, {}, agents, find_existing_objects(new_cib))
    with pytest.raises(ValidationError, match="is required by"):
        compose_variables(request, {"power": {"passwd": None}}, agents, find_existing_objects(new_cib))


def test_additive_keeps_undeclared_objects_with_any_references(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    for section, text in (
        ("constraints", '<rsc_location id="of-tag" rsc="frontend" node="node1" score="1"/>'),
        ("constraints", '<rsc_order id="of-template" first="base" then="frontend"/>'),
        ("tags", '<tag id="odd"><obj_ref id="reader"/><obj_ref id="mail"/></tag>'),
        ("fencing-topology", '<fencing-level id="odd-level" target="node2" index="9" devices="power,nobody"/>'),
    ):
        builder.find(live, section).append(fromstring(text))
    result = builder.merge(full_configuration, live)
    assert result.changes == ()
    assert elements.to_text(result.cib) == elements.to_text(live)
    locations = [{"resource": "frontend", "node": "node1", "score": 1, "name": "of-tag"}]
    full_configuration["locations"] += locations
    assert builder.merge(full_configuration, live).changes == ()


def test_references_to_absent_objects_are_removed_and_other_references_stay(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    builder.find(live, "resources").append(fromstring(HAND_MADE))
    for section, text in (
        ("tags", '<tag id="both"><obj_ref id="hand"/><obj_ref id="lonely"/></tag>'),
        ("tags", '<tag id="alone"><obj_ref id="hand"/></tag>'),
        ("constraints", '<rsc_location id="of-alone" rsc="alone" node="node1" score="1"/>'),
        ("constraints", '<rsc_location id="of-both" rsc="both" node="node1" score="1"/>'),
        ("acls", '<acl_role id="old"/>'),
        ("acls", '<acl_target id="bob"><role id="old"/><role id="reader"/></acl_target>'),
        ("acls", '<acl_target id="carol"><role id="old"/></acl_target>'),
    ):
        builder.find(live, section).append(fromstring(text))
    full_configuration["absent"] = ["hand", "old"]
    root = builder.merge(full_configuration, live).cib
    assert [ref.get("id") for ref in builder.find(root, "tags/tag[@id='both']")] == ["lonely"]
    assert [role.get("id") for role in builder.find(root, "acls/acl_target[@id='bob']")] == ["reader"]
    ids = {entry.get("id") for entry in root.iter()}
    assert "of-both" in ids
    assert not ids & {"alone", "of-alone", "old", "carol"}


def test_a_user_may_have_a_role_that_is_not_declared(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    builder.find(live, "acls").append(fromstring('<acl_role id="by-hand"/>'))
    full_configuration["acl_users"].append({"name": "bob", "roles": ["by-hand"]})
    assert builder.merge(full_configuration, live).changes == ("adds ACL user bob",)
    full_configuration["absent"] = ["by-hand"]
    with pytest.raises(ValidationError, match="unknown role 'by-hand'"):
        builder.merge(full_configuration, live)


def test_a_hand_made_resource_in_each_scope(live: Element, full_configuration: dict[str, Any], builder: Any) -> None:
    builder.find(live, "resources").append(fromstring(HAND_MADE))
    SubElement(
        builder.find(live, "constraints"), "rsc_location", {"id": "x", "rsc": "hand", "node": "node1", "score": "1"}
    )
    additive = builder.merge(full_configuration, live)
    assert additive.changes == ()
    assert additive.undeclared == ("resource hand", "location constraint x")
    full = builder.merge(full_configuration, live, "full")
    assert full.changes == ("removes resource hand", "removes location constraint x")
    with pytest.raises(ValidationError, match="resource hand is not declared; location constraint x is not declared"):
        builder.merge(full_configuration, live, "refuse_on_drift")


def test_drift_of_a_declared_object_is_refused_and_an_addition_is_not(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    full_configuration["resources"].append({"name": "more", "agent": "ocf:pacemaker:Dummy"})
    assert builder.merge(full_configuration, live, "refuse_on_drift").changes == (
        "adds resource more (ocf:pacemaker:Dummy)",
    )
    builder.find(live, "resources//primitive[@id='web-vip']/instance_attributes/nvpair[@name='ip']").set(
        "value", "192.0.2.9"
    )
    with pytest.raises(
        ValidationError, match=r"changes resource web-vip: parameters\.ip from 192\.0\.2\.9 to 192\.0\.2\.100"
    ):
        builder.merge(full_configuration, live, "refuse_on_drift")


@pytest.mark.parametrize("scope", SCOPES)
def test_several_manual_settings_stay_together(
    scope: str, live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    app = builder.find(live, "resources//primitive[@id='app']/meta_attributes")
    SubElement(app, "nvpair", {"id": "a1", "name": "target-role", "value": "Stopped"})
    vip = builder.find(live, "resources//primitive[@id='web-vip']")
    meta_attributes = SubElement(vip, "meta_attributes", {"id": "v"})
    SubElement(meta_attributes, "nvpair", {"id": "v1", "name": "is-managed", "value": "false"})
    crm_config = builder.find(live, "crm_config/cluster_property_set")
    SubElement(crm_config, "nvpair", {"id": "m", "name": "maintenance-mode", "value": "true"})
    SubElement(
        builder.find(live, "constraints"),
        "rsc_location",
        {"id": "cli-prefer-web", "rsc": "web", "node": "node2", "score": "INFINITY"},
    )
    node = builder.find(live, "nodes/node[@uname='node2']")
    attributes = SubElement(node, "instance_attributes", {"id": "nodes-2"})
    SubElement(attributes, "nvpair", {"id": "nodes-2-standby", "name": "standby", "value": "on"})
    result = builder.merge(full_configuration, live, scope)
    assert result.changes == ()
    assert elements.to_text(result.cib) == elements.to_text(live)


def test_absent_objects_are_removed_with_their_dependents(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    builder.find(live, "resources").append(fromstring(HAND_MADE))
    SubElement(
        builder.find(live, "constraints"), "rsc_location", {"id": "x", "rsc": "hand", "node": "node1", "score": "1"}
    )
    full_configuration["absent"] = ["hand", "spare-thing"]
    assert builder.merge(full_configuration, live).changes == ("removes resource hand", "removes location constraint x")


def test_an_undeclared_member_of_a_group_stays_behind_the_declared_ones(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    builder.find(live, "resources//group[@id='web']").insert(0, fromstring(HAND_MADE))
    assert builder.merge(full_configuration, live).changes == (
        "changes group web: members from hand web-vip web-server to web-vip web-server hand",
    )
    assert builder.merge(full_configuration, live, "full").changes == (
        "changes group web: members from hand web-vip web-server to web-vip web-server",
        "removes resource hand",
    )


def test_a_resource_moves_into_a_group_with_its_ids(new_cib: Element, builder: Any) -> None:
    base = {
        "without_fencing": "I accept that data may be lost",
        "resources": [{"name": "vip", "vip": {"address": "192.0.2.1"}}],
    }
    live = builder.merge(base, new_cib, secrets={}).cib
    builder.find(live, "resources/primitive/instance_attributes").set("id", "a-name-of-its-own")
    result = builder.merge({**base, "groups": [{"name": "web", "members": ["vip"]}]}, live, secrets={})
    assert result.changes == ("adds group web (vip)", "changes resource vip: in = web")
    assert builder.find(result.cib, "resources/group/primitive/instance_attributes").get("id") == "a-name-of-its-own"
    assert result.cib.find("configuration/resources/primitive") is None


def test_a_changed_value_changes_one_pair(live: Element, full_configuration: dict[str, Any], builder: Any) -> None:
    full_configuration["web_servers"][0]["address"] = "192.0.2.101/24"
    result = builder.merge(full_configuration, live)
    assert result.changes == ("changes resource web-vip: parameters.ip from 192.0.2.100 to 192.0.2.101",)


def test_a_constraint_of_another_name_is_found_by_its_resources(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    builder.find(live, "constraints/rsc_location[@id='location-web-node1']").set("id", "by-hand")
    assert builder.merge(full_configuration, live, "full").changes == ()
    full_configuration["locations"][0]["score"] = 70
    assert builder.merge(full_configuration, live, "full").changes == (
        "changes location constraint by-hand: score from 50 to 70",
    )


def test_other_spellings_are_no_difference(live: Element, full_configuration: dict[str, Any], builder: Any) -> None:
    builder.find(live, "resources//primitive[@id='web-vip']/operations/op[@name='monitor']").set("interval", "5000ms")
    builder.find(live, "resources//primitive[@id='state']/operations/op[@role='Promoted']").set("role", "Master")
    builder.find(live, "crm_config//nvpair[@name='enable-acl']").set("value", "yes")
    builder.find(live, "constraints/rsc_colocation[@id='colocation-stack-state-clone']").set("score", "+INFINITY")
    result = builder.merge(full_configuration, live, "refuse_on_drift")
    assert elements.to_text(result.cib) == elements.to_text(live)


def test_an_undeclared_resource_in_a_declared_clone_is_refused(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    clone = builder.find(live, "resources/clone[@id='ping-clone']")
    clone.remove(builder.find(live, "resources/clone/primitive[@id='ping']"))
    clone.append(fromstring(HAND_MADE))
    with pytest.raises(ValidationError, match="clone ping-clone: contains hand"):
        builder.merge(full_configuration, live)


def test_secrets_are_never_shown(live: Element, full_configuration: dict[str, Any], builder: Any) -> None:
    result = builder.merge(full_configuration, live, secrets={"power": {"password": "another"}})
    assert result.changes == ("changes resource power: parameters.password is changed",)
    output = describe.format_configuration(live, ["another"]) + describe.format_configuration(result.cib, ["another"])
    assert "another" not in output
    assert "correct horse" not in output
    patch = fromstring(
        '<diff><change><change-list><change-attr name="value" value="another"/></change-list></change></diff>'
    )
    assert "another" not in elements.to_text(describe.hide_secrets(patch, ["another"]))


def test_a_declared_secret_is_hidden_under_any_name(
    live: Element, full_configuration: dict[str, Any], builder: Any
) -> None:
    secrets = {"power": {"password": "correct horse", "sudo_path": "old one"}}
    before = builder.merge(full_configuration, live, secrets=secrets).cib
    secrets["power"]["sudo_path"] = "new one"
    result = builder.merge(full_configuration, before, secrets=secrets)
    assert result.changes == ("changes resource power: parameters.sudo_path is changed",)
    assert describe.read_parameter_values(before, {("power", "sudo_path"), ("spare", "ip")}) == {
        "old one",
        "192.0.2.11",
    }
    assert "old one" not in describe.format_configuration(
        before, describe.read_parameter_values(before, {("power", "sudo_path")})
    )
    builder.find(before, "resources/primitive[@id='power']/instance_attributes/nvpair[@name='sudo_path']").set(
        "value", "x y"
    )
    with pytest.raises(ValidationError) as error_info:
        builder.merge(full_configuration, before, "refuse_on_drift", secrets=secrets)
    assert "x y" not in str(error_info.value)


@pytest.mark.parametrize("scope", SCOPES)
def test_a_default_is_set_only_where_the_cluster_has_none(scope: str, new_cib: Element, builder: Any) -> None:
    base = {
        "without_fencing": "I accept that data may be lost",
        "default_resource_defaults": {"resource-stickiness": 100},
    }
    first_result = builder.merge(base, new_cib, scope, secrets={})
    assert "adds resource default resource-stickiness = 100" in first_result.changes
    builder.find(first_result.cib, "rsc_defaults//nvpair[@name='resource-stickiness']").set("value", "7")
    result = builder.merge(base, first_result.cib, scope, secrets={})
    assert result.changes == ()
    assert result.undeclared == ()
    declared_result = builder.merge(
        {**base, "resource_defaults": {"resource-stickiness": 0}}, first_result.cib, secrets={}
    )
    assert declared_result.changes == ("changes resource default resource-stickiness: from 7 to 0",)


@pytest.mark.parametrize("scope", SCOPES)
def test_a_default_property_is_set_only_where_the_cluster_has_none(scope: str, new_cib: Element, builder: Any) -> None:
    base = {
        "without_fencing": "I accept that data may be lost",
        "default_properties": {"transition-delay": "200ms"},
    }
    first_result = builder.merge(base, new_cib, scope, secrets={})
    assert "adds property transition-delay = 200ms" in first_result.changes
    builder.find(first_result.cib, "crm_config//nvpair[@name='transition-delay']").set("value", "0s")
    result = builder.merge(base, first_result.cib, scope, secrets={})
    assert result.changes == ()
    assert result.undeclared == ()
    declared_result = builder.merge({**base, "properties": {"transition-delay": "1s"}}, first_result.cib, secrets={})
    assert declared_result.changes == ("changes property transition-delay: from 0s to 1s",)
    with pytest.raises(ValidationError, match=r"^pacemaker_default_properties\.stonith-enabled: is set by the role"):
        builder.merge({"default_properties": {"stonith-enabled": "false"}}, new_cib, scope, secrets={})


@pytest.mark.parametrize("scope", SCOPES)
def test_a_default_value_is_updated_until_an_operator_chooses_another(
    scope: str, new_cib: Element, builder: Any
) -> None:
    def make_configuration(delay: str) -> dict[str, Any]:
        return {
            "without_fencing": "I accept that data may be lost",
            "default_properties": {"transition-delay": delay},
        }

    previous_result = builder.merge(make_configuration("217ms"), new_cib, scope, secrets={})
    for delay, old_delay in (("412ms", "217ms"), ("217ms", "412ms")):
        # a longer token or another node
        result = builder.merge(make_configuration(delay), previous_result.cib, scope, secrets={})
        assert result.changes == (f"changes property transition-delay: from {old_delay} to {delay}",)
        assert builder.merge(make_configuration(delay), result.cib, scope, secrets={}).changes == ()
        previous_result = result
    builder.find(previous_result.cib, "crm_config//nvpair[@name='transition-delay']").set("value", "5s")
    assert builder.merge(make_configuration("412ms"), previous_result.cib, scope, secrets={}).changes == ()


def test_the_live_cib_is_not_touched(live: Element, full_configuration: dict[str, Any], builder: Any) -> None:
    before = copy.deepcopy(live)
    full_configuration["absent"] = ["lonely-not"]
    full_configuration["web_servers"][0]["address"] = "192.0.2.101/24"
    builder.merge(full_configuration, live, "full")
    assert elements.to_text(live) == elements.to_text(before)
