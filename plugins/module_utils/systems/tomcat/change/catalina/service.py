# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restarts the Tomcat instances of this node with new or with their former files, or stops and disables them."""

from __future__ import annotations

import contextlib
import os
import socket
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Optional

from .....checkpoint.steps import restore_state
from .....host.inspection import Inspector
from .....host.listeners import has_connections
from .....host.process import HostError, Run, poll
from .....host.process_unit import attach_process
from .....host.systemd import ADMIN_DIR, systemctl
from .....uninstall.record import record_predecessors
from ...config.catalina.names import format_unit, is_found_unit
from ...config.catalina.types import (
    RESTART_MARK,
    CopyCheck,
    InstanceState,
    Membership,
    Peer,
    Restart,
    RestoreInstances,
    TomcatConfig,
)
from ...config.file_set import write_path
from ...read import membership
from ...read.instances import END_SESSION, Pages, read_instance
from ...read.journal import find_log_faults
from ...read.state import read_record
from ...read.tomcats import describe_unit, find_tomcats
from ...read.units import InstanceUnit, find_instances, read_units
from . import copies, unpacked
from .files import collect_files
from .sandbox import summarize_log

_NO_MEMBERSHIP = (
    "it does not report the members of its cluster. Check that it runs, and look for /.steadfast in its log"
)


def restart_instances(run: Run, config: TomcatConfig, restart: Restart, timeout_s: float) -> str:
    """Restart instances with their new files. Return why one is not healthy, or ''."""
    errors = [error for name in (*restart["start"], *restart["write"]) for error in unpacked.check_mounts(config, name)]
    if errors := errors or _check_peers_reachable(restart["peers"]):
        return f"{'; '.join(errors)}. This host was not changed."
    service_name = config["service_name"]
    instances = config["instances"]
    names = [*restart["start"], *restart["remove"]]
    file_sets = {name: collect_files(config, name) for name in restart["start"]}
    pages = {name: _leave_out(instances[name]["pages"], restart["failing"]) for name in file_sets}
    marks = {name: f"{instances[name]['base']}/{RESTART_MARK}" for name in file_sets}
    try:
        _record_former_units(run, list(filter(is_found_unit, restart["remove"])))
        for name in restart["write"]:
            unpacked.remove_applications(instances[name]["base"], collect_files(config, name).write())
        # If the run breaks off after the stop, the next one must not take that for the stop of an operator.
        for path in marks.values():
            write_path(path, "")
    except (OSError, HostError) as error:
        return f"{error}. No instance was stopped."
    _try_systemctl(run, ["stop"], service_name, names)
    refusal = ""
    try:
        for name, files in file_sets.items():
            unpacked.remove_applications(instances[name]["base"], files.write())
        # Without running peers, all start at once. One that is slower would never get a session of these pages.
        errors = _start_instances(run, service_name, pages, timeout_s, "" if restart["peers"] else END_SESSION)
        errors = errors or _check_joined(run, service_name, restart)
        if not errors and (refusal := _check_transfer(run, service_name, restart)):
            errors = ["it has started without all sessions. A class in them has changed, or is not serializable"]
    except OSError as error:
        errors = [str(error)]
    if errors:
        if restart["has_spare"]:
            _try_systemctl(run, ["stop"], service_name, restart["start"])
        return f"{'; '.join(errors).rstrip('.')}. {refusal}".rstrip()
    _try_systemctl(run, ["enable"], service_name, restart["start"])
    _try_systemctl(run, ["disable"], service_name, restart["remove"])
    for path in marks.values():
        write_path(path, None)
    return ""


def restore_instances(run: Run, checkpoint: str, instances: RestoreInstances) -> str:
    """Give instances their former files, and start those that ran. Return why one is not healthy, or ''.

    Raises HostError and OSError.
    """
    record = read_record(instances["record_file"])
    pages = record["instances"] if record else {}
    timeout_s = instances["timeout"]
    bases = instances["bases"]
    starting = [name for name in instances["start"] if name in bases]
    marks = [f"{bases[name]}/{RESTART_MARK}" for name in starting]
    for path in marks:
        write_path(path, "")
    restore_state(run, checkpoint, instances["restore"])
    for base in bases.values():
        paths = [path for path in instances["restore"].get("paths", ()) if path.startswith(f"{base}/")]
        unpacked.remove_applications(base, paths)
    asked = {name: _leave_out(pages.get(name, {}), instances["failing"]) for name in starting}
    errors = _start_instances(run, instances["service_name"], asked, timeout_s, END_SESSION)
    errors += _start_former_units(run, list(filter(is_found_unit, instances["start"])), timeout_s)
    if errors:
        return f"{'; '.join(errors).rstrip('.')}. That is with the former files, so the change may not be the cause"
    for path in marks:
        write_path(path, None)
    return ""


def _leave_out(pages: Pages, failing: Sequence[str]) -> Pages:
    return {path: [page for page in context_pages if page not in failing] for path, context_pages in pages.items()}


def _record_former_units(run: Run, units: Sequence[str]) -> None:
    """Let a way back and an uninstall start these Tomcats again. Raises HostError and OSError."""
    if units:
        for tomcat in find_tomcats(Inspector(run)):
            if tomcat.name in units and not tomcat.unit:
                attach_process(run, tomcat.process, ADMIN_DIR)
    record_predecessors(run, "tomcat", units)


def _start_former_units(run: Run, units: Sequence[str], timeout_s: float) -> list[str]:
    """Start the Tomcats that were to be replaced, and return the errors."""

    def find_problems() -> list[str]:
        answering = [
            tomcat.name
            for tomcat in find_tomcats(Inspector(run))
            if tomcat.name in units and read_instance(tomcat, {})["answers"]
        ]
        return [f"{unit} does not answer" for unit in units if unit not in answering]

    _try_systemctl(run, ["start"], "", units)
    return poll(find_problems, lambda problems: not problems, timeout_s, 0.5) if units else []


def remove_instances(run: Run, service_name: str, names: Sequence[str], drain_seconds: float) -> None:
    """Stop and disable instances when the balancers have closed their connections. Raises HostError."""
    units = [unit for name, unit in find_instances(run, service_name).items() if name in names]
    ajp_ports = [read_instance(describe_unit(replace(unit, pid=0)), {})["port"] for unit in units]
    poll(lambda: not has_connections(run, ajp_ports), bool, drain_seconds, 0.1)
    _record_former_units(run, list(filter(is_found_unit, names)))
    systemctl(run, "disable", "--now", *(format_unit(service_name, name) for name in names))


def wait_for_members(
    run: Run,
    service_name: str,
    peers: Mapping[str, Sequence[Peer]],
    timeout_s: float,
    copy_check: Optional[CopyCheck] = None,
) -> list[str]:
    """Wait until each instance lists its peers, and then until it has the sessions. Return what is still wrong."""

    def find_problems() -> list[str]:
        problems = []
        for name, current in _read_memberships(run, service_name, list(peers)).items():
            messages = membership.check_members(current, peers[name]) if current else [_NO_MEMBERSHIP]
            problems += [f"instance {name}: {message}" for message in messages]
        return problems

    problems = poll(find_problems, lambda problems: not problems, timeout_s, 0.2)
    if problems or not copy_check:
        return problems
    refusal = copies.wait_for_copies(lambda: _read_units(run, service_name, list(peers)), copy_check, timeout_s)
    return [refusal] if refusal else []


def _check_transfer(run: Run, service_name: str, restart: Restart) -> str:
    check = restart["copy_check"]
    if not check:
        return ""
    units = _read_units(run, service_name, restart["start"])
    return copies.check_transfer(run, units, check, restart["asynchronous_peers"])


def _read_units(run: Run, service_name: str, names: Sequence[str]) -> dict[str, InstanceUnit]:
    return read_units(run, [format_unit(service_name, name) for name in names])


def _read_memberships(run: Run, service_name: str, names: Sequence[str]) -> dict[str, Optional[Membership]]:
    units = _read_units(run, service_name, names)
    return {name: membership.read_membership(units[name].base, units[name].pid) for name in names}


def _check_joined(run: Run, service_name: str, restart: Restart) -> list[str]:
    """Return an error for each peer that did not accept a restarted instance as a cluster member.

    An instance that has started without the sessions must not get the users of the next one.
    """
    if not restart["peers"]:
        return []
    return [
        f"instance {name}: {message}"
        for name, current in _read_memberships(run, service_name, restart["start"]).items()
        for message in (membership.check_joined(current, restart["peers"]) if current else [_NO_MEMBERSHIP])
    ]


def _check_peers_reachable(peers: Sequence[Peer]) -> list[str]:
    errors = []
    for peer in peers:
        try:
            socket.create_connection((peer["address"], peer["port"]), 10).close()
        except OSError as error:
            errors.append(f"sessions cannot be sent to {peer['id']}, port {peer['port']}: {error}. Check the firewall")
    return errors


def _try_systemctl(run: Run, arguments: Sequence[str], service_name: str, names: Sequence[str]) -> None:
    """Run systemctl on the units of these instances, and ignore a failure.

    Whether an instance runs is read from its unit afterwards.
    """
    if names:
        with contextlib.suppress(HostError):
            systemctl(run, *arguments, *(format_unit(service_name, name) for name in names))


def _start_instances(
    run: Run, service_name: str, pages: Mapping[str, Pages], timeout_s: float, cookie: str
) -> list[str]:
    """Start instances, wait until each answers for its pages, and return the errors."""
    with contextlib.suppress(HostError):
        systemctl(run, "daemon-reload")
    _try_systemctl(run, ["start"], service_name, list(pages))
    units = _read_units(run, service_name, list(pages))
    errors = {name: _wait_until_healthy(run, units[name], pages[name], cookie, timeout_s) for name in pages}
    return [f"instance {name}: {error}" for name, error in errors.items() if error]


def _wait_until_healthy(run: Run, unit: InstanceUnit, pages: Pages, cookie: str, timeout_s: float) -> str:
    def read_log() -> str:
        return run(["journalctl", f"_SYSTEMD_INVOCATION_ID={unit.invocation_id}", "--output=cat"])[1]

    def read_state() -> InstanceState:
        present = unit if os.path.exists(f"/proc/{unit.pid}") else replace(unit, pid=0)
        return read_instance(describe_unit(present), pages, present, cookie)

    def is_settled(instance: InstanceState) -> bool:
        if not instance["problems"] or not instance["running"]:
            return True
        return bool(instance["failing"]) and "startup failed due to previous errors" in read_log()

    instance = poll(read_state, is_settled, timeout_s, 0.5)
    if not instance["problems"]:
        return ""
    log = read_log()
    problems = [*instance["problems"], *(fault["text"] for fault in find_log_faults(log))]
    summary = summarize_log(log, has_ended=not instance["answers"])
    return f"{'; '.join(problems)}. Its log: {summary or 'no error'}"
