# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the checks and scripts with which keepalived watches a service."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding, Level
from ....catalogue.rule import Rule
from ..config.routers import get_location
from ..config.weights import WeightedCheck
from ..types import Files, KeepalivedFacts, KeepalivedRule
from .instances import MANUAL, list_routers


def _check_weights(facts: KeepalivedFacts) -> Iterator[Finding]:
    for member in facts.members:
        if member.files is None:
            continue
        for check in member.files["weighted_checks"]:
            if reason := _explain_useless_check(facts, member.host, member.files, check):
                text, remedy = reason
                subject = f"{check['instance']}/{check['name']}"
                heading = f"{check['instance']}: {check['name']} has a weight"
                # A large number in a tracked file still puts the node into the state fault.
                level: Level = "high" if check["size"] else "medium"
                yield Finding(
                    member.host,
                    heading + text,
                    check["location"],
                    subject,
                    critical_hosts=(),
                    level=level,
                    remedy=remedy,
                )


_CHECK_CANNOT_MOVE_VIP: KeepalivedRule = Rule(
    "check-cannot-move-vip",
    "high",
    "failover",
    needs=["files"],
    check=_check_weights,
    title="A failed check cannot move the VIP",
    consequence="The service is dead, and the VIP stays there",
    remedy="Remove weight from the check, so that its failure puts the node into the state fault",
    source="github.com/acassen/keepalived/issues/2599",
)


def _explain_useless_check(facts: KeepalivedFacts, host: str, files: Files, check: WeightedCheck) -> tuple[str, ...]:
    """Return the end of the text and the remedy, or nothing if the check can move the address."""
    name = check["instance"]
    routers = [(other, router) for other, _files, router in list_routers(facts.members) if router["name"] == name]
    peers = [router for other, router in routers if other != host]
    priorities = [router["priority"] for other, router in routers if other == host]
    if not peers or not priorities:
        return ()
    if check["ignored_by"]:
        return (
            f", which keepalived ignores in the sync group {check['ignored_by']}",
            "Set the weight to 0, or add sync_group_tracking_weight to the group",
        )
    if not any(router["preempts"] for router in peers):
        return ", so with nopreempt its failure never moves the address", "Set the weight to 0, or preempt"
    sizes = [other["size"] for other in files["weighted_checks"] if other["instance"] == name]
    lead = priorities[0] - max(router["priority"] for router in peers)
    if all(sizes) and sum(sizes) <= lead:
        return " that is too small to move the address", f"This node leads by {lead}: make it larger than that"
    return ()


def _check_tracking(facts: KeepalivedFacts) -> Iterator[Finding]:
    """It is not known whether there is a service: an address may be only a gateway."""
    for host, files, router in list_routers(facts.members):
        if router["name"] in files["unchecked_instances"] and len(facts.hosts) + len(facts.unread_hosts) > 1:
            text = f"{router['name']} tracks no script, process or file"
            yield Finding(host, text, get_location(router), router["name"])


_SERVICE_NOT_CHECKED: KeepalivedRule = Rule(
    "service-not-checked",
    "medium",
    "failover",
    needs=["files"],
    check=_check_tracking,
    title="Nothing checks the service",
    consequence="If there is a service behind the VIP and it dies, the VIP stays on that node",
    remedy="If a service runs there, add a vrrp_script and a track_script: health_checks of the instance",
    source=MANUAL,
)


def _check_services(facts: KeepalivedFacts) -> Iterator[Finding]:
    for host, files, router in list_routers(facts.members):
        # A notify script may start the service.
        if {"notify", "notify_master"}.isdisjoint(router["locations"]):
            for unit in files["disabled_services"]:
                yield Finding(host, f"{unit} is not enabled", subject=unit, command=f"systemctl enable {unit}")


_SERVICE_NO_START_AT_BOOT: KeepalivedRule = Rule(
    "service-no-start-at-boot",
    "medium",
    "upkeep",
    needs=["files", "runtime"],
    check=_check_services,
    title="A checked service does not start at boot",
    consequence="After a reboot, the node cannot take over",
    remedy="Enable its unit",
    source="systemctl(1)",
)


_SCRIPT_CANNOT_RUN: KeepalivedRule = Rule(
    "script-cannot-run",
    "high",
    "failover",
    needs=["files"],
    check=None,
    title="A check or a notify script cannot run",
    consequence="keepalived leaves it out, or takes the node for broken",
    remedy="Correct its path, mode or user",
    source="github.com/acassen/keepalived/issues/1322",
)

RULES: Sequence[KeepalivedRule] = (
    _CHECK_CANNOT_MOVE_VIP,
    _SCRIPT_CANNOT_RUN,
    _SERVICE_NOT_CHECKED,
    _SERVICE_NO_START_AT_BOOT,
)
