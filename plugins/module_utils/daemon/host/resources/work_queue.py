# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the core's requests for groups in order, in short time slices.

Taking a thousand groups lasts longer than a short dead time. So the rest of a long queue waits for the next
iteration of the loop, and heartbeats are sent and received in between.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from typing import TYPE_CHECKING, Union

from ...protocol.clock import MS
from ...protocol.effects import AbandonGroup, Announce, ReleaseGroup, StopAnnouncing, StopServices, TakeGroup
from ..net.addresses import BATCH_SIZE

if TYPE_CHECKING:
    from ..loop import Loop
    from ..net.announce import Announcer
    from .groups import Groups

#: After this time in one loop iteration, no further request is started.
SLICE_NS = 5 * MS
#: This many requests are started in any case. On a busy machine, other programs use most of a slice, and each iteration
#: has an overhead.
MIN_REQUESTS = 5
GroupRequest = Union[TakeGroup, StopServices, ReleaseGroup, AbandonGroup, Announce, StopAnnouncing]


class WorkQueue:
    """Runs a request at once, unless it is large, other requests wait, or the time slice is used up."""

    def __init__(self, loop: Loop, groups: Groups, announcer: Announcer) -> None:
        self._loop = loop
        self._groups = groups
        self._handlers = {
            StopServices: groups.stop_services,
            Announce: announcer.announce,
            StopAnnouncing: announcer.silence,
        }
        self._queue: deque[GroupRequest] = deque()
        self._take_steps: Iterator[None] | None = None  # the request at the head of the queue, if it has begun
        self._iteration = -1
        self._slice_end = self._started = 0

    def add(self, request: GroupRequest) -> None:
        """Run a request now if possible, else queue it."""
        if self._queue:
            self._queue.append(request)
        elif self._is_large(request) or not self._reserve_time() or not self._run_step(request):
            self._queue.append(request)
            self._schedule_processing()

    def list_queued_groups(self) -> frozenset[str]:
        """Return the keys of the groups that have a queued request."""
        return frozenset(request.key for request in self._queue)

    def _is_large(self, request: GroupRequest) -> bool:
        """Return whether the request takes a group with more than one batch of addresses.

        It then waits for the next iteration, so that our status is sent first. An old holder that shuts down waits
        longer if it knows that we have started.
        """
        return isinstance(request, TakeGroup) and self._groups.count_addresses(request.key) > BATCH_SIZE

    def _reserve_time(self) -> bool:
        """Count one more step in this loop iteration, and return whether it fits into the time slice."""
        now = self._loop.now()
        if self._iteration != self._loop.iterations:
            self._iteration = self._loop.iterations
            self._slice_end = now + SLICE_NS
            self._started = 0
        self._started += 1
        return now < self._slice_end or (self._started <= MIN_REQUESTS and self._take_steps is None)

    def _process_queue(self) -> None:
        while self._queue and self._reserve_time():
            if self._run_step(self._queue[0]):  # requests that this causes go to the end of the queue
                self._queue.popleft()
        if self._queue:
            self._schedule_processing()

    def _run_step(self, request: GroupRequest) -> bool:
        """Start or continue a request. Return whether it is complete."""
        if not isinstance(request, TakeGroup):
            self._dispatch_request(request)
            return True
        steps = self._take_steps or self._groups.take(request.key, request.former_key)
        self._take_steps = None
        for _batch in steps:
            self._take_steps = steps
            return False
        return True

    def _dispatch_request(self, request: GroupRequest) -> None:
        if isinstance(request, ReleaseGroup):
            self._groups.release(request.key, request.addresses_first)
        elif isinstance(request, AbandonGroup):
            self._groups.abandon(request.key, request.reason)
        else:
            self._handlers[type(request)](request.key)

    def _schedule_processing(self) -> None:
        self._loop.call_at(self._loop.now(), self._process_queue)
