# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When the holder of a group announces it again, because another node may have drawn its clients away."""

from __future__ import annotations

from typing import TYPE_CHECKING, Callable

from ...protocol.clock import MS
from ...protocol.effects import Level
from ..arbitration import Party, outranks
from ..gossip import ADDRESSED, Letter

if TYPE_CHECKING:
    from ..context import Desk

#: The group's addresses are on that machine.
_PRESENT = ADDRESSED | {Letter.FOUND, Letter.RELEASING}


class Rivals:
    """One per native dialect. ``raise_claim(key)`` makes our claim on a group the greatest one."""

    def __init__(self, desk: Desk, raise_claim: Callable[[str], None]) -> None:
        self._desk, self._raise_claim = desk, raise_claim
        self._rivals: dict[str, set[str]] = {}
        self._next_announcement: dict[str, int] = {}
        #: Key -> the node that handed the group to us. While that node releases it, there is no conflict.
        self.givers: dict[str, str] = {}
        #: Peers that are back after a partition.
        self.returned: set[str] = set()

    def forget(self, key: str) -> None:
        """The group is no longer configured."""
        self._rivals.pop(key, None)
        self._next_announcement.pop(key, None)
        self.givers.pop(key, None)

    def forget_giver(self, peer: str) -> None:
        """A peer has restarted: what it still has is no longer part of a hand-over."""
        self.givers = {key: giver for key, giver in self.givers.items() if giver != peer}

    def watch(
        self, key: str, me: Party, others: tuple[Party, ...], is_due: Callable[[int], bool], *, departing: bool
    ) -> None:
        """The winner of a conflict announces when it notices the rival, and again when the rival has released the
        group. After a partition it announces in any case, because there may have been a rival."""
        if me.entry.letter not in (Letter.ANNOUNCED, Letter.HELD):
            self._rivals.pop(key, None)
            return
        before = self._rivals.get(key, set())
        now = {party.name for party in others if party.entry.letter in _PRESENT and party.entry.to != me.name}
        now.discard(self.givers.get(key, ""))
        holders = [party for party in others if party.name in now and party.holds()]
        losing = departing or any(outranks(party, me) for party in holders)
        if not losing and not all(party.isolated or outranks(me, party) for party in holders):
            return  # not settled yet: whoever loses must not have announced it again
        self._rivals[key] = now
        if losing:
            return
        if any(party.old and party.entry.claim == me.entry.claim for party in holders):
            self._raise_claim(key)  # of equal claims its own file would decide
        if any(party.isolated for party in holders) and is_due(self._next_announcement.get(key, 0)):
            # It cannot learn that it has lost, and goes on announcing: call the clients back with each heartbeat.
            self._next_announcement[key] = self._desk.now + self._desk.configuration.settings.keepalive_ms * MS
            is_due(self._next_announcement[key])
            self._announce(key)
        back = self.returned - now - before
        for code, names in (("conflict-won", now - before), ("conflict-over", before - now), ("peer-back", back)):
            for name in sorted(names):
                self._announce(key)
                self._desk.log(Level.NOTICE if code == "peer-back" else Level.WARNING, code, group=key, peer=name)

    def _announce(self, key: str) -> None:
        if not self._desk.hushed():
            self._desk.announce(key)
