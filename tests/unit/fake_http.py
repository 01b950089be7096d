# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An HTTP server with responses that a test defines, and a minimal runner for probers."""

from __future__ import annotations

import base64
import json
import selectors
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, NamedTuple, Optional
from urllib.parse import parse_qsl

from module_utils.drill.model import Outcome
from module_utils.drill.probe.prober import RunnerInterface, Selectable


class HttpRequest(NamedTuple):
    """A received request. ``path`` is without the query."""

    method: str
    path: str
    body: Any
    user: str
    """name:password, empty without authentication."""
    query: Mapping[str, str]


Responder = Callable[[HttpRequest], tuple[int, Any]]
"""Returns status and body for a request."""


class _Server(ThreadingHTTPServer):
    def __init__(self, answers: Responder) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.answers = answers


class _Handler(BaseHTTPRequestHandler):
    server: _Server

    def log_message(self, format: str, *args: Any) -> None:
        pass

    def answer(self) -> None:
        text = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        _kind, _blank, pair = self.headers.get("Authorization", "").partition(" ")
        user = base64.b64decode(pair).decode()
        path, _mark, query = self.path.partition("?")
        request = HttpRequest(self.command, path, json.loads(text or b"null"), user, dict(parse_qsl(query)))
        status, data = self.server.answers(request)
        body = json.dumps(data).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_PUT = do_POST = do_DELETE = answer


@contextmanager
def serve_http(answers: Responder) -> Iterator[int]:
    """Run the server during a ``with`` block, and yield its port."""
    with _Server(answers) as server:
        thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True)
        thread.start()
        yield server.server_address[1]
        server.shutdown()
        thread.join()


class FakeRunner(RunnerInterface):
    """A runner that records the outcome of each attempt by its number."""

    def __init__(self) -> None:
        self.selector = selectors.DefaultSelector()
        self.ends: dict[int, tuple[Outcome, Optional[Mapping[str, Any]]]] = {}

    def watch(self, sock: Selectable, events: int, ready: Callable[[int], None]) -> None:
        self.selector.register(sock, events, ready)

    def unwatch(self, sock: Selectable) -> None:
        self.selector.unregister(sock)

    def report_outcome(self, seq: int, outcome: Outcome, detail: Optional[Mapping[str, Any]] = None) -> None:
        self.ends[seq] = (outcome, detail)

    def get_age_us(self, seq: int) -> int:
        return 0

    def run_until(self, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + 30
        while not condition():
            assert time.monotonic() < deadline
            for key, mask in self.selector.select(0.05):
                key.data(mask)
