# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows sessions and redirects as a browser does: through the balancer, or from one Tomcat to the next."""

from __future__ import annotations

import contextlib
import http.client
import ssl
from collections.abc import Callable, Collection, Sequence
from typing import NamedTuple, Optional
from urllib.parse import quote, urljoin, urlsplit

from ..config.ports import format_endpoint
from .ajp import MAX_BODY_BYTES, AjpError, Response

#: Requests a page from a worker, with a session id or with ''.
Request = Callable[[str, str], Response]

_MAX_REDIRECTS = 10
_REDIRECT_ADVICE = "Correct the redirect. If a proxy in front of Apache answers it, set verify: false for this site"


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
    problems = []
    routes = [session.route for session in sessions]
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
                content_before = read(worker, previous_id)
                if content_before.status >= 400 or content_before.body != content:
                    return session_ids, [
                        f"the content of the session did not arrive at {worker} from {previous_worker}"
                    ]
                previous_id = get_session_id(content_before, cookie, previous_id)
            response = request(worker, previous_id)
            session_id = get_session_id(response, cookie, previous_id)
            if read and session_id and response.status < 400:
                content_after = read(worker, session_id)
                if content_after.status >= 400 or not content_after.body.strip():
                    problem = (
                        f"{worker} does not show the content of the session: it answers with {content_after.status}"
                    )
                    return session_ids, [problem]
                content = content_after.body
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
            context.check_hostname = False
            context.verify_mode = ssl.CERT_NONE
            connection.sock = context.wrap_socket(connection.sock, server_hostname=host or None)
        path = quote(parts.path + (f"?{parts.query}" if parts.query else ""), safe="/%?&=;:@+,")
        headers = {"Host": host or parts.netloc, **({"Cookie": cookie} if cookie else {})}
        try:
            connection.request("GET", path, headers=headers)
            with connection.getresponse() as response:
                cookies = tuple(response.headers.get_all("Set-Cookie") or ())
                return Response(
                    response.status, cookies, response.read(MAX_BODY_BYTES), response.headers.get("Location", "")
                )
        except http.client.HTTPException as error:
            raise OSError(repr(error)) from None


def request_in_session(url: str, host: str, cookie: str, first_route: str, requests: int) -> tuple[int, list[Session]]:
    """Request a page several times in one session, and stop at the first error page. Raises OSError.

    Return the last status, and the session after each response.
    """
    session_id = ""
    status = 0
    sessions = list[Session]()
    while len(sessions) < requests and status < 400:
        # mod_jk sends a made-up session to the worker of its route.
        sent_id = session_id or (first_route and f"begin.{first_route}")
        response = fetch(url, host, sent_id and f"{cookie}={sent_id}")
        session_id = get_session_id(response, cookie, session_id)
        status = response.status
        sessions.append(parse_session_id(session_id))
    return status, sessions


def find_session_cookie(url: str, host: str, expected: str, routes: Sequence[str]) -> str:
    """Return the name of the cookie in which a page keeps a session, or ''. mod_jk reads the ``expected`` one."""
    with contextlib.suppress(OSError):
        response = fetch(url, host, f"{expected}=begin.{routes[0]}")
        for name in (expected, *(header.partition("=")[0].strip() for header in response.cookies)):
            session_id = get_session_id(response, name, "")
            session = parse_session_id(session_id)
            if session.name and session.route in routes:
                cookies = "; ".join(f"{cookie}={session_id}" for cookie in dict.fromkeys((expected, name)))
                next_id = get_session_id(fetch(url, host, cookies), name, session_id)
                return name if parse_session_id(next_id).name == session.name else ""
    return ""


def check_redirects(
    url: str, host: str, served: Collection[tuple[str, int]], fetch: Callable[[str, str, str], Response] = fetch
) -> tuple[list[str], str]:
    """Return why the redirects of a page lead nowhere, and where they leave the ``served`` schemes and ports, or ''.

    ``url`` has an address of this node. ``host`` is the name of the site.
    """
    first = urlsplit(url)
    cookies = dict[str, str]()
    location = url
    for _redirect in range(_MAX_REDIRECTS):
        try:
            response = fetch(url, host, "; ".join(cookies.values()))
            if response.status == 404 or response.status >= 500:
                return [f"redirects to {location}, which answers with {response.status}. {_REDIRECT_ADVICE}"], ""
            target = urlsplit(urljoin(url, response.location))
            # The request names the site without a port, so a redirect within the site has none either.
            present = urlsplit(url)
            port = target.port or (present.port if target.scheme == present.scheme else None)
        except (OSError, ValueError) as error:
            return [f"redirects to {location}, which does not answer on this node ({error}). {_REDIRECT_ADVICE}"], ""
        if not response.location or target.hostname not in (host.lower(), first.hostname):
            return [], ""
        port = port or (443 if target.scheme == "https" else 80)
        if (target.scheme, port) not in served:
            return [], f"{target.scheme} on port {port}"
        cookies.update({header.partition("=")[0]: header.partition(";")[0] for header in response.cookies})
        location = response.location
        url = target._replace(netloc=format_endpoint(str(first.hostname), port)).geturl()
    return [f"redirects to {location} again and again. {_REDIRECT_ADVICE}"], ""
