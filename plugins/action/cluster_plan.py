# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_plan: check the rendered files of all hosts, and plan the change. Changes nothing on a node.

It runs once, and therefore it never fails: after a rescued failure, Ansible would silently go on without the other
hosts. It returns ``error`` instead, and the next task fails on every host.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping, Sequence
from functools import partial
from typing import TypedDict

from ansible.utils.display import Display

from ..module_utils.catalogue.facts import Machine
from ..module_utils.catalogue.output import format_findings
from ..module_utils.pipeline.errors import ValidationError, format_list, group_by_message, raise_errors
from ..module_utils.pipeline.inventory.members import check_all_present
from ..module_utils.pipeline.plan import Plan, Step, format_steps, merge_steps
from ..module_utils.pipeline.planning.assessment import Decision, decide_plan
from ..module_utils.pipeline.planning.baseline import HEALTHY, take_baseline
from ..module_utils.pipeline.planning.policy import list_warnings
from ..module_utils.pipeline.planning.vips import check_node_addresses, qualify_summary
from ..module_utils.pipeline.refusal import RefusalError, Verdict, format_refusal
from ..module_utils.pipeline.render.diffs import format_diffs
from ..module_utils.pipeline.rendered_files import mask_secrets
from ..module_utils.pipeline.types import AnyCluster
from ..plugin_utils.runtime.local_files import check_local_files
from ..plugin_utils.runtime.no_log import Result
from ..plugin_utils.runtime.output import CHECK_MODE_OUTCOME, INHERITED_OUTAGE, NOTHING_CHANGED, print_section
from ..plugin_utils.steps import prerequisites
from ..plugin_utils.steps.clients import collect_clients
from ..plugin_utils.steps.footprints import add_recording
from ..plugin_utils.steps.other_clusters import read_other_clusters
from ..plugin_utils.steps.partial_plan import check_batch
from ..plugin_utils.steps.results import collect_cluster, list_hosts, raise_host_errors, read_results
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.steps.verb_plan import describe_earlier_steps, print_verb_plan
from ..plugin_utils.systems import SYSTEMS
from ..plugin_utils.variables.resolve import to_builtin

#: The keys that the role reads from every plan.
_NOTHING_TO_DO: Result = {"error": "", "install_tasks": [], "tasks": [], "installed": [], "baseline": HEALTHY}


class DryRunResult(TypedDict):
    """The plan of a system while the role node checks it."""

    details: object
    install_tasks: list[str]
    #: for the task file try_install
    tried_tasks: list[str]
    package_steps: list[dict[str, str]]
    changes_so_far: str
    performed: list[str]
    #: the name of the play, so that the next plan of this system takes over what was installed
    dry_run_play: str


def _describe_steps(steps: Sequence[Mapping[str, str]]) -> list[str]:
    return [f"{step['node']}: {step['action']}" for step in steps]


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> Result:
        self._secrets: list[str] = []
        is_dry_run = prerequisites.is_dry_run(self.task_vars)
        tags = self.selected_tags
        result = {**_NOTHING_TO_DO, "hosts": list_hosts(self)}
        if not self.may_change:
            return result
        try:
            if self.others:
                return {**result, "outcome": check_batch(self)}
            cluster = self._collect_results()
            errors, warnings = self._read_validations(cluster)
            states = {host: cluster.states[host] for host in cluster.validations}
            clients = collect_clients(self, states, f"__{self.system.name}_validation") if states else None
            decision = decide_plan(self.system, cluster, clients, errors)
            plan = decision.plan
            raise_errors(check_local_files(self, plan.local_files))
            warnings = [*decision.warnings, *warnings]
            if self.request.verb:
                # A run that changes something ends with the health check, which warns of the rules.
                accepted = Verdict(accepted=decision.verdict.accepted)
                warnings += list_warnings(accepted if plan.ends_with_health else decision.verdict)
                return {**result, **print_verb_plan(self, plan, warnings, self._secrets)}
            warnings += self._check_programs(cluster, plan)
            warnings += plan.possible_refusals if self._task.check_mode else ()
            if plan.install_tasks and "install" not in tags and not self._task.check_mode:
                steps = "; ".join(f"{step.node}: {step.action}" for step in plan.install_steps)
                raise ValidationError(f"the tag install is left out, but these steps are needed: {steps}. Add that tag")
        except ValidationError as error:
            if isinstance(error, RefusalError):
                if self.task_vars.get("ansible_limit") and self.stage and len(self.stage["hosts"]) == 1:
                    Display().warning(
                        "This plan has one host. If group_by makes its group, --limit has hidden the others"
                    )
                for warning in list_warnings(error.verdict):
                    Display().warning(mask_secrets(warning, self._secrets))
            return {**result, "error": mask_secrets(format_refusal(self._describe_changes(), error), self._secrets)}
        result.update(play=self._play_id, installed=self._list_installed(), _ansible_no_log=self.is_hidden)
        if is_dry_run:
            return add_recording(self, cluster, {**result, **self._to_dry_run_result(plan)})
        self._print_plan(cluster, decision, warnings)
        return add_recording(self, cluster, {**result, **self._to_result(cluster, plan, decision.health)})

    def _collect_results(self) -> AnyCluster:
        """Return the results of all earlier steps. Raises ValidationError with the errors of the first that has any."""
        name = self.system.name
        values = to_builtin(self.task_vars[f"__{name}_values"])
        raise_errors(values["errors"])
        rendered = read_results(self, f"__{name}_render")
        raise_host_errors(rendered)
        self._secrets = [secret for result in rendered.values() for secret in result["secrets"]]
        cluster = collect_cluster(self, f"__{name}_state")
        validations = read_results(self, f"__{name}_validation")
        if self.system.needs_all_members and self.needs_step("validate"):
            raise_errors(check_all_present(name, list(cluster.params), [], list(validations)))
        cluster = dataclasses.replace(
            cluster,
            states={host: prerequisites.predict_state(self, host, state) for host, state in cluster.states.items()},
            values=values["by_host"],
            configs={
                host: rendered[host]["config"] for host in (validations if self.needs_step("validate") else rendered)
            },
            validations={host: result["validation"] for host, result in validations.items()},
            pending_prerequisites=prerequisites.list_pending(self),
            is_check_mode=bool(self._task.check_mode),
            request=self.request,
            find_other_clusters=partial(read_other_clusters, self, cluster.members),
        )
        return dataclasses.replace(cluster, machines=self._predict_machines(cluster, validations))

    def _predict_machines(self, cluster: AnyCluster, results: Mapping[str, Result]) -> dict[str, Machine]:
        machines = {}
        for host, validation in cluster.validations.items():
            if machine := results[host].get("machine") or cluster.states[host].get("machine"):
                members = self.system.list_planned_members(cluster.params[host], cluster.configs[host], validation)
                machines[host] = prerequisites.predict_machine(self, host, machine, members)
        return machines

    def _read_validations(self, cluster: AnyCluster) -> tuple[list[str], list[str]]:
        """Return the errors and the warnings of the nodes."""
        errors = {}
        warnings = {}
        for host, validation in cluster.validations.items():
            errors[host] = list(validation["errors"])
            warnings[host] = list(validation["warnings"])
            for unmet in validation["unmet"]:
                if set(unmet["prerequisites"]).isdisjoint(cluster.pending_prerequisites):
                    errors[host].append(unmet["message"])
                else:
                    warnings[host].append(f"not checked until the role node has prepared the node: {unmet['message']}")
        return group_by_message(errors), [*group_by_message(warnings), *self._check_node_addresses(cluster)]

    def _check_node_addresses(self, cluster: AnyCluster) -> list[str]:
        if not (self.system.list_offers and cluster.validations):
            return []
        running = [state for state in cluster.states.values() if state["running"]]
        vips = {vip for state in running for offer in self.system.list_offers(state) for vip in offer["addresses"]}
        vips |= {
            probe["address"] for validation in cluster.validations.values() for probe in validation["new_addresses"]
        }
        results = read_results(self, "__node_params")
        params = {host: result.get("params") or {} for host, result in results.items()}
        addresses = {host: entry["addresses"] for host, entry in params.items() if entry}
        return check_node_addresses(addresses, vips) if prerequisites.writes_hosts_file(self) else []

    def _check_programs(self, cluster: AnyCluster, plan: Plan) -> list[str]:
        """Raise ValidationError if a user's unit names a missing program. Return warnings if it may still come."""
        results = read_results(self, f"__{self.system.name}_validation", cluster.validations)
        messages = group_by_message({host: result["missing_programs"] for host, result in results.items()})
        if not plan.install_tasks and "packages" not in cluster.pending_prerequisites:
            raise_errors(messages)
        return [f"not checked, since the run may still install the program: {message}" for message in messages]

    @property
    def _plan_before_install(self) -> Result:
        """The first plan of this run, if the packages have been installed since. Otherwise empty."""
        return self.get_result("plan") if self.task_vars.get("__cluster_is_replanning") else {}

    def _list_installed(self) -> list[str]:
        """Return the steps that this system has carried out in this play before the present plan."""
        if first_plan := self._plan_before_install:
            tried_hosts = list_hosts(self) if first_plan.get("tried_tasks") else []
            failed = [host for host in tried_hosts if self.task_vars["hostvars"][host]["__cluster_install_failed"]]
            steps = [
                {**step, "action": f"try to {step['action']}"} if step["node"] in failed else step
                for step in first_plan["package_steps"] or first_plan["install_steps"]
            ]
            return [*first_plan["installed"], *_describe_steps(steps)]
        last_plan = self.get_result("plan")
        return list(last_plan["installed"]) if last_plan.get("dry_run_play") == self._play_id else []

    def _describe_changes(self, later_steps: Sequence[str] = ()) -> str:
        """Return the headline of a refusal: what this play has changed so far, or will have after ``later_steps``."""
        if "__cluster_verb" in self.task_vars:
            return describe_earlier_steps(self)
        other_plans = [self.task_vars.get(f"__{other}_plan") or {} for other in SYSTEMS if other != self.system.name]
        # In a dry run, the other roles have not carried out their plans yet.
        key = "installed" if prerequisites.is_dry_run(self.task_vars) else "performed"
        done = [step for plan in other_plans if plan.get("play") == self._play_id for step in plan[key]]
        done += [*self._list_installed(), *later_steps]
        if not done:
            return NOTHING_CHANGED
        return f"This check came after other changes. The run has done only this: {'; '.join(done)}."

    @property
    def _play_id(self) -> str:
        return str(self.task_vars["ansible_play_name"])

    def _print_plan(self, cluster: AnyCluster, decision: Decision, warnings: Sequence[str]) -> None:
        """Print warnings, diffs, the health before the run, and the table of steps."""
        plan = decision.plan
        states = {host: cluster.states[host] for host in cluster.configs}
        starts_nodes = bool(plan.steps) and not all(state["running"] for state in cluster.states.values())
        problems = decision.health.errors if any(state["running"] for state in states.values()) else []
        messages = [*warnings, *decision.list_warnings(), *plan.warnings]
        if starts_nodes:
            messages += prerequisites.check_role_in_play(self)
        for warning in messages:
            Display().warning(mask_secrets(warning, self._secrets))
        if first_plan := self._plan_before_install:
            shown = _describe_steps(first_plan["steps"])
            later_steps = [step for step in plan.steps if f"{step.node}: {step.action}" not in shown]
            self._print(f"{self.title}, further steps", [], later_steps)
            return
        paragraphs = []
        if self._task.diff:
            diffs = {host: validation["diffs"] for host, validation in cluster.validations.items()}
            rendered = read_results(self, f"__{self.system.name}_render").values()
            user_units = [unit["path"] for result in rendered for unit in result["units"]]
            paragraphs.append(format_diffs(diffs, user_units, is_verbose=Display().verbosity > 0))
        paragraphs.append(plan.report)
        if any(state["running"] for state in states.values()) and not plan.report:
            paragraphs += [f"{host} is new." for host in decision.new_hosts]
        if problems and (plan.install_steps or plan.steps or plan.tasks):
            headline = f"Before this run, the {self.system.name} cluster is not healthy."
            paragraphs.append(format_list(headline, format_findings(problems)))
        steps = plan.steps if plan.turns else merge_steps(plan.steps)
        if plan.steps and "config" not in self.selected_tags:
            paragraphs.append(f"{len(plan.steps)} more steps are left out. They need the tag config.")
            steps = []
        subject = "prerequisites of the nodes" if self.system.name == "node" else self.title
        self._print(subject, paragraphs, [*merge_steps(plan.install_steps), *steps])

    def _print(self, subject: str, paragraphs: Sequence[str], steps: Sequence[Step]) -> None:
        texts = [*paragraphs, format_steps(steps) if steps else ""]
        print_section(f"Plan: {subject}", *(mask_secrets(text, self._secrets) for text in texts))

    def _to_dry_run_result(self, plan: Plan) -> DryRunResult:
        """Return a plan that installs only what the program needs to test the files."""
        installs = prerequisites.can_install_first(self) and not self._plan_before_install
        self._print(f"packages for {self.title}", [], merge_steps(plan.package_steps if installs else ()))
        tasks = list(plan.package_tasks) if installs else []
        tried_tasks = []
        if tasks and "network" in prerequisites.list_pending(self):
            # Only the new network may reach the package archive.
            tried_tasks = tasks[:-1]
            tasks = ["try_install", tasks[-1]]
        return {
            "details": to_builtin(plan.details),
            "install_tasks": tasks,
            "tried_tasks": tried_tasks,
            "changes_so_far": self._describe_changes(),
            "package_steps": [dataclasses.asdict(step) for step in plan.package_steps],
            "performed": self._list_installed(),
            "dry_run_play": self._play_id,
        }

    def _describe_outcome(self, cluster: AnyCluster, plan: Plan, health: Verdict) -> str:
        """Return the verdict of a run that does not end with the health check."""
        if self._task.check_mode and (plan.install_steps or plan.steps or cluster.pending_prerequisites):
            return CHECK_MODE_OUTCOME
        if plan.install_steps or plan.steps or plan.tasks or self._list_installed():
            return "The plan was carried out." if "config" in self.selected_tags else "The tag config was left out."
        if health.errors:
            return format_list("Nothing to change, but the cluster is not healthy.", format_findings(health.errors))
        summary = self.system.describe_cluster({host: cluster.states[host] for host in cluster.configs})
        return f"Nothing to do. {qualify_summary(summary, health.accepted)}".strip()

    def _to_result(self, cluster: AnyCluster, plan: Plan, health: Verdict) -> Result:
        result = {**to_builtin(dataclasses.asdict(plan)), "logs": self.system.logs}
        installed = self._list_installed()
        is_configuring = "config" in self.selected_tags
        has_work = bool(plan.install_tasks or installed or plan.tasks)
        result["outcome"] = self._describe_outcome(cluster, plan, health)
        if not self.is_own_playbook:
            baseline = take_baseline(self.system, cluster.states, health.errors)
            result["baseline"] = to_builtin(self._plan_before_install.get("baseline", baseline))
            if health.errors and not has_work:
                Display().warning(f"{self.title}: {INHERITED_OUTAGE}")
        if self._task.check_mode:
            # Only now, so that a refused run reports no change.
            is_pending = any(validation["is_pending"] for validation in cluster.validations.values())
            result.update(install_tasks=[], tasks=[], performed=[])
            result["tasks" if is_configuring else "install_tasks"] = ["report_change"] if is_pending else []
            would_change = has_work or is_pending or cluster.pending_prerequisites
            if plan.ends_with_health and health.errors and self.is_own_playbook and not would_change:
                result["tasks"] = ["health"]
            return result
        if self.system.name == "node" and has_work:
            result["clusters"] = prerequisites.list_touched_clusters(self, cluster)
        if plan.ends_with_health and (has_work or (health.errors and self.is_own_playbook)):
            result["tasks"].append("health")
        # What later roles of this play name in a refusal, since it will have been done by then.
        performed = [*installed, *self._plan_before_install.get("performed", [])]
        performed += _describe_steps([*result["install_steps"], *(result["steps"] if is_configuring else ())])
        result["changes_so_far"] = self._describe_changes(_describe_steps(result["install_steps"]))
        return {**result, "performed": list(dict.fromkeys(performed))}
