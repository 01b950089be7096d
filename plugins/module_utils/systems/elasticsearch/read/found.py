# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the servers of this machine by their processes and units, whoever has set them up."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from ....host import systemd
from ....host.accounts import ROOT, Account, acting_as, find_unit_account
from ....host.files import read_bytes
from ....host.inspection import Inspector
from ....host.peers import is_unit_process
from ....host.process import Run, read_environment
from ....host.process_table import Process, read_process

_PROGRAM = re.compile(r"(/\S+)/bin/(?:elasticsearch|systemd-entrypoint)")
_SERVER_UNIT = re.compile(r"(elasticsearch|opensearch)(@.*)?\.service")
_START_SCRIPT = re.compile(r"bin/(elasticsearch|opensearch|systemd-entrypoint)(?![\w.-])")
_LAUNCHER = re.compile(r"org\.elasticsearch\.\S*Launcher|\S*/server-launcher")
_PROPERTY = re.compile(r"-D(?:es|opensearch)\.path\.(home|conf)=(.+)")


@dataclass(frozen=True)
class Server:
    """One server. ``unit`` is '' if it was started by hand, and ``pid`` is 0 if it is stopped."""

    unit: str
    home: str
    config_dir: str
    pid: int = 0
    #: who runs it. What its command line and its files name is read and run with these rights.
    account: Account = ROOT
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    #: the settings of its command line
    options: Mapping[str, str] = field(default_factory=dict, repr=False)
    #: elasticsearch or opensearch
    product: str = "elasticsearch"
    #: the process whose command line starts it: its launcher, or itself before version 8. 0 if that has ended.
    launcher_pid: int = 0
    #: whether root or a system unit for Elasticsearch runs it. Any user can start a process that looks like a server.
    is_proven: bool = True
    process: Process | None = field(default=None, repr=False)

    def counts_for(self, other: Server) -> bool:
        """Return whether what it says of itself may have an effect on another server."""
        return self.is_proven or self.account.uid == other.account.uid


def find_servers(host: Inspector) -> list[Server]:
    """Return those that run, and then the stopped ones that have a unit."""
    commands = systemd.list_commands(host.run, "elasticsearch", "opensearch")
    servers = []
    for product, main_class in (("elasticsearch", "Elasticsearch"), ("opensearch", "OpenSearch")):
        for process in host.find_processes("java", argument=f"org.{product}.bootstrap.{main_class}"):
            inspect = partial(_inspect_process, host.run, process, commands.get(process.unit, ()), product)
            if server := host.examine(process, inspect):
                servers.append(server)
    for unit in sorted(set(commands) - {server.unit for server in servers}):
        if match := _PROGRAM.fullmatch(commands[unit][0]):
            properties = systemd.read_unit(host.run, unit, "Environment", "User")
            environment = dict(word.split("=", 1) for word in shlex.split(properties.get("Environment", "")))
            config_dir = _get_config_dir(match[1], environment)
            account = find_unit_account(properties.get("User", ""))
            stopped = Server(unit, match[1], config_dir, account=account, environment=environment)
            if not any(server.config_dir == config_dir and server.counts_for(stopped) for server in servers):
                servers.append(stopped)
    return servers


def _get_config_dir(home: str, environment: Mapping[str, str]) -> str:
    return environment.get(
        "ES_PATH_CONF", "/etc/elasticsearch" if home == "/usr/share/elasticsearch" else f"{home}/config"
    )


def _inspect_process(run: Run, process: Process, command: Sequence[str], product: str) -> Server:
    """``command`` is that of the unit that it runs in, if the unit mentions the product. Raises OSError."""
    # The unit of an application may only wait for Elasticsearch.
    is_server_unit = bool(_SERVER_UNIT.fullmatch(process.unit) or _START_SCRIPT.search(" ".join(command)))
    has_unit = command and (is_server_unit or is_unit_process(run, process))
    # From version 8 on, a launcher has the options. It ends after the start if the server runs in the background.
    parent = read_process(process.parent)
    parent_arguments = parent.arguments if parent and parent.account.uid == process.account.uid else []
    is_launcher = any(map(_LAUNCHER.fullmatch, parent_arguments))
    launcher_pid = process.parent if is_launcher else 0
    arguments = [*parent_arguments, *process.arguments]
    environment = {**read_environment(launcher_pid), **read_environment(process.pid)}
    paths = {match[1]: match[2] for match in map(_PROPERTY.fullmatch, arguments) if match}
    libraries = [os.path.dirname(path) for option, path in zip(arguments, arguments[1:]) if option == "--module-path"]
    home = paths.get("home") or next(iter(libraries), "") or os.readlink(f"/proc/{process.pid}/cwd")
    config_dir = paths.get("conf") or _get_config_dir(home, environment)
    # A real server has read this file. Without it, a process could name any directory as its own.
    with acting_as(process.account):
        read_bytes(f"{config_dir}/{product}.yml")
    return Server(
        unit=process.unit if has_unit else "",
        home=home,
        config_dir=config_dir,
        pid=process.pid,
        account=process.account,
        environment=environment,
        options=dict(re.findall(r"\0-E\0?([^=\0]+)=([^\0]*)", "\0".join(arguments))),
        product=product,
        launcher_pid=launcher_pid or (0 if libraries else process.pid),
        is_proven=process.is_root or is_server_unit,
        process=process,
    )
