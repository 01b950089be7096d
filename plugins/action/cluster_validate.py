# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_validate: run the module SYSTEM_validate with the rendered files, and show no secret."""

from __future__ import annotations

from ..module_utils.pipeline.templates import mask_likely_secrets, mask_secrets
from ..plugin_utils import prerequisites
from ..plugin_utils.step import SKIPPED, StepAction, StepResult
from ..plugin_utils.variables import to_builtin


def _describe_failure(*texts: object) -> str:
    return " ".join(str(text).strip() for text in texts if text)


class ActionModule(StepAction):
    def run_step(self) -> StepResult:
        rendered = to_builtin(self.get_result("render"))
        if not rendered:
            return SKIPPED
        secrets = rendered["secrets"]
        if self.system.validate_on_controller:
            result = {"validation": self.system.validate_on_controller(rendered["config"])}
        else:
            result = self.run_module(f"steadfast.ha.{self.system.name}_validate", {"config": rendered["config"]})
        if result.get("failed"):
            return {
                "failed": True,
                "msg": mask_secrets(_describe_failure(result.get("msg"), result.get("module_stderr")), secrets),
            }
        validation = to_builtin(result["validation"])
        for key in ("errors", "warnings", "diffs"):
            validation[key] = [mask_secrets(text, secrets) for text in validation[key]]
        validation["diffs"] = [mask_likely_secrets(diff) for diff in validation["diffs"]]
        for unmet in validation["unmet"]:
            unmet["message"] = mask_secrets(unmet["message"], secrets)
        # In check mode no later task runs, so this one reports what would change. Otherwise the plan shows the diffs.
        if not self._task.check_mode or prerequisites.is_dry_run(self.task_vars):
            return {"changed": False, "validation": validation}
        diffs = [{"prepared": diff} for diff in validation["diffs"] if self._task.diff]
        return {"changed": validation["is_pending"], "validation": validation, "diff": diffs}
