# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A probe that acts like one user in a web session. It checks that the session and its content survive.

Each attempt requests ``path`` with the session cookie. ``{number}`` in the path is the number of the attempt. If the
server starts a new session, the attempt counts as wrong. At the end, the page ``read_path`` lists the numbers in the
session, separated by white space.

A user waits for an answer before the next click. So an attempt that is due while another one is open counts as
unanswered.
"""

from __future__ import annotations

import contextlib
import http.client
import json
import os
import re
from collections.abc import Mapping

from ..model import Detail, Outcome
from .base_directory import get_default_base
from .http import HttpCheck, HttpProber, create_tls_context
from .http_wire import Response
from .prober import ReadError, ReadRequest, WriteProber
from .spec import ProbeSpec

READ_SECONDS = 30
_DELETION = re.compile(r";\s*max-age=(0|-\d+)\s*(;|$)", re.IGNORECASE)


def get_cookie_path(run_id: str, name: str) -> str:
    """Return the file in the run directory that keeps the cookies of a probe for the read-back and the next step."""
    return f"{get_default_base()}/{run_id}/session-{name}.json"


def _remove_route(cookie: str) -> str:
    return cookie.strip('"').partition(".")[0]


class SessionCheck(HttpCheck):
    """Also checks that the session id stays the same. The route after its dot may change."""

    def __init__(self, spec: ProbeSpec, path: str) -> None:
        super().__init__({**spec.options, "session": True}, spec.target, spec.port)
        self.name = str(spec.options.get("session_cookie") or "JSESSIONID")
        self.cookie_path = path
        self.session_id = ""

    def resume(self) -> None:
        """Go on with the session of an earlier step, if its cookies are saved."""
        with contextlib.suppress(FileNotFoundError), open(self.cookie_path, encoding="utf-8") as file:
            self.cookies = json.load(file)
            self.session_id = _remove_route(self.cookies.get(self.name, ""))

    def check_response(self, response: Response) -> tuple[Outcome, Detail]:
        """Check the response like HttpCheck. It is also wrong if the server ends the session, or starts another."""
        before = dict(self.cookies)
        outcome, detail = super().check_response(response)
        previous = self.session_id
        # The option ``cookie`` only chooses a server. A session is what the server has given out.
        for line in response.get_headers("set-cookie"):
            name, _equals, value = line.partition(";")[0].strip().partition("=")
            if name == self.name:
                self.session_id = "" if _DELETION.search(line) else _remove_route(value)
        if (self.session_id or previous) and (self.cookies != before or self.session_id != previous):
            self._save_cookies()
        if previous and previous != self.session_id:
            why = f"the session is lost, {'another one began' if self.session_id else 'its cookie was deleted'}"
            return Outcome.WRONG, {**detail, "has_session": True, "lost_session": True, "why": why}
        if self.session_id and outcome is Outcome.OK:
            return outcome, {**detail, "has_session": True}
        return outcome, detail

    def _save_cookies(self) -> None:
        os.makedirs(os.path.dirname(self.cookie_path), mode=0o700, exist_ok=True)
        with open(
            os.open(self.cookie_path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w", encoding="utf-8"
        ) as file:
            json.dump(self.cookies, file)


class SessionProber(HttpProber, WriteProber):
    """One user. Options are those of ``http``, and ``read_path``, ``session_cookie`` and ``tcp_keepalive``."""

    def open(self) -> None:
        """Begin with the saved session, or without one."""
        super().open()
        self.template = str(self.spec.options["path"])
        self.check = SessionCheck(self.spec, get_cookie_path(self.run_id, self.spec.name))
        self.check.resume()

    def send(self, seq: int) -> None:
        """Send the request of an attempt, unless the previous one is still open."""
        if self.connections:
            (before,) = self.connections
            self.runner.report_outcome(
                seq, Outcome.TIMEOUT, {"why": "still waiting for the previous answer", "waits_for": before}
            )
            return
        self.check.path = self.template.replace("{number}", str(seq))
        super().send(seq)


def read_session(request: ReadRequest) -> list[int]:
    """Ask for ``read_path`` in the session of the probe and return its numbers. Raises ReadError."""
    spec = request.spec
    run_id = request.run_id
    try:
        with open(get_cookie_path(run_id, spec.name), encoding="utf-8") as file:
            cookies: Mapping[str, str] = json.load(file)
    except (OSError, ValueError) as error:
        raise ReadError(f"cannot read the saved session cookie: {error}") from None
    check = HttpCheck(spec.options, spec.target, spec.port)
    context = create_tls_context(spec.options)
    connection = (
        http.client.HTTPSConnection(spec.target, check.port, timeout=READ_SECONDS, context=context)
        if context
        else http.client.HTTPConnection(spec.target, check.port, timeout=READ_SECONDS)
    )
    path = spec.options["read_path"]
    headers = {"Host": check.host, "Cookie": "; ".join(f"{name}={value}" for name, value in cookies.items())}
    try:
        connection.request("GET", path, headers=headers)
        response = connection.getresponse()
        words = response.read().decode("utf-8", "replace").split()
    except (http.client.HTTPException, OSError) as error:
        raise ReadError(f"{path}: {error}") from None
    finally:
        connection.close()
    if response.status != http.client.OK:
        raise ReadError(f"{path}: {response.status} {response.reason}")
    if not all(word.isdigit() for word in words):
        raise ReadError(f"{path} must return only numbers, but returned {' '.join(words)[:60]!r}")
    return [int(word) for word in words]
