# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action keepalived_schedule: decide about a reload of all nodes at the same moment. Runs once; errors are returned."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import ClassVar, TypedDict

from ..module_utils.systems.keepalived.change.synchronized import Clock, check_clocks, check_timers, choose_reload_time
from ..plugin_utils.results import read_results
from ..plugin_utils.step import StepAction
from ..plugin_utils.variables import Option


class Schedule(TypedDict, total=False):
    """See RETURN in ``modules/keepalived_schedule.py``."""

    moment: int
    error: str


class ActionModule(StepAction):
    _requires_connection = False
    options: ClassVar[Mapping[str, Option]] = {"moment": {"type": "int"}}

    def run_step(self) -> Schedule:
        hosts = [str(host) for host in self.get_result("plan")["details"]["reloading"]]
        present = [host for host in hosts if host in self.task_vars["ansible_play_hosts"]]
        now = int(time.time())
        if self.arguments["moment"] is None:
            readings = read_results(self, "__keepalived_clock", present)
            clocks = {host: Clock(*map(int, result["stdout"].split())) for host, result in readings.items()}
            return {"moment": choose_reload_time(hosts, now), "error": check_clocks(clocks, now)}
        failures = {
            host: None if result.get("rc") == 0 else str(result.get("stderr") or result.get("msg")).rstrip(".")
            for host, result in read_results(self, "__keepalived_timer_set", present).items()
        }
        return {"error": check_timers(hosts, failures, self.arguments["moment"], now)}
