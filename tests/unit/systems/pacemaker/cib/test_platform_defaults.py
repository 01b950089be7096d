# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a package, Pacemaker or an agent has written is not a choice of the user."""

from __future__ import annotations

from typing import Any
from xml.etree.ElementTree import Element, fromstring

import pytest
from module_utils.systems.pacemaker.config.cib.compose import WITHOUT_FENCING
from module_utils.systems.pacemaker.config.cib.elements import ensure_section
from module_utils.systems.pacemaker.config.cib.export import Export
from module_utils.systems.pacemaker.config.cib.setup import Setup

SCOPES = ("additive", "full", "refuse_on_drift")
ROLE = {"without_fencing": WITHOUT_FENCING, "default_resource_defaults": {"resource-stickiness": 100}}


def add_stickiness(cib: Element, value: str = "1") -> Element:
    """Add the set with which each CIB begins on EL. pcs keeps its ids when it changes the value."""
    pair = f'<nvpair id="build-resource-stickiness" name="resource-stickiness" value="{value}"/>'
    ensure_section(cib, "rsc_defaults").append(
        fromstring(f'<meta_attributes id="build-resource-defaults">{pair}</meta_attributes>')
    )
    return cib


@pytest.mark.parametrize("scope", SCOPES)
@pytest.mark.parametrize(
    "case",
    [
        ("1", {}, "100"),
        ("1", {"resource_defaults": {"resource-stickiness": 7}}, "7"),
        ("1", {"resource_defaults": {"resource-stickiness": 1}}, "1"),
        ("1", {"default_resource_defaults": {}}, "1"),
        ("50", {}, "50"),
    ],
)
def test_stickiness_on_el(builder: Any, new_cib: Element, scope: str, case: tuple[str, dict[str, Any], str]) -> None:
    live_value, variables, expected = case
    first = builder.merge({**ROLE, **variables}, add_stickiness(new_cib, live_value), scope, {})
    assert Setup(first.cib, {}).read_defaults("rsc_defaults") == {"resource-stickiness": expected}
    assert not first.undeclared
    assert not builder.merge({**ROLE, **variables}, first.cib, scope, {}).changes


@pytest.mark.usefixtures("pacemaker_programs")
def test_a_resource_stays_when_its_preferred_node_returns(
    builder: Any, new_cib: Element, programs: Any, settle: Any
) -> None:
    variables = {
        **ROLE,
        "resources": [{"name": "app", "agent": "ocf:pacemaker:Dummy"}],
        "locations": [{"resource": "app", "node": "node1", "score": "50"}],
    }
    as_built_by_2_0 = add_stickiness(
        builder.merge({**variables, "default_resource_defaults": {}}, new_cib, secrets={}).cib
    )
    live = settle(as_built_by_2_0, "--node-up=node2")
    assert [move["action"] for move in programs.simulate(live, "--node-up=node1")] == ["move"]
    assert not programs.simulate(builder.merge(variables, live, secrets={}).cib, "--node-up=node1")


@pytest.mark.parametrize(("value", "expected"), [("1", {}), ("50", {"resource-stickiness": "50"})])
def test_adoption_declares_only_a_choice(builder: Any, new_cib: Element, value: str, expected: dict[str, str]) -> None:
    live = builder.merge({"without_fencing": WITHOUT_FENCING}, new_cib, secrets={}).cib
    export = Export(add_stickiness(live, value), is_exact=True)
    assert export.configuration["resource_defaults"] == expected
    assert not export.not_expressible


@pytest.mark.parametrize("scope", SCOPES)
@pytest.mark.parametrize("name", ["dc-version", "last-lrm-refresh", "cluster-infrastructure", "db_REPL_INFO"])
def test_what_the_cluster_has_written_stays(builder: Any, new_cib: Element, scope: str, name: str) -> None:
    ensure_section(new_cib, "crm_config").append(
        fromstring(f'<cluster_property_set id="s"><nvpair id="p" name="{name}" value="1"/></cluster_property_set>')
    )
    result = builder.merge(ROLE, new_cib, scope, {})
    assert builder.find(result.cib, "crm_config//nvpair[@id='p']").get("value") == "1"
    assert not result.undeclared
