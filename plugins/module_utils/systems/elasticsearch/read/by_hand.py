# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a node that was started by hand can be started again as it is."""

from __future__ import annotations

import contextlib
import os
import re

from ....host.process import HostError, read_arguments
from ....host.process_unit import ProcessUnit, describe_process, find_supervisor, format_unit
from ..config.schema import to_list
from ..types import Settings
from .api import ApiError, Unreachable
from .local import LocalNode

#: The server adds these by itself, or needs them only for its first start.
_IMPLICIT = re.compile(
    r"client\.type|cluster\.(election\.strategy|initial_master_nodes)|(http|transport)\.(type|features|compression).*"
    r"|node\.attr\.(ml|xpack|transform)\..*|(node\.)?pidfile|path\.(home|logs)"
)


def find_process(node: LocalNode) -> ProcessUnit | None:
    """Return the process of a node that runs without a unit."""
    server = node.server
    if server is None or server.unit or not server.pid:
        return None
    name = f"elasticsearch-{node.port}"
    if server.launcher_pid:
        return describe_process(name, server.launcher_pid)
    # The launcher has not passed ES_JAVA_OPTS on.
    heap = " ".join(word for word in read_arguments(server.pid) if word.startswith(("-Xms", "-Xmx")))
    variables = [f"ES_JAVA_OPTS={heap}", f"ES_PATH_CONF={server.config_dir}"]
    return describe_process(name, server.pid, ["/usr/bin/env", *variables, f"{server.home}/bin/elasticsearch"])


def check_restart(node: LocalNode) -> str:
    """Return why a node without a unit must not be stopped, or ''."""
    if (process := find_process(node)) is None:
        return ""
    if supervisor := find_supervisor(node.run, process["pid"]):
        return f"{supervisor} would react to a stop of the node. Start it with a systemd unit of its own"
    try:
        format_unit(process, "")
    except (HostError, OSError) as error:
        return str(error)
    # No run stops a node that does not answer it.
    with contextlib.suppress(Unreachable, ApiError):
        answer = node.client.call("GET", "/_nodes/_local/settings", query={"flat_settings": "true"})
        if process["command"]:
            for entry in answer["nodes"].values():
                if names := list_unwritten_settings(entry["settings"], node.settings):
                    return (
                        f"it runs with other values of {', '.join(names)} than {node.config_file} has, and its command "
                        "line is gone. Write them there, from GET _nodes/_local/settings. Do that before you run adopt"
                    )
    return ""


def list_unwritten_settings(running: Settings, written: Settings) -> list[str]:
    """Return the settings that a restart would lose: those of the option -E."""
    known: Settings = {"cluster.name": "elasticsearch", "node.name": os.uname().nodename, **written}

    def is_written(name: str) -> bool:
        values = to_list(running[name])
        expected = to_list(known.get(name))
        if name.startswith("path.") and len(values) == len(expected):
            home = str(running.get("path.home", ""))
            values, expected = (
                [os.path.normpath(os.path.join(home, path)) for path in paths] for paths in (values, expected)
            )
        return values == expected or "${" in str(expected)

    return sorted(name for name in running if not _IMPLICIT.fullmatch(name) and not is_written(name))
