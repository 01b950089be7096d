# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A request of a health check ends in time, whatever the service answers."""

from __future__ import annotations

import contextlib
import socket
import threading
import time

import pytest
from module_utils.daemon.host.process.connections import Request, Requests


@pytest.mark.parametrize(
    ("parts", "timeout_s", "error"),
    [
        ([b"HTTP/1.1 302 Found\r\nContent-Length: 0\r\n\r\n"], 20, ""),
        ([b"HTTP/1.0 503 No\r\n\r\n"], 20, "status 503"),
        ([b"SSH-2.0\r\n"], 20, "invalid answer (BadStatusLine)"),
        ([b"HTTP/1.0 200 OK\r\n\r\n", *[b"."] * 1000], 0.3, "no answer within 0.3 s"),
    ],
)
def test_a_page_is_judged_by_its_status_and_its_time(parts: list[bytes], timeout_s: float, error: str) -> None:
    def answer() -> None:
        with contextlib.suppress(OSError), server.accept()[0] as stream:
            if stream.recv(1000).startswith(b"GET /up?a=1 HTTP/1.1\r\nHost: www.example.com:"):
                for part in parts:
                    stream.sendall(part)
                    time.sleep(0.02)

    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=answer, daemon=True).start()
        assert (
            Requests().send(Request((f"http://www.example.com:{server.getsockname()[1]}/up?a=1",), timeout_s)) == error
        )


def test_a_port_passes_while_it_listens() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        request = Request(tuple(map(str, server.getsockname())), 20)
        assert Requests().send(request) == ""
    assert Requests().send(request) == "Connection refused"
