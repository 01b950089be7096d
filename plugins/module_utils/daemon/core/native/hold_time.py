# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For how long this node has held a group, told to peers as soon as another node holds it, too.

The clocks of two nodes differ, so both would count differently. Therefore each counts once, when it notices the other,
and tells that number as long as the conflict lasts: both compare the same two numbers.
"""

from __future__ import annotations

from dataclasses import replace

from ...protocol.clock import to_ms
from ..arbitration import Party
from ..context import Desk
from .isolation import Earshot


class Tenure:
    """One per native dialect. ``told``: group -> milliseconds, for the groups that another node holds, too."""

    def __init__(self, desk: Desk, earshot: Earshot) -> None:
        self._desk, self._earshot = desk, earshot
        self._taken: dict[str, int] = {}
        self.told: dict[str, int] = {}

    def took(self, key: str) -> None:
        """This node takes the group now. Bringing up again what it holds is no new beginning."""
        self._taken[key] = self._desk.now

    def renamed(self, old: str, new: str) -> None:
        """A reload calls the group by another name."""
        if old in self._taken:
            self._taken[new] = self._taken.pop(old)

    def forget(self, key: str) -> None:
        """The group is no longer configured."""
        self._taken.pop(key, None)
        self.told.pop(key, None)

    def compare(self, key: str, me: Party, others: tuple[Party, ...]) -> Party:
        """Ourselves with what has to be told about a group now. A planned move is no conflict."""
        if not me.holds() or not any(
            peer.holds() and peer.entry.to != me.name and me.entry.to != peer.name for peer in others
        ):
            self.told.pop(key, None)
            return replace(me, held_ms=None) if me.held_ms is not None else me
        if key not in self.told:
            since = self._taken.get(key, self._desk.hold(key).since_ns)
            whole = self._earshot.whole_since(self._desk.table.groups[key])
            self.told[key] = to_ms(self._desk.now - max(since, whole))
        return replace(me, held_ms=self.told[key])
