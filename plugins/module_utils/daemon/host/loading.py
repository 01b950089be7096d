# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading a configuration for this machine: files, checks, host names. Everything here may block.

Runs in the main process before the loop exists, and in the worker process for a reload.
"""

from __future__ import annotations

import socket
from dataclasses import dataclass, field

from ..config.diagnostics import Severity
from ..config.live import check_live
from ..config.load import LoadResult, load_directory
from ..config.model import Settings, Ucast
from ..config.this_machine import ThisMachine
from .process.notifydir import Found, find_hooks
from .process.rcdir import find_scripts


@dataclass(frozen=True)
class Loaded:
    """The outcome, errors included, the addresses of host names that media and ping nodes use, and the hooks."""

    result: LoadResult
    names: dict[str, str]
    hooks: Found = field(default_factory=Found)
    scripts: Found = field(default_factory=Found)  # of rc.d


def load(config_directory: str, node_name: str) -> Loaded:
    """Read the directory as the node of this name, checked against this machine as ``check --live`` does.

    With two differences. A VIP that the machine has for itself and a client that needs the C daemon are only warnings:
    they must not keep the node from serving. A VIP that is here already is none: the daemon finds out why."""
    result = load_directory(config_directory, node_name)
    result = check_live(result, ThisMachine(config_directory, runs_daemon=True), config_directory, Severity.WARNING)
    settings = result.configuration.settings if result.configuration is not None else None
    names = _look_up(settings) if settings is not None else {}
    return Loaded(result, names, find_hooks(config_directory), find_scripts(config_directory))


def _look_up(settings: Settings) -> dict[str, str]:
    hosts = {medium.address for medium in settings.media if isinstance(medium, Ucast)}
    hosts |= {member for node in settings.pings for member in node.members}
    found: dict[str, str] = {}
    for host in sorted(host for host in hosts if ":" not in host):
        try:
            found[host] = str(socket.getaddrinfo(host, None, type=socket.SOCK_DGRAM)[0][4][0])
        except OSError:
            continue  # the one who needs it reports it, with the directive
    return found
