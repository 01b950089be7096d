# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_report: compose the last message of a failed change. It runs once, and therefore it never fails."""

from __future__ import annotations

import shlex

from ..module_utils.pipeline.rendered_files import mask_secrets
from ..module_utils.pipeline.transaction.report import Ending, Failure, format_cause, format_report, goes_on
from ..plugin_utils.runtime.ansible_internals import get_command_option
from ..plugin_utils.runtime.output import print_warning
from ..plugin_utils.steps.results import DIFFERENCE, JUDGE, PLAN, UNDONE, WATCH, PlanResult
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.steps.transaction import collect_secrets
from ..plugin_utils.variables.resolve import to_builtin

_OUTCOMES = {
    "kept": "The change is kept, although it does harm.",
    "back": "The unfinished change of an earlier run was taken back.",
}


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> PlanResult:
        """Return a plan that has only its end: an ``error``, or an ``outcome`` if the play goes on."""
        plan = PLAN.get(self.task_vars)
        failure: Failure = to_builtin(plan["failure"])
        # A node can also be lost on the way back.
        changing = to_builtin(plan["transaction"]["change"]["notes"]["changing"])
        failure["lost"] = [host for host in changing if host not in self.hosts]
        for result in UNDONE.collect(self.task_vars, self.hosts).values():
            failure["stays"] += to_builtin(result.get("stays", []))
        # any_errors_fatal ends the play for a host, also after a rescue.
        may_go_on = set(plan["hosts"]) <= set(self.task_vars["ansible_play_batch"])
        failure["is_resumed"] = failure["is_resumed"] and may_go_on
        has_own_plan = failure["is_resumed"]
        if failure["decision"] in ("unharmed", "unchanged"):
            message = str(self.task_vars["__cluster_first_reason"]) or f"STOPPED: {format_cause(failure)}"
        else:
            ending = self._describe_ending()
            message = format_report(failure, ending, _format_command())
            has_own_plan = goes_on(failure, ending)
        message = mask_secrets(message, collect_secrets(self))
        is_kept = failure["decision"] == "kept" and failure["is_harm"] and not self.is_own_playbook
        if has_own_plan or (is_kept and may_go_on):
            print_warning(message)
            return {"error": "", "checks": False, "outcome": _OUTCOMES.get(failure["decision"], "")}
        if failure["decision"] == "unchanged":
            return {"error": message, "hosts": self.hosts}
        return {"error": message, "hosts": self.hosts, "failed_cluster": self.title}

    def _describe_ending(self) -> Ending:
        judged = to_builtin(JUDGE.get(self.task_vars))
        results = to_builtin(WATCH.collect(self.task_vars, self.hosts))
        states = {host: result["state"] for host, result in results.items() if "state" in result}
        differences = to_builtin(DIFFERENCE.collect(self.task_vars, self.hosts))
        hostvars = self.task_vars["hostvars"]
        errors = dict.fromkeys(str(hostvars[host]["__cluster_way_back_error"]) for host in self.hosts)
        return Ending(
            error="; ".join(filter(None, errors)).removeprefix("STOPPED: ").partition(" -- ")[0],
            harms=judged["reasons"] if judged.get("verdict") == "harm" else [],
            doubts=judged["reasons"] if judged.get("verdict") == "unsettled" else judged.get("doubts", []),
            summary=self.system.describe_cluster(states) if states else "",
            differences={host: result.get("difference") for host, result in differences.items()},
        )


def _format_command() -> str:
    """Return the command of this run, without its extra variables: they may be secret."""
    inventories = [word for path in get_command_option("inventory") or () for word in ("-i", str(path))]
    return shlex.join(["ansible-playbook", *inventories, *map(str, get_command_option("args") or ())])
