# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what a node has beside the daemon: users, hooks, the units of services, and the metrics service."""

from __future__ import annotations

import grp
import os
import pwd
import re
from collections.abc import Sequence

from ....host import systemd
from ....host.files import FileEntry, find_differing, read_text
from ....host.process import Run
from ....pipeline.types import Unmet
from ..types import Config
from .tools import Tools

UNIT_PROPERTIES = (
    "ActiveState",
    "DropInPaths",
    "ExecMainStartTimestamp",
    "FragmentPath",
    "LoadState",
    "MainPID",
    "UnitFileState",
)


def is_stale(unit: systemd.Unit, wanted: FileEntry) -> bool:
    """Return whether the process of a unit was not started from the wanted file."""
    started_at = systemd.parse_timestamp(unit, "ExecMainStartTimestamp")
    return bool(systemd.find_staleness(systemd.get_main_pid(unit), wanted["path"][0], wanted["content"], started_at))


def find_missing(run: Run, config: Config, boot_units: Sequence[str]) -> list[str]:
    """Return what install.yml has to create or change. ``boot_units``: see ``find_boot_units``."""
    missing = []
    if config["group"] not in {entry.gr_name for entry in grp.getgrall()}:
        missing.append(f"group {config['group']}")
    if config["user"] not in {entry.pw_name for entry in pwd.getpwall()}:
        missing.append(f"user {config['user']}")
    missing += [f"file {path}" for path in find_differing([*config["support_files"], *config["hook_files"]])]
    if Tools(run, config["tools"]).list_pending():
        missing.append("cl_status and the other tools of Linux-HA")
    return missing + [f"{name} must not start at boot by itself" for name in boot_units]


def find_unknown_units(run: Run, config: Config) -> list[Unmet]:
    """Return an error for each entry of ``heartbeat_service_units`` that is not installed."""
    return [
        {
            "prerequisites": ["packages"],
            "message": f"heartbeat_service_units: systemd knows no unit {name} here. Install its package first",
        }
        for name in config["service_units"]
        if systemd.read_unit(run, name, "LoadState").get("LoadState") == "not-found"
    ]


def find_metrics_reasons(run: Run, config: Config) -> list[str]:
    """Return why the service that writes metrics has to be changed; empty if it is as wanted."""
    entry = config["metrics_unit"]
    content = entry.get("content", "")
    if find_differing([entry]):
        return ["its unit differs" if content else "no metrics are wanted"]
    if not content:
        return []
    unit = systemd.read_unit(run, os.path.basename(entry["path"][0]), *UNIT_PROPERTIES)
    if not systemd.is_running(unit):
        return [] if systemd.describe_manual_stop(run, unit["Id"]) else ["it does not run"]
    if is_stale(unit, entry):
        return ["it was started from an earlier version of its files"]
    return [] if config["enabled"] == (unit.get("UnitFileState") == "enabled") else ["its start at boot differs"]


def find_stale_metrics(config: Config) -> list[str]:
    """Return the files that the present unit writes metrics to, and the new one does not."""
    entry = config["metrics_unit"]
    return sorted(parse_metrics_files(read_text(entry["path"][0])) - parse_metrics_files(entry.get("content", "")))


def parse_metrics_files(unit_text: str) -> set[str]:
    """Return the files that a unit writes metrics to."""
    return {f"{directory}/heartbeat.prom" for directory in re.findall(r"--textfile (\S+)", unit_text)}
