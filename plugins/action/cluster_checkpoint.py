# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_checkpoint: runs the module with what the plan has for this host. The arguments are not logged."""

from __future__ import annotations

from collections.abc import Mapping
from typing import ClassVar

from ..module_utils.pipeline.types import Arguments
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.runtime.connection import watch_connection
from ..plugin_utils.steps.results import PLAN
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin


class ActionModule(StepAction):
    options: ClassVar[Mapping[str, Option]] = {"step": {"type": "str", "required": True}, "restore": {"type": "dict"}}

    def run_step(self) -> Arguments:
        watch_connection(self)
        plan = PLAN.get(self.task_vars)
        arguments = {**self.arguments, "name": plan["checkpoint"]}
        if arguments["step"] == "save":
            arguments["change"] = plan["transaction"]["change"]
            arguments["scope"] = plan["transaction"]["scopes"][self.host]
        result = self.run_module("steadfast.ha.cluster_checkpoint", to_builtin(arguments))
        return {**result, "_ansible_no_log": self.is_hidden} if result.get("difference") else result
