# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The start guard, on files as the server writes them."""

from __future__ import annotations

import errno
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from module_utils.systems.redis_cluster.programs import guard

MASTER = "aa 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-9\n"
REPLICA = "bb 127.0.0.2:7001@17001 slave aa 0 0 1 connected\n"


def write_aof(data_dir: Path, number: int, text: str = "some writes") -> None:
    shutil.rmtree(data_dir / "aof", ignore_errors=True)
    (data_dir / "aof").mkdir()
    (data_dir / "aof" / "a.manifest").write_text(str(number))
    (data_dir / "aof" / f"a.{number}.incr.aof").write_text(text)


def run_guard(data_dir: Path, event: str = "start", hand_over: Any = lambda *_: True) -> int:
    return guard.main([event, str(data_dir), str(data_dir.parent / "conf")], hand_over)


@pytest.fixture
def data_dir(tmp_path: Path) -> Path:
    """Return the data directory of a master with a replica, after a stop."""
    directory = tmp_path / "7000"
    directory.mkdir()
    (tmp_path / "conf").write_text('appendonly yes\ncluster-announce-ip "127.0.0.1"\n')
    (directory / "nodes.conf").write_text(MASTER + REPLICA)
    write_aof(directory, 2)
    assert run_guard(directory, "stop") == 0
    return directory


@pytest.mark.parametrize(
    ("number", "text", "is_refused"),
    [(2, "some writes", False), (2, "some writes, more", False), (10, "", False), (2, "some", True), (1, "old", True)],
)
def test_a_master_starts_only_with_all_its_writes(data_dir: Path, number: int, text: str, is_refused: bool) -> None:
    write_aof(data_dir, number, text)
    # systemd runs the guard after a refused start, too.
    assert [run_guard(data_dir, event) for event in ("start", "stop", "start")] == [is_refused, 0, is_refused]
    (data_dir / guard.RECORD).unlink()
    assert run_guard(data_dir) == 0


@pytest.mark.parametrize(
    ("nodes", "is_refused"),
    [(MASTER + REPLICA, True), ("", True), (MASTER, False), (REPLICA.replace("slave", "myself,slave"), False)],
)
def test_an_empty_instance_starts_only_if_no_replica_copies_it(data_dir: Path, nodes: str, is_refused: bool) -> None:
    shutil.rmtree(data_dir / "aof")
    (data_dir / "nodes.conf").write_text(nodes)
    assert run_guard(data_dir) == is_refused


def test_data_at_another_address_is_refused(data_dir: Path) -> None:
    with mock.patch("socket.socket.bind", side_effect=OSError):
        assert "no longer has the address 127.0.0.1" in guard.find_refusal(str(data_dir))
    assert "that of the instance 7000" in guard.find_refusal(str(data_dir.rename(data_dir.with_name("7001"))))


def test_an_address_that_the_network_translates_is_not_checked(data_dir: Path) -> None:
    (data_dir / guard.RECORD).unlink()
    (data_dir.parent / "conf").write_text("cluster-announce-ip 192.0.2.99\n")
    assert [run_guard(data_dir), run_guard(data_dir)] == [0, 0]


def test_the_files_of_the_last_two_starts_are_kept(data_dir: Path) -> None:
    for number in (3, 4, 5):
        write_aof(data_dir, number, f"data {number}")
        assert [run_guard(data_dir) for _failed_start in range(3)] == [0, 0, 0]
    write_aof(data_dir, 6)
    assert [path.read_text() for path in sorted(data_dir.glob("before-start/*/aof/*.aof"))] == ["data 4", "data 5"]


@pytest.mark.parametrize(
    ("nodes", "end", "asks"),
    [
        (MASTER + REPLICA, {"EXIT_CODE": "exited", "EXIT_STATUS": "0"}, False),
        (MASTER + REPLICA, {"EXIT_CODE": "exited", "EXIT_STATUS": "1"}, True),
        (MASTER + REPLICA, {"EXIT_CODE": "killed", "EXIT_STATUS": "KILL"}, True),
        # The start has ended before the server ran.
        (MASTER + REPLICA, {}, True),
        (MASTER, {"EXIT_CODE": "killed", "EXIT_STATUS": "KILL"}, False),
    ],
)
def test_only_a_master_with_a_replica_waits_after_an_unclean_end(
    data_dir: Path, nodes: str, end: dict[str, str], asks: bool
) -> None:
    (data_dir / "nodes.conf").write_text(nodes)
    with mock.patch.dict("os.environ", end):
        run_guard(data_dir, "stop")
    assert run_guard(data_dir, hand_over=lambda *_: False) == asks


def test_a_power_loss_after_a_start_is_no_clean_stop(data_dir: Path) -> None:
    (data_dir / guard.CLEAN_STOP).touch()
    assert [run_guard(data_dir, hand_over=lambda *_: False) for _boot in range(2)] == [0, 1]


def test_a_nearly_full_disk_does_not_prevent_the_start(data_dir: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with mock.patch("shutil.disk_usage", return_value=mock.Mock(free=1)):
        assert run_guard(data_dir) == 0
    assert "little free space" in capsys.readouterr().err
    assert list(data_dir.glob("before-start/*/aof/*.aof"))


@pytest.mark.parametrize(
    ("nodes", "code", "is_refused"),
    [
        (MASTER + REPLICA, errno.ENOSPC, True),
        (REPLICA.replace("slave", "myself,slave"), errno.ENOSPC, True),
        (MASTER, errno.ENOSPC, False),
        (MASTER + REPLICA, errno.EPERM, False),
    ],
)
def test_a_failed_copy_removes_no_older_copy(data_dir: Path, nodes: str, code: int, is_refused: bool) -> None:
    def read_copies() -> list[str]:
        return [path.read_text() for path in sorted(data_dir.glob("before-start/*/aof/*.aof"))]

    (data_dir / "nodes.conf").write_text(nodes)
    for number in (3, 4):
        write_aof(data_dir, number, f"data {number}")
        run_guard(data_dir)
    write_aof(data_dir, 5, "data 5")
    with mock.patch("os.link", side_effect=OSError(code, "no link")):
        assert (run_guard(data_dir), read_copies()) == (is_refused, ["data 3", "data 4"])
    assert (run_guard(data_dir), read_copies()) == (0, ["data 4", "data 5"])


def test_the_guard_runs_as_a_standalone_script(data_dir: Path) -> None:
    write_aof(data_dir, 1)
    script = shutil.copy(guard.__file__, data_dir.parent)
    command = [sys.executable, "-IS", script, "start", str(data_dir), "/nonexistent"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (result.returncode, "redis_cluster_fix" in result.stderr) == (1, True)
