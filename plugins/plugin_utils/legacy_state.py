# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_state: run the module SYSTEM_info, for tasks that serve all systems."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.steadfast.ha.plugins.plugin_utils.cluster import SYSTEMS, door, plain


class ActionModule(ActionBase):
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        _validated, given = self.validate_argument_spec(
            argument_spec={
                "system": {"type": "str", "required": True, "choices": SYSTEMS},
                "wait": {"type": "float", "default": 0.0},
                "absent": {"type": "list", "elements": "str", "default": []},
                "expected": {"type": "dict", "default": {}},
            }
        )
        system, hostvars = given["system"], (task_vars or {})["hostvars"]
        arguments = {**plain(given["expected"]), "wait": given["wait"]}
        if getattr(door(system, "health"), "WATCHES_PEERS", False):
            names = [hostvars[host].get(f"{system}_node_name") for host in given["absent"] if host in hostvars]
            every = [*given["absent"], *filter(None, names), *arguments.get("absent", ())]
            arguments["absent"] = [str(name).lower() for name in every]
        # in a drill the task is delegated, and only the inventory has the variables of the node
        known = hostvars[self._task.delegate_to] if self._task.delegate_to else task_vars or {}
        for name in getattr(door(system, "health"), "VARIABLES", ()):
            if f"{system}_{name}" in known:
                arguments[name] = plain(self._templar.template(known[f"{system}_{name}"]))
        state = self._execute_module(f"steadfast.ha.{system}_info", module_args=arguments, task_vars=task_vars)
        return {**result, **state}
