# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When the failure of a check counts against a unit, and how that unit is then ended."""

from __future__ import annotations

from dataclasses import replace
from typing import Any
from unittest.mock import Mock

import pytest
from module_utils.daemon.config.model import Group, HealthCheck, Service
from module_utils.daemon.host.process.worker import Outcome, Task
from module_utils.daemon.host.resources.agents import AgentPaths
from module_utils.daemon.host.resources.groups import Groups
from module_utils.daemon.host.resources.health_checks import HealthChecks
from module_utils.daemon.host.resources.services import Services
from module_utils.daemon.protocol.clock import SECOND
from module_utils.daemon.protocol.events import CheckReport, CheckState

from simulator.samples import build_sample

GROUP = Group("db", "n1", (Service("db"), Service("web")))


class Machine:
    """Has two running units and one check. A stop takes a second."""

    def __init__(self, loop: Any) -> None:
        self.loop = loop
        self.outcome = Outcome(0)
        self.pids = {"db.service": 7, "web.service": 8}
        self.changes: list[tuple[str, str]] = []
        self.reports: list[CheckReport] = []
        base = build_sample(groups=(GROUP,))
        checks = (HealthCheck("db", "command", ("/check",)),)
        settings = replace(base.settings, monitor_interval_ms=2000, health_checks=checks)
        self.services = Services(loop, self, report=Mock(), save=Mock(), log=Mock())
        files = Mock(is_executable=lambda _path: False, is_masked=lambda _unit: False)
        self.services.configure(GROUP.services(), AgentPaths(files), settings)
        self.services.adopt(GROUP.services())
        self.services.start_monitoring()
        HealthChecks(loop, Mock(run=self.run), self.services, self.reports.append).configure(
            replace(base, settings=settings), systemd=False
        )
        assert self.wait(5) is CheckState.PASSING

    def run(self, task: Task, done: Any) -> int:
        unit = task.argv[-1]
        if unit == "/check":
            outcome = self.outcome
        elif "show" in task.argv:
            outcome = Outcome(0, f"MainPID={self.pids[unit]}\nActiveState={'active' if self.pids[unit] else 'failed'}")
        else:
            self.changes.append((task.argv[1], unit))
            self.pids[unit] = 0
            outcome = Outcome(0 if task.timeout_s > 1 else None)
        self.loop.call_at(self.loop.now(), lambda: done(outcome))
        return 0

    def wait(self, seconds: int) -> CheckState:
        self.loop.run_until(self.loop.now() + seconds * SECOND)
        return self.reports[-1].results[0].state


def test_a_restart_by_hand_gets_a_start_period(virtual: Any) -> None:
    machine = Machine(virtual)
    machine.outcome = Outcome(1)
    machine.pids["web.service"] = 9
    assert machine.wait(30) is CheckState.STARTING
    assert machine.wait(10) is CheckState.FAILING


@pytest.mark.parametrize("outcome", [Outcome(127), Outcome(217), Outcome(1, "Failed to connect to bus")])
def test_a_check_that_cannot_run_is_reported_and_kills_nothing(virtual: Any, outcome: Outcome) -> None:
    machine = Machine(virtual)
    machine.outcome = outcome
    assert machine.wait(60) is CheckState.PASSING
    assert machine.reports[-1].results[0].error


def test_only_the_last_service_is_killed(virtual: Any) -> None:
    machine = Machine(virtual)
    groups = Groups(virtual, machine, Mock(), Mock(), machine.services, report=Mock(), log=Mock())
    groups.configure([GROUP])
    groups.mark_hung("db")
    groups.stop_services("db")
    machine.wait(1)
    assert machine.changes == [*((verb, "web.service") for verb in ("stop", "kill", "stop")), ("stop", "db.service")]
