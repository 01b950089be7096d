# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The error with which findings stop a run."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from typing import Optional

from ..catalogue.acceptance import Acceptance
from ..catalogue.finding import Finding, NotChecked
from ..catalogue.output import format_findings
from .errors import ValidationError, format_list


@dataclass
class Verdict:
    """The findings of a cluster, by what they do."""

    #: They refuse the plan, or fail verify.
    errors: list[Finding] = field(default_factory=list)
    warnings: list[Finding] = field(default_factory=list)
    #: those that ``ha_accept`` names
    accepted: list[Finding] = field(default_factory=list)
    not_checked: list[NotChecked] = field(default_factory=list)
    #: those of ``not_checked`` that are about the rendered files, and not usual
    not_checked_in_change: list[NotChecked] = field(default_factory=list)

    @property
    def findings(self) -> list[Finding]:
        """All findings."""
        return [*self.errors, *self.warnings, *self.accepted]

    @property
    def unverified(self) -> list[NotChecked]:
        """What hides whether clients are served."""
        return [gap for gap in self.not_checked if gap.hides_service]


class RefusalError(ValidationError):
    """Findings that stop a run, and other errors beside them."""

    def __init__(
        self,
        findings: Sequence[Finding],
        acceptance: Acceptance,
        errors: Sequence[str] = (),
        consents: Collection[str] = (),
        verdict: Optional[Verdict] = None,
    ) -> None:
        super().__init__(*errors, *format_findings(findings))
        self.findings = findings
        self.errors = errors
        #: with the findings that do not stop the run, so that a refusal hides none of them
        self.verdict = verdict or Verdict(list(findings))
        self.advice = acceptance.format_advice(findings, consents)

    def __str__(self) -> str:
        return "; ".join(list_messages(self))


def list_messages(error: ValidationError) -> list[str]:
    """Return the messages of an error. Those of a refusal end with the way to accept it."""
    return [*error.messages, error.advice] if isinstance(error, RefusalError) and error.advice else error.messages


def format_refusal(headline: str, error: ValidationError) -> str:
    """Return a line for each message. No full stop follows the way to accept it, so that it can be pasted."""
    text = format_list(headline, error.messages)
    return f"{text}\n{error.advice}" if isinstance(error, RefusalError) and error.advice else text


def require_acceptance(findings: Iterable[Finding], acceptance: Acceptance) -> None:
    """Raise RefusalError unless all findings of gates are accepted.

    Only for a step that cannot go on without that. A plan returns them in ``Plan.findings``, so that all are shown.
    """
    if refused := [finding for finding in findings if finding.refusal != "never" and not acceptance.accepts(finding)]:
        raise RefusalError(refused, acceptance)
