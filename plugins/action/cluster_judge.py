# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_judge: judge one round of a watch. It runs once, and therefore it never fails."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..module_utils.catalogue.output import format_not_checked
from ..module_utils.catalogue.rule import apply_rules
from ..module_utils.node.way_back import Phase
from ..module_utils.pipeline.planning.assessment import collect_facts
from ..module_utils.pipeline.planning.baseline import is_inherited
from ..module_utils.pipeline.planning.policy import judge_health
from ..module_utils.pipeline.refusal import Verdict
from ..module_utils.pipeline.rendered_files import mask_secrets
from ..module_utils.pipeline.transaction.harm import Round, judge_round, select_problems
from ..module_utils.pipeline.types import CommonState
from ..plugin_utils.steps.cluster import add_accepted
from ..plugin_utils.steps.results import HOST, PLAN, WATCH, JudgeResult, WatchResult
from ..plugin_utils.steps.transaction import collect_secrets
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
        health = self._apply_rules(states)
        seen = Round(
            began=began,
            ended=time.time(),
            sights={host: result["sight"] for host, result in results.items()},
            errors=[finding for finding in health.errors if not is_inherited(finding, plan["baseline"])],
            problems=problems,
            is_hopeless=any(problems[host] and self.system.transaction.has_given_up(states[host]) for host in states),
            lost=[host for host in plan["hosts"] if host not in results],
        )
        judgement = judge_round(self.before, self.limits, seen, self.progress)
        steps = [watch["step"] for watch in self.watches.values()]
        message = ""
        if judgement.verdict in ("harm", "unsettled"):
            message = mask_secrets(f"{'; '.join(judgement.reasons)}. See {self.system.logs}.", collect_secrets(self))
        return {
            "verdict": judgement.verdict,
            "progress": judgement.progress,
            "reasons": list(judgement.reasons),
            "has_outage": judgement.has_outage,
            "doubts": format_not_checked(health.unverified),
            "step": "; ".join(dict.fromkeys(steps)),
            "hosts": list(self.watches),
            "is_afterthought": "cluster_looks_once" in self.task_vars,
            "msg": message,
        }

    def _list_problems(self, host: str, result: WatchResult) -> Sequence[str]:
        if "unreadable" in result:
            return [f"it cannot be read: {result['unreadable']}"]
        if host not in self.watches or self.watches[host]["expected"] is None:
            return []
        plan = PLAN.get(self.task_vars)
        is_going_back = "failure" in plan or plan["checkpoint_step"] == "resume"
        return select_problems(
            result["state"]["problems"],
            earlier=self.before["problems"].get(host, []),
            inherited=plan["baseline"]["problems"].get(host, []),
            may_cure=self.phase not in _SETTINGS_PHASES and not is_going_back,
        )

    def _apply_rules(self, states: Mapping[str, CommonState]) -> Verdict:
        """A member that did not run before, and does not yet, is left out: its turn may still come."""
        names = self.system.transaction.step_rules
        plan = PLAN.get(self.task_vars)
        if "failure" in plan and not self.is_recheck:
            return Verdict()
        rules = [rule for rule in self.system.rules if self.is_recheck or rule.name in names]
        hosts = HOST.collect(self.task_vars, self.hosts)
        states = {host: state for host, state in states.items() if state["running"] or host in self.before["problems"]}
        absent = [str(member) for member in hosts[self.host]["params"]["members"] if member not in states]
        facts = replace(collect_facts(self.system, states, absent=absent), is_end_of_run=True)
        acceptance = add_accepted(self.request.acceptance, hosts)
        return judge_health(apply_rules(rules, facts), acceptance) if states else Verdict()
