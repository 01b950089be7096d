# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who should have a group: pure comparisons that come out the same on every node that knows the same."""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass, replace

from .gossip import ADDRESSED, CONTENDERS, HOLDERS, IDLE_ENTRY, Entry, Letter


@dataclass(frozen=True)
class Party:
    """One live node (ourselves or a peer) as seen for one group.

    ``rank``: position in the configuration. ``deaf``: it does not hear us, so it acts as if we were dead. ``echoed``:
    it has taken in our present claim. ``settled``: active for long enough to be trusted with a move nobody needs.
    ``steady``: its interfaces do not come and go. ``reachable``: by an interface that has carrier. ``held_ms``: for how
    long it had held the group when it noticed the other holder; None until it has said so. ``old``: of version 0.1,
    which settles conflicts by claims, and by its own file. ``agrees``: its file says the same about the group; else
    moves that nobody needs could go on for ever. ``isolated``: it hears no node at all, while others hear each other.
    ``unstoppable``: a stop of one of the group's services has failed there. ``broken``: one is dead or absent there.
    """

    name: str
    rank: int
    entry: Entry = IDLE_ENTRY
    active: bool = True
    leaving: bool = False
    preferred: bool = False
    pings: int = 0
    deaf: bool = False
    echoed: bool = True
    settled: bool = True
    steady: bool = True
    reachable: bool = True
    agrees: bool = True
    held_ms: int | None = None
    old: bool = False
    isolated: bool = False
    unstoppable: bool = False
    broken: bool = False

    def holds(self) -> bool:
        """Does it count as holder?"""
        return self.entry.letter in HOLDERS

    def addressed(self) -> bool:
        """Does it hold, with the addresses configured?"""
        return self.entry.letter in ADDRESSED

    def contends(self) -> bool:
        """Would it like to become holder?"""
        return self.entry.letter in CONTENDERS

    def able(self) -> bool:
        """May it take the group at all?"""
        return self.active and not self.leaving and self.entry.letter not in (Letter.FAILED, Letter.STUCK)


def _order(party: Party) -> tuple[bool, bool, bool, bool, int, bool, int]:
    """Smaller is better. A deaf node comes first because it will take the group whatever we think, unless it knows
    that it is unable; standing by and lacking carrier are last resorts; then the operator's word, ping nodes,
    preference, configuration order."""
    entry = party.entry
    return (
        not party.deaf or entry.unable,
        entry.unable,
        entry.standby,
        not entry.asked,
        -party.pings,
        not party.preferred,
        party.rank,
    )


def candidate(parties: Iterable[Party]) -> Party | None:
    """The node that should take a group nobody holds, or None when nobody is able."""
    return min((party for party in parties if party.able()), key=_order, default=None)


def target(others: Iterable[Party], *, willing: bool) -> Party | None:
    """To whom a group can be given: able, in earshot, with carrier, not holding it already (a conflict is settled by
    claims, not by giving); ``willing``: standing by excludes."""
    return candidate(
        party
        for party in others
        if party.reachable
        and not (party.deaf or party.holds() or party.broken or party.entry.unable or (willing and party.entry.standby))
    )


def has_successor(me: Party, others: Iterable[Party], linked: Container[str]) -> bool:
    """Can another node take a group whose service fails here? One that is ``linked`` to a network of the group may lack
    the carrier on another one, if this node does too: a direct cable has two ends."""
    parties = (
        replace(party, entry=replace(party.entry, unable=False)) if me.entry.unable and party.name in linked else party
        for party in others
    )
    return target(parties, willing=False) is not None


def last_resort(others: Iterable[Party]) -> Party | None:
    """The target for a holder that serves no client: any node with carrier, whatever trouble it had lately. A node
    without carrier says both that it is unable and that it is not steady."""
    return candidate(
        party
        for party in others
        if party.reachable and not (party.deaf or party.holds()) and (party.steady or not party.entry.unable)
    )


def outranks(peer: Party, me: Party) -> bool:
    """Both hold: must I yield? To a node that cannot hear me, because only I can know; but not if it hears no other
    node either, for then clients do not reach it. Else whoever holds it longer stays, then the node whose name comes
    first: nothing that only one node's file says. Nodes that are leaving or were cut off lately yield to others. A node
    that cannot stop a service keeps the group, because only so the service runs once."""
    if peer.deaf:
        return not peer.isolated
    if peer.old or me.old:
        return _old_strength(peer) > _old_strength(me)
    if me.entry.to == peer.name or peer.entry.to == me.name:
        return me.entry.to == peer.name  # a planned move
    if _weakness(peer) != _weakness(me):
        return _weakness(peer) < _weakness(me)
    if peer.held_ms is None or me.held_ms is None:
        return False  # not told yet: both keep it for that moment
    return (peer.held_ms, me.name) > (me.held_ms, peer.name)


def prevailing(holders: Sequence[Party]) -> Party | None:
    """Of several holders the one that will stay, as far as it is known."""
    for party in holders:
        if not any(outranks(other, party) for other in holders if other is not party):
            return party
    return holders[0] if holders else None


def goes_first(peer: Party, me: Party) -> bool:
    """Both would like to take: does the peer's claim go first? Leftover addresses do, because adopting them costs
    nothing."""
    found = (peer.entry.letter is Letter.FOUND, me.entry.letter is Letter.FOUND)
    if peer.old:
        return (found[0], *_old_strength(peer)) > (found[1], *_old_strength(me))
    return (found[0], peer.entry.claim, me.name) > (found[1], me.entry.claim, peer.name)


def better_connected(me: Party, others: Iterable[Party]) -> Party | None:
    """The best node that reaches strictly more ping nodes than we do, or None. It has to be willing, unless we reach
    none: then our clients may be cut off, and even a node in standby serves better."""
    return target((party for party in others if party.agrees and party.pings > me.pings), willing=me.pings > 0)


def _weakness(party: Party) -> tuple[bool, bool, bool, bool]:
    return party.leaving, not party.unstoppable, party.entry.letter is Letter.STUCK, not party.steady


def _old_strength(party: Party) -> tuple[int, bool, int]:
    return party.entry.claim, party.preferred, -party.rank
