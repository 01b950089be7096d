# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_lock: take the lock of a system on the host of ``delegate_to``. It runs once, so it never fails."""

from __future__ import annotations

from typing import Any, Optional, TypedDict

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.pipeline.operations.lock import parse_holder, parse_trace
from ..plugin_utils.runtime.connection import watch_connection
from ..plugin_utils.runtime.locks import build_lock, find_lost_lock, is_kept, keep_lock, release_locks
from ..plugin_utils.runtime.output import print_warning
from ..plugin_utils.steps.results import HOST


class TaskResult(TypedDict, total=False):
    """The result of one member."""

    #: why the run has to stop: this member or an earlier one has the lock of another run, or a lock is lost
    error: str
    #: whether another run may have had the lock since this one has read the member
    is_outdated: bool


class ActionModule(ActionBase):
    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> TaskResult:
        """Take the lock. A member that cannot take it blocks nothing. Without ``system``, only check the locks."""
        super().run(tmp, task_vars)
        spec = {
            "system": {"type": "str"},
            "hosts": {"type": "list", "elements": "str", "default": []},
            "error": {"type": "str", "default": ""},
        }
        arguments = self.validate_argument_spec(argument_spec=spec)[1]
        if not arguments["system"]:
            return {"error": find_lost_lock()}
        host = str(self._task.delegate_to)
        if arguments["error"] or self._task.check_mode or is_kept(arguments["system"], host):
            return {"error": arguments["error"]}
        lock = build_lock(self, arguments["system"], task_vars)
        try:
            output = self._run_command(lock.format_take())
        except AnsibleConnectionFailure:
            return {"error": ""}
        except AnsibleError as error:
            print_warning(f"{host} has no lock against a second run: {error}")
            return {"error": ""}
        if holder := parse_holder(output):
            release_locks(arguments["hosts"])
            return {"error": lock.format_refusal(holder, arguments["hosts"]), "is_outdated": True}
        keep_lock(lock, host, self._run_command)
        trace = HOST.collect(task_vars, [host]).get(host, {}).get("lock_trace")
        return {"error": "", "is_outdated": "acquired" in output and trace not in (None, parse_trace(output))}

    def _run_command(self, command: str) -> str:
        """Return the output. Raises AnsibleError."""
        watch_connection(self)
        result = self._low_level_execute_command(command)
        if result["rc"]:
            raise AnsibleError((result["stdout"].strip() or result["stderr"]).strip())
        return str(result["stdout"])
