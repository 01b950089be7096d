# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The AJP client, against fixed packets."""

from __future__ import annotations

import socket
import threading

import pytest
from module_utils.systems.tomcat.read.ajp import (
    AjpError,
    Response,
    build_request,
    cping,
    find_unreachable_ports,
    get,
    get_status,
)


def serve_once(reply: bytes) -> tuple[int, list[bytes]]:
    """Answer one connection with these bytes. Return the port, and a list that gets the request."""
    listener = socket.create_server(("127.0.0.1", 0))
    requests: list[bytes] = []

    def serve() -> None:
        connection, _peer = listener.accept()
        with connection, listener:
            requests.append(connection.recv(4096))
            connection.sendall(reply)

    threading.Thread(target=serve, daemon=True).start()
    return int(listener.getsockname()[1]), requests


def test_cping_is_answered_with_cpong() -> None:
    port, requests = serve_once(b"AB\x00\x01\x09")
    cping("127.0.0.1", port)
    assert requests == [b"\x12\x34\x00\x01\x0a"]


def test_another_protocol_is_detected() -> None:
    port, _requests = serve_once(b"HTTP/1.1 400 Bad Request\r\n\r\n")
    with pytest.raises(AjpError, match="does not speak AJP"):
        cping("127.0.0.1", port)


def test_a_status_is_read_and_the_secret_sent() -> None:
    port, requests = serve_once(b"AB\x00\x08\x04\x01\x93\x00\x00\x00\x00\x00")
    assert get_status("127.0.0.1", port, "/demo/", "sesame") == 403
    assert b"\x0c\x00\x06sesame\x00\xff" in requests[0]
    assert b"sesame" not in build_request("/demo/", "localhost", None)


def test_a_frozen_tomcat_is_unreachable() -> None:
    with socket.create_server(("127.0.0.1", 0)) as frozen:
        assert list(find_unreachable_ports({"app1": frozen.getsockname()}, 0.2)) == ["app1"]


def test_cookies_are_sent_and_read() -> None:
    named = b"\x00\x0aSet-Cookie\x00\x00\x05o=x.y\x00"
    numbered = b"\xa0\x01\x00\x09text/html\x00" + b"\xa0\x07\x00\x0fJSESSIONID=A.b;\x00"
    payload = b"\x04\x00\xc8\x00\x02OK\x00\x00\x03" + numbered + named
    port, requests = serve_once(b"AB" + len(payload).to_bytes(2, "big") + payload)
    assert get("127.0.0.1", port, "/", "s", cookie="JSESSIONID=A.a") == Response(200, ("JSESSIONID=A.b;", "o=x.y"))
    assert b"\xa0\x09\x00\x0eJSESSIONID=A.a\x00" in requests[0]


def build_packets(*payloads: bytes) -> bytes:
    return b"".join(b"AB" + len(payload).to_bytes(2, "big") + payload for payload in payloads)


HEAD = b"\x04\x00\xc8\x00\x02OK\x00\x00\x00"


def test_the_query_is_sent_and_the_body_is_read() -> None:
    port, requests = serve_once(build_packets(HEAD, b"\x03\x00\x0217\x00", b"\x03\x00\x01\n\x00", b"\x05\x01"))
    assert get("127.0.0.1", port, "/demo/count?n=17", "s", has_body=True).body == b"17\n"
    assert b"\x00\x0b/demo/count\x00" in requests[0]
    assert b"\x05\x00\x04n=17\x00" in requests[0]
    port, _requests = serve_once(build_packets(HEAD, b"\x03\x00\x0217\x00"))
    with pytest.raises(AjpError, match="without an answer"):
        get("127.0.0.1", port, "/", "s", has_body=True)


def test_a_truncated_response_is_an_error() -> None:
    port, _requests = serve_once(b"AB\x00\x04\x04\x00\xc8\x00")
    with pytest.raises(AjpError, match="cut off"):
        get("127.0.0.1", port, "/", None)
