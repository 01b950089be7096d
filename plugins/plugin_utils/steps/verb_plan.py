# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the action cluster_plan that prints the plan of a verb."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from functools import partial

from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.plan import Plan, Row, format_rows, merge_rows
from ...module_utils.pipeline.rendered_files import mask_secrets
from ..runtime.output import print_section, print_warning
from ..variables.resolve import to_builtin
from .results import PLAN, PlanResult, hand_over_steps
from .step import StepAction


def print_verb_plan(action: StepAction, plan: Plan, warnings: Sequence[str], secrets: Sequence[str]) -> PlanResult:
    """Print the plan, and return it for the task files. Raises ValidationError, also if consent is missing."""
    request = action.request
    is_check = action.is_check_mode
    earlier_rows = _list_earlier_rows(action)
    rows = [dataclasses.replace(row, reason=mask_secrets(row.reason, secrets)) for row in plan.rows]
    warnings = [mask_secrets(warning, secrets) for warning in (*warnings, *plan.warnings)]
    for warning in warnings:
        print_warning(warning)
    title = f"Plan: {action.title} {request.verb}{', further steps' if earlier_rows else ''}"
    table = ""
    if rows:
        table = format_rows(rows if plan.is_rolling else merge_rows(rows), partial(mask_secrets, secrets=secrets))
    print_section(title, mask_secrets(plan.report, secrets), table or ("" if earlier_rows else "Nothing to do."))
    if plan.consent and not request.confirm:
        message = f"{plan.consent.rstrip('.')}. To agree, add -e ha_confirm=yes"
        if not is_check:
            raise ValidationError(message)
        print_warning(message)
    return {
        **hand_over_steps([] if is_check else plan.config_steps, action.hosts),
        "expected": to_builtin(plan.expected),
        "changes": plan.changes and not is_check,
        "checks": plan.ends_with_health and not is_check,
        "next_round": "" if is_check else plan.next_round,
        "outcome": plan.outcome,
        "all_steps": [dataclasses.asdict(row) for row in dict.fromkeys([*earlier_rows, *rows])],
        "notes": warnings,
        "changes_so_far": describe_earlier_steps(action),
    }


def describe_earlier_steps(action: StepAction) -> str:
    """Return the headline of a refusal."""
    if _list_earlier_rows(action):
        return "The run has stopped between two steps of its plan. Fix the cause, and run it again."
    return "This step has changed nothing." if "__maintain_node" in action.task_vars else "Nothing was changed."


def _list_earlier_rows(action: StepAction) -> list[Row]:
    """Return the rows that the earlier rounds of this verb have planned."""
    if not action.task_vars.get("__cluster_round"):
        return []
    return [Row(**row) for row in to_builtin(PLAN.get(action.task_vars)["all_steps"])]
