# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Get the archive of a Tomcat that Debian no longer packages, as its makers publish it on Maven Central."""

from __future__ import annotations

import os
import tempfile
from pathlib import Path

from plugins.plugin_utils.lab.run import run

from .archive_cache import ensure_cached_archive

VERSION = "9.0.98"
#: The plugin that copies an artefact, in a fixed version.
MAVEN_COPY_GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy"


def _fetch_archive(version: str, target: Path) -> None:
    """Download the archive with Maven and move it to `target` atomically. Raises LabError."""
    with tempfile.TemporaryDirectory(dir=target.parent) as work:
        artefact = f"org.apache.tomcat:tomcat:{version}:tar.gz"
        run(["mvn", "-B", "-q", MAVEN_COPY_GOAL, f"-Dartifact={artefact}", f"-DoutputDirectory={work}"], timeout=600)
        os.replace(Path(work, f"tomcat-{version}.tar.gz"), target)


def ensure_archive(version: str = VERSION) -> dict[str, str]:
    """Fetch the archive if it is missing; return its path, checksum and version. Raises LabError when Maven fails."""
    return ensure_cached_archive("tomcat", version, "published", lambda target: _fetch_archive(version, target))
