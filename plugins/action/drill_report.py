# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action drill_report: judge samples and add them to a report, for changes that are watched without the role drill."""

from __future__ import annotations

from typing import Optional

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ..module_utils.drill.report.arguments import ReportArguments, ReportReply
from ..plugin_utils.drill.report import add_to_report
from ..plugin_utils.variables.resolve import to_builtin

_OPTIONS = {
    "report_dir": {"type": "path", "required": True},
    "title": {"type": "str", "default": "Failover drill"},
    "run_id": {"type": "str", "required": True},
    "run_title": {"type": "str", "required": True},
    "samples": {"type": "str", "required": True},
    "fault": {
        "type": "dict",
        "required": True,
        "options": {
            "kind": {"type": "str", "required": True},
            "target": {"type": "str", "required": True},
            "at_ns": {"type": "int", "required": True},
            "uncertainty_ns": {"type": "int", "default": 0},
            "text": {"type": "str", "default": ""},
        },
    },
    "budgets": {"type": "dict", "default": {}},
}


class ActionModule(ActionBase):
    _requires_connection = False
    _supports_check_mode = False

    def run(self, tmp: Optional[str] = None, task_vars: Optional[object] = None) -> ReportReply:
        """Return the verdict. A drill over its budget is no failure of this task."""
        super().run(tmp, task_vars)
        arguments: ReportArguments = to_builtin(self.validate_argument_spec(argument_spec=_OPTIONS)[1])
        try:
            return add_to_report(arguments)
        except (OSError, ValueError) as error:
            raise AnsibleActionFail(str(error)) from None
