# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the core wants done with groups, in order, and never for long at a time.

To take a thousand groups lasts longer than a short dead time. So the rest of a long list waits for the next turn of the
loop, and heartbeats go out and come in meanwhile.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from typing import TYPE_CHECKING, Union

from ...protocol.clock import MS
from ...protocol.effects import AbandonGroup, Announce, ReleaseGroup, Silence, StopServices, TakeGroup
from ..net.addresses import PORTION

if TYPE_CHECKING:
    from ..loop import Loop
    from ..net.announce import Announcer
    from .groups import Groups

#: After so long in one turn of the loop no further order is begun.
SLICE_NS = 5 * MS
#: But so many are begun in any case: on a busy machine other programs get most of a slice, and each turn has its price.
AT_LEAST = 5
Order = Union[TakeGroup, StopServices, ReleaseGroup, AbandonGroup, Announce, Silence]


class Orders:
    """Carries out at once what is ordered, unless it is long, others wait already or this turn has had its share."""

    def __init__(self, loop: Loop, groups: Groups, announcer: Announcer) -> None:
        self._loop, self._groups = loop, groups
        self._ways = {
            StopServices: groups.stop_services,
            Announce: announcer.announce,
            Silence: announcer.silence,
        }
        self._queue: deque[Order] = deque()
        self._taking: Iterator[None] | None = None  # the order at the head of the queue, if it has begun
        self._turn = -1
        self._until = self._begun = 0

    def add(self, order: Order) -> None:
        """The next order."""
        if self._queue:
            self._queue.append(order)
        elif self._is_long(order) or not self._has_time() or not self._carry_out(order):
            self._queue.append(order)
            self._later()

    def waiting(self) -> frozenset[str]:
        """The groups for which an order waits."""
        return frozenset(order.key for order in self._queue)

    def _is_long(self, order: Order) -> bool:
        """A group of several portions is taken with the next turn of the loop. So our status leaves before, and a giver
        that shuts down knows that we have begun: it does not wait long for somebody who has not."""
        return isinstance(order, TakeGroup) and self._groups.size(order.key) > PORTION

    def _has_time(self) -> bool:
        now = self._loop.now()
        if self._turn != self._loop.turns:
            self._turn, self._until, self._begun = self._loop.turns, now + SLICE_NS, 0
        self._begun += 1
        return now < self._until or (self._begun <= AT_LEAST and self._taking is None)

    def _work(self) -> None:
        while self._queue and self._has_time():
            if self._carry_out(self._queue[0]):  # what this leads to is added behind the others
                self._queue.popleft()
        if self._queue:
            self._later()

    def _carry_out(self, order: Order) -> bool:
        """Begin an order, or go on with it. False: there is more to do."""
        if not isinstance(order, TakeGroup):
            self._begin(order)
            return True
        taking, self._taking = self._taking or self._groups.take(order.key, order.formerly), None
        for _portion in taking:
            self._taking = taking
            return False
        return True

    def _begin(self, order: Order) -> None:
        if isinstance(order, ReleaseGroup):
            self._groups.release(order.key, order.addresses_first)
        elif isinstance(order, AbandonGroup):
            self._groups.abandon(order.key, order.reason)
        else:
            self._ways[type(order)](order.key)

    def _later(self) -> None:
        self._loop.call_at(self._loop.now(), self._work)
