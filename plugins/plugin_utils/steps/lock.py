# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells a step whether its run has the lock."""

from __future__ import annotations

from ..runtime.locks import find_lost_lock
from .results import LOCK
from .step import StepAction


def find_lock_error(action: StepAction) -> str:
    """Return why the run must not read or change its cluster, or ''."""
    if not (action.stage and action.stage["needs_lock"]):
        return ""
    refusals = (str(result["error"]) for result in LOCK.get(action.own_vars).get("results", ()))
    loss = find_lost_lock()
    return next(filter(None, refusals), loss and f"STOPPED: {loss}")
