# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result for people, in the form of a Nagios plugin: one line with the status, and then the details."""

from __future__ import annotations

from ..host.inspection import to_printable
from .result import ClusterResult, Result, Verdict, choose_worst


def format_text(result: Result) -> str:
    """Return all lines. The first one is about the cluster with the worst status."""
    clusters = result["clusters"]
    worst = choose_worst(cluster["status"] for cluster in clusters)
    summary = result["error"] or "; ".join(_summarize(cluster) for cluster in clusters if cluster["status"] == worst)
    lines = [f"STEADFAST {result['status'].upper()} - {summary}"]
    for cluster in clusters:
        if len(clusters) > 1:
            lines.append(f"{cluster['status'].upper()} - {_summarize(cluster)}")
        if cluster["verdict"]:
            lines += [f"- {line}" for line in _list_details(cluster["verdict"])]
    # Nagios takes what follows a bar for performance data.
    return "".join(to_printable(" ".join(line.split())).replace("|", "\N{BROKEN BAR}") + "\n" for line in lines)


def _summarize(cluster: ClusterResult) -> str:
    title = (
        cluster["system"] if cluster["cluster"] == cluster["system"] else f"{cluster['system']} {cluster['cluster']}"
    )
    verdict = cluster["verdict"]
    if verdict is None or cluster["error"]:
        return f"{title}: {cluster['error']}"
    sentences = [f"{title}: {cluster['node']} {_describe_share(verdict)}"]
    sentences += [finding["title"] for finding in verdict["findings"][:1] if finding["level"] != "advice"]
    if cluster["is_changing"]:
        sentences.append("A run or a drill is at work")
    return ". ".join(sentences)


def _describe_share(verdict: Verdict) -> str:
    if not verdict["services"]:
        return "has nothing to serve"
    if verdict["serves"]:
        return "serves" if verdict["is_ready"] else "serves, and cannot take over more"
    if verdict["is_ready"]:
        return "does not serve, and could take over"
    return "is drained" if verdict["is_drained"] else "does not serve, and cannot take over"


def _list_details(verdict: Verdict) -> list[str]:
    accepted = [f"Accepted by ha_accept: {', '.join(verdict['accepted'])}"] if verdict["accepted"] else []
    return [*(finding["message"] for finding in verdict["findings"]), *verdict["not_checked"], *accepted]
