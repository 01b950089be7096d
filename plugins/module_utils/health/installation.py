# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads, installs and removes the command on a node."""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Sequence
from typing import TypedDict

from ..host import systemd
from ..host.deletion import remove_file, remove_if_empty, remove_tree
from ..host.files import FileEntry, decode_content, find_differing, hash_file, write_atomically
from ..host.paths import make_directories
from ..host.process import HostError, Run
from ..programs.stored import NewerFormatError
from ..trust.files import find_unsafe_part
from . import layout
from .drills import begin_drills, get_drills_path, read_drills
from .settings import (
    Settings,
    get_metrics_path,
    get_settings_path,
    get_system,
    list_clusters,
    list_names,
    read_settings,
    write_settings,
)

SERVICE_PATH = f"{systemd.ADMIN_DIR}/{layout.SERVICE}"
TIMER_PATH = f"{systemd.ADMIN_DIR}/{layout.TIMER}"
#: what all clusters of a node share
_SHARED_PATHS = (layout.PROGRAM, SERVICE_PATH, TIMER_PATH)


class InstalledQuery(TypedDict):
    """What to read."""

    #: see ``get_settings_path``
    name: str
    metrics_directory: str


class Installed(TypedDict):
    """What a node has for one cluster."""

    #: path -> its SHA-256, or ''
    digests: dict[str, str]
    #: ``Settings.accepted``
    accepted: list[str]
    has_drill_record: bool
    has_metrics_directory: bool
    #: the directories by which another user could change what root runs
    unsafe_paths: list[str]
    #: why the run is refused
    errors: list[str]


def read_installed(query: InstalledQuery) -> Installed:
    """Raises OSError."""
    name = query["name"]
    unsafe_paths = dict.fromkeys(find_unsafe_part(path) for path in (*_SHARED_PATHS, layout.SETTINGS_DIR))
    errors = []
    accepted = []
    has_drill_record = False
    try:
        has_drill_record = read_drills(get_system(name)) is not None
        accepted = read_settings(name)["accepted"]
    except NewerFormatError as error:
        errors.append(str(error))
    except HostError:
        pass  # The run writes the file.
    return Installed(
        digests={path: hash_file(path) for path in (*_SHARED_PATHS, get_settings_path(name))},
        accepted=accepted,
        has_drill_record=has_drill_record,
        has_metrics_directory=os.path.isdir(query["metrics_directory"]),
        unsafe_paths=list(filter(None, unsafe_paths)),
        errors=errors,
    )


def install_command(run: Run, name: str, settings: Settings, files: Sequence[FileEntry]) -> None:
    """Write ``files`` and the settings. A timer that an operator has stopped stays so. Raises HostError, OSError."""
    is_new = not (os.path.exists(TIMER_PATH) and list_names())
    differing = find_differing(files)
    for entry in files:
        if (path := entry["path"][0]) in differing:
            make_directories(os.path.dirname(path), 0o755)
            write_atomically(path, decode_content(entry), int(entry["mode"], 8))
    if is_new:
        systemd.systemctl(run, "enable", "--no-reload", layout.TIMER)
    if is_new or set(differing) - {layout.PROGRAM}:
        systemd.systemctl(run, "daemon-reload")
    begin_drills(settings["system"], int(time.time()))
    renamed = [other for other in list_clusters(settings["system"]) if other != name and _is_same(other, settings)]
    former_files = [*map(get_settings_path, renamed), *map(_find_metrics_path, [name, *renamed])]
    make_directories(layout.SETTINGS_DIR, 0o700)
    write_settings(name, settings)
    for path in former_files:
        if path not in ("", get_metrics_path(name, settings)):
            _end_run(run)
            remove_file(path)
    if is_new:
        systemd.systemctl(run, "start", layout.TIMER)


def remove_command(run: Run, system: str) -> None:
    """Remove what belongs to a system. The command goes with the last one. Raises HostError and OSError."""
    names = list_clusters(system)
    if not list_names():
        # A first run that has failed leaves the compiled code of the modules.
        remove_tree(layout.RUNTIME_DIR)
    if not names:
        return
    is_last = names == list_names()
    if is_last:
        run(["systemctl", "disable", "--now", layout.TIMER])
    _end_run(run)
    metrics = filter(None, map(_find_metrics_path, names))
    for path in (*metrics, get_drills_path(system), layout.RESULT):
        remove_file(path)
    if is_last:
        for path in (*_SHARED_PATHS, layout.RUNTIME_DIR):
            remove_tree(path)
        remove_if_empty(layout.DRILLS_DIR)
        systemd.systemctl(run, "daemon-reload")
    # These go last, so that an interrupted removal is repeated.
    for name in names:
        remove_file(get_settings_path(name))
    remove_if_empty(layout.SETTINGS_DIR)


def _is_same(name: str, settings: Settings) -> bool:
    """Return whether a file is about this cluster. Its unit had another name then."""
    with contextlib.suppress(HostError):
        return read_settings(name)["cluster"] == settings["cluster"]
    return False


def _find_metrics_path(name: str) -> str:
    with contextlib.suppress(HostError):
        return get_metrics_path(name, read_settings(name))
    return ""


def _end_run(run: Run) -> None:
    """One that has read the former settings would write their files again."""
    run(["systemctl", "stop", layout.SERVICE])
    run(["systemctl", "reset-failed", layout.SERVICE])
