# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies the rules to all clusters. The result is what report.json has."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, TypedDict

from ..pipeline.errors import suggest
from .common_rules import RULES, Cluster
from .grouping import find_clusters
from .rule import Checkup, Evidence, NotChecked, Rule, Severity
from .survey import Survey
from .types import Member

Checkups = Mapping[str, Checkup[Any, Any]]
SEVERITIES = ("high", "medium")
SILENT_HOST: Rule[None] = Rule(
    "host-not-read",
    "high",
    "A host does not answer, or cannot be read",
    "If it is a member, its cluster may have no reserve now. Its faults are not in this report",
    "Start the host, or correct the connection. The check-up needs root or sudo, and Python 3.9 or newer",
    "the inventory",
    lambda _cluster: (),
)


class Acceptance(TypedDict):
    """An entry of ``checkup_accepted``. An empty cluster or host means all."""

    rule: str
    reason: str
    cluster: str
    host: str


@dataclass(frozen=True)
class Finding:
    """A rule that fires for a cluster. See ``Rule``."""

    rule: str
    #: '' for a host that was not read
    cluster: str
    severity: Severity
    title: str
    consequence: str
    remedy: str
    source: str
    evidence: Sequence[Evidence]
    #: the reason why this risk is accepted, or ''
    accepted: str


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
    #: serving, reserve or stopped
    state: str
    #: the first host of the cluster on the same physical machine
    machine: str


@dataclass(frozen=True)
class ClusterSummary:
    """A cluster in the report."""

    name: str
    system: str
    members: Sequence[MemberSummary]
    #: the members that the nodes name, and that were not read
    unknown_members: Sequence[str]
    verify_command: str
    drill_command: str


@dataclass
class Report:
    """The result of a check-up."""

    hosts: Sequence[str]
    clusters: list[ClusterSummary] = field(default_factory=list)
    #: those of high severity first, and the accepted ones last
    findings: list[Finding] = field(default_factory=list)
    not_checked: list[Gap] = field(default_factory=list)
    schema_version: int = 1

    def list_open(self, severity: str = "medium") -> list[Finding]:
        """Return the findings of this or a higher severity that are not accepted."""
        severities = SEVERITIES[: SEVERITIES.index(severity) + 1]
        return [finding for finding in self.findings if finding.severity in severities and not finding.accepted]


@dataclass(frozen=True)
class Estate:
    """What was read of all hosts."""

    checkups: Checkups
    surveys: Mapping[str, Survey]
    #: each host that has no survey -> the reason
    silent_hosts: Mapping[str, str]
    #: how the commands in the report begin: ``ansible-playbook -i inventory.yml``
    command: str

    def find_clusters(self) -> Iterator[Cluster]:
        """Yield the clusters of all systems."""
        machines = {host: survey["machine"] for host, survey in self.surveys.items()}
        for system in self.checkups:
            members: list[Member[object]] = [
                Member(**{**fields, "host": host})
                for host, survey in self.surveys.items()
                for fields in survey["members"].get(system, ())
            ]
            yield from find_clusters(system, members, machines, has_silent_hosts=bool(self.list_unread([system])))

    def list_unread(self, systems: Sequence[str]) -> list[Evidence]:
        """Return the hosts on which one of these systems could not be looked for, or not be read."""
        return [Evidence(host, reason) for host, reason in self.silent_hosts.items()] + [
            Evidence(host, f"{system} cannot be read: {error}")
            for host, survey in self.surveys.items()
            for system, error in survey["errors"].items()
            if system in systems
        ]


def list_rules(checkups: Checkups) -> list[Rule[Any]]:
    """Return the rules of all systems."""
    return [SILENT_HOST, *RULES, *(rule for checkup in checkups.values() for rule in checkup.rules)]


def check_acceptances(accepted: Sequence[Acceptance], checkups: Checkups) -> Iterator[str]:
    """Yield an error for each unknown rule, and each empty reason."""
    names = sorted({rule.name for rule in list_rules(checkups)})
    for entry in accepted:
        if entry["rule"] not in names:
            yield f"checkup_accepted: there is no rule {suggest(entry['rule'], names)}"
        if not entry["reason"].strip():
            yield f"checkup_accepted {entry['rule']}: reason is empty. Write why you accept this risk"


def build_report(estate: Estate, accepted: Sequence[Acceptance] = ()) -> Report:
    """Return the clusters, the findings, and what was not checked."""
    report = Report([*estate.surveys, *estate.silent_hosts])
    report.findings += _build_findings(SILENT_HOST, "", estate.list_unread(list(estate.checkups)), accepted)
    for cluster in estate.find_clusters():
        report.clusters.append(_summarize(estate, cluster))
        report.not_checked += [
            Gap("", cluster.name, f"{member.label}: {reason}")
            for member in cluster.members
            for reason in member.not_checked
        ]
        for rule in (*estate.checkups[cluster.system].rules, *RULES):
            try:
                outcomes = list(dict.fromkeys(rule.check(cluster)))
            except Exception as error:  # A user's process can answer anything, and must not end the report.
                outcomes = [NotChecked(f"the rule does not understand what the nodes report ({type(error).__name__})")]
            evidence = [outcome for outcome in outcomes if isinstance(outcome, Evidence)]
            report.findings += _build_findings(rule, cluster.name, evidence, accepted)
            report.not_checked += [
                Gap(rule.name, cluster.name, gap.reason) for gap in outcomes if isinstance(gap, NotChecked)
            ]
    report.not_checked += [
        Gap("", "", f"{host} runs {name} in a container. Add the container to the inventory")
        for host, survey in estate.surveys.items()
        for name in survey["skipped"]
    ]
    report.not_checked += [
        Gap("", "", f"{host} has {reason}")
        for host, survey in estate.surveys.items()
        for reason in survey["not_checked"]
    ]
    report.findings.sort(key=lambda finding: (bool(finding.accepted), SEVERITIES.index(finding.severity)))
    return report


def _build_findings(
    rule: Rule[Any], cluster: str, evidence: Sequence[Evidence], accepted: Sequence[Acceptance]
) -> list[Finding]:
    """Return the finding of a rule. It is split if the risk is accepted for some hosts only."""
    entries = [entry for entry in accepted if entry["rule"] == rule.name and entry["cluster"] in ("", cluster)]
    by_reason: dict[str, list[Evidence]] = {}
    for fact in evidence:
        reason = next((entry["reason"] for entry in entries if entry["host"] in ("", fact.host)), "")
        by_reason.setdefault(reason, []).append(fact)
    return [
        Finding(
            rule.name, cluster, rule.severity, rule.title, rule.consequence, rule.remedy, rule.source, facts, reason
        )
        for reason, facts in by_reason.items()
    ]


def _summarize(estate: Estate, cluster: Cluster) -> ClusterSummary:
    variables = {"target": ",".join(cluster.hosts), **estate.checkups[cluster.system].list_variables(cluster)}
    options = shlex.join(word for name, value in variables.items() for word in ("-e", f"{name}={value}"))
    first_hosts = {cluster.machines[host]["physical_id"] or host: host for host in reversed(cluster.hosts)}
    members = [
        MemberSummary(
            member.host,
            " ".join(dict.fromkeys(filter(None, (member.program or cluster.system, member.instance)))),
            member.role,
            member.version,
            "stopped" if not member.pid else "serving" if member.is_serving else "reserve",
            first_hosts[cluster.machines[member.host]["physical_id"] or member.host],
        )
        for member in cluster.members
    ]
    return ClusterSummary(
        cluster.name,
        cluster.system,
        members,
        [peer for peer, host in cluster.peer_hosts.items() if not host],
        f"{estate.command} steadfast.ha.{cluster.system}_verify {options}",
        f"{estate.command} steadfast.ha.drill -e ha_system={cluster.system} {options}",
    )
