# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user's template with CIB XML: its errors, and how it is merged, changed and removed."""

from __future__ import annotations

import itertools
import re
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, fromstring

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.change.patch import CibPatcher
from module_utils.systems.pacemaker.config.cib.compose import WITHOUT_FENCING
from module_utils.systems.pacemaker.config.cib.describe import describe_objects
from module_utils.systems.pacemaker.config.cib.elements import ensure_section, to_text
from module_utils.systems.pacemaker.config.cib.merge import Scope
from module_utils.systems.pacemaker.config.cib.setup import Setup
from module_utils.systems.pacemaker.config.cib.template import describe_xml
from module_utils.systems.pacemaker.read.summary import find_missing_tickets
from pacemaker_variables import convert_configuration, make_run

EVERY_SECTION = (Path(__file__).parent / "every_section.xml").read_text(encoding="utf-8")
DUMMY = 'class="ocf" provider="pacemaker" type="Dummy"'
ROLE = {
    "without_fencing": WITHOUT_FENCING,
    "default_resource_defaults": {"resource-stickiness": 100},
    "resources": [{"name": "app", "agent": "ocf:pacemaker:Dummy"}],
}


def make_patcher(xml: str, scope: str = "additive", cli: Any = None, secrets: Any = None, **more: Any) -> CibPatcher:
    configuration = convert_configuration({**ROLE, **more})
    return CibPatcher(cli, configuration, secrets or {}, Scope(scope), ["node1", "node2"], xml=describe_xml(xml))


def wrap(section: str, xml: str) -> str:
    """Return a template whose object is in line 3."""
    return f"<configuration>\n<{section}>\n{xml}\n</{section}>\n</configuration>"


def make_set(tag: str, name: str, attributes: str = 'id="s"', rule: str = "") -> str:
    return f'<{tag} {attributes}>{rule}<nvpair id="p" name="{name}" value="1"/></{tag}>'


RULE = '<rule id="r" score="0"><rsc_expression id="e" class="ocf"/></rule>'
ERRORS = [
    ("resources", '<primitive id="a" description="a & b"/>', "the XML is not well-formed"),
    ("resources", "# a comment", "only elements"),
    ("resources", '<primitve id="a"/>', "did you mean 'primitive'"),
    ("resources", f"<primitive {DUMMY}/>", "needs the attribute id"),
    ("resources", f'<primitive id="steadfast-a" {DUMMY}/>', "is reserved"),
    ("resources", f'<primitive id="app-monitor-interval-10s" {DUMMY}/>', "is used twice"),
    ("resources", f'<primitive id="cib-bootstrap-options" {DUMMY}/>', "is used twice"),
    ("resources", f'<primitive id="app" {DUMMY}/>', "has the same name"),
    ("resources", '<bundle id="by-hand"><podman image="a"/></bundle>', "the cluster has a primitive"),
    ("resources", f'<primitive id="gone" {DUMMY}/>', "also in pacemaker_absent|also declared"),
    ("resources", f'<primitive id="a" {DUMMY}>{make_set("instance_attributes", "passwd")}</primitive>', "secrets.a.pa"),
    ("resources", '<primitive id="a" class="ocf" provider="heartbeat" type="IPaddr2"/>', "ip: is required"),
    ("resources", '<bundle id="a"><podman imag="a"/></bundle>', "in bundle a: crm_verify refuses"),
    ("constraints", '<rsc_ticket id="t" rsc="app" ticket="a" loss-policy="x"/>', "in rsc_ticket t: crm_verify"),
    ("constraints", '<rsc_ticket id="t" rsc="ap" ticket="a"/>', "did you mean 'app'"),
    ("constraints", '<rsc_location id="l" rsc="app" node="node9" score="1"/>', "unknown node"),
    ("crm_config", make_set("cluster_property_set", "stonith-enabled"), "is set by the role"),
    ("crm_config", make_set("cluster_property_set", "fencing-enabled"), "is set by the role"),
    ("rsc_defaults", make_set("meta_attributes", "resource-stickiness", rule=RULE), "give it score"),
    ("rsc_defaults", make_set("meta_attributes", "priority"), "Remove it in one place"),
    ("rsc_defaults", make_set("meta_attributes", "priority", 'id="rsc_defaults-meta_attributes"'), "is set twice"),
    ("nodes", f'<node uname="node1">{make_set("utilization", "cpu", rule=RULE)}</node>', "without a rule"),
]


@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize("case", ERRORS)
def test_an_error_names_its_line(case: tuple[str, str, str], new_cib: Element, programs: Any, metadata: Any) -> None:
    section, xml, message = case
    ensure_section(new_cib, "resources").append(fromstring(f'<primitive id="by-hand" {DUMMY}/>'))
    patcher = make_patcher(wrap(section, xml), cli=programs, absent=["gone"], resource_defaults={"priority": 2})
    patcher.agents = metadata
    with pytest.raises(ValidationError, match=message) as error:
        patcher.compare(new_cib)
    assert str(error.value).startswith(("cib.xml:3 ", "pacemaker_absent"))


@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize("scope", ["additive", "full", "refuse_on_drift"])
def test_every_section_is_merged_once(scope: str, new_cib: Element, programs: Any) -> None:
    patcher = make_patcher(EVERY_SECTION, scope, programs)
    merged = patcher.merge(new_cib).cib
    assert programs.verify_cib(merged) == []
    for element in fromstring(EVERY_SECTION).iter("nvpair"):
        assert merged.find(f".//nvpair[@name='{element.get('name')}'][@value='{element.get('value')}']") is not None
    second = patcher.merge(merged)
    assert (second.changes, second.undeclared, to_text(second.cib)) == ((), (), to_text(merged))


def test_a_change_of_any_attribute_is_planned(new_cib: Element) -> None:
    live = make_patcher(EVERY_SECTION).merge(new_cib).cib
    missed = []
    for match in re.finditer(r' (?!id=|uname=|name=)[\w-]+="([^"]*)"', EVERY_SECTION):
        patcher = make_patcher(f"{EVERY_SECTION[: match.end(1)]}7{EVERY_SECTION[match.end(1) :]}")
        try:
            result = patcher.merge(live)
        except ValidationError:
            continue
        if not result.changes or patcher.merge(result.cib).changes:
            missed.append(match[0])
    assert missed == []


def test_no_change_is_planned_with_an_empty_value(new_cib: Element) -> None:
    def make(*options: str) -> list[CibPatcher]:
        operations = (f'<operations><op id="o" name="monitor" {option}/></operations>' for option in options)
        return [make_patcher(wrap("resources", f'<primitive id="a" {DUMMY}>{xml}</primitive>')) for xml in operations]

    for old, new in itertools.permutations(make('interval="1s"', 'interval="2s"', 'interval="1s" timeout="9s"'), 2):
        (change,) = new.merge(old.merge(new_cib).cib).changes
        assert not re.search(r"(=|from|to) (;| |$)", change)


def test_an_entry_is_added_in_front_of_its_like(new_cib: Element) -> None:
    live = make_patcher(EVERY_SECTION).merge(new_cib).cib
    longer = EVERY_SECTION.replace("<port-mapping ", '<port-mapping id="first" port="1"/><port-mapping ')
    assert len(make_patcher(longer).merge(live).cib.findall(".//port-mapping")) == 2


def test_objects_go_with_the_full_scope_or_by_name(new_cib: Element) -> None:
    without = make_patcher("").merge(new_cib).cib
    live = make_patcher(EVERY_SECTION).merge(new_cib).cib
    assert not make_patcher("").merge(live).changes
    remaining = describe_objects(make_patcher("", "full").merge(live).cib).keys() - describe_objects(without)
    assert all(" of node " in label for label in remaining), remaining
    changes = make_patcher("", absent=["shop", "at-night"]).merge(live).changes
    assert sorted(changes) == [
        "removes bundle shop",
        "removes order constraint app-first",
        "removes resource default set at-night",
        "removes resource shop-server",
    ]


def test_variables_refer_to_the_template(new_cib: Element) -> None:
    variables = {
        "without_fencing": "",
        "groups": [{"name": "both", "members": ["app", "worker"]}],
        "locations": [{"resource": name, "node": "node1"} for name in ("shop", "all")],
        "fence_levels": [{"node": "node2", "level": 1, "devices": ["power"]}],
        "acl_users": [{"name": "bob", "roles": ["reader"]}],
    }
    patcher = make_patcher(EVERY_SECTION, "full", secrets={"power": {"snmp_priv": "horse"}}, **variables)
    first = patcher.merge(new_cib)
    assert first.cib.find(".//group[@id='both']/primitive[@id='worker']") is not None
    assert first.cib.find(".//primitive[@id='power']//nvpair[@value='horse']") is not None
    assert not patcher.merge(first.cib).changes
    patcher.secrets = {"power": {"snmp_priv": "staple"}}
    assert patcher.merge(first.cib).changes == ("changes resource power: parameters.snmp_priv is changed",)


@pytest.mark.parametrize("set_id", ["mine", "rsc_defaults-meta_attributes"])
def test_a_default_of_the_role_gives_way(set_id: str, new_cib: Element) -> None:
    patcher = make_patcher(wrap("rsc_defaults", make_set("meta_attributes", "resource-stickiness", f'id="{set_id}"')))
    merged = patcher.merge(make_patcher("").merge(new_cib).cib).cib
    assert len(merged.findall(".//rsc_defaults//nvpair")) == 1
    assert Setup(merged, {}).read_defaults("rsc_defaults") == {"resource-stickiness": "1"}


def test_the_role_renders_it_and_installs_what_its_agents_need(tmp_path: Path) -> None:
    (tmp_path / "my.xml.j2").write_text(
        wrap("resources", '<primitive id="{{ pacemaker_cluster_name }}" class="stonith" type="fence_ipmilan"/>')
    )
    config = make_run(playbook_dir=tmp_path, cib_template="my.xml.j2").check().nodes["node1"].config
    assert 'id="lab"' in config["cib_xml"]["text"]
    assert "ipmitool" in config["packages"]["agents"]
    (tmp_path / "my.xml.j2").write_text(wrap("tags", '<tag id="{{ pacemaker_node_name }}"/>'))
    with pytest.raises(ValidationError, match=r"cib.xml:3 \(rendered from my.xml.j2\): differs from the file of node1"):
        make_run(playbook_dir=tmp_path, cib_template="my.xml.j2").check()


@pytest.mark.parametrize(
    ("state", "is_missing"),
    [('granted="false"', True), ('granted="true" standby="true"', True), ('granted="1"', False)],
)
def test_the_members_of_a_group_wait_for_its_ticket(state: str, is_missing: bool) -> None:
    cib = f"""<cib><configuration>
        <resources><group id="web"><primitive id="vip"/></group><primitive id="a"/></resources>
        <constraints><rsc_ticket id="t" rsc="web" ticket="berlin"/></constraints></configuration>
        <status><tickets><ticket_state id="berlin" {state}/></tickets></status></cib>"""
    assert find_missing_tickets(fromstring(cib)) == ({"web": "berlin", "vip": "berlin"} if is_missing else {})
