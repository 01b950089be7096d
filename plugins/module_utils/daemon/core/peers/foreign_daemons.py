# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Track daemons whose heartbeats are rejected: a clone of this node, or a peer with another key.

They may hold groups, so they restrict what this node takes. They never cause a release.

* While one is heard, an address that its machine answers for is not taken.
* Of two machines with the same name, only the older one takes the groups of a silent peer.

Heartbeats with another key can be forged. So they only affect peers that were never heard since our start.
"""

from __future__ import annotations

from ...protocol.clock import find_earliest
from ...protocol.events import ForeignDaemon


class ForeignDaemons:
    """The kinds of foreign daemon that were heard recently."""

    def __init__(self) -> None:
        self._until: dict[ForeignDaemon, int] = {}

    def record(self, kind: ForeignDaemon, until_ns: int) -> bool:
        """Record a foreign daemon until ``until_ns``. Return True if this kind is new."""
        is_new = kind not in self._until
        self._until[kind] = until_ns
        return is_new

    def expire(self, now: int) -> bool:
        """Remove the expired entries. Return True if there were any."""
        before = self._until
        self._until = {kind: until for kind, until in self._until.items() if until > now}
        return len(before) != len(self._until)

    def next_deadline(self) -> int | None:
        """Return when the next entry expires (ns)."""
        return find_earliest(self._until.values())

    def __contains__(self, kind: ForeignDaemon) -> bool:
        return kind in self._until

    def has_clone(self) -> bool:
        """Return whether another machine uses this node's name."""
        return ForeignDaemon.OLDER_CLONE in self or ForeignDaemon.YOUNGER_CLONE in self
