# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_client: ask the services as a client would, after the states were read."""

from __future__ import annotations

from ..plugin_utils.steps.clients import ask_services
from ..plugin_utils.steps.results import STATE, ClientResult
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin


class ActionModule(StepAction):
    def run_step(self) -> ClientResult:
        return {"answers": ask_services(self, lambda hosts: to_builtin(STATE.collect(self.task_vars, hosts)))}
