# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_way_back: decide what follows a failed change, and plan its way back. It never fails."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import cached_property, partial

from ..module_utils.checkpoint.types import Difference
from ..module_utils.node import way_back as settings
from ..module_utils.pipeline.errors import group_by_message
from ..module_utils.pipeline.phases import SharedPhase, Watch
from ..module_utils.pipeline.plan import Step, format_rows, list_rows
from ..module_utils.pipeline.planning.baseline import HEALTHY
from ..module_utils.pipeline.rendered_files import mask_secrets
from ..module_utils.pipeline.transaction.failure import Evidence, LastWatch, describe_failure
from ..module_utils.pipeline.transaction.interface import Situation, WayBack
from ..module_utils.pipeline.transaction.notes import Notes
from ..module_utils.pipeline.transaction.report import Failure, format_cause
from ..module_utils.pipeline.transaction.way_back import describe_foreign
from ..module_utils.pipeline.types import Cluster, build_nodes
from ..plugin_utils.runtime.locks import find_lost_lock
from ..plugin_utils.runtime.output import print_section
from ..plugin_utils.steps.results import (
    DIFFERENCE,
    HEALTH,
    HOST,
    JUDGE,
    PLAN,
    WATCH,
    PlanResult,
    hand_over_steps,
)
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.steps.transaction import collect_secrets, keeps_failed_change
from ..plugin_utils.variables.resolve import to_builtin

#: After a way back, a failover may have to end first.
_RECHECK_PATIENCE = 3


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> PlanResult:
        self._plan: PlanResult = to_builtin(PLAN.get(self.task_vars))
        self._change = self._plan["transaction"]["change"]
        self._notes: Notes = self._change["notes"]
        results = to_builtin(DIFFERENCE.collect(self.task_vars, self.hosts))
        differences: dict[str, Difference] = {
            host: result["difference"]
            for host, result in results.items()
            if result.get("difference") and result["difference"]["id"] == self._change["id"]
        }
        failure = describe_failure(self._collect_evidence(differences))
        steps = self._plan_steps(differences, failure) if failure["decision"] == "back" else []
        mask = partial(mask_secrets, secrets=collect_secrets(self))
        failure["headline"] = mask(failure["headline"])
        failure["reasons"] = list(map(mask, failure["reasons"]))
        failure["logs"] = {host: list(map(mask, log)) for host, log in failure["logs"].items()}
        if rows := list_rows(steps):
            print_section(f"Way back: {self.title}", format_cause({**failure, "logs": {}}), format_rows(rows, mask))
        before = self._notes["before"]
        # A way back goes on while clients are not served.
        start = {**before, "requests": []} if JUDGE.get(self.task_vars).get("has_outage") else before
        return {
            **hand_over_steps(steps, self.hosts),
            "hosts": self.hosts,
            "checkpoint": self._plan["checkpoint"],
            "checkpoint_step": "",
            "transaction": self._plan["transaction"],
            "failure": failure,
            "before": before,
            "start": to_builtin(start),
            "baseline": HEALTHY,
            "checks": False,
            "_ansible_no_log": self.is_hidden,
        }

    def _collect_evidence(self, differences: Mapping[str, Difference]) -> Evidence:
        judged = to_builtin(JUDGE.get(self.task_vars))
        health = to_builtin(HEALTH.get(self.task_vars))
        watch = None
        if "verdict" in judged:
            watch = LastWatch(
                verdict=judged["verdict"],
                reasons=judged["reasons"],
                step=judged["step"],
                hosts=judged["hosts"],
                is_afterthought=judged["is_afterthought"],
                has_outage=judged["has_outage"],
            )
        return Evidence(
            notes=self._notes,
            planned_hosts=self._plan["hosts"],
            hosts=self.hosts,
            differences=differences,
            watch=watch,
            errors=self._list_errors(),
            failed_hosts=list(self._task_errors),
            last_harms=health.get("harms", []) if health.get("verdict") == "unhealthy" else None,
            is_undoing=self._plan["transaction"]["is_undoing"],
            is_resumed="cluster_resumes" in self.task_vars,
            is_repeated=self._plan["transaction"]["is_repeated"],
            has_lost_lock=bool(find_lost_lock()),
            keeps_failed_change=keeps_failed_change(self),
        )

    def _list_errors(self) -> list[str]:
        """Return why the run has stopped, or else what the failed tasks say."""
        if reason := self.task_vars.get("__cluster_stop_reason"):
            # How far a rolling change has come no longer holds after a way back.
            return [str(reason).removeprefix("STOPPED: ").partition(" -- ")[0]]
        lost = [f"{host} no longer answers Ansible" for host in self._plan["hosts"] if host not in self.hosts]
        failures = group_by_message({host: [error] for host, error in self._task_errors.items()})
        return [*(f"on {failure}" for failure in failures), *lost]

    @cached_property
    def _task_errors(self) -> dict[str, str]:
        """Host -> what its failed task says. If the run has stopped itself, all hosts fail, and none is named."""
        if self.task_vars.get("__cluster_stop_reason"):
            return {}
        errors = {host: self.task_vars["hostvars"][host]["__cluster_task_error"] for host in self.hosts}
        return {host: error for host, error in errors.items() if error}

    def _plan_steps(self, differences: Mapping[str, Difference], failure: Failure) -> Sequence[Step]:
        """Return the steps, and add to the failure what they leave."""
        states = {
            host: result.get("state") for host, result in to_builtin(WATCH.collect(self.task_vars, self.hosts)).items()
        }
        unreadable = [host for host in self.hosts if host not in differences or not states.get(host)]
        differences = {host: difference for host, difference in differences.items() if host not in unreadable}
        way_back = self._plan_system(differences, states, [*failure["lost"], *unreadable])
        failure["left"] = {**dict.fromkeys(unreadable, "it cannot be read"), **way_back.left}
        saved = {host: difference["details"]["settings"] for host, difference in differences.items()}
        failure["stays"] = [
            *way_back.stays,
            *describe_foreign(differences),
            *(f"{row}, if the run has come so far" for row in self._notes["final_rows"]),
            *(f"{host}: {action}" for host in saved for action in saved[host]["stays"]),
        ]
        steps = list(way_back.steps)
        if steps or failure["left"]:
            steps[:0] = [
                step for host in saved for step in settings.plan_reopening(host, differences[host], saved[host])
            ]
        # A daemon that keeps the change may need the new ports.
        if not failure["left"]:
            steps += [step for host in saved for step in settings.plan_restoring(host, differences[host], saved[host])]
        patience_s = _RECHECK_PATIENCE * self._notes["patience_s"] + math.ceil(way_back.wait_s)
        # Where the change stays, nothing will settle.
        settle_s = 1 if failure["left"] or failure["lost"] else 0
        watch = Watch(
            step="the way back",
            seconds=0,
            patience_s=patience_s,
            restarts_service=not failure["left"],
            settle_s=settle_s,
            expected={},
        )
        running = self._notes["before"]["problems"]
        return [*steps, *(Step(SharedPhase.RECHECK, host, arguments=watch) for host in differences if host in running)]

    def _plan_system(
        self, differences: Mapping[str, Difference], states: Mapping[str, object], lost: list[str]
    ) -> WayBack:
        results = HOST.collect(self.task_vars, differences)
        params = {host: to_builtin(result["params"]) for host, result in results.items()}
        if not params:
            return WayBack()
        situation = Situation(
            cluster=Cluster(next(iter(params.values()))["members"], build_nodes(params, states), request=self.request),
            differences={host: _leave_out_settings(difference) for host, difference in differences.items()},
            lost=lost,
            has_outage=bool(JUDGE.get(self.task_vars).get("has_outage")),
            checkpoint=self._plan["checkpoint"],
        )
        return self.system.transaction.plan_way_back(situation)


def _leave_out_settings(difference: Difference) -> Difference:
    saved: settings.SavedSettings = difference["details"]["settings"]
    return {
        **difference,
        "details": difference["details"]["system"],
        "changed": [path for path in difference["changed"] if path not in saved["paths"]],
        "kernel_settings": [name for name in difference["kernel_settings"] if name not in saved["kernel_settings"]],
    }
