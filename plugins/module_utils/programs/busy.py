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
from .unix_sockets import UnixQueue

#: A request that lies unread for so long waits for a worker.
_QUEUED_MS = 500
#: A worker that has waited longer for a backend counts as stuck.
_LONGEST_WAIT_MS = 120_000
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


class Snapshot(NamedTuple):
    """How far a service and its backends have got."""

    #: by the cookie of each connection of the service
    connections: Mapping[int, Progress]
    unix: UnixQueue


class Service(NamedTuple):
    """What the kernel says of a service at one moment."""

    #: also those that it has closed since the last try, while their peer has not
    sockets: Sequence[TcpSocket]
    threads: Threads
    unix: UnixQueue


def take_snapshot(service: Service) -> Snapshot:
    """Return what the next try compares."""
    ports = _list_ports(service.sockets)
    connections = {
        entry.cookie: Progress(
            entry.received - entry.unread,
            entry.acknowledged + entry.unacknowledged,
            _format_peer(entry) if entry.port not in ports and _awaits_answer(entry) else "",
        )
        for entry in service.sockets
        # It also works for users who have left.
        if entry.state == ESTABLISHED or (entry.state == CLOSE_WAIT and entry.port in ports)
    }
    return Snapshot(connections, service.unix)


def find_slowest_backend(snapshot: Snapshot) -> tuple[str, int]:
    """Return ``ADDRESS PORT`` of the backend with the most open requests, and their number; or '' and 0."""
    backends = Counter(progress.backend for progress in snapshot.connections.values() if progress.backend)
    return backends.most_common(1)[0] if backends else ("", 0)


def is_busy(service: Service, before: Snapshot | None, *, was_closed: bool) -> bool:
    """Return whether a service is only busy.

    ``before`` is from the last try, if that got no answer either. ``was_closed``: the service has closed the connection
    of the check, as nginx does if it has none to spare.
    """
    threads = service.threads
    if threads.is_stopped:
        return False
    now = take_snapshot(service)
    before = now if before is None else before
    ports = _list_ports(service.sockets)
    clients = [entry for entry in service.sockets if entry.port in ports and entry.cookie in now.connections]
    if was_closed:
        # A process that crashes, or that turns everybody away, keeps no clients.
        return any(entry.state == ESTABLISHED and now.connections[entry.cookie].read for entry in clients)
    if not any(map(_is_queued, clients)):
        # It has read the check, so the page itself is slow. That it serves other pages proves nothing.
        return _has_backend_worked(service, before, now)
    for entry in clients:
        old = before.connections.get(entry.cookie, Progress(0, 0, ""))
        new = now.connections[entry.cookie]
        if new.read > old.read or new.written > old.written:
            return True
    # Each worker waits for one backend. With more of these, it is an event loop, which should have read the check.
    waiting = sum(bool(progress.backend) for progress in now.connections.values())
    return threads.total / 2 <= min(waiting, threads.sleeping) and waiting <= threads.total


def _has_backend_worked(service: Service, before: Snapshot, now: Snapshot) -> bool:
    """Return whether the backend with the most open requests has ended one since the last try."""
    slowest, waiting = find_slowest_backend(before)
    if now.unix.waiting > waiting:
        # A pool accepts a connection only when a worker is free.
        return before.unix.waiting > 0 and not set(now.unix.accepted) <= set(before.unix.accepted)
    # A connection that the service has given up stays until the backend closes it.
    remaining = {entry.cookie for entry in service.sockets}
    return any(
        cookie not in remaining or now.connections.get(cookie, progress).read > progress.read
        for cookie, progress in before.connections.items()
        if slowest and progress.backend == slowest
    )


def _format_peer(entry: TcpSocket) -> str:
    return f"{entry.peer[0]} {entry.peer[1]}"


def _list_ports(sockets: Sequence[TcpSocket]) -> set[int]:
    return {entry.port for entry in sockets if entry.state == LISTEN}


def _is_queued(client: TcpSocket) -> bool:
    """The end of a connection counts as one unread byte."""
    return client.unread > (client.state == CLOSE_WAIT) and client.received_ms_ago >= _QUEUED_MS


def _awaits_answer(backend: TcpSocket) -> bool:
    """Return whether the service has spoken last on a connection, and the backend's machine has got that."""
    if backend.unacknowledged or not backend.segments_out or backend.sent_ms_ago > _LONGEST_WAIT_MS:
        return False
    if not backend.segments_in or backend.sent_ms_ago < backend.received_ms_ago:
        return True
    # Both were in one tick of the kernel's clock, as with a ping before the request.
    is_acknowledged_alone = 0 < backend.received_ms_ago - backend.acknowledged_ms_ago <= _DELAYED_ACK_MS
    is_one_ahead = backend.segments_out > backend.segments_in
    return backend.sent_ms_ago == backend.received_ms_ago and (is_acknowledged_alone or is_one_ahead)
