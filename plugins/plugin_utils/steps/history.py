# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run has printed and done before the present plan. On bare nodes, the files are tested more than once."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.plan import Row
from ..runtime.output import NOTHING_CHANGED
from ..variables.resolve import to_builtin
from .results import PLAN, PlanResult
from .step import StepAction


class History:
    """The task file that plans again names the part of the run that has ended, in ``cluster_done``."""

    def __init__(self, action: StepAction) -> None:
        part = action.task_vars.get("cluster_done")
        #: the last plan of this run; empty at first
        self.last_plan: PlanResult = to_builtin(PLAN.get(action.task_vars) if part else {})
        self.done = self.last_plan["done_after"][str(part)] if part else []

    def select_new(self, rows: Iterable[Row]) -> list[Row]:
        """Return the rows that no plan has printed yet."""
        return [row for row in rows if _describe(row) not in self.last_plan.get("shown", ())]

    def add_plan(self, rows: Iterable[Row], parts: Mapping[str, Sequence[Row]]) -> PlanResult:
        """Return what the next plan has to know. ``parts`` are those after which it may come, in their order."""
        done = self.done
        done_after = {}
        for part, rows_of_part in parts.items():
            done = done_after[part] = list(dict.fromkeys([*done, *map(_describe, rows_of_part)]))
        shown = [*self.last_plan.get("shown", ()), *map(_describe, rows)]
        return {"shown": shown, "done_after": done_after, "changes_so_far": describe_changes(done)}


def describe_changes(done: Sequence[str]) -> str:
    """Return the headline of a refusal."""
    if not done:
        return NOTHING_CHANGED
    return f"This check came after other changes. The run has done only this: {'; '.join(done)}."


def require_install_tag(action: StepAction, install_rows: Sequence[Row]) -> None:
    """Raise ValidationError if the other steps would run without these."""
    if install_rows and "install" not in action.tags and not action.is_check_mode:
        steps = "; ".join(map(_describe, install_rows))
        raise ValidationError(f"the tag install is left out, but these steps are needed: {steps}. Add that tag")


def _describe(row: Row) -> str:
    return f"{row.node}: {row.action}"
