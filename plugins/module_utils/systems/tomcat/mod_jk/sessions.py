# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows a session as a browser does: through the balancer, or from one Tomcat to the next."""

from __future__ import annotations

import contextlib
import http.client
import ssl
from collections.abc import Callable, Sequence
from typing import NamedTuple, Optional
from urllib.parse import quote, urlsplit

from ..ajp import AjpError, Response

#: Requests a page from a worker, with a session id or with ''.
Request = Callable[[str, str], Response]


class Session(NamedTuple):
    """The two parts of a session id."""

    name: str
    route: str


def parse_session_id(session_id: str) -> Session:
    """Split a session id. The route follows the first dot."""
    name, _dot, route = session_id.partition(".")
    return Session(name, route)


def check_sessions(sessions: Sequence[Session], is_sticky: bool, first_route: str = "") -> list[str]:
    """Return what is wrong with the sessions of consecutive requests. ``first_route`` is the one that was asked for."""
    if not sessions or not sessions[0].name:
        return ["the page starts no session"]
    problems, routes = [], [session.route for session in sessions]
    if len({session.name for session in sessions}) > 1:
        problems.append("the session changed from request to request: it was lost on the way")
    if not routes[0]:
        problems.append("the session names no worker: is jvmRoute set?")
    if is_sticky and len(set(routes)) > 1:
        problems.append(f"the session moved: {', '.join(routes)}")
    if first_route and routes[0] != first_route:
        problems.append(f"asked for {first_route}, but {routes[0] or 'a Tomcat without a route'} answered")
    return problems


def get_session_id(response: Response, cookie: str, previous_id: str) -> str:
    """Return the session id that a browser has after a response."""
    for header in response.cookies:
        name, _equals, value = header.partition(";")[0].partition("=")
        if name.strip() == cookie:
            return value.strip()
    return previous_id


def carry_session(
    workers: Sequence[str], request: Request, cookie: str, read: Optional[Request] = None
) -> tuple[list[str], list[str]]:
    """Take one session to each worker in turn. Return the session id after each, and what is wrong.

    ``read`` requests a page that shows the content of the session. Each worker has to show what the one before did.
    """
    session_ids: list[str] = []
    content = b""
    for previous_worker, worker in zip(["", *workers], workers):
        previous_id = session_ids[-1] if session_ids else ""
        try:
            if read and previous_id:
                arrived = read(worker, previous_id)
                if arrived.status >= 400 or arrived.body != content:
                    return session_ids, [
                        f"the content of the session did not arrive at {worker} from {previous_worker}"
                    ]
                previous_id = get_session_id(arrived, cookie, previous_id)
            response = request(worker, previous_id)
            session_id = get_session_id(response, cookie, previous_id)
            if read and session_id and response.status < 400:
                shown = read(worker, session_id)
                if shown.status >= 400 or not shown.body.strip():
                    problem = f"{worker} does not show the content of the session: it answers with {shown.status}"
                    return session_ids, [problem]
                content = shown.body
        except AjpError as error:
            return session_ids, [f"{worker} does not answer: {error}"]
        if response.status >= 400:
            return session_ids, [f"{worker} answers with {response.status}"]
        if not session_id:
            return session_ids, ["the page starts no session"]
        session_ids.append(session_id)
        # A Tomcat that takes a session over changes only its route.
        if previous_id and parse_session_id(session_id).name != parse_session_id(previous_id).name:
            return session_ids, [f"the session was lost on its way from {previous_worker} to {worker}"]
    return session_ids, []


def fetch(url: str, host: str = "", cookie: str = "") -> Response:
    """Request a page without a proxy, and follow no redirect. ``host`` is the name of the site. Raises OSError."""
    parts = urlsplit(url)
    is_tls = parts.scheme == "https"
    connection = http.client.HTTPConnection(str(parts.hostname), parts.port or (443 if is_tls else 80), timeout=30)
    with contextlib.closing(connection):
        connection.connect()
        if is_tls:
            # The node asks its own Apache, and need not know the CA that browsers trust.
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
            connection.sock = context.wrap_socket(connection.sock, server_hostname=host or None)
        path = quote(parts.path + (f"?{parts.query}" if parts.query else ""), safe="/%?&=;:@+,")
        headers = {"Host": host or parts.netloc, **({"Cookie": cookie} if cookie else {})}
        try:
            connection.request("GET", path, headers=headers)
            with connection.getresponse() as response:
                cookies = tuple(response.headers.get_all("Set-Cookie") or ())
                return Response(response.status, cookies, response.read(), response.headers.get("Location", ""))
        except http.client.HTTPException as error:
            raise OSError(repr(error)) from None


def visit(url: str, host: str, cookie: str, first_route: str, requests: int) -> tuple[int, list[Session]]:
    """Request a page several times in one session, and stop at the first error page. Raises OSError.

    Return the last status, and the session after each response.
    """
    session_id, status, sessions = "", 0, list[Session]()
    while len(sessions) < requests and status < 400:
        # mod_jk sends a made-up session to the worker of its route.
        sent_id = session_id or (first_route and f"begin.{first_route}")
        response = fetch(url, host, sent_id and f"{cookie}={sent_id}")
        session_id, status = get_session_id(response, cookie, session_id), response.status
        sessions.append(parse_session_id(session_id))
    return status, sessions
