# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A session on its way from Tomcat to Tomcat: what counts as arrived."""

from __future__ import annotations

from typing import Callable

import pytest
from module_utils.systems.tomcat.ajp import AjpError, Response
from module_utils.systems.tomcat.mod_jk.sessions import carry_session

Ask = Callable[[str, str], Response]


def page(status: int = 200, lost_at: str = "", silent: str = "") -> Ask:
    """A page that starts a session, and keeps it from worker to worker."""

    def ask(worker: str, session: str) -> Response:
        if worker == silent:
            raise AjpError("refused")
        kept = session.partition(".")[0] if session and worker != lost_at else f"new-{worker}"
        return Response(status, ("other=1; Path=/", f"JSESSIONID={kept}.{worker}; Path=/; HttpOnly"))

    return ask


def numbers(status: int = 200, lost_at: str = "", body: bytes = b"17") -> Ask:
    """A page that tells what is in the session."""
    return lambda worker, _session: Response(status, (), b"" if worker == lost_at else body)


def test_a_session_goes_all_the_way_under_the_route_of_each_worker() -> None:
    assert carry_session(["a", "b", "c"], page(), "JSESSIONID", numbers()) == (["new-a.a", "new-a.b", "new-a.c"], [])


@pytest.mark.parametrize(
    ("ask", "read", "seen", "words"),
    [
        (page(lost_at="b"), None, 2, "the session was lost on its way from a to b"),
        (page(silent="b"), None, 1, "b does not answer: refused"),
        (page(status=503), None, 0, "a answers with 503"),
        (lambda _worker, _session: Response(200, ()), None, 0, "the page starts no session"),
        (page(), numbers(lost_at="b"), 1, "the content of the session did not arrive at b from a"),
        (page(), numbers(status=404), 0, "a does not show the content of the session: it answers with 404"),
        (page(), numbers(body=b" "), 0, "a does not show the content of the session: it answers with 200"),
    ],
)
def test_what_went_wrong_is_said(ask: Ask, read: Ask | None, seen: int, words: str) -> None:
    sessions, problems = carry_session(["a", "b", "c"], ask, "JSESSIONID", read)
    assert (len(sessions), problems) == (seen, [words])


def test_a_page_that_fails_with_the_right_words_has_not_arrived() -> None:
    def read(worker: str, _session: str) -> Response:
        return Response(500 if worker == "b" else 200, (), b"17")

    assert carry_session(["a", "b"], page(), "JSESSIONID", read)[1] == [
        "the content of the session did not arrive at b from a"
    ]
