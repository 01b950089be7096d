# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells a busy service from one that hangs, when a health check has got no answer from it.

A check waits in the same queue as the users, so its timeout alone does not show which it is. The kernel knows: a busy
service reads and answers other requests, or its workers wait for backends. See docs/systems/health-checks.md.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from .tcp_sockets import CLOSE_WAIT, ESTABLISHED, LISTEN, TcpSocket

#: A request that lies unread for so long waits for a worker.
_QUEUED_MS = 500
#: The longest delay of an acknowledgement, by RFC 1122.
_DELAYED_ACK_MS = 500


class Threads(NamedTuple):
    """The threads of a service."""

    total: int
    #: those that wait for an event, and not for a disk or the processor
    sleeping: int
    #: whether a signal, a debugger or the freezer has stopped one
    is_stopped: bool


class Progress(NamedTuple):
    """What a service has done on one connection so far."""

    #: bytes
    read: int
    written: int
    #: the backend whose answer it waits for, or ''
    backend: str


#: the cookie of each connection of a service -> its progress
Snapshot = Mapping[int, Progress]


def take_snapshot(sockets: Sequence[TcpSocket]) -> Snapshot:
    """Return the progress on the sockets of one service."""
    ports = _list_ports(sockets)
    return {
        entry.cookie: Progress(
            entry.received - entry.unread,
            entry.acknowledged + entry.unacknowledged,
            str(entry.peer) if entry.port not in ports and _awaits_answer(entry) else "",
        )
        for entry in sockets
        if entry.state == ESTABLISHED
    }


def is_busy(sockets: Sequence[TcpSocket], threads: Threads, before: Snapshot | None, *, was_closed: bool) -> bool:
    """Return whether the service with these sockets is only busy.

    ``before`` is from the last try, if that got no answer either. ``was_closed``: the service has closed the connection
    of the check, as nginx does if it has none to spare.
    """
    if threads.is_stopped:
        return False
    now = take_snapshot(sockets)
    before = now if before is None else before
    ports = _list_ports(sockets)
    clients = [entry for entry in sockets if entry.port in ports and entry.state != LISTEN]
    nothing = Progress(0, 0, "")
    changes = [(before.get(entry.cookie, nothing), now[entry.cookie]) for entry in clients if entry.cookie in now]
    has_read = any(new.read > old.read for old, new in changes)
    has_answered = any(new.written > old.written for old, new in changes)
    waiting = sum(bool(progress.backend) for progress in now.values())
    if was_closed:
        return has_answered or waiting > 0
    if any(map(_is_queued, clients)):
        # Each worker waits for one backend. With more of these, it is an event loop, which should have read the check.
        are_workers_waiting = threads.total / 2 <= min(waiting, threads.sleeping) and waiting <= threads.total
        return has_read or has_answered or are_workers_waiting
    # It has read the check, so the page itself is slow. That it serves other pages proves nothing.
    return _has_backend_answered(sockets, before, now)


def _has_backend_answered(sockets: Sequence[TcpSocket], before: Snapshot, now: Snapshot) -> bool:
    """Return whether the backend with the most open requests has ended one, by an answer or by closing it."""
    backends = Counter(progress.backend for progress in before.values() if progress.backend)
    if not backends:
        return False
    slowest = backends.most_common(1)[0][0]
    # A connection that the service has given up stays until the backend closes it.
    remaining = {entry.cookie for entry in sockets}
    return any(
        cookie not in remaining or now.get(cookie, progress).read > progress.read
        for cookie, progress in before.items()
        if progress.backend == slowest
    )


def _list_ports(sockets: Sequence[TcpSocket]) -> set[int]:
    return {entry.port for entry in sockets if entry.state == LISTEN}


def _is_queued(client: TcpSocket) -> bool:
    """The end of a connection counts as one unread byte."""
    return client.unread > (client.state == CLOSE_WAIT) and client.received_ms_ago >= _QUEUED_MS


def _awaits_answer(backend: TcpSocket) -> bool:
    """Return whether the service has spoken last on a connection, and the backend's machine has got that."""
    if backend.unacknowledged or not backend.segments_out:
        return False
    if not backend.segments_in or backend.sent_ms_ago < backend.received_ms_ago:
        return True
    # Both were in one tick of the kernel's clock, as with a ping before the request.
    is_acknowledged_alone = 0 < backend.received_ms_ago - backend.acknowledged_ms_ago <= _DELAYED_ACK_MS
    is_one_ahead = backend.segments_out > backend.segments_in
    return backend.sent_ms_ago == backend.received_ms_ago and (is_acknowledged_alone or is_one_ahead)
