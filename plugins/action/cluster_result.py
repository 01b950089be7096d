# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_result: print how a verb has ended, and return that as data."""

from __future__ import annotations

from typing import TypedDict

from ansible.utils.display import Display

from ..module_utils.pipeline.verbs import VerbResult
from ..plugin_utils.step import StepAction
from ..plugin_utils.variables import to_builtin


class TaskResult(TypedDict):
    """See RETURN in ``modules/cluster_result.py``."""

    changed: bool
    result: VerbResult


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> TaskResult:
        plan, is_check = to_builtin(self.get_result("plan")), bool(self._task.check_mode)
        would_change = is_check and bool(plan["all_steps"])
        outcome = (
            "Nothing was changed. To carry out this plan, run without --check." if would_change else plan["outcome"]
        )
        if outcome and "__maintain_node" not in self.task_vars:
            Display().display(outcome)
        result: VerbResult = {
            "system": self.system.name,
            "verb": self.request.verb,
            "check_mode": is_check,
            "steps": plan["all_steps"],
            "warnings": plan["notes"],
            "health": str(self.task_vars["__cluster_health"]["msg"]) if "health" in plan["tasks"] else "",
            "outcome": outcome,
        }
        return {"changed": would_change, "result": result}
