# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the health checks say about each group on this node. The host runs them, and counts ``fall`` and ``rise``."""

from __future__ import annotations

import enum
from collections.abc import Sequence
from typing import NamedTuple

from ..protocol.events import CheckResult, CheckState


class Health(enum.Enum):
    """The sum of some checks. The value is its letter on the wire."""

    UNCHECKED = "-"
    PASSING = "p"
    #: The last try disagrees with the state. A fault of all nodes begins and ends like this, so it moves nothing.
    UNSURE = "u"
    FAILING = "f"
    #: Services fail that have passed since they came to this node: so this is not the fault that brought them here.
    RELAPSED = "r"


class GroupHealth(NamedTuple):
    """``node``: whether this node should hold the group. ``services``: whether its services answer here."""

    node: Health = Health.UNCHECKED
    services: Health = Health.UNCHECKED


NO_CHECKS = GroupHealth()


class HealthTable:
    """``results`` and ``groups`` are by group key, and have only the groups with checks."""

    def __init__(self) -> None:
        self.results: dict[str, list[CheckResult]] = {}
        self.groups: dict[str, GroupHealth] = {}

    def update(self, results: Sequence[CheckResult]) -> list[CheckResult]:
        """Store a report of the host. Return the checks that have begun to pass or to fail."""
        before = {(result.key, result.name, result.state) for group in self.results.values() for result in group}
        self.results = {}
        for result in results:
            self.results.setdefault(result.key, []).append(result)
        self.groups = {key: self._judge_group(key) for key in self.results}
        decided = (result for result in results if result.state in (CheckState.PASSING, CheckState.FAILING))
        return [result for result in decided if (result.key, result.name, result.state) not in before]

    def get(self, key: str) -> GroupHealth:
        """Return the health of any group."""
        return self.groups.get(key, NO_CHECKS)

    def find_service_failure(self, key: str) -> CheckResult | None:
        """Return a check because of which the services of a group have to be restarted now."""
        return next((result for result in self.results[key] if result.restarts and _is_failing(result)), None)

    def forget_services(self, key: str) -> None:
        """Discard the health of services that have left this node."""
        if key in self.groups:
            self.groups[key] = GroupHealth(self.groups[key].node)

    def _judge_group(self, key: str) -> GroupHealth:
        before = self.get(key).services
        services = _judge_checks([result for result in self.results[key] if result.restarts])
        if services is Health.UNSURE:
            services = before  # a restart does not end a failure: only a pass does
        elif services is Health.FAILING and before in (Health.PASSING, Health.RELAPSED):
            services = Health.RELAPSED
        return GroupHealth(_judge_checks([result for result in self.results[key] if not result.restarts]), services)


def _is_failing(result: CheckResult) -> bool:
    return result.state is CheckState.FAILING and bool(result.error)


def _judge_checks(results: Sequence[CheckResult]) -> Health:
    if not results:
        return Health.UNCHECKED
    if any(map(_is_failing, results)):
        return Health.FAILING
    is_passing = all(result.state is CheckState.PASSING and not result.error for result in results)
    return Health.PASSING if is_passing else Health.UNSURE
