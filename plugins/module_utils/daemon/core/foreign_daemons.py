# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Daemons that are heard and cannot be talked to: a clone of this node, or a peer with another key.

They may hold groups, so silence proves less than usual. Nothing is ever released because of them.

* While one is heard, an address that its machine answers for is not taken.
* Of two machines with one name, only the one that goes first takes the groups of a silent peer.

Heartbeats with another key can be forged. So they only count against peers that were never heard since our start.
"""

from __future__ import annotations

from ..protocol.clock import earliest
from ..protocol.events import Outsider


class Outsiders:
    """Which kinds were heard lately."""

    def __init__(self) -> None:
        self._until: dict[Outsider, int] = {}

    def heard(self, kind: Outsider, until_ns: int) -> bool:
        """One counts until then. True: this is news."""
        news = kind not in self._until
        self._until[kind] = until_ns
        return news

    def expire(self, now: int) -> bool:
        """True: one has fallen silent."""
        before, self._until = self._until, {kind: until for kind, until in self._until.items() if until > now}
        return len(before) != len(self._until)

    def next_deadline(self) -> int | None:
        """When the next one may count no more (ns)."""
        return earliest(self._until.values())

    def __contains__(self, kind: Outsider) -> bool:
        return kind in self._until

    def has_namesake(self) -> bool:
        """Does another machine have our name?"""
        return Outsider.OLDER_NAMESAKE in self or Outsider.YOUNGER_NAMESAKE in self
