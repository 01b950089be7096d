# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule that judges a change of the CIB, from its push until its last check."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ..config.nodes import get_own_name
from ..types import PacemakerFacts, PacemakerRule
from .files import MANUAL
from .status import format_failure


def _check_change(facts: PacemakerFacts) -> Iterator[Finding]:
    states = [state for state in facts.runtimes.values() if state["running"]]
    reports = {get_own_name(state): state["change"] for state in states if state["change"]}
    # A node that was lost keeps the saved state of a change that the others have finished.
    if len(reports) < len(states):
        return
    for report in reports.values():
        for failure in report["failures"]:
            yield Finding("", format_failure(failure), subject=failure["resource"])
    for peer in sorted({peer for report in reports.values() for peer in report["fence_failures"]}):
        texts = [report["fence_failures"].get(peer, "") for name, report in reports.items() if name != peer]
        if all(texts):
            yield Finding("", texts[0].replace("this node cannot", "no node can"), subject=peer, stake="failover")


FAILED_SINCE_CHANGE: PacemakerRule = Rule(
    "failed-since-change",
    "high",
    "service",
    needs=["runtime"],
    check=_check_change,
    title="A resource or the fencing has failed since the last change",
    consequence="The service ends, or cannot be taken over",
    remedy="See the journal of that resource",
    source=MANUAL,
    is_transient=True,
)

RULES: Sequence[PacemakerRule] = (FAILED_SINCE_CHANGE,)
