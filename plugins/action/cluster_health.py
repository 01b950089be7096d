# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_health: judge the states of all nodes.

Like cluster_plan it runs once, and therefore it never fails. The next task does.
"""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import ClassVar, Literal, TypedDict

from ansible.utils.display import Display

from ..module_utils.pipeline.errors import ValidationError, format_list, group_by_message
from ..module_utils.pipeline.types import CommonState, Findings
from ..module_utils.pipeline.verbs import omit_undrain_advice
from ..plugin_utils.clients import check_answers, check_standbys, is_check_waived
from ..plugin_utils.output import print_section
from ..plugin_utils.results import AnyCluster, collect_cluster
from ..plugin_utils.step import StepAction
from ..plugin_utils.variables import Option

#: Nodes are read one after the other, and an address may just be moving. So a disagreement is checked again.
TRIES = 6
PAUSE_S = 0.5


class Verdict(TypedDict, total=False):
    """See RETURN in ``modules/cluster_health.py``."""

    verdict: Literal["healthy", "unhealthy", "again"]
    msg: str
    tries: int
    #: The warnings. Ansible would take a key of that name out of the result.
    notes: list[str]


class ActionModule(StepAction):
    _requires_connection = False
    options: ClassVar[Mapping[str, Option]] = {
        "state": {"type": "dict"},
        "last": {"type": "dict", "default": {}},
        "strict": {"type": "bool", "default": False},
    }

    def run_step(self) -> Verdict:
        try:
            if self.arguments["state"] is None:
                cluster = collect_cluster(self, "__cluster_state")
                states = cluster.states
                findings = check_answers(self, cluster.states, "__cluster_answers")
                absent = [f"{host} is absent, and was not checked" for host in cluster.members if host not in states]
                standby = check_standbys(self, states, "__cluster_answers")
                findings = Findings(
                    [*findings.errors, *standby.errors, *self._check_declared(cluster)],
                    [*findings.warnings, *standby.warnings, *absent],
                    findings.unverified,
                )
            else:
                states = {self.host: self.arguments["state"]}
                findings = Findings()
        except ValidationError as error:
            return {
                "verdict": "unhealthy",
                "msg": format_list("The health of the cluster could not be checked.", error.messages),
            }
        return self._decide_verdict(states, findings)

    def _check_declared(self, cluster: AnyCluster) -> list[str]:
        """Return what is declared, but not in use. Only for verify, because a run has just applied the variables."""
        list_missing = self.system.list_missing
        advice = f"Run steadfast.ha.{self.system.name}"
        if not (list_missing and self.arguments["strict"]):
            return []
        running = {host: state for host, state in cluster.states.items() if state["running"]}
        missing = {host: ", ".join(list_missing(cluster.params[host], state)) for host, state in running.items()}
        return group_by_message(
            {host: [f"declared, but not in use: {names}. {advice}"] for host, names in missing.items() if names}
        )

    def _get_drained_node(self) -> str:
        """Return the node that this run has drained, or ''."""
        if self.request.verb:
            return self.request.node if self.request.verb == "drain" else ""
        return str(self.task_vars.get("__maintain_stage", {}).get("node", ""))

    def _decide_verdict(self, states: Mapping[str, CommonState], findings: Findings) -> Verdict:
        node_problems = [f"{node}: {problem}" for node, state in states.items() for problem in state["problems"]]
        health = self.system.check_health(states).add(findings)
        problems = health.problems
        if not problems and health.unverified and self.arguments["strict"] and not is_check_waived(self):
            message = format_list("It is not known whether clients are served.", health.unverified)
            return {"verdict": "unhealthy", "msg": message}
        if not problems:
            # A verb and verify go on, and end with the action cluster_result.
            if not (self.arguments["strict"] or self.request.verb):
                print_section(f"Result: {self.system.name}", health.summary)
            for message in omit_undrain_advice(health.warnings, self._get_drained_node()):
                Display().warning(message)
            return {"verdict": "healthy", "msg": health.summary, "notes": list(health.warnings)}
        last = self.arguments["last"]
        tries = 1 + (int(last["tries"]) if last.get("verdict") == "again" else 0)
        # A node with problems of its own has already had its time to settle.
        if tries < TRIES and not node_problems:
            time.sleep(PAUSE_S)
            return {"verdict": "again", "tries": tries, "msg": "; ".join(problems)}
        # A warning may name the cause, such as a member that was stopped by hand.
        for warning in health.warnings:
            Display().warning(warning)
        message = format_list(f"The {self.system.name} cluster is not healthy.", problems)
        return {"verdict": "unhealthy", "msg": f"{message}\nSee {self.system.logs} on these nodes."}
