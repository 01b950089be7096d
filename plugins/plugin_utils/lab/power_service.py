# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An HTTP service on the addresses of the bridges, with which fence agents switch nodes on and off.

`GET /v1/power/NODE` returns the state; `POST /v1/power/NODE/{off,on,cycle}` changes it and answers when it is done.
Every request carries `Authorization: Bearer TOKEN` with the lab's random token. Answers are JSON objects; an error has
the key `error`. Power-off is answered only when the node is provably dead, as fencing demands.
"""

from __future__ import annotations

import hmac
import json
import socket
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Callable, Protocol

from .errors import LabError


class PowerControl(Protocol):
    """The methods of a lab that the service calls."""

    def power_off(self, node: str) -> dict[str, Any]:
        """Switch a node off."""

    def power_on(self, node: str, *, wait: bool = True) -> dict[str, Any]:
        """Switch a node on."""

    def power_state(self, node: str) -> str:
        """Return on, off or paused."""


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    timeout = 30
    disable_nagle_algorithm = True
    server: PowerServer

    def log_message(self, format: str, *args: Any) -> None:
        """Leave the log to the agent."""

    def do_GET(self) -> None:
        self._handle_request(is_post=False)

    def do_POST(self) -> None:
        # A body has no meaning here; it is read so that the connection stays in step.
        length = self.headers.get("Content-Length", "0")
        self.rfile.read(min(int(length), 65536) if length.isdigit() else 0)
        self._handle_request(is_post=True)

    def _handle_request(self, *, is_post: bool) -> None:
        authorization = self.headers.get("Authorization", "").encode("utf-8", "replace")
        if not hmac.compare_digest(authorization, f"Bearer {self.server.token}".encode()):
            self._send_json(401, {"error": "missing or wrong token"})
            return
        segments = self.path.strip("/").split("/")
        if segments[:2] != ["v1", "power"] or len(segments) != (4 if is_post else 3):
            self._send_json(404, {"error": "use GET /v1/power/NODE or POST /v1/power/NODE/{off,on,cycle}"})
            return
        try:
            lab = self.server.open_lab()
            if is_post:
                self._switch_power(lab, segments[2], segments[3])
            else:
                self._send_json(200, {"node": segments[2], "power": lab.power_state(segments[2])})
        except LabError as error:
            self._send_json(409, {"error": str(error)})

    def _switch_power(self, lab: PowerControl, node: str, action: str) -> None:
        if action not in ("off", "on", "cycle"):
            self._send_json(404, {"error": f"unknown action {action}; there are: off, on, cycle"})
            return
        report: dict[str, Any] = {}
        if action in ("off", "cycle"):
            report = lab.power_off(node)
        if action in ("on", "cycle"):
            report = lab.power_on(node, wait=False)
        self._send_json(200, report)

    def _send_json(self, status: int, data: dict[str, Any]) -> None:
        body = (json.dumps(data) + "\n").encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        try:
            self.wfile.write(body)
        except OSError:
            # The client may be the node that has just lost its power.
            self.close_connection = True


class PowerServer(ThreadingHTTPServer):
    """The service, on a socket that the caller has opened in the lab's namespace."""

    daemon_threads = True

    def __init__(self, listener: socket.socket, token: str, open_lab: Callable[[], PowerControl]) -> None:
        self.token = token
        self.open_lab = open_lab
        super().__init__(listener.getsockname()[:2], _Handler, bind_and_activate=False)
        self.socket.close()
        self.socket = listener

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Ignore errors such as a client that disconnects."""
