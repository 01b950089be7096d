# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules judge a cluster, and gates judge a step. This file applies the rules to the facts that are known."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import Generic, Optional

from .facts import Facts, FilesT, Part, RuntimeT
from .finding import Finding, Level, NotChecked, Outcome, Refusal, Stake
from .remedy import ValueAdvice


@dataclass(frozen=True)
class Rule(Generic[FilesT, RuntimeT]):
    """Something that has to hold. The texts are sentences without their last full stop."""

    #: such as ``fencing-off``; unique among the rules and gates of a system
    name: str
    #: of its findings, unless one has its own
    level: Level
    stake: Stake
    #: It runs wherever these parts are known. With no others than files and machine, it judges a plan.
    needs: Sequence[Part]
    #: A pure function that yields nothing if the rule holds. None if only the node can judge: see ``Member.findings``.
    check: Optional[Callable[[Facts[FilesT, RuntimeT]], Iterable[Outcome]]]
    #: what is wrong, in at most 60 characters
    title: str
    consequence: str
    remedy: str
    #: the manual or the report that the rule comes from
    source: str
    refusal: Refusal = "new-high"
    #: whether a failover during the reading can make it fire. Then a check-up reads the nodes a second time.
    is_transient: bool = False
    #: the values that its remedy advises, or that of one of its findings
    advises: Sequence[ValueAdvice] = ()
    #: Whether clients may get no answer now, if it is found on a member that serves. At any level, the check-up then
    #: calls no machine safe. None: they may if the stake is service. Plan and verify go by level and stake.
    may_stop_clients: Optional[bool] = None

    def complete(self, finding: Finding) -> Finding:
        """Return a finding with the values of this rule where it has none of its own."""
        stake = finding.stake or self.stake
        answers = (finding.may_stop_clients, self.may_stop_clients, stake == "service")
        return replace(
            finding,
            rule=self.name,
            level=finding.level or self.level,
            stake=stake,
            refusal=finding.refusal or self.refusal,
            may_stop_clients=next(answer for answer in answers if answer is not None),
            remedy=finding.remedy or self.remedy,
        )


@dataclass(frozen=True)
class Gate:
    """A reason to refuse one step, such as a restart. The texts are like those of a ``Rule``."""

    name: str
    title: str
    #: what happens if it is accepted
    consequence: str
    #: consent if data is lost or a service ends; new if the test may be wrong; always if there is no way around it
    refusal: Refusal = "consent"
    advises: Sequence[ValueAdvice] = ()
    #: Whether it only protects against an outage, and not against lost data or two holders. Then it only warns if no
    #: client is served anyway, or if the run returns to the last good state.
    is_for_availability: bool = False

    def refuse(self, host: str, text: str, remedy: str, *, subject: str = "", location: str = "") -> Finding:
        """Return the finding for ``Plan.findings``. ``remedy`` is the way that needs no ``ha_accept``."""
        level: Level = "medium" if self.refusal == "never" else "high"
        return Finding(host, text, location, subject, rule=self.name, level=level, refusal=self.refusal, remedy=remedy)


@dataclass
class Results:
    """What the rules say about one cluster."""

    findings: list[Finding] = field(default_factory=list)
    not_checked: list[NotChecked] = field(default_factory=list)
    #: the names of the rules whose facts were known
    applied: set[str] = field(default_factory=set)


def apply_rules(rules: Sequence[Rule[FilesT, RuntimeT]], facts: Facts[FilesT, RuntimeT]) -> Results:
    """Apply each rule whose parts are known. One that fails does not hide the others."""
    results = Results()
    reported: dict[str, list[Finding]] = {}
    for member in facts.members:
        results.not_checked += [NotChecked(reason, member.label) for reason in member.not_checked]
        for finding in member.findings:
            located = replace(finding, host=member.host, instance=finding.instance or member.instance)
            reported.setdefault(finding.rule, []).append(located)
    for rule in rules:
        if not set(rule.needs) <= set(facts.parts):
            continue
        results.applied.add(rule.name)
        outcomes = [*reported.get(rule.name, ()), *_run_check(rule, facts)]
        for outcome in {repr(outcome): outcome for outcome in outcomes}.values():
            if isinstance(outcome, Finding):
                results.findings.append(rule.complete(outcome))
            else:
                results.not_checked.append(replace(outcome, rule=rule.name))
    return results


def _run_check(rule: Rule[FilesT, RuntimeT], facts: Facts[FilesT, RuntimeT]) -> list[Outcome]:
    outcomes: list[Outcome] = []
    try:
        outcomes.extend(rule.check(facts) if rule.check else ())
    except Exception as error:  # A user's process can answer anything, and must not end the report.
        reason = f"the rule does not understand what the nodes report ({type(error).__name__})"
        outcomes.append(NotChecked(reason, hides_service=rule.stake in ("service", "failover")))
    return outcomes
