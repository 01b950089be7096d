# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action health_command: pack the command steadfast-health, and install it with the settings that the plan has."""

from __future__ import annotations

from ..module_utils.health.plan import Installation, list_files
from ..module_utils.pipeline.phases import SharedPhase
from ..module_utils.pipeline.types import Arguments
from ..plugin_utils.steps.results import PLAN
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin


class ActionModule(StepAction):
    def run_step(self) -> Arguments:
        """The task has no arguments, because the settings can have a password."""
        steps = PLAN.get(self.task_vars)["steps"][self.host]
        installation: Installation = to_builtin(steps[SharedPhase.HEALTH_COMMAND.key])
        return self.run_module("steadfast.ha.health_command", {**installation, "files": list_files()})
