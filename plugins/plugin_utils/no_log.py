# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a module so that its arguments show nowhere, while its errors stay readable."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.pipeline.types import Arguments, Variables

#: What an action or a module returns to Ansible.
Result = dict[str, Any]


@contextmanager
def hide_output(action: ActionBase) -> Iterator[None]:
    """Keep the node from logging the arguments of a module, and ``-vvv`` from showing raw output.

    ``no_log`` on the task would do the same, but it would also hide the reason of a failure.
    """
    before = action._task.no_log, action._play_context.no_log
    action._task.no_log = action._play_context.no_log = True
    try:
        yield
    finally:
        action._task.no_log, action._play_context.no_log = before


def run_hidden(action: ActionBase, module: str, arguments: Arguments, task_vars: Variables) -> Result:
    """Return the result of a module without its ``invocation``; a failure has a ``msg``. See ``hide_output``."""
    with hide_output(action):
        result: Result = action._execute_module(module, module_args=dict(arguments), task_vars=task_vars)
    result.pop("invocation", None)
    if result.get("failed") and not result.get("msg"):
        # Since ansible-core 2.19, a module that has crashed has only an exception.
        event = getattr(result.get("exception"), "event", None)
        result["msg"] = f"the module {module} has failed: {getattr(event, 'msg', 'it gave no reason')}"
    return result
