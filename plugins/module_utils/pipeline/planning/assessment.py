# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collects the facts of a cluster from the steps of the pipeline, and applies the rules and the policy to them."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Optional

from ...catalogue.facts import NODE_PARTS, Clients, Facts, Machine, Member, Part
from ...catalogue.finding import Finding
from ...catalogue.peers import find_peer_hosts, index_hosts
from ...catalogue.rule import Results, apply_rules
from ...catalogue.rules.machines import UNFINISHED_CHANGE
from ...catalogue.rules.members import MEMBER_UNKNOWN
from ..endings import SERVICE_ENDS
from ..errors import ValidationError
from ..plan import IF_NEEDED, Plan
from ..refusal import RefusalError, Verdict
from ..system import AnySystem
from ..transaction.observation import Observation, observe
from ..types import AnyCluster, CommonState
from .policy import fit_remedies, judge_health, judge_plan, list_warnings

AnyFacts = Facts[Any, Any]


@dataclass(frozen=True)
class Decision:
    """A plan that may be carried out."""

    plan: Plan
    #: of the plan; it has no errors
    verdict: Verdict
    #: what verify says about the cluster before the run, without the hosts that are new
    health: Verdict
    observation: Observation
    #: those hosts
    new_hosts: Sequence[str] = ()
    #: about variables and files, from ``System.check_configs``
    warnings: Sequence[str] = field(default_factory=list)

    def list_risks(self) -> list[Finding]:
        """Return the findings to warn of. What makes the cluster unhealthy now is shown with the plan instead."""
        return [finding for finding in self.verdict.warnings if finding not in self.health.errors]

    def list_warnings(self) -> list[str]:
        """Return the warnings of the rules."""
        gaps = self.verdict.not_checked_in_change if self.plan.changes else []
        return list_warnings(replace(self.verdict, warnings=self.list_risks(), not_checked_in_change=gaps))


def collect_facts(
    system: AnySystem,
    states: Mapping[str, CommonState],
    *,
    absent: Sequence[str] = (),
    clients: Optional[Clients] = None,
    missing: Optional[Mapping[str, Sequence[str]]] = None,
) -> AnyFacts:
    """Return the facts of a cluster as it runs. A part is known if all states have it."""
    parts: set[Part] = {
        part for part in NODE_PARTS if all(part in state.get("parts", ["runtime"]) for state in states.values())
    }
    if clients is not None:
        parts.add("clients")
    if missing is not None:
        parts.add("variables")
    members = {host: system.list_members(state) for host, state in states.items()}
    machines = {host: state["machine"] for host, state in states.items() if "machine" in state}
    facts = _build_facts(system, parts, members, machines, absent)
    return replace(facts, clients=clients or Clients(), missing=missing or {})


def collect_planned_facts(system: AnySystem, cluster: AnyCluster) -> AnyFacts:
    """Return the facts of a cluster with its rendered files."""
    members = {
        host: system.list_planned_members(node.params, node.config, node.validation)
        for host, node in cluster.validated.items()
    }
    parts: list[Part] = ["files"]
    if set(members) <= set(cluster.machines):
        parts.append("machine")
    machines = {host: _add_settings(machine, members.get(host, ())) for host, machine in cluster.machines.items()}
    return _build_facts(system, parts if members else [], members, machines, list_absent(cluster))


def list_absent(cluster: AnyCluster) -> list[str]:
    """Return the members that were not read."""
    return [host for host in cluster.members if host not in cluster.nodes]


def verify_cluster(
    system: AnySystem,
    cluster: AnyCluster,
    clients: Optional[Clients],
    *,
    is_strict: bool,
    is_maintaining: bool = False,
) -> Verdict:
    """Judge a running cluster.

    ``is_strict`` is for verify. It also compares the cluster with its variables, as no run has just applied them, and
    fails for a standby that was drained or stopped. ``is_maintaining`` allows that: maintain drains each node.
    """
    missing = None
    if is_strict and system.list_missing:
        running = {host: state for host, state in cluster.states.items() if state["running"]}
        missing = {host: system.list_missing(cluster.nodes[host].params, state) for host, state in running.items()}
    facts = collect_facts(system, cluster.states, absent=list_absent(cluster), clients=clients, missing=missing)
    facts = replace(facts, is_end_of_run=not is_strict)
    results = apply_rules(system.rules, facts)
    verdict = judge_health(results, cluster.request.acceptance, allows_intended=is_maintaining or not is_strict)
    return fit_remedies(system, verdict, cluster.variables)


def decide_plan(
    system: AnySystem,
    cluster: AnyCluster,
    clients: Optional[Clients] = None,
    errors: Sequence[str] = (),
    *,
    findings: Sequence[Finding] = (),
    consents: Sequence[str] = (),
    is_return: Callable[[Plan], bool] = lambda _plan: False,
) -> Decision:
    """Plan the change or the verb. Raises ValidationError with every reason against it.

    ``errors`` are those that the nodes have found in their validation. A verb that needs no validation has no
    ``cluster.validated``; then no rule judges the rendered files. ``findings`` are those about ports and settings,
    and ``consents`` the gates among them that ask for one. ``is_return``: whether a plan goes to the last good state.
    """
    acceptance = cluster.request.acceptance
    planned_facts = collect_planned_facts(system, cluster)
    planned = apply_rules(system.rules, planned_facts)
    gates = [Finding(**data) for node in cluster.validated.values() for data in node.validation["findings"]]
    gates += findings
    if errors:
        # Such an error may be why a service would end, as a misspelt unit is. A consent would be the wrong answer.
        gates = [finding for finding in gates if finding.rule != SERVICE_ENDS.name]
    messages: list[str] = list(errors)
    warnings: list[str] = []
    if cluster.validated:
        warnings += _collect_errors(lambda: system.check_configs(cluster), messages, gates) or ()
    plan = None
    if not messages and all(finding.refusal != "always" for finding in (*planned.findings, *gates)):
        plan_steps = system.verbs[cluster.request.verb].plan if cluster.request.verb else system.plan_change
        plan = _collect_errors(lambda: plan_steps(cluster), messages, gates)
    if cluster.is_check_mode or (plan and plan.package_steps):
        planned.findings = [replace(entry, refusal="never") if entry.may_come else entry for entry in planned.findings]
    new_hosts = _list_new_hosts(cluster, plan)
    running = _apply_before(system, cluster, new_hosts, clients)
    new_members = plan.new_members if plan else ()
    running.findings = [finding for finding in running.findings if finding.member not in new_members]
    if cluster.validated and (plan is None or any(row.reason != IF_NEEDED for row in plan.rows)):
        running.findings = _drop_leaving(running.findings, planned_facts)
    health = fit_remedies(system, judge_health(running, acceptance), cluster.variables)
    # An uninstall has read something else than the cluster.
    states = {} if cluster.request.verb == "uninstall" else cluster.states
    has_holder = bool(system.list_offers) and any(
        system.list_served(state) for state in states.values() if state["running"]
    )
    observation = observe(states, clients, health.errors, new_members, has_holder=has_holder)
    if any(map(system.transaction.is_serving, states.values())):
        observation["is_down"] = False
    gates += plan.findings if plan else ()
    if plan and not cluster.request.verb and is_return(plan):
        gates = _lift_availability_gates(system, gates)
    elif plan and not cluster.request.verb and observation["is_down"]:
        # The firewall also protects services that are not those of this cluster.
        gates = _lift_availability_gates(system, gates, kept=findings)
    verdict = judge_plan(planned, running, gates, acceptance)
    verdict = fit_remedies(system, verdict, cluster.variables)
    if plan is None or messages or verdict.errors:
        consents = [*consents, *(gate.name for gate in system.gates if gate.refusal == "consent")]
        raise RefusalError(verdict.errors, acceptance, messages, consents, verdict)
    return Decision(plan, verdict, health, observation, new_hosts, warnings)


def _lift_availability_gates(
    system: AnySystem, findings: Sequence[Finding], kept: Sequence[Finding] = ()
) -> list[Finding]:
    """They would refuse the repair."""
    names = {gate.name for gate in system.gates if gate.is_for_availability}
    return [
        replace(finding, refusal="never") if finding.rule in names and finding not in kept else finding
        for finding in findings
    ]


def _drop_leaving(findings: Sequence[Finding], planned: AnyFacts) -> list[Finding]:
    """A member that the new files do not name is leaving. If it is still there at the end, the run says so then."""
    staying = {peer for member in planned.members for peer in member.peers}
    return [finding for finding in findings if finding.rule != MEMBER_UNKNOWN or finding.subject in staying]


def _collect_errors(step: Callable[[], Any], messages: list[str], gates: list[Finding]) -> Any:
    """Return the result of a step. If it refuses, add its reasons to the lists, and return None."""
    try:
        return step()
    except RefusalError as refusal:
        messages += refusal.errors
        gates += refusal.findings
    except ValidationError as error:
        messages += error.messages
    return None


def _list_new_hosts(cluster: AnyCluster, plan: Optional[Plan]) -> list[str]:
    """That a new host does not run is no problem, and the default files of its packages say nothing."""
    bare = {*plan.new_hosts, *(step.host for step in plan.package_steps)} if plan else set(cluster.states)
    return [host for host, state in cluster.states.items() if host in bare and not state["running"]]


def _apply_before(
    system: AnySystem, cluster: AnyCluster, new_hosts: Collection[str], clients: Optional[Clients]
) -> Results:
    states = {host: state for host, state in cluster.states.items() if host not in new_hosts}
    # A verb such as uninstall has read something else than the cluster.
    if not states or (cluster.request.verb and not cluster.validated):
        return Results()
    absent = [*list_absent(cluster), *new_hosts]
    # The run itself says what it does with an unfinished change.
    rules = [rule for rule in system.rules if rule is not UNFINISHED_CHANGE]
    return apply_rules(rules, collect_facts(system, states, absent=absent, clients=clients))


def _build_facts(
    system: AnySystem,
    parts: Collection[Part],
    members_by_host: Mapping[str, Sequence[Member[Any, Any]]],
    machines: Mapping[str, Machine],
    absent: Sequence[str],
) -> AnyFacts:
    members = [replace(member, host=host) for host, entries in members_by_host.items() for member in entries]
    peer_hosts = find_peer_hosts(members, machines, index_hosts(machines)) if "machine" in parts else {}
    return Facts(system.name, parts, members, machines, peer_hosts, absent=absent)


def _add_settings(machine: Machine, members: Sequence[Member[Any, Any]]) -> Machine:
    planned = {name: value for member in members for name, value in member.sysctl.items()}
    return {**machine, "sysctl": {**machine["sysctl"], **planned}}
