# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings that an operator has made by hand stay, for every kind of element and in every scope."""

from __future__ import annotations

from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from module_utils.systems.pacemaker.config.cib import elements

SCOPES = ("additive", "full", "refuse_on_drift")
MANUAL_SETTINGS = {"target-role": "Stopped", "is-managed": "false", "maintenance": "true"}
RESOURCES = {
    "primitive": "resources/primitive[@id='lonely']",
    "fence device": "resources/primitive[@id='spare']",
    "group": "resources/group[@id='web']",
    "group with meta": "resources/group[@id='stack']",
    "member of a group": "resources//primitive[@id='data']",
    "member with meta": "resources//primitive[@id='app']",
    "clone": "resources/clone[@id='plain-clone']",
    "promotable clone": "resources/clone[@id='state-clone']",
    "primitive in a clone": "resources//primitive[@id='ping']",
    "group in a clone": "resources/clone/group",
    "resource defaults": "rsc_defaults",
}
#: (path of the element, tag of its set, name, value)
CASES = [
    *(
        pytest.param((path, "meta_attributes", name, value), id=f"{kind}-{name}")
        for kind, path in RESOURCES.items()
        for name, value in MANUAL_SETTINGS.items()
    ),
    *(
        pytest.param(("crm_config", "cluster_property_set", name, "true"), id=name)
        for name in ("maintenance-mode", "stop-all-resources")
    ),
    *(
        pytest.param((f"nodes/node[@uname='{node}']", "instance_attributes", name, "on"), id=f"{node}-{name}")
        for node in ("node1", "node2")
        for name in ("standby", "maintenance")
    ),
]


@pytest.fixture
def configuration(full_configuration: dict[str, Any]) -> dict[str, Any]:
    full_configuration["resources"].append({"name": "inner", "agent": "ocf:pacemaker:Dummy"})
    full_configuration["groups"].append({"name": "cloned", "members": ["inner"]})
    full_configuration["clones"].append({"name": "plain-clone", "resource": "cloned"})
    return full_configuration


@pytest.mark.parametrize("scope", SCOPES)
@pytest.mark.parametrize("case", CASES)
def test_a_manual_setting_stays(
    case: tuple[str, ...], scope: str, configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    path, tag, name, value = case
    # crm_resource uses the first set of the element, pcs may add another one
    for uses_new_set in (False, True):
        cib = builder.merge(configuration, new_cib).cib
        owner = builder.find(cib, path)
        attributes = None if uses_new_set else owner.find(tag)
        if attributes is None:
            attributes = Element(tag, id="by-hand")
            owner.insert(len(owner.findall(tag)), attributes)
        SubElement(attributes, "nvpair", id="switch", name=name, value=value)
        merged = builder.merge(configuration, cib, scope)
        assert merged.changes == ()
        assert elements.to_text(merged.cib) == elements.to_text(cib)


@pytest.mark.parametrize(("name", "value"), MANUAL_SETTINGS.items())
def test_a_manual_setting_stays_when_a_master_element_becomes_a_clone(
    name: str, value: str, configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    cib = builder.merge(configuration, new_cib).cib
    builder.find(cib, RESOURCES["promotable clone"]).tag = "master"
    SubElement(builder.find(cib, "resources/master/meta_attributes"), "nvpair", id="switch", name=name, value=value)
    clone = builder.find(builder.merge(configuration, cib).cib, RESOURCES["promotable clone"])
    assert elements.read_pairs(clone, "meta_attributes") == {"promotable": "true", name: value}


@pytest.mark.parametrize("kind", ["group", "group with meta"])
def test_a_declared_target_role_replaces_the_live_one(
    kind: str, configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    entry = configuration["web_servers" if kind == "group" else "groups"][0]
    cib = new_cib
    for role in ("Stopped", "Started"):
        entry["meta"] = {"target-role": role}
        cib = builder.merge(configuration, cib).cib
        assert elements.read_pairs(builder.find(cib, RESOURCES[kind]), "meta_attributes") == {"target-role": role}


@pytest.mark.parametrize("scope", SCOPES)
@pytest.mark.parametrize("owner", ["web-vip", "app", "state", "power"])
def test_a_paused_operation_stays(
    owner: str, scope: str, configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    cib = builder.merge(configuration, new_cib).cib
    builder.find(cib, f"resources//primitive[@id='{owner}']/operations/op[@name='monitor']").set("enabled", "false")
    assert builder.merge(configuration, cib, scope).changes == ()


@pytest.mark.parametrize("scope", SCOPES)
@pytest.mark.parametrize("path", ["op_defaults", "alerts/alert", "alerts/alert/recipient", "resources//op"])
def test_an_object_that_is_disabled_by_a_meta_attribute_stays_disabled(
    path: str, scope: str, configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    cib = builder.merge(configuration, new_cib).cib
    owner = builder.find(cib, path)
    attributes = owner.find("meta_attributes")
    attributes = SubElement(owner, "meta_attributes", id="by-hand") if attributes is None else attributes
    SubElement(attributes, "nvpair", id="switch", name="enabled", value="false")
    assert builder.merge(configuration, cib, scope).changes == ()


@pytest.mark.parametrize(("name", "value"), MANUAL_SETTINGS.items())
def test_a_bundle_keeps_its_manual_setting(
    name: str, value: str, configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    cib = builder.merge(configuration, new_cib).cib
    bundle = SubElement(builder.find(cib, "resources"), "bundle", id="box")
    bundle.append(elements.make_set("meta_attributes", "box", {name: value}))
    assert builder.merge(configuration, cib).changes == ()


@pytest.mark.parametrize(
    "case", [*(("cli-ban-web-on-node1", scope) for scope in SCOPES), ("location-web-avoids", "additive")]
)
@pytest.mark.parametrize("replaces_preference", [False, True])
def test_a_ban_is_not_turned_into_the_declared_preference(
    case: tuple[str, str], replaces_preference: bool, configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    name, scope = case
    cib = builder.merge(configuration, new_cib).cib
    constraints = builder.find(cib, "constraints")
    if replaces_preference:
        constraints.remove(builder.find(cib, "constraints/rsc_location[@rsc='web']"))
    constraints.insert(0, Element("rsc_location", id=name, rsc="web", node="node1", score="-INFINITY"))
    merged = builder.merge(configuration, cib, scope).cib
    assert [entry.get("score") for entry in merged.findall(".//rsc_location[@rsc='web']")] == ["-INFINITY", "50"]


@pytest.mark.parametrize("scope", SCOPES)
def test_a_bundle_and_a_ban_that_were_made_by_hand_stay(
    scope: str, configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    live = builder.merge(configuration, new_cib).cib
    bundle = SubElement(live.find("configuration/resources"), "bundle", id="box")
    SubElement(bundle, "podman", image="web")
    SubElement(bundle, "primitive", {"id": "boxed", "class": "ocf", "provider": "pacemaker", "type": "Dummy"})
    constraints = live.find("configuration/constraints")
    SubElement(constraints, "rsc_order", id="box-last", first="lonely", then="box")
    SubElement(
        constraints, "rsc_location", id="location-lonely-node2--INFINITY", rsc="lonely", node="node2", score="-INFINITY"
    )
    merged = builder.merge(configuration, live, scope)
    assert (merged.changes, len(merged.left_alone)) == ((), 4)
    after_removal = builder.merge({**configuration, "absent": ["box", "location-lonely-node2--INFINITY"]}, live, "full")
    assert len(after_removal.changes) == 4


def test_a_ban_that_is_no_longer_declared_is_removed(
    configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    ban = {"resource": "lonely", "node": "node2", "score": "-INFINITY"}
    live = builder.merge({**configuration, "locations": [*configuration["locations"], ban]}, new_cib).cib
    assert builder.merge(configuration, live, "full").changes == ("removes location constraint location-lonely-node2",)
