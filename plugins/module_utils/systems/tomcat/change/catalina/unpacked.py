# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Tomcat has unpacked of its applications. Tomcat deletes it itself, and does not stop at a mount point."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable

from .....host.deletion import check_mount_points, remove_tree
from .....host.mounts import list_mount_points
from ...config.catalina.types import CONTEXTS, TomcatConfig
from .files import collect_files

_ADVICE = "Mount it outside of the instance, and name it as PostResources in tomcat_context_template"


def remove_applications(base: str, changed_paths: Iterable[str]) -> None:
    """Remove the changed applications. Tomcat would keep them if the archive has the same date. Raises OSError."""
    for path in _list_directories(base, _list_applications(changed_paths)):
        remove_tree(path)


def check_mounts(config: TomcatConfig, name: str, stored: Collection[str] = ()) -> list[str]:
    """Return an error for each mount in an application that the role or the next start of an instance would delete.

    ``stored`` are the applications whose archives the run will write, which gives them a new date.
    """
    base = config["instances"][name]["base"]
    if not list_mount_points(os.path.realpath(base)) and not describe_mounts(base):
        return []
    replaced = {*stored, *_list_applications(collect_files(config, name).list_differing_paths())}
    for application, archive in config["installation"]["archives"].items():
        if _has_other_date(f"{base}/webapps/{application}", archive["deployed"]):
            replaced.add(application)
    errors = check_mount_points(_list_directories(base, sorted(replaced)))
    return [f"instance {name}: an application is replaced, but {error}. {_ADVICE}" for error in errors]


def describe_mounts(base: str) -> list[str]:
    """Return a warning for each mount in an application."""
    webapps = os.path.realpath(f"{base}/webapps")
    return [
        f"Tomcat deletes the files in the mount {point} when it unpacks that application again. {_ADVICE}"
        for point in list_mount_points(webapps)
        if point != webapps
    ]


def _list_applications(paths: Iterable[str]) -> list[str]:
    names = [os.path.basename(path).removesuffix(".xml") for path in paths if f"/{CONTEXTS}/" in path]
    return [name for name in names if name]


def _list_directories(base: str, applications: Iterable[str]) -> list[str]:
    return [f"{base}/{parent}/{name}" for name in applications for parent in ("webapps", "work/Catalina/localhost")]


def _has_other_date(directory: str, archive: str) -> bool:
    """Source: ExpandWar.expand in Tomcat, which compares milliseconds."""
    try:
        dates = {os.stat(path).st_mtime_ns // 10**6 for path in (f"{directory}/META-INF/war-tracker", archive)}
    except OSError:
        return False
    return len(dates) > 1
