# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks on the node whether the daemon will be able to run the user's commands and scripts."""

from __future__ import annotations

import glob
import os
from collections.abc import Iterator

from ....catalogue.finding import FindingData
from ....catalogue.new_checks import NewCheck, try_new_check
from ....daemon.config.machine import Machine
from ....daemon.config.model import Configuration
from ....host.client import build_tcp_command
from ....pipeline.types import Unmet
from ..config.status import Status, list_held_groups

#: the setting of the unit -> the directories that it hides from the daemon
_HIDDEN = {
    "ProtectHome": ("/root/", "/home/", "/run/user/"),
    "PrivateTmp": ("/tmp/", "/var/tmp/"),  # noqa: S108 - nothing is written there
}


def _list_programs(configuration: Configuration) -> list[tuple[str, str]]:
    """Return program and user of each command of health checks and cloud addresses."""
    settings = configuration.settings
    programs = [(check.target[0], check.user) for check in settings.health_checks if check.kind == "command"]
    return list(dict.fromkeys([*programs, *((command.target[0], "root") for command in settings.cloud_commands)]))


def find_missing_programs(configuration: Configuration, machine: Machine) -> Iterator[Unmet]:
    """Yield an error for each of those programs and users that this machine lacks."""
    for program, user in _list_programs(configuration):
        if not machine.is_executable(program):
            message = f"{program}, of a health check or cloud address, is missing or not executable. Install it first"
            yield {"prerequisites": ["packages"], "message": message}
        if not machine.user_exists(user):
            message = f"the health check {program} has the user {user}, who does not exist. Create that user first"
            yield {"prerequisites": ["packages"], "message": message}


def try_new_checks(old: Configuration, new: Configuration, status: Status) -> Iterator[FindingData]:
    """Yield each new check that would kill the services that this node runs. Raises OSError."""
    keys = [group["key"] for group in list_held_groups(status)]
    held = [group for group in old.groups if group.key in keys and group.services()]
    for check in new.settings.health_checks:
        services = [group.services() for group in new.groups if group.has_name(check.group)]
        # A service that this run adds cannot answer yet.
        is_running = any(group.has_name(check.group) and group.services() in services for group in held)
        if is_running and not check.primary_only and check not in old.settings.health_checks:
            target = build_tcp_command(check.target[0], int(check.target[1])) if check.kind == "tcp" else check.target
            yield from try_new_check(NewCheck(check.group, target, check.user, check.timeout_ms / 1000))


def find_hidden_scripts(configuration: Configuration, config_dir: str, unit_text: str) -> Iterator[str]:
    """Yield a warning for each script that the daemon has to find or to run within its sandbox, which hides it."""
    unit = dict(line.strip().partition("=")[::2] for line in unit_text.splitlines())
    paths = [client.command.split()[0] for client in configuration.settings.respawns]
    paths += [device.program() for device in configuration.settings.fences]
    for name in ("notify.d", "rc.d", "resource.d"):
        paths += sorted(glob.glob(f"{config_dir}/{name}/*"))
    for path in map(os.path.realpath, paths):
        for setting, directories in _HIDDEN.items():
            if unit.get(setting) in ("true", "yes") and path.startswith(directories):
                yield (
                    f"heartbeat cannot run {path}, because its unit has {setting}=true. Move the script to "
                    f"/usr/local, or add {setting}=false to heartbeat_unit_extra"
                )
