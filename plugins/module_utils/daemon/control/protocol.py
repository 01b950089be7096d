# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control protocol: one JSON object per line in each direction, on a unix stream socket.

Request: ``{"command": "status"}``; commands: status, standby, takeover, confirm-off, pause, resume, cleanup, reload,
drain, undrain, version, metrics, events, notify.
``standby`` and ``takeover`` take ``scope`` (all, local, foreign, failback, group) and, with ``group``, ``key``;
``confirm-off`` takes ``node``. Replies to them, to ``notify`` (a test event for the hooks) and to a request that is not
understood: ``{"ok": bool, "text": str}``; ``reload`` adds ``diagnostics``. ``status``, ``metrics`` and ``events`` (what
happened lately) reply with an object that has a ``schema_version``; ``events`` with ``"follow": true`` is followed by a
line per new event.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Any

SOCKET_NAME = "control.sock"
PUBLIC_SOCKET_NAME = "status.sock"
#: The same for root alone, because any user can fill the queue of the public socket.
ROOT_STATUS_SOCKET_NAME = "status-root.sock"
LINE_LIMIT = 4096
SCOPES = ("all", "local", "foreign", "failback", "group")
COMMANDS = (
    "status",
    "standby",
    "takeover",
    "drain",
    "undrain",
    "confirm-off",
    "pause",
    "resume",
    "cleanup",
    "reload",
    "version",
    "metrics",
    "events",
    "notify",
)


class RequestError(ValueError):
    """An invalid request. The message is sent to the client."""


@dataclass(frozen=True)
class Request:
    """A parsed request. ``key``: a group, or a node with the scope ``node``."""

    command: str
    scope: str = "all"
    key: str | None = None
    follow: bool = False


def parse_request(line: bytes) -> Request:
    """Parse one request line. Raises RequestError."""
    try:
        fields = json.loads(line)
    except (ValueError, RecursionError):
        raise RequestError("a request must be one JSON object on one line") from None
    if not isinstance(fields, dict) or not isinstance(fields.get("command"), str):
        raise RequestError('a request must be an object with "command"')
    command = fields["command"]
    scope = fields.get("scope", "all")
    key = fields.get("key")
    if command not in COMMANDS:
        raise RequestError(f"unknown command {command!r}; known: {', '.join(COMMANDS)}")
    if command == "confirm-off":
        if not isinstance(fields.get("node"), str):
            raise RequestError('confirm-off needs "node", the name of a silent node')
        return Request(command, "node", fields["node"].lower())
    if scope not in SCOPES:
        raise RequestError(f"unknown scope {scope!r}; known: {', '.join(SCOPES)}")
    if (scope == "group") != isinstance(key, str):
        raise RequestError('scope "group" needs "key", the group\'s first resource as written; other scopes take none')
    return Request(command, scope, key, fields.get("follow") is True and command == "events")


def encode_json_line(message: dict[str, Any]) -> bytes:
    """Encode one reply or request as a line."""
    return json.dumps(message, ensure_ascii=True, separators=(",", ":")).encode() + b"\n"


def build_reply(ok: bool, text: str) -> dict[str, Any]:
    """Build the reply to a command."""
    return {"ok": ok, "text": text}
