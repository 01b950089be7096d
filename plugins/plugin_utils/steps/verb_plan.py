# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the action cluster_plan that prints the plan of a verb."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from functools import partial

from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.plan import Plan, Step, format_steps, merge_steps
from ...module_utils.pipeline.rendered_files import mask_secrets
from ..runtime.output import print_section, print_warning
from ..variables.resolve import to_builtin
from .results import PLAN, PlanResult
from .step import StepAction


def print_verb_plan(action: StepAction, plan: Plan, warnings: Sequence[str], secrets: Sequence[str]) -> PlanResult:
    """Print the plan, and return it for the task files. Raises ValidationError, also if consent is missing."""
    request = action.request
    is_check = action.is_check_mode
    earlier_steps = _list_earlier_steps(action)
    steps = [dataclasses.replace(step, reason=mask_secrets(step.reason, secrets)) for step in plan.steps]
    warnings = [mask_secrets(warning, secrets) for warning in (*warnings, *plan.warnings)]
    for warning in warnings:
        print_warning(warning)
    title = f"Plan: {action.title} {request.verb}{', further steps' if earlier_steps else ''}"
    table = (
        format_steps(steps if plan.turns else merge_steps(steps), partial(mask_secrets, secrets=secrets))
        if steps
        else ""
    )
    print_section(title, mask_secrets(plan.report, secrets), table or ("" if earlier_steps else "Nothing to do."))
    if plan.consent and not request.confirm:
        message = f"{plan.consent.rstrip('.')}. To agree, add -e ha_confirm=yes"
        if not is_check:
            raise ValidationError(message)
        print_warning(message)
    return {
        **describe_plan(plan),
        "changes": plan.changes and not is_check,
        "checks": plan.ends_with_health and not is_check,
        "next_phase": "" if is_check else plan.next_phase,
        "outcome": plan.outcome,
        "all_steps": [dataclasses.asdict(step) for step in dict.fromkeys([*earlier_steps, *steps])],
        "notes": warnings,
        "changes_so_far": describe_earlier_steps(action),
    }


def describe_plan(plan: Plan) -> PlanResult:
    """Return what the task files of a system read of any plan."""
    turns = [dataclasses.asdict(turn) for turn in plan.turns]
    return {"details": to_builtin(plan.details), "turns": to_builtin(turns), "expected": to_builtin(plan.expected)}


def describe_earlier_steps(action: StepAction) -> str:
    """Return the headline of a refusal."""
    if _list_earlier_steps(action):
        return "The run has stopped between two steps of its plan. Fix the cause, and run it again."
    return "This step has changed nothing." if "__maintain_node" in action.task_vars else "Nothing was changed."


def _list_earlier_steps(action: StepAction) -> list[Step]:
    """Return the steps that the earlier phases of this verb have planned."""
    if not action.task_vars.get("__cluster_phase"):
        return []
    return [Step(**step) for step in to_builtin(PLAN.get(action.task_vars)["all_steps"])]
