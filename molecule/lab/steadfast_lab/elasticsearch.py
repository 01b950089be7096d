# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make an archive of the real Elasticsearch from its artefacts on Maven Central, in the layout of the vendor's tarball.

`lab archive elasticsearch` prints ``{"path": …, "checksum": "sha256:…", "version": …}``. The archive lies in the user's
cache; a second call takes a second, until this file or one in `molecule/lab/elasticsearch/` changes.

It is made of the vendor's distribution for integration tests: the server, the tools of ``bin/``, and security. It has
no Java and no other modules. ``lab-plugin.zip`` in it is a real plugin of this version.

The default version is the one that CI starts a dozen times. To save processor time it has no security, and ``launch``
replaces the vendor's start script, which runs Java five times. Every other version is as the vendor made it.
"""

from __future__ import annotations

import contextlib
import gzip
import hashlib
import os
import shutil
import tarfile
import tempfile
import zipfile
from pathlib import Path

from .archive_cache import ensure_cached_archive
from .run import run

LAB_FILES = Path(__file__).resolve().parents[1] / "elasticsearch"
VERSION = "7.17.28"
#: The plugin of Maven that copies an artefact, in a fixed version.
MAVEN_COPY_GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy"


def _fetch_artifact(artifact: str, directory: Path) -> Path:
    """Download a Maven artefact into a new directory and return its path. Raises LabError."""
    run(["mvn", "-B", "-q", MAVEN_COPY_GOAL, f"-Dartifact={artifact}", f"-DoutputDirectory={directory}"], timeout=600)
    return next(directory.iterdir())


def _add_plugin(root: Path, version: str) -> None:
    """Pack the module mapper-extras as a plugin. Its jar is published for version 7 only."""
    jar = _fetch_artifact(f"org.elasticsearch.plugin:mapper-extras-client:{version}", root.parent / "plugin")
    with zipfile.ZipFile(root / "lab-plugin.zip", "w") as plugin:
        plugin.writestr(zipfile.ZipInfo(jar.name), jar.read_bytes())
        plugin.writestr(
            zipfile.ZipInfo("plugin-descriptor.properties"),
            f"name=lab-plugin\ndescription=more field types\nversion={version}\nelasticsearch.version={version}\n"
            "classname=org.elasticsearch.index.mapper.MapperExtrasPlugin\njava.version=1.8\n",
        )


def _prepare_tree(root: Path, version: str) -> None:
    """Download Elasticsearch, unpack it into `root`, and adapt it to the lab."""
    packed = _fetch_artifact(
        f"org.elasticsearch.distribution.integ-test-zip:elasticsearch:{version}:zip", root.parent / "zip"
    )
    with zipfile.ZipFile(packed) as distribution:
        distribution.extractall(root.parent)
    if version.startswith("7."):
        _add_plugin(root, version)
    if version == VERSION:
        for module in (root / "modules").glob("x-pack-*"):
            shutil.rmtree(module)
        shutil.copy(LAB_FILES / "launch", root / "bin" / "elasticsearch")
        for name in ("jvm.options", "log4j2.properties"):
            shutil.copy(LAB_FILES / name, root / "config")
    for tool in (root / "bin").iterdir():
        tool.chmod(0o755)


def _reset_owner_and_time(member: tarfile.TarInfo) -> tarfile.TarInfo:
    """Return the tar member with owner root and time 0, so that the archive is reproducible."""
    member.uid = member.gid = 0
    member.uname = member.gname = "root"
    member.mtime = 0
    return member


def _pack_tree(root: Path, archive_path: Path) -> None:
    """Pack the directory `root` into a reproducible tar.gz file."""
    with contextlib.ExitStack() as open_files:
        raw = open_files.enter_context(open(archive_path, "wb"))
        packed = open_files.enter_context(gzip.GzipFile("", "wb", compresslevel=1, fileobj=raw, mtime=0))
        tree = open_files.enter_context(tarfile.open(fileobj=packed, mode="w"))
        tree.add(root, root.name, filter=_reset_owner_and_time)
    archive_path.chmod(0o644)


def _build_archive(version: str, target: Path) -> None:
    """Build the Elasticsearch archive and move it to `target` atomically."""
    with tempfile.TemporaryDirectory(dir=target.parent) as work:
        root = Path(work, f"elasticsearch-{version}")
        _prepare_tree(root, version)
        archive_path = Path(work, "archive.tar.gz")
        _pack_tree(root, archive_path)
        os.replace(archive_path, target)


def ensure_archive(version: str = VERSION) -> dict[str, str]:
    """Build the archive if it is missing; return its path, checksum and version. LabError when Maven fails."""
    input_files = [Path(__file__), *sorted(LAB_FILES.iterdir())]
    build_id = hashlib.sha256(b"".join(path.read_bytes() for path in input_files)).hexdigest()
    return ensure_cached_archive(
        "elasticsearch-server", version, build_id, lambda target: _build_archive(version, target)
    )
