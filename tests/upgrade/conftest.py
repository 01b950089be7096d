# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last release, from the history of git. So these tests need a full clone, and are not in CI."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

VERSION = "3.0.0"
COMMIT = "9722c853"


@pytest.fixture(scope="session")
def former_release(project: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A directory with the files of the last release, as in a clone."""
    directory = tmp_path_factory.mktemp("former-release")
    command = ["git", "-c", f"safe.directory={project}", "archive", COMMIT]
    archive = subprocess.run(command, cwd=project, capture_output=True, timeout=120, check=False)
    if archive.returncode:
        pytest.fail(f"git cannot read {VERSION}: {archive.stderr.decode()}Run 'git fetch --unshallow'.", pytrace=False)
    # Without that option, root would make the files writable for their group.
    unpack = ["tar", "--extract", "--no-same-permissions", "--exclude=collection/ansible_collections"]
    subprocess.run(unpack, input=archive.stdout, cwd=directory, timeout=120, check=True)
    return directory
