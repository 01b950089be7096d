# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The queue of groups that need a decision, because of an event or a deadline.

The cost of an event depends only on the groups that it affects. A keepalive affects none.
"""

from __future__ import annotations

import heapq
from collections.abc import Iterable
from itertools import islice

#: The number of groups decided per event. Incoming datagrams and our keepalive are handled between batches.
BATCH_SIZE = 100


class PendingGroups:
    """The keys of the groups that wait for a decision."""

    def __init__(self) -> None:
        self._order: dict[str, int] = {}
        self._queue: dict[str, None] = {}  # first in, first out
        self._deadlines: dict[str, int] = {}
        self._heap: list[tuple[int, str]] = []  # may contain deadlines that were replaced
        #: Whether the last batch left groups in the queue.
        self.has_backlog = False

    def configure(self, keys: Iterable[str]) -> None:
        """Set the configured groups in file order, and queue all of them."""
        self._order = {key: number for number, key in enumerate(keys)}
        self._deadlines = {key: deadline for key, deadline in self._deadlines.items() if key in self._order}
        self.add_all()

    def add(self, keys: Iterable[str]) -> None:
        """Queue these groups."""
        self._queue.update(dict.fromkeys(keys))

    def add_all(self) -> None:
        """Queue all groups."""
        self.add(self._order)

    def is_empty(self) -> bool:
        """Return whether no group is queued."""
        return not self._queue

    def set_deadline(self, key: str, deadline: int | None) -> None:
        """Queue a group again at ``deadline`` (ns). None cancels its deadline."""
        if deadline is None:
            self._deadlines.pop(key, None)
        elif self._deadlines.get(key) != deadline:
            self._deadlines[key] = deadline
            heapq.heappush(self._heap, (deadline, key))

    def next_deadline(self, now: int) -> int | None:
        """Return when the next decision is due without any event (ns)."""
        if self.has_backlog:
            return now
        while self._heap and self._deadlines.get(self._heap[0][1]) != self._heap[0][0]:
            heapq.heappop(self._heap)
        return self._heap[0][0] if self._heap else None

    def pop_batch(self, now: int) -> tuple[str, ...]:
        """Remove and return up to :data:`BATCH_SIZE` groups that are due, in file order."""
        while self._heap and self._heap[0][0] <= now:
            deadline, key = heapq.heappop(self._heap)
            if self._deadlines.get(key) == deadline:
                del self._deadlines[key]
                self._queue[key] = None
        batch = list(islice(self._queue, BATCH_SIZE))
        for key in batch:
            del self._queue[key]
        self.has_backlog = bool(self._queue)
        return tuple(sorted((key for key in batch if key in self._order), key=self._order.__getitem__))
