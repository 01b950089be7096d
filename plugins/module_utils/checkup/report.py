# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies the rules to all clusters. The result is what report.json has."""

from __future__ import annotations

import re
import shlex
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..catalogue.acceptance import Acceptance
from ..catalogue.facts import Facts, Member
from ..catalogue.finding import LEVELS, Finding, Level, Value
from ..catalogue.output import format_evidence, list_odd_members
from ..catalogue.rule import Results, Rule, apply_rules
from .estate import Estate
from .reserve import MemberState, Reserve, judge_members, judge_reserve

SILENT_HOST: Rule[None, None] = Rule(
    "host-not-read",
    "high",
    "failover",
    needs=[],
    check=None,
    title="A host does not answer, or cannot be read",
    consequence="If it is a member, its cluster may have no reserve now. Its faults are not in this report",
    remedy="Start the host, or correct the connection. The check-up needs root or sudo, and Python 3.9 or newer",
    source="the inventory",
)
#: ``Gap.rule`` for the software that no system reads
UNSUPPORTED = "not-supported"
_WEB_ADDRESS = re.compile(r"(?:[\w-]+\.)+(?:com|org|io|co|net)/\S+")


@dataclass(frozen=True)
class Place:
    """One ``Finding`` in the report."""

    host: str
    #: see ``Member.label``
    member: str
    #: for ``ha_accept``
    name: str
    #: with the values
    text: str
    location: str
    values: Sequence[Value]
    command: str
    #: '' if it is that of the rule
    remedy: str


@dataclass(frozen=True)
class Entry:
    """The findings of one rule and one level in a cluster. See ``Rule``."""

    rule: str
    #: '' for a host that was not read
    cluster: str
    level: Level
    title: str
    consequence: str
    remedy: str
    source: str
    #: '' if the source is no web page
    source_url: str
    places: Sequence[Place]
    is_accepted: bool
    #: as in its ``ClusterSummary``
    started_by: Sequence[str] = ()


@dataclass(frozen=True)
class Gap:
    """Something that was not checked. ``rule`` and ``cluster`` are '' if it concerns more than one."""

    rule: str
    cluster: str
    reason: str


@dataclass(frozen=True)
class MemberSummary:
    """A member in the picture."""

    host: str
    name: str
    role: str
    version: str
    state: MemberState
    #: the first host of the cluster on the same physical machine
    machine: str
    #: the rules that it is at fault for, at its worst level; without advice, and without what is accepted
    faults: Sequence[str]
    #: that level, or ''
    fault_level: str


@dataclass(frozen=True)
class ClusterSummary:
    """A cluster in the report."""

    name: str
    system: str
    verdict: Reserve
    members: Sequence[MemberSummary]
    #: the members that the nodes name, and that were not read
    unknown_members: Sequence[str]
    verify_command: str
    drill_command: str
    #: the accounts of the members that run without a system unit
    started_by: Sequence[str]
    #: false if only local users run it; see ``Estate.is_trusted``
    is_trusted: bool
    #: whether it fails ``checkup_fail_on`` even without an open finding
    is_failing: bool


@dataclass
class Report:
    """The result of a check-up."""

    hosts: Sequence[str]
    clusters: list[ClusterSummary] = field(default_factory=list)
    #: by their level, and the accepted ones last
    findings: list[Entry] = field(default_factory=list)
    not_checked: list[Gap] = field(default_factory=list)
    schema_version: int = 2

    def list_open(self, level: Level = "medium") -> list[Entry]:
        """Return the findings of this or a higher level that are not accepted."""
        levels = LEVELS[: LEVELS.index(level) + 1]
        return [entry for entry in self.findings if entry.level in levels and not entry.is_accepted]

    def fails_on(self, level: Level) -> bool:
        """Return whether there is an open finding, a failing cluster, or no cluster. Local users' do not count."""
        trusted = [cluster for cluster in self.clusters if cluster.is_trusted]
        if not trusted or any(cluster.is_failing for cluster in trusted):
            return True
        ignored = {cluster.name for cluster in self.clusters if not cluster.is_trusted}
        return any(entry.cluster not in ignored for entry in self.list_open(level))


def build_report(estate: Estate) -> Report:
    """Return the clusters, the findings, and what was not checked."""
    report = Report([*estate.surveys, *estate.silent_hosts])
    for finding in estate.list_unread(list(estate.systems)):
        acceptance = estate.get_acceptance([finding.host])
        report.findings += _build_entries([SILENT_HOST], "", [SILENT_HOST.complete(finding)], acceptance)
    for facts in estate.find_clusters():
        rules = estate.systems[facts.system].rules
        results = apply_rules(rules, facts)
        acceptance = estate.get_acceptance(facts.hosts)
        summary = _summarize(estate, facts, results, acceptance)
        report.clusters.append(summary)
        entries = _build_entries(rules, facts.name, results.findings, acceptance)
        report.findings += [replace(entry, started_by=summary.started_by) for entry in entries]
        report.not_checked += [
            Gap(gap.rule, facts.name, f"{gap.host}: {gap.reason}" if gap.host else gap.reason)
            for gap in results.not_checked
        ]
    for name in dict.fromkeys(name for survey in estate.surveys.values() for name in survey["unsupported"]):
        hosts = ", ".join(host for host, survey in estate.surveys.items() if name in survey["unsupported"])
        report.not_checked.append(Gap(UNSUPPORTED, "", f"the check-up cannot judge {name} on {hosts}"))
    for host, survey in estate.surveys.items():
        reasons = [
            f"{host} runs {name} in a container. Add the container to the inventory" for name in survey["skipped"]
        ]
        reasons += [f"{host} has {reason}" for reason in survey["not_checked"]]
        report.not_checked += [Gap("", "", reason) for reason in reasons]
    report.findings.sort(key=lambda entry: (entry.is_accepted, LEVELS.index(entry.level)))
    return report


def _build_entries(
    rules: Sequence[Rule[Any, Any]], cluster: str, findings: Sequence[Finding], acceptance: Acceptance
) -> list[Entry]:
    """What keeps clients from being served comes first."""
    by_name = {rule.name: rule for rule in rules}
    groups: dict[tuple[str, Level, bool], list[Finding]] = {}
    for finding in sorted(findings, key=lambda finding: not finding.is_outage):
        key = (finding.rule, finding.level or by_name[finding.rule].level, acceptance.names_rule(finding))
        groups.setdefault(key, []).append(finding)
    entries = []
    for (name, level, is_accepted), group in groups.items():
        rule = by_name[name]
        places = [_describe_place(finding, rule) for finding in group]
        texts = (rule.title, rule.consequence, rule.remedy, rule.source, find_source_url(rule.source))
        entries.append(Entry(name, cluster, level, *texts, places, is_accepted))
    return entries


def find_source_url(source: str) -> str:
    """Return the web page of a source, or ''."""
    if address := _WEB_ADDRESS.search(source):
        return f"https://{address[0]}"
    if rfc := re.match(r"RFC (\d+)", source):
        return f"https://www.rfc-editor.org/rfc/rfc{rfc[1]}"
    if manual := re.match(r"([\w.-]+)\((\d)\)", source):
        return f"https://manpages.debian.org/{manual[1]}.{manual[2]}"
    return ""


def _describe_place(finding: Finding, rule: Rule[Any, Any]) -> Place:
    odd_members = list_odd_members(finding.values)
    return Place(
        host=finding.host,
        member=finding.member or ", ".join(dict.fromkeys(odd_members)),
        name=finding.name,
        text=format_evidence(finding),
        location=finding.location,
        values=finding.values,
        command=finding.command,
        remedy="" if finding.remedy == rule.remedy else finding.remedy,
    )


def _summarize(estate: Estate, facts: Facts[Any, Any], results: Results, acceptance: Acceptance) -> ClusterSummary:
    list_variables = estate.systems[facts.system].list_variables
    variables = {"target": ",".join(facts.hosts), **(list_variables(facts) if list_variables else {})}
    options = shlex.join(word for name, value in variables.items() for word in ("-e", f"{name}={value}"))
    first_hosts = {facts.machines[host]["physical_id"] or host: host for host in reversed(facts.hosts)}
    faults: dict[str, list[Finding]] = {}
    for finding in results.findings:
        if not acceptance.names_rule(finding):
            for label in [finding.member] if finding.host else list_odd_members(finding.values):
                faults.setdefault(label, []).append(finding)
    members = [
        _summarize_member(
            facts.system,
            member,
            state,
            first_hosts[facts.machines[member.host]["physical_id"] or member.host],
            [*faults.get(member.label, ()), *faults.get(member.host, ())],
        )
        for member, state in zip(facts.members, judge_members(facts, results))
    ]
    return ClusterSummary(
        facts.name,
        facts.system,
        judge_reserve(facts, results),
        members,
        [peer for peer, host in facts.peer_hosts.items() if not host],
        f"{estate.command} steadfast.ha.{facts.system}_verify {options}",
        f"{estate.command} steadfast.ha.drill -e ha_system={facts.system} {options}",
        estate.list_starting_users(facts),
        estate.is_trusted(facts),
        _is_failing(results, acceptance),
    )


def _is_failing(results: Results, acceptance: Acceptance) -> bool:
    """An outage is no risk that could be accepted. That the service cannot be judged is one, by the rule's name."""
    has_outage = any(finding.is_outage_now and finding.may_stop_clients for finding in results.findings)
    return has_outage or any(gap.hides_service and gap.rule not in acceptance.names for gap in results.not_checked)


def _summarize_member(
    system: str, member: Member[Any, Any], state: MemberState, machine: str, faults: Sequence[Finding]
) -> MemberSummary:
    level = next((level for level in ("high", "medium") if any(fault.level == level for fault in faults)), "")
    return MemberSummary(
        host=member.host,
        name=" ".join(dict.fromkeys(filter(None, (member.program or system, member.instance)))),
        role=member.role,
        version=member.version,
        state=state,
        machine=machine,
        faults=list(dict.fromkeys(fault.rule for fault in faults if fault.level == level)),
        fault_level=level,
    )
