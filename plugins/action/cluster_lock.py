# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_lock: take the lock of a system on the host of ``delegate_to``. It runs once, so it never fails."""

from __future__ import annotations

import getpass
import os
import time
from typing import Any, Optional, TypedDict

from ansible import constants
from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.pipeline.operations.lock import DIRECTORY, Lock, parse_holder
from ..plugin_utils.runtime.ansible_internals import get_command_option
from ..plugin_utils.runtime.connection import watch_connection
from ..plugin_utils.runtime.locks import find_lost_lock, is_kept, keep_lock, release_locks
from ..plugin_utils.runtime.output import print_warning


class TaskResult(TypedDict):
    """The result of one member."""

    #: why the run has to stop: this member or an earlier one has the lock of another run, or a lock is lost
    error: str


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
        run = f"{os.uname().nodename}:{constants.DEFAULT_LOCAL_TMP}"
        directory = str(self._templar.template(task_vars.get("__cluster_lock_dir", DIRECTORY)))
        lock = Lock(arguments["system"], run, _describe_holder(), directory)
        try:
            holder = parse_holder(self._run_command(lock.format_take()))
        except AnsibleConnectionFailure:
            return {"error": ""}
        except AnsibleError as error:
            print_warning(f"{host} has no lock against a second run: {error}")
            return {"error": ""}
        if holder:
            release_locks(arguments["hosts"])
            return {"error": lock.format_refusal(holder, arguments["hosts"])}
        keep_lock(lock, host, self._run_command)
        return {"error": ""}

    def _run_command(self, command: str) -> str:
        """Return the output. Raises AnsibleError."""
        watch_connection(self)
        result = self._low_level_execute_command(command)
        if result["rc"]:
            raise AnsibleError((result["stdout"].strip() or result["stderr"]).strip())
        return str(result["stdout"])


def _describe_holder() -> str:
    try:
        user = os.environ.get("SUDO_USER") or getpass.getuser()
    except (KeyError, OSError):
        user = f"user {os.getuid()}"
    playbooks = " ".join(map(os.path.basename, get_command_option("args") or ()))
    since = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime())
    return f"{user} on {os.uname().nodename} ({playbooks}, process {os.getppid()}) since {since}"
