# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the module SYSTEM_info."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import Any

from ...module_utils.catalogue.machine import subtract_clock
from ...module_utils.pipeline.types import Arguments, CommonParams, StateQuery
from ..runtime.no_log import Result
from ..variables.resolve import to_builtin
from .results import SCOPES
from .step import StepAction

#: what a plan and the health check after a change judge
USUAL_PARTS = ("files", "runtime", "machine")


def read_state(
    action: StepAction, params: CommonParams, parts: Sequence[str], expected: Arguments, wait: float
) -> Result:
    """Return the result of the module, also if it has failed. It may show secrets of a user's template.

    ``expected`` are more arguments for the module. It waits up to ``wait`` seconds until the node has no problems.
    """

    def get_variable(host: str, name: str) -> Any:
        if host == action.host:
            return action.read_variable(name)
        hostvars = action.task_vars["hostvars"]
        return to_builtin(hostvars[host].get(name)) if host in hostvars else None

    query = StateQuery(params, get_variable, action.host, params["absent_members"], request=action.request)
    arguments = {
        **action.system.build_state_arguments(query),
        "parts": list(parts),
        "salt": SCOPES.get(action.own_vars)["salt"],
        **expected,
        "wait": wait,
    }
    started = time.time()
    state = action.run_module(f"steadfast.ha.{action.system.name}_info", arguments)
    # With this, the clocks of the nodes can be compared.
    state["read_between"] = [started, time.time()]
    if "machine" in state:
        subtract_clock(state["machine"], *state["read_between"])
    return state


def read_common_expectations(action: StepAction) -> Arguments:
    """Return ``__SYSTEM_expected``: arguments of the module that are the same in all health checks of a run."""
    return dict(action.read_variable(f"__{action.system.name}_expected", {}))
