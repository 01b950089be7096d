# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check-up on a terminal: one line for each cluster, and for each finding."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from .node import to_printable
from .report import Report

_MOST_NAMES = 4


def format_summary(report: Report) -> str:
    """Return the numbers of a report in one sentence."""
    high = len(report.list_open("high"))
    unaccepted = len(report.list_open())
    return (
        f"Hosts: {len(report.hosts)}. Clusters: {len(report.clusters)}. Findings: {high} high, {unaccepted - high} "
        f"medium, {len(report.findings) - unaccepted} accepted. Not checked: {len(report.not_checked)}."
    )


def format_report(report: Report, page_path: str) -> str:
    """Return the tables, and the commands for the next step."""
    clusters = [
        (
            cluster.name,
            _shorten(member.host for member in cluster.members),
            _shorten(member.host for member in cluster.members if member.state == "serving") or "NONE",
        )
        for cluster in report.clusters
    ]
    findings = [
        (
            finding.severity,
            finding.cluster,
            _shorten(fact.host for fact in finding.evidence) or "(cluster)",
            finding.title,
            finding.rule,
        )
        for finding in report.list_open()
    ]
    subjects = {gap.reason: gap.rule or "a part" for gap in report.not_checked}
    gaps = [f"Not checked: {subject}, because {reason}." for reason, subject in subjects.items()]
    unread = [fact for finding in report.list_open() if not finding.cluster for fact in finding.evidence]
    gaps[:0] = [f"{fact.host} was not read: {fact.text}" for fact in unread]
    paragraphs = [
        _format_table(("cluster", "hosts", "serving"), clusters) or "No cluster was found on the hosts that were read.",
        _format_table(("severity", "cluster", "hosts", "finding", "rule"), findings),
        "\n".join(gaps[:_MOST_NAMES]),
        f"{format_summary(report)}\nEvidence and remedies: {page_path}",
    ]
    if report.clusters:
        advice = "Only a drill proves a failover. This shows its plan; with -e drill_confirm=yes it breaks the cluster:"
        paragraphs.append("\n  ".join([advice, *(cluster.drill_command for cluster in report.clusters)]))
    return to_printable("\n\n".join(filter(None, paragraphs)))


def _shorten(hosts: Iterable[str]) -> str:
    names = list(dict.fromkeys(filter(None, hosts)))
    return ", ".join(names[:_MOST_NAMES]) + (f" +{len(names) - _MOST_NAMES}" if len(names) > _MOST_NAMES else "")


def _format_table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    widths = [max(map(len, column)) for column in zip(header, *rows)]
    return "\n".join("  ".join(map(str.ljust, row, widths)).rstrip() for row in (header, *rows)) if rows else ""
