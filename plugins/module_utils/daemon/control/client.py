# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control socket's client side, for ``hbctl`` and modules."""

from __future__ import annotations

import json
import os
import socket
import struct
from typing import TYPE_CHECKING, Any

from ..directories import RUNTIME_DIRECTORY
from .protocol import PUBLIC_SOCKET_NAME, ROOT_STATUS_SOCKET_NAME, SOCKET_NAME, encode_json_line

if TYPE_CHECKING:
    from collections.abc import Iterator


class NotRunning(ConnectionError):
    """No daemon listens on the control socket."""


class AccessDenied(PermissionError):
    """The control socket may not be used by this user."""


class Busy(ConnectionError):
    """The daemon cannot accept another client. The message gives the reason."""


def send_request(
    request: dict[str, Any], runtime_directory: str = RUNTIME_DIRECTORY, timeout_s: float = 5.0
) -> dict[str, Any]:
    """Send one request and return the reply. Raises NotRunning, AccessDenied, Busy or OSError (also for a timeout)."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as client:
        _connect_and_send(client, request, runtime_directory, timeout_s)
        return _read_reply(client)


def fetch_public_status(runtime_directory: str) -> dict[str, Any]:
    """Return the status that every user may read. Raises the same errors as ``send_request``."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as client:
        _connect_for_status(client, runtime_directory)
        return _read_reply(client)


def find_daemon_pid(runtime_directory: str) -> int | None:
    """Return the daemon's pid, or None if it does not run. The kernel provides it, even if the daemon hangs."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as client:
        try:
            _connect_for_status(client, runtime_directory)
        except NotRunning:
            return None
        return int(struct.unpack("3i", client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0])


def _read_reply(client: socket.socket) -> dict[str, Any]:
    received = bytearray()
    while not received.endswith(b"\n"):
        data = client.recv(65536)
        if not data:
            raise NotRunning("heartbeat ended before it answered")
        received += data
    reply = json.loads(received)
    if not isinstance(reply, dict):
        raise OSError("invalid reply from heartbeat: expected a JSON object")
    if reply.get("busy") is True:
        raise Busy(reply.get("text"))
    return reply


def follow_events(runtime_directory: str = RUNTIME_DIRECTORY) -> Iterator[dict[str, Any]]:
    """Yield the reply to ``events``, then each new event until the daemon exits. Raises as ``send_request`` does."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as client:
        _connect_and_send(client, {"command": "events", "follow": True}, runtime_directory, 5.0)
        client.settimeout(None)
        received = bytearray()
        while True:
            data = client.recv(65536)
            if not data:
                return
            received += data
            while b"\n" in received:
                line, _newline, received = received.partition(b"\n")
                yield json.loads(line)


def _connect_and_send(client: socket.socket, request: dict[str, Any], runtime_directory: str, timeout_s: float) -> None:
    _connect(client, runtime_directory, SOCKET_NAME, timeout_s)
    try:
        client.sendall(encode_json_line(request))
    except BrokenPipeError:
        pass  # the daemon has rejected the connection; its reply has the reason


def _connect_for_status(client: socket.socket, runtime_directory: str) -> None:
    try:
        _connect(client, runtime_directory, ROOT_STATUS_SOCKET_NAME, 5.0)
    except AccessDenied:  # another user than root
        _connect(client, runtime_directory, PUBLIC_SOCKET_NAME, 5.0)


def _connect(client: socket.socket, runtime_directory: str, name: str, timeout_s: float) -> None:
    path = os.path.join(runtime_directory, name)
    client.settimeout(timeout_s)
    try:
        client.connect(path)
    except (FileNotFoundError, ConnectionRefusedError) as error:
        start_hint = f". Start it: systemctl start heartbeat. If it runs, {runtime_directory} was removed: restart it"
        hint = "" if os.path.isdir(runtime_directory) else start_hint
        raise NotRunning(f"heartbeat is not running here (no process listens on {path}){hint}") from error
    except PermissionError as error:
        if name == PUBLIC_SOCKET_NAME:  # 'systemd-tmpfiles --create' does that while the C package is installed
            raise AccessDenied(f"no access to {path}. As root, run 'chmod 755 {runtime_directory}'") from error
        raise AccessDenied(f"{path} may be used by root and the group haclient only: use sudo") from error
