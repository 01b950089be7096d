# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a system judge the states of its nodes for a drill."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, Union

from ...module_utils.catalogue import clients
from ...module_utils.catalogue.acceptance import Acceptance
from ...module_utils.catalogue.output import format_findings
from ...module_utils.catalogue.rule import apply_rules
from ...module_utils.drill.engine.types import Assessment, Layer, NodeFacts, Settings
from ...module_utils.drill.profile import Profile
from ...module_utils.drill.stack import choose_address, join_profiles
from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.operations.drill import DrillQuery
from ...module_utils.pipeline.planning.assessment import collect_facts
from ...module_utils.pipeline.planning.policy import judge_health
from ...module_utils.pipeline.system import AnySystem
from ...module_utils.pipeline.variables.clients import parse_client_ports
from ..systems import SYSTEMS


def assess_layers(
    settings: Settings,
    get_variable: Callable[[str, str], Any],
    states: Mapping[str, Any],
    facts: Mapping[str, NodeFacts],
) -> Assessment:
    """Judge a cluster, or both of a stack. ``states``: node -> system -> state."""

    def assess(layer: Layer, vip: str) -> Assessment:
        query = DrillQuery(
            {node: state[layer.system] for node, state in states.items() if node in layer.nodes},
            {node: entry["ports"] for node, entry in facts.items() if node in layer.nodes},
            vip,
            parse_client_ports(get_variable(layer.nodes[0], clients.VARIABLE)),
            get_variable,
            has_own_probes=bool(settings.probes) or layer.system != settings.system,
        )
        return _assess_states(SYSTEMS[layer.system], query, layer.acceptance, is_whole=bool(facts))

    if not settings.is_stack:
        return assess(settings.layers[0], settings.vip)
    back, front = (assess(layer, settings.vip) for layer in settings.layers)
    if back.profile and front.profile and not settings.vip:
        address = choose_address(front.profile, back.profile)
        back, front = (assess(layer, address) for layer in settings.layers)
    return Assessment(
        node_problems=[*back.node_problems, *front.node_problems],
        cluster_problems=[*back.cluster_problems, *front.cluster_problems],
        holders=[back.profile.holder] if back.profile else back.holders,
        profile=join_profiles(front.profile, back.profile) if back.profile and front.profile else None,
        profile_error=back.profile_error or front.profile_error,
    )


def _assess_states(system: AnySystem, query: DrillQuery[Any], acceptance: Acceptance, *, is_whole: bool) -> Assessment:
    """Judge by the rules of verify. While a node is broken, each other node is judged by itself."""
    problems = [f"{node}: {problem}" for node, state in query.states.items() for problem in state["problems"]]
    if not is_whole:
        return Assessment(node_problems=problems)
    # A run only warns of a daemon that was stopped by hand, but its node reports a problem. A drill needs them all.
    facts = collect_facts(system, query.states)
    results = apply_rules(system.rules, facts)
    # It does not read the part files. Some settings are known without it, such as those of corosync.conf.
    comparison = [replace(rule, needs=[]) for rule in system.rules if rule.name == "members-differ"]
    members = [member for member in facts.members if member.files is None]
    results.findings += apply_rules(comparison, replace(facts, members=members)).findings
    cluster_problems = format_findings(judge_health(results, acceptance).errors)
    if problems or cluster_problems:
        return Assessment((cluster_problems or problems) if problems else (), cluster_problems)
    served = {node: system.list_served(state) for node, state in query.states.items()}
    holders = [node for node, names in served.items() if (query.vip in names if query.vip else names)]
    try:
        profile = system.describe_drill(query)
    except ValidationError as error:
        return Assessment(holders=holders, profile_error=str(error))
    other_vips = () if query.vip or query.has_own_probes else profile.other_vips
    others = {vip: _describe_vip(system, replace(query, vip=vip)) for vip in other_vips}
    return Assessment(holders=holders, profile=profile, other_profiles=others)


def _describe_vip(system: AnySystem, query: DrillQuery[Any]) -> Union[Profile, str]:
    """Return the profile of ``query.vip``, or why it has none."""
    try:
        return system.describe_drill(query)
    except ValidationError as error:
        return str(error)
