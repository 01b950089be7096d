# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Problems that only the native dialect can detect, because its peers report their state."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...protocol.clock import MS
from ...protocol.effects import Level
from ...protocol.reasons import Problem
from ..health import Health
from ..status.problems import explain_obstacle
from .arbitration import Candidate, choose_holder
from .gossip import HOLDERS, Gossip, WireState
from .isolation import get_group_devices

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ..context import Context
    from .conditions import ConditionTracker
    from .peer_views import PeerViews

_PEER_CODES = {WireState.FAILED: "group-failed", WireState.STUCK: "group-stuck"}


class NativeProblems:
    """Lists the problems of peers, and explains why a group has no holder."""

    def __init__(self, context: Context, views: PeerViews, conditions: ConditionTracker) -> None:
        self._context = context
        self._views = views
        self._conditions = conditions
        self._since: dict[str, int] = {}  # key -> since when the group has no holder (ns)
        self._logged: dict[str, str] = {}  # key -> the reason that was logged last

    def forget(self, key: str) -> None:
        """Discard the records of a group that has a holder or is no longer configured."""
        self._since.pop(key, None)
        self._logged.pop(key, None)

    def log_no_holder(self, key: str, me: Candidate, others: tuple[Candidate, ...]) -> None:
        """Log why a group has had no holder for two keepalives; once for each reason."""
        context = self._context
        if (
            not me.active
            or me.leaving
            or any(candidate.is_holder() for candidate in (me, *others))
            or self._views.find_relayed_holder(key)
        ):
            self.forget(key)
            return
        since = self._since.setdefault(key, context.now)
        if not self._conditions.is_due(since + 2 * context.configuration.settings.keepalive_ms * MS):
            return
        problem = self.explain_no_holder(key, me, others)
        if problem.code not in (self._logged.get(key), "no-holder"):
            self._logged[key] = problem.code
            context.log(Level.WARNING, problem.code, **problem.facts)

    def explain_no_holder(self, key: str, me: Candidate, others: tuple[Candidate, ...]) -> Problem:
        """Return the reason why no node holds a group."""
        context = self._context
        facts = {"group": key}
        group = context.table.groups[key]
        candidates = (me, *others)
        stopping = [candidate.name for candidate in candidates if candidate.entry.state is WireState.RELEASING]
        if stopping:
            return Problem("no-holder-stopping", {**facts, "peer": stopping[0]})
        drained = [candidate.name for candidate in candidates if candidate.drained]
        if drained and choose_holder(candidates) is None:
            return Problem("no-holder-drained", {**facts, "peer": drained[0]})
        if choose_holder(candidates) is None and any(
            candidate.entry.state is WireState.FAILED for candidate in candidates
        ):
            return Problem("no-holder-able", facts)
        if me.active and self._conditions.isolation.is_cut_off(group):
            unplugged = sorted(get_group_devices(group) & context.carrier_lost)
            if unplugged:
                return Problem("no-holder-carrier", {**facts, "device": unplugged[0]})
            return Problem("no-holder-cut-off", facts)
        if any(
            finding.group == key and finding.code == "address-stranger"
            for finding in context.address_conflicts.list_findings()
        ):
            return Problem("address-in-use", facts)
        return explain_obstacle(context, key) or Problem("no-holder", facts)

    def list_all(self) -> list[Problem]:
        """Return the problems that follow from the statuses of the peers."""
        name = self._context.name
        problems = []
        for peer, view in self._views.list_live_peers():
            if name not in view.echoes:
                problems.append(Problem("peer-deaf", {"peer": peer.name}))
            if view.leaving:
                problems.append(Problem("node-not-active", {"node": peer.name, "state": "leaving"}))
            problems += self._list_check_problems(peer.name, view)
            if view.entries:
                for key in self._context.table.groups:
                    entry = self._views.get_entry(view, key)
                    if entry.state in _PEER_CODES:
                        problems.append(Problem(_PEER_CODES[entry.state], {"group": key, "node": peer.name}))
                    elif entry.cannot_serve:
                        problems.append(Problem("peer-unable", {"group": key, "peer": peer.name}))
        return problems + [Problem("files-differ", facts) for facts in self._views.list_differences()]

    def _list_check_problems(self, peer: str, view: Gossip) -> Iterator[Problem]:
        context = self._context
        for key, results in context.health.results.items():
            health = self._views.get_health(view, key)
            has_primary = any(result.primary_only for result in results)
            must_pass = not has_primary or self._views.get_entry(view, key).state in HOLDERS
            if health.services in (Health.FAILING, Health.RELAPSED) or (must_pass and health.node is Health.FAILING):
                yield Problem("check-fails-at-peer", {"group": key, "peer": peer})
            if has_primary and health.node is context.health.get(key).node is Health.PASSING:
                yield Problem(
                    "check-two-primaries", {"group": key, "nodes": " and ".join(sorted((context.name, peer)))}
                )
