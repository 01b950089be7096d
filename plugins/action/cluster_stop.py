# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_stop: fail on every host, and print the reason once, with the last host.

Every host has to fail, so that a rescue goes on with all of them. With ``run_once``, Ansible would drop the others.
"""

from __future__ import annotations

from typing import NoReturn, Optional, TypedDict

from ansible.plugins.action import ActionBase

from ..plugin_utils.runtime.ansible_internals import StopError
from ..plugin_utils.runtime.locks import release_locks
from ..plugin_utils.runtime.output import STOPS_ON_ALL_HOSTS, stop_with_reason


class _PlayVariables(TypedDict):
    inventory_hostname: str
    ansible_play_batch: list[str]


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: Optional[_PlayVariables] = None) -> NoReturn:
        """Raise AnsibleActionFail."""
        super().run(tmp, task_vars)
        spec = {"msg": {"type": "str", "required": True}, "batch": {"type": "list", "elements": "str"}}
        arguments = self.validate_argument_spec(argument_spec=spec)[1]
        reason = arguments["msg"]
        if task_vars is None or self._task.run_once:
            stop_with_reason(self, reason)
        # Ansible starts the hosts in order, and drops those that have failed from the batch. All see the same last one.
        batch = arguments["batch"] or task_vars["ansible_play_batch"]
        if batch and task_vars["inventory_hostname"] != batch[-1]:
            raise StopError(f"{STOPS_ON_ALL_HOSTS} {batch[-1]} has the reason.")
        if "__cluster_is_watched" in task_vars:
            # The way back follows, under the same lock. Its last message has the whole reason.
            raise StopError(reason.partition(" -- ")[0])
        release_locks(arguments["batch"] or None)
        stop_with_reason(self, reason)
