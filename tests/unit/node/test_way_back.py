# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings that shut clients or Ansible out, and their way back."""

from __future__ import annotations

from typing import Any

import node_platforms
import pytest
from module_utils.node import layout, plan, way_back
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.plan import Step
from node_plans import make_plan, run_steps, simulate_run
from role_tasks import list_node_tasks

EVERYONE = ["0.0.0.0/0"]
OFFICE = ["10.1.0.0/16"]


def open_port(sources: list[str], port: int = 80) -> dict[str, Any]:
    opening = {"name": "web", "protocol": "tcp", "port": port, "from": sources}
    return {"manage_firewall": True, "firewall_openings": [opening]}


def build_serving(**variables: Any) -> Any:
    state = node_platforms.build_state("Debian 12")
    simulate_run(state, **variables)
    return {**state, "daemons": ["keepalived.service"], "listening_ports": [80]}


@pytest.mark.parametrize("before", [open_port(EVERYONE), open_port([*OFFICE, "10.2.0.0/16"]), {}])
def test_fewer_sources_for_a_service_need_consent(before: Any) -> None:
    state = build_serving(**before)
    with pytest.raises(ValidationError, match="ha_accept=shuts-out-clients:80"):
        make_plan(state, **open_port(OFFICE))
    assert make_plan(state, accept=["shuts-out-clients:80"], **open_port(OFFICE)).changes


@pytest.mark.parametrize(
    ("before", "state"),
    [(open_port(["10.1.2.0/24"]), {}), ({}, {"listening_ports": []}), ({}, {"daemons": []})],
    ids=["more sources", "no service", "first run"],
)
def test_no_consent_is_needed_where_no_client_loses_its_service(before: Any, state: Any) -> None:
    assert make_plan({**build_serving(**before), **state}, **open_port(OFFICE)).changes


def test_only_a_change_that_could_cut_ansible_off_has_a_timer() -> None:
    state = build_serving()
    state["connection"] = {}
    state["sysctl"] |= {"net.ipv4.conf.all.arp_ignore": "0", "vm.swappiness": "60"}
    changes = [open_port(OFFICE, 22), {"sysctl": {"net.ipv4.conf.all.arp_ignore": "8"}}]
    changes += [open_port(EVERYONE), {"sysctl": {"vm.swappiness": "1"}}]
    runs = [run_steps(state, **variables) for variables in changes]
    assert [list(configs["a"]["timers"]) for _steps, configs in runs] == [["first"], ["first"], [], []]
    assert ["sysctl", "--write", "net.ipv4.conf.all.arp_ignore=0"] in runs[1][1]["a"]["timers"]["first"]["guard"][
        "back"
    ]
    assert list_node_tasks(runs[0][0])


def test_the_way_back_reopens_the_firewall_first_and_restores_it_last() -> None:
    state = build_serving(**open_port(EVERYONE))
    config = run_steps(state, accept=["shuts-out-clients"], **open_port(OFFICE))[1]["a"]
    scope, saved = way_back.describe_scope(config, None)
    assert {layout.OPENINGS, layout.RECORD} <= set(scope["files"])
    difference: Any = {"changed": [layout.OPENINGS, "/etc/keepalived/keepalived.conf"], "kernel_settings": []}
    (reopening,) = way_back.plan_reopening("a", difference, saved)
    assert all(source in str(reopening.arguments) for source in (*EVERYONE, *OFFICE))
    (restoring,) = way_back.plan_restoring("a", difference, saved)
    assert restoring.arguments["paths"] == [layout.OPENINGS]
    assert restoring.arguments["commands"] == [
        ["systemctl", verb, layout.FIREWALL_UNIT] for verb in ("enable", "restart")
    ]


@pytest.mark.parametrize(("serving", "first"), [("a", "bc"), ("abc", "c")])
def test_the_settings_go_to_the_standbys_first_or_to_one_node(serving: str, first: str) -> None:
    steps = [Step(plan.Phase.SETTINGS, host, "set kernel settings") for host in "abcd"]
    watches = way_back.plan_watches(steps, "abc", serving)
    assert [step.host for step in watches] == list("abc")
    assert [step.host for step in watches if step.phase is way_back.Phase.WATCH] == list(first)
