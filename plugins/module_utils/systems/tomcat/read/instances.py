# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what a Tomcat is and serves, whoever has set it up."""

from __future__ import annotations

import glob
import os
from collections.abc import Mapping, Sequence
from typing import Optional

from ....host.accounts import acting_as
from ..config.ajp_settings import hash_secret
from ..config.catalina import parser
from ..config.catalina.types import CONTEXTS, RESTART_MARK, Fault, InstanceState
from ..config.catalina.war import to_context_path
from ..config.ports import format_endpoint, to_local_address
from . import ajp
from .membership import has_newer_format, read_membership
from .tomcats import FoundTomcat
from .units import InstanceUnit

#: context path -> pages that have to answer
Pages = Mapping[str, Sequence[str]]
#: With this cookie, ``membership.jsp`` of the role ends the session that a page has made.
END_SESSION = "steadfast=end-session"


def describe_server(server: parser.Server, applications: Sequence[str]) -> InstanceState:
    """Return the state of a healthy instance with this server.xml and the applications of these names."""
    paths = sorted(set(map(to_context_path, applications)))
    return InstanceState(
        running=True,
        is_stopped_by_hand=False,
        answers=True,
        address=server.address,
        port=server.port,
        route=server.route,
        packet_size=server.packet_size,
        secret_mark=hash_secret(server.secret),
        attribute_pattern=server.attribute_pattern,
        ports=[listener.port for listener, _line in server.listeners],
        replication=server.replication,
        session_filters=server.session_filters,
        not_replicated=[],
        peer_timeout_ms=server.peer_timeout_ms,
        is_asynchronous=server.is_asynchronous,
        receiver=format_endpoint(server.receiver.address, server.receiver.port) if server.receiver else "",
        membership=None,
        copies=None,
        applications=sorted(applications),
        paths=paths,
        serves=list(paths),
        failing={},
        problems=[],
        faults=[],
        unverified=[],
    )


def read_instance(
    tomcat: FoundTomcat, pages: Pages, unit: Optional[InstanceUnit] = None, cookie: str = ""
) -> InstanceState:
    """Return what a Tomcat is and serves. It is asked for ``pages`` by AJP, and once without the secret.

    ``unit`` is that of an instance of the role. ``cookie`` is sent with each page. Raises OSError.
    """
    if tomcat.base or tomcat.pid:
        with acting_as(tomcat.account):
            state = _read_files(tomcat, is_of_role=unit is not None)
    else:
        # Its unit is masked, so only the record of the last run says what it should serve.
        state = build_unknown_state([])
        state["paths"] = sorted(pages)
    state["running"] = tomcat.pid > 0
    state["answers"] = state["running"] and not state["unverified"]
    if state["answers"]:
        _request_pages(tomcat, pages, cookie, unit.uid if unit else None, state)
    if unit:
        state["membership"] = read_membership(tomcat.base, tomcat.pid)
        if has_newer_format(tomcat.base, tomcat.pid):
            state["unverified"].append("a newer version of steadfast.ha has set it up. Use that version")
        is_stopped = unit.is_stopped and not os.path.exists(f"{tomcat.base}/{RESTART_MARK}")
        state["is_stopped_by_hand"] = is_stopped or (unit.is_masked and not state["running"])
    state["serves"] = [
        path
        for path in state["paths"]
        if state["answers"] and (not pages.get(path) or set(pages[path]) - set(state["failing"]))
    ]
    if state["running"]:
        state["problems"] = [*state["unverified"], *(fault["text"] for fault in state["faults"])]
    else:
        state["problems"] = ["it does not run"]
    return state


def _read_files(tomcat: FoundTomcat, *, is_of_role: bool) -> InstanceState:
    """The applications of an instance of the role are those that the role has deployed."""
    deployed = []
    if is_of_role:
        deployed = [
            os.path.basename(path).removesuffix(".xml") for path in glob.glob(f"{tomcat.base}/{CONTEXTS}/*.xml")
        ]
    try:
        applications = [application for application in tomcat.applications if application.has_sessions]
    except parser.ParseError as error:
        state = build_unknown_state(deployed)
        state["unverified"] = [f"its server.xml cannot be read: {tomcat.locate(error.line)}: {error}"]
        return state
    state = describe_server(tomcat.server, deployed if is_of_role else [entry.name for entry in applications])
    state["not_replicated"] = [entry.name for entry in applications if not entry.is_distributable]
    return state


def build_unknown_state(applications: Sequence[str]) -> InstanceState:
    """Return the state of an instance whose server.xml cannot be read."""
    return InstanceState(
        running=False,
        is_stopped_by_hand=False,
        answers=False,
        address="",
        port=0,
        route="",
        packet_size=0,
        secret_mark="",
        attribute_pattern="",
        ports=[],
        replication=[],
        session_filters=[],
        not_replicated=[],
        peer_timeout_ms=0,
        is_asynchronous=False,
        receiver="",
        membership=None,
        copies=None,
        applications=sorted(applications),
        paths=sorted(set(map(to_context_path, applications))),
        serves=[],
        failing={},
        problems=[],
        faults=[],
        unverified=[],
    )


def _request_pages(tomcat: FoundTomcat, pages: Pages, cookie: str, uid: Optional[int], state: InstanceState) -> None:
    """Note in a state whether the AJP connector works, and which pages fail."""
    server = tomcat.server
    address = to_local_address(server.address)
    port = server.port
    connector = tomcat.locate(server.connector_line)
    try:
        ajp.cping(address, port, timeout=10)
        if server.secret and ajp.get_status(address, port, "/", None) != ajp.FORBIDDEN:
            text = "it answers requests without the AJP secret"
            state["faults"].append(
                Fault(rule="ajp-secret-not-in-use", text=text, subject=server.route, location=connector)
            )
            state["answers"] = False
            return
        all_pages = [page for context_pages in pages.values() for page in context_pages]
        statuses = {
            page: ajp.get_status(address, port, page, server.secret, 30, cookie=cookie, uid=uid) for page in all_pages
        }
    except ajp.AjpError as error:
        text = f"AJP at {address}:{port} does not answer: {error}"
        state["faults"].append(Fault(rule="tomcat-not-answering", text=text, subject=server.route, location=connector))
        state["answers"] = False
        return
    with acting_as(tomcat.account):
        logins = [entry.name for entry in tomcat.applications if entry.needs and entry.needs["has_login"]]
    protected = [page for name in logins for page in pages.get(to_context_path(name), ())]
    state["failing"] = {
        page: status
        for page, status in statuses.items()
        if status >= 400 and not (status == ajp.UNAUTHORIZED and page in protected)
    }
    advice = {ajp.UNAUTHORIZED: ". In tomcat_applications, name pages that need no login"}
    state["faults"] += [
        Fault(
            rule="page-fails", text=f"{page} answers with {status}{advice.get(status, '')}", subject=page, location=""
        )
        for page, status in state["failing"].items()
    ]
