# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Announce a held group again when another node may have attracted its clients."""

from __future__ import annotations

from typing import TYPE_CHECKING, Callable

from ...protocol.clock import MS
from ...protocol.effects import Level
from .arbitration import Candidate, outranks
from .gossip import ADDRESSED, WireState

if TYPE_CHECKING:
    from ..context import Context

#: The group's addresses are on that machine.
_PRESENT = ADDRESSED | {WireState.LEFTOVER, WireState.RELEASING}


class Reannouncer:
    """Tracks other holders of our groups."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._other_holders: dict[str, set[str]] = {}
        self._next_announcement: dict[str, int] = {}
        self._contested: set[str] = set()  # another node has started these groups, and has not only kept addresses
        #: Key -> the node that handed the group to us. While that node releases it, there is no conflict.
        self.givers: dict[str, str] = {}
        #: Peers that are back after a partition.
        self.returned: set[str] = set()

    def forget(self, key: str) -> None:
        """Discard the records of a group that is no longer configured."""
        self._other_holders.pop(key, None)
        self._next_announcement.pop(key, None)
        self.givers.pop(key, None)
        self._contested.discard(key)

    def forget_giver(self, peer: str) -> None:
        """End the hand-overs from a peer that has restarted. Its remaining addresses now count as a conflict."""
        self.givers = {key: giver for key, giver in self.givers.items() if giver != peer}

    def announce_if_needed(
        self, key: str, me: Candidate, others: tuple[Candidate, ...], is_due: Callable[[int], bool], *, departing: bool
    ) -> None:
        """Announce a group when this node wins a conflict, and again when the other holder has released it.

        Always announce after a partition, because there may have been another holder.
        """
        if me.entry.state not in (WireState.ANNOUNCED, WireState.HELD):
            self._other_holders.pop(key, None)
            self._contested.discard(key)
            return
        before = self._other_holders.get(key, set())
        current = {
            candidate.name
            for candidate in others
            if candidate.entry.state in _PRESENT and candidate.entry.to != me.name
        }
        current.discard(self.givers.get(key, ""))
        holders = [candidate for candidate in others if candidate.name in current and candidate.is_holder()]
        if any(peer.name in current - before and peer.entry.state is not WireState.LEFTOVER for peer in others):
            self._contested.add(key)
        losing = departing or any(outranks(candidate, me) for candidate in holders)
        if not losing and not all(candidate.isolated or outranks(me, candidate) for candidate in holders):
            return  # the winner is not known yet, and the loser must not announce
        self._other_holders[key] = current
        if losing:
            return
        if key in self._contested and not current:
            self._contested.remove(key)
            self._context.start_again(key)
        if any(candidate.isolated for candidate in holders) and is_due(self._next_announcement.get(key, 0)):
            # An isolated peer cannot learn that it has lost and keeps announcing. So announce at each keepalive.
            self._next_announcement[key] = self._context.now + self._context.configuration.settings.keepalive_ms * MS
            is_due(self._next_announcement[key])
            self._announce(key)
        returned = self.returned - current - before
        for code, names in (
            ("conflict-won", current - before),
            ("conflict-over", before - current),
            ("peer-back", returned),
        ):
            for name in sorted(names):
                self._announce(key)
                self._context.log(Level.NOTICE if code == "peer-back" else Level.WARNING, code, group=key, peer=name)

    def _announce(self, key: str) -> None:
        if not self._context.is_suppressed():
            self._context.announce(key)
