# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a system judge the states of its nodes for a drill."""

from __future__ import annotations

from typing import Any

from ..module_utils.catalogue.acceptance import Acceptance
from ..module_utils.catalogue.output import format_findings
from ..module_utils.catalogue.rule import apply_rules
from ..module_utils.drill.engine.types import Assessment
from ..module_utils.pipeline.assessment import collect_facts
from ..module_utils.pipeline.drill import DrillQuery
from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.policy import judge_health
from ..module_utils.pipeline.system import AnySystem


def assess_states(system: AnySystem, query: DrillQuery[Any], acceptance: Acceptance, *, is_whole: bool) -> Assessment:
    """Judge by the rules of verify. While a node is broken, each other node is judged by itself."""
    problems = [f"{node}: {problem}" for node, state in query.states.items() for problem in state["problems"]]
    if not is_whole:
        return Assessment(node_problems=problems)
    # verify only warns of a daemon that was stopped by hand, but its node reports a problem. A drill needs them all.
    results = apply_rules(system.rules, collect_facts(system, query.states))
    cluster_problems = format_findings(judge_health(results, acceptance).errors)
    if problems or cluster_problems:
        return Assessment((cluster_problems or problems) if problems else (), cluster_problems)
    served = {node: system.list_served(state) for node, state in query.states.items()}
    holders = [node for node, names in served.items() if (query.vip in names if query.vip else names)]
    try:
        profile = system.describe_drill(query) if system.describe_drill else None
    except ValidationError as error:
        return Assessment(holders=holders, profile_error=str(error))
    return Assessment(holders=holders, profile=profile)
