# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe this node and its peers as candidates for a group. This is the input of each decision."""

from __future__ import annotations

from dataclasses import dataclass, replace

from ..context import Context
from ..health import Health
from ..ownership import State
from ..peers.membership import ACTIVE
from . import gossip
from .arbitration import Candidate
from .conditions import ConditionTracker
from .gossip import Entry, WireState
from .hold_time import HoldTimes
from .operator_requests import OperatorRequests
from .own_state import OwnState
from .peer_views import PeerViews


@dataclass(frozen=True)
class CandidateBuilder:
    """Builds candidates from the current state of the dialect. ``claims``: group key -> our claim number."""

    context: Context
    own_state: OwnState
    views: PeerViews
    conditions: ConditionTracker
    hold_times: HoldTimes
    requests: OperatorRequests
    claims: dict[str, int]

    def list_candidates(self, key: str) -> tuple[Candidate, tuple[Candidate, ...]]:
        """Return this node and its live peers as candidates for one group."""
        context = self.context
        preferred = self.context.get_preferred_node(key)
        me = Candidate(
            name=context.name,
            rank=context.membership.get_rank(context.name),
            entry=self.build_entry(key),
            active=context.status == ACTIVE,
            leaving=self.requests.leaving,
            drained=context.is_drained,
            preferred=preferred == context.name,
            pings=self.count_pings(),
            links_stable=self.conditions.isolation.are_links_stable(),
            held_ms=self.hold_times.reported_ms.get(key),
            **context.services.get_group_condition(context.table.groups[key]),
        )
        others = tuple(
            Candidate(
                name=peer.name,
                rank=context.membership.get_rank(peer.name),
                entry=self.views.get_entry(view, key),
                active=peer.status == ACTIVE,
                leaving=view.leaving,
                drained=view.extensions.drained,
                preferred=preferred == peer.name,
                pings=view.pings,
                cannot_hear_us=self.conditions.cannot_hear_us(peer, context.name in view.echoes),
                echoed=self.own_state.is_claim_echoed(key, view.echoes.get(context.name))
                and self.views.is_config_exchanged(view),
                failback_ready=self.conditions.is_failback_ready(peer),
                links_stable=not view.extensions.unsteady,
                config_matches=self.views.has_same_group(view, key),
                reachable=peer.is_reachable(context.carrier_lost),
                held_ms=self.views.get_held_ms(view, key),
                isolated=self.views.is_isolated(view),
                **context.services.get_group_condition(context.table.groups[key], peer.name),
            )
            for peer, view in self.views.list_live_peers()
            if self.views.has_group(view, key)
        )
        return self._add_health(key, me, others) if key in context.health.groups else (me, others)

    def _add_health(
        self, key: str, me: Candidate, others: tuple[Candidate, ...]
    ) -> tuple[Candidate, tuple[Candidate, ...]]:
        health = [self.context.health.get(key), *(self.views.get_health(self.views[peer.name], key) for peer in others)]
        # A node with older files ignores checks. It would undo each move that they cause.
        is_shared = all(item.node is not Health.UNCHECKED for item in health)
        candidates = [
            replace(node, health=item.node if is_shared else node.health, relapsed=item.services is Health.RELAPSED)
            for node, item in zip((me, *others), health)
        ]
        return candidates[0], tuple(candidates[1:])

    def build_entry(self, key: str) -> Entry:
        """Return the state of a group as this node reports it to its peers."""
        local_state = self.context.get_group(key)
        claim = self.claims.get(key, 0) if local_state.is_held() or local_state.state is State.CLAIMING else 0
        lost = self.context.carrier_lost
        group = self.context.table.groups[key]
        isolation = self.conditions.isolation
        is_unfit = self.context.resetting or (bool(lost) and any(item.device in lost for item in group.addresses()))
        is_unfit |= self.conditions.is_address_flapping(key) or isolation.is_unlinked(group, self.views.list_running)
        is_former_here = not local_state.is_held() and self.context.table.has_stopping_predecessor(key)
        return Entry(
            state=WireState.RELEASING if is_former_here else gossip.to_wire_state(local_state),
            claim=claim,
            to=local_state.to,
            standby=key in self.requests.standby,
            asked=key in self.requests.asked,
            cannot_serve=is_unfit or isolation.is_firewalled(),
        )

    def count_pings(self) -> int:
        """Return how many ping nodes answer, or 0 if ipfail is off."""
        settings = self.context.configuration.settings
        return self.context.membership.count_pings_up() if settings.ipfail else 0
