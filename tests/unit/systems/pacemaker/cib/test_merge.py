# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The merge of the declared configuration into the live CIB, in each scope."""

from __future__ import annotations

import copy
from typing import Any
from xml.etree.ElementTree import Element, SubElement, fromstring

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.cib import describe, elements
from module_utils.systems.pacemaker.cib.agents import Agent, Parameter
from module_utils.systems.pacemaker.cib.existing import (
    find_existing_objects,
)
from pacemaker_variables import compose_variables

SCOPES = ("additive", "full", "refuse_on_drift")
HAND_MADE = '<primitive id="hand" class="ocf" provider="pacemaker" type="Dummy"/>'


@pytest.mark.parametrize("scope", SCOPES)
def test_a_matching_cib_is_not_changed(scope: str, live: Element, everything: dict[str, Any], builder: Any) -> None:
    again = builder.merge(everything, live, scope)
    assert again.changes == ()
    assert elements.to_text(again.cib) == elements.to_text(live)


@pytest.mark.parametrize("scope", SCOPES)
def test_a_secret_stays_where_nothing_else_is_declared_of_its_set(scope: str, new_cib: Element, builder: Any) -> None:
    device = {"name": "power", "agent": "fence_apc"}
    live = builder.merge({"fence_devices": [device]}, new_cib).cib
    again = builder.merge({"fence_devices": [device]}, live, scope, secrets={})
    assert again.changes == ()
    assert elements.to_text(again.cib) == elements.to_text(live)


def test_a_secret_in_a_second_set_stays_and_the_other_pairs_are_removed(
    live: Element, everything: dict[str, Any], builder: Any
) -> None:
    second = SubElement(builder.find(live, "resources/primitive[@id='power']"), "instance_attributes", {"id": "more"})
    for name in ("password", "community", "timeout"):
        SubElement(second, "nvpair", {"id": f"more-{name}", "name": name, "value": "one"})
    root = builder.merge(everything, live, "full").cib
    assert [pair.get("name") for pair in builder.find(root, "resources//instance_attributes[@id='more']")] == [
        "community"
    ]


def test_a_secret_goes_when_it_is_declared_to_be_none(live: Element, everything: dict[str, Any], builder: Any) -> None:
    gone = builder.merge(everything, live, secrets={"power": {"password": None}})
    assert gone.changes == ("changes resource power: parameters.password is removed",)
    assert gone.kept_secrets == {}
    back = builder.merge(everything, gone.cib)
    assert back.changes == ("changes resource power: parameters.password is set",)


def test_a_secret_that_an_agent_needs_may_stay_undeclared(new_cib: Element, builder: Any) -> None:
    needs = {"stonith:fence_x": Agent("stonith:fence_x", {"password": Parameter("string", True, ())})}
    request = {"fence_devices": [{"name": "power", "agent": "fence_x"}]}
    with pytest.raises(ValidationError, match="is required by"):
        compose_variables(request, {}, needs, find_existing_objects(new_cib))
    builder.find(new_cib, "resources").append(
        fromstring(
            '<primitive id="power" class="stonith" type="fence_x"><instance_attributes id="p">'
            '<nvpair id="p1" name="passwd" value="x"/></instance_attributes></primitive>'
        )
    )
    compose_variables(request, {}, needs, find_existing_objects(new_cib))
    with pytest.raises(ValidationError, match="is required by"):
        compose_variables(request, {"power": {"passwd": None}}, needs, find_existing_objects(new_cib))


def test_additive_leaves_what_is_not_declared_whatever_it_refers_to(
    live: Element, everything: dict[str, Any], builder: Any
) -> None:
    for section, text in (
        ("constraints", '<rsc_location id="of-tag" rsc="frontend" node="node1" score="1"/>'),
        ("constraints", '<rsc_order id="of-template" first="base" then="frontend"/>'),
        ("tags", '<tag id="odd"><obj_ref id="reader"/><obj_ref id="mail"/></tag>'),
        ("fencing-topology", '<fencing-level id="odd-level" target="node2" index="9" devices="power,nobody"/>'),
    ):
        builder.find(live, section).append(fromstring(text))
    again = builder.merge(everything, live)
    assert again.changes == ()
    assert elements.to_text(again.cib) == elements.to_text(live)
    declared = [{"resource": "frontend", "node": "node1", "score": 1, "name": "of-tag"}]
    everything["locations"] += declared
    assert builder.merge(everything, live).changes == ()


def test_what_needs_an_absent_tag_or_role_goes_and_the_rest_of_it_stays(
    live: Element, everything: dict[str, Any], builder: Any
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
    everything["absent"] = ["hand", "old"]
    root = builder.merge(everything, live).cib
    assert [ref.get("id") for ref in builder.find(root, "tags/tag[@id='both']")] == ["lonely"]
    assert [role.get("id") for role in builder.find(root, "acls/acl_target[@id='bob']")] == ["reader"]
    ids = {entry.get("id") for entry in root.iter()}
    assert "of-both" in ids
    assert not ids & {"alone", "of-alone", "old", "carol"}


def test_a_user_may_have_a_role_that_is_not_declared(live: Element, everything: dict[str, Any], builder: Any) -> None:
    builder.find(live, "acls").append(fromstring('<acl_role id="by-hand"/>'))
    everything["acl_users"].append({"name": "bob", "roles": ["by-hand"]})
    assert builder.merge(everything, live).changes == ("adds ACL user bob",)
    everything["absent"] = ["by-hand"]
    with pytest.raises(ValidationError, match="unknown role 'by-hand'"):
        builder.merge(everything, live)


def test_a_hand_made_resource_in_each_scope(live: Element, everything: dict[str, Any], builder: Any) -> None:
    builder.find(live, "resources").append(fromstring(HAND_MADE))
    SubElement(
        builder.find(live, "constraints"), "rsc_location", {"id": "x", "rsc": "hand", "node": "node1", "score": "1"}
    )
    additive = builder.merge(everything, live)
    assert additive.changes == ()
    assert additive.undeclared == ("resource hand", "location constraint x")
    full = builder.merge(everything, live, "full")
    assert full.changes == ("removes resource hand", "removes location constraint x")
    with pytest.raises(ValidationError, match="resource hand is not declared; location constraint x is not declared"):
        builder.merge(everything, live, "refuse_on_drift")


def test_drift_of_a_declared_object_is_refused_and_an_addition_is_not(
    live: Element, everything: dict[str, Any], builder: Any
) -> None:
    everything["resources"].append({"name": "more", "agent": "ocf:pacemaker:Dummy"})
    assert builder.merge(everything, live, "refuse_on_drift").changes == ("adds resource more (ocf:pacemaker:Dummy)",)
    builder.find(live, "resources//primitive[@id='web-vip']/instance_attributes/nvpair[@name='ip']").set(
        "value", "192.0.2.9"
    )
    with pytest.raises(
        ValidationError, match=r"changes resource web-vip: parameters\.ip from 192\.0\.2\.9 to 192\.0\.2\.100"
    ):
        builder.merge(everything, live, "refuse_on_drift")


@pytest.mark.parametrize("scope", SCOPES)
def test_what_operators_switch_is_left_alone(
    scope: str, live: Element, everything: dict[str, Any], builder: Any
) -> None:
    app = builder.find(live, "resources//primitive[@id='app']/meta_attributes")
    SubElement(app, "nvpair", {"id": "a1", "name": "target-role", "value": "Stopped"})
    vip = builder.find(live, "resources//primitive[@id='web-vip']")
    own = SubElement(vip, "meta_attributes", {"id": "v"})
    SubElement(own, "nvpair", {"id": "v1", "name": "is-managed", "value": "false"})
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
    again = builder.merge(everything, live, scope)
    assert again.changes == ()
    assert elements.to_text(again.cib) == elements.to_text(live)


def test_absent_objects_are_removed_with_their_dependents(
    live: Element, everything: dict[str, Any], builder: Any
) -> None:
    builder.find(live, "resources").append(fromstring(HAND_MADE))
    SubElement(
        builder.find(live, "constraints"), "rsc_location", {"id": "x", "rsc": "hand", "node": "node1", "score": "1"}
    )
    everything["absent"] = ["hand", "spare-thing"]
    assert builder.merge(everything, live).changes == ("removes resource hand", "removes location constraint x")


def test_an_undeclared_member_of_a_group_stays_behind_the_declared_ones(
    live: Element, everything: dict[str, Any], builder: Any
) -> None:
    builder.find(live, "resources//group[@id='web']").insert(0, fromstring(HAND_MADE))
    assert builder.merge(everything, live).changes == (
        "changes group web: members from hand web-vip web-server to web-vip web-server hand",
    )
    assert builder.merge(everything, live, "full").changes == (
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
    grouped = builder.merge({**base, "groups": [{"name": "web", "members": ["vip"]}]}, live, secrets={})
    assert grouped.changes == ("adds group web (vip)", "changes resource vip: in = web")
    assert builder.find(grouped.cib, "resources/group/primitive/instance_attributes").get("id") == "a-name-of-its-own"
    assert grouped.cib.find("configuration/resources/primitive") is None


def test_a_changed_value_changes_one_pair(live: Element, everything: dict[str, Any], builder: Any) -> None:
    everything["web_servers"][0]["address"] = "192.0.2.101/24"
    changed = builder.merge(everything, live)
    assert changed.changes == ("changes resource web-vip: parameters.ip from 192.0.2.100 to 192.0.2.101",)


def test_a_constraint_of_another_name_is_found_by_its_resources(
    live: Element, everything: dict[str, Any], builder: Any
) -> None:
    builder.find(live, "constraints/rsc_location[@id='location-web-node1']").set("id", "by-hand")
    assert builder.merge(everything, live, "full").changes == ()
    everything["locations"][0]["score"] = 70
    assert builder.merge(everything, live, "full").changes == (
        "changes location constraint by-hand: score from 50 to 70",
    )


def test_other_spellings_are_no_difference(live: Element, everything: dict[str, Any], builder: Any) -> None:
    builder.find(live, "resources//primitive[@id='web-vip']/operations/op[@name='monitor']").set("interval", "5000ms")
    builder.find(live, "resources//primitive[@id='state']/operations/op[@role='Promoted']").set("role", "Master")
    builder.find(live, "crm_config//nvpair[@name='enable-acl']").set("value", "yes")
    builder.find(live, "constraints/rsc_colocation[@id='colocation-stack-state-clone']").set("score", "+INFINITY")
    again = builder.merge(everything, live, "refuse_on_drift")
    assert elements.to_text(again.cib) == elements.to_text(live)


def test_an_undeclared_resource_in_a_declared_clone_is_refused(
    live: Element, everything: dict[str, Any], builder: Any
) -> None:
    clone = builder.find(live, "resources/clone[@id='ping-clone']")
    clone.remove(builder.find(live, "resources/clone/primitive[@id='ping']"))
    clone.append(fromstring(HAND_MADE))
    with pytest.raises(ValidationError, match="clone ping-clone: contains hand"):
        builder.merge(everything, live)


def test_secrets_are_never_shown(live: Element, everything: dict[str, Any], builder: Any) -> None:
    changed = builder.merge(everything, live, secrets={"power": {"password": "another"}})
    assert changed.changes == ("changes resource power: parameters.password is changed",)
    shown = describe.format_configuration(live, ["another"]) + describe.format_configuration(changed.cib, ["another"])
    assert "another" not in shown
    assert "correct horse" not in shown
    patch = fromstring(
        '<diff><change><change-list><change-attr name="value" value="another"/></change-list></change></diff>'
    )
    assert "another" not in elements.to_text(describe.hide_secrets(patch, ["another"]))


def test_what_is_declared_a_secret_is_one_whatever_its_name(
    live: Element, everything: dict[str, Any], builder: Any
) -> None:
    secrets = {"power": {"password": "correct horse", "sudo_path": "old one"}}
    before = builder.merge(everything, live, secrets=secrets).cib
    secrets["power"]["sudo_path"] = "new one"
    changed = builder.merge(everything, before, secrets=secrets)
    assert changed.changes == ("changes resource power: parameters.sudo_path is changed",)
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
        builder.merge(everything, before, "refuse_on_drift", secrets=secrets)
    assert "x y" not in str(error_info.value)


@pytest.mark.parametrize("scope", SCOPES)
def test_a_default_is_set_only_where_the_cluster_has_none(scope: str, new_cib: Element, builder: Any) -> None:
    base = {
        "without_fencing": "I accept that data may be lost",
        "default_resource_defaults": {"resource-stickiness": 100},
    }
    made = builder.merge(base, new_cib, scope, secrets={})
    assert "adds resource default resource-stickiness = 100" in made.changes
    builder.find(made.cib, "rsc_defaults//nvpair[@name='resource-stickiness']").set("value", "7")
    again = builder.merge(base, made.cib, scope, secrets={})
    assert again.changes == ()
    assert again.undeclared == ()
    declared = builder.merge({**base, "resource_defaults": {"resource-stickiness": 0}}, made.cib, secrets={})
    assert declared.changes == ("changes resource default resource-stickiness: from 7 to 0",)


@pytest.mark.parametrize("scope", SCOPES)
def test_a_default_property_is_set_only_where_the_cluster_has_none(scope: str, new_cib: Element, builder: Any) -> None:
    base = {
        "without_fencing": "I accept that data may be lost",
        "default_properties": {"transition-delay": "200ms"},
    }
    made = builder.merge(base, new_cib, scope, secrets={})
    assert "adds property transition-delay = 200ms" in made.changes
    builder.find(made.cib, "crm_config//nvpair[@name='transition-delay']").set("value", "0s")
    again = builder.merge(base, made.cib, scope, secrets={})
    assert again.changes == ()
    assert again.undeclared == ()
    declared = builder.merge({**base, "properties": {"transition-delay": "1s"}}, made.cib, secrets={})
    assert declared.changes == ("changes property transition-delay: from 0s to 1s",)
    with pytest.raises(ValidationError, match=r"^pacemaker_default_properties\.stonith-enabled: is set by the role"):
        builder.merge({"default_properties": {"stonith-enabled": "false"}}, new_cib, scope, secrets={})


@pytest.mark.parametrize("scope", SCOPES)
def test_a_default_value_is_updated_until_an_operator_chooses_another(
    scope: str, new_cib: Element, builder: Any
) -> None:
    def base(delay: str) -> dict[str, Any]:
        return {
            "without_fencing": "I accept that data may be lost",
            "default_properties": {"transition-delay": delay},
        }

    made = builder.merge(base("217ms"), new_cib, scope, secrets={})
    for delay, former in (("412ms", "217ms"), ("217ms", "412ms")):
        # a longer token or another node
        follows = builder.merge(base(delay), made.cib, scope, secrets={})
        assert follows.changes == (f"changes property transition-delay: from {former} to {delay}",)
        assert builder.merge(base(delay), follows.cib, scope, secrets={}).changes == ()
        made = follows
    builder.find(made.cib, "crm_config//nvpair[@name='transition-delay']").set("value", "5s")
    assert builder.merge(base("412ms"), made.cib, scope, secrets={}).changes == ()


def test_the_live_cib_is_not_touched(live: Element, everything: dict[str, Any], builder: Any) -> None:
    before = copy.deepcopy(live)
    everything["absent"] = ["lonely-not"]
    everything["web_servers"][0]["address"] = "192.0.2.101/24"
    builder.merge(everything, live, "full")
    assert elements.to_text(live) == elements.to_text(before)
