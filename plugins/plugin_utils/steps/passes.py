# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a step that runs once do the work for all clusters of the play.

In a pass, the hosts of all clusters run the same tasks together, and ``__cluster_pass`` names it. A step for each host
finds its own stage. A step that runs once goes through the stages, each with the variables of one of its hosts.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TypeVar

from ...module_utils.pipeline.types import Arguments
from ..runtime.ansible_internals import load_task_variables
from .results import BY_STAGE, SCOPES
from .step import StepAction

_ActionT = TypeVar("_ActionT", bound=StepAction)


def enter_each_stage(action: _ActionT) -> Iterator[_ActionT]:
    """Yield an action for each cluster that still has hosts in the play. Outside of a pass, yield this one."""
    if not action.current_pass:
        yield action
        return
    scopes = SCOPES.get(action.task_vars)
    present = set(action.task_vars["ansible_play_batch"])
    for position in sorted(set(scopes["passes"][action.current_pass].values())):
        stage = scopes["stages"][position]
        hosts = [str(host) for host in stage["hosts"] if host in present]
        if not hosts:
            continue
        # A new one, because an action remembers what it has worked out.
        own = type(action)(
            action._task,
            action._connection,
            action._play_context,
            action._loader,
            action._templar,
            action._shared_loader_obj,
        )
        own.arguments = action.arguments
        own.enter_stage(stage, action.task_vars if action.host in hosts else load_task_variables(action, hosts[0]))
        yield own


def _join_results(results: dict[str, Arguments], *, is_alone: bool) -> Arguments:
    """Return the result of a task from those of its stages. ``Registered.get`` finds the own one again."""
    if is_alone and results:
        return next(iter(results.values()))
    is_hidden = any(result.get("_ansible_no_log") for result in results.values())
    by_stage = {
        name: {key: value for key, value in result.items() if not key.startswith("_ansible")}
        for name, result in results.items()
    }
    return {BY_STAGE: by_stage, "_ansible_no_log": is_hidden}


def run_for_each_stage(action: _ActionT, step: Callable[[_ActionT], Arguments]) -> Arguments:
    """Return the result of a step for one cluster, or in a pass those of all."""
    if not action.current_pass:
        return step(action)
    results = {own.stage["id"]: step(own) for own in enter_each_stage(action) if own.stage}
    return _join_results(results, is_alone=all(stage["is_alone"] for stage in SCOPES.get(action.task_vars)["stages"]))
