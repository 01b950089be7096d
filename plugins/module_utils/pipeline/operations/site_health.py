# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table with which the playbooks verify and site end: one row for each cluster."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Literal, NamedTuple, TypedDict

from ..inventory.clusters import InventoryCluster
from .verbs import VerbResult

ALL_PASSED = "All checks have passed."


class HostHealth(NamedTuple):
    """What the checks of each system have said on one host."""

    #: by system
    passed: Mapping[str, VerbResult]
    #: system -> the reason. It is empty if another host has it.
    failed: Mapping[str, str]


class ClusterHealth(TypedDict):
    """One row."""

    system: str
    nodes: list[str]
    result: Literal["passed", "failed", "not checked"]
    detail: str
    has_warnings: bool


def judge_cluster(
    cluster: InventoryCluster, hosts: Mapping[str, HostHealth], selected: Collection[str]
) -> ClusterHealth:
    """Return the row of a cluster. ``selected`` are the hosts that --limit leaves."""
    system = cluster.system
    row = ClusterHealth(
        system=system,
        nodes=list(cluster.nodes),
        result="failed",
        detail="No member was reached, or the reason is above.",
        has_warnings=False,
    )
    reasons = [hosts[node].failed[system] for node in cluster.nodes if system in hosts[node].failed]
    passes = [hosts[node].passed[system] for node in cluster.nodes if system in hosts[node].passed]
    if reasons:
        return {**row, "detail": "\n".join(dict.fromkeys(filter(None, reasons))) or "The reason is above."}
    if passes:
        detail = passes[0]["health"] or passes[0]["outcome"]
        return {**row, "result": "passed", "detail": detail, "has_warnings": bool(passes[0].get("warnings"))}
    if set(cluster.nodes).isdisjoint(selected):
        return {**row, "result": "not checked", "detail": "--limit leaves it out."}
    return row
