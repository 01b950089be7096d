# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds results of the command steadfast-health."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from module_utils.health.result import ClusterResult, FindingResult


def build_finding(rule: str, *, means_no_standby: bool = False) -> FindingResult:
    """Return a high finding."""
    return FindingResult(
        rule=rule,
        name=rule,
        level="high",
        title="The title",
        remedy="The remedy",
        message=f"It is wrong [high: {rule}]",
        fails_verify=True,
        means_no_standby=means_no_standby,
    )


def build_cluster(node: str, findings: Sequence[Any] = (), **fields: Any) -> ClusterResult:
    """Return a standby of the pair web. ``fields`` are keys of the result, of its verdict, or of its one service."""
    service = {"name": "192.0.2.10", "serves": False, "is_ready": True, "is_held": False, "needs_standby": True}
    verdict = {
        "serves": False,
        "is_ready": True,
        "is_drained": False,
        "has_unfinished_change": False,
        "services": [service],
        "findings": list(findings),
        "accepted": [],
        "not_checked": [],
    }
    cluster: Any = {
        "system": "keepalived",
        "cluster": "web",
        "node": node,
        "members": ["web1", "web2"],
        "status": "ok",
        "is_changing": False,
        "verdict": verdict,
        "error": "",
        "drills": {"since": 0, "last_at": 0, "last_passed_at": 0},
    }
    for part in (service, verdict, cluster):
        part.update({key: value for key, value in fields.items() if key in part})
    return cluster
