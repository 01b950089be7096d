# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_result: record how the work on one cluster has ended, and release its lock."""

from __future__ import annotations

from typing import TypedDict

from ..module_utils.pipeline.operations.site_health import ALL_PASSED
from ..module_utils.pipeline.operations.verbs import VerbResult
from ..plugin_utils.runtime.locks import release_locks
from ..plugin_utils.runtime.output import CHECK_MODE_OUTCOME
from ..plugin_utils.steps.prerequisites import is_dry_run
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin


class TaskResult(TypedDict):
    """See RETURN in ``modules/cluster_result.py``."""

    changed: bool
    result: VerbResult
    #: ``Stage.id`` -> title and text, of this cluster and those before it
    verdicts: dict[str, list[str]]
    #: the same for ``result``
    by_cluster: dict[str, VerbResult]
    #: ``ha_result``
    statistic: object


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> TaskResult:
        if self.request.verb:
            result = self._describe_verb()
        elif self.task_vars.get("__cluster_is_verifying"):
            result = self._describe_verify()
        else:
            result = self._describe_run()
        verdicts = to_builtin(self.task_vars.get("__cluster_result", {}).get("verdicts", {}))
        results = to_builtin(self.task_vars.get("__cluster_result", {}).get("by_cluster", {}))
        statistic: object = result
        # The roles maintain and node go on with this cluster.
        if self.stage and "__maintain_stage" not in self.task_vars and not is_dry_run(self.task_vars):
            release_locks(self.stage["hosts"])
            verdicts[self.stage["id"]] = [f"{self.title} {result['verb']}".strip(), result["health"], result["outcome"]]
            results[self.stage["id"]] = result
            titles = {stage["id"]: stage["title"] for stage in to_builtin(self.task_vars["__cluster_scopes"]["stages"])}
            if len(titles) > 1:
                # A cluster that fails never gets here.
                rows = [
                    {"cluster": title, "failed": name not in results, **results.get(name, {})}
                    for name, title in titles.items()
                ]
                statistic = {"system": self.system.name, "verb": result["verb"], "clusters": rows}
        changed = bool(self._task.check_mode and result["steps"])
        return {
            "changed": changed,
            "result": result,
            "verdicts": verdicts,
            "by_cluster": results,
            "statistic": statistic,
        }

    def _describe_run(self) -> VerbResult:
        plan = self.get_result("plan")
        if "health" in plan["tasks"] and "config" in self.selected_tags:
            return {"verb": "", "steps": [], "health": str(self.task_vars["__cluster_health"]["msg"]), "outcome": ""}
        return {"verb": "", "steps": [], "health": "", "outcome": str(plan.get("outcome", ""))}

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
            "outcome": "No check has failed, but read the warnings above." if health["notes"] else ALL_PASSED,
        }

    def _describe_verb(self) -> VerbResult:
        plan = to_builtin(self.get_result("plan"))
        is_check = bool(self._task.check_mode)
        would_change = is_check and bool(plan["all_steps"])
        outcome = CHECK_MODE_OUTCOME if would_change else plan["outcome"]
        return {
            "system": self.system.name,
            "verb": self.request.verb,
            "check_mode": is_check,
            "steps": plan["all_steps"],
            "warnings": plan["notes"],
            "health": str(self.task_vars["__cluster_health"]["msg"]) if "health" in plan["tasks"] else "",
            "outcome": outcome,
        }
