# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from plugins.plugin_utils.lab.realtime import (
    CLIENTS,
    CLIENTS_US,
    PARENT_US,
    RUNTIME_FILE,
    allow_realtime,
    revoke_realtime,
)

V1 = "6:freezer:/libpod_parent/libpod-a\n1:cpu:/libpod_parent/libpod-a\n0::/libpod_parent/libpod-a/init.scope\n"


@pytest.fixture
def machine(tmp_path: Path) -> Path:
    """Return a root with control groups v1 and one process, 7, in a container's group."""
    for path in ("cpu", "cpu/libpod_parent", "cpu/libpod_parent/libpod-a"):
        (tmp_path / "cgroup" / path).mkdir(parents=True)
        (tmp_path / "cgroup" / path / RUNTIME_FILE).write_text("950000" if path == "cpu" else "0")
    (tmp_path / "proc" / "7").mkdir(parents=True)
    (tmp_path / "proc" / "7" / "cgroup").write_text(V1)
    return tmp_path


def read_runtime_us(machine: Path, group: str) -> int:
    return int((machine / "cgroup" / "cpu" / group / RUNTIME_FILE).read_text())


def test_clients_share_a_group_whose_parent_gets_a_budget_too(machine: Path) -> None:
    assert allow_realtime(7, machine / "cgroup", machine / "proc")
    assert read_runtime_us(machine, f"libpod_parent/{CLIENTS}") == CLIENTS_US
    assert read_runtime_us(machine, "libpod_parent") == PARENT_US
    assert read_runtime_us(machine, ".") == 950_000
    assert (machine / "cgroup" / "cpu" / "libpod_parent" / CLIENTS / "cgroup.procs").read_text() == "7"
    # The next lab's client joins it.
    assert allow_realtime(7, machine / "cgroup", machine / "proc")


def test_the_last_client_gives_the_share_back(machine: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (machine / "cgroup" / "cpu" / "other").mkdir()
    (machine / "cgroup" / "cpu" / "other" / RUNTIME_FILE).write_text("300000")
    allow_realtime(7, machine / "cgroup", machine / "proc")
    # As the kernel does while a process is in the group; a directory with files is refused, too.
    revoke_realtime(machine / "cgroup")
    assert read_runtime_us(machine, "libpod_parent") == PARENT_US
    # In a control group the files are no obstacle.
    monkeypatch.setattr(Path, "rmdir", shutil.rmtree)
    revoke_realtime(machine / "cgroup")
    assert read_runtime_us(machine, "libpod_parent") == 0
    assert read_runtime_us(machine, "other") == 300_000


def test_control_groups_v2_need_no_grant(machine: Path) -> None:
    (machine / "proc" / "7" / "cgroup").write_text("0::/libpod_parent/libpod-a\n")
    assert allow_realtime(7, machine / "cgroup", machine / "proc")
    assert not (machine / "cgroup" / "cpu" / "libpod_parent" / CLIENTS).exists()


def test_a_refused_budget_raises_no_error(machine: Path) -> None:
    (machine / "cgroup" / "cpu" / "libpod_parent" / CLIENTS).write_text("in the way")
    assert not allow_realtime(7, machine / "cgroup", machine / "proc")
