# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Options of one's own are allowed. A name that is nearly Pacemaker's is refused until it is accepted."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Request
from module_utils.systems.pacemaker.config.cib.compose import compose_cib
from module_utils.systems.pacemaker.config.cib.existing import ExistingObjects
from module_utils.systems.pacemaker.config.cib.near_misses import describe_near_miss
from module_utils.systems.pacemaker.config.cib.schema import CLONE_META, META, OPERATION_DEFAULTS, PROPERTIES
from pacemaker_simulator import Simulator

APP = {"name": "app", "agent": "ocf:pacemaker:Dummy"}
SET = '<meta_attributes id="s"><nvpair id="p" name="priorty" value="1"/></meta_attributes>'


@pytest.mark.parametrize("known", [META, CLONE_META, OPERATION_DEFAULTS, PROPERTIES])
def test_each_slip_of_one_letter_is_found_and_own_names_pass(known: frozenset[str]) -> None:
    for name in known:
        slips = {name[:index] + name[index + 1 :] for index in range(0, len(name), 3)}
        for slip in {*slips, name.upper(), name.replace("-", "_")} - known:
            assert describe_near_miss(slip, known), slip
    for name in ("owner", "team", "an-attr", "site", "backup-window", "contact", "cost-centre", "ticket"):
        assert not describe_near_miss(name, known), name


@pytest.mark.parametrize(
    ("variables", "name", "place"),
    [
        ({"resources": [{**APP, "meta": {"priorty": 1}}]}, "priorty", r"pacemaker_resources\[app\].meta"),
        ({"resources": [{**APP, "meta": {"clone-max": 1}}]}, "clone-max", "only in another place"),
        ({"resource_defaults": {"stickiness": 1}}, "stickiness", "'resource-stickiness'"),
        ({"properties": {"no-qorum-policy": "stop"}}, "no-qorum-policy", "pacemaker_properties"),
        ({"operation_defaults": {"on_fail": "block"}}, "on_fail", "'on-fail'"),
        ({"cib_xml": f"<configuration>\n<rsc_defaults>{SET}</rsc_defaults></configuration>"}, "priorty", "cib.xml:2"),
    ],
)
def test_a_near_miss_is_refused_until_it_is_accepted(variables: dict[str, Any], name: str, place: str) -> None:
    cluster = Simulator(1)
    cluster.variables.update(variables)
    with pytest.raises(ValidationError, match=f"(?s){place}.*ha_accept.*misspelt-option:{name}"):
        cluster.plan()
    cluster.request = Request(acceptance=Acceptance([f"misspelt-option:{name}"]))
    cluster.plan()


@pytest.mark.parametrize("name", ["stonith_enabled", "no_quorum_policy"])
def test_a_name_that_the_schema_forbids_is_named_before_crm_verify_sees_it(name: str) -> None:
    with pytest.raises(ValidationError, match=f"pacemaker_properties: unknown option '{name}'"):
        compose_cib({"properties": {name: "false"}}, {}, {}, ExistingObjects())
