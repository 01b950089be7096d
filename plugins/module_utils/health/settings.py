# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run tells the command about one cluster of a node."""

from __future__ import annotations

import contextlib
import os
from typing import Any, Optional, TypedDict, cast

from ..host.client import Endpoint
from ..host.files import read_text, write_atomically
from ..host.process import HostError
from ..programs.stored import format_stored, parse_stored
from . import layout

_FORMAT = 1


class Settings(TypedDict):
    """One file in ``SETTINGS_DIR``."""

    system: str
    #: the label of the metrics: usually the inventory group
    cluster: str
    #: These two are names of the inventory.
    node: str
    members: list[str]
    #: ``ha_accept``
    accepted: list[str]
    #: ``ha_client_ports``
    client_ports: Optional[list[Endpoint]]
    #: for ``Monitor.read_state``. They can have a password.
    arguments: dict[str, Any]
    #: ``ha_metrics_directory``
    metrics_directory: str


def get_settings_path(name: str) -> str:
    """Return the file of a cluster. ``name`` is its system, and the name of its unit if that is not the usual one."""
    return f"{layout.SETTINGS_DIR}/{name}.json"


def get_metrics_path(name: str, settings: Settings) -> str:
    """Return the file for node_exporter, or ''."""
    return settings["metrics_directory"] and f"{settings['metrics_directory']}/steadfast-{name}.prom"


def get_system(name: str) -> str:
    """Return the system of a cluster, also if its settings cannot be read."""
    return name.partition("-")[0]


def list_names() -> list[str]:
    """Return the clusters of this node. Raises OSError."""
    files = os.listdir(layout.SETTINGS_DIR) if os.path.isdir(layout.SETTINGS_DIR) else []
    return sorted(file.removesuffix(".json") for file in files if file.endswith(".json"))


def list_clusters(system: str) -> list[str]:
    """Return the names of the clusters of a system for which this node has the command. Raises OSError."""
    return [name for name in list_names() if get_system(name) == system]


def format_settings(settings: Settings) -> str:
    """Return the text of the file."""
    return format_stored(settings, _FORMAT, indent=1, sort_keys=True)


def read_settings(name: str) -> Settings:
    """Raises HostError for a file that is missing or damaged, NewerFormatError, and OSError."""
    path = get_settings_path(name)
    try:
        content = parse_stored(read_text(path), path, _FORMAT)
        return cast(Settings, {key: content[key] for key in Settings.__annotations__})
    except (ValueError, TypeError, KeyError):
        raise HostError(f"{path} is damaged. Run steadfast.ha.{get_system(name)}, which writes it again") from None


def write_settings(name: str, settings: Settings) -> None:
    """Raises OSError."""
    write_atomically(get_settings_path(name), format_settings(settings).encode(), 0o600)


def replace_password(system: str, service_name: str, password: str) -> None:
    """Give the command the password that the inventory now has for a unit. Raises OSError."""
    for name in list_clusters(system):
        # The command reports a file that is damaged.
        with contextlib.suppress(HostError):
            settings = read_settings(name)
            arguments = settings["arguments"]
            if arguments["service_name"] == service_name:
                write_settings(name, {**settings, "arguments": {**arguments, "password": password}})
