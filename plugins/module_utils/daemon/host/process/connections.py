# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP requests and TCP connections of health checks. They block, so they run in threads of the worker."""

from __future__ import annotations

import contextlib
import ipaddress
import socket
import threading
from typing import TYPE_CHECKING, NamedTuple

from ....parsing.text import encode_text
from ...config.checks import LOOPBACK

if TYPE_CHECKING:
    from ....programs.busy import Snapshot

_FIRST_ERROR_STATUS = 400
_NO_ANSWER = "no answer"
#: The rest of a longer page is not read.
_MOST_BYTES = 1 << 20


class Request(NamedTuple):
    """``target``: a URL, or an address and a port."""

    target: tuple[str, ...]
    timeout_s: float
    #: the check whose tries are compared to see whether the service is busy; '' if that is no excuse
    check: str = ""


class Requests:
    """Sends requests. It remembers how far the service had got when a check last had no answer."""

    def __init__(self) -> None:
        self._snapshots: dict[str, Snapshot | None] = {}

    def send(self, request: Request) -> str:
        """Return why the request has failed, or ''. It has not failed if the service is only busy."""
        before = self._snapshots.pop(request.check, None)
        error, was_closed = _try_request(request)
        if not request.check or not (was_closed or error.startswith(_NO_ANSWER)):
            return error
        from ....programs.busy_service import look_at_service  # noqa: PLC0415 - most daemons never need it

        endpoint = _find_endpoint(request.target)
        is_busy, self._snapshots[request.check] = look_at_service(*endpoint, before, was_closed=was_closed)
        return "" if is_busy else error


def _try_request(request: Request) -> tuple[str, bool]:
    """Return the error or '', and whether the service has closed the connection without an answer."""
    expired = threading.Event()
    error = ""
    was_closed = False
    try:
        if len(request.target) == 1:
            error = _get_page(request, expired)
        else:
            socket.create_connection(_find_endpoint(request.target), request.timeout_s).close()
    except socket.timeout:
        expired.set()
    except Exception as problem:  # no answer of a service may end the thread without a result
        error = getattr(problem, "strerror", "") or f"invalid answer ({type(problem).__name__})"
        is_tls_end = type(problem).__name__ in ("SSLEOFError", "SSLZeroReturnError")
        was_closed = is_tls_end or isinstance(problem, (ConnectionResetError, BrokenPipeError))
    return (f"{_NO_ANSWER} within {request.timeout_s:g} s", False) if expired.is_set() else (error, was_closed)


def _find_endpoint(target: tuple[str, ...]) -> tuple[str, int]:
    from urllib.parse import urlsplit  # noqa: PLC0415 - a daemon without checks does not load it

    if len(target) > 1:
        return target[0], int(target[1])
    url = urlsplit(target[0])
    try:
        address = str(ipaddress.ip_address(url.hostname or ""))
    except ValueError:
        address = LOOPBACK  # a name would lead to the VIP, and so to another node
    return address, url.port or (443 if url.scheme == "https" else 80)


def _get_page(request: Request, expired: threading.Event) -> str:
    import http.client  # noqa: PLC0415 - a daemon without such a check does not load these
    import ssl  # noqa: PLC0415
    from urllib.parse import urlsplit  # noqa: PLC0415

    url = urlsplit(request.target[0])
    address, port = _find_endpoint(request.target)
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
        stream.sendall(encode_text(f"GET {path} HTTP/1.1\r\n{headers}\r\n"))
        response = stack.enter_context(http.client.HTTPResponse(stream))
        response.begin()
        response.read(_MOST_BYTES)
        return "" if response.status < _FIRST_ERROR_STATUS else f"status {response.status}"


def _interrupt(stream: socket.socket, expired: threading.Event) -> None:
    expired.set()
    with contextlib.suppress(OSError):
        stream.shutdown(socket.SHUT_RDWR)
