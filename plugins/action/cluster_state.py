# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_state: read a node for the health check, when it has settled."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import ClassVar

from ..module_utils.pipeline.types import Arguments
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.steps.results import HEALTH, HOST, PLAN
from ..plugin_utils.steps.state import USUAL_PARTS, read_common_expectations, read_state
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin

#: before a node is read again: an address may just be moving
_PAUSE_S = 0.5


class ActionModule(StepAction):
    options: ClassVar[Mapping[str, Option]] = {
        "wait": {"type": "float", "default": 10.0},
        "expected": {"type": "dict", "default": {}},
    }

    def run_step(self) -> Arguments:
        params = to_builtin(HOST.get(self.task_vars).get("params"))
        if params is None:
            return {"skipped": True}
        if self.is_verifying:
            parts = [*USUAL_PARTS, "slow"]
            expected = self.arguments["expected"]
            wait = max(self.arguments["wait"], float(self.read_variable("__maintain_wait", 0)))
        else:
            parts = list(USUAL_PARTS)
            expected = to_builtin(PLAN.get(self.task_vars)["expected"].get(self.host, {}))
            wait = self.read_variable(f"{self.system.name}_settle_timeout")
        if "cluster_is_repeated" in self.task_vars:
            wait = HEALTH.get(self.task_vars).get("wait", wait)
            time.sleep(_PAUSE_S)
        state = read_state(self, params, parts, {**expected, **read_common_expectations(self)}, wait)
        return state if state.get("failed") else {**state, "_ansible_no_log": self.is_hidden}
