# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule that compares the cluster with what the last run has recorded of ``pacemaker_cib_template``."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..config.template_record import find_newest
from ..types import PacemakerFacts, PacemakerRule
from .node import list_running_states
from .status import advise_start


def _check_resources(facts: PacemakerFacts) -> Iterator[Outcome]:
    record = find_newest(state["template_record"] for state in facts.runtimes.values())
    for state in list_running_states(facts).values():
        if record is None:
            if state["expectation"]["declared"].get("has_template"):
                yield NotChecked("no run has recorded the resources of the template. Run steadfast.ha.pacemaker once")
            return
        for name in record["resources"]:
            resource = state["resources"].get(name)
            if resource is None and name not in state["cib"]["resources"]:
                yield Finding(
                    "", f"{name} is in pacemaker_cib_template, but the cluster does not have it", subject=name
                )
            elif resource and name in record["started"] and resource["target_role"] == "Stopped":
                remedy = f"{advise_start(state, name)}. Or give it that target-role in the template"
                yield Finding("", f"{name} serves no clients: an operator has stopped it", subject=name, remedy=remedy)


_TEMPLATE_RESOURCE_MISSING: PacemakerRule = Rule(
    "template-resource-missing",
    "high",
    "service",
    needs=["runtime", "variables"],
    check=_check_resources,
    title="A resource of the CIB template is deleted or stopped",
    consequence="Its clients are not served",
    remedy="Run the role pacemaker. If the resource is no longer needed, take it out of the template first",
    source="the template at the last run",
)


RULES: Sequence[PacemakerRule] = (_TEMPLATE_RESOURCE_MISSING,)
