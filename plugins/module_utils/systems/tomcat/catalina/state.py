# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the state of the Tomcat instances on this node."""

from __future__ import annotations

import glob
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ....host import systemd
from ....host.files import read_text
from ....host.process import Run, read_environment
from .. import ajp
from ..ports import to_local
from . import parser
from .types import CONTEXTS, InstanceState
from .war import to_context_path

#: context path -> pages that have to answer
Pages = Mapping[str, Sequence[str]]


@dataclass(frozen=True)
class InstanceUnit:
    """The systemd unit of an instance."""

    #: 0 unless it runs
    pid: int
    is_enabled: bool
    is_inactive: bool
    #: CATALINA_BASE
    base: str
    invocation_id: str


def format_unit(service_name: str, instance_name: str) -> str:
    """Return the name of the unit of an instance."""
    return f"{service_name}@{instance_name}.service"


def read_units(run: Run, unit_names: Sequence[str]) -> dict[str, InstanceUnit]:
    """Return the name of each instance -> its unit. ``unit_names`` may have wildcards."""
    properties = ("ActiveState", "MainPID", "UnitFileState", "EnvironmentFiles", "InvocationID")
    units = {}
    for unit_name, unit in sorted(systemd.read_units(run, unit_names, *properties).items()):
        pid = systemd.get_main_pid(unit) if systemd.is_running(unit) else 0
        configured_base = unit.get("EnvironmentFiles", "").partition("/conf/environment")[0]
        units[unit_name.partition("@")[2].removesuffix(".service")] = InstanceUnit(
            pid=pid,
            is_enabled=unit.get("UnitFileState") == "enabled",
            is_inactive=unit.get("ActiveState") in ("inactive", "failed"),
            base=read_environment(pid).get("CATALINA_BASE", configured_base),
            invocation_id=unit.get("InvocationID", ""),
        )
    return units


def find_instances(run: Run, service_name: str) -> dict[str, InstanceUnit]:
    """Return the instances that run, or that start at boot."""
    pattern = format_unit(service_name, "*")
    enabled = [os.path.basename(path) for path in glob.glob(f"{systemd.ADMIN_DIR}/*.wants/{pattern}")]
    units = read_units(run, [pattern, *enabled])
    return {name: unit for name, unit in units.items() if unit.is_enabled or not unit.is_inactive}


def read_server(base: str) -> parser.Server:
    """Parse the server.xml of an instance on this node. Raises ParseError."""
    return parser.parse_server(read_text(f"{base}/conf/server.xml"), read_text(f"{base}/conf/environment"))


def describe_server(server: parser.Server, paths: Sequence[str]) -> InstanceState:
    """Return the state of a healthy instance with this server.xml and these context paths."""
    return InstanceState(
        running=True,
        answers=True,
        address=server.address,
        port=server.port,
        route=server.route,
        packet_size=server.packet_size,
        secret_mark=ajp.mark_secret(server.secret),
        ports=[listener.port for listener, _line in server.listeners],
        replication=server.replication,
        paths=list(paths),
        serves=list(paths),
        failing={},
        problems=[],
    )


def read_instance(base: str, is_running: bool, pages: Pages) -> InstanceState:
    """Return what an instance is and serves. It is asked for its pages by AJP, and once without the secret."""
    paths = sorted({to_context_path(os.path.basename(path)[:-4]) for path in glob.glob(f"{base}/{CONTEXTS}/*.xml")})
    failing: dict[str, int] = {}
    try:
        server = read_server(base)
    except parser.ParseError as error:
        state, problem = _describe_unknown(paths), f"its server.xml cannot be read: line {error.line}: {error}"
    else:
        state = describe_server(server, paths)
        problem, failing = _request_pages(server, pages) if is_running else ("", {})
    if not is_running:
        problem = "it does not run"
    state["running"], state["answers"], state["failing"] = is_running, not problem, failing
    state["serves"] = [
        path for path in paths if not problem and (not pages.get(path) or set(pages[path]) - set(failing))
    ]
    state["problems"] = [problem] if problem else [f"{page} answers with {status}" for page, status in failing.items()]
    return state


def _describe_unknown(paths: list[str]) -> InstanceState:
    return InstanceState(
        running=False,
        answers=False,
        address="",
        port=0,
        route="",
        packet_size=0,
        secret_mark="",
        ports=[],
        replication=[],
        paths=paths,
        serves=[],
        failing={},
        problems=[],
    )


def _request_pages(server: parser.Server, pages: Pages) -> tuple[str, dict[str, int]]:
    """Return what is wrong with the AJP connector, or '', and the pages that fail with their status."""
    address, port = to_local(server.address), server.port
    try:
        ajp.cping(address, port, timeout=10)
        if server.secret and ajp.get_status(address, port, "/", None) != ajp.FORBIDDEN:
            return "it answers requests without the AJP secret", {}
        all_pages = [page for context_pages in pages.values() for page in context_pages]
        statuses = {page: ajp.get_status(address, port, page, server.secret, 30) for page in all_pages}
    except ajp.AjpError as error:
        return f"AJP at {address}:{port} does not answer: {error}", {}
    return "", {page: status for page, status in statuses.items() if status >= 400}
