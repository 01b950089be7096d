# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a module so that its arguments show nowhere, while its errors stay readable."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils.pipeline.types import Arguments, Variables
from .ansible_internals import get_crash_reason, hide_output

#: What an action or a module returns to Ansible.
Result = dict[str, Any]


def run_hidden(action: ActionBase, module: str, arguments: Arguments, task_vars: Variables) -> Result:
    """Return the result of a module without its ``invocation``; a failure has a ``msg``. See ``hide_output``."""
    with hide_output(action):
        result = dict(action._execute_module(module, module_args=dict(arguments), task_vars=task_vars))
    result.pop("invocation", None)
    if result.get("failed") and not result.get("msg"):
        reason = get_crash_reason(result.get("exception")) or "it gave no reason"
        result["msg"] = f"the module {module} has failed: {reason}"
    return result
