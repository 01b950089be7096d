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
    case: tuple[str, ...], scope: str, declared: dict[str, Any], new_cib: Element, make: Any
) -> None:
    path, tag, name, value = case
    # crm_resource uses the first set of the element, pcs may add another one
    for uses_new_set in (False, True):
        cib = make.merged(declared, new_cib).cib
        owner = make.find(cib, path)
        attributes = None if uses_new_set else owner.find(tag)
        if attributes is None:
            attributes = Element(tag, id="by-hand")
            owner.insert(len(owner.findall(tag)), attributes)
        SubElement(attributes, "nvpair", id="switch", name=name, value=value)
        merged = make.merged(declared, cib, scope)
        assert merged.changes == ()
        assert elements.to_text(merged.cib) == elements.to_text(cib)


@pytest.mark.parametrize(("name", "value"), RESOURCE_SWITCHES.items())
def test_a_switch_stays_when_a_legacy_master_becomes_a_clone(
    name: str, value: str, declared: dict[str, Any], new_cib: Element, make: Any
) -> None:
    cib = make.merged(declared, new_cib).cib
    make.find(cib, RESOURCES["promotable clone"]).tag = "master"
    SubElement(make.find(cib, "resources/master/meta_attributes"), "nvpair", id="switch", name=name, value=value)
    clone = make.find(make.merged(declared, cib).cib, RESOURCES["promotable clone"])
    assert elements.read_pairs(clone, "meta_attributes") == {"promotable": "true", name: value}


@pytest.mark.parametrize("kind", ["group", "group with meta"])
def test_a_declared_switch_wins(kind: str, declared: dict[str, Any], new_cib: Element, make: Any) -> None:
    entry = declared["web_servers" if kind == "group" else "groups"][0]
    cib = new_cib
    for role in ("Stopped", "Started"):
        entry["meta"] = {"target-role": role}
        cib = make.merged(declared, cib).cib
        assert elements.read_pairs(make.find(cib, RESOURCES[kind]), "meta_attributes") == {"target-role": role}
