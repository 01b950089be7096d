# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells a step whether its run has the lock, or another one."""

from __future__ import annotations

from ...module_utils.pipeline.operations.lock import parse_holder, parse_trace
from ..runtime.locks import build_lock, find_lost_lock
from .results import LOCK, HostResult
from .step import StepAction


def find_lock_error(action: StepAction) -> str:
    """Return why the run must not read or change its cluster, or ''."""
    if action.current_pass or not (action.stage and action.stage["needs_lock"]):
        return ""
    refusals = (str(result["error"]) for result in LOCK.get(action.own_vars).get("results", ()))
    loss = find_lost_lock()
    return next(filter(None, refusals), loss and f"STOPPED: {loss}")


def look_at_lock(action: StepAction) -> HostResult:
    """Return what a pass has to know before it reads a node without the lock. With ``errors``, it must not."""
    if not (action.current_pass and action.stage and action.stage["needs_lock"]):
        return {}
    lock = build_lock(action, action.system.name, action.task_vars)
    output = action._low_level_execute_command(lock.format_look())["stdout"]
    if holder := parse_holder(output):
        return {"errors": [lock.format_refusal(holder, action.hosts)], "lock_trace": ""}
    return {"lock_trace": parse_trace(output)}
