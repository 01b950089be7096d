# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the health checks and the cloud address of a group, and for alerts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..types import PacemakerFacts, PacemakerRule
from .files import MANUAL


def _check_health(facts: PacemakerFacts) -> Iterator[Finding]:
    for host, state in facts.runtimes.items():
        if not state["slow"]:
            continue
        for report in state["slow"]["checks"]:
            yield Finding(
                host,
                report["text"],
                subject=report["name"],
                remedy=report["remedy"],
                stake="service" if report["is_holder"] else "failover",
            )


_HEALTH_CHECK_FAILS: PacemakerRule = Rule(
    "health-check-fails",
    "high",
    "service",
    needs=["runtime", "slow"],
    check=_check_health,
    title="A health check fails",
    consequence="Clients are not served, or that node cannot take over",
    remedy="Repair the service, or the check",
    source=MANUAL,
    is_transient=True,
)


def _check_routes(facts: PacemakerFacts) -> Iterator[Outcome]:
    for host, state in facts.runtimes.items():
        if not state["slow"]:
            continue
        for report in state["slow"]["cloud_addresses"]:
            name = report["name"]
            if report["is_unknown"]:
                yield NotChecked(f"whether the provider routes {name} here, because {report['text']}", host)
            else:
                yield Finding(host, f"{name}: {report['text']}", subject=name, remedy=report["remedy"])


_CLOUD_ADDRESS_NOT_ROUTED: PacemakerRule = Rule(
    "cloud-address-not-routed",
    "high",
    "service",
    needs=["runtime", "slow"],
    check=_check_routes,
    title="The provider may not route an address to its holder",
    consequence="Clients arrive at another node",
    remedy="Repair the command, or the access to the provider. The call is repeated",
    source=MANUAL,
    is_transient=True,
)


def _check_alerts(facts: PacemakerFacts) -> Iterator[Outcome]:
    for host, state in facts.runtimes.items():
        if not state["slow"]:
            continue
        for report in state["slow"]["alerts"]:
            if report["is_unknown"]:
                yield NotChecked(report["text"], host)
            else:
                yield Finding(host, report["text"], subject=report["name"], remedy=report["remedy"])


_NOTIFY_SCRIPT_FAILED: PacemakerRule = Rule(
    "notify-script-failed",
    "medium",
    "upkeep",
    needs=["runtime", "slow"],
    check=_check_alerts,
    title="The script of an alert has failed",
    consequence="A failover is not reported",
    remedy="Repair the script",
    source=MANUAL,
)


RULES: Sequence[PacemakerRule] = (
    _NOTIFY_SCRIPT_FAILED,
    _HEALTH_CHECK_FAILS,
    _CLOUD_ADDRESS_NOT_ROUTED,
)
