# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Former releases, from the history of git. So these tests need a full clone, and are not in CI."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

#: version -> its commit
COMMITS = {"1.0.0": "03e9c578", "2.0.0": "3cdc66be"}


@pytest.fixture(scope="session")
def former_release(project: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A directory with the files of the last release, as in a clone."""
    return unpack_release("2.0.0", project, tmp_path_factory.mktemp("former-release"))


@pytest.fixture(scope="session")
def first_release(project: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The same for the oldest one."""
    return unpack_release("1.0.0", project, tmp_path_factory.mktemp("first-release"))


def unpack_release(version: str, project: Path, directory: Path) -> Path:
    command = ["git", "-c", f"safe.directory={project}", "archive", COMMITS[version]]
    archive = subprocess.run(command, cwd=project, capture_output=True, timeout=120, check=False)
    if archive.returncode:
        pytest.fail(f"git cannot read {version}: {archive.stderr.decode()}Run 'git fetch --unshallow'.", pytrace=False)
    # Without that option, root would make the files writable for their group.
    unpack = ["tar", "--extract", "--no-same-permissions", "--exclude=collection/ansible_collections"]
    subprocess.run(unpack, input=archive.stdout, cwd=directory, timeout=120, check=True)
    return directory
