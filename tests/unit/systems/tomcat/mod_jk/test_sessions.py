# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Following a session from Tomcat to Tomcat, and following redirects."""

from __future__ import annotations

from typing import Callable

import pytest
from module_utils.systems.tomcat.read.ajp import (
    AjpError,
    Response,
)
from module_utils.systems.tomcat.read.sessions import carry_session, check_redirects, check_sessions, parse_session_id

Request = Callable[[str, str], Response]

SITE = "http://192.0.2.1:8080"


def make_session_page(status: int = 200, lost_at: str = "", silent: str = "") -> Request:
    """A page that starts a session, and keeps it from worker to worker."""

    def request(worker: str, session: str) -> Response:
        if worker == silent:
            raise AjpError("refused")
        name = session.partition(".")[0] if session and worker != lost_at else f"new-{worker}"
        return Response(status, ("other=1; Path=/", f"JSESSIONID={name}.{worker}; Path=/; HttpOnly"))

    return request


def make_content_page(status: int = 200, lost_at: str = "", body: bytes = b"17") -> Request:
    """A page that tells what is in the session."""
    return lambda worker, _session: Response(status, (), b"" if worker == lost_at else body)


def test_a_session_goes_all_the_way_under_the_route_of_each_worker() -> None:
    assert carry_session(["a", "b", "c"], make_session_page(), "JSESSIONID", make_content_page()) == (
        ["new-a.a", "new-a.b", "new-a.c"],
        [],
    )


@pytest.mark.parametrize(
    ("request_page", "read", "expected_sessions", "problem"),
    [
        (make_session_page(lost_at="b"), None, 2, "the session was lost on its way from a to b"),
        (make_session_page(silent="b"), None, 1, "b does not answer: refused"),
        (make_session_page(status=503), None, 0, "a answers with 503"),
        (lambda _worker, _session: Response(200, ()), None, 0, "the page starts no session"),
        (
            make_session_page(),
            make_content_page(lost_at="b"),
            1,
            "the content of the session did not arrive at b from a",
        ),
        (
            make_session_page(),
            make_content_page(status=404),
            0,
            "a does not show the content of the session: it answers with 404",
        ),
        (
            make_session_page(),
            make_content_page(body=b" "),
            0,
            "a does not show the content of the session: it answers with 200",
        ),
    ],
)
def test_each_session_failure_has_its_message(
    request_page: Request, read: Request | None, expected_sessions: int, problem: str
) -> None:
    sessions, problems = carry_session(["a", "b", "c"], request_page, "JSESSIONID", read)
    assert (len(sessions), problems) == (expected_sessions, [problem])


def test_an_error_status_fails_despite_the_right_content() -> None:
    def read(worker: str, _session: str) -> Response:
        return Response(500 if worker == "b" else 200, (), b"17")

    assert carry_session(["a", "b"], make_session_page(), "JSESSIONID", read)[1] == [
        "the content of the session did not arrive at b from a"
    ]


def test_a_session_begins_where_it_was_asked_to() -> None:
    expected_sessions = [parse_session_id("A.app1"), parse_session_id("A.app1")]
    assert check_sessions(expected_sessions, True, "app1") == []
    assert check_sessions(expected_sessions, True, "app2") == ["asked for app2, but app1 answered"]


@pytest.mark.parametrize(
    ("identities", "sticky", "expected"),
    [
        (["A.app1", "A.app1"], True, []),
        (["A.app1", "A.app2"], True, ["the session moved: app1, app2"]),
        (["A.app1", "A.app2"], False, []),
        (["A.app1", "B.app1"], True, ["the session changed from request to request: it was lost on the way"]),
        (["A", "A"], True, ["the session names no worker: is jvmRoute set?"]),
        ([], True, ["the page starts no session"]),
    ],
)
def test_a_session_is_followed(identities: list[str], sticky: bool, expected: list[str]) -> None:
    assert check_sessions([parse_session_id(identity) for identity in identities], sticky) == expected


@pytest.mark.parametrize(
    ("answers", "expected_sessions", "problems"),
    [
        ([(200, "A.app1"), (200, "A.app2"), (200, "")], ["A.app1", "A.app2", "A.app2"], []),
        (
            [(200, "A.app1"), (200, "B.app2")],
            ["A.app1", "B.app2"],
            ["the session was lost on its way from app1 to app2"],
        ),
        ([(200, "")], [], ["the page starts no session"]),
        ([(200, "A.app1"), (404, "")], ["A.app1"], ["app2 answers with 404"]),
    ],
)
def test_a_session_is_carried_from_worker_to_worker(
    answers: list[tuple[int, str]], expected_sessions: list[str], problems: list[str]
) -> None:
    names = ["app1", "app2", "app3"][: len(answers)]
    remaining = iter(answers)
    sent = []

    def request(name: str, session: str) -> Response:
        sent.append((name, session))
        status, now = next(remaining)
        return Response(status, ("other=1", f"JSESSIONID={now}; Path=/demo") if now else ())

    assert carry_session(names, request, "JSESSIONID") == (expected_sessions, problems)
    assert sent[0] == ("app1", "")
    assert sent[1:] == list(zip(names[1:], expected_sessions))[: len(sent) - 1]


def test_an_unreachable_worker_ends_the_check() -> None:
    def request(_name: str, _session: str) -> Response:
        raise AjpError("refused")

    assert carry_session(["app1"], request, "JSESSIONID") == ([], ["app1 does not answer: refused"])


@pytest.mark.parametrize(
    ("bodies", "problems"),
    [
        ([b"17\n", b"17\n", b"17\n"], []),
        # the name of the session arrived, and nothing that was in it
        ([b"17\n", b"", b""], ["the content of the session did not arrive at app2 from app1"]),
        ([b"17\n", b"16\n", b"16\n"], ["the content of the session did not arrive at app2 from app1"]),
        ([b""], ["app1 does not show the content of the session: it answers with 200"]),
    ],
)
def test_what_is_in_a_session_is_carried_too(bodies: list[bytes], problems: list[str]) -> None:
    remaining = iter(bodies)

    def request(name: str, _session: str) -> Response:
        return Response(200, (f"JSESSIONID=A.{name}",))

    def read(_name: str, _session: str) -> Response:
        return Response(200, (), next(remaining))

    assert carry_session(["app1", "app2"], request, "JSESSIONID", read)[1] == problems


@pytest.mark.parametrize(
    ("location", "problem"),
    [
        ("login", ""),
        ("http://shop.example/shop/login", ""),
        ("https://sso.example/", ""),
        ("https://shop.example/shop/", "does not answer on this node (https://192.0.2.1:443/shop/)"),
        ("/missing", "answers with 404"),
        ("/shop/", "again and again"),
    ],
)
def test_a_redirect_has_to_end_at_a_page(location: str, problem: str) -> None:
    def fetch(url: str, _host: str, cookie: str) -> Response:
        if not url.startswith(SITE):
            raise OSError(url)
        if url == f"{SITE}/shop/":
            return Response(302, ("visit=1; Path=/",), location=location)
        return Response(200 if (url, cookie) == (f"{SITE}/shop/login", "visit=1") else 404, ())

    problems, elsewhere = check_redirects(f"{SITE}/shop/", "shop.example", [("http", 8080), ("https", 443)], fetch)
    assert not elsewhere
    assert [problem in message for message in problems] == [True] * bool(problem)


def test_a_redirect_to_a_tls_proxy_is_named_and_not_followed() -> None:
    def fetch(url: str, _host: str, _cookie: str) -> Response:
        assert url.startswith(SITE)
        return Response(302, (), location="https://shop.example/shop/")

    assert check_redirects(f"{SITE}/shop/", "shop.example", [("http", 8080)], fetch) == ([], "https on port 443")
