# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the action cluster_plan that prints the plan of a run, and returns it for the task files."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from ansible.utils.display import Display

from ...module_utils.catalogue.output import format_findings
from ...module_utils.node import way_back
from ...module_utils.pipeline.errors import format_list
from ...module_utils.pipeline.plan import Row, Step, format_rows, list_rows, merge_rows
from ...module_utils.pipeline.planning.assessment import Decision
from ...module_utils.pipeline.planning.baseline import HEALTHY, Baseline, take_baseline
from ...module_utils.pipeline.planning.vips import qualify_summary
from ...module_utils.pipeline.render.diffs import format_diffs
from ...module_utils.pipeline.rendered_files import mask_secrets
from ...module_utils.pipeline.types import AnyCluster
from ..runtime.output import CHECK_MODE_OUTCOME, INHERITED_OUTAGE, print_section, print_warning
from ..variables.resolve import to_builtin
from .footprints import is_recorded, list_footprints
from .health_command import plan_health_command
from .history import History
from .results import HOST, PLAN, FilesResult, PlanResult, hand_over_steps
from .settings import Settings
from .step import StepAction


class RunPlan:
    """The steps of a system and of its settings, in the order of ``tasks/cluster.yml``."""

    def __init__(
        self, action: StepAction, cluster: AnyCluster, decision: Decision, settings: Settings, history: History
    ) -> None:
        self._action = action
        self._cluster = cluster
        self._decision = decision
        self._settings = settings
        self._history = history
        plan = decision.plan
        self.install_rows = [*plan.install_rows, *settings.plan.install_rows]
        self._prepares = bool(settings.first_rows or settings.plan.ends_with_health)
        self._changes = bool(plan.changes or settings.last_rows)
        self.has_work = bool(self.install_rows or self._prepares or self._changes)
        #: It comes after the last check, and no daemon notices it. So it is no work that has to be watched.
        self._command = plan_health_command(action)

    def print(self, warnings: Sequence[str], files: Mapping[str, FilesResult], secrets: Sequence[str]) -> None:
        """Print warnings, diffs, the health before the run, and the table of steps."""
        plan = self._decision.plan
        if not (self.has_work or self._settings.chores):
            # Verify and the check-up say what they cannot check of the running cluster.
            warnings = [warning for warning in warnings if "not checked" not in warning]
        for warning in (*warnings, *self._decision.list_warnings(), *plan.warnings, *self._command.warnings):
            print_warning(mask_secrets(warning, secrets))
        title = f"Plan: {self._action.title}{', further steps' if self._history.last_plan else ''}"
        paragraphs = [] if self._history.last_plan else self._list_paragraphs(files)
        rows = merge_rows(self._history.select_new(self.install_rows))
        if "config" in self._action.tags:
            own_rows = self._history.select_new(plan.rows)
            rows += merge_rows(self._history.select_new(self._settings.first_rows))
            rows += own_rows if plan.is_rolling else merge_rows(own_rows)
            rows += merge_rows(self._history.select_new(self._settings.last_rows))
            rows += merge_rows(self._history.select_new(self._command.rows))
        elif paragraphs and (left_out := self._list_config_rows()):
            paragraphs.append(f"{len(left_out)} more steps are left out. They need the tag config.")
        paragraphs.append(format_rows(rows, partial(mask_secrets, secrets=secrets)) if rows else "")
        print_section(title, *(mask_secrets(text, secrets) for text in paragraphs))

    def _list_config_rows(self) -> list[Row]:
        return [*self._settings.first_rows, *self._decision.plan.rows, *self._settings.last_rows, *self._command.rows]

    def _list_paragraphs(self, files: Mapping[str, FilesResult]) -> list[str]:
        paragraphs = []
        if self._action._task.diff:
            diffs = {host: list(node.validation["diffs"]) for host, node in self._cluster.validated.items()}
            for host, node in self._settings.cluster.validated.items():
                diffs[host] += node.validation["diffs"]
            user_units = [unit["path"] for result in files.values() for unit in result["units"]]
            paragraphs.append(format_diffs(diffs, user_units, is_verbose=Display().verbosity > 0))
        paragraphs += [self._describe_other_variables(), self._decision.plan.report]
        if not any(node.state["running"] for node in self._cluster.rendered.values()):
            return paragraphs
        if not self._decision.plan.report:
            paragraphs += [f"{host} is new." for host in self._decision.new_hosts]
        if self._decision.health.errors and self.has_work:
            headline = f"Before this run, the {self._action.system.name} cluster is not healthy."
            paragraphs.append(format_list(headline, format_findings(self._decision.health.errors)))
        return paragraphs

    def _describe_other_variables(self) -> str:
        results = HOST.collect(self._action.task_vars, self._action.hosts).values()
        names = sorted({name for result in results for name in result.get("other_variables", ())})
        return f"This role does not read: {', '.join(names)}." if names else ""

    def describe(self, *, has_postponed_checks: bool, is_watched: bool) -> PlanResult:
        """Return the plan for the task files. In check mode they have nothing to do."""
        action = self._action
        plan = self._decision.plan
        is_unhealthy = bool(self._decision.health.errors)
        is_busy = self.has_work or bool(self._history.last_plan)
        if is_unhealthy and not (is_busy or action.is_own_playbook):
            print_warning(f"{action.title}: {INHERITED_OUTAGE}")
        is_configuring = "config" in action.tags
        must_fail = plan.ends_with_health and is_unhealthy and action.is_own_playbook
        result: PlanResult = {
            "expected": to_builtin(plan.expected),
            "baseline": self._take_baseline(),
            "outcome": self._describe_outcome(),
        }
        if action.is_check_mode:
            nodes = [*self._cluster.validated.values(), *self._settings.cluster.validated.values()]
            pending_hosts = [node.host for node in nodes if node.validation["is_pending"]]
            would_change = self.has_work or pending_hosts or self._settings.chores
            return {
                **result,
                "pending_hosts": [*pending_hosts, *(step.host for step in self._command.steps)],
                "checks": is_configuring and must_fail and not would_change,
            }
        parts = {
            "packages": list_rows(plan.package_steps),
            "install": plan.install_rows,
            "tools": self._settings.plan.install_rows,
            "settings": self._settings.first_rows,
        }
        steps = [*plan.steps, *self._settings.plan.steps, *self._command.steps]
        if not is_configuring:
            steps = [*plan.install_steps, *self._settings.plan.install_steps]
        watches = self._plan_watches() if is_watched else []
        footprints = list_footprints(action, self._cluster) if is_busy else {}
        has_steps = bool(self.install_rows) or (is_configuring and self.has_work)
        return {
            **result,
            **self._history.add_plan([*self.install_rows, *self._list_config_rows()], parts),
            "has_steps": has_steps and not is_recorded(footprints, self._history.last_plan.get("footprints", {})),
            "footprints": footprints,
            "warned": [finding.name for finding in self._decision.list_risks()],
            **hand_over_steps([*steps, *watches], action.hosts),
            "later_hosts": [step.host for step in watches if step.phase is way_back.Phase.WATCH_LATER],
            "checks_node": is_configuring and self._settings.plan.ends_with_health,
            "installs": bool(plan.install_steps),
            "retests_after_packages": bool(plan.package_steps),
            "prepares": bool(self._settings.plan.install_steps) or (is_configuring and self._prepares),
            "retests_after_settings": has_postponed_checks
            or plan.awaits_settings
            or "hosts" in self._settings.changing,
            "changes": is_configuring and self._changes,
            "checks": is_configuring and (must_fail or (plan.ends_with_health and is_busy)),
        }

    def _plan_watches(self) -> list[Step]:
        running = {host: state for host, state in self._cluster.states.items() if state["running"]}
        serving = [host for host, state in running.items() if self._action.system.list_served(state)]
        return way_back.plan_watches(self._settings.plan.steps, running, serving)

    def _take_baseline(self) -> Baseline:
        if self._action.is_own_playbook:
            return HEALTHY
        baseline = take_baseline(self._action.system, self._cluster.states, self._decision.health.errors)
        return self._history.last_plan.get("baseline", baseline)

    def _describe_outcome(self) -> str:
        """Return the verdict of a run that does not end with the health check."""
        health = self._decision.health
        if self._action.is_check_mode and (self.install_rows or self._list_config_rows() or self._settings.chores):
            return CHECK_MODE_OUTCOME
        if self.has_work or self._history.last_plan or (self._command.changes and not health.errors):
            return "The plan was carried out." if "config" in self._action.tags else "The tag config was left out."
        if health.errors:
            return format_list("Nothing to change, but the cluster is not healthy.", format_findings(health.errors))
        summary = self._action.system.describe_cluster(
            {host: node.state for host, node in self._cluster.rendered.items()}
        )
        earlier = PLAN.get(self._action.task_vars) if "cluster_is_resumed" in self._action.task_vars else PlanResult()
        headline = f"{earlier['outcome']} Nothing else to do." if earlier.get("outcome") else "Nothing to do."
        return f"{headline} {qualify_summary(summary, health.accepted)}".strip()
