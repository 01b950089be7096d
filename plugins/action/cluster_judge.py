# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_judge: judge one round of a watch. It runs once, and therefore it never fails."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..module_utils.catalogue.finding import Finding
from ..module_utils.catalogue.rule import apply_rules
from ..module_utils.node.way_back import Phase
from ..module_utils.pipeline.planning.assessment import collect_facts
from ..module_utils.pipeline.planning.baseline import is_inherited
from ..module_utils.pipeline.planning.policy import judge_health
from ..module_utils.pipeline.transaction.harm import Round, judge_round
from ..module_utils.pipeline.types import CommonState
from ..plugin_utils.steps.cluster import add_accepted
from ..plugin_utils.steps.results import HOST, PLAN, WATCH, JudgeResult, WatchResult
from ..plugin_utils.steps.watch import WatchAction
from ..plugin_utils.variables.resolve import to_builtin

_SETTINGS_PHASES = (Phase.WATCH.key, Phase.WATCH_LATER.key)


class ActionModule(WatchAction):
    _requires_connection = False

    def run_step(self) -> JudgeResult:
        results: dict[str, WatchResult] = to_builtin(WATCH.collect(self.task_vars, self.hosts))
        # A host that was lost between two rounds still has its last result.
        began = max((result["began"] for result in results.values()), default=time.time())
        results = {host: result for host, result in results.items() if result["began"] == began}
        states = {host: result["state"] for host, result in results.items() if "state" in result}
        plan = PLAN.get(self.task_vars)
        problems = {host: self._list_problems(host, result) for host, result in results.items()}
        seen = Round(
            began=began,
            ended=time.time(),
            sights={host: result["sight"] for host, result in results.items()},
            errors=self._apply_rules(states),
            problems=problems,
            is_hopeless=any(problems[host] and self.system.transaction.has_given_up(states[host]) for host in states),
            lost=[host for host in plan["hosts"] if host not in results],
        )
        judgement = judge_round(self.before, self.limits, seen, self.progress)
        steps = [watch["step"] for watch in self.watches.values()]
        is_stopping = judgement.verdict in ("harm", "unsettled")
        return {
            "verdict": judgement.verdict,
            "progress": judgement.progress,
            "reasons": list(judgement.reasons),
            "has_outage": judgement.has_outage,
            "step": "; ".join(dict.fromkeys(steps)),
            "hosts": list(self.watches),
            "is_afterthought": "cluster_looks_once" in self.task_vars,
            "msg": f"{'; '.join(judgement.reasons)}. See {self.system.logs}." if is_stopping else "",
        }

    def _list_problems(self, host: str, result: WatchResult) -> Sequence[str]:
        if "unreadable" in result:
            return [f"it cannot be read: {result['unreadable']}"]
        if host not in self.watches or self.watches[host]["expected"] is None:
            return []
        # A service that was down before must not stop the play that may repair it.
        plan = PLAN.get(self.task_vars)
        # Only the step that changes a daemon can be expected to cure it.
        may_cure = self.phase not in _SETTINGS_PHASES and "failure" not in plan and plan["checkpoint_step"] != "resume"
        if not may_cure and self.before["problems"].get(host):
            return []
        inherited = plan["baseline"]["problems"].get(host, [])
        return [problem for problem in result["state"]["problems"] if problem not in inherited]

    def _apply_rules(self, states: Mapping[str, CommonState]) -> list[Finding]:
        """A member that did not run before, and does not yet, is left out: its turn may still come."""
        names = self.system.transaction.step_rules
        plan = PLAN.get(self.task_vars)
        if "failure" in plan and not self.is_recheck:
            return []
        rules = [rule for rule in self.system.rules if self.is_recheck or rule.name in names]
        hosts = HOST.collect(self.task_vars, self.hosts)
        states = {host: state for host, state in states.items() if state["running"] or host in self.before["problems"]}
        absent = [str(member) for member in hosts[self.host]["params"]["members"] if member not in states]
        facts = replace(collect_facts(self.system, states, absent=absent), is_end_of_run=True)
        errors = judge_health(apply_rules(rules, facts), add_accepted(self.request.acceptance, hosts)).errors
        return [finding for finding in errors if not is_inherited(finding, plan["baseline"])] if states else []
