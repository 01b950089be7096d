# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules judge a machine as the settings of the run will leave it."""

from __future__ import annotations

import copy
import math
from typing import Any

import pytest
from module_utils.node.machine import apply_settings, drop_unknown
from node_plans import run_steps
from node_platforms import build_state

MACHINE: Any = {
    "sysctl": {"vm.swappiness": "60", "vm.overcommit_memory": "0"},
    "closed_ports": {"udp/694": "firewalld", "tcp/80": "firewalld"},
    "exposures": {},
    "addresses": {"a": ["192.0.2.2"]},
    "update_time": "6:00",
    "clock": [0.0, 0.1],
}


def plan_machine(exposures: Any = (), **variables: Any) -> Any:
    state = {**build_state("EL 9"), "sysctl": MACHINE["sysctl"], "programs": ["nft"]}
    machine = copy.deepcopy(MACHINE)
    planned = apply_settings(machine, exposures, state, run_steps(state, members=["a"], **variables)[1]["a"])
    assert machine == MACHINE
    return planned


def test_without_a_change_the_machine_stays_as_it_was_read() -> None:
    assert plan_machine() == MACHINE


def test_a_kernel_setting_of_the_run_counts() -> None:
    assert plan_machine(sysctl={"vm.swappiness": 1})["sysctl"] == {"vm.swappiness": "1", "vm.overcommit_memory": "0"}


def test_a_port_that_the_run_opens_is_not_closed_and_is_judged_anew() -> None:
    openings = [{"name": "heartbeat", "protocol": "udp", "port": 694, "from": ["a"]}]
    exposures = [{"rule": "x", "port": port, "versions": [4]} for port in ("udp/694", "tcp/80")]
    planned = plan_machine(exposures, manage_firewall=True, openings=openings)
    assert planned["closed_ports"] == {"tcp/80": "firewalld"}
    assert planned["exposures"]["x udp/694"] != planned["exposures"]["x tcp/80"]


@pytest.mark.parametrize(
    ("pending", "unknown"),
    [
        ("network", {"addresses": {}, "closed_ports": {}}),
        ("hostname", {"addresses": {}}),
        ("hosts", {"addresses": {}, "lost_names": []}),
        ("needrestart", {"needrestart_units": []}),
        ("updates", {"update_time": ""}),
        ("time", {"clock": [math.inf, -math.inf]}),
        ("sysctl", {}),
    ],
)
def test_only_what_depends_on_a_pending_step_is_unknown(pending: str, unknown: dict[str, Any]) -> None:
    machine = copy.deepcopy(MACHINE)
    assert drop_unknown(machine, [pending]) == {**MACHINE, **unknown}
    assert machine == MACHINE
