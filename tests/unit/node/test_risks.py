# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that would hit several members at once."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.host import machine as host_machine
from module_utils.node import risks
from module_utils.pipeline.types import Cluster, build_nodes


@pytest.mark.parametrize(
    ("machines", "updating", "is_staggered", "rule"),
    [
        ("12", "a", False, ""),
        ("11", "", False, "one-machine"),
        ("12", "ab", False, "simultaneous-updates"),
        ("12", "ab", True, ""),
    ],
)
def test_a_rule_warns(machines: str, updating: str, is_staggered: bool, rule: str) -> None:
    states: Any = {
        host: {"machine_id": machine, "host_firewall": {"name": ""}, "has_automatic_updates": host in updating}
        for host, machine in zip("ab", machines)
    }
    params: Any = {host: {"members": list(states), "clusters": {}, "stagger_updates": is_staggered} for host in states}
    findings = risks.find_risks(Cluster(list(states), build_nodes(params, states)))
    assert [finding.rule for finding in findings] == ([rule] if rule else [])


@pytest.mark.parametrize(("days", "timer_status", "expected"), [("1", 0, True), ("0", 0, False), ("1", 3, False)])
def test_debian_installs_updates_if_the_setting_and_the_timer_are_on(
    monkeypatch: pytest.MonkeyPatch, days: str, timer_status: int, expected: bool
) -> None:
    results = {"apt-config": (0, f"DAYS='{days}'\n", ""), "systemctl": (timer_status, "", "")}
    with monkeypatch.context() as patch:
        patch.setattr("os.path.exists", lambda path: path == "/usr/bin/unattended-upgrade")
        assert bool(host_machine.list_update_timers(lambda command: results[command[0]])) is expected
