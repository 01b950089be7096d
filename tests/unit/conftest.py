# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What several areas of unit tests share: the recorded runs of the C daemon."""

from __future__ import annotations

import os
import random
import secrets
import subprocess
import sys
import uuid
from pathlib import Path

import pytest

# what test files of several areas share
sys.path.insert(0, str(Path(__file__).resolve().parent))

from c_recording import Recording, read_recording
from module_utils.uninstall import record


def pytest_itemcollected(item: pytest.Function) -> None:
    """A test that needs Pacemaker's tools or Apache belongs to `make programs`."""
    if {"pacemaker_programs", "local_apache"}.intersection(item.fixturenames):
        item.add_marker("programs")


def pytest_runtest_setup(item: pytest.Item) -> None:
    """`make check` works for any user. CI runs as root, and skips none of these."""
    if item.get_closest_marker("needs_root") and os.geteuid() != 0:
        pytest.skip("needs root")


@pytest.fixture(autouse=True)
def repeatable_secrets(monkeypatch: pytest.MonkeyPatch) -> None:
    """Generated keys and passwords are the same in each run: a random one can contain a word that a test looks for."""
    monkeypatch.setattr(secrets, "token_bytes", random.Random(0).randbytes)


@pytest.fixture(autouse=True)
def separate_record(monkeypatch: pytest.MonkeyPatch, tmp_path_factory: pytest.TempPathFactory) -> None:
    """No test reads or writes the record for the uninstall that this machine may have."""
    monkeypatch.setattr(record, "RECORD_DIR", f"{tmp_path_factory.getbasetemp()}/record-{uuid.uuid4()}")


@pytest.fixture(scope="session")
def vectors(recorded: Recording, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a directory with one file for each recorded datagram."""
    directory = tmp_path_factory.mktemp("vectors")
    for packet in recorded.packets:
        (directory / packet.file).write_bytes(packet.datagram)
    return directory


@pytest.fixture(scope="session")
def recorded() -> Recording:
    """Return the recorded runs of Linux-HA heartbeat 3.0.6."""
    return read_recording()


@pytest.fixture
def pacemaker_programs(project: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The tools of corosync and Pacemaker are on the path. The first test downloads them."""
    packages = ["corosync", "pacemaker-cli-utils", "pacemaker-common"]
    subprocess.run([project / "collection/tools/unpack-programs", "pacemaker", *packages], check=True)
    unpacked = project / "build/pacemaker/usr"
    monkeypatch.setenv("PATH", str(unpacked / "sbin"), prepend=os.pathsep)
    monkeypatch.setenv(
        "LD_LIBRARY_PATH", os.pathsep.join(map(str, {library.parent for library in unpacked.parent.rglob("*.so.*")}))
    )
    monkeypatch.setenv("PCMK_schema_directory", str(unpacked / "share/pacemaker"))
    monkeypatch.setenv("CIB_shadow_dir", str(tmp_path))
