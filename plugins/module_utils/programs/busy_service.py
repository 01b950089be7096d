# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Looks at the service behind a port of this node, after a health check has got no answer. ``busy.py`` decides."""

from __future__ import annotations

import contextlib
import json
import os
import socket
import struct
from collections.abc import Sequence
from urllib.parse import urlsplit

from .busy import Progress, Service, Snapshot, Threads, find_slowest_backend, is_busy, take_snapshot
from .tcp_sockets import LISTEN, TcpSocket, list_tcp_sockets
from .unix_sockets import UnixQueue, read_longest_queue

_LOOPBACK = "127.0.0.1"
#: The first is for machines that also have control groups of version 1.
_CGROUP_ROOTS = ("/sys/fs/cgroup/unified", "/sys/fs/cgroup")
#: the exit codes of curl for a connection that the server has closed
_CLOSED = tuple(f"exit code {code}" for code in (35, 52, 55, 56))


def look_at_service(
    address: str, port: int, before: Snapshot | None, *, was_closed: bool
) -> tuple[bool, Snapshot | None]:
    """Return whether the service is only busy, and ``before`` for the next try. What cannot be read is not busy."""
    known = before.connections if before else {}
    try:
        sockets = list_tcp_sockets()
        cgroup = _find_cgroup(sockets, address, port)
        # What the service has closed has no control group any more.
        of_service = [entry for entry in sockets if entry.cgroup == cgroup or entry.cookie in known]
        directory = _find_directory(cgroup)
        service = Service(of_service, _read_threads(directory), read_longest_queue(_read_uids(directory)))
    except OSError:
        return False, None
    snapshot = take_snapshot(service)
    return is_busy(service, before, was_closed=was_closed) and not _is_backend_stopped(sockets, snapshot), snapshot


def _is_backend_stopped(sockets: Sequence[TcpSocket], snapshot: Snapshot) -> bool:
    """Return whether the service waits for a backend on this node that cannot answer."""
    slowest, waiting = find_slowest_backend(snapshot)
    address, _space, port = slowest.partition(" ")
    try:
        if snapshot.unix.waiting > waiting:
            return _read_threads(_find_unix_listener(snapshot.unix.path)).is_stopped
        return bool(port) and _read_threads(_find_directory(_find_cgroup(sockets, address, int(port)))).is_stopped
    except OSError:
        return False  # It is on another machine, or out of our sight.


def _find_unix_listener(path: str) -> str:
    """Return the directory of the control group that listens there. Nothing is sent. Raises OSError."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK) as connection:
        connection.connect(path)
        pid = struct.unpack("=iII", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0]
    return _find_root() + _read_text(f"/proc/{pid}/cgroup").rpartition("0::")[2].strip()


def is_check_excused(command: Sequence[str], error: str, path: str) -> bool:
    """Return whether the command of a ``url`` or ``tcp`` check has failed only because the service is busy.

    ``error`` is that of ``run_user_command``. The file ``path`` keeps the snapshot. Remove it when a try passes.
    """
    endpoint = _find_endpoint(command)
    is_excused = False
    snapshot = None
    if endpoint and (error.startswith("no answer") or error in _CLOSED):
        is_excused, snapshot = look_at_service(*endpoint, _load_snapshot(path), was_closed=error in _CLOSED)
    with contextlib.suppress(OSError), open(path, "w", encoding="utf-8") as file:
        json.dump(snapshot, file)
    return is_excused


def main(arguments: list[str]) -> int:
    """FILE ERROR COMMAND...: return 0 if ``is_check_excused``, and otherwise 1."""
    path, error, *command = arguments
    return 0 if is_check_excused(command, error, path) else 1


def _find_endpoint(command: Sequence[str]) -> tuple[str, int] | None:
    """Return what a command of ``pipeline.variables.health_checks.build_command`` asks."""
    if command[-1].startswith(":</dev/tcp/"):
        address, port = command[-1].split("/")[-2:]
        return address, int(port)
    if list(command[:2]) != ["/usr/bin/curl", "--disable"]:
        return None
    url = urlsplit(command[-1])
    host = _LOOPBACK if "--connect-to" in command else url.hostname or ""
    return host, url.port or (443 if url.scheme == "https" else 80)


def _load_snapshot(path: str) -> Snapshot | None:
    try:
        with open(path, encoding="utf-8") as file:
            saved = json.load(file)
    except (OSError, ValueError):
        return None
    if saved is None:
        return None
    return Snapshot({int(cookie): Progress(*values) for cookie, values in saved[0].items()}, UnixQueue(*saved[1]))


def _find_cgroup(sockets: Sequence[TcpSocket], address: str, port: int) -> int:
    """Return the control group that listens there; 0 if none does. Raises OSError."""
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as route:
        route.connect((address, port))
        # For an address of its own, the kernel chooses that one as the source. Nothing is sent.
        is_local = route.getsockname()[0] == address or address.startswith("127.")
    listeners = {entry.address: entry.cgroup for entry in sockets if entry.state == LISTEN and entry.port == port}
    candidates = (address, "0.0.0.0", "::") if is_local else ()  # noqa: S104 - compared, not bound
    return next((listeners[candidate] for candidate in candidates if candidate in listeners), 0)


def _find_root() -> str:
    return next(filter(os.path.isdir, _CGROUP_ROOTS), _CGROUP_ROOTS[-1])


def _find_directory(cgroup: int) -> str:
    """Raises OSError, also if there is no such group."""
    for path, _names, _files in os.walk(_find_root()):
        if os.stat(path).st_ino == cgroup:
            return path
    raise FileNotFoundError(cgroup)


def _read_threads(directory: str) -> Threads:
    """Raises OSError."""
    states = []
    for thread in _read_text(f"{directory}/cgroup.threads").split():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # It has ended.
            states.append(_read_text(f"/proc/{thread}/task/{thread}/stat").rpartition(")")[2].split()[0])
    is_frozen = "frozen 1" in _read_text(f"{directory}/cgroup.events")
    return Threads(len(states), states.count("S"), is_frozen or not states or not {"T", "t"}.isdisjoint(states))


def _read_uids(directory: str) -> set[int]:
    """Return the users that the processes of a control group run as. Raises OSError."""
    uids = set()
    for pid in _read_text(f"{directory}/cgroup.procs").split():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # It has ended.
            uids.add(os.stat(f"/proc/{pid}").st_uid)
    return uids


def _read_text(path: str) -> str:
    with open(path, encoding="utf-8", errors="replace") as file:
        return file.read()
