# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a rule of each kind of port that asks for no login."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any

from ...host.packet_filter import Verdict
from ..exposure import Danger
from ..facts import AnyFacts, Facts, FilesT, RuntimeT
from ..finding import Finding, NotChecked, Outcome
from ..rule import Rule


def build_rules(dangers: Iterable[Danger]) -> list[Rule[Any, Any]]:
    """Return one rule for each danger of a system. It judges ``Member.exposures``."""
    return [build_rule(danger, partial(_check_members, danger)) for danger in dangers]


def build_rule(danger: Danger, check: Callable[[Facts[FilesT, RuntimeT]], Iterable[Outcome]]) -> Rule[FilesT, RuntimeT]:
    """Return a rule with the texts of a danger."""
    return Rule(
        danger.name,
        "high",
        "access",
        needs=["files", "machine"],
        check=check,
        title=danger.title,
        consequence=danger.consequence,
        remedy=danger.remedy,
        source=danger.source,
        advises=danger.advises,
    )


def check_port(facts: AnyFacts, host: str, danger: Danger, port: str) -> Iterator[Outcome]:
    """Yield nothing if the firewall of a host keeps strangers out of a port."""
    return judge_port(host, port, facts.machines[host]["exposures"].get(f"{danger.name} {port}", "unknown"))


def judge_port(host: str, port: str, verdict: Verdict) -> Iterator[Outcome]:
    """Yield the outcome for a port without a login. ``verdict``: what the firewall does with a stranger."""
    if verdict == "open":
        yield Finding(host, f"{port} asks for no login, and the firewall lets any host in", subject=port)
    elif verdict == "unknown":
        yield NotChecked(f"the rules of the firewall do not tell who reaches {port}, which asks for no login", host)


def _check_members(danger: Danger, facts: AnyFacts) -> Iterator[Outcome]:
    places = [
        (member.host, exposure["port"])
        for member in facts.members
        for exposure in member.exposures
        if exposure["rule"] == danger.name
    ]
    for host, port in dict.fromkeys(places):
        yield from check_port(facts, host, danger, port)
