# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP requests and TCP connections of health checks. They block, so they run in threads of the worker."""

from __future__ import annotations

import contextlib
import ipaddress
import socket
import threading
from typing import NamedTuple

from ...config.checks import LOOPBACK

_FIRST_ERROR_STATUS = 400
#: The rest of a longer page is not read.
_MOST_BYTES = 1 << 20


class Request(NamedTuple):
    """``target``: a URL, or an address and a port."""

    target: tuple[str, ...]
    timeout_s: float


def send_request(request: Request) -> str:
    """Return why the request has failed, or ''."""
    expired = threading.Event()
    error = ""
    try:
        if len(request.target) == 1:
            error = _get_page(request, expired)
        else:
            socket.create_connection((request.target[0], int(request.target[1])), request.timeout_s).close()
    except socket.timeout:
        expired.set()
    except Exception as problem:  # no answer of a service may end the thread without a result
        error = getattr(problem, "strerror", "") or f"invalid answer ({type(problem).__name__})"
    return f"no answer within {request.timeout_s:g} s" if expired.is_set() else error


def _get_page(request: Request, expired: threading.Event) -> str:
    import http.client  # noqa: PLC0415 - a daemon without such a check does not load these
    import ssl  # noqa: PLC0415
    from urllib.parse import urlsplit  # noqa: PLC0415

    url = urlsplit(request.target[0])
    try:
        address = str(ipaddress.ip_address(url.hostname or ""))
    except ValueError:
        address = LOOPBACK  # a name would lead to the VIP, and so to another node
    port = url.port or (443 if url.scheme == "https" else 80)
    with contextlib.ExitStack() as stack:
        stream = stack.enter_context(socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET))
        # The timeout of a socket begins again with each byte.
        timer = threading.Timer(request.timeout_s, _interrupt, (stack.enter_context(stream.dup()), expired))
        timer.start()
        stack.callback(timer.join)
        stack.callback(timer.cancel)
        stream.settimeout(request.timeout_s)
        stream.connect((address, port))
        if url.scheme == "https":
            # The question is whether it serves. The node need not trust its certificate.
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.check_hostname = False
            context.verify_mode = ssl.CERT_NONE
            stream = stack.enter_context(context.wrap_socket(stream, server_hostname=url.hostname))
        path = (url.path or "/") + (f"?{url.query}" if url.query else "")
        headers = f"Host: {url.netloc}\r\nUser-Agent: heartbeat\r\nAccept: */*\r\nConnection: close\r\n"
        stream.sendall(f"GET {path} HTTP/1.1\r\n{headers}\r\n".encode())
        response = stack.enter_context(http.client.HTTPResponse(stream))
        response.begin()
        response.read(_MOST_BYTES)
        return "" if response.status < _FIRST_ERROR_STATUS else f"status {response.status}"


def _interrupt(stream: socket.socket, expired: threading.Event) -> None:
    expired.set()
    with contextlib.suppress(OSError):
        stream.shutdown(socket.SHUT_RDWR)
