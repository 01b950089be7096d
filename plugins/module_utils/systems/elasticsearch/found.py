# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the servers of this machine by their processes and units, whoever has set them up."""

from __future__ import annotations

import contextlib
import os
import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field

from ...checkup.node import Node as Host
from ...host import systemd
from ...host.process import read_arguments, read_environment, read_user_id
from ...host.process_table import Process

_PROGRAM = re.compile(r"(/\S+)/bin/(?:elasticsearch|systemd-entrypoint)")
_LAUNCHER = re.compile(r"org\.elasticsearch\.\S*Launcher|\S*/server-launcher")
_PROPERTY = re.compile(r"-D(?:es|opensearch)\.path\.(home|conf)=(.+)")


@dataclass(frozen=True)
class Server:
    """One server. ``unit`` is '' if it was started by hand, and ``pid`` is 0 if it is stopped."""

    unit: str
    home: str
    config_dir: str
    pid: int = 0
    uid: int = -1
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    #: the settings of its command line
    options: Mapping[str, str] = field(default_factory=dict, repr=False)
    #: elasticsearch or opensearch
    product: str = "elasticsearch"
    #: the process whose command line starts it: its launcher, or itself before version 8. 0 if that has ended.
    launcher_pid: int = 0


def find_servers(host: Host) -> list[Server]:
    """Return those that run, and then the stopped ones that have a unit."""
    commands, servers = systemd.list_commands(host.run, "elasticsearch", "opensearch"), []
    for product, main_class in (("elasticsearch", "Elasticsearch"), ("opensearch", "OpenSearch")):
        for process in host.find_processes("java", argument=f"org.{product}.bootstrap.{main_class}"):
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # It has just ended.
                unit = process.unit if process.unit in commands else ""
                servers.append(_inspect_process(process, unit, product))
    for unit in sorted(set(commands) - {server.unit for server in servers}):
        if match := _PROGRAM.fullmatch(commands[unit][0]):
            words = shlex.split(systemd.read_unit(host.run, unit, "Environment").get("Environment", ""))
            environment = dict(word.split("=", 1) for word in words)
            config_dir = _get_config_dir(match[1], environment)
            if config_dir not in [server.config_dir for server in servers]:
                servers.append(Server(unit, match[1], config_dir, environment=environment))
    return servers


def _get_config_dir(home: str, environment: Mapping[str, str]) -> str:
    return environment.get(
        "ES_PATH_CONF", "/etc/elasticsearch" if home == "/usr/share/elasticsearch" else f"{home}/config"
    )


def _inspect_process(process: Process, unit: str, product: str) -> Server:
    # From version 8 on, a launcher has the options. It ends after the start if the server runs in the background.
    uid, parent_arguments = read_user_id(process.pid), read_arguments(process.parent)
    is_launcher = any(map(_LAUNCHER.fullmatch, parent_arguments)) and read_user_id(process.parent) == uid
    launcher_pid = process.parent if is_launcher else 0
    arguments = [*parent_arguments, *process.arguments]
    environment = {**read_environment(launcher_pid), **read_environment(process.pid)}
    paths = {match[1]: match[2] for match in map(_PROPERTY.fullmatch, arguments) if match}
    libraries = [os.path.dirname(path) for option, path in zip(arguments, arguments[1:]) if option == "--module-path"]
    home = paths.get("home") or next(iter(libraries), "") or os.readlink(f"/proc/{process.pid}/cwd")
    return Server(
        unit=unit,
        home=home,
        config_dir=paths.get("conf") or _get_config_dir(home, environment),
        pid=process.pid,
        uid=uid,
        environment=environment,
        options=dict(re.findall(r"\0-E\0?([^=\0]+)=([^\0]*)", "\0".join(arguments))),
        product=product,
        launcher_pid=launcher_pid or (0 if libraries else process.pid),
    )
