# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks a running Tomcat which sessions have no copy. ``copies.jspf`` of the role describes the answer."""

from __future__ import annotations

import re
from collections.abc import Sequence

from ....host.accounts import acting_as
from ..config.catalina.parser import ParseError
from ..config.catalina.types import Copies, Gap, Peer
from ..config.catalina.war import to_context_path
from ..config.ports import to_local_address
from . import ajp
from .membership import identify_member, read_request_key
from .tomcats import describe_unit
from .units import InstanceUnit

PAGE = "/.steadfast/copies"
_TIMEOUT_S = 60
#: The account of Tomcat can answer anything.
_MAX_BYTES = 1 << 16
_MEMBER = r"([0-9a-f.:]+)(?:%\w+)? (\d{1,5})"
_SESSIONS = r"([ -~]{1,200}) (\d{1,9})"


def read_copies(unit: InstanceUnit, peers: Sequence[Peer]) -> Copies:
    """Let an instance of the role compare its sessions with those of its members."""
    if not read_request_key(unit.base, unit.pid):
        return Copies(session_counts={}, gaps=[], errors=[], is_partial=True)
    try:
        response = request_page(unit, PAGE)
    except (ajp.AjpError, ParseError) as error:
        return Copies(session_counts={}, gaps=[], errors=[f"{PAGE} does not answer: {error}"], is_partial=False)
    text = response.body[:_MAX_BYTES].decode(errors="replace")
    if "end" not in text.splitlines():
        reason = f"{PAGE} answers with {response.status}. No valve may keep 127.0.0.1 from that page"
        return Copies(session_counts={}, gaps=[], errors=[reason], is_partial=False)
    return _parse_copies(text, peers)


def request_page(unit: InstanceUnit, path: str) -> ajp.Response:
    """Ask the role's own application in an instance. Raises AjpError and ParseError."""
    tomcat = describe_unit(unit)
    with acting_as(tomcat.account):
        server = tomcat.server
    return ajp.get(
        to_local_address(server.address),
        server.port,
        path,
        server.secret,
        cookie=f"key={read_request_key(unit.base, unit.pid)}",
        timeout=_TIMEOUT_S,
        has_body=True,
        uid=unit.uid,
    )


def _parse_copies(text: str, peers: Sequence[Peer]) -> Copies:
    rows = re.findall(rf"(?m)^(broken) {_SESSIONS} ([\w.$]*)$", text)
    for kind, name, count, address, port in re.findall(rf"(?m)^(lacks|differs) {_SESSIONS} {_MEMBER}$", text):
        rows.append((kind, name, count, identify_member(address, int(port), peers)))
    return Copies(
        session_counts={name: int(count) for name, count in re.findall(rf"(?m)^has {_SESSIONS}$", text)},
        gaps=[
            Gap(kind=kind, path=to_context_path(name) or "/", count=int(count), source=source)
            for kind, name, count, source in rows
        ],
        errors=[
            f"{identify_member(address, int(port), peers)} does not list its sessions"
            for address, port in re.findall(rf"(?m)^silent {_MEMBER}$", text)
        ],
        is_partial="\nunable " in text,
        lacks_resending="\nresends\n" not in text,
    )
