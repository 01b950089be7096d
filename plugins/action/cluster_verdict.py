# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_verdict: print how a role or a playbook has ended. It is the last task."""

from __future__ import annotations

from typing import Any, Optional

from ansible.plugins.action import ActionBase

from ..plugin_utils.runtime.ansible_internals import get_raw_variables
from ..plugin_utils.runtime.locks import release_locks
from ..plugin_utils.runtime.output import print_section, stop_with_reason
from ..plugin_utils.steps.results import END, Stage
from ..plugin_utils.variables.resolve import to_builtin


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> dict[str, bool]:
        """Print ``msg``, or the verdict of each cluster in ``stages``."""
        super().run(tmp, task_vars)
        spec = {
            "title": {"type": "str", "default": ""},
            "msg": {"type": "str", "default": ""},
            "error": {"type": "str", "default": ""},
            "release": {"type": "list", "elements": "str", "default": []},
            "stages": {"type": "list", "elements": "dict", "default": []},
        }
        arguments = to_builtin(self.validate_argument_spec(argument_spec=spec)[1])
        release_locks(arguments["release"])
        print_section(f"Result: {arguments['title']}", arguments["msg"])
        if arguments["error"]:
            stop_with_reason(self, arguments["error"])
        verdicts = to_builtin(END.get(task_vars).get("verdicts", {}))
        clusters: dict[str, Stage] = {stage["id"]: stage for stage in arguments["stages"]}
        for name, stage in clusters.items():
            if name in verdicts:
                verdict = verdicts[name]
                paragraphs = [*verdict["notes"], verdict["result"]["health"], verdict["result"]["outcome"]]
                print_section(f"Result: {verdict['title']}", *paragraphs)
            else:
                print_section(f"Stopped: {stage['title']}", _find_reason(task_vars["hostvars"], stage), color="red")
        return {"changed": False}


def _find_reason(hostvars: Any, stage: Stage) -> str:
    """The hosts of a stopped cluster do not get here, and the tasks of the others have scrolled their reason away."""
    reasons = (get_raw_variables(hostvars, host).get("__cluster_stop_reason") for host in stage["hosts"])
    return str(next(filter(None, reasons), f"{', '.join(stage['hosts'])}: not reached, or failed above."))
