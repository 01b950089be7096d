# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the holder of a group. Nodes with the same information compute the same result."""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass, replace

from ..health import Health
from .gossip import ADDRESSED, CONTENDERS, HOLDERS, IDLE_ENTRY, Entry, WireState


@dataclass(frozen=True)
class Candidate:
    """A live node (this one or a peer) as a possible holder of one group.

    * ``rank``: its position in the configuration.
    * ``cannot_hear_us``: it does not hear this node, and so considers it dead.
    * ``echoed``: it has acknowledged our current claim.
    * ``failback_ready``: it has been active long enough for an optional move.
    * ``links_stable``: its interfaces are not flapping.
    * ``reachable``: it is heard on an interface that has carrier.
    * ``config_matches``: it defines the group as we do. Otherwise optional moves could repeat for ever.
    * ``held_ms``: how long it had held the group when it detected a second holder. None until it reports that.
    * ``isolated``: it hears no node, while other nodes hear each other.
    * ``unstoppable``: a service of the group failed to stop there.
    * ``broken``: a service of the group is dead or absent there.
    * ``drained``: an operator has told it to take no group, even if no other node can.
    * ``health``: what its checks say about it as the holder. Unchecked for all, unless all candidates have checks.
    * ``relapsed``: its services of the group have passed their health checks, and now fail them.
    """

    name: str
    rank: int
    entry: Entry = IDLE_ENTRY
    active: bool = True
    leaving: bool = False
    preferred: bool = False
    pings: int = 0
    cannot_hear_us: bool = False
    echoed: bool = True
    failback_ready: bool = True
    links_stable: bool = True
    reachable: bool = True
    config_matches: bool = True
    held_ms: int | None = None
    isolated: bool = False
    unstoppable: bool = False
    broken: bool = False
    drained: bool = False
    health: Health = Health.UNCHECKED
    relapsed: bool = False

    def is_holder(self) -> bool:
        """Return whether the node holds the group."""
        return self.entry.state in HOLDERS

    def has_addresses(self) -> bool:
        """Return whether the node holds the group and has configured its addresses."""
        return self.entry.state in ADDRESSED

    def is_contender(self) -> bool:
        """Return whether the node wants to become the holder."""
        return self.entry.state in CONTENDERS

    def is_healthy(self) -> bool:
        """Return whether no health check objects to an optional move to this node."""
        return self.health in (Health.UNCHECKED, Health.PASSING)

    def is_eligible(self) -> bool:
        """Return whether the node may take the group."""
        is_willing = self.active and not (self.leaving or self.drained)
        return is_willing and self.entry.state not in (WireState.FAILED, WireState.STUCK)


def _rank_candidate(candidate: Candidate) -> tuple[int, ...]:
    """Return the sort key for choosing a holder. Smaller is better.

    A deaf node comes first, because it takes the group anyway, unless it is unable. Unable, failing and standby nodes
    come last. Ties are broken by takeover request, ping nodes, preferred node and configuration order.
    """
    entry = candidate.entry
    return (
        not candidate.cannot_hear_us or entry.cannot_serve,
        entry.cannot_serve,
        candidate.health is Health.FAILING,
        entry.standby,
        not entry.asked,
        -candidate.pings,
        candidate.health is Health.UNSURE,
        not candidate.preferred,
        candidate.rank,
    )


def choose_holder(candidates: Iterable[Candidate]) -> Candidate | None:
    """Return the node that should take a group without a holder, or None if no node can."""
    return min((candidate for candidate in candidates if candidate.is_eligible()), key=_rank_candidate, default=None)


def choose_target(others: Iterable[Candidate], *, skip_standby: bool) -> Candidate | None:
    """Return the best peer to hand a group to, or None.

    The peer must be eligible, hear this node and have carrier. It must not hold the group already, because a
    hand-over does not resolve a conflict. ``skip_standby`` excludes peers in standby.
    """
    return choose_holder(
        candidate
        for candidate in others
        if candidate.reachable
        and not (
            candidate.cannot_hear_us
            or candidate.is_holder()
            or candidate.broken
            or candidate.entry.cannot_serve
            or (skip_standby and candidate.entry.standby)
        )
    )


def has_successor(me: Candidate, others: Iterable[Candidate], linked: Container[str]) -> bool:
    """Return whether another node can take a group whose service fails here.

    A peer that is ``linked`` to one network of the group may lack carrier on another, if this node does too. A
    direct cable loses its carrier at both ends.
    """
    candidates = (
        replace(candidate, entry=replace(candidate.entry, cannot_serve=False))
        if me.entry.cannot_serve and candidate.name in linked
        else candidate
        for candidate in others
        if not is_less_healthy(candidate, me)
    )
    return choose_target(candidates, skip_standby=False) is not None


def choose_last_resort(others: Iterable[Candidate]) -> Candidate | None:
    """Return any peer with carrier, even after recent faults. This is for a holder that serves no client.

    A node without carrier reports both ``cannot_serve`` and unstable links.
    """
    return choose_holder(
        candidate
        for candidate in others
        if candidate.reachable
        and not (candidate.cannot_hear_us or candidate.is_holder())
        and (candidate.links_stable or not candidate.entry.cannot_serve)
    )


def outranks(peer: Candidate, me: Candidate) -> bool:
    """Return whether ``me`` must yield to ``peer`` when both hold the group.

    A deaf peer wins, because it cannot detect the conflict. It loses if it hears no node at all, because clients do
    not reach it then. Nodes that are leaving or were isolated recently yield. A node that cannot stop a service
    wins, so that the service runs only once. Otherwise the longer hold time wins, then the smaller name. The rules
    do not depend on files, which may differ between nodes.
    """
    if peer.cannot_hear_us:
        return not peer.isolated
    if me.entry.to == peer.name or peer.entry.to == me.name:
        return me.entry.to == peer.name  # a planned move
    if _rank_holder(peer) != _rank_holder(me):
        return _rank_holder(peer) < _rank_holder(me)
    if peer.held_ms is None or me.held_ms is None:
        return False  # both keep it until both hold times are known
    return (peer.held_ms, me.name) > (me.held_ms, peer.name)


def choose_winner(holders: Sequence[Candidate]) -> Candidate | None:
    """Return the holder that is expected to keep the group, or None if there is no holder."""
    for candidate in holders:
        if not any(outranks(other, candidate) for other in holders if other is not candidate):
            return candidate
    return holders[0] if holders else None


def has_claim_priority(peer: Candidate, me: Candidate) -> bool:
    """Return whether the peer's claim wins over ours. A node with leftover addresses wins: it only has to adopt
    them.
    """
    has_leftovers = (peer.entry.state is WireState.LEFTOVER, me.entry.state is WireState.LEFTOVER)
    return (has_leftovers[0], peer.entry.claim, me.name) > (has_leftovers[1], me.entry.claim, peer.name)


def choose_better_connected(me: Candidate, others: Iterable[Candidate]) -> Candidate | None:
    """Return the best peer that reaches more ping nodes than this node, or None.

    A peer in standby, or whose health check does not pass, counts only if this node reaches no ping node, because its
    clients may be cut off then.
    """
    better = (candidate for candidate in others if candidate.config_matches and candidate.pings > me.pings)
    return choose_target((peer for peer in better if peer.is_healthy() or not me.pings), skip_standby=me.pings > 0)


def choose_healthier(me: Candidate, others: Iterable[Candidate]) -> Candidate | None:
    """Return the best peer whose health checks pass while ours fail, or None. It must not be cut off from clients."""
    if me.health is not Health.FAILING:
        return None
    passing = (peer for peer in others if peer.health is Health.PASSING and peer.config_matches and peer.links_stable)
    return choose_target((peer for peer in passing if peer.pings or not me.pings), skip_standby=False)


def is_less_healthy(target: Candidate, holder: Candidate) -> bool:
    """Return whether a move would take the group from a node that serves to one whose health check fails."""
    return target.health is Health.FAILING and holder.health is not Health.FAILING


def _rank_holder(candidate: Candidate) -> tuple[bool, bool, bool, bool]:
    """Return the sort key for a conflict between holders. The smaller key wins."""
    return (
        candidate.leaving,
        not candidate.unstoppable,
        candidate.entry.state is WireState.STUCK,
        not candidate.links_stable,
    )
