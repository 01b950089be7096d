# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Promotable clones: their monitors, the gate before a demotion, and the start guard."""

from __future__ import annotations

import copy
import struct
import subprocess
import sys
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Request
from module_utils.systems.pacemaker.change.validate import _wait_for_successors
from module_utils.systems.pacemaker.config.cib.agents import Action, Agent
from module_utils.systems.pacemaker.config.cib.elements import to_text
from module_utils.systems.pacemaker.config.cib.schema import parse_duration_ms
from module_utils.systems.pacemaker.config.layout import CIB_DIR_PATH
from module_utils.systems.pacemaker.read.status import parse_status
from module_utils.systems.pacemaker.read.summary import summarize_cib
from module_utils.systems.pacemaker.verbs.predictions import predict_verb
from pacemaker_simulator import Simulator

AGENT = "ocf:heartbeat:pgsqlms"
DATABASE = {"name": "db", "agent": AGENT}
VARIABLES = {
    "without_fencing": "I accept that data may be lost",
    "resources": [{**DATABASE, "agent": "ocf:pacemaker:Stateful"}, {"name": "ip", "agent": "ocf:pacemaker:Dummy"}],
    "clones": [{"name": "ha", "resource": "db", "promotable": True}],
    "colocations": [{"resource": "ip", "with": "ha", "with_role": "Promoted"}],
}


@pytest.mark.parametrize(
    ("declared", "expected"),
    [
        ({}, {"Promoted": 15, "Unpromoted": 16}),
        ({"Promoted": 15, "Unpromoted": 16}, {"Promoted": 15, "Unpromoted": 16}),
        ({"Unpromoted": 15}, {"Promoted": 16, "Unpromoted": 15}),
    ],
)
def test_a_recommended_monitor_gives_way(declared: Any, expected: Any, new_cib: Element, builder: Any) -> None:
    recommended = {"": "15", "Promoted": "15", "Unpromoted": "16"}
    actions = tuple(Action("monitor", interval, role=role) for role, interval in recommended.items())
    builder.metadata = {AGENT: Agent(AGENT, actions=actions)}
    operations = [{"action": "monitor", "role": role, "interval": f"{seconds}s"} for role, seconds in declared.items()]
    variables = {**VARIABLES, "resources": [{**DATABASE, "operations": operations}], "colocations": []}
    monitors = builder.merge(variables, new_cib, secrets={}).cib.iter("op")
    assert {op.get("role"): (parse_duration_ms(op.get("interval")) or 0) / 1000 for op in monitors} == expected


@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize("score", [1000, -1000])
def test_no_step_demotes_without_a_successor(
    score: int, new_cib: Element, builder: Any, programs: Any, settle: Any
) -> None:
    variables = {**VARIABLES, "node_attributes": {"node1": {"master-db": 1001}, "node2": {"master-db": score}}}
    cib = settle(builder.merge(variables, new_cib, secrets={}).cib, "--node-up=node1", "--node-up=node2")
    with programs.write_temporary_file(to_text(cib)) as path:
        status = parse_status(programs.check_output("env", f"CIB_file={path}", "crm_mon", "--output-as=xml"))
    programs.read_status = lambda: status
    programs.query_cib = lambda: copy.deepcopy(cib)
    expected = ["db cannot be promoted on node2: its promotion score is -1000"] if score < 0 else []
    for request in ("node1 drain ", "node1 restart ", "node2 move ", "node2 move ha", "node2 move db"):
        prediction = predict_verb(programs, status, *request.split(" "))
        assert (prediction["errors"], prediction["replica_errors"][:1]) == ([], expected), request
    assert predict_verb(programs, status, "node2", "drain", "")["replica_errors"] == []
    preferred = {
        **variables,
        "locations": [{"resource": "ha", "role": "Promoted", "node": "node2", "score": "INFINITY"}],
    }
    moves = programs.simulate(builder.merge(preferred, cib, secrets={}).cib)
    config: Any = {"params": {"settle_timeout": 0}}
    assert _wait_for_successors(programs, cib, moves, config) == expected


def test_that_refusal_can_be_accepted_for_one_run() -> None:
    states = {"prediction": {"errors": [], "replica_errors": ["why"], "effects": [], "has_pause": False}}
    cluster = Simulator()
    cluster.request = Request(Acceptance(["no-replica-ready"]), "restart")
    with pytest.raises(ValidationError, match="-e ha_accept=no-replica-ready"):
        cluster.plan(states)
    cluster.request = Request(Acceptance(["no-replica-ready"], is_extra=True), "restart")
    assert cluster.plan(states).is_rolling


@pytest.mark.parametrize(
    ("state", "file", "may_start"),
    [
        (6, "x", False),
        (1, "x", False),
        (2, "x", True),
        (6, "backup_label", True),
        (6, "steadfast-pacemaker-may-start", True),
    ],
    ids=["crashed", "stopped by hand afterwards", "demoted", "rebuilt", "permitted"],
)
def test_the_start_guard(
    state: int, file: str, may_start: bool, *, new_cib: Element, builder: Any, tmp_path: Path
) -> None:
    resources = [{**DATABASE, "parameters": {"pgdata": str(tmp_path)}}]
    cib = builder.merge({**VARIABLES, "resources": resources, "colocations": []}, new_cib, secrets={}).cib
    (tmp_path / "cib.xml").write_text(to_text(cib))
    (tmp_path / "global").mkdir()
    (tmp_path / "global/pg_control").write_bytes(struct.pack("16xi", state))
    (tmp_path / file).touch()
    config = Simulator(1, cib_dir=str(tmp_path), resources=resources).check().nodes["db1"].config
    guard = config["agents"][-1]
    assert sum(f"ExecCondition={guard['path'][0]}" in file["text"] for file in config["drop_ins"]) == 2
    (setting,) = [entry for entry in config["agents"] if entry["path"] == [CIB_DIR_PATH]]
    (tmp_path / "cib-dir").write_text(setting["content"])
    script = guard["content"].replace(CIB_DIR_PATH, f"{tmp_path}/cib-dir")
    command = [sys.executable, "-c", script.replace('"/run/', f'"{tmp_path}/'), "unit"]
    result = subprocess.run(command, capture_output=True, check=False, timeout=60)
    assert (result.returncode == 0, result.stderr) == (may_start, b"")
    assert (tmp_path / "steadfast-pacemaker-may-start").exists() == may_start


@pytest.mark.parametrize("agent", ["mysql", "mariadb", "pgsql"])
def test_a_start_of_all_nodes_needs_consent_if_the_agent_compares_no_data(
    agent: str, new_cib: Element, builder: Any
) -> None:
    variables = {**VARIABLES, "resources": [{"name": "db", "agent": f"ocf:heartbeat:{agent}"}], "colocations": []}
    summary = summarize_cib(builder.merge(variables, new_cib, secrets={}).cib)
    states = {"cib/unguarded_databases": summary["unguarded_databases"]}
    cluster = Simulator(2)
    cluster.machines[0].loaded = {}
    assert cluster.plan(states).rows
    cluster.machines[1].loaded = {}
    if agent == "mysql":
        with pytest.raises(ValidationError, match="-e ha_accept=start-promotes-any-node:db"):
            cluster.plan(states)
        cluster.request = Request(Acceptance(["start-promotes-any-node"], is_extra=True))
    assert cluster.plan(states).rows
