# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies the rules of verify to the facts of one node. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from ..catalogue.acceptance import Acceptance
from ..catalogue.facts import NODE_PARTS, AnyFacts, Clients, Facts, Machine, Member
from ..catalogue.finding import LEVELS, Finding
from ..catalogue.monitor import Monitor, Service
from ..catalogue.output import format_findings, format_not_checked
from ..catalogue.peers import find_peer_hosts, index_hosts
from ..catalogue.rule import Rule, apply_rules
from ..catalogue.rules.machines import UNFINISHED_CHANGE
from ..pipeline import refusal
from ..pipeline.planning.policy import judge_health
from .result import FindingResult, ServiceResult, Status, Verdict
from .settings import Settings


class Reading(NamedTuple):
    """What was read of this node."""

    members: Sequence[Member[Any, Any]]
    services: Sequence[Service]
    machine: Machine
    clients: Clients
    #: whether a run or a drill has a lock
    is_changing: bool


class Judgement(NamedTuple):
    """The fields of ``ClusterResult`` that the rules decide."""

    status: Status
    verdict: Verdict
    error: str


def list_node_rules(monitor: Monitor[Any]) -> list[Rule[Any, Any]]:
    """Return the rules that one node can apply."""
    return [rule for rule in monitor.rules if rule.name not in monitor.verify_only and "variables" not in rule.needs]


def judge_node(monitor: Monitor[Any], settings: Settings, reading: Reading) -> Judgement:
    """Return whether this node serves, whether it could take over, and what is wrong."""
    rules = {rule.name: rule for rule in list_node_rules(monitor)}
    results = apply_rules(list(rules.values()), _build_facts(settings, reading))
    health = judge_health(results, Acceptance(settings["accepted"]), allows_intended=False)
    findings = sorted(
        [*health.errors, *health.warnings],
        key=lambda finding: (finding not in health.errors, LEVELS.index(finding.level or "high")),
    )
    is_failing = any(finding.is_outage_now and finding.may_stop_clients for finding in health.errors)
    is_blocked = any(finding.rule in monitor.blocking_rules for finding in health.errors)
    services = [_judge_service(service, settings, is_failing, is_blocked) for service in reading.services]
    verdict = Verdict(
        serves=any(service["serves"] for service in services),
        is_ready=bool(services) and all(service["is_ready"] for service in services),
        is_drained=any(member.is_drained for member in reading.members),
        has_unfinished_change=any(finding.rule == UNFINISHED_CHANGE.name for finding in findings),
        services=services,
        findings=[_describe_finding(finding, rules[finding.rule], finding in health.errors) for finding in findings],
        accepted=sorted({finding.name for finding in health.accepted}),
        not_checked=format_not_checked(health.not_checked),
    )
    unverified = [] if settings["client_ports"] == [] else format_not_checked(health.unverified)
    status = _choose_status(health, verdict, is_changing=reading.is_changing, is_known=not unverified)
    return Judgement(status, verdict, "; ".join(unverified) if status == "unknown" else "")


def _build_facts(settings: Settings, reading: Reading) -> AnyFacts:
    node = settings["node"]
    members = [replace(member, host=node) for member in reading.members]
    machines = {node: reading.machine}
    return Facts(
        settings["system"],
        [*NODE_PARTS, "clients"],
        members,
        machines,
        find_peer_hosts(members, machines, index_hosts(machines)),
        reading.clients,
        # While a run is at work, its checkpoint is no unfinished change.
        is_end_of_run=reading.is_changing,
        unread_hosts=[host for host in settings["members"] if host != node],
    )


def _judge_service(service: Service, settings: Settings, is_failing: bool, is_blocked: bool) -> ServiceResult:
    serves = service.is_serving and not is_failing
    rule = service.standby_rule
    is_accepted = not {rule, f"{rule}:{service.name}", f"{rule}:{settings['node']}"}.isdisjoint(settings["accepted"])
    return ServiceResult(
        name=service.name,
        serves=serves,
        is_ready=serves if service.is_serving and rule else service.is_ready and not is_blocked,
        is_held=service.is_held,
        needs_standby=bool(rule) and len(settings["members"]) > 1 and not is_accepted,
    )


def _describe_finding(finding: Finding, rule: Rule[Any, Any], is_error: bool) -> FindingResult:
    return FindingResult(
        rule=rule.name,
        name=finding.name,
        level=finding.level or rule.level,
        title=rule.title,
        remedy=rule.remedy,
        message=format_findings([finding])[0],
        fails_verify=is_error,
        means_no_standby=is_error and not finding.is_outage_now and bool(finding.critical_hosts),
    )


def _choose_status(health: refusal.Verdict, verdict: Verdict, *, is_changing: bool, is_known: bool) -> Status:
    """Verify fails for a node that cannot take over by a rule that needs all nodes. Here the node says it itself."""
    is_lost = bool(verdict["services"]) and not (verdict["is_ready"] or verdict["is_drained"])
    if health.errors or is_lost:
        return "warning" if is_changing else "critical"
    if not is_known:
        return "unknown"
    has_risks = any(finding.level != "advice" for finding in health.warnings)
    return "warning" if has_risks or any(not gap.is_usual for gap in health.not_checked) else "ok"
