# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the lock, in a real shell."""

from __future__ import annotations

import os
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from module_utils.pipeline.operations.lock import LEASE_S, Lock, describe_loss, parse_holder


def run(command: str) -> str:
    return parse_holder(subprocess.check_output(["/bin/sh", "-c", command], text=True))


def build_lock(directory: Path, name: str) -> Lock:
    return Lock("keepalived", name, f"{name} on '$(laptop)'", str(directory))


def test_only_the_holder_renews_and_releases(tmp_path: Path) -> None:
    first = build_lock(tmp_path, "alice")
    second = build_lock(tmp_path, "bob")
    assert run(first.format_take()) == ""
    os.utime(first.path, (0, 0))
    assert run(first.format_take()) == ""
    run(second.format_release())
    assert run(second.format_take()) == first.holder
    assert Path(first.path).stat().st_mode & 0o077 == 0
    run(first.format_release())
    run(first.format_release())
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(("age", "is_held"), [(LEASE_S / 2, True), (LEASE_S + 1, False), (-2 * LEASE_S, False)])
def test_a_lock_ends_by_itself_also_if_the_clock_was_set_back(tmp_path: Path, age: float, is_held: bool) -> None:
    first = build_lock(tmp_path, "alice")
    run(first.format_take())
    os.utime(first.path, (0, time.time() - age))
    assert bool(run(build_lock(tmp_path, "bob").format_take())) == is_held


def test_of_many_runs_at_once_one_gets_an_ended_lock(tmp_path: Path) -> None:
    locks = [build_lock(tmp_path, f"user{number}") for number in range(20)]
    Path(locks[0].path).write_text("killed\n")
    os.utime(locks[0].path, (0, 0))
    with ThreadPoolExecutor(len(locks)) as pool:
        assert list(pool.map(run, [lock.format_take() for lock in locks])).count("") == 1


@pytest.mark.parametrize("pause_s", [LEASE_S / 2, 2 * LEASE_S])
def test_a_renewal_notices_a_run_that_has_come_and_gone_during_a_long_pause(tmp_path: Path, pause_s: float) -> None:
    lock = build_lock(tmp_path, "alice")
    without_file, with_file = (subprocess.getoutput(lock.format_take()) for _renewal in range(2))
    assert bool(describe_loss(without_file, pause_s)) == (pause_s > LEASE_S)
    assert not describe_loss(with_file, pause_s)
