# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the commands and scripts of a configuration that root must not run."""

from __future__ import annotations

import glob
from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.rules.root_commands import check_root_command
from ....daemon.config.load import LoadResult
from ....daemon.config.resolve import resolve_service
from ....daemon.config.this_machine import ThisMachine
from ....daemon.host.process.notifydir import is_hook
from ....host.files import FileEntry, decode_content
from ....trust.commands import is_root, parse_first_line


def check_root_commands(loaded: LoadResult, directory: str, new_files: Sequence[FileEntry]) -> Iterator[Finding]:
    """Yield a finding for each of them. ``directory`` has resource.d, notify.d and rc.d.

    ``new_files`` are those that a run is about to write or to remove. Of these, only the new first line counts.
    """
    first_lines = {
        path: parse_first_line(decode_content(entry)) if "content" in entry else []
        for entry in new_files
        for path in entry["path"]
    }
    for path, interpreter in first_lines.items():
        yield from check_root_command(f"the interpreter of {path}", interpreter)
    if settings := loaded.settings:
        for check in settings.health_checks:
            if check.kind == "command" and is_root(check.user):
                name = f"a health check of {check.group}"
                yield from check_root_command(name, check.target, has_user=True, stake="failover")
        for command in settings.cloud_commands:
            name = f"the {command.kind}_command of {command.group}"
            yield from check_root_command(name, command.target, stake="failover")
        for device in settings.fences:
            yield from check_root_command("a fence agent", [device.program()], stake="failover")
        for client in settings.respawns:
            if is_root(client.user):
                yield from check_root_command("a respawn command", ["/bin/sh", "-c", client.command], has_user=True)
    for group in loaded.groups:
        for service in group.services():
            resolution = resolve_service(service.name, ThisMachine(directory), directory, service.arguments)
            if resolution and resolution.target.startswith("/"):
                script = [resolution.target, *service.arguments]
                yield from check_root_command(f"the script of {service.name}", script, stake="failover")
    for name in ("notify.d", "rc.d"):
        for path in filter(is_hook, sorted(glob.glob(f"{glob.escape(directory)}/{name}/*"))):
            if path not in first_lines:
                yield from check_root_command("a hook", [path])
