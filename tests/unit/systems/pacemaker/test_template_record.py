# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verify finds a deleted resource of ``pacemaker_cib_template`` by the record that a run has left."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from module_utils.catalogue.rule import apply_rules
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.programs.stored import NewerFormatError
from module_utils.systems.pacemaker.config.template_record import parse_record
from module_utils.systems.pacemaker.rules.template import RULES
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_simulator import Simulator
from pipeline_run import collect_arguments
from rule_examples import pacemaker as examples

DUMMY = 'class="ocf" provider="pacemaker" type="Dummy"'
TEMPLATE = f"""<configuration><resources>
  <group id="reports"><primitive id="report" {DUMMY}/></group>
  <group id="spares">
    <meta_attributes id="m"><nvpair id="n" name="target-role" value="Stopped"/></meta_attributes>
    <primitive id="spare" {DUMMY}/>
  </group>
  <bundle id="shop"><podman image="shop"/></bundle>
</resources></configuration>"""
RECORD = {
    "serial": 1,
    "resources": ["report", "shop", "spare"],
    "started": ["report"],
    "unmanaged": [],
    "locations": [],
}


def plan_record(template: str, present: Any) -> Any:
    """Return the record that a run would write, or None."""
    cluster = Simulator(2, cib_xml=template)
    overrides = {"template_record": present}
    files = cluster.check(overrides).nodes["db1"].config["record_files"]
    assert list(collect_arguments(cluster.plan(overrides), "record")) == (["db1", "db2"] if files else [])
    return parse_record(files[-1]["content"]) if files else None


def test_a_run_records_the_template_once() -> None:
    assert plan_record("", None) is None
    assert plan_record(TEMPLATE, None) == RECORD
    assert plan_record(TEMPLATE, RECORD) is None
    assert plan_record("", RECORD) == {**RECORD, "serial": 2, "resources": [], "started": []}


def test_a_newer_record_is_refused_and_a_damaged_one_is_replaced() -> None:
    with pytest.raises(NewerFormatError, match="a newer version"):
        parse_record(json.dumps({"format": 2}))
    assert [parse_record(text) for text in ("", "{", "[]", '{"format": 1}')] == [None] * 4


def check(directory: Path, records: Any, change: Any = None, **declared: Any) -> Any:
    states = examples.build_cluster(directory, on_all=change).states
    for state, record in zip(states.values(), records):
        state["template_record"] = record
        state["expectation"]["declared"] = declared
    return apply_rules(RULES, collect_facts(PACEMAKER, states, missing={}))


def test_a_deleted_or_stopped_resource_is_found(tmp_path: Path) -> None:
    sound = {**RECORD, "resources": ["web", "web-vip"], "started": ["web-vip"]}
    stop = examples.put("resources/web-vip", target_role="Stopped")
    assert check(tmp_path, [sound, None]).findings == []
    assert check(tmp_path, [{**sound, "started": []}, None], stop).findings == []
    assert [finding.subject for finding in check(tmp_path, [sound, sound], stop).findings] == ["web-vip"]
    findings = check(tmp_path, [None, RECORD]).findings
    assert [(finding.subject, finding.is_outage_now) for finding in findings] == [
        (name, True) for name in RECORD["resources"]
    ]


def test_the_record_of_a_member_that_missed_a_run_does_not_count(tmp_path: Path) -> None:
    assert check(tmp_path, [RECORD, {**RECORD, "serial": 2, "resources": []}]).findings == []


def test_a_template_without_a_record_is_not_checked(tmp_path: Path) -> None:
    assert check(tmp_path, [None, None]).not_checked == []
    assert "no run has recorded" in check(tmp_path, [None, None], has_template=True).not_checked[0].reason
