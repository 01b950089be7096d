# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the actions cluster_watch and cluster_judge share: which steps a round of a watch is about."""

from __future__ import annotations

from functools import cached_property
from typing import Optional

from ...module_utils.pipeline.phases import SharedPhase, Watch
from ...module_utils.pipeline.transaction.harm import Limits, Progress
from ...module_utils.pipeline.transaction.interface import PATIENCE_S
from ...module_utils.pipeline.transaction.observation import Observation
from ..variables.resolve import load_options, to_builtin
from .results import JUDGE, PLAN
from .step import StepAction


class WatchAction(StepAction):
    """In a turn, it is about the steps of that turn. Otherwise about those of the phase in ``cluster_watched``."""

    @cached_property
    def phase(self) -> str:
        """The key of the phase."""
        return str(self.task_vars.get("cluster_watched", SharedPhase.WATCH.key))

    @cached_property
    def watches(self) -> dict[str, Watch]:
        """Host -> the arguments of its step. Without any, the watch only asks as a client."""
        plan = PLAN.get(self.task_vars)
        turn = self.task_vars.get("__cluster_turn_number")
        steps = plan["steps"] if turn is None else plan["turns"][turn]["steps"]
        return {str(host): to_builtin(own[self.phase]) for host, own in steps.items() if self.phase in own}

    @property
    def is_recheck(self) -> bool:
        """Whether this is the check after a way back. All rules judge it."""
        return self.phase == SharedPhase.RECHECK.key

    @cached_property
    def before(self) -> Observation:
        """A step must not be worse than the start of this run, and the end not worse than the start of the change."""
        plan = PLAN.get(self.task_vars)
        is_end = "__cluster_turn_number" not in self.task_vars and (
            self.is_recheck or self.phase == SharedPhase.WATCH.key
        )
        before: Observation = to_builtin(plan["before"] if is_end else plan.get("start", plan["before"]))
        return before

    @cached_property
    def limits(self) -> Limits:
        """A user who has raised ``SYSTEM_settle_timeout`` has a slow service. It gets that much more time."""
        if "cluster_looks_once" in self.task_vars:
            return Limits(0, 0, 0)
        name = f"{self.system.name}_settle_timeout"
        timeout = float(self.read_variable(name))
        extra = max(timeout - float(str(load_options([self.system.name])[name]["default"])), 0)
        watches = self.watches.values()
        return Limits(
            seconds=max((watch["seconds"] for watch in watches), default=0),
            patience_s=max((watch["patience_s"] for watch in watches), default=PATIENCE_S) + extra,
            start_s=timeout if any(watch["restarts_service"] for watch in watches) else 0,
            settle_s=max(
                (watch["settle_s"] + extra if watch["settle_s"] else timeout for watch in watches), default=timeout
            ),
        )

    @cached_property
    def progress(self) -> Optional[Progress]:
        """That of the last round of this watch. None in its first round."""
        last = JUDGE.get(self.task_vars)
        progress: Optional[Progress] = to_builtin(last["progress"]) if last.get("verdict") == "again" else None
        return progress
