# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out which of the ports without a login a stranger reaches, and makes rules of that."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Any

from ..host.packet_filter import Verdict, choose_worst, judge_stranger, read_tables
from ..pipeline.exposure import QNETD, Danger
from .node import Node
from .rule import Evidence, FoundCluster, NotChecked, Outcome, Rule
from .types import DetailsT, Member


def judge_exposures(node: Node, members: Sequence[Member[DetailsT]]) -> dict[str, Verdict]:
    """Return ``Machine.exposures``. Runs on the node."""
    exposures = [exposure for member in members for exposure in member.exposures]
    for listener in node.listeners:
        if "corosync-qnetd" in listener["owners"]:
            exposures += QNETD.expose(f"tcp/{listener['port']}", [listener["address"]])
    tables = read_tables(node.run) if exposures else []
    verdicts: dict[str, list[Verdict]] = {}
    for exposure in exposures:
        verdicts.setdefault(f"{exposure['rule']} {exposure['port']}", []).extend(
            judge_stranger(tables, exposure["port"], version) for version in exposure["versions"]
        )
    return {key: choose_worst(entries) for key, entries in verdicts.items()}


def build_rules(dangers: Iterable[Danger]) -> list[Rule[Any]]:
    """Return one rule for each danger of a system."""
    return [build_rule(danger, partial(_check_members, danger)) for danger in dangers]


def build_rule(danger: Danger, check: Callable[[FoundCluster[DetailsT]], Iterable[Outcome]]) -> Rule[DetailsT]:
    """Return a rule with the texts of a danger."""
    return Rule(danger.name, "high", danger.title, danger.consequence, danger.remedy, danger.source, check)


def check_port(cluster: FoundCluster[DetailsT], host: str, danger: Danger, port: str) -> Iterator[Outcome]:
    """Yield nothing if the firewall of a host keeps strangers out of a port."""
    verdict = cluster.machines[host]["exposures"].get(f"{danger.name} {port}", "unknown")
    if verdict == "open":
        yield Evidence(host, f"{port} asks for no login, and the firewall lets any host in", "nft list ruleset")
    elif verdict == "unknown":
        yield NotChecked(f"the rules of the firewall of {host} do not tell who reaches {port}")


def _check_members(danger: Danger, cluster: FoundCluster[DetailsT]) -> Iterator[Outcome]:
    places = [
        (member.host, exposure["port"])
        for member in cluster.members
        for exposure in member.exposures
        if exposure["rule"] == danger.name
    ]
    for host, port in dict.fromkeys(places):
        yield from check_port(cluster, host, danger, port)
