# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What several areas of unit tests share: the recorded runs of the C daemon."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

# what test files of several areas share
sys.path.insert(0, str(Path(__file__).resolve().parent))

from recorded import VECTORS, Recorded, read


@pytest.fixture(scope="session")
def vectors() -> Path:
    """Where the recorded datagrams are."""
    return VECTORS


@pytest.fixture(scope="session")
def recorded() -> Recorded:
    """The recorded runs of Linux-HA heartbeat 3.0.6."""
    return read()


@pytest.fixture
def pacemaker_programs(project: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The tools of corosync and Pacemaker are on the path. The first test downloads them."""
    packages = ["corosync", "pacemaker-cli-utils", "pacemaker-common"]
    subprocess.run([project / "collection/tools/unpack-programs", "pacemaker", *packages], check=True)
    unpacked = project / "build/pacemaker/usr"
    monkeypatch.setenv("PATH", str(unpacked / "sbin"), prepend=os.pathsep)
    monkeypatch.setenv(
        "LD_LIBRARY_PATH", os.pathsep.join(map(str, {one.parent for one in unpacked.parent.rglob("*.so.*")}))
    )
    monkeypatch.setenv("PCMK_schema_directory", str(unpacked / "share/pacemaker"))
    monkeypatch.setenv("CIB_shadow_dir", str(tmp_path))
