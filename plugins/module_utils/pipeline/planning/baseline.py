# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells what a run has broken from what was broken before. In a user's play, only the former fails."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TypedDict

from ...catalogue.finding import Finding
from ..system import AnySystem
from ..types import CommonState

#: The rules that cannot hold while the user's service behind a VIP is down, or is not set up yet.
SERVICE_RULES = (
    "check-fails-everywhere",
    "check-fails-on-master",
    "clients-not-served",
    "clone-incomplete",
    "health-check-fails",
    "member-not-ready",
    "no-holder",
    "no-standby",
    "no-takeover",
    "not-one-master",
    "notify-script-failed",
    "real-server-down",
    "replica-not-promotable",
    "resource-cannot-start",
    "resource-not-as-declared",
    "resource-unhealthy",
    "service-cannot-start",
    "service-config-invalid",
    "service-down",
    "vip-not-answering",
    "vip-not-on-one-host",
)


class Baseline(TypedDict):
    """The health of a cluster before the run."""

    #: see ``identify_finding``
    errors: list[str]
    #: whether the user's service behind a VIP was down
    is_down: bool
    #: whether no VIP was up, so that the run can take nothing from a client
    is_idle: bool
    #: while ``is_down``: host -> the problems that its turn need not cure
    problems: dict[str, list[str]]


#: For the collection's own playbooks and for verbs: each error counts.
HEALTHY = Baseline(errors=[], is_down=False, is_idle=False, problems={})


def take_baseline(system: AnySystem, states: Mapping[str, CommonState], errors: Sequence[Finding]) -> Baseline:
    """Return the baseline. ``errors`` are those that verify would report before the run."""
    running = {host: state for host, state in states.items() if state["running"]}
    is_down = bool(system.list_offers) and (not running or any(finding.stake == "service" for finding in errors))
    return Baseline(
        errors=[identify_finding(finding) for finding in errors],
        is_down=is_down,
        is_idle=is_down and not any(system.list_served(state) for state in running.values()),
        problems={host: state["problems"] for host, state in running.items() if is_down},
    )


def is_inherited(finding: Finding, baseline: Baseline) -> bool:
    """Return whether an error at the end of a run was not caused by that run."""
    return identify_finding(finding) in baseline["errors"] or (
        baseline["is_idle"] and finding.rule in SERVICE_RULES and not _is_held_twice(finding)
    )


def identify_finding(finding: Finding) -> str:
    """Return what tells an error from others. A service that is down stays the same one when its VIP moves."""
    follows_vip = finding.stake == "service" and finding.rule in SERVICE_RULES and not _is_held_twice(finding)
    return finding.name if follows_vip else f"{finding.name} {finding.member}"


def _is_held_twice(finding: Finding) -> bool:
    return finding.rule == "vip-not-on-one-host" and bool(finding.host)
