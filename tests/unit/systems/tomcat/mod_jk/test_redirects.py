# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A redirect is followed on the balancer itself, and has to end at a page."""

from __future__ import annotations

import pytest
from module_utils.systems.tomcat.ajp import Response
from module_utils.systems.tomcat.mod_jk.redirects import check_redirects

SITE = "http://192.0.2.1:8080"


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

    problems = check_redirects(f"{SITE}/shop/", "shop.example", fetch)
    assert [problem in message for message in problems] == [True] * bool(problem)
