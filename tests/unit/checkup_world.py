# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds machines and facts for the tests of rules."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.facts import NODE_PARTS, Clients, Facts, Machine, Member
from module_utils.catalogue.finding import Finding, Outcome
from module_utils.catalogue.output import format_problem
from module_utils.catalogue.rule import Rule, apply_rules
from module_utils.host.listeners import build_offer
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.pipeline.planning.policy import judge_health
from module_utils.pipeline.refusal import Verdict
from module_utils.pipeline.system import AnySystem


def build_machine(host: str, number: int) -> Machine:
    """Return a sound machine with the address 192.0.2.(10 + number) on eth0."""
    return {
        "hostname": host,
        "physical_id": host,
        "machine_id": host,
        "hypervisor": "",
        "interfaces": {
            "eth0": [{"address": f"192.0.2.{10 + number}", "prefix": 24, "scope": "global", "label": "eth0"}]
        },
        "mtus": {"eth0": 1500},
        "addresses": {},
        "sysctl": {"vm.overcommit_memory": "1", "net.ipv4.conf.all.promote_secondaries": "1"},
        "update_time": "",
        "needrestart_units": [],
        "updated_packages": {},
        "units_by_pid": {},
        "lost_names": [],
        "clock": [0.1, -0.1],
        "starts_at_boot": {},
        "changed_files": {},
        "certificates": {},
        "closed_ports": {},
        "unknown_ports": [],
        "exposures": {},
        "config_tests": {},
        "restart_errors": {},
        "unsafe_services": {},
        "sockets": [],
    }


def build_facts(
    system: str, members: Sequence[Member[Any, Any]], others: Sequence[Member[Any, Any]] = ()
) -> Facts[Any, Any]:
    """Return a cluster. Its hosts have the addresses 192.0.2.11, 192.0.2.12 and so on, in their order."""
    hosts = list(dict.fromkeys(member.host for member in [*members, *others]))
    machines = {host: build_machine(host, number) for number, host in enumerate(hosts, 1)}
    known = {name: host for host in hosts for name in (host, machines[host]["interfaces"]["eth0"][0]["address"])}
    peer_hosts = {peer: known.get(peer, "") for member in members for peer in member.peers}
    name = f"{system}-{hosts[0]}"
    return Facts(system, NODE_PARTS, members, machines, peer_hosts, name=name, all_members=[*members, *others])


def list_findings(rules: Iterable[Rule[Any, Any]], facts: Facts[Any, Any]) -> list[Finding]:
    """Return what the rules find. Unlike in a run, an exception in a rule is not hidden."""
    applied = [rule for rule in rules if set(rule.needs) <= set(facts.parts)]
    for rule in applied:
        list(rule.check(facts) if rule.check else ())
    return apply_rules(applied, facts).findings


def list_firing(rules: Iterable[Rule[Any, Any]], facts: Facts[Any, Any]) -> list[str]:
    """Return the names of the rules that find something."""
    return list(dict.fromkeys(finding.rule for finding in list_findings(rules, facts)))


def judge_states(system: AnySystem, states: Mapping[str, Any], absent: Sequence[str] = ()) -> Verdict:
    """Return what verify makes of these states, without asking as a client."""
    facts = collect_facts(system, states, absent=absent)
    list_findings(system.rules, facts)
    return judge_health(apply_rules(system.rules, facts), Acceptance())


def build_clients(error: str | None) -> Clients:
    """Return what a node has got from a web server at the VIP of n1. None: it has found no port to ask."""
    offer = build_offer("web", ["192.0.2.100"], ["nginx"], [])
    answer: Any = {"address": "192.0.2.100", "port": 80, "error": error, "is_local": False}
    return Clients([], answers={"n2": [] if error is None else [answer]}, offers={"n1": [offer]})


class Sorted(NamedTuple):
    """The outcomes of a check as messages."""

    errors: list[str]
    warnings: list[str]
    unverified: list[str]


def sort_outcomes(outcomes: Iterable[Outcome]) -> Sorted:
    """Return the high findings, all others, and what hides whether clients are served."""
    messages = Sorted([], [], [])
    for outcome in outcomes:
        if isinstance(outcome, Finding):
            (messages.errors if outcome.level in (None, "high") else messages.warnings).append(format_problem(outcome))
        else:
            messages.warnings.append(outcome.reason)
            messages.unverified.extend([outcome.reason] if outcome.hides_service else [])
    return messages
