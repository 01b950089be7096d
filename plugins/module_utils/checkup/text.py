# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check-up on a terminal: the verdict for each cluster, and one line for each finding."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ..host.inspection import to_printable
from ..pipeline.plan import format_table
from .estate import USER_VARIABLES
from .report import UNSUPPORTED, ClusterSummary, Entry, Report

_MOST_NAMES = 4


def format_summary(report: Report) -> str:
    """Return the numbers of a report in one line, and the clusters that cannot fail the run."""
    levels = [entry.level for entry in report.list_open("advice")]
    summary = (
        f"Hosts: {len(report.hosts)}. Clusters: {len(report.clusters)}. Findings: {levels.count('high')} high, "
        f"{levels.count('medium')} medium, {levels.count('advice')} advice, {len(report.findings) - len(levels)} "
        f"accepted. Not checked: {len(report.not_checked)}."
    )
    if failing := _shorten(cluster.name for cluster in report.clusters if cluster.is_failing):
        summary += f" Clients are not served, or that could not be checked: {failing}."
    ignored = [format_title(cluster.name, cluster.started_by) for cluster in report.clusters if not cluster.is_trusted]
    if ignored:
        summary += (
            f" checkup_fail_on ignores {_shorten(ignored)}, because any user can start such processes. "
            f"If that is the account of your service, name it in one of {', '.join(USER_VARIABLES)}."
        )
    return summary


def format_title(cluster: str, started_by: Sequence[str]) -> str:
    """Return the name of a cluster, with the accounts that run members without a system unit."""
    if not started_by:
        return cluster
    return f"{cluster} (started by the {'users' if len(started_by) > 1 else 'user'} {_shorten(started_by)})"


def format_members(entry: Entry) -> str:
    """Return the members that the findings of an entry are about."""
    return _shorten(place.member for place in entry.places) or "(cluster)"


def format_report(report: Report, page_path: str) -> str:
    """Return the verdicts, the tables, and the commands for the next step."""
    clusters = [
        (
            format_title(cluster.name, cluster.started_by),
            _shorten(member.host for member in cluster.members),
            _format_serving(cluster),
        )
        for cluster in report.clusters
    ]
    entries = report.list_open()
    findings = [
        (entry.level, format_title(entry.cluster, entry.started_by), format_members(entry), entry.title, entry.rule)
        for entry in entries
    ]
    advice = dict.fromkeys(entry.rule for entry in report.list_open("advice") if entry.level == "advice")
    subjects = {gap.reason: gap.rule or "a part" for gap in report.not_checked if gap.rule != UNSUPPORTED}
    gaps = [
        f"{place.host} was not read: {place.text}" for entry in entries if not entry.cluster for place in entry.places
    ]
    gaps += [f"Not checked ({subject}): {reason}." for reason, subject in subjects.items()]
    unsupported = [f"Not checked: {gap.reason}." for gap in report.not_checked if gap.rule == UNSUPPORTED]
    paragraphs = [
        "\n".join(
            f"{format_title(cluster.name, cluster.started_by)}: {cluster.verdict.text}" for cluster in report.clusters
        ),
        _format_rows(("cluster", "hosts", "serving"), clusters) or "No cluster was found on the hosts that were read.",
        _format_rows(("level", "cluster", "members", "finding", "rule"), findings),
        f"Advice: {', '.join(advice)}." if advice else "",
        "\n".join([*unsupported, *gaps[:_MOST_NAMES]]),
        f"{format_summary(report)}\nValues, remedies and commands: {page_path}",
    ]
    if report.clusters:
        verify = "The check-up has read the nodes, and has sent no request to a VIP. Verify asks as a client:"
        paragraphs.append("\n  ".join([verify, *(cluster.verify_command for cluster in report.clusters)]))
        drill = "Only a drill proves a failover. This shows its plan; with -e drill_confirm=yes it breaks the cluster:"
        paragraphs.append("\n  ".join([drill, *(cluster.drill_command for cluster in report.clusters)]))
    return to_printable("\n\n".join(filter(None, paragraphs)))


def _format_serving(cluster: ClusterSummary) -> str:
    serving = _shorten(member.host for member in cluster.members if member.state == "serving")
    return serving or ("NOT KNOWN" if any(member.state == "unknown" for member in cluster.members) else "NONE")


def _shorten(members: Iterable[str]) -> str:
    names = list(dict.fromkeys(filter(None, members)))
    return ", ".join(names[:_MOST_NAMES]) + (f" +{len(names) - _MOST_NAMES}" if len(names) > _MOST_NAMES else "")


def _format_rows(header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    return format_table([header, *rows]) if rows else ""
