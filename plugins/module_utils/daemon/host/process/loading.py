# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads the configuration of this machine: reads the files, checks them and resolves host names. This may block.

Runs in the main process before the loop exists, and in the worker process for a reload.
"""

from __future__ import annotations

import socket
from dataclasses import dataclass, field

from ...config.diagnostics import Severity
from ...config.live import check_live
from ...config.load import LoadResult, load_directory
from ...config.model import Settings, Ucast
from ...config.this_machine import ThisMachine
from .notifydir import HookScan, find_hooks
from .rcdir import find_scripts


@dataclass(frozen=True)
class LoadedConfig:
    """The load result with its errors, the resolved host names of media and ping nodes, and the hooks."""

    result: LoadResult
    names: dict[str, str]
    hooks: HookScan = field(default_factory=HookScan)
    scripts: HookScan = field(default_factory=HookScan)  # of rc.d


def load_node_config(config_directory: str, node_name: str) -> LoadedConfig:
    """Load the configuration for a node, and check it against this machine as ``check --live`` does.

    Two errors are only warnings here, so that the node can still serve: a VIP that is the machine's own address, and
    a client that needs the C daemon. A VIP that is already present is not reported: the daemon handles it.
    """
    result = load_directory(config_directory, node_name)
    result = check_live(result, ThisMachine(config_directory, runs_daemon=True), config_directory, Severity.WARNING)
    settings = result.configuration.settings if result.configuration is not None else None
    names = _resolve_host_names(settings) if settings is not None else {}
    return LoadedConfig(result, names, find_hooks(config_directory), find_scripts(config_directory))


def _resolve_host_names(settings: Settings) -> dict[str, str]:
    """Return host name -> IP address for all ucast peers and ping nodes."""
    hosts = {medium.address for medium in settings.media if isinstance(medium, Ucast)}
    hosts |= {member for node in settings.pings for member in node.members}
    addresses: dict[str, str] = {}
    for host in sorted(host for host in hosts if ":" not in host):
        try:
            addresses[host] = str(socket.getaddrinfo(host, None, type=socket.SOCK_DGRAM)[0][4][0])
        except OSError:
            continue  # reported later, when the link or ping node is opened
    return addresses
