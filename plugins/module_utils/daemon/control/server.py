# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control socket's server side. Root and the group ``haclient`` may use it; the kernel says who asks.

Requests wait, heartbeats do not: clients take turns with one request each, and all of them together get half of the
processor at most. What a client has sent ahead stays in the kernel until its turn comes.
"""

from __future__ import annotations

import os
import select
import socket
import struct
from collections import deque
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Callable

from .protocol import LINE_LIMIT, Request, RequestError, encode, parse_request, verdict

if TYPE_CHECKING:
    from ..host.loop import Loop, Timer

GROUP = "haclient"
MAX_CLIENTS = 64
_PENDING_LIMIT = 1 << 22
#: Requests are served for so long before heartbeats get their turn, then rest for as long as they took.
_TURN_NS = 2_000_000
_FULL = {
    **verdict(False, f"too many clients ({MAX_CLIENTS}) use the control socket of heartbeat; end some, or try again"),
    "busy": True,
}


@dataclass(frozen=True)
class Peer:
    """Who is at the other end (SO_PEERCRED)."""

    pid: int
    uid: int
    gid: int


Reply = Callable[[dict[str, Any]], None]


@dataclass(eq=False)
class _Connection:
    socket: socket.socket
    peer: Peer
    active_ns: int
    line: bytearray = field(default_factory=bytearray)  # as far as it has come
    outbox: bytearray = field(default_factory=bytearray)
    queued: bool = False  # its turn will come
    asked: bool = False  # a request is being served
    ended: bool = False  # it will ask no more, but still reads
    follows: bool = False  # wants a line for every event

    def idle(self) -> bool:
        """Does nobody miss anything if it goes?"""
        return not (self.queued or self.asked)


class ControlServer:
    """Accepts clients and hands their requests to ``serve(request, peer, reply)``; ``reply`` may be called later."""

    def __init__(self, loop: Loop, serve: Callable[[Request, Peer, Reply], None]) -> None:
        self._loop, self._serve = loop, serve
        self._path = ""
        self._listener: socket.socket | None = None
        self._connections: set[_Connection] = set()
        self._queue: deque[_Connection] = deque()
        self._resting: Timer | None = None
        self._rest_until = 0

    def open(self, path: str) -> None:
        """Listen; a socket file that a crashed daemon left behind is replaced (the lock keeps live ones safe)."""
        try:
            os.unlink(path)
        except FileNotFoundError:
            pass
        listener = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_CLOEXEC | socket.SOCK_NONBLOCK)
        mask = os.umask(0o177)  # never open to others, not even between bind and chmod
        try:
            listener.bind(path)
        finally:
            os.umask(mask)
        os.chown(path, 0 if os.geteuid() == 0 else -1, _group_id())
        os.chmod(path, 0o660)
        listener.listen(16)
        self._listener, self._path = listener, path
        self._loop.add_reader(listener, lambda: self._accept(listener))

    def close(self) -> None:
        """Stop listening, drop all clients, remove the socket file."""
        if self._resting is not None:
            self._resting.cancel()
        for connection in list(self._connections):
            self._drop(connection)
        if self._listener is not None:
            self._loop.remove(self._listener)
            self._listener.close()
            self._listener = None
            try:
                os.unlink(self._path)
            except OSError:
                pass  # somebody tidied up before us

    def publish(self, event: dict[str, Any]) -> None:
        """Send a line to every client that follows the events; one that does not read is dropped in the end."""
        line = b""
        for connection in [found for found in self._connections if found.follows]:
            line = line or encode(event)
            connection.outbox += line
            self._flush(connection)

    def _accept(self, listener: socket.socket) -> None:
        try:
            client, _address = listener.accept()
        except OSError:
            return  # the client has gone again, or descriptors ran out
        client.setblocking(False)
        if len(self._connections) >= MAX_CLIENTS and not self._make_room():
            _turn_away(client, _FULL)
            return
        credentials = client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, struct.calcsize("3i"))
        connection = _Connection(client, Peer(*struct.unpack("3i", credentials)), self._loop.now())
        self._connections.add(connection)
        self._watch(connection)

    def _make_room(self) -> bool:
        """Drop the client that has been idle for longest; one that follows the events only if all others are busy."""
        idle = [connection for connection in self._connections if connection.idle()]
        if not idle:
            return False
        longest = min(idle, key=lambda connection: (connection.follows, connection.active_ns))
        self._forget(longest)
        _turn_away(longest.socket, _FULL)
        return True

    # --- taking turns -------------------------------------------------------------------------------------

    def _ready(self, connection: _Connection) -> None:
        if connection.outbox:
            self._flush(connection)
            return
        connection.queued = True
        self._queue.append(connection)
        self._watch(connection)
        self._take_turns()

    def _take_turns(self) -> None:
        begin = now = self._loop.now()
        if self._resting is not None:
            return
        while self._queue and self._rest_until <= now < begin + _TURN_NS:
            connection = self._queue.popleft()
            connection.queued = False
            if connection in self._connections and self._read(connection):
                connection.queued = True
                self._queue.append(connection)
            now = self._loop.now()
        self._rest_until = max(self._rest_until, now + now - begin)
        if self._queue:
            self._resting = self._loop.call_at(self._rest_until, self._rested)

    def _rested(self) -> None:
        self._resting = None
        self._take_turns()

    def _read(self, connection: _Connection) -> bool:
        """Take one request, and leave what follows it where it is. True: there may be another one to serve now."""
        source, line = connection.socket, connection.line
        try:
            data = source.recv(LINE_LIMIT + 1, socket.MSG_PEEK)
            end = data.find(b"\n") + 1
            line += source.recv(end or len(data)) if data else b""
        except BlockingIOError:
            self._watch(connection)
            return False
        except OSError:
            self._drop(connection)
            return False
        connection.ended = not data
        if not end and data and len(line) <= LINE_LIMIT:
            return True
        if len(line) > LINE_LIMIT + (end > 0):
            self._forget(connection)
            _turn_away(source, verdict(False, f"the line is longer than {LINE_LIMIT} bytes"))
        elif line:  # the last one may lack its newline
            request = bytes(line).rstrip(b"\n")
            line.clear()
            self._request(connection, request)
        else:
            self._watch(connection)
        return connection in self._connections and not (connection.asked or connection.outbox or connection.ended)

    def _request(self, connection: _Connection, line: bytes) -> None:
        def reply(answer: dict[str, Any]) -> None:
            if connection in self._connections:
                connection.asked = False
                connection.outbox += encode(answer)
                self._flush(connection)

        connection.asked, connection.active_ns = True, self._loop.now()
        try:
            request = parse_request(line)
        except RequestError as error:
            reply(verdict(False, str(error)))
            return
        connection.follows |= request.follow
        self._serve(request, connection.peer, reply)

    # --- answers ------------------------------------------------------------------------------------------

    def _flush(self, connection: _Connection) -> None:
        try:
            while connection.outbox:
                del connection.outbox[: connection.socket.send(connection.outbox)]
        except BlockingIOError:
            pass
        except OSError:
            self._drop(connection)
            return
        if len(connection.outbox) > _PENDING_LIMIT:  # a client that follows the events and never reads
            self._drop(connection)
            return
        self._watch(connection)

    def _watch(self, connection: _Connection) -> None:
        """Wait for what can come next from this client; it goes when that is nothing."""
        writes = bool(connection.outbox)
        if connection.ended and connection.idle() and not writes and not self._still_follows(connection):
            self._drop(connection)
            return
        reads = connection.idle() and not writes and not connection.ended
        self._loop.watch(connection.socket, lambda: self._ready(connection), read=reads, write=writes)

    def _still_follows(self, connection: _Connection) -> bool:
        if not connection.follows:
            return False
        state = select.poll()
        state.register(connection.socket, 0)
        return not state.poll(0)  # else it has hung up, and does not read either

    def _drop(self, connection: _Connection) -> None:
        if connection in self._connections:
            self._forget(connection)
            connection.socket.close()

    def _forget(self, connection: _Connection) -> None:
        self._connections.discard(connection)
        self._loop.remove(connection.socket)


def _turn_away(client: socket.socket, answer: dict[str, Any]) -> None:
    """Say why, and close."""
    try:
        client.send(encode(answer))
    except OSError:
        pass  # it does not listen
    client.close()


def _group_id() -> int:
    import grp  # noqa: PLC0415 - looked up once

    try:
        return grp.getgrnam(GROUP).gr_gid
    except KeyError:
        return os.getegid()
