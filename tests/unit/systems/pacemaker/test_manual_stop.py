# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node on which an operator has stopped the cluster software stays stopped, and is not fenced by a run."""

from __future__ import annotations

from typing import Any

import pytest
from checkup_world import judge_states
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Plan
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_simulator import Simulator, judge
from pacemaker_variables import NOTHING_PENDING
from pipeline_run import decide, list_messages, list_turns
from role_tasks import list_tasks

STOP_MESSAGE = "corosync.service was stopped by hand"
UNCLEAN = {"online": False, "unclean": True, "standby": False, "maintenance": False, "pending": False}


def stop_nodes(count: int, stopped: int = 1, **changes: Any) -> Simulator:
    """Return a cluster whose last nodes were stopped by hand."""
    cluster = Simulator(count)
    for machine in cluster.machines[-stopped:]:
        machine.loaded = {}
        machine.manual_stop = STOP_MESSAGE
    cluster.variables.update(changes)
    return cluster


def plan_with_validation(cluster: Simulator, **validation: Any) -> Plan:
    plan_input = cluster.check()
    validations = {host: {**NOTHING_PENDING, **validation} for host in plan_input.nodes}
    return PACEMAKER.plan_change(plan_input.add_results(validation=validations))


def test_a_stopped_node_is_a_warning_unless_it_is_unclean() -> None:
    cluster = stop_nodes(3)
    plan = cluster.plan()
    states = cluster.check().states
    assert (plan.rows, plan.expected["db1"]) == ([], {"expected_nodes": ["db1", "db2"]})
    assert f"db3: {STOP_MESSAGE}" in judge(states)[1][0]
    assert judge(states)[1][0] in list_messages(decide(PACEMAKER, cluster.check()))
    assert "db3" not in "".join(judge(states)[0])
    assert "db3 is unclean" in "".join(judge(cluster.check({"nodes/db3": UNCLEAN}).states)[0])


def test_a_stopped_node_gets_its_files_and_no_start() -> None:
    cluster = stop_nodes(3, totem={"token": 5000})
    assert [step.action for step in cluster.run().rows if step.node == "db3"] == ["write corosync.conf"]
    assert (cluster.machines[2].conf, cluster.machines[2].loaded) == (cluster.machines[0].conf, {})
    assert cluster.check().nodes["db3"].config["change"]["services"] == []
    assert list_turns(plan_with_validation(cluster, upgrades=["pacemaker"])) == ["db2", "db1"]


@pytest.mark.parametrize(
    ("count", "changes", "validation"), [(3, {"cluster_name": "other"}, {}), (2, {}, {"restart_reasons": ["why"]})]
)
def test_a_cluster_that_would_fence_a_stopped_node_does_not_start(count: int, changes: Any, validation: Any) -> None:
    with pytest.raises(ValidationError, match=f"would fence db{count} or wait for it"):
        plan_with_validation(stop_nodes(count, **changes), **validation)


def test_a_cluster_that_was_stopped_as_a_whole_serves_no_client() -> None:
    cluster = stop_nodes(2, stopped=2)
    assert list_tasks("pacemaker", plan_with_validation(cluster, cib_changes=["adds resource web"])) == []
    errors = judge_states(PACEMAKER, cluster.check().states).errors
    assert [(finding.rule, finding.stake) for finding in errors] == [("member-stopped", "service")] * 2


@pytest.mark.parametrize("service", ["pcsd", "qdevice"])
def test_a_helper_that_was_stopped_alone_stays_stopped(service: str) -> None:
    cluster = Simulator(2, qdevice={"host": "10.9.9.9", "algorithm": "ffsplit", "tls": "off"})
    plan_input = cluster.check(
        {"stopped_helpers": {service: STOP_MESSAGE}, "corosync/device": "Connected" if service == "pcsd" else ""}
    )
    config = plan_input.nodes["db1"].config
    assert config["values"]["is_pcsd_stopped"] == (service == "pcsd")
    errors, warnings = judge(plan_input.states)
    assert ("qdevice" in config["change"]["services"], bool(config["pcs_hosts"])) == (
        service == "pcsd",
        service != "pcsd",
    )
    assert f"db1, db2: {STOP_MESSAGE}" in warnings[0]
    assert "quorum device" not in "".join(errors)
