# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action pacemaker_migration_plan: decide the next step from the reports of all hosts. It runs once."""

from __future__ import annotations

from typing import Any, Optional

from ansible.plugins.action import ActionBase

from ..module_utils.systems.pacemaker.verbs.migration.plan import FIRST_STEPS, Decision, Situation, decide_step
from ..plugin_utils.runtime.output import print_warning
from ..plugin_utils.variables.resolve import to_builtin

_OPTIONS = {
    "goal": {"type": "str", "required": True, "choices": list(FIRST_STEPS)},
    "members": {"type": "list", "elements": "str", "required": True},
    "absent": {"type": "list", "elements": "str", "default": []},
    "last": {"type": "dict", "default": {}},
}


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> dict[str, Decision]:
        """Return the next step of the migration from heartbeat to Pacemaker."""
        super().run(tmp, task_vars)
        arguments = to_builtin(self.validate_argument_spec(argument_spec=_OPTIONS)[1])
        last = arguments["last"] if arguments["last"].get("step", "end") != "end" else None
        # A host that has failed or was not reached has left the play.
        hosts = task_vars["ansible_play_hosts"] if last else []
        reports = {str(host): to_builtin(task_vars["hostvars"][host]["__migration_node"]["report"]) for host in hosts}
        situation = Situation(arguments["members"], arguments["absent"], reports, bool(self._task.check_mode))
        decision = decide_step(arguments["goal"], last, situation)
        if decision["warning"]:
            print_warning(decision["warning"])
        return {"decision": decision}
