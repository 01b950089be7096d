# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""As much AJP/1.3 as a health check needs: CPing, and a GET with or without the secret.

Source: Apache Tomcat Connectors, AJP Protocol Reference v1.3.
"""

from __future__ import annotations

import socket
import struct
import time
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from typing import Optional

from ....host.peers import check_local_peer
from ....parsing.text import encode_text

CPING = 10
FORWARD = 2
GET = 2
CPONG = 9
SEND_HEADERS = 4
BODY_CHUNK = 3
END_RESPONSE = 5
REQUEST_ATTRIBUTE_QUERY = 0x05
REQUEST_ATTRIBUTE_SECRET = 0x0C
END = 0xFF
#: Common headers are sent as a code of two bytes, which starts with this one.
HEADER_CODE = 0xA0
HOST = b"\xa0\x0b"
CONTENT_LENGTH = b"\xa0\x08"
COOKIE = b"\xa0\x09"
SET_COOKIE = b"\xa0\x07"
#: The status with which a connector answers a wrong secret.
UNAUTHORIZED = 401
FORBIDDEN = 403
#: Any user can listen on the port of a stopped Tomcat, and answer without an end.
MAX_BODY_BYTES = 32 << 20
_TIMEOUTS_FOR_AN_ANSWER = 3


class AjpError(RuntimeError):
    """There was no valid AJP response. The message says what happened instead."""


@dataclass(frozen=True)
class Response:
    """The response to a request. ``cookies`` has the value of each Set-Cookie header."""

    status: int
    cookies: tuple[str, ...]
    body: bytes = b""
    #: the header Location; it is read for HTTP only
    location: str = ""


def build_packet(payload: bytes) -> bytes:
    """Return a packet from the web server to the container."""
    return b"\x12\x34" + struct.pack(">H", len(payload)) + payload


def encode_string(text: str) -> bytes:
    """Return a string as AJP sends it: length, bytes, zero."""
    raw = encode_text(text)
    return struct.pack(">H", len(raw)) + raw + b"\0"


def build_request(url_path: str, host: str, secret: Optional[str], cookie: str = "") -> bytes:
    """Return the FORWARD_REQUEST packet for a GET from 127.0.0.1. ``cookie`` is the value of the Cookie header."""
    path, _separator, query = url_path.partition("?")
    payload = bytes([FORWARD, GET]) + b"".join(map(encode_string, ("HTTP/1.1", path, "127.0.0.1", "localhost", host)))
    payload += struct.pack(">H", 80) + b"\0"
    headers = [HOST + encode_string(host)] + ([COOKIE + encode_string(cookie)] if cookie else [])
    # As mod_jk does. Otherwise Tomcat asks for a body when a page reads it, as each login form does.
    headers.append(CONTENT_LENGTH + encode_string("0"))
    payload += struct.pack(">H", len(headers)) + b"".join(headers)
    if query:
        payload += bytes([REQUEST_ATTRIBUTE_QUERY]) + encode_string(query)
    if secret is not None:
        payload += bytes([REQUEST_ATTRIBUTE_SECRET]) + encode_string(secret)
    return build_packet(payload + bytes([END]))


def _read_exactly(sock: socket.socket, count: int, deadline: float) -> bytes:
    data = b""
    while len(data) < count:
        if time.monotonic() > deadline:
            raise AjpError("the answer does not end")
        chunk = sock.recv(count - len(data))
        if not chunk:
            raise AjpError("the AJP connection was closed without an answer")
        data += chunk
    return data


def _read_packet(sock: socket.socket, deadline: float) -> bytes:
    head = _read_exactly(sock, 4, deadline)
    if head[:2] != b"AB":
        raise AjpError(f"the server does not speak AJP. Its answer starts with {head!r}")
    (length,) = struct.unpack(">H", head[2:])
    if not length:
        raise AjpError(f"the server sent an AJP packet of {length} bytes, which is not a valid size")
    return _read_exactly(sock, length, deadline)


def _send_request(
    address: str,
    port: int,
    request: bytes,
    timeout: float,
    is_last: Callable[[bytes], bool],
    *,
    uid: Optional[int] = None,
) -> list[bytes]:
    """Send a request, and return the packets of the response up to the one that ``is_last``."""
    try:
        with socket.create_connection((address, port), timeout) as sock:
            if uid is not None:
                check_local_peer(sock, [uid])
            sock.sendall(request)
            deadline = time.monotonic() + _TIMEOUTS_FOR_AN_ANSWER * timeout
            packets = [_read_packet(sock, deadline)]
            size = 0
            while not is_last(packets[-1]):
                packets.append(_read_packet(sock, deadline))
                size += len(packets[-1])
                if size > MAX_BODY_BYTES:
                    raise AjpError(f"the answer has more than {MAX_BODY_BYTES} bytes")
            return packets
    except OSError as error:
        raise AjpError(str(error)) from None


def cping(address: str, port: int, timeout: float = 3.0) -> None:
    """Raise AjpError unless a connector answers a ping within ``timeout`` seconds."""
    [packet] = _send_request(address, port, build_packet(bytes([CPING])), timeout, lambda _packet: True)
    if packet[0] != CPONG:
        raise AjpError(f"the server answered CPing with a packet of type {packet[0]}, not with CPong")


def _parse_headers(payload: bytes) -> Response:
    """Parse a SEND_HEADERS packet."""
    position = 1

    def read_number() -> int:
        nonlocal position
        if position + 2 > len(payload):
            raise AjpError("the AJP server answered with a packet that is cut off")
        position += 2
        return int.from_bytes(payload[position - 2 : position], "big")

    def read_string() -> str:
        nonlocal position
        length = read_number()
        position += length + 1
        return payload[position - length - 1 : position - 1].decode("utf-8", "replace")

    status = read_number()
    read_string()
    cookies = []
    for _header in range(read_number()):
        if payload[position : position + 1] == bytes([HEADER_CODE]):
            is_cookie = read_number().to_bytes(2, "big") == SET_COOKIE
        else:
            is_cookie = read_string().lower() == "set-cookie"
        value = read_string()
        if is_cookie:
            cookies.append(value)
    return Response(status, tuple(cookies))


def get(
    address: str,
    port: int,
    path: str,
    secret: Optional[str],
    *,
    host: str = "localhost",
    cookie: str = "",
    timeout: float = 10.0,
    has_body: bool = False,
    uid: Optional[int] = None,
) -> Response:
    """Request a page. Without ``has_body``, only the headers are read. ``timeout`` is in seconds. Raises AjpError.

    With ``uid``, the request is not sent to another user of this node.
    """

    def is_last(packet: bytes) -> bool:
        return not has_body or packet[0] not in (SEND_HEADERS, BODY_CHUNK)

    head, *rest = _send_request(address, port, build_request(path, host, secret, cookie), timeout, is_last, uid=uid)
    if head[0] != SEND_HEADERS:
        raise AjpError(f"the AJP server answered a request with a packet of type {head[0]}, not with headers")
    if rest and rest[-1][0] != END_RESPONSE:
        raise AjpError(f"the AJP server ended a response with an unexpected packet of type {rest[-1][0]}")
    body = b"".join(chunk[3 : 3 + int.from_bytes(chunk[1:3], "big")] for chunk in rest if chunk[0] == BODY_CHUNK)
    return replace(_parse_headers(head), body=body)


def get_status(
    address: str,
    port: int,
    path: str,
    secret: Optional[str],
    timeout: float = 10.0,
    *,
    cookie: str = "",
    uid: Optional[int] = None,
) -> int:
    """Return the HTTP status of a page. Raises AjpError."""
    return get(address, port, path, secret, cookie=cookie, timeout=timeout, uid=uid).status


def find_unreachable_ports(endpoints: Mapping[str, tuple[str, int]], timeout: float) -> dict[str, str]:
    """Return name -> error for each AJP port that does not answer a ping. All are asked at the same time."""

    def ping(endpoint: tuple[str, int]) -> str:
        try:
            cping(*endpoint, timeout)
        except AjpError as error:
            return f"{endpoint[0]}:{endpoint[1]}: {error}"
        return ""

    with ThreadPoolExecutor(16) as pool:
        return {name: error for name, error in zip(endpoints, pool.map(ping, endpoints.values())) if error}
