# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_wait: wait until one node is healthy. If it is not, the result has a ``msg``."""

from __future__ import annotations

from collections.abc import Mapping
from typing import ClassVar

from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.steps.results import HOST, PLAN, TaskResult
from ..plugin_utils.steps.state import read_common_expectations, read_state
from ..plugin_utils.steps.step import StepAction, explain_failure
from ..plugin_utils.variables.resolve import to_builtin


class ActionModule(StepAction):
    options: ClassVar[Mapping[str, Option]] = {
        "seconds": {"type": "float"},
        "expected": {"type": "dict", "default": {}},
    }

    def run_step(self) -> TaskResult:
        params = to_builtin(HOST.get(self.task_vars)["params"])
        expected = {**read_common_expectations(self), **self.arguments["expected"]}
        wait = self.arguments["seconds"] or self.read_variable(f"{self.system.name}_settle_timeout")
        state = read_state(self, params, ["runtime"], expected, wait)
        if state.get("failed"):
            return {"failed": True, "msg": explain_failure(state)}
        # A service that was down before must not stop the play that may repair it.
        inherited = PLAN.get(self.task_vars)["baseline"]["problems"].get(self.host, [])
        problems = [problem for problem in state["problems"] if problem not in inherited]
        return {"msg": f"{'; '.join(problems)}. See {self.system.logs} on this node."} if problems else {}
