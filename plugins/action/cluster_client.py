# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_client: ask the services at the VIPs as a client would, after the states were read."""

from __future__ import annotations

from ..plugin_utils.steps.clients import ask_services
from ..plugin_utils.steps.step import StepAction, StepResult


class ActionModule(StepAction):
    def run_step(self) -> StepResult:
        return {"changed": False, "answers": ask_services(self, "__cluster_state")}
