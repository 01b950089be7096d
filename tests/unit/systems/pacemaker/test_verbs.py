# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans and refusals of the verbs, and what they make of the answers of crm_simulate."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace
from typing import Any
from xml.etree.ElementTree import fromstring

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Request
from module_utils.systems.pacemaker.config.nodes import list_resources_on
from module_utils.systems.pacemaker.read.status import parse_status
from module_utils.systems.pacemaker.verbs.plans import plan_rotate
from module_utils.systems.pacemaker.verbs.predictions import predict_verb
from pacemaker_simulator import Simulator
from pacemaker_variables import NOTHING_PENDING
from pipeline_run import list_turns
from role_tasks import list_turn_tasks

RECORDED = Path(__file__).parent / "recorded"
NO_OBJECTION = {"prediction": {"errors": [], "replica_errors": [], "effects": [], "has_pause": False, "resources": []}}


@pytest.mark.parametrize(
    ("verb", "node", "answers", "error"),
    [
        ("drain", "node2", ["move"], ""),
        ("drain", "node2", ["stop"], "No other node would take over"),
        ("restart", "node2", ["", ""], "would stay on node2"),
        ("move", "node1", ["move", ""], ""),
        ("move", "node1", [""], "web would not run on node1"),
        ("move", "node1", ["move", "move"], "web would leave node1 again at once"),
    ],
)
def test_predictions(verb: str, node: str, answers: list[str], error: str) -> None:
    """``answers``: what each simulation does with the resources of node2."""
    status = parse_status((RECORDED / "status-bookworm-healthy.xml").read_text())
    move = {"source": "node2", "target": "node1", "message": ""}
    moves = (
        [{**move, "resource": name, "action": action} for name in list_resources_on(status, "node2") if action]
        for action in answers
    )
    cib = fromstring((RECORDED / "running.xml").read_text())
    cli: Any = SimpleNamespace(query_cib=lambda: cib, settle=lambda same: same, simulate=lambda _cib: next(moves))
    errors = predict_verb(cli, status, node, verb, "web")["errors"]
    assert error in errors[0] if error else not errors


def test_a_restart_keeps_the_quorum() -> None:
    cluster = Simulator()
    cluster.request = Request(verb="restart")
    assert len(list_turns(cluster.plan(NO_OBJECTION))) == 3
    cluster.machines[2].loaded = {}
    cluster.machines[2].manual_stop = "stopped by hand"
    with pytest.raises(ValidationError, match="loses its quorum"):
        cluster.plan(NO_OBJECTION)


def test_the_last_node_is_not_drained() -> None:
    cluster = Simulator(2)
    cluster.request = Request(verb="drain", node="db1")
    assert not cluster.plan({**NO_OBJECTION, "nodes/db1/standby": True}).rows
    with pytest.raises(ValidationError, match="pacemaker_undrain -e ha_node=db2"):
        cluster.plan({**NO_OBJECTION, "nodes/db2/standby": True})


@pytest.mark.parametrize("steps", range(11))
def test_an_interrupted_rotation_is_finished(steps: int) -> None:
    cluster = Simulator()
    former = cluster.machines[0].key
    cluster.request = Request(verb="rotate")
    cluster.run(steps)
    cluster.run()
    (key,) = {machine.key for machine in cluster.machines}
    assert key != former
    cluster.request = Request()
    assert not cluster.plan().rows


def test_a_rotation_changes_only_secrets_and_asks_before_it_ends_a_login() -> None:
    simulator = Simulator()
    simulator.request = Request(verb="rotate")
    cluster = simulator.check()

    def plan(**validation: object) -> Any:
        validations = {host: {**NOTHING_PENDING, **validation} for host in cluster.nodes}
        return plan_rotate(cluster.add_results(validation=validations))

    assert not plan().consent
    assert "only one password" in plan(pcs_reason="why", new_password="declared").consent
    with pytest.raises(ValidationError, match="Other changes"):
        plan(cib_changes=["web is removed"])


@pytest.mark.parametrize("verb", ["drain", "undrain", "move"])
def test_a_verb_asks_pacemaker_on_its_node(verb: str) -> None:
    cluster = Simulator()
    cluster.request = Request(verb=verb, node="db1")
    prediction = {**NO_OBJECTION["prediction"], "resources": ["web0"]}
    plan = cluster.plan({"prediction": prediction, "nodes/db1/standby": verb == "undrain"})
    assert list_turn_tasks("pacemaker", plan, verb) == [["Ask Pacemaker for the change, and wait until it is done"]]
