# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which groups have to be decided now: those that something happened to, and those whose moment has come.

An event costs what it concerns, however many groups there are. A keepalive concerns none.
"""

from __future__ import annotations

import heapq
from collections.abc import Iterable
from itertools import islice

#: So many groups are decided at once. The others follow without delay, but after what has come meanwhile: data from the
#: network, and our own keepalive.
AT_ONCE = 100


class Agenda:
    """The groups of one node, by key."""

    def __init__(self) -> None:
        self._order: dict[str, int] = {}
        self._touched: dict[str, None] = {}  # who came first is decided first
        self._moments: dict[str, int] = {}
        self._heap: list[tuple[int, str]] = []  # may hold moments that have been replaced
        #: Is there more to decide than was taken last time?
        self.unfinished = False

    def configure(self, keys: Iterable[str]) -> None:
        """These are the groups, in file order; all of them have to be decided."""
        self._order = {key: number for number, key in enumerate(keys)}
        self._moments = {key: at for key, at in self._moments.items() if key in self._order}
        self.touch_all()

    def touch(self, keys: Iterable[str]) -> None:
        """Something happened to these groups."""
        self._touched.update(dict.fromkeys(keys))

    def touch_all(self) -> None:
        """Something happened that concerns every group."""
        self.touch(self._order)

    def look_again(self, key: str, at: int | None) -> None:
        """Decide a group again at this moment (ns), whatever happens; None: only when something happens to it."""
        if at is None:
            self._moments.pop(key, None)
        elif self._moments.get(key) != at:
            self._moments[key] = at
            heapq.heappush(self._heap, (at, key))

    def next_moment(self, now: int) -> int | None:
        """When there is something to decide that no event will bring up (ns)."""
        if self.unfinished:
            return now
        while self._heap and self._moments.get(self._heap[0][1]) != self._heap[0][0]:
            heapq.heappop(self._heap)
        return self._heap[0][0] if self._heap else None

    def due(self, now: int) -> tuple[str, ...]:
        """What has to be decided now, in file order, no more than :data:`AT_ONCE`; it is off the agenda then."""
        while self._heap and self._heap[0][0] <= now:
            at, key = heapq.heappop(self._heap)
            if self._moments.get(key) == at:
                del self._moments[key]
                self._touched[key] = None
        taken = list(islice(self._touched, AT_ONCE))
        for key in taken:
            del self._touched[key]
        self.unfinished = bool(self._touched)
        return tuple(sorted((key for key in taken if key in self._order), key=self._order.__getitem__))
