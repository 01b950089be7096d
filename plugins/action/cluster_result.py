# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_result: print how a verb has ended, and return that as data."""

from __future__ import annotations

from typing import TypedDict

from ..module_utils.pipeline.verbs import VerbResult
from ..plugin_utils.output import print_section
from ..plugin_utils.step import StepAction
from ..plugin_utils.variables import to_builtin


class TaskResult(TypedDict):
    """See RETURN in ``modules/cluster_result.py``."""

    changed: bool
    result: VerbResult


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> TaskResult:
        result = self._describe_verb() if self.request.verb else self._describe_verify()
        if "__maintain_node" not in self.task_vars:
            print_section(f"Result: {self.system.name} {result['verb']}", result["health"], result["outcome"])
        return {"changed": result["check_mode"] and bool(result["steps"]), "result": result}

    def _describe_verify(self) -> VerbResult:
        health = to_builtin(self.task_vars["__cluster_health"])
        return {
            "system": self.system.name,
            "verb": "verify",
            "check_mode": bool(self._task.check_mode),
            "steps": [],
            "warnings": health["notes"],
            "findings": health["findings"],
            "health": health["msg"],
            "outcome": "No check has failed, but read the warnings above."
            if health["notes"]
            else "All checks have passed.",
        }

    def _describe_verb(self) -> VerbResult:
        plan = to_builtin(self.get_result("plan"))
        is_check = bool(self._task.check_mode)
        would_change = is_check and bool(plan["all_steps"])
        outcome = (
            "Nothing was changed. To carry out this plan, run without --check." if would_change else plan["outcome"]
        )
        return {
            "system": self.system.name,
            "verb": self.request.verb,
            "check_mode": is_check,
            "steps": plan["all_steps"],
            "warnings": plan["notes"],
            "health": str(self.task_vars["__cluster_health"]["msg"]) if "health" in plan["tasks"] else "",
            "outcome": outcome,
        }
