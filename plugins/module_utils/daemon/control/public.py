# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The socket for ``cl_status``, which every user may call: monitoring does not run as root.

It reads nothing. A client gets one line of JSON, then the connection is closed. After each client there is a pause,
so that no user can keep the daemon busy.
"""

from __future__ import annotations

import contextlib
import os
import socket
from typing import TYPE_CHECKING, Any, Callable

from ..config.directives import DIRECTIVES
from ..config.model import Mcast, Medium, Settings, Ucast
from ..protocol.clock import MS
from .protocol import encode_json_line

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from ..host.loop import Loop

_MIN_PAUSE_NS = 5 * MS
_MAX_PAUSE_NS = 1000 * MS
#: The pause is this many times as long as the reply took.
_PAUSE_FACTOR = 20


def build_public_status(
    snapshot: Mapping[str, Any], settings: Settings, local_addresses: Collection[str]
) -> dict[str, Any]:
    """Build the status for ``cl_status``, with nodes and links in the order of ha.cf.

    ``local_addresses``: this machine's addresses, and its host names in ha.cf. Only parameters with one value are
    included, because ``env`` and ``respawn`` may hold passwords.
    """
    devices = [medium.device for medium in settings.media] + [line.device for line in settings.serials]
    state = snapshot["state"].replace("leaving", "active")
    states = {snapshot["node"]: state}
    up = {snapshot["node"]: {medium.device for medium in settings.media if _is_looped_back(medium, local_addresses)}}
    for peer in snapshot["peers"]:
        states[peer["name"]] = peer["state"]
        up[peer["name"]] = {link["name"] for link in peer["links"] if link["state"] == "up"}
    nodes = [
        _build_node_entry(name, "normal", states[name], {device: device in up[name] for device in devices})
        for name in settings.nodes
    ]
    pings = [
        _build_node_entry(ping["name"], "ping", ping["state"], {ping["name"]: ping["state"] == "ping"})
        for ping in snapshot["pings"]
    ]
    first = next((name for name in settings.parameters if name == "node" or name.startswith("ping")), "node")
    return {
        "is_started": state == "active",
        "nodes": nodes + pings if first == "node" else pings + nodes,
        "rscstatus": snapshot["rscstatus"],
        "ipfail": settings.ipfail,
        "parameters": {name: text for name, text in settings.parameters.items() if not DIRECTIVES[name].many},
    }


def _build_node_entry(name: str, kind: str, status: str, is_up: Mapping[str, bool]) -> dict[str, Any]:
    links = {link: "up" if up else "dead" for link, up in is_up.items()}
    return {"name": name, "type": kind, "status": status, "links": links}


def _is_looped_back(medium: Medium, local_addresses: Collection[str]) -> bool:
    """Return whether a node receives its own heartbeats on a medium. The C daemon shows such a link as up."""
    if isinstance(medium, Ucast):
        return medium.address in local_addresses
    return medium.loop if isinstance(medium, Mcast) else True


class PublicSocket:
    """Creates a status socket and serves its clients. The constructor raises OSError."""

    def __init__(self, loop: Loop, path: str, mode: int, build_status: Callable[[], dict[str, Any]]) -> None:
        self._loop = loop
        self._path = path
        self._build_status = build_status
        with contextlib.suppress(FileNotFoundError):
            os.unlink(path)
        self._listener = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        self._listener.bind(path)
        os.chmod(path, mode)
        self._listener.listen(128)
        self._resume_accepting()

    def close(self) -> None:
        """Close and remove the socket. Call this after the loop has ended."""
        self._listener.close()
        with contextlib.suppress(OSError):
            os.unlink(self._path)

    def _resume_accepting(self) -> None:
        self._loop.add_reader(self._listener, self._serve_client)

    def _serve_client(self) -> None:
        start_ns = self._loop.now()
        with contextlib.suppress(OSError), self._listener.accept()[0] as client:
            client.send(encode_json_line(self._build_status()), socket.MSG_DONTWAIT)
        now = self._loop.now()
        self._loop.remove(self._listener)
        self._loop.call_at(
            now + min(max(_MIN_PAUSE_NS, _PAUSE_FACTOR * (now - start_ns)), _MAX_PAUSE_NS), self._resume_accepting
        )
