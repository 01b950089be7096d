# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the systemd units of the role's instances."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Sequence
from dataclasses import dataclass

from ....host import systemd
from ....host.process import Run, read_environment
from ....trust.files import describe_unsafe_files
from ..config.catalina.names import format_unit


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
    #: CATALINA_BASE; '' if it is masked and does not run, because systemd then shows no settings
    base: str
    invocation_id: str
    #: of its process. Only that user gets the AJP secret.
    uid: int = 0
    #: its full name, and its ``User=``
    name: str = ""
    user: str = ""
    #: its ``ReadWritePaths=``, as far as they begin with -. The role writes ``tomcat_writable_dirs`` so.
    writable_dirs: Sequence[str] = ()
    #: in seconds since 1970; infinite if that is not known
    started_at: float = float("inf")


def read_units(run: Run, unit_names: Sequence[str]) -> dict[str, InstanceUnit]:
    """Return the name of each instance -> its unit. ``unit_names`` may have wildcards."""
    properties = ["ActiveState", "MainPID", "UnitFileState", "EnvironmentFiles", "InvocationID", "UID", "User"]
    properties += ["ReadWritePaths", "ExecMainStartTimestamp"]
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
            name=unit_name,
            user=unit.get("User", ""),
            writable_dirs=re.findall(r"(?:^| )-(/.*?)(?= -?/|$)", unit.get("ReadWritePaths", "")),
            started_at=systemd.parse_timestamp(unit, "ExecMainStartTimestamp"),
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
