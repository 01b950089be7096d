# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""On the controller: the files of the command, and the step that installs them."""

from __future__ import annotations

import functools
import hashlib
import re
from collections.abc import Iterator, Mapping
from typing import TypedDict

from ..host.files import FileEntry, decode_content
from ..pipeline.errors import ErrorMessage, ValidationError
from ..pipeline.inventory.clusters import ROLES
from ..pipeline.phases import SharedPhase
from ..pipeline.plan import Step
from ..pipeline.render.program_files import describe_script, describe_zipapp
from . import layout
from .installation import SERVICE_PATH, TIMER_PATH, Installed
from .settings import Settings, format_settings, get_settings_path

METRICS_VARIABLE = "ha_metrics_directory"


class Installation(TypedDict):
    """The arguments of the step."""

    #: see ``get_settings_path``
    name: str
    settings: Settings


@functools.cache
def list_files() -> list[FileEntry]:
    """Return the program and its units. All systems have the same, so no run undoes what another has written."""
    monitors = [f"systems.{system}.read.monitor" for system in ROLES]
    return [
        {**describe_zipapp(layout.PROGRAM, "health.program", *monitors), "mode": "0755"},
        describe_script("cluster", layout.SERVICE, SERVICE_PATH),
        describe_script("cluster", layout.TIMER, TIMER_PATH),
    ]


def parse_metrics_directory(value: object) -> str:
    """Return the value of ``ha_metrics_directory``; '' if it is not set. Raises ValidationError."""
    if value in (None, ""):
        return ""
    if not isinstance(value, str) or not re.fullmatch(r"/[^\0\n]*[^\0\n/]/*", value):
        message = (
            f"{METRICS_VARIABLE}: {value!r} is not an absolute path. Name the directory of node_exporter's textfile "
            "collector, such as /var/lib/prometheus/node-exporter"
        )
        raise ValidationError(ErrorMessage(message, "wrong-format"))
    return value.rstrip("/")


def name_cluster(group: str, members: list[str], groups: Mapping[str, list[str]]) -> str:
    """Return the label ``cluster``. Where lists of members make several clusters of one group, each gets its own."""
    return group if set(groups.get(group, ())) == set(members) or not members else f"{group}-{min(members)}"


def plan_installation(host: str, installation: Installation, installed: Installed) -> Iterator[Step]:
    """Yield the step, unless the node has all that it would write, or the command would not be safe there."""
    if installed["unsafe_paths"]:
        return
    path = get_settings_path(installation["name"])
    differing = [file for file, digest in _hash_files().items() if installed["digests"][file] != digest]
    digest = hashlib.sha256(format_settings(installation["settings"]).encode()).hexdigest()
    if not installed["digests"][path]:
        action = f"install steadfast-health and {layout.TIMER}"
        yield Step(SharedPhase.HEALTH_COMMAND, host, action, "for monitoring", arguments=installation)
    elif differing or installed["digests"][path] != digest or not installed["has_drill_record"]:
        reason = f"{differing[0]} differs" if differing else "its settings differ"
        yield Step(SharedPhase.HEALTH_COMMAND, host, "update steadfast-health", reason, arguments=installation)


def list_warnings(installed: Installed, metrics_directory: str) -> list[str]:
    """Return why a node is not monitored. That does not stop a run, because the cluster does not need the command."""
    if paths := installed["unsafe_paths"]:
        return [
            f"steadfast-health is not installed or updated, because another user than root can change "
            f"{', '.join(paths)}. Let only root write there, and run this again"
        ]
    if metrics_directory and not installed["has_metrics_directory"]:
        return [
            f"{METRICS_VARIABLE}: {metrics_directory} does not exist, so no metrics are written. Install "
            "node_exporter, or correct the variable"
        ]
    return []


@functools.cache
def _hash_files() -> dict[str, str]:
    return {entry["path"][0]: hashlib.sha256(decode_content(entry)).hexdigest() for entry in list_files()}
