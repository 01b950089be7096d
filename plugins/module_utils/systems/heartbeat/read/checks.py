# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the health checks, cloud addresses and failed scripts of a node whose daemon runs."""

from __future__ import annotations

import os

from ....daemon.config.load import LoadResult
from ....daemon.config.model import CloudCommand, HealthCheck
from ....programs.user_commands import ask_status_command
from ....trust.files import describe_unsafe_files
from ..config.status import ScriptFailure
from ..types import RunningState


def list_checks(loaded: LoadResult, key: str) -> list[HealthCheck]:
    """Return the health checks of a group."""
    checks = loaded.settings.health_checks if loaded.settings else ()
    return [
        check for check in checks if any(group.key == key and group.has_name(check.group) for group in loaded.groups)
    ]


def add_checks(daemon: RunningState, loaded: LoadResult, directory: str, *, asks_provider: bool) -> None:
    """Add what concerns the groups that this node holds. ``asks_provider``: run the status commands."""
    status = daemon["status"]
    daemon["failed_scripts"] = [failure for failure in status.get("failed_scripts", ()) if _is_current(failure)]
    daemon["detection_ms"] = {}
    daemon["cloud_errors"] = {}
    daemon["assign_ms"] = {}
    held = set(daemon["held_here"])
    reported = {problem["group"] for problem in status.get("problems", ()) if problem["code"] == "cloud-not-routed"}
    for group in loaded.groups:
        if group.key not in held or loaded.settings is None:
            continue
        if checks := list_checks(loaded, group.key):
            daemon["detection_ms"][group.key] = max(map(_compute_detection_ms, checks))
        commands = {
            command.kind: command for command in loaded.settings.cloud_commands if group.has_name(command.group)
        }
        if "assign" not in commands:
            continue
        daemon["assign_ms"][group.key] = commands["assign"].timeout_ms
        if "status" not in commands:
            daemon["cloud_errors"][group.key] = None
        elif asks_provider and group.key not in reported:
            daemon["cloud_errors"][group.key] = _ask_provider(commands["status"], directory)


def _compute_detection_ms(check: HealthCheck) -> int:
    """The fault may begin directly after a try. Tries do not overlap."""
    return check.interval_ms + (check.fall - 1) * max(check.interval_ms, check.timeout_ms) + check.timeout_ms


def _ask_provider(command: CloudCommand, directory: str) -> str:
    if reason := describe_unsafe_files([f"{directory}/ha.cf"]):
        return f"root does not run status_command, because {reason}"
    return ask_status_command(command.target, command.timeout_ms / 1000)


def _is_current(failure: ScriptFailure) -> bool:
    try:
        return os.stat(failure["script"]).st_ctime * 1000 <= failure["unix_ms"]
    except OSError:
        return True
