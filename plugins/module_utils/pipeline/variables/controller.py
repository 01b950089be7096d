# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a run needs on the controller, before it changes a node."""

from __future__ import annotations

import os
from collections.abc import Iterable
from pathlib import Path

#: AWX sets this for each job. It names the job's directory as AWX sees it.
_AWX_VARIABLE = "AWX_PRIVATE_DATA_DIR"
#: the same directory, as the container of the job sees it
_AWX_JOB_DIR = "/runner"
_MOUNTS = Path("/proc/self/mounts")


def check_writable(variable: str, directory: str) -> list[str]:
    """Return an error unless this user can write into a directory, or create it. Nothing is created."""
    existing = os.path.abspath(directory)
    while not os.path.lexists(existing):
        existing = os.path.dirname(existing)
    if os.path.isdir(existing) and os.access(existing, os.W_OK | os.X_OK):
        return []
    reason = "is not writable for this user" if os.path.isdir(existing) else "is not a directory"
    return [f"{variable}: {existing} on the controller {reason}. Correct that, or name another directory"]


def check_lasting(variable: str, directory: str) -> list[str]:
    """Return an error if this run is a job of AWX, and the directory ends with the job."""
    job_dir = os.environ.get(_AWX_VARIABLE)
    if not job_dir or not is_lost_with_job(Path(directory).resolve(), Path(job_dir).resolve(), _MOUNTS.read_text()):
        return []
    return [
        f"{variable}: AWX deletes {directory} when this job ends. Name a directory on a volume that lasts: mount it "
        "in the pod of the container group, or list it in the setting 'Paths to expose to isolated jobs'"
    ]


def is_lost_with_job(directory: Path, job_dir: Path, mounts: str) -> bool:
    """Return whether a directory is in that of the job, or in its container. ``mounts`` is /proc/self/mounts."""
    kinds = {Path(fields[1].replace("\\040", " ")): fields[2] for fields in map(str.split, mounts.splitlines())}
    for path in (directory, *directory.parents):
        if path in (job_dir, Path(_AWX_JOB_DIR)):
            return True
        if path in kinds:
            return kinds[path] == "tmpfs" or "overlay" in kinds[path]
    return False


def check_readable(variable: str, paths: Iterable[str]) -> list[str]:
    """Return an error for each file that exists, and that this user cannot read."""
    return [
        f"{variable}: {path} on the controller is not readable for this user. Correct its owner or mode"
        for path in paths
        if os.path.exists(path) and not os.access(path, os.R_OK)
    ]
