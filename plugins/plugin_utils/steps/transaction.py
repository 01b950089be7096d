# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the action cluster_plan that begins a transaction, or goes on with that of an earlier run."""

from __future__ import annotations

import secrets
import time
from collections.abc import Mapping, Sequence
from typing import Any, Optional

from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils.checkpoint.types import Change, Difference, Scope
from ...module_utils.node import way_back
from ...module_utils.node.types import NodeCluster
from ...module_utils.pipeline.endings import SERVICE_ENDS, SHUTS_OUT_CLIENTS
from ...module_utils.pipeline.errors import ErrorMessage, ValidationError
from ...module_utils.pipeline.phases import SharedPhase, Watch
from ...module_utils.pipeline.plan import Plan, Step, list_rows
from ...module_utils.pipeline.planning.assessment import Decision
from ...module_utils.pipeline.transaction.interface import PATIENCE_S
from ...module_utils.pipeline.transaction.notes import Notes, get_unfinished, is_judged_first, is_return
from ...module_utils.pipeline.transaction.observation import Observation, leave_out_ending
from ...module_utils.pipeline.transaction.report import KEEP_VARIABLE
from ...module_utils.pipeline.types import AnyCluster, CommonParams
from ..runtime.output import print_warning
from ..variables.resolve import load_options, to_builtin
from .results import FILES, HOST, PlanResult, TransactionData, hand_over_steps
from .step import StepAction

#: A way back that has failed so often is not tried again. It would stand in the way of the repair.
_TRIES = 2


def name_checkpoint(system: str, params: CommonParams) -> str:
    """Return the name of the checkpoint on a host. The host may be in a second cluster, with another unit."""
    default = load_options([system]).get(f"{system}_service_name", {}).get("default")
    service_name = params.get("service_name", default)
    return system if service_name == default else f"{system}-{service_name}"


def keeps_failed_change(action: StepAction) -> bool:
    """Raises ValidationError."""
    value = action.read_variable(KEEP_VARIABLE, False)
    try:
        return bool(boolean(value))
    except TypeError:
        raise ValidationError(
            ErrorMessage(f"{KEEP_VARIABLE}: {value!r} is neither true nor false", "wrong-type")
        ) from None


def collect_secrets(action: StepAction) -> list[str]:
    """Return what no message about a failed change may show."""
    results = FILES.collect(action.task_vars, action.hosts).values()
    return [str(secret) for result in results for secret in result.get("secrets", ())]


def carry_over(last_plan: PlanResult) -> PlanResult:
    """Return what the way back needs if a later plan of a transaction is refused."""
    if "transaction" not in last_plan:
        return {}
    return PlanResult(
        transaction=last_plan["transaction"],
        checkpoint=last_plan["checkpoint"],
        start=last_plan["start"],
        before=last_plan["before"],
    )


def list_watches(steps: Sequence[Step]) -> list[Watch]:
    """Return the arguments of the steps that watch."""
    return [to_builtin(step.arguments) for step in steps if "patience_s" in step.arguments]


def _list_ending(decision: Decision) -> list[str]:
    """Return ``Plan.ending``, with what the operator has agreed to."""
    accepted = decision.verdict.accepted
    services = [entry.subject for entry in accepted if entry.rule == SERVICE_ENDS.name]
    # The firewall names a port, which the nodes may then no longer reach either.
    subjects = [entry.subject for entry in accepted if entry.rule == SHUTS_OUT_CLIENTS.name]
    return [*decision.plan.ending, *services, *(f":{subject}" for subject in subjects if subject.isdigit())]


class TransactionPlan:
    """What one plan of a run adds to the transaction. ``last_plan`` is the one before it in this run, or empty."""

    def __init__(self, action: StepAction, last_plan: PlanResult) -> None:
        self._action = action
        self._last_plan = last_plan
        self._earlier = last_plan.get("transaction")
        self._is_main = bool(self._earlier) or ("cluster_is_main" in action.task_vars and not last_plan)
        results = HOST.collect(action.task_vars, action.hosts)
        self._differences: dict[str, Difference] = {
            host: to_builtin(result["checkpoint"]) for host, result in results.items() if "checkpoint" in result
        }
        self._is_read = len(results) == len(action.hosts) and all("state" in result for result in results.values())
        #: that of an earlier run
        self._unfinished = (
            get_unfinished(self._differences, action.hosts) if self._is_main and not self._earlier else None
        )
        self._name = name_checkpoint(action.system.name, results[action.host]["params"]) if self._is_read else ""

    @property
    def _may_resume(self) -> bool:
        action = self._action
        is_first = not self._earlier and "cluster_is_resumed" not in action.task_vars
        if any(difference["failures"] >= _TRIES for difference in self._differences.values()):
            return False
        return is_first and self._is_read and not action.is_check_mode and "config" in action.tags

    def is_return(self, cluster: AnyCluster, plan: Plan) -> bool:
        """Return whether a plan brings the last good state back."""
        if not self._differences or cluster.request.verb:
            return False
        return is_return(self._differences, self._describe_scopes(cluster, plan) or {})

    def plan_resumption(self, cluster: Optional[AnyCluster] = None, plan: Optional[Plan] = None) -> PlanResult:
        """Return the plan that judges an unfinished change, or {} if that is not due.

        Without arguments, the plan of this run is refused.
        """
        if not (self._unfinished and self._may_resume):
            return {}
        if cluster and plan and not is_judged_first(self._differences, cluster.states, plan):
            return {}
        notes: Notes = self._unfinished["notes"]
        since = self._unfinished["since"]
        print_warning(
            f"{self._action.title}: the change of {since} is unfinished. If it does harm, it is taken back first"
        )
        is_undoing = any(difference["is_undoing"] for difference in self._differences.values())
        watch = Watch(
            step=f"the unfinished change of {since}",
            seconds=0 if is_undoing else notes["seconds"],
            patience_s=notes["patience_s"],
            restarts_service=False,
            settle_s=notes["seconds"] + 2 * notes["patience_s"],
            expected={},
        )
        steps = [
            Step(SharedPhase.WATCH, host, arguments=watch)
            for host, difference in self._differences.items()
            if difference["has_changes"]
        ]
        return {
            **hand_over_steps(steps, self._action.hosts),
            "checkpoint": self._name,
            "checkpoint_step": "resume",
            "transaction": TransactionData(
                change=self._continue_change(self._unfinished),
                scopes={},
                is_undoing=is_undoing,
                is_repeated=plan is not None and notes["digests"] == self._collect_digests(),
            ),
            "before": leave_out_ending(notes["before"], notes["ending"]),
        }

    def describe(self, cluster: AnyCluster, settings: NodeCluster, decision: Decision, *, has_work: bool) -> PlanResult:
        """Return what the task files and the watches have to know. Raises ValidationError."""
        plan = decision.plan
        ending = _list_ending(decision)
        now = leave_out_ending(self._last_plan.get("start", decision.observation), ending)
        watches = any(step.phase is SharedPhase.WATCH and not step.turn for step in plan.steps)
        is_running = "config" in self._action.tags and not self._action.is_check_mode
        result = PlanResult(start=now, before=now, watches=watches and is_running)
        if not self._is_main or "config" not in self._action.tags:
            return result
        keeps_failed_change(self._action)
        is_new = has_work and not decision.observation["is_down"]
        scopes = self._describe_scopes(cluster, plan) if is_new or self._earlier or self._unfinished else None
        if self._action.is_check_mode:
            if self._unfinished:
                print_warning(f"{self._action.title}: the change of {self._unfinished['since']} is unfinished")
            return result
        if scopes is None:
            # What a user has kept tells the last good state, until the cluster is healthy again.
            is_over = self._differences and not (self._unfinished or decision.health.errors)
            return {**result, "checkpoint": self._name, "checkpoint_step": "drop"} if is_over else result
        change = self._build_change(decision.observation, plan, settings, ending)
        notes: Notes = change["notes"]
        scopes = {host: self._add_settings(host, scopes.get(host, {}), settings) for host in cluster.nodes}
        # A turn has its own watch.
        has_last_steps = any(step.action and not step.turn for step in plan.config_steps)
        closes_firewall = any("last" in node.config["changes"] for node in settings.rendered.values())
        return {
            "start": now,
            "watches": watches or has_last_steps or closes_firewall or bool(self._unfinished),
            "before": leave_out_ending(notes["before"], notes["ending"]),
            "checkpoint": self._name,
            "checkpoint_step": "save",
            "is_watched": True,
            "transaction": TransactionData(
                change=change, scopes=to_builtin(scopes), is_undoing=False, is_repeated=False
            ),
            **(PlanResult(checks=True) if self._unfinished or self._earlier else {}),
        }

    def _describe_scopes(self, cluster: AnyCluster, plan: Plan) -> Optional[Mapping[str, Scope]]:
        return self._action.system.transaction.describe_scopes(cluster, plan)

    def _collect_digests(self) -> dict[str, str]:
        results = FILES.collect(self._action.task_vars, self._action.hosts)
        return {host: str(result["digest"]) for host, result in results.items()}

    def _continue_change(self, unfinished: Difference) -> Change:
        hosts = list(dict.fromkeys([*unfinished["hosts"], *self._action.hosts]))
        return Change(id=unfinished["id"], hosts=hosts, since=unfinished["since"], notes=unfinished["notes"])

    def _build_change(self, before: Observation, plan: Plan, settings: NodeCluster, ending: list[str]) -> Change:
        if self._earlier:
            change = self._earlier["change"]
        elif self._unfinished:
            change = self._continue_change(self._unfinished)
        else:
            since = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime())
            first = Notes(
                before=before,
                ending=[],
                changing=[],
                seconds=0,
                patience_s=PATIENCE_S,
                final_rows=[],
                digests={},
            )
            change = Change(id=secrets.token_hex(8), hosts=self._action.hosts, since=since, notes=first)
        earlier: Notes = change["notes"]
        watches = list_watches(plan.steps)
        changing = [step.host for step in plan.steps if step.action]
        changing += [host for host, node in settings.rendered.items() if node.config["changes"]]
        final_rows = [f"{row.node}: {row.action}" for row in list_rows(step for step in plan.steps if step.is_final)]
        notes = Notes(
            before=earlier["before"],
            ending=sorted({*earlier["ending"], *ending}),
            changing=sorted({*earlier["changing"], *changing}),
            seconds=max([earlier["seconds"], *(watch["seconds"] for watch in watches)]),
            patience_s=max([earlier["patience_s"], *(watch["patience_s"] for watch in watches)]),
            final_rows=list(dict.fromkeys([*earlier["final_rows"], *final_rows])),
            digests=self._collect_digests(),
        )
        return {**change, "notes": notes}

    def _add_settings(self, host: str, scope: Scope, settings: NodeCluster) -> Scope:
        earlier: dict[str, Any] = {}
        if self._earlier:
            earlier = self._earlier["scopes"][host]["details"]
        elif self._unfinished and host in self._differences:
            earlier = self._differences[host]["details"]
        own, saved = way_back.describe_scope(settings.nodes[host].config, earlier.get("settings"))
        transaction = self._action.system.transaction
        details = scope.get("details", {})
        return {
            **scope,
            "files": {**own["files"], **scope.get("files", {})},
            "kernel_settings": {**own["kernel_settings"], **scope.get("kernel_settings", {})},
            "details": {
                "system": transaction.merge_details(earlier["system"], details) if earlier else details,
                "settings": saved,
            },
        }
