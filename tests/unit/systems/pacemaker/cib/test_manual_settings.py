# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator has switched by hand stays so: every kind of element, every switch, every scope."""

from __future__ import annotations

from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from module_utils.systems.pacemaker.cib import elements

SCOPES = ("additive", "full", "refuse_on_drift")
RESOURCE_SWITCHES = {"target-role": "Stopped", "is-managed": "false", "maintenance": "true"}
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
        for name, value in RESOURCE_SWITCHES.items()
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
def declared(everything: dict[str, Any]) -> dict[str, Any]:
    everything["resources"].append({"name": "inner", "agent": "ocf:pacemaker:Dummy"})
    everything["groups"].append({"name": "cloned", "members": ["inner"]})
    everything["clones"].append({"name": "plain-clone", "resource": "cloned"})
    return everything


@pytest.mark.parametrize("scope", SCOPES)
@pytest.mark.parametrize("case", CASES)
def test_a_switch_stays(
    case: tuple[str, ...], scope: str, declared: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    path, tag, name, value = case
    # crm_resource uses the first set of the element, pcs may add another one
    for uses_new_set in (False, True):
        cib = builder.merge(declared, new_cib).cib
        owner = builder.find(cib, path)
        attributes = None if uses_new_set else owner.find(tag)
        if attributes is None:
            attributes = Element(tag, id="by-hand")
            owner.insert(len(owner.findall(tag)), attributes)
        SubElement(attributes, "nvpair", id="switch", name=name, value=value)
        merged = builder.merge(declared, cib, scope)
        assert merged.changes == ()
        assert elements.to_text(merged.cib) == elements.to_text(cib)


@pytest.mark.parametrize(("name", "value"), RESOURCE_SWITCHES.items())
def test_a_switch_stays_when_a_legacy_master_becomes_a_clone(
    name: str, value: str, declared: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    cib = builder.merge(declared, new_cib).cib
    builder.find(cib, RESOURCES["promotable clone"]).tag = "master"
    SubElement(builder.find(cib, "resources/master/meta_attributes"), "nvpair", id="switch", name=name, value=value)
    clone = builder.find(builder.merge(declared, cib).cib, RESOURCES["promotable clone"])
    assert elements.read_pairs(clone, "meta_attributes") == {"promotable": "true", name: value}


@pytest.mark.parametrize("kind", ["group", "group with meta"])
def test_a_declared_switch_wins(kind: str, declared: dict[str, Any], new_cib: Element, builder: Any) -> None:
    entry = declared["web_servers" if kind == "group" else "groups"][0]
    cib = new_cib
    for role in ("Stopped", "Started"):
        entry["meta"] = {"target-role": role}
        cib = builder.merge(declared, cib).cib
        assert elements.read_pairs(builder.find(cib, RESOURCES[kind]), "meta_attributes") == {"target-role": role}


@pytest.mark.parametrize("scope", SCOPES)
@pytest.mark.parametrize("owner", ["web-vip", "app", "state", "power"])
def test_a_paused_operation_stays(
    owner: str, scope: str, declared: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    cib = builder.merge(declared, new_cib).cib
    builder.find(cib, f"resources//primitive[@id='{owner}']/operations/op[@name='monitor']").set("enabled", "false")
    assert builder.merge(declared, cib, scope).changes == ()


@pytest.mark.parametrize("scope", SCOPES)
@pytest.mark.parametrize("path", ["op_defaults", "alerts/alert", "alerts/alert/recipient", "resources//op"])
def test_what_is_disabled_by_a_meta_attribute_stays(
    path: str, scope: str, declared: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    cib = builder.merge(declared, new_cib).cib
    owner = builder.find(cib, path)
    attributes = owner.find("meta_attributes")
    attributes = SubElement(owner, "meta_attributes", id="by-hand") if attributes is None else attributes
    SubElement(attributes, "nvpair", id="switch", name="enabled", value="false")
    assert builder.merge(declared, cib, scope).changes == ()


@pytest.mark.parametrize(("name", "value"), RESOURCE_SWITCHES.items())
def test_a_bundle_keeps_its_switch(
    name: str, value: str, declared: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    cib = builder.merge(declared, new_cib).cib
    bundle = SubElement(builder.find(cib, "resources"), "bundle", id="box")
    bundle.append(elements.make_set("meta_attributes", "box", {name: value}))
    assert builder.merge(declared, cib).changes == ()


@pytest.mark.parametrize(
    "case", [*(("cli-ban-web-on-node1", scope) for scope in SCOPES), ("location-web-avoids", "additive")]
)
@pytest.mark.parametrize("replaces_preference", [False, True])
def test_a_ban_is_not_turned_into_the_declared_preference(
    case: tuple[str, str], replaces_preference: bool, declared: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    name, scope = case
    cib = builder.merge(declared, new_cib).cib
    constraints = builder.find(cib, "constraints")
    if replaces_preference:
        constraints.remove(builder.find(cib, "constraints/rsc_location[@rsc='web']"))
    constraints.insert(0, Element("rsc_location", id=name, rsc="web", node="node1", score="-INFINITY"))
    merged = builder.merge(declared, cib, scope).cib
    assert [entry.get("score") for entry in merged.findall(".//rsc_location[@rsc='web']")] == ["-INFINITY", "50"]


@pytest.mark.parametrize("scope", SCOPES)
def test_a_bundle_and_a_ban_that_were_made_by_hand_stay(
    scope: str, declared: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    live = builder.merge(declared, new_cib).cib
    bundle = SubElement(live.find("configuration/resources"), "bundle", id="box")
    SubElement(bundle, "podman", image="web")
    SubElement(bundle, "primitive", {"id": "boxed", "class": "ocf", "provider": "pacemaker", "type": "Dummy"})
    constraints = live.find("configuration/constraints")
    SubElement(constraints, "rsc_order", id="box-last", first="lonely", then="box")
    SubElement(
        constraints, "rsc_location", id="location-lonely-node2--INFINITY", rsc="lonely", node="node2", score="-INFINITY"
    )
    merged = builder.merge(declared, live, scope)
    assert (merged.changes, len(merged.left_alone)) == ((), 4)
    removed = builder.merge({**declared, "absent": ["box", "location-lonely-node2--INFINITY"]}, live, "full")
    assert len(removed.changes) == 4


def test_a_ban_that_is_no_longer_declared_goes(declared: dict[str, Any], new_cib: Element, builder: Any) -> None:
    ban = {"resource": "lonely", "node": "node2", "score": "-INFINITY"}
    live = builder.merge({**declared, "locations": [*declared["locations"], ban]}, new_cib).cib
    assert builder.merge(declared, live, "full").changes == ("removes location constraint location-lonely-node2",)
