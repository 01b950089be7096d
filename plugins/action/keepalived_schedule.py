# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action keepalived_schedule: decide about a reload of all nodes at the same moment. Runs once; errors are returned."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import ClassVar, TypedDict

from ..module_utils.pipeline.types import Variables
from ..module_utils.pipeline.variables.options import Option
from ..module_utils.systems.keepalived.change.phases import Phase
from ..module_utils.systems.keepalived.change.synchronized import (
    Clock,
    Timers,
    check_clocks,
    check_timers,
    choose_reload_time,
    judge_cancellation,
)
from ..plugin_utils.runtime.output import print_warning
from ..plugin_utils.steps.results import PLAN, Registered
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin


class Schedule(TypedDict, total=False):
    """See RETURN in ``modules/keepalived_schedule.py``."""

    moment: int
    error: str


#: in tasks/synchronized_reload.yml
_CLOCK = Registered[Variables]("__keepalived_clock")
_SCHEDULE = Registered[Schedule]("__keepalived_schedule")
_TIMER = Registered[Variables]("__keepalived_timer_set")
_CANCELLED = Registered[Variables]("__keepalived_cancelled")


class ActionModule(StepAction):
    _requires_connection = False
    options: ClassVar[Mapping[str, Option]] = {
        "step": {"type": "str", "required": True, "choices": ["clocks", "timers", "cancellation"]}
    }

    def run_step(self) -> Schedule:
        own_steps = to_builtin(PLAN.get(self.task_vars)["steps"][self.task_vars["inventory_hostname"]])
        hosts = [str(host) for host in own_steps[Phase.RELOAD_TOGETHER.key]["hosts"]]
        present = [host for host in hosts if host in self.task_vars["ansible_play_hosts"]]
        if self.arguments["step"] == "clocks":
            now = int(time.time())
            readings = _CLOCK.collect(self.task_vars, present)
            clocks = {host: Clock(*map(int, result["stdout"].split())) for host, result in readings.items()}
            return {"moment": choose_reload_time(clocks, now), "error": check_clocks(clocks, now)}
        moment = int(_SCHEDULE.get(self.task_vars)["moment"])
        timers: Timers = {
            host: int(result["stdout"])
            if result.get("rc") == 0
            else str(result.get("stderr") or result.get("msg")).rstrip(".")
            for host, result in _TIMER.collect(self.task_vars, present).items()
        }
        if self.arguments["step"] == "timers":
            return {"error": check_timers(hosts, timers, moment)}
        answers = _CANCELLED.collect(self.task_vars, present)
        cancelled = {host: result["stdout"] == "cancelled" for host, result in answers.items() if result.get("stdout")}
        must_load, message = judge_cancellation(hosts, timers, moment, cancelled)
        if must_load:
            print_warning(message)
        return {"error": "" if must_load else message}
