# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What single steps do, and what they never do."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from module_utils.drill.fault import model, payload, procfs
from module_utils.drill.fault.executor import execute_step, is_check_passing
from module_utils.drill.fault.model import FaultError
from module_utils.drill.fault.state_directory import StateDirectory, detect_manager


def test_a_later_process_of_the_same_pid_is_not_hit(victim: dict[str, Any]) -> None:
    other = {**victim, "started": victim["started"] - 1}
    with pytest.raises(FaultError, match="ended before SIGKILL"):
        execute_step(model.build_signal_step([other], "SIGKILL"))
    execute_step(model.build_signal_step([other], "SIGKILL", may_be_gone=True))
    assert procfs.read_state(victim["pid"], victim["started"]) != "-"


def test_a_program_that_fails_is_quoted() -> None:
    with pytest.raises(FaultError, match=r"run sh -c .*: exit code 4: no such table"):
        execute_step(model.build_run_step(["sh", "-c", "echo no such table >&2; exit 4"]))
    execute_step(model.build_run_step(["sh", "-c", "exit 4"], ok=(0, 4)))
    execute_step(model.build_run_step(["sh", "-c", "exit 5"], ok=()))
    with pytest.raises(FaultError, match=r"timed out after 0\.1 s"):
        execute_step(model.build_run_step(["sleep", "60"], seconds=0.1))
    with pytest.raises(FaultError, match="No such file"):
        execute_step(model.build_run_step(["/nowhere/at/all"]))


def test_a_file_never_takes_the_reserve(tmp_path: Path) -> None:
    path = tmp_path / "big"
    free = os.statvfs(tmp_path).f_bfree * os.statvfs(tmp_path).f_frsize
    execute_step(model.build_fill_step(str(path), 8 * 1024 * 1024, reserve=free * 2))
    assert path.stat().st_size == 0
    path.unlink()
    execute_step(model.build_fill_step(str(path), 8 * 1024 * 1024, reserve=0))
    assert path.stat().st_blocks * 512 >= 8 * 1024 * 1024


def test_a_file_in_the_way_is_not_overwritten(tmp_path: Path) -> None:
    path = tmp_path / "precious"
    path.write_text("x")
    with pytest.raises(FaultError, match="exists"):
        execute_step(model.build_fill_step(str(path), 1, 0))
    (tmp_path / "link").symlink_to(path)
    with pytest.raises(FaultError):
        execute_step(model.build_write_step(str(tmp_path / "link"), "y"))
    assert path.read_text() == "x"


def test_a_group_is_started_found_and_ended(tmp_path: Path, wait: Callable[[Callable[[], object], str], None]) -> None:
    pid_file = str(tmp_path / "note")
    assert not is_check_passing(model.build_alive_check(pid_file))
    execute_step(
        model.build_spawn_step([sys.executable, "-c", "import os, time; os.fork(); time.sleep(600)"], pid_file)
    )
    assert is_check_passing(model.build_alive_check(pid_file))
    execute_step(model.build_kill_step(pid_file))
    wait(lambda: not is_check_passing(model.build_alive_check(pid_file)), "ended")
    execute_step(model.build_kill_step(pid_file))  # can be repeated


def test_reading_checks(tmp_path: Path) -> None:
    path = tmp_path / "state"
    path.write_text("1\n")
    assert is_check_passing(model.build_content_check(str(path), "1"))
    assert not is_check_passing(model.build_content_check(str(path), "0"))
    assert not is_check_passing(model.build_content_check(str(tmp_path / "none"), "1"))
    execute_step(model.build_write_step("/proc/sys/net/ipv6/conf/none0/keep_addr_on_down", "0", may_be_gone=True))


def test_the_packed_program_runs_alone(tmp_path: Path) -> None:
    program = tmp_path / "p.pyz"
    program.write_bytes(payload.build_payload())
    # Nothing known of that id: nothing to heal, and no error.
    execute_step(model.build_run_step([sys.executable, "-I", str(program), "heal", str(tmp_path), "none"]))


def test_a_bare_name_is_a_service() -> None:
    assert [model.normalize_unit_name(name) for name in ("nginx", "nginx.service", "a.socket")] == [
        "nginx.service",
        "nginx.service",
        "a.socket",
    ]


def test_we_are_among_our_own_ancestors() -> None:
    pids = procfs.list_ancestors(os.getpid())
    assert pids[:2] == [os.getpid(), os.getppid()]


def test_where_systemd_is_not_there_a_process_watches(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os.path, "isdir", lambda path: False)
    assert detect_manager() == "process"
    assert StateDirectory("/x", "process").get_program_path("a") == "/x/a.pyz"
