# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one place that decides what a finding does: in a plan, and in verify. A check-up reports all."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from ...catalogue.acceptance import Acceptance
from ...catalogue.finding import Finding
from ...catalogue.output import format_findings, format_not_checked
from ...catalogue.remedy import Variables, fit_remedy
from ...catalogue.rule import Results
from ..refusal import Verdict

if TYPE_CHECKING:  # The command steadfast-health has no use for the steps of a system.
    from ..system import AnySystem


def judge_plan(planned: Results, running: Results, gates: Sequence[Finding], acceptance: Acceptance) -> Verdict:
    """Refuse the dangers that a change adds, and the steps that a gate objects to. Warn of the rest.

    ``planned`` is about the rendered files, ``running`` about the cluster as it is. A rule that has judged the rendered
    files says nothing about the present ones, because the run replaces them.
    """
    present = {(finding.name, finding.level) for finding in running.findings}
    verdict = Verdict()
    for finding in planned.findings:
        _add(verdict, finding, acceptance, is_error=_is_refused(finding, (finding.name, finding.level) not in present))
    for finding in gates:
        _add(verdict, finding, acceptance, is_error=_is_refused(finding, is_new=True))
    for finding in running.findings:
        if finding.rule not in planned.applied:
            _add(verdict, finding, acceptance, is_error=False)
    verdict.not_checked += planned.not_checked
    verdict.not_checked_in_change += [gap for gap in planned.not_checked if not gap.is_usual]
    verdict.not_checked += [gap for gap in running.not_checked if gap.rule not in planned.applied]
    return verdict


def judge_health(results: Results, acceptance: Acceptance, *, allows_intended: bool = True) -> Verdict:
    """Fail if clients are not served, now or after one loss. Warn of the rest.

    ``allows_intended``: only warn of what a drain or a stop by hand causes. A run has to go on then, but verify does
    not. A limit that the inventory declares has the level medium, so it is a warning in both.
    """
    verdict = Verdict(not_checked=list(results.not_checked))
    for finding in results.findings:
        if acceptance.names_rule(finding):
            verdict.accepted.append(finding)
        elif _is_unhealthy(finding, allows_intended):
            verdict.errors.append(finding)
        else:
            verdict.warnings.append(finding)
    return verdict


def list_acceptable(system: AnySystem, errors: Sequence[Finding]) -> list[Finding]:
    """Return the errors for which verify offers ``ha_accept``. To accept an outage would also hide the next one.

    While something is broken, it offers none: the other errors may be consequences, which end with the repair.
    """
    transient = {rule.name for rule in system.rules if rule.is_transient}
    if any(finding.rule in transient or finding.is_outage_now for finding in errors):
        return []
    return [finding for finding in errors if finding.refusal != "consent"]


def fit_remedies(system: AnySystem, verdict: Verdict, variables: Variables) -> Verdict:
    """Return the verdict with remedies that advise no value which the inventory has already."""
    advises = {rule.name: rule.advises for rule in system.rules} | {gate.name: gate.advises for gate in system.gates}
    errors = [fit_remedy(finding, advises.get(finding.rule, ()), variables) for finding in verdict.errors]
    warnings = [fit_remedy(finding, advises.get(finding.rule, ()), variables) for finding in verdict.warnings]
    return replace(verdict, errors=errors, warnings=warnings)


def list_warnings(verdict: Verdict) -> list[str]:
    """Return what a run warns of: risks that are not accepted, and what is unknown about the change or the clients."""
    risks = format_findings(finding for finding in verdict.warnings if finding.level != "advice")
    return risks + format_not_checked([*verdict.not_checked_in_change, *verdict.unverified])


def list_notes(verdict: Verdict) -> list[str]:
    """Return what verify prints as plain text: all that is neither an error nor a warning."""
    advice = format_findings(finding for finding in verdict.warnings if finding.level == "advice")
    gaps = format_not_checked(gap for gap in verdict.not_checked if not gap.hides_service)
    accepted = format_findings(replace(finding, remedy="", command="") for finding in verdict.accepted)
    return [*advice, *gaps, *(f"Accepted by ha_accept: {message}" for message in accepted)]


def _is_unhealthy(finding: Finding, allows_intended: bool) -> bool:
    if not finding.is_intended:
        return finding.is_outage
    if allows_intended or not finding.is_outage:
        return False
    # An operator may set a member aside while the others would still survive a loss.
    return finding.is_outage_now or finding.critical_hosts is None or bool(finding.critical_hosts)


def _is_refused(finding: Finding, is_new: bool) -> bool:
    if finding.refusal == "always":
        return True
    if finding.refusal == "new-high":
        return is_new and finding.level == "high"
    return is_new and finding.refusal != "never"


def _add(verdict: Verdict, finding: Finding, acceptance: Acceptance, *, is_error: bool) -> None:
    is_accepted = acceptance.accepts(finding) if is_error else acceptance.names_rule(finding)
    if is_accepted:
        verdict.accepted.append(finding)
    elif is_error:
        verdict.errors.append(finding)
    else:
        verdict.warnings.append(finding)
