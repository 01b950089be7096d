# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_result: record how the work on one cluster has ended, and release its lock."""

from __future__ import annotations

from ..module_utils.pipeline.operations.site_health import ALL_PASSED
from ..module_utils.pipeline.operations.verbs import VerbResult
from ..plugin_utils.runtime.ansible_internals import get_raw_variables
from ..plugin_utils.runtime.locks import release_locks
from ..plugin_utils.runtime.output import CHECK_MODE_OUTCOME
from ..plugin_utils.steps.passes import enter_each_stage
from ..plugin_utils.steps.results import (
    END,
    HEALTH,
    PLAN,
    SCOPES,
    ClusterVerdict,
    EndResult,
    HealthResult,
    PlanResult,
    Stage,
)
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> EndResult:
        # The result replaces that of each host in the play. In a site, they come from different earlier plays.
        hosts = self.task_vars["ansible_play_batch"] if "__site_layer" in self.task_vars else [self.host]
        earlier = END.collect(self.task_vars, hosts).values()
        verdicts = to_builtin({name: verdict for entry in earlier for name, verdict in entry["verdicts"].items()})
        end = EndResult(changed=False, verdicts=verdicts, statistic={}, ended=[], pending_hosts=[])
        for action in enter_each_stage(self):
            if action.has_ended():
                action.add_result(end)
        stages: list[Stage] = to_builtin(SCOPES.get(self.task_vars).get("stages", []))
        due = [stage for stage in stages if not (stage["may_change"] and stage["id"] in end["ended"])]
        end["due_hosts"] = [host for stage in due for host in stage["hosts"]]
        return end

    def has_ended(self) -> bool:
        """In a pass, a cluster may have stopped, or still need its turn."""
        if not self.current_pass:
            return True
        if not self.is_verifying:
            return not PLAN.get(self.task_vars)["is_due"]
        salt = SCOPES.get(self.task_vars)["salt"]
        hostvars = self.task_vars["hostvars"]
        return any(get_raw_variables(hostvars, host).get("__cluster_verified") == salt for host in self.hosts)

    def add_result(self, end: EndResult) -> None:
        """Add the result of this cluster, and release its lock."""
        plan: PlanResult = to_builtin(PLAN.get(self.task_vars))
        health: HealthResult = to_builtin(HEALTH.get(self.task_vars))
        if self.is_verifying:
            result = self._describe_verify(health)
        else:
            result = self._describe_change(plan, health["msg"] if plan["checks"] else "")
        end["changed"] = self.is_check_mode and bool(result["steps"])
        end["statistic"] = result
        end["ended"] += [self.stage["id"]] if self.stage else []
        end["pending_hosts"] += plan.get("pending_hosts", [])
        # The role maintain goes on with this cluster.
        if not self.stage or "__maintain_stage" in self.task_vars:
            return
        release_locks(self.stage["hosts"])
        verdicts = end["verdicts"]
        verdicts[self.stage["id"]] = ClusterVerdict(
            system=self.system.name,
            hosts=self.stage["hosts"],
            title=f"{self.title} {result['verb']}".strip(),
            notes=health["notes"] if self.is_verifying else [],
            result=result,
        )
        titles = {str(stage["id"]): str(stage["title"]) for stage in SCOPES.get(self.task_vars)["stages"]}
        if len(titles) > 1:
            # A cluster that fails never gets here.
            rows = [
                {
                    "cluster": title,
                    "failed": name not in verdicts,
                    **(verdicts[name]["result"] if name in verdicts else {}),
                }
                for name, title in titles.items()
            ]
            end["statistic"] = {"system": self.system.name, "verb": result["verb"], "clusters": rows}

    def _describe_verify(self, health: HealthResult) -> VerbResult:
        return {
            "system": self.system.name,
            "verb": "verify",
            "check_mode": self.is_check_mode,
            "steps": [],
            "warnings": health["warned"],
            "findings": health["findings"],
            "health": health["msg"],
            "outcome": "No check has failed, but read the warnings above." if health["warned"] else ALL_PASSED,
        }

    def _describe_change(self, plan: PlanResult, health: str) -> VerbResult:
        if not self.request.verb:
            return {"verb": "", "steps": [], "health": health, "outcome": "" if health else plan.get("outcome", "")}
        return {
            "system": self.system.name,
            "verb": self.request.verb,
            "check_mode": self.is_check_mode,
            "steps": plan["all_steps"],
            "warnings": plan["notes"],
            "health": health,
            "outcome": CHECK_MODE_OUTCOME if self.is_check_mode and plan["all_steps"] else plan["outcome"],
        }
