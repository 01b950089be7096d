# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action hide_arguments: run a module whose arguments contain secrets. ``meta/runtime.yml`` routes modules here."""

from __future__ import annotations

from typing import Optional

from ansible.plugins.action import ActionBase

from ..module_utils.pipeline.types import Variables
from ..plugin_utils.runtime.no_log import Result, run_hidden


class ActionModule(ActionBase):
    def run(self, tmp: Optional[str] = None, task_vars: Optional[Variables] = None) -> Result:
        result = super().run(tmp, task_vars)
        result = {**result, **run_hidden(self, self._task.action, self._task.args, task_vars or {})}
        # Unlike the keyword no_log, this leaves an error readable.
        if result.pop("has_secrets", False):
            result["_ansible_no_log"] = True
        return result
