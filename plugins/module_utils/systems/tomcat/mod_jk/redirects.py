# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows the redirects of a page as a browser does, as long as they stay on this balancer."""

from __future__ import annotations

from collections.abc import Callable
from urllib.parse import urljoin, urlsplit

from ..ajp import Response
from ..ports import format_endpoint
from . import sessions

_MOST_REDIRECTS = 10
_ADVICE = "Correct the redirect. If a proxy in front of Apache answers it, set verify: false for this site"


def check_redirects(url: str, host: str, fetch: Callable[[str, str, str], Response] = sessions.fetch) -> list[str]:
    """Return why the redirects of a page lead nowhere. ``url`` has an address of this node; ``host``: the site."""
    first, cookies = urlsplit(url), dict[str, str]()
    location = url
    for _redirect in range(_MOST_REDIRECTS):
        try:
            response = fetch(url, host, "; ".join(cookies.values()))
            if response.status == 404 or response.status >= 500:
                return [f"redirects to {location}, which answers with {response.status}. {_ADVICE}"]
            target = urlsplit(urljoin(url, response.location))
            # The request names the site without a port, so a redirect within the site has none either.
            present = urlsplit(url)
            port = target.port or (present.port if target.scheme == present.scheme else None)
        except (OSError, ValueError) as error:
            return [f"redirects to {location}, which does not answer on this node ({error}). {_ADVICE}"]
        if not response.location or target.hostname not in (host.lower(), first.hostname):
            return []
        cookies.update({header.partition("=")[0]: header.partition(";")[0] for header in response.cookies})
        endpoint = format_endpoint(str(first.hostname), port or (443 if target.scheme == "https" else 80))
        location, url = response.location, target._replace(netloc=endpoint).geturl()
    return [f"redirects to {location} again and again. {_ADVICE}"]
