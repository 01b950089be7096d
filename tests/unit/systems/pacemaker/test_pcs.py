# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When pcs is set up, and that its token goes only to a pcsd that runs."""

from __future__ import annotations

from typing import Any
from unittest.mock import Mock

import pacemaker_simulator
import pytest
from module_utils.systems.pacemaker.change import pcs
from module_utils.systems.pacemaker.config.layout import DEFAULT_LAYOUT
from pacemaker_simulator import Machine, Simulator
from role_tasks import list_tasks


@pytest.mark.parametrize(("running", "is_asked"), [(["a", "b"], True), (["a"], False)])
def test_a_node_without_pcsd_is_not_asked(running: list[str], is_asked: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pcs, "read_text", lambda _path: '"192.0.2.1" "192.0.2.2"')
    config: Any = {
        "params": {"node_name": "a", "layout": DEFAULT_LAYOUT, "hacluster_password": "", "rotates": []},
        "pcs_hosts": {"a": "192.0.2.1", "b": "192.0.2.2"},
        "units": {"pcsd": {"pid": 7, "is_enabled": True}},
        "values": {"present_nodes": ["a", "b"], "pcsd_nodes": running, "reset_reason": ""},
    }
    cli = Mock(try_output=Mock(return_value="a: Online\nb: Online"))
    assert (pcs.check_pcs_setup(cli, config, "") is None) == is_asked
    assert cli.try_output.called == is_asked


@pytest.mark.parametrize(("is_new", "order"), [(True, ["pcs", "join"]), (False, ["join", "pcs"])])
def test_only_a_new_cluster_sets_up_pcs_while_it_waits_for_its_election(
    is_new: bool, order: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = Simulator(2)
    if is_new:
        cluster.machines = [Machine(machine.name, machine.addresses) for machine in cluster.machines]
    cluster.machines[0].loaded = {}
    monkeypatch.setitem(pacemaker_simulator.NOTHING_PENDING, "pcs_reason", "pcs does not reach all nodes")
    plan = cluster.plan()
    phases = [step.phase.key.removesuffix("_login") for step in plan.steps if step.host == "db1"]
    assert [phase for phase in phases if phase in order] == order
    assert ("pcs" in list_tasks("pacemaker", plan)) != is_new, "change.yml would set it up again"
