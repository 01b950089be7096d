# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action on_controller: run a module on the controller, whatever the inventory says about connections and sudo."""

from __future__ import annotations

from typing import Any, Optional

from ansible.plugins.action import ActionBase

from ..plugin_utils.runtime.ansible_internals import connect_to_controller
from ..plugin_utils.runtime.no_log import run_hidden


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> object:
        """Return the result of the module as it is."""
        variables = connect_to_controller(self, task_vars)
        super().run(tmp, variables)
        module = self._task.args["module"]
        if module != "ansible.builtin.copy":
            return run_hidden(self, module, self._task.args["arguments"], variables)
        task = self._task.copy()
        task.args = dict(self._task.args["arguments"])
        copy = self._shared_loader_obj.action_loader.get(
            module, task, self._connection, self._play_context, self._loader, self._templar, self._shared_loader_obj
        )
        return copy.run(task_vars=variables)
