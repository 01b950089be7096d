# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control socket's server side. Root and the group ``haclient`` may use it. The kernel identifies each client.

Heartbeats have priority over requests. Clients are served in turn, one request each, and together they get at most
half of the processor. Further requests of a client stay in the kernel's buffer until its next turn.
"""

from __future__ import annotations

import os
import select
import socket
import struct
from collections import deque
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Callable

from ..host.paths import share_with_group
from .protocol import LINE_LIMIT, Request, RequestError, build_reply, encode_json_line, parse_request

if TYPE_CHECKING:
    from ..host.loop import Loop, Timer

GROUP = "haclient"
MAX_CLIENTS = 64
_PENDING_LIMIT = 1 << 22
#: Requests are served for at most this long. Then the server pauses for as long as they took.
_SLICE_NS = 2_000_000
_BUSY_REPLY = {
    **build_reply(
        False, f"too many clients ({MAX_CLIENTS}) use the control socket of heartbeat; end some, or try again"
    ),
    "busy": True,
}


@dataclass(frozen=True)
class Credentials:
    """The process and user of a client (SO_PEERCRED)."""

    pid: int
    uid: int
    gid: int


Reply = Callable[[dict[str, Any]], None]


@dataclass(eq=False)
class _Connection:
    socket: socket.socket
    credentials: Credentials
    active_ns: int
    line: bytearray = field(default_factory=bytearray)  # the part of a request that has arrived
    outbox: bytearray = field(default_factory=bytearray)
    queued: bool = False  # it waits to be served
    awaits_reply: bool = False  # a request is being served
    at_eof: bool = False  # the client sends no more, but may still read
    follows: bool = False  # wants a line for every event

    def is_idle(self) -> bool:
        """Return whether the connection has no queued or running request."""
        return not (self.queued or self.awaits_reply)


class ControlServer:
    """Accepts clients and hands their requests to ``serve(request, credentials, reply)``, which may reply later."""

    def __init__(self, loop: Loop, serve: Callable[[Request, Credentials, Reply], None]) -> None:
        self._loop = loop
        self._serve = serve
        self._path = ""
        self._listener: socket.socket | None = None
        self._connections: set[_Connection] = set()
        self._queue: deque[_Connection] = deque()
        self._pause_timer: Timer | None = None
        self._pause_until = 0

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
        share_with_group(path, _look_up_group_id())
        listener.listen(16)
        self._listener = listener
        self._path = path
        self._loop.add_reader(listener, lambda: self._accept(listener))

    def close(self) -> None:
        """Stop listening, drop all clients, remove the socket file."""
        if self._pause_timer is not None:
            self._pause_timer.cancel()
        for connection in list(self._connections):
            self._close_connection(connection)
        if self._listener is not None:
            self._loop.remove(self._listener)
            self._listener.close()
            self._listener = None
            try:
                os.unlink(self._path)
            except OSError:
                pass  # already removed

    def publish(self, event: dict[str, Any]) -> None:
        """Send an event to every client that follows the events. A client that never reads is dropped."""
        line = b""
        for connection in [client for client in self._connections if client.follows]:
            line = line or encode_json_line(event)
            connection.outbox += line
            self._flush(connection)

    def _accept(self, listener: socket.socket) -> None:
        try:
            client, _address = listener.accept()
        except OSError:
            return  # the client has gone again, or descriptors ran out
        client.setblocking(False)
        if len(self._connections) >= MAX_CLIENTS and not self._evict_idle_client():
            _reject_client(client, _BUSY_REPLY)
            return
        credentials = client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, struct.calcsize("3i"))
        connection = _Connection(client, Credentials(*struct.unpack("3i", credentials)), self._loop.now())
        self._connections.add(connection)
        self._watch_connection(connection)

    def _evict_idle_client(self) -> bool:
        """Drop the client that has been idle for longest; one that follows the events only if all others are busy."""
        idle = [connection for connection in self._connections if connection.is_idle()]
        if not idle:
            return False
        longest = min(idle, key=lambda connection: (connection.follows, connection.active_ns))
        self._unregister(longest)
        _reject_client(longest.socket, _BUSY_REPLY)
        return True

    # --- requests -----------------------------------------------------------------------------------------

    def _on_client_ready(self, connection: _Connection) -> None:
        if connection.outbox:
            self._flush(connection)
            return
        connection.queued = True
        self._queue.append(connection)
        self._watch_connection(connection)
        self._serve_queue()

    def _serve_queue(self) -> None:
        """Serve the queued clients, one request each, for one time slice. Continue after a pause if some remain."""
        start_ns = now = self._loop.now()
        if self._pause_timer is not None:
            return
        while self._queue and self._pause_until <= now < start_ns + _SLICE_NS:
            connection = self._queue.popleft()
            connection.queued = False
            if connection in self._connections and self._read_request(connection):
                connection.queued = True
                self._queue.append(connection)
            now = self._loop.now()
        self._pause_until = max(self._pause_until, now + now - start_ns)
        if self._queue:
            self._pause_timer = self._loop.call_at(self._pause_until, self._end_pause)

    def _end_pause(self) -> None:
        self._pause_timer = None
        self._serve_queue()

    def _read_request(self, connection: _Connection) -> bool:
        """Read and handle at most one request of a client. Return whether the client should be served again now."""
        source = connection.socket
        line = connection.line
        try:
            data = source.recv(LINE_LIMIT + 1, socket.MSG_PEEK)
            end = data.find(b"\n") + 1
            line += source.recv(end or len(data)) if data else b""
        except BlockingIOError:
            self._watch_connection(connection)
            return False
        except OSError:
            self._close_connection(connection)
            return False
        connection.at_eof = not data
        if not end and data and len(line) <= LINE_LIMIT:
            return True
        if len(line) > LINE_LIMIT + (end > 0):
            self._unregister(connection)
            _reject_client(source, build_reply(False, f"the line is longer than {LINE_LIMIT} bytes"))
        elif line:  # the last one may lack its newline
            request = bytes(line).rstrip(b"\n")
            line.clear()
            self._handle_request(connection, request)
        else:
            self._watch_connection(connection)
        return connection in self._connections and not (
            connection.awaits_reply or connection.outbox or connection.at_eof
        )

    def _handle_request(self, connection: _Connection, line: bytes) -> None:
        def reply(answer: dict[str, Any]) -> None:
            if connection in self._connections:
                connection.awaits_reply = False
                connection.outbox += encode_json_line(answer)
                self._flush(connection)

        connection.awaits_reply = True
        connection.active_ns = self._loop.now()
        try:
            request = parse_request(line)
        except RequestError as error:
            reply(build_reply(False, str(error)))
            return
        connection.follows |= request.follow
        self._serve(request, connection.credentials, reply)

    # --- answers ------------------------------------------------------------------------------------------

    def _flush(self, connection: _Connection) -> None:
        try:
            while connection.outbox:
                del connection.outbox[: connection.socket.send(connection.outbox)]
        except BlockingIOError:
            pass
        except OSError:
            self._close_connection(connection)
            return
        if len(connection.outbox) > _PENDING_LIMIT:  # a client that follows the events and never reads
            self._close_connection(connection)
            return
        self._watch_connection(connection)

    def _watch_connection(self, connection: _Connection) -> None:
        """Wait until the client can be read or written. Close the connection if nothing more can happen on it."""
        writes = bool(connection.outbox)
        if connection.at_eof and connection.is_idle() and not writes and not self._is_following(connection):
            self._close_connection(connection)
            return
        reads = connection.is_idle() and not writes and not connection.at_eof
        self._loop.watch(connection.socket, lambda: self._on_client_ready(connection), read=reads, write=writes)

    def _is_following(self, connection: _Connection) -> bool:
        if not connection.follows:
            return False
        state = select.poll()
        state.register(connection.socket, 0)
        return not state.poll(0)  # else it has hung up, and does not read either

    def _close_connection(self, connection: _Connection) -> None:
        if connection in self._connections:
            self._unregister(connection)
            connection.socket.close()

    def _unregister(self, connection: _Connection) -> None:
        self._connections.discard(connection)
        self._loop.remove(connection.socket)


def _reject_client(client: socket.socket, answer: dict[str, Any]) -> None:
    """Send a last reply with the reason, and close the connection."""
    try:
        client.send(encode_json_line(answer))
    except OSError:
        pass  # it does not listen
    client.close()


def _look_up_group_id() -> int:
    import grp  # noqa: PLC0415 - looked up once

    try:
        return grp.getgrnam(GROUP).gr_gid
    except KeyError:
        return os.getegid()
