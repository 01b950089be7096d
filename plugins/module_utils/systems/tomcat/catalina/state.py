# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the state of the Tomcat instances on this node."""

from __future__ import annotations

import glob
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from ....host import systemd
from ....host.files import read_text
from ....host.process import Run, read_environment
from ....host.trust import describe_unsafe_files
from .. import ajp
from ..ports import format_endpoint, to_local_address
from . import parser
from .membership import read_membership
from .types import CONTEXTS, RESTART_MARK, InstanceState
from .war import inspect_archive, to_context_path

#: context path -> pages that have to answer
Pages = Mapping[str, Sequence[str]]


@dataclass(frozen=True)
class InstanceUnit:
    """The systemd unit of an instance."""

    #: 0 unless it runs
    pid: int
    is_enabled: bool
    is_masked: bool
    is_inactive: bool
    #: whether it is inactive without having failed
    is_stopped: bool
    #: CATALINA_BASE
    base: str
    invocation_id: str
    #: of its process. Only that user gets the AJP secret.
    uid: int = 0


def is_found_unit(instance_name: str) -> bool:
    """Return whether an instance is one that the role has not made. Its name is that of its unit."""
    return instance_name.endswith(".service")


def format_unit(service_name: str, instance_name: str) -> str:
    """Return the name of the unit of an instance."""
    return instance_name if is_found_unit(instance_name) else f"{service_name}@{instance_name}.service"


def read_units(run: Run, unit_names: Sequence[str]) -> dict[str, InstanceUnit]:
    """Return the name of each instance -> its unit. ``unit_names`` may have wildcards."""
    properties = ("ActiveState", "MainPID", "UnitFileState", "EnvironmentFiles", "InvocationID", "UID")
    units = {}
    for unit_name, unit in sorted(systemd.read_units(run, unit_names, *properties).items()):
        pid = systemd.get_main_pid(unit) if systemd.is_running(unit) else 0
        configured_base = unit.get("EnvironmentFiles", "").partition("/conf/environment")[0]
        units[unit_name.partition("@")[2].removesuffix(".service")] = InstanceUnit(
            pid=pid,
            is_enabled=unit.get("UnitFileState") == "enabled",
            is_masked=unit.get("UnitFileState", "").startswith("masked"),
            is_inactive=unit.get("ActiveState") in ("inactive", "failed"),
            is_stopped=unit.get("ActiveState") == "inactive",
            base=_choose_base(read_environment(pid).get("CATALINA_BASE", ""), configured_base),
            invocation_id=unit.get("InvocationID", ""),
            uid=int(unit["UID"]) if unit.get("UID", "").isdecimal() else 0,
        )
    return units


def _choose_base(started: str, configured: str) -> str:
    """The unit may have changed since the start. But a process can rewrite its environment, so root's file decides."""
    if not started or started == configured:
        return configured
    path = f"{started}/conf/environment"
    return started if os.path.isfile(path) and not describe_unsafe_files([path]) else configured


def find_instances(run: Run, service_name: str) -> dict[str, InstanceUnit]:
    """Return the instances that run, that start at boot, or that would but are masked."""
    pattern = format_unit(service_name, "*")
    enabled = [os.path.basename(path) for path in glob.glob(f"{systemd.ADMIN_DIR}/*.wants/{pattern}")]
    units = read_units(run, [pattern, *enabled])
    return {name: unit for name, unit in units.items() if unit.is_enabled or unit.is_masked or not unit.is_inactive}


def read_server(base: str) -> parser.Server:
    """Parse the server.xml of an instance on this node. Raises ParseError."""
    return parser.parse_server(read_text(f"{base}/conf/server.xml"), read_text(f"{base}/conf/environment"))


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
        secret_mark=ajp.hash_secret(server.secret),
        attribute_pattern=server.attribute_pattern,
        ports=[listener.port for listener, _line in server.listeners],
        replication=server.replication,
        session_filters=server.session_filters,
        not_replicated=[],
        peer_timeout_ms=server.peer_timeout_ms,
        receiver=format_endpoint(server.receiver.address, server.receiver.port) if server.receiver else "",
        membership=None,
        applications=sorted(applications),
        paths=paths,
        serves=list(paths),
        failing={},
        problems=[],
    )


def read_instance(unit: InstanceUnit, pages: Pages) -> InstanceState:
    """Return what an instance is and serves. It is asked for its pages by AJP, and once without the secret."""
    base = unit.base
    is_running = unit.pid > 0
    applications = [os.path.basename(path).removesuffix(".xml") for path in glob.glob(f"{base}/{CONTEXTS}/*.xml")]
    failing: dict[str, int] = {}
    try:
        server = read_server(base)
    except parser.ParseError as error:
        state = build_unknown_state(applications)
        problem = f"its server.xml cannot be read: line {error.line}: {error}"
    else:
        state = describe_server(server, applications)
        problem, failing = request_pages(server, pages, unit.uid) if is_running else ("", {})
    if not is_running:
        problem = "it does not run"
    state["running"] = is_running
    state["answers"] = not problem
    state["failing"] = failing
    state["membership"] = read_membership(base, unit.pid)
    state["not_replicated"] = [name for name in state["applications"] if _lacks_distributable(base, name)]
    state["is_stopped_by_hand"] = (unit.is_masked and not is_running) or (
        unit.is_stopped and not os.path.exists(f"{base}/{RESTART_MARK}")
    )
    state["serves"] = [
        path for path in state["paths"] if not problem and (not pages.get(path) or set(pages[path]) - set(failing))
    ]
    state["problems"] = [problem] if problem else [f"{page} answers with {status}" for page, status in failing.items()]
    return state


def _lacks_distributable(base: str, application: str) -> bool:
    try:
        context = parser.parse_xml(read_text(f"{base}/{CONTEXTS}/{application}.xml"))
    except parser.ParseError:
        return False
    content = inspect_archive(context.root.get("docBase", ""), is_thorough=False)
    return not content.errors and not content.is_distributable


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
        receiver="",
        membership=None,
        applications=sorted(applications),
        paths=sorted(set(map(to_context_path, applications))),
        serves=[],
        failing={},
        problems=[],
    )


def request_pages(server: parser.Server, pages: Pages, uid: Optional[int] = None) -> tuple[str, dict[str, int]]:
    """Return what is wrong with the AJP connector, or '', and the pages that fail with their status."""
    address = to_local_address(server.address)
    port = server.port
    try:
        ajp.cping(address, port, timeout=10)
        if server.secret and ajp.get_status(address, port, "/", None) != ajp.FORBIDDEN:
            return "it answers requests without the AJP secret", {}
        all_pages = [page for context_pages in pages.values() for page in context_pages]
        statuses = {page: ajp.get_status(address, port, page, server.secret, 30, uid=uid) for page in all_pages}
    except ajp.AjpError as error:
        return f"AJP at {address}:{port} does not answer: {error}", {}
    return "", {page: status for page, status in statuses.items() if status >= 400}
