# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_facts: gather all facts of the host of ``delegate_to``, unless it has them. It never fails.

If one host of a loop over ``setup`` is down, Ansible prints the facts of all others, with their environments.
"""

from __future__ import annotations

from typing import Any, Optional, TypedDict

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ..plugin_utils.runtime.ansible_internals import get_raw_variables
from ..plugin_utils.runtime.no_log import run_hidden


class TaskResult(TypedDict, total=False):
    """The result of one host."""

    is_down: bool
    ansible_facts: object
    _ansible_no_log: bool


class ActionModule(ActionBase):
    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> TaskResult:
        """The step that needs the host says why it cannot be read."""
        super().run(tmp, task_vars)
        facts = get_raw_variables(task_vars["hostvars"], self._task.delegate_to).get("ansible_facts", {})
        if "all" in facts.get("gather_subset", ()):
            return {"is_down": False}
        try:
            result = run_hidden(self, "ansible.legacy.setup", {}, task_vars)
        except AnsibleError:
            return {"is_down": True}
        return {"is_down": False, "ansible_facts": result.get("ansible_facts", {}), "_ansible_no_log": True}
