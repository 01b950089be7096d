# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_health: judge the states of all nodes. It runs once, and therefore it never fails."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import ClassVar

from ..module_utils.catalogue.output import format_findings, format_not_checked
from ..module_utils.catalogue.rules.machines import UNFINISHED_CHANGE
from ..module_utils.catalogue.rules.members import MEMBER_DRAINED
from ..module_utils.pipeline.errors import ValidationError, format_list
from ..module_utils.pipeline.planning.assessment import list_absent, verify_cluster
from ..module_utils.pipeline.planning.baseline import HEALTHY, identify_finding, is_inherited
from ..module_utils.pipeline.planning.policy import list_acceptable, list_notes, list_warnings
from ..module_utils.pipeline.planning.vips import qualify_summary
from ..module_utils.pipeline.refusal import Verdict
from ..module_utils.pipeline.types import AnyCluster, Arguments, build_nodes
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.runtime.output import INHERITED_OUTAGE, print_warning
from ..plugin_utils.steps.clients import collect_clients
from ..plugin_utils.steps.cluster import check_acceptance, collect_cluster
from ..plugin_utils.steps.passes import run_for_each_stage
from ..plugin_utils.steps.results import CLIENT, HEALTH, PLAN, STATE, HealthResult
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin

#: Nodes are read one after the other, and an address may just be moving. So a disagreement is checked again.
TRIES = 6
#: Seconds after which the state of a node is out of date, because another node has waited for so long.
STALE_S = 20


class ActionModule(StepAction):
    _requires_connection = False
    #: Both are for a playbook that has read one node by itself.
    options: ClassVar[Mapping[str, Option]] = {"system": {"type": "str"}, "state": {"type": "dict"}}

    def run_step(self) -> Arguments:
        return run_for_each_stage(self, ActionModule.judge_cluster)

    def judge_cluster(self) -> HealthResult:
        """Return the verdict about one cluster."""
        last: HealthResult = to_builtin(HEALTH.get(self.task_vars))
        # Only the clusters that have not settled were read again.
        if "cluster_is_repeated" in self.task_vars and last["verdict"] != "again":
            return last
        try:
            if self.is_verifying:
                check_acceptance(self)
            if self.arguments["state"] is None:
                cluster = collect_cluster(self, STATE.collect(self.task_vars, self.hosts))
                clients = collect_clients(self, cluster.states, CLIENT.collect(self.task_vars, self.hosts))
            else:
                nodes = build_nodes({self.host: {}}, {self.host: self.arguments["state"]})
                cluster = AnyCluster([self.host], nodes, request=self.request)
                clients = None
        except ValidationError as error:
            message = format_list("The health of the cluster could not be checked.", error.messages)
            return {"verdict": "unhealthy", "msg": message}
        is_maintaining = "__maintain_stage" in self.task_vars
        verdict = verify_cluster(
            self.system, cluster, clients, is_strict=self.is_verifying, is_maintaining=is_maintaining
        )
        if verdict.errors:
            return self._report_errors(cluster, verdict)
        is_waived = clients is not None and clients.declared == []
        if verdict.unverified and self.is_verifying and not is_waived:
            message = format_list("It is not known whether clients are served.", format_not_checked(verdict.unverified))
            return {"verdict": "unhealthy", "msg": message}
        return self._report_health(cluster, verdict)

    def _get_drained_node(self) -> str:
        """Return the node that this run has drained, or ''."""
        if self.request.verb:
            return self.request.node if self.request.verb == "drain" else ""
        return str(self.task_vars.get("__maintain_stage", {}).get("node", ""))

    def _report_health(self, cluster: AnyCluster, verdict: Verdict) -> HealthResult:
        summary = qualify_summary(self.system.describe_cluster(cluster.states), verdict.accepted)
        findings = [finding.to_data() for finding in verdict.findings]
        drained = (MEMBER_DRAINED.name, self._get_drained_node())
        verdict.warnings = [finding for finding in verdict.warnings if (finding.rule, finding.host) != drained]
        absent = [f"{host} is absent, and was not checked" for host in list_absent(cluster)]
        warnings = [*list_warnings(verdict), *absent]
        known = PLAN.get(self.task_vars).get("warned", ()) if self.stage and not self.is_verifying else ()
        new = [finding for finding in verdict.warnings if finding.name not in known]
        for message in (*list_warnings(replace(verdict, warnings=new)), *absent):
            print_warning(message)
        return {
            "verdict": "healthy",
            "msg": summary,
            "warned": warnings,
            "notes": list_notes(verdict),
            "findings": findings,
        }

    def _report_errors(self, cluster: AnyCluster, verdict: Verdict) -> HealthResult:
        # An unfinished change may be the cause of all other errors.
        problems = format_findings(sorted(verdict.errors, key=lambda finding: finding.rule != UNFINISHED_CHANGE.name))
        tries = 1 + (int(HEALTH.get(self.task_vars)["tries"]) if "cluster_is_repeated" in self.task_vars else 0)
        may_pass = {rule.name for rule in self.system.rules if "runtime" in rule.needs}
        # A node with problems of its own has already had its time to settle.
        has_settled = any(state["problems"] for state in cluster.states.values())
        if tries < TRIES and not has_settled and all(finding.rule in may_pass for finding in verdict.errors):
            return {"verdict": "again", "tries": tries, "msg": "; ".join(problems)}
        if tries <= TRIES and _has_stale_state(cluster):
            return {"verdict": "again", "tries": TRIES, "wait": 0, "msg": "; ".join(problems)}
        # A warning may name the cause, such as a member that was stopped by hand.
        for warning in list_warnings(verdict):
            print_warning(warning)
        baseline = PLAN.get(self.task_vars)["baseline"] if self.stage and not self.is_verifying else HEALTHY
        if all(is_inherited(finding, baseline) for finding in verdict.errors):
            print_warning(f"{self.title}: {INHERITED_OUTAGE}")
            return {"verdict": "inherited", "msg": format_list("The cluster is changed, but not healthy.", problems)}
        lines = [
            format_list(f"The {self.title} cluster is not healthy.", problems),
            f"See {self.system.logs} on these nodes.",
            cluster.request.acceptance.format_advice(list_acceptable(self.system, verdict.errors)),
        ]
        findings = [finding.to_data() for finding in verdict.findings]
        message = "\n".join(filter(None, lines))
        return {"verdict": "unhealthy", "msg": message, "findings": findings, "harms": self._list_harms(verdict)}

    def _list_harms(self, verdict: Verdict) -> list[str]:
        if "__cluster_is_watched" not in self.task_vars:
            return []
        before = PLAN.get(self.task_vars)["before"]["errors"]
        return format_findings(finding for finding in verdict.errors if identify_finding(finding) not in before)


def _has_stale_state(cluster: AnyCluster) -> bool:
    ends: list[float] = [state["read_between"][1] for state in cluster.states.values() if "read_between" in state]
    return bool(ends) and max(ends) - min(ends) > STALE_S
