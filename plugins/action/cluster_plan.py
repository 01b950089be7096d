# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_plan: check the rendered files of all hosts, and plan the change. Changes nothing on a node.

It runs once, and therefore it never fails: after a rescued failure, Ansible would silently go on without the other
hosts. It returns ``error`` instead, and the next task fails on every host.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping, Sequence
from functools import cached_property, partial

from ..module_utils.pipeline.errors import ValidationError, format_list, group_by_message, raise_errors
from ..module_utils.pipeline.inventory.members import check_all_present
from ..module_utils.pipeline.operations.verbs import WATCHED_VERBS
from ..module_utils.pipeline.plan import Plan
from ..module_utils.pipeline.planning.assessment import decide_plan
from ..module_utils.pipeline.planning.baseline import HEALTHY
from ..module_utils.pipeline.planning.policy import list_warnings
from ..module_utils.pipeline.refusal import RefusalError, format_refusal
from ..module_utils.pipeline.rendered_files import mask_secrets
from ..module_utils.pipeline.types import AnyCluster, Arguments
from ..plugin_utils.runtime.local_files import check_local_files
from ..plugin_utils.runtime.output import print_warning
from ..plugin_utils.steps.checks import read_validations
from ..plugin_utils.steps.clients import collect_clients
from ..plugin_utils.steps.cluster import collect_cluster, raise_host_errors
from ..plugin_utils.steps.history import History, describe_changes, require_install_tag
from ..plugin_utils.steps.lock import find_lock_error
from ..plugin_utils.steps.other_clusters import read_other_clusters
from ..plugin_utils.steps.partial_plan import check_batch
from ..plugin_utils.steps.passes import run_for_each_stage
from ..plugin_utils.steps.results import FILES, HOST, VALUES, FilesResult, PlanResult, hand_over_steps
from ..plugin_utils.steps.run_plan import RunPlan
from ..plugin_utils.steps.settings import CONSENTS, Settings, list_pending_chores
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.steps.transaction import TransactionPlan, carry_over
from ..plugin_utils.steps.verb_plan import describe_earlier_steps, print_verb_plan
from ..plugin_utils.variables.resolve import to_builtin

#: The keys that the task files read from every plan.
_NOTHING_TO_DO = PlanResult(
    error="",
    is_due=True,
    has_steps=False,
    installs=False,
    prepares=False,
    changes=False,
    checks=False,
    is_watched=False,
    watches=False,
    later_hosts=[],
    checkpoint="",
    checkpoint_step="",
    baseline=HEALTHY,
)
#: With any of these, the task files have something to do.
_WORK = ("has_steps", "installs", "prepares", "changes", "checks", "is_watched", "checkpoint_step")


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> Arguments:
        return run_for_each_stage(self, ActionModule.plan_cluster)

    def plan_cluster(self) -> PlanResult:
        """Return the plan of one cluster, or its refusal."""
        self._secrets: list[str] = []
        self._history = History(self)
        result: PlanResult = {
            **_NOTHING_TO_DO,
            **hand_over_steps([], self.hosts),
            "hosts": self.hosts,
            "is_check_mode": self.is_check_mode,
            **carry_over(self._history.last_plan),
        }
        if error := find_lock_error(self):
            return {**result, "error": error}
        try:
            if self.others:
                return {**result, "outcome": check_batch(self)}
            return {**result, **self._plan(), "_ansible_no_log": self.is_hidden}
        except ValidationError as refusal:
            resumption = {} if self.others else self._transaction.plan_resumption()
            result = {**result, **(resumption or self._refuse(refusal))}
            return {**result, "_ansible_no_log": self.is_hidden} if "transaction" in result else result

    @cached_property
    def _transaction(self) -> TransactionPlan:
        return TransactionPlan(self, self._history.last_plan)

    def _plan(self) -> PlanResult:
        """Print the plan, and return it. Raises ValidationError."""
        files: dict[str, FilesResult] = to_builtin(FILES.collect(self.task_vars, self.hosts))
        cluster = self._collect_results(files)
        settings = Settings(self)
        cluster = settings.apply(cluster, files)
        errors, warnings, postponed = read_validations(cluster)
        states = {host: node.state for host, node in cluster.validated.items()}
        if self.request.verb in WATCHED_VERBS:
            states = dict(cluster.states)
        clients = collect_clients(self, states, files) if states else None
        errors += settings.errors
        decision = decide_plan(
            self.system,
            cluster,
            clients,
            errors,
            findings=settings.findings,
            consents=CONSENTS,
            is_return=partial(self._transaction.is_return, cluster),
        )
        plan = decision.plan
        if resumption := self._transaction.plan_resumption(cluster, plan):
            return resumption
        raise_errors(check_local_files(self, plan.local_files))
        warnings = [*decision.warnings, *warnings]
        if self.request.verb:
            # A run that changes something ends with the health check, which warns of the rules.
            warnings += [] if plan.ends_with_health else decision.list_warnings()
            watched = self._transaction.describe(cluster, settings.cluster, decision, has_work=plan.changes)
            return {**print_verb_plan(self, plan, warnings, self._secrets), **watched}
        warnings += [*settings.list_warnings(cluster), *_check_programs(cluster, plan, files)]
        if self.is_check_mode:
            warnings += [*plan.possible_refusals, *settings.describe_unchecked(postponed)]
        run = RunPlan(self, cluster, decision, settings, self._history)
        require_install_tag(self, run.install_rows)
        watched = self._transaction.describe(cluster, settings.cluster, decision, has_work=run.has_work)
        result: PlanResult = {
            **run.describe(has_postponed_checks=bool(postponed), is_watched=watched.get("is_watched", False)),
            **watched,
        }
        result["is_due"] = any(result.get(key) for key in _WORK) or "health_command" in result.get("phases", ())
        # Among other clusters, it is planned again in its turn.
        if not (result["is_due"] and self.current_pass and self.stage and not self.stage["is_alone"]):
            run.print(warnings, files, self._secrets)
        return result

    def _collect_results(self, files: Mapping[str, FilesResult]) -> AnyCluster:
        """Return the results of all earlier steps. Raises ValidationError with the errors of the first that has any."""
        values = to_builtin(VALUES.get(self.task_vars))
        raise_errors(values["errors"])
        raise_host_errors(files)
        self._secrets = [secret for result in files.values() for secret in result["secrets"]]
        cluster = collect_cluster(self)
        if self.needs_step("validate"):
            raise_errors(check_all_present(self.system.name, list(cluster.nodes), [], list(files)))
        cluster = cluster.add_results(
            values=values["by_host"],
            config={host: result["config"] for host, result in files.items() if "config" in result},
            validation={host: result["validation"] for host, result in files.items() if "validation" in result},
        )
        return dataclasses.replace(
            cluster,
            is_check_mode=self.is_check_mode,
            find_other_clusters=partial(read_other_clusters, self, cluster.members),
        )

    def _refuse(self, error: ValidationError) -> PlanResult:
        if self._depends_on_new_network():
            headline = (
                "Not checked: the role node has yet to change the network. With the present one, this is refused."
            )
            return {"outcome": mask_secrets(format_list(headline, error.messages), self._secrets)}
        if isinstance(error, RefusalError):
            if self.task_vars.get("ansible_limit") and len(self.hosts) == 1:
                print_warning("This plan has one host. If group_by makes its group, --limit has hidden the others")
            for warning in list_warnings(error.verdict):
                print_warning(mask_secrets(warning, self._secrets))
        is_verb = "__cluster_verb" in self.task_vars
        headline = describe_earlier_steps(self) if is_verb else describe_changes(self._history.done)
        return {"error": mask_secrets(format_refusal(headline, error), self._secrets)}

    def _depends_on_new_network(self) -> bool:
        """In check mode, interfaces and addresses may be missing that a real run would have. Variables are final."""
        results = HOST.collect(self.task_vars, self.hosts).values()
        if not self.is_check_mode or self.others or any(result["errors"] for result in results):
            return False
        return len(results) == len(self.hosts) and "network" in list_pending_chores(self)


def _check_programs(cluster: AnyCluster, plan: Plan, files: Mapping[str, FilesResult]) -> Sequence[str]:
    """Raise ValidationError if a user's unit names a missing program. Return warnings if it may still come."""
    messages = group_by_message({host: result["missing_programs"] for host, result in files.items()})
    if not plan.install_steps and "packages" not in cluster.pending_prerequisites:
        raise_errors(messages)
    return [f"not checked, since the run may still install the program: {message}" for message in messages]
