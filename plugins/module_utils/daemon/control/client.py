# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control socket's client side, for ``hbctl`` and modules."""

from __future__ import annotations

import json
import os
import socket
import struct
from typing import TYPE_CHECKING, Any

from .protocol import PUBLIC_SOCKET_NAME, SOCKET_NAME, encode

RUNTIME_DIRECTORY = "/run/heartbeat"

if TYPE_CHECKING:
    from collections.abc import Iterator


class NotRunning(ConnectionError):
    """Nobody listens on the control socket."""


class Refused(PermissionError):
    """The control socket may not be used by this user."""


class Busy(ConnectionError):
    """The daemon has no place for another client; the text says why."""


def ask(request: dict[str, Any], runtime_directory: str = RUNTIME_DIRECTORY, timeout_s: float = 5.0) -> dict[str, Any]:
    """Send one request and return the reply. Raises NotRunning, Refused, Busy, or OSError (a time-out among them)."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as client:
        _connect(client, request, runtime_directory, timeout_s)
        return _reply(client)


def public_view(runtime_directory: str) -> dict[str, Any]:
    """What every user may know; see ``public.view``. Raises as ``ask`` does."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as client:
        _open(client, runtime_directory, PUBLIC_SOCKET_NAME, 5.0)
        return _reply(client)


def daemon_pid(runtime_directory: str) -> int | None:
    """The daemon's process, None if there is none. The kernel tells it, also of a daemon that hangs."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as client:
        try:
            _open(client, runtime_directory, PUBLIC_SOCKET_NAME, 5.0)
        except NotRunning:
            return None
        return int(struct.unpack("3i", client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0])


def _reply(client: socket.socket) -> dict[str, Any]:
    received = bytearray()
    while not received.endswith(b"\n"):
        data = client.recv(65536)
        if not data:
            raise NotRunning("heartbeat ended before it answered")
        received += data
    answer = json.loads(received)
    if not isinstance(answer, dict):
        raise OSError("the reply is not an object")
    if answer.get("busy") is True:
        raise Busy(answer.get("text"))
    return answer


def follow(runtime_directory: str = RUNTIME_DIRECTORY) -> Iterator[dict[str, Any]]:
    """The reply to ``events``, then every new event as it happens, until the daemon ends. Raises as ``ask`` does."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as client:
        _connect(client, {"command": "events", "follow": True}, runtime_directory, 5.0)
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


def _connect(client: socket.socket, request: dict[str, Any], runtime_directory: str, timeout_s: float) -> None:
    _open(client, runtime_directory, SOCKET_NAME, timeout_s)
    try:
        client.sendall(encode(request))
    except BrokenPipeError:
        pass  # turned away; the reason is there to be read


def _open(client: socket.socket, runtime_directory: str, name: str, timeout_s: float) -> None:
    path = os.path.join(runtime_directory, name)
    client.settimeout(timeout_s)
    try:
        client.connect(path)
    except (FileNotFoundError, ConnectionRefusedError) as error:
        gone = f". Start it: systemctl start heartbeat. If it runs, {runtime_directory} was removed: restart it"
        hint = "" if os.path.isdir(runtime_directory) else gone
        raise NotRunning(f"heartbeat is not running here (nobody listens on {path}){hint}") from error
    except PermissionError as error:
        if name == PUBLIC_SOCKET_NAME:  # 'systemd-tmpfiles --create' does that while the C package is installed
            raise Refused(f"no access to {path}. As root, run 'chmod 755 {runtime_directory}'") from error
        raise Refused(f"{path} may be used by root and the group haclient only: use sudo") from error
