# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Talks to the C daemon of Linux-HA heartbeat on the node where it runs."""

from __future__ import annotations

import os
import re
from collections.abc import Container, Mapping, Sequence
from typing import Optional

from ....daemon.config.fingerprint import hash_cluster_settings, hash_configuration
from ....daemon.config.model import Configuration, Failback, Group
from ....daemon.config.this_machine import ThisMachine
from ....host.files import read_text
from ....host.process import Run
from ..config.status import SCHEMA_VERSION, GroupStatus, Status
from ..types import MARK

#: created again at each start, also by ``heartbeat -r``, which keeps the process id
_SOCKET = "/run/heartbeat/register"
_FIFO = "/var/lib/heartbeat/fifo"
#: the one file in its state directory that only our daemon uses
OUR_STATE = ("/var/lib/heartbeat/memory.json", "/var/lib/heartbeat/services.json")
OUR_BYTECODE = "/var/lib/heartbeat/bytecode"
_UNITS = ("/usr/lib/systemd/system/heartbeat.service", "/lib/systemd/system/heartbeat.service")
#: lines of a unit that are right for one of the two daemons only
_DAEMON_SPECIFIC_SETTING = re.compile(r"(?m)^[ \t]*(ExecStart|ExecStop|ExecReload|Type|PIDFile)\s*=")


def is_installed() -> bool:
    """Return whether its package is installed. Its programs are no sign of that, because ours have the same names."""
    return any(os.path.exists(path) for path in _UNITS)


def find_edited_files(config_dir: str) -> list[str]:
    """Return the files that were written after the running daemon has read them."""
    if not os.path.exists(_SOCKET):
        return []
    paths = [f"{config_dir}/{name}" for name in ("ha.cf", "authkeys")]
    return [path for path in paths if os.path.getmtime(path) > os.path.getmtime(_SOCKET)]


def check_unit(unit_path: str, drop_ins: Sequence[str]) -> list[str]:
    """Return what the operator has changed in heartbeat.service that cannot work for both daemons."""
    errors = [
        f"{path} sets {line[1]}, which would apply to the other daemon too. Remove that line"
        for path in drop_ins
        for line in _DAEMON_SPECIFIC_SETTING.finditer(read_text(path))
    ]
    if os.path.exists(unit_path) and MARK not in read_text(unit_path):
        errors.append(
            f"{unit_path} was not written by this role. Move your settings into {unit_path}.d/, and remove the file"
        )
    return errors


def run_cl_status(run: Run, *words: str) -> str:
    """Return the answer of cl_status; empty when there is none."""
    return run(["timeout", "10", "cl_status", *words])[1].strip()


def report_takeover() -> None:
    """Tell the daemon, as its script mach_down does, that the groups of the peer that left are started."""
    with open(os.open(_FIFO, os.O_WRONLY | os.O_NONBLOCK), "wb") as fifo:
        fifo.write(b">>>\nt=resource\nrsc_hold=foreign\ninfo=mach_down\n<<<\n")


def read_holdings(run: Run, configuration: Configuration, node: str) -> Mapping[str, Optional[bool]]:
    """Return group key -> whether this node holds it; None while that is not clear."""
    rscstatus = run_cl_status(run, "rscstatus")
    machine = ThisMachine()
    present = {vip.ip for group in configuration.groups for vip in group.addresses() if machine.find_vip_label(vip)}
    is_legacy = configuration.settings.auto_failback is Failback.LEGACY
    return {group.key: is_held(group, node, rscstatus, present, is_legacy) for group in configuration.groups}


def read_status(run: Run, configuration: Configuration, node: str) -> Status:
    """Return what the C daemon reports, in the form of our daemon's status. So one set of rules judges both."""
    states = {name: run_cl_status(run, "nodestatus", name) or "unknown" for name in configuration.settings.nodes}
    own_state = states.pop(node, "unknown")
    holdings = read_holdings(run, configuration, node)
    peer = next((name for name, state in states.items() if state == "active"), None)
    groups: list[GroupStatus] = [
        {
            "key": group.key,
            "state": {True: "held", False: "idle", None: "moving"}[holdings[group.key]],
            "holder": peer if holdings[group.key] is False else node,
            "addresses": [address.bare_ip() for address in group.addresses()],
            # It does not watch them. The client check of verify asks their ports.
            "services": [
                {"name": service.name, "id": service.label(), "state": "running"} for service in group.services()
            ],
        }
        for group in configuration.groups
    ]
    return {
        "schema_version": SCHEMA_VERSION,
        "node": node,
        "state": own_state,
        "configuration_hash": hash_configuration(configuration),
        "cluster_hash": hash_cluster_settings(configuration),
        "groups": groups,
        "peers": [{"name": name, "state": state} for name, state in states.items()],
    }


def is_held(group: Group, node: str, rscstatus: str, present: Container[str], is_legacy: bool) -> Optional[bool]:
    """Return whether a group is held here, from ``cl_status rscstatus`` and the addresses that are ``present``.

    Both have to agree: the daemon says "all" before its scripts have run. With ``auto_failback legacy`` its answer is
    always "none", so only the addresses count.
    """
    if rscstatus not in ("all", "local", "foreign", "none"):
        return None
    signs = {address.ip in present for address in group.addresses()}
    if not is_legacy:
        signs.add(rscstatus in ("all", "local" if group.preferred == node else "foreign"))
    return signs.pop() if len(signs) == 1 else None
